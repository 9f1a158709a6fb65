//! Converts the results of `getaddrinfo` to codes.

use super::*;
use crate::errno::Platform;

/// The error numbers on BSD, macOS, Android and RTEMS, followed by those on lwIP and ESP-IDF. The
/// two sets do not overlap.
#[rustfmt::skip]
const POSITIVE: &[(i32, i32)] = &[
    (1, EAI_ADDRFAMILY), (2, EAI_AGAIN), (3, EAI_BADFLAGS), (4, EAI_FAIL), (5, EAI_FAMILY), (6, EAI_MEMORY),
    (7, EAI_NODATA), (8, EAI_NONAME), (9, EAI_SERVICE), (10, EAI_SOCKTYPE), (11, EAI_SYSTEM), (12, EAI_BADHINTS),
    (13, EAI_PROTOCOL), (14, EAI_OVERFLOW),
    (200, EAI_NONAME), (201, EAI_SERVICE), (202, EAI_FAIL), (203, EAI_MEMORY), (204, EAI_FAMILY),
];

/// The error numbers on Windows, which are Winsock codes.
#[rustfmt::skip]
const WINDOWS: &[(i32, i32)] = &[
    (8, EAI_MEMORY), (10022, EAI_BADFLAGS), (10044, EAI_SOCKTYPE), (10047, EAI_FAMILY), (10109, EAI_SERVICE),
    (11001, EAI_NONAME), (11002, EAI_AGAIN), (11003, EAI_FAIL), (11004, EAI_NODATA),
];

/// Returns the code for the result of `getaddrinfo` on a platform, or `None` if the platform does
/// not define the number.
///
/// Negative numbers are interpreted the same way on all platforms. Positive numbers have different
/// meanings on Windows.
///
/// ```
/// use derrno::{errno::Platform, gai};
/// assert_eq!(gai::code(Platform::CURRENT, -2).unwrap().to_string(), "gai:-2 EAI_NONAME");
/// assert_eq!(gai::code(Platform::DARWIN, 8).unwrap().to_string(), "gai:-2 EAI_NONAME");
/// assert_eq!(gai::code(Platform::WINSOCK, 8).unwrap().to_string(), "gai:-10 EAI_MEMORY");
/// assert_eq!(gai::code(Platform::LINUX, 4711), None);
/// ```
#[must_use]
pub fn code(platform: Platform, number: i32) -> Option<Code> {
    let windows = [Platform::WINDOWS.id(), Platform::WINSOCK.id()].contains(&platform.id());
    let list = if windows { WINDOWS } else { POSITIVE };
    let native = match number {
        -14 => EAI_OVERFLOW, // OpenBSD
        ..=0 if !classify(number).is_unlisted() => number,
        _ => list.iter().find(|(theirs, _)| *theirs == number)?.1,
    };
    Some(Code::new(DOMAIN, native))
}
