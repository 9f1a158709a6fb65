//! Codes and their verdicts.

use core::ffi::c_char;

use derrno::{Domain, Status};

use crate::pointer::bytes;

/// The classification of a code, packed into 32 bits. Read its fields with derrno_effect(),
/// derrno_may_retry() and the other accessors.
pub type derrno_verdict = u32;

/// Where or how an error occurred, which can change the meaning of an error number. For example,
/// after ETIMEDOUT from connect() no request was sent, but after ETIMEDOUT from read() the request
/// may have been applied. This type is a struct so that passing an error number in its place is a
/// compile error.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_context {
    /// 0 means no context.
    pub number: u16,
}

/// The result of an operation. Codes are created by the derrno_from_*() functions. A zeroed code is
/// classified as unknown, never as a success.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_code {
    /// The set of codes that `native` belongs to, such as DERRNO_DOMAIN_SQLITE.
    pub domain: u16,
    /// Set by the adapters, or by derrno_with_context().
    pub context: derrno_context,
    /// The error number as defined by the system.
    pub native: i32,
}

impl From<Status> for derrno_code {
    #[inline]
    fn from(code: Status) -> derrno_code {
        let context = derrno_context {
            number: code.context_number(),
        };
        derrno_code {
            domain: code.domain().number(),
            context,
            native: code.native(),
        }
    }
}

impl From<derrno_code> for Status {
    #[inline]
    fn from(code: derrno_code) -> Status {
        Status::new(Domain::new(code.domain), code.native).with_context_number(code.context.number)
    }
}

/// Returns the verdict for a code in constant time. An unknown number or domain gets a conservative
/// verdict for which derrno_is_unlisted() is true. A context that does not apply to the number is
/// ignored.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_classify(code: derrno_code) -> derrno_verdict {
    // One comparison checks both that there is no context and that the domain is built in.
    let domain_and_context = u32::from(code.domain) | u32::from(code.context.number) << 16;
    if domain_and_context <= LAST_DOMAIN {
        // `min` does not change the value, but lets the compiler eliminate the range check inside
        // the lookup.
        derrno::internal::classify(
            Domain::new(domain_and_context.min(LAST_DOMAIN) as u16),
            code.native,
        )
        .bits()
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
    Status::from(code).verdict().bits()
}

/// Refines a code using its error message, given as `len` bytes at `text`. Matching is
/// case-insensitive. Returns `code` unchanged if `text` is NULL or is not recognized. In a domain
/// without error numbers, such as Redis, the message alone determines the code.
///
/// Messages such as "failed to connect to all addresses" mark the request as not sent. Do not pass
/// such messages if your client retries internally, or if a server forwarded the message from one
/// of its own failed calls.
///
/// # Safety
/// `text` is NULL or points to `len` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_with_text(
    code: derrno_code,
    text: *const c_char,
    len: usize,
) -> derrno_code {
    let domain = Domain::new(code.domain);
    let native = (!domain.has_symbolic_codes()).then_some(code.native);
    // SAFETY: the caller upholds the safety contract of `bytes`.
    let text = unsafe { bytes(text.cast(), len) };
    domain.by_text(native, text).map_or(code, derrno_code::from)
}
