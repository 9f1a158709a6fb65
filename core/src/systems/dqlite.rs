//! Converts dqlite results to statuses.

use super::*;
use crate::generated::{raft, sqlite};

/// dqlite numbers its own FAILURE codes from here.
const FIRST_OWN_NUMBER: i32 = 1001;

/// The most columns that a result can have: the default of `SQLITE_MAX_COLUMN`.
const MAX_COLUMNS: i32 = 2000;

/// The bits of an extended SQLite code that are its primary code.
const PRIMARY_MASK: i32 = 0xff;

/// The status of a FAILURE whose number may be a column count.
const MISREAD: Status = Status::new(DOMAIN, sqlite::ERROR.native()).with_context(COLUMN_COUNT);

/// The value that dqlite's C client returns after it has received a FAILURE response.
const RECEIVED_FAILURE: i32 = 1;

/// Returns the status for the result of a `dqlite_node_*` call.
///
/// The numbers 1, 2 and 3 are dqlite's own codes. Up to dqlite 1.11.1, `dqlite_node_create` and
/// `dqlite_node_start` could also return raft codes, so any other number that raft defines is
/// treated as a raft code unless dqlite has a row for it.
///
/// [`ERROR`] is in doubt, because `dqlite_node_handover` can return it after the leader has moved.
///
/// Do not pass the result to [`Status::with_text`]; log `dqlite_node_errmsg` separately. A node's
/// code cannot be told from the number in a FAILURE response, which may be a
/// [column count](from_failure#column-counts). [`MISUSE`] would become an `SQLITE_ERROR` that is in
/// doubt, even with an empty message, and a success would be in doubt with a leftover message.
///
/// ```
/// use derrno::codes::{dqlite, raft};
/// assert!(dqlite::from_node(1).is(dqlite::ERROR));
/// assert!(dqlite::from_node(12).is(raft::CORRUPT));
/// assert!(dqlite::from_node(4711).verdict().is_unlisted());
/// ```
pub const fn from_node(rc: i32) -> Status {
    let is_raft = classify(rc).is_unlisted() && !raft::classify(rc).is_unlisted();
    Status::new(if is_raft { Domain::RAFT } else { DOMAIN }, rc)
}

/// Returns the status for the number and the message that a client reports for a FAILURE response.
/// The result is never a success.
///
/// Most numbers are SQLite's, and compare equal to the constants in [`sqlite`]. Where dqlite gives
/// such a number its own meaning, the message selects the verdict. Do not pass these numbers to
/// [`classify`], which describes the results of `dqlite_node_*` calls.
///
/// "Not leader" ends the session, so it is retried only with
/// [`new_session`](crate::Operation::new_session).
///
/// ```
/// use derrno::codes::{dqlite, raft, sqlite};
/// assert!(dqlite::from_failure(5, "database is locked").is(sqlite::BUSY));
/// assert!(dqlite::from_failure(1, "no such table: jobs").is(sqlite::ERROR));
/// assert!(dqlite::from_failure(1, "I/O error").is(raft::IOERR)); // from a membership change
/// assert!(dqlite::from_failure(10250, "not leader").is(dqlite::SQLITE_IOERR_NOT_LEADER));
/// ```
///
/// # Column counts
///
/// If a query fails after it has started, dqlite leaves the partial result in front of the error.
/// Its clients then report the number of columns as the code, and the first column's name as the
/// message, even if a write with `RETURNING` was stored. A number from 2 to 2000, which is SQLite's
/// default limit on columns, is therefore believed only with a message that dqlite or SQLite sends
/// with it. With any other message, or an empty one, the result is in doubt and has the context
/// [`COLUMN_COUNT`]. The number 1 is in doubt without a known message anyway.
///
/// ```
/// use derrno::codes::dqlite;
/// let status = dqlite::from_failure(5, "id");
/// assert_eq!(status.context(), Some(dqlite::COLUMN_COUNT));
/// assert!(status.verdict().in_doubt());
/// ```
///
/// The real error is lost, so a constraint violation in a statement with `RETURNING` is in doubt
/// too. [`wire::dqlite::message`](crate::wire::dqlite::message) finds it if you have the response.
///
/// # Limits
///
/// - A count is still misread if it is above 2000, if it is 1811, with which a trigger sends any
///   message, or if the first column is named like one of the server's messages.
/// - The status describes one statement. Add [`Facts::SEVERAL_STEPS`](crate::Facts::SEVERAL_STEPS)
///   for a text with several, and for `OR FAIL`, `ON CONFLICT FAIL` and `RAISE(FAIL)`.
/// - Inside a transaction, roll back after any error. A virtual table that runs its own SQL can
///   report a mistake such as "no such table" after the statement has changed rows.
/// - dqlite 1.18.2 can report "not leader" for a stored write if anything follows its semicolon.
// Always inlined, so that `verdict()` knows the domain.
#[inline(always)]
pub fn from_failure(number: i32, message: impl AsRef<[u8]>) -> Status {
    let status = if may_be_count(number) || RULES.root(number).is_some() {
        from_message(number, message)
    } else {
        from_number(number)
    };
    one_of(status, [DOMAIN, Domain::RAFT], Domain::SQLITE)
}

#[inline]
fn may_be_count(number: i32) -> bool {
    (0..=MAX_COLUMNS).contains(&number) && number != sqlite::CONSTRAINT_TRIGGER.native()
}

#[inline(never)]
fn from_message(number: i32, message: impl AsRef<[u8]>) -> Status {
    const GENERIC: i32 = sqlite::ERROR.native();
    let message = message.as_ref();
    if let Some(rule) = RULES.find(number, &message) {
        return rule.status(DOMAIN);
    }
    match number {
        0 => Status::new(DOMAIN, number).with_context(WIRE),
        // A failed membership change is reported as a generic error with raft's message.
        GENERIC => match raft::RULES.find(number, &message) {
            Some(rule) => rule.status(Domain::RAFT),
            None => Status::from_code(sqlite::ERROR),
        },
        // An extended code has the messages of its primary code.
        ..=MAX_COLUMNS if sqlite::RULES.find(number & PRIMARY_MASK, &message).is_none() => MISREAD,
        _ => Status::new(Domain::SQLITE, number),
    }
}

/// Returns the status for a FAILURE whose number is a code, in the domain that defines it.
#[inline(always)]
fn from_number(number: i32) -> Status {
    let is_own = number >= FIRST_OWN_NUMBER && !classify(number).is_unlisted();
    Status::new(if is_own { DOMAIN } else { Domain::SQLITE }, number)
}

/// Like [`from_failure`], for a number that is known not to be a column count.
#[doc(hidden)]
pub fn from_decoded(number: i32, message: &[u8]) -> Status {
    let status = from_failure(number, message);
    if status != MISREAD {
        return status;
    }
    let (own, is_success) = (Status::new(DOMAIN, number), sqlite::classify(number).is_ok());
    // If dqlite also uses the number, only another message shows that SQLite sent it.
    let is_shared = VARIANTS.verdict(own.with_context(WIRE)).is_some();
    let status = match (is_shared && (is_success || message.is_empty()), is_success) {
        (true, _) => own.with_context(WIRE),
        (false, true) => own, // unlisted, because a FAILURE is not a success whatever its number
        (false, false) => from_number(number),
    };
    one_of(status, [DOMAIN, DOMAIN], Domain::SQLITE)
}

/// Returns the same status, in a way that shows the compiler that it is in one of these domains and
/// has no facts. Firmware then links no other domain for `verdict()`.
#[inline]
fn one_of(status: Status, [first, second]: [Domain; 2], last: Domain) -> Status {
    let domain = match status.table_domain() {
        domain if domain == first => first,
        domain if domain == second => second,
        _ => last,
    };
    Status::from_parts(domain, status.without_facts().details(), status.native())
}

/// Returns the status for a result from dqlite's C client (`src/client/protocol.h`).
///
/// `rv` is 0 on success, and 1 if the server sent a FAILURE with `failure_code` and `message`; see
/// [`from_failure`]. For any other `rv`, this returns [`no_response`](crate::no_response) and
/// ignores the other two arguments, which may be left over from an earlier FAILURE.
///
/// The client also returns 1 when the connection breaks in the middle of a response. An `rv` of 1
/// with no message or with a failure code of 0 is therefore also treated as no response, except for
/// the server's "empty statement" error. Clear the client's `errcode` before each request, because
/// otherwise the previous FAILURE will be mistaken for the response.
///
/// A write with `RETURNING` is committed only when its last row has arrived, so pass the result of
/// the call that sets `done`. dqlite 1.11.1 reports success for it, but does not store it.
///
/// ```
/// use derrno::codes::{dqlite, errno, sqlite};
/// let locked = Some("database is locked");
/// assert!(dqlite::from_client(0, 5, locked).is_ok());
/// assert!(dqlite::from_client(1, 5, locked).is(sqlite::BUSY));
/// assert!(dqlite::from_client(2, 5, locked).is(errno::NO_RESPONSE));
/// assert!(dqlite::from_client(1, 0, None::<&str>).is(errno::NO_RESPONSE));
/// ```
// Always inlined, so that `verdict()` knows the domain.
#[inline(always)]
pub fn from_client(rv: i32, failure_code: u64, message: Option<impl AsRef<[u8]>>) -> Status {
    match (rv, i32::try_from(failure_code), message) {
        (0, ..) => Status::from_code(OK),
        (RECEIVED_FAILURE, Ok(0), Some(message)) => {
            one_of(from_cleared_number(message), [DOMAIN, DOMAIN], Domain::ERRNO)
        }
        (RECEIVED_FAILURE, Ok(number), Some(message)) => from_failure(number, message),
        _ => crate::no_response(),
    }
}

/// The caller clears the number before each request, so 0 is a response only with a known message.
#[inline(never)]
fn from_cleared_number(message: impl AsRef<[u8]>) -> Status {
    match RULES.find(0, &message) {
        Some(rule) => rule.status(DOMAIN),
        None => crate::no_response(),
    }
}

/// Returns the code of a status whose number both dqlite's and SQLite's tables describe.
#[inline]
pub(crate) const fn shared_code(status: Status) -> Option<Code> {
    const NOT_LEADER: i32 = SQLITE_IOERR_NOT_LEADER.native();
    const LEADERSHIP_LOST: i32 = SQLITE_IOERR_LEADERSHIP_LOST.native();
    let number = status.native();
    let domain = match (status.table_domain(), number) {
        (Domain::SQLITE, NOT_LEADER | LEADERSHIP_LOST) => DOMAIN,
        // In this domain, only a FAILURE response has a context.
        (DOMAIN, ..FIRST_OWN_NUMBER) if status.context_byte() != 0 => {
            // A FAILURE with the number 0 must not be `OK`.
            if sqlite::classify(number).is_ok() {
                Domain::NONE
            } else {
                Domain::SQLITE
            }
        }
        _ => return None,
    };
    Some(Code::new(domain, number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_keeps_its_number_and_is_never_a_success() {
        for number in -10..11_000 {
            for message in ["", "empty statement", "some other message"] {
                let status = from_decoded(number, message.as_bytes());
                assert_eq!(status.native(), number);
                assert!(!status.is_ok(), "{number} {message}");
                assert!([status, MISREAD].contains(&from_failure(number, message)));
            }
        }
    }

    #[test]
    fn a_failure_is_not_mistaken_for_a_result_of_the_node_api() {
        for code in [OK, ERROR, MISUSE, NOMEM, EBADF, RAFT_NOTFOUND] {
            for message in ["", "no such table: t", "failed to encode server"] {
                assert_ne!(from_failure(code.native(), message).code(), code);
            }
        }
    }

    #[test]
    fn a_leadership_error_equals_the_constants_of_both_modules() {
        let dqlite = [SQLITE_IOERR_NOT_LEADER, SQLITE_IOERR_LEADERSHIP_LOST];
        let sqlite = [sqlite::IOERR_NOT_LEADER, sqlite::IOERR_LEADERSHIP_LOST];
        for code in dqlite.into_iter().chain(sqlite) {
            assert_eq!(from_failure(code.native(), "").code(), code);
        }
    }

    #[test]
    fn an_unknown_message_shows_that_sqlite_sent_a_shared_number() {
        assert_eq!(
            from_decoded(15, b"another message"),
            Status::from_code(sqlite::PROTOCOL)
        );
        assert_eq!(from_decoded(15, b"").context(), Some(WIRE));
    }
}
