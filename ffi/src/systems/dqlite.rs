//! dqlite's adapters and decoder.

use core::ffi::{c_char, c_int};

use derrno::codes::dqlite;
use derrno::wire;

use crate::code::derrno_status;
use crate::pointer::LazyString;
use crate::wire::{decode, derrno_decoded};

/// Returns the status for the result of dqlite's C client (src/client/protocol.h):
///
///   client.errcode = 0;
///   int rv = clientSendExecSQL(&client, sql, NULL, 0, &context);
///   if (rv == 0) rv = clientRecvResult(&client, &id, &changes, &context);
///   struct derrno_status status = derrno_from_dqlite_client(rv, client.errcode, client.errmsg);
///
/// `rv` is 0 on success, and 1 if the server sent a FAILURE response with `failure_code` and
/// `message`. For any other `rv`, those two arguments are ignored and the result is
/// derrno_no_response(). The result is also derrno_no_response() if `rv` is 1 but `message` is NULL
/// or `failure_code` is 0 (except for the server's "empty statement" error).
///
/// With a client of your own, pass 1 and the code and message of the FAILURE response.
///
/// Clear `errcode` before each request, as above. The client also returns 1 when the connection
/// breaks in the middle of a response, in which case the previous FAILURE's code and message are
/// left in place.
///
/// After a failed query, the client reports the number of columns as the code, even if a write with
/// RETURNING was stored. A code from 2 to 2000 is therefore believed only with a message that
/// dqlite or SQLite sends with it. Otherwise the result is in doubt, and has the context
/// DERRNO_DQLITE_CONTEXT_COLUMN_COUNT.
///
/// Limits:
///
/// - A count is still misread if it is above 2000, if it is 1811, with which a trigger sends any
///   message, or if the first column is named like one of the server's messages.
/// - A write with RETURNING is committed only when its last row has arrived, so pass the result of
///   the call that sets `done`. dqlite 1.11.1 reports success for it, but does not store it.
/// - The status describes one statement. Add DERRNO_FACT_SEVERAL_STEPS for a text with several, and
///   for OR FAIL, ON CONFLICT FAIL and RAISE(FAIL).
/// - Inside a transaction, roll back after any error. A virtual table that runs its own SQL can
///   report a mistake such as "no such table" after the statement has changed rows.
/// - dqlite 1.18.2 can report "not leader" for a stored write if anything follows its semicolon.
///
/// If `rv` is 1, `message` is NULL or a NUL-terminated string.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_dqlite_client(
    rv: c_int,
    failure_code: u64,
    message: *const c_char,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `new` if `rv` is 1. After any other result
    // the pointer may dangle, but it is then only compared with NULL: `from_client` does not read
    // the message.
    let message = (!message.is_null()).then(|| unsafe { LazyString::new(message) });
    dqlite::from_client(rv, failure_code, message).into()
}

/// Returns the status for the result of a dqlite_node_*() function. In old dqlite releases, these
/// functions can also return raft error codes. Do not pass a return value from the C client,
/// because its numbers have different meanings. DQLITE_ERROR is in doubt, because
/// dqlite_node_handover() can return it after the leader has moved.
///
/// Do not pass the result to derrno_with_text(); log dqlite_node_errmsg() separately. A node's code
/// cannot be told from the number in a FAILURE response, which may be a column count. DQLITE_MISUSE
/// would become an SQLITE_ERROR that is in doubt, even with an empty text, and a success would be
/// in doubt with a leftover text.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_dqlite_node(rc: c_int) -> derrno_status {
    dqlite::from_node(rc).into()
}

/// Decodes a response from a dqlite server. Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_dqlite(
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe { decode(data, len, out, out_size, wire::dqlite::message) }
}
