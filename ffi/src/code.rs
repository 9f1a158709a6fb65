//! Statuses and their verdicts.

use core::ffi::{c_char, c_int, c_uint};

use derrno::{Domain, Lost, Operation, Status, Verdict};

use crate::pointer::bytes;

/// The classification of a status. Read it with derrno_in_doubt(), derrno_may_retry() and the other
/// accessors. It is a struct so that an outcome or an error number cannot be passed in its place.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_verdict {
    /// The fields, packed in the same way in every language.
    pub bits: u32,
}

impl From<Verdict> for derrno_verdict {
    #[inline]
    fn from(verdict: Verdict) -> derrno_verdict {
        derrno_verdict {
            bits: verdict.bits(),
        }
    }
}

impl From<derrno_verdict> for Verdict {
    #[inline]
    fn from(verdict: derrno_verdict) -> Verdict {
        Verdict::from_bits(verdict.bits)
    }
}

/// The result of a call: a code, which identifies the error, with its context and facts. The
/// derrno_from_*() functions create statuses, and DERRNO_IS() compares one with a constant. A
/// zeroed status is classified as unknown, never as a success.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_status {
    /// The table that describes the status. This is not always the domain of its code, which
    /// derrno_domain() returns.
    pub table_domain: u8,
    /// Set by the adapters, or by derrno_with_context(). 0 means no context. JetStream and Fauna
    /// store an HTTP status minus DERRNO_HTTP_STATUS_OFFSET. A custom code can hold its instance
    /// here instead; see derrno_with_instance().
    pub context: u8,
    /// Set by the adapters, or by derrno_with_facts(). Read it with derrno_has_facts().
    pub facts: u16,
    /// The error number as defined by the system.
    pub native: i32,
}

impl From<Status> for derrno_status {
    #[inline]
    fn from(status: Status) -> derrno_status {
        derrno_status {
            table_domain: status.table_domain().number(),
            context: status.details() as u8,
            facts: status.facts().bits(),
            native: status.native(),
        }
    }
}

impl From<derrno_status> for Status {
    #[inline]
    fn from(status: derrno_status) -> Status {
        let details = u32::from(status.context) | u32::from(status.facts) << 8;
        Status::from_parts(Domain::new(status.table_domain), details, status.native)
    }
}

/// Returns the verdict for a status in constant time. An unknown number or domain gets a cautious
/// verdict for which derrno_is_unlisted() is true. A context that does not apply to the number is
/// ignored.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_classify(status: derrno_status) -> derrno_verdict {
    // One comparison checks that there is no context or fact, and that the domain is built in.
    let place = Status::from(status).place();
    if place <= LAST_DOMAIN {
        // `min` does not change the value, but lets the compiler eliminate the range check inside
        // the lookup.
        let domain = Domain::new(place.min(LAST_DOMAIN) as u8);
        derrno::internal::classify(domain, status.native).into()
    } else {
        classify_slowly(status)
    }
}

/// cbindgen:ignore
const LAST_DOMAIN: u32 = match Domain::ALL.last() {
    Some(domain) => domain.number() as u32,
    None => 0,
};

#[inline(never)]
extern "C" fn classify_slowly(status: derrno_status) -> derrno_verdict {
    Status::from(status).verdict().into()
}

/// Returns whether the retry loop would make another attempt if this were the verdict of the first
/// one. `operation` is made of DERRNO_OP_* values.
///
/// The result is false for a success, an unlisted code and an invalid operation. It says nothing
/// about the outcome: if you retry a request that is in doubt, it stays in doubt until an attempt
/// succeeds, whatever the later errors say.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_may_retry(verdict: derrno_verdict, operation: c_int) -> bool {
    // Zero is an invalid operation too.
    let bits = u16::try_from(operation).unwrap_or(0);
    Verdict::from(verdict).may_retry(Operation::from_bits(bits))
}

/// Returns whether the resource `lost` is `other` or a larger one. Both are DERRNO_LOST_* values,
/// whose numbers are not ordered. An unknown value includes every known one.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_lost_includes(lost: c_uint, other: c_uint) -> bool {
    let from_number = |number: c_uint| Lost::from_number(number.min(Lost::MASK.into()) as u8);
    from_number(lost).includes(from_number(other))
}

/// Returns the domain of a status's code, so that you can `switch` on its `native` number. dqlite
/// reports most failures with SQLite's numbers, and their domain is DERRNO_DOMAIN_SQLITE.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_domain(status: derrno_status) -> u8 {
    Status::from(status).code().domain().number()
}

/// Returns whether a status has this code, whatever its context and facts. For a built-in domain,
/// use DERRNO_IS(), which cannot pair a number with the wrong domain.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_is(status: derrno_status, domain: u8, native: i32) -> bool {
    Status::from(status).is(Status::new(Domain::new(domain), native).code())
}

/// Refines a status using the server's error message, given as `len` bytes at `text`, and keeps its
/// facts. In a domain without error numbers, such as Redis, the message alone determines the code.
///
/// Only a message that begins with the server's own fixed wording for this code has any effect, so
/// user data that the server quotes cannot. Case is ignored. For any other message, the result is
/// `status`.
///
/// dqlite is the exception, because the number in its FAILURE response may be a column count. A
/// status in DERRNO_DOMAIN_DQLITE without a context is taken for such a response, and follows the
/// rule that derrno_from_dqlite_client() describes, except that a success with a NULL or empty text
/// stays a success. Do not pass the result of derrno_from_dqlite_node().
///
/// `text` is NULL or points to `len` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_with_text(
    status: derrno_status,
    text: *const c_char,
    len: usize,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `bytes`.
    let text = unsafe { bytes(text.cast(), len) };
    Status::from(status).with_text(text).into()
}
