//! Support for `include/derrno/client/mysql.h`.

use core::ffi::c_char;

use crate::code::derrno_status;
use crate::pointer::LazyString;

/// Internal: use derrno_from_mysql().
///
/// `state` and `text` are NULL or NUL-terminated strings.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_mysql_code_(
    number: i32,
    state: *const c_char,
    text: *const c_char,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `new`.
    let (state, text) = unsafe { (LazyString::new(state), LazyString::new(text)) };
    derrno::codes::mysql::from_error(number, state, text).into()
}
