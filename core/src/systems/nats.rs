//! From what a client gives to the code.

use super::*;

/// The one code that decides, of what a call of nats.c gives: its `natsStatus` and its `jsErrCode` (0 for none).
///
/// The `jsErrCode` decides when the status only says that there is one: NATS_ERR and NATS_NOT_FOUND. Any
/// other status tells more than the number beside it, which nats.c sets by itself (10076 whenever nobody
/// answers) or leaves from a step before. For the reason in the text of
/// `nats_GetLastError`, see [`Table::by_text`](crate::Table::by_text).
///
/// ```
/// use derrno::nats;
/// assert_eq!(nats::code(1, 10071).to_string(), "jetstream:10071 JSStreamWrongLastSequenceErrF");
/// assert_eq!(nats::code(34, 10076).to_string(), "nats:34 NATS_NO_RESPONDERS"); // nobody answered: JetStream may be on
/// ```
#[must_use]
pub const fn code(status: i32, jerr: i32) -> Code {
    match (status, jerr) {
        (1 | 13, jerr) if jerr != 0 => Code::new(Domain::JETSTREAM, jerr),
        _ => Code::new(Domain::NATS, status),
    }
}
