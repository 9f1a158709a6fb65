//! The result of one call: a code, its context, and facts about the call.

use crate::code::Code;
use crate::domain::Domain;
use crate::doubt::Facts;

/// The result of one call to a client library, which may be a success. It takes eight bytes.
///
/// An adapter, such as [`zookeeper::from_client`](crate::codes::zookeeper::from_client), creates a
/// status from whatever the client returned. Add what you know about the call using
/// [`with_facts`](Status::with_facts), and then ask for the [`verdict`](Status::verdict).
///
/// Besides its [`Code`], a status holds the [`Context`] that the adapter read from the response,
/// and [`Facts`] about the call. The verdict depends on all three, and two statuses are equal only
/// if all three are. To test for one error, use [`is`](Status::is).
///
/// ```
/// use derrno::codes::{dqlite, sqlite};
/// use derrno::{Advice, Status};
///
/// let status = dqlite::from_failure(5, "database is locked");
/// assert!(status.is(sqlite::BUSY));
/// assert_eq!(status.verdict().advice(), Advice::BACKOFF);
///
/// assert_eq!(Status::from_code(sqlite::BUSY).to_string(), "sqlite:5 SQLITE_BUSY");
/// assert_eq!(status.to_string().parse(), Ok(status));
/// ```
///
/// A status cannot be compared with a code using `==`, which would not be transitive:
///
/// ```compile_fail,E0308
/// use derrno::codes::{dqlite, sqlite};
/// let _ = dqlite::from_failure(5, "database is locked") == sqlite::BUSY;
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[repr(C)]
#[must_use]
pub struct Status {
    domain: Domain,
    /// The result of [`context_byte`].
    context: u8,
    facts: u16,
    native: i32,
}

// At `opt-level = "s"`, a function that calls another is inlined across crates only if it is marked
// `inline`. One remaining call hides the domain from `verdict()`, which then links every table.
impl Status {
    /// A success, for a client that has no code for it. It is the `errno` domain's 0, but does not
    /// need that feature.
    pub const OK: Status = Status::new(Domain::ERRNO, 0);

    /// Creates a status from a native number, which need not be in the domain's table. Prefer the
    /// domain's `from_*` adapter if it has one, because the number alone can be ambiguous. For
    /// example, a number from dqlite that looks like `SQLITE_BUSY` may be the column count of a write
    /// that was stored.
    #[inline]
    pub const fn new(domain: Domain, native: i32) -> Status {
        Status::from_parts(domain, 0, native)
    }

    /// Creates the status of a call about which nothing is known but the code.
    ///
    /// Do not use this to rebuild a status from its [`code`](Status::code): the result lacks the
    /// context and the facts, and its verdict can be less cautious.
    #[inline]
    pub const fn from_code(code: Code) -> Status {
        Status::new(code.domain(), code.native())
    }

    /// Returns whether the status has this [`code`](Status::code), whatever its context and facts.
    #[inline]
    #[must_use]
    pub const fn is(self, code: Code) -> bool {
        self.native == code.native() && self.code().domain().number() == code.domain().number()
    }

    /// Returns the code, for matching against the constants in [`codes`](crate::codes).
    ///
    /// dqlite reports SQLite's numbers in its FAILURE responses, so those result in
    /// [`sqlite`](crate::codes::sqlite) codes. The code is always the most specific one: a unique
    /// violation is `sqlite::CONSTRAINT_UNIQUE` but not `sqlite::CONSTRAINT`, and a missing
    /// stream is a `jetstream` code but not `nats::NOT_FOUND`. For such categories, use
    /// [`Verdict::kind`](crate::Verdict::kind).
    #[inline]
    #[must_use]
    pub const fn code(self) -> Code {
        #[cfg(feature = "dqlite")]
        if let Some(code) = crate::generated::dqlite::shared_code(self) {
            return code;
        }
        Code::new(self.domain, self.native)
    }

    /// Returns the number that the system reported.
    #[must_use]
    pub const fn native(self) -> i32 {
        self.native
    }

    /// Returns the status with these facts added to those that it already has.
    #[inline]
    pub const fn with_facts(self, facts: Facts) -> Status {
        let facts = self.facts | facts.bits();
        Status { facts, ..self }
    }

    /// Returns the facts about the call.
    #[inline]
    #[must_use]
    pub const fn facts(self) -> Facts {
        Facts::from_bits(self.facts)
    }

    /// Returns the status in a context that only the caller can know, such as
    /// [`errno::FSYNC`](crate::codes::errno::FSYNC).
    ///
    /// If the context belongs to another domain, the number cannot be interpreted. It is then moved
    /// to [`Domain::NONE`], in which every number is [unlisted](crate::Verdict::is_unlisted).
    #[inline]
    pub const fn with_context(self, context: Context) -> Status {
        if context.domain.number() == self.domain.number() {
            self.with_context_number(context.number)
        } else {
            Status::new(Domain::NONE, self.native).with_facts(self.facts())
        }
    }

    /// Returns the context, if there is one.
    #[must_use]
    pub const fn context(self) -> Option<Context> {
        match self.context_number() {
            0 => None,
            number => Some(Context::new(self.domain, number)),
        }
    }
}

/// For derrno's own crates, which handle contexts as data.
#[doc(hidden)]
impl Status {
    pub const fn from_parts(domain: Domain, details: u32, native: i32) -> Status {
        Status {
            domain,
            context: details as u8,
            facts: (details >> 8) as u16,
            native,
        }
    }

    /// The inverse of [`place`](Status::place).
    #[inline]
    pub const fn from_place(place: u32, native: i32) -> Status {
        Status::from_parts(Domain::new(place as u8), place >> 8, native)
    }

    /// Returns everything but the native number in one word: `domain | details << 8`.
    #[inline]
    #[must_use]
    pub const fn place(self) -> u32 {
        self.domain.number() as u32 | (self.context as u32) << 8 | (self.facts as u32) << 16
    }

    /// Returns the context's byte in the low eight bits, and the facts in the next sixteen.
    #[inline]
    #[must_use]
    pub const fn details(self) -> u32 {
        self.place() >> 8
    }

    /// Returns the domain whose table describes the status. For dqlite, this is not always the
    /// domain of its code.
    #[must_use]
    pub const fn table_domain(self) -> Domain {
        self.domain
    }

    /// Replaces the context. A number that no context of the domain can have removes it.
    #[inline]
    pub const fn with_context_number(self, number: u16) -> Status {
        let context = context_byte(self.domain, number);
        Status { context, ..self }
    }

    /// Sets the context to an HTTP status from 400 to 599, and removes it for any other number.
    /// Only JetStream and Fauna have such contexts; in any other domain, this removes the context.
    #[inline]
    pub const fn with_http_status(self, http_status: u16) -> Status {
        self.with_context_number(match http_status {
            400..=599 => http_status,
            _ => 0,
        })
    }

    /// Returns the number of the context, or 0 if there is none.
    #[must_use]
    pub const fn context_number(self) -> u16 {
        context_number(self.domain, self.context)
    }

    /// Returns the context as it is stored, which is how the tables are indexed.
    #[inline]
    pub(crate) const fn context_byte(self) -> u8 {
        self.context
    }

    pub const fn without_facts(self) -> Status {
        Status { facts: 0, ..self }
    }
}

/// A context is stored in one byte. In a domain that [has HTTP statuses](has_http_contexts), the 200
/// bytes from this one stand for the statuses from 400 to 599.
pub(crate) const FIRST_HTTP_BYTE: u8 = 56;
const HTTP_STATUS_OFFSET: u16 = 400 - FIRST_HTTP_BYTE as u16;

/// Returns whether the HTTP status that accompanies a domain's code is stored as its context.
///
/// The answer for an existing domain is part of the log format and of the C ABI.
#[inline]
#[must_use]
pub const fn has_http_contexts(domain: Domain) -> bool {
    matches!(domain, Domain::JETSTREAM | Domain::FAUNA)
}

/// Returns the byte that stores a context, or 0 if the domain cannot have that context.
///
/// The numbers are from 1 to 255. A domain that has HTTP statuses has those from 400 to 599, and
/// other contexts from 1 to 55.
#[inline]
#[must_use]
pub const fn context_byte(domain: Domain, number: u16) -> u8 {
    match (has_http_contexts(domain), number) {
        (false, 0..=255) => number as u8,
        (true, 400..=599) => (number - HTTP_STATUS_OFFSET) as u8,
        (true, _) if number < FIRST_HTTP_BYTE as u16 => number as u8,
        _ => 0,
    }
}

/// The inverse of [`context_byte`].
#[inline]
pub(crate) const fn context_number(domain: Domain, byte: u8) -> u16 {
    if byte >= FIRST_HTTP_BYTE && has_http_contexts(domain) {
        byte as u16 + HTTP_STATUS_OFFSET
    } else {
        byte as u16
    }
}

/// A circumstance that changes what a native number means, such as the wording of the error message
/// or the call that failed.
///
/// Adapters set the context. The few that only the caller can know are constants in the domain's
/// module; see [`Status::with_context`].
///
/// # Examples
///
/// A full disk is more serious if `fsync` reports it, because earlier writes may have been lost:
///
/// ```
/// use derrno::codes::errno;
/// use derrno::{Severity, Status};
///
/// let full = Status::from_code(errno::ENOSPC);
/// assert_eq!(full.verdict().severity(), Severity::ERROR);
/// assert_eq!(full.with_context(errno::FSYNC).verdict().severity(), Severity::FATAL);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Context {
    domain: Domain,
    number: u16,
}

impl Context {
    pub(crate) const fn new(domain: Domain, number: u16) -> Context {
        Context { domain, number }
    }

    /// Returns the number that follows the `@` in a printed [`Status`]. For Fauna and JetStream, a
    /// number from 400 to 599 is the HTTP-like status of the response.
    #[must_use]
    pub const fn number(self) -> u16 {
        self.number
    }
}

/// Returns the status of a request that was sent but received no response. Use it for a timeout, an
/// unexpected end of file or a broken connection when the client library provides no error code.
///
/// ```
/// use derrno::{Effect, Operation, no_response};
/// let verdict = no_response().verdict();
/// assert_eq!(verdict.effect(), Effect::MAYBE_APPLIED);
/// assert!(verdict.may_retry(Operation::IDEMPOTENT));
/// ```
#[inline]
pub const fn no_response() -> Status {
    Status::new(Domain::ERRNO, NO_RESPONSE)
}

/// The number of `errno::NO_RESPONSE`, for builds without that module.
pub(crate) const NO_RESPONSE: i32 = 1100;
/// `errno::CALLER_TIMEOUT`, likewise.
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
pub(crate) const CALLER_TIMEOUT: Status = Status::new(Domain::ERRNO, 1101);

#[cfg(test)]
mod tests {
    use super::*;

    const STATUS: Status = Status::new(Domain::FAUNA, 7);

    #[test]
    fn a_context_is_kept_exactly_or_not_at_all() {
        for domain in (0..=u8::MAX).map(Domain::new) {
            let bare = Status::new(domain, 7).with_facts(Facts::RESENT);
            for number in (0..1000).chain([u16::MAX]) {
                let status = bare.with_context_number(number);
                let fits = match domain {
                    Domain::FAUNA | Domain::JETSTREAM => matches!(number, 1..=55 | 400..=599),
                    _ => matches!(number, 1..=255),
                };
                assert_eq!(
                    status.context().map(Context::number),
                    fits.then_some(number)
                );
                assert_eq!(status.with_context_number(0), bare);
            }
        }
    }

    #[test]
    fn a_context_of_another_domain_is_not_ignored() {
        let status = STATUS.with_context(Context::new(Domain::ERRNO, 1));
        assert!(status.verdict().is_unlisted());
        assert_eq!(status.native(), STATUS.native());
    }
}
