//! Converts PostgreSQL client results to codes.

use super::*;
use crate::packed_sqlstate;

/// Returns the code for a SQLSTATE, even an unlisted one. Returns `None` unless the string consists
/// of five digits or upper-case letters.
///
/// ```
/// use derrno::{Advice, sqlstate};
/// assert_eq!(sqlstate::code("40001").map(|code| code.verdict().advice()), Some(Advice::REDO));
/// assert_eq!(sqlstate::code("40001").map(|code| code.native()), Some(sqlstate::SERIALIZATION_FAILURE));
/// assert_eq!(sqlstate::code("23999").unwrap().to_string(), "sqlstate:23999"); // falls back to class 23
/// assert_eq!(sqlstate::code("40p01"), None);
/// ```
#[must_use]
pub fn code(characters: impl AsRef<[u8]>) -> Option<Code> {
    packed_sqlstate::pack(characters.as_ref()).map(|native| Code::new(Domain::SQLSTATE, native))
}

/// Returns the code for a server error, given its SQLSTATE, its English severity (field `V`, or
/// empty), and its text. The severity and the text select a variant if there is one.
///
/// An invalid SQLSTATE maps to `sqlstate:-1`. If a function raised an error with a success SQLSTATE
/// such as `02000`, the result is P0001, the meaning of which is application-defined.
///
/// ```
/// use derrno::sqlstate::failure;
/// let timeout = "canceling statement due to statement timeout";
/// assert_eq!(failure("57014", "ERROR", timeout).to_string(), "sqlstate:57014@8 query_canceled");
/// assert_eq!(failure("53100", "ERROR", "").to_string(), "sqlstate:53100@2 disk_full");
/// assert_eq!(failure("23505", "ERROR", "").to_string(), "sqlstate:23505 unique_violation");
/// ```
#[must_use]
pub fn failure(
    characters: impl AsRef<[u8]>,
    severity: impl AsRef<[u8]>,
    text: impl AsRef<[u8]>,
) -> Code {
    let code = code(characters).unwrap_or(Code::new(Domain::SQLSTATE, -1));
    if let Some(code) = DOMAIN.by_pattern(Some(code.native()), text.as_ref()) {
        return code;
    }
    let context = match severity.as_ref() {
        b"ERROR" => AS_ERROR,
        b"FATAL" | b"PANIC" => AS_FATAL,
        b"WARNING" | b"NOTICE" | b"INFO" | b"LOG" | b"DEBUG" => AS_WARNING,
        _ => 0,
    };
    if matches!(context, AS_ERROR | AS_FATAL) && classify(code.native()).is_ok() {
        return Code::new(Domain::SQLSTATE, RAISE_EXCEPTION);
    }
    VARIANTS
        .find(code.native(), context)
        .map_or(code, |_| code.in_context(context))
}
