//! From what a client gives to the code.

use super::*;
use crate::packed_sqlstate;

/// The code of five characters, listed or not; `None` for what is not five digits or capital letters.
///
/// ```
/// use derrno::{Advice, sqlstate};
/// assert_eq!(sqlstate::code("40001").map(|code| code.verdict().advice()), Some(Advice::REDO));
/// assert_eq!(sqlstate::code("40001").map(|code| code.native()), Some(sqlstate::SERIALIZATION_FAILURE));
/// assert_eq!(sqlstate::code("23999").unwrap().to_string(), "sqlstate:23999"); // answers as class 23 does
/// assert_eq!(sqlstate::code("40p01"), None);
/// ```
#[must_use]
pub fn code(characters: impl AsRef<[u8]>) -> Option<Code> {
    packed_sqlstate::pack(characters.as_ref()).map(|native| Code::new(Domain::SQLSTATE, native))
}

/// The one code that decides, of what the server says: the five characters, the severity in English (field `V`, empty
/// where it is not known), and the text, with the context that these select where it makes a difference.
///
/// Characters that are none are `sqlstate:-1`. A function may raise an error with a code of success, `02000` say: that is
/// P0001, whose meaning is the application's.
///
/// ```
/// use derrno::sqlstate::failure;
/// let timeout = "canceling statement due to statement timeout";
/// assert_eq!(failure("57014", "ERROR", timeout).to_string(), "sqlstate:57014@8 query_canceled");
/// assert_eq!(failure("53100", "ERROR", "").to_string(), "sqlstate:53100@2 disk_full");
/// assert_eq!(failure("23505", "ERROR", "").to_string(), "sqlstate:23505 unique_violation");
/// ```
#[must_use]
pub fn failure(characters: impl AsRef<[u8]>, severity: impl AsRef<[u8]>, text: impl AsRef<[u8]>) -> Code {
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
    VARIANTS.find(code.native(), context).map_or(code, |_| code.in_context(context))
}
