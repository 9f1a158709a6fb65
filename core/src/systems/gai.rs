//! Converts the results of `getaddrinfo` to statuses.

use super::*;
use crate::codes::errno::Platform;

/// Translates the error numbers on BSD, macOS, Android and RTEMS, followed by those on lwIP and
/// ESP-IDF. The two sets do not overlap.
fn from_bsd_or_lwip(number: i32) -> Option<Code> {
    Some(match number {
        -14 => EAI_OVERFLOW, // OpenBSD
        1 => EAI_ADDRFAMILY,
        2 => EAI_AGAIN,
        3 => EAI_BADFLAGS,
        4 => EAI_FAIL,
        5 => EAI_FAMILY,
        6 => EAI_MEMORY,
        7 => EAI_NODATA,
        8 => EAI_NONAME,
        9 => EAI_SERVICE,
        10 => EAI_SOCKTYPE,
        11 => EAI_SYSTEM,
        12 => EAI_BADHINTS,
        13 => EAI_PROTOCOL,
        14 => EAI_OVERFLOW,
        200 => EAI_NONAME,
        201 => EAI_SERVICE,
        202 => EAI_FAIL,
        203 => EAI_MEMORY,
        204 => EAI_FAMILY,
        _ => return None,
    })
}

/// Translates the error numbers on Windows, which are Winsock codes.
fn from_winsock(number: i32) -> Option<Code> {
    Some(match number {
        8 => EAI_MEMORY,
        10022 => EAI_BADFLAGS,
        10044 => EAI_SOCKTYPE,
        10047 => EAI_FAMILY,
        10109 => EAI_SERVICE,
        11001 => EAI_NONAME,
        11002 => EAI_AGAIN,
        11003 => EAI_FAIL,
        11004 => EAI_NODATA,
        _ => return None,
    })
}

/// Returns the status for the result of `getaddrinfo` on a platform, usually
/// [`Platform::CURRENT`]. A number that the platform does not define is unlisted.
///
/// Negative numbers are interpreted the same way on all platforms. Positive numbers have different
/// meanings on Windows.
///
/// ```
/// use derrno::codes::{errno::Platform, gai};
/// assert!(gai::from_gai(Platform::CURRENT, -2).is(gai::EAI_NONAME));
/// assert!(gai::from_gai(Platform::DARWIN, 8).is(gai::EAI_NONAME));
/// assert!(gai::from_gai(Platform::WINSOCK, 8).is(gai::EAI_MEMORY));
/// assert!(gai::from_gai(Platform::LINUX, 4711).verdict().is_unlisted());
/// ```
#[inline]
pub fn from_gai(platform: Platform, number: i32) -> Status {
    let code = if number <= 0 && !classify(number).is_unlisted() {
        Some(Code::new(DOMAIN, number))
    } else if platform == Platform::WINDOWS || platform == Platform::WINSOCK {
        from_winsock(number)
    } else {
        from_bsd_or_lwip(number)
    };
    Status::from_code(code.unwrap_or(Code::new(Domain::NONE, number)))
}
