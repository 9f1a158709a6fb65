//! The SQLSTATE adapter.

use core::ffi::c_char;

use crate::code::derrno_status;
use crate::pointer::{LazyString, exact_string};

/// Returns the code for a five-character SQLSTATE. `severity` (in English, such as "ERROR") and the
/// error message in `text` refine the code; both may be NULL. Returns the unlisted code -1 if
/// `state` is NULL or invalid. With libpq, use derrno_from_libpq().
///
/// A FATAL or PANIC error whose code does not describe the end of a session can follow a commit.
/// Its status has DERRNO_FACT_SEVERAL_STEPS, and is in doubt. Other FATAL codes, such as 57P05,
/// keep their verdict. If a proxy may have dropped the response to a pending request, report
/// derrno_no_response() instead.
///
/// Each argument is NULL or a NUL-terminated string.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_sqlstate(
    state: *const c_char,
    severity: *const c_char,
    text: *const c_char,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contracts of `exact_string` and `new`.
    let (state, severity, text) = unsafe {
        (
            exact_string::<5>(state).map_or(&[][..], |state| state),
            LazyString::new(severity),
            LazyString::new(text),
        )
    };
    derrno::codes::sqlstate::from_error(state, severity, text).into()
}
