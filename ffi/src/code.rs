//! Codes and their verdicts.

use core::ffi::c_char;

use derrno::{Code, Domain};

use crate::pointer::bytes;

/// What a code means, in one word. Read it with derrno_effect(), derrno_may_retry() and the other accessors.
pub type derrno_verdict = u32;

/// Where or how an error occurred, for numbers whose meaning depends on that: ETIMEDOUT from connect() sent nothing,
/// while ETIMEDOUT from read() may have. It is a struct so that passing a code instead does not compile.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_context {
    /// 0 means no context.
    pub number: u16,
}

/// The result of an operation. Get one from a derrno_from_*() function. A zeroed code is unknown, never a success.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_code {
    /// The set of codes that `native` belongs to, such as DERRNO_DOMAIN_SQLITE.
    pub domain: u16,
    /// Set by the adapters, or by derrno_with_context().
    pub context: derrno_context,
    /// The system's own number.
    pub native: i32,
}

impl From<Code> for derrno_code {
    #[inline]
    fn from(code: Code) -> derrno_code {
        let context = derrno_context { number: code.context() };
        derrno_code { domain: code.domain().number(), context, native: code.native() }
    }
}

impl From<derrno_code> for Code {
    #[inline]
    fn from(code: derrno_code) -> Code {
        Code::new(Domain::new(code.domain), code.native).in_context(code.context.number)
    }
}

/// Returns the verdict of a code in constant time. An unknown number or domain gets a cautious verdict for which
/// derrno_is_unlisted() is true. A context that does not apply to the number is ignored.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_classify(code: derrno_code) -> derrno_verdict {
    // One comparison checks both that there is no context and that the domain is built in.
    let domain_and_context = u32::from(code.domain) | u32::from(code.context.number) << 16;
    if domain_and_context <= LAST_DOMAIN {
        // `min` changes nothing, but lets the compiler drop the lookup's own range check.
        derrno::classify(Domain::new(domain_and_context.min(LAST_DOMAIN) as u16), code.native).bits()
    } else {
        classify_slowly(code)
    }
}

/// cbindgen:ignore
const LAST_DOMAIN: u32 = match Domain::ALL.last() {
    Some(domain) => domain.number() as u32,
    None => 0,
};

#[inline(never)]
extern "C" fn classify_slowly(code: derrno_code) -> derrno_verdict {
    Code::from(code).verdict().bits()
}

/// Refines a code with the `len` bytes of error text that came with it, ignoring case. Returns `code` unchanged if the
/// text is NULL or unknown. In a domain that has no numbers, such as Redis's, the text alone selects the code.
///
/// Texts such as "failed to connect to all addresses" mark the request as not sent. Do not pass them if your client
/// retries internally, or if a server forwarded the text of its own failed call.
///
/// # Safety
/// `text` is NULL or points to `len` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_with_text(code: derrno_code, text: *const c_char, len: usize) -> derrno_code {
    let domain = Domain::new(code.domain);
    let native = (!domain.has_names()).then_some(code.native);
    // SAFETY: the caller guarantees what `bytes` requires.
    let text = unsafe { bytes(text.cast(), len) };
    domain.by_text(native, text).map_or(code, derrno_code::from)
}
