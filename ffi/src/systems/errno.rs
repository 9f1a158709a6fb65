//! The adapter for `getaddrinfo`. `derrno_from_errno` is inline, because it needs the C compiler's
//! `<errno.h>`.

use core::ffi::c_int;

use derrno::codes::errno::Platform;
use derrno::codes::gai;

use crate::code::derrno_status;

/// Returns the code for the result of getaddrinfo() or getnameinfo(). An unknown number is returned
/// unchanged, in domain 0.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_gai(rc: c_int) -> derrno_status {
    gai::from_gai(Platform::CURRENT, rc).into()
}
