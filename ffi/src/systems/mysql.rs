//! Support for `include/derrno/client/mysql.h`.

use core::ffi::c_char;

use crate::code::derrno_code;
use crate::pointer::string_bytes;

/// Internal: use derrno_from_mysql().
///
/// # Safety
/// `state` and `text` are NULL or NUL-terminated strings.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_mysql_code_(
    number: i32,
    state: *const c_char,
    text: *const c_char,
) -> derrno_code {
    // SAFETY: the caller upholds the safety contract of `string_bytes`.
    let (state, text) = unsafe { (string_bytes(state), string_bytes(text)) };
    derrno::codes::mysql::from_error(number, state, text).into()
}
