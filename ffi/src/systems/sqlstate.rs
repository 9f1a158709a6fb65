//! The SQLSTATE adapter.

use core::ffi::c_char;

use crate::code::derrno_status;
use crate::pointer::{LazyString, exact_string};

/// Returns the code for a five-character SQLSTATE. `severity` (in English, such as "ERROR") and the
/// error message in `text` refine the code; both may be NULL. Returns the unlisted code -1 if
/// `state` is NULL or invalid. With libpq, use derrno_from_libpq().
///
/// A FATAL or PANIC error whose code does not describe the end of a session can follow a commit.
/// Its status has DERRNO_FACT_SEVERAL_STEPS, and is in doubt.
///
/// Warning: twelve FATAL codes are reported as not applied, because PostgreSQL sends them when it
/// refuses a login (08001, 08004, 0A000, 28000, 28P01, 3D000, 42501, 53300, 57P03), ends an idle
/// session (25P03, 57P05), or ends a session on a standby (40001). This function cannot see whether
/// a request was pending. If one was, a proxy may have lost its response and forwarded the error
/// instead. After any FATAL or PANIC error that ends a request rather than a login, pass "08006"
/// as the state, which is what derrno_from_libpq() reports.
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
