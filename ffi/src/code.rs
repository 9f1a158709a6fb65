//! Codes and their verdicts.

use core::ffi::c_char;

use derrno::{Domain, Status};

use crate::pointer::bytes;

/// The classification of a code, packed into 32 bits. Read its fields with derrno_effect(),
/// derrno_may_retry() and the other accessors.
pub type derrno_verdict = u32;

/// A circumstance that changes what an error number means, such as the wording of the message or
/// the call that failed. Adapters set the context. This type is a struct so that passing an error
/// number in its place is a compile error.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_context {
    /// 0 means no context. An HTTP status is stored as the status minus DERRNO_HTTP_STATUS_OFFSET.
    pub number: u8,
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
    /// Set by the adapters, or by derrno_with_facts(). Read it with derrno_has_facts().
    pub facts: u8,
    /// The error number as defined by the system.
    pub native: i32,
}

impl From<Status> for derrno_code {
    #[inline]
    fn from(status: Status) -> derrno_code {
        let [number, facts] = status.details().to_le_bytes();
        derrno_code {
            domain: status.domain().number(),
            context: derrno_context { number },
            facts,
            native: status.native(),
        }
    }
}

impl From<derrno_code> for Status {
    #[inline]
    fn from(code: derrno_code) -> Status {
        let details = u16::from_le_bytes([code.context.number, code.facts]);
        Status::from_parts(Domain::new(code.domain), details, code.native)
    }
}

/// Returns the verdict for a code in constant time. An unknown number or domain gets a conservative
/// verdict for which derrno_is_unlisted() is true. A context that does not apply to the number is
/// ignored.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_classify(code: derrno_code) -> derrno_verdict {
    // One comparison checks that there is no context or fact, and that the domain is built in.
    let domain_and_details = u32::from(code.domain) | u32::from(Status::from(code).details()) << 16;
    if domain_and_details <= LAST_DOMAIN {
        // `min` does not change the value, but lets the compiler eliminate the range check inside
        // the lookup.
        let domain = Domain::new(domain_and_details.min(LAST_DOMAIN) as u16);
        derrno::internal::classify(domain, code.native).bits()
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
    Status::from(code).verdict_with_details().bits()
}

/// Refines a code using the server's error message, given as `len` bytes at `text`, and keeps its
/// facts. In a domain without error numbers, such as Redis, the message alone determines the code.
///
/// Only a message that begins with the server's own fixed wording for this code has any effect, so
/// user data that the server quotes cannot. Case is ignored. For any other message, the result is
/// `code`.
///
/// `text` is NULL or points to `len` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_with_text(
    code: derrno_code,
    text: *const c_char,
    len: usize,
) -> derrno_code {
    // SAFETY: the caller upholds the safety contract of `bytes`.
    let text = unsafe { bytes(text.cast(), len) };
    Status::from(code).with_text(text).into()
}
