//! Translates errno values from a platform's numbering to the Linux numbering that the table uses.

use super::*;

/// Returns the status for a call that failed on the current platform with errno `number`. The
/// number may also be negated.
///
/// The number is translated with [`Platform::CURRENT`] in constant time, so a host decodes the
/// status correctly even if the device's C library numbers errors differently.
///
/// The result is never a success. A number that the platform does not define is preserved as a
/// negative, unlisted code. The same applies to -1, which is usually the call's return value rather
/// than `-EPERM`. If `number` is 0, the result is [`NO_RESPONSE`].
///
/// ```
/// use derrno::codes::errno;
/// assert!(errno::from_errno(5).is(errno::EIO));
/// assert!(errno::from_errno(-5).is(errno::EIO));
/// assert_eq!(errno::from_errno(4711).to_string(), "errno:-4711");
/// ```
#[inline(always)]
pub const fn from_errno(number: i32) -> Status {
    // A constant domain lets the caller's `verdict()` link only this domain's table.
    Status::new(DOMAIN, Platform::CURRENT.failure(number))
}

/// Like [`from_errno`], but for a failed `connect`, after which nothing was sent.
///
/// An established connection can report the same errors after it has delivered a request, so they
/// are in doubt unless they come from this function.
///
/// ```
/// use derrno::{Operation, codes::errno};
/// let refused = errno::Platform::CURRENT.number(errno::ECONNREFUSED).unwrap();
/// assert!(errno::from_connect(refused).verdict().may_retry(Operation::SINGLE_WRITE));
/// assert!(!errno::from_errno(refused).verdict().may_retry(Operation::SINGLE_WRITE));
/// ```
#[inline]
pub const fn from_connect(number: i32) -> Status {
    from_errno(number).with_context(CONNECT).with_facts(Facts::NOT_SENT)
}

/// Returns the status for an I/O error: the [`Status`] that it wraps, its OS error number, or the
/// errno that corresponds to its kind. Any other error is unlisted. The result is never a success.
///
/// Use this for the error of one system call. If a client library returned the error, call its
/// [`verdict`](crate::ToStatus::verdict) method or pass it to the retry loop unchanged, because the
/// client may have delivered the request before that system call failed.
///
/// An `io::Error` does not say which call failed, so state that a failed connect sent nothing:
///
/// ```
/// use derrno::{Facts, Status, codes::errno};
/// use std::net::TcpStream;
///
/// fn connect(address: &str) -> Result<TcpStream, Status> {
///     TcpStream::connect(address).map_err(|error| errno::from_io(&error).with_facts(Facts::NOT_SENT))
/// }
///
/// assert!(errno::from_io(&std::io::ErrorKind::TimedOut.into()).is(errno::CALLER_TIMEOUT));
/// ```
#[cfg(feature = "std")]
pub fn from_io(error: &std::io::Error) -> Status {
    use std::io::ErrorKind;
    if let Some(number) = error.raw_os_error() {
        // Windows reports its own error numbers, of which only Winsock's are errno values.
        if !cfg!(windows) {
            return from_errno(number);
        }
        if let Some(code) = Platform::WINSOCK.code(number).filter(|code| *code != OK) {
            return Status::from_code(code);
        }
    }
    if let Some(status) = crate::convert::wrapped_status(error) {
        return status;
    }
    if let Some(inner) = error.get_ref().and_then(|inner| inner.downcast_ref()) {
        return from_io(inner);
    }
    let code = match error.kind() {
        ErrorKind::UnexpectedEof => NO_RESPONSE,
        // Without a number, this is a timer such as tokio's, which leaves the connection open.
        ErrorKind::TimedOut if error.raw_os_error().is_none() => CALLER_TIMEOUT,
        ErrorKind::TimedOut => ETIMEDOUT,
        ErrorKind::ConnectionRefused => ECONNREFUSED,
        ErrorKind::ConnectionReset => ECONNRESET,
        ErrorKind::ConnectionAborted => ECONNABORTED,
        ErrorKind::NotConnected => ENOTCONN,
        ErrorKind::BrokenPipe => EPIPE,
        ErrorKind::HostUnreachable => EHOSTUNREACH,
        ErrorKind::NetworkUnreachable => ENETUNREACH,
        ErrorKind::NetworkDown => ENETDOWN,
        ErrorKind::WouldBlock => EAGAIN,
        ErrorKind::Interrupted => EINTR,
        ErrorKind::InvalidData => EPROTO,
        ErrorKind::NotFound => ENOENT,
        ErrorKind::AlreadyExists => EEXIST,
        ErrorKind::PermissionDenied => EACCES,
        ErrorKind::InvalidInput => EINVAL,
        ErrorKind::Unsupported => ENOTSUP,
        ErrorKind::OutOfMemory => ENOMEM,
        ErrorKind::StorageFull => ENOSPC,
        ErrorKind::ResourceBusy => EBUSY,
        ErrorKind::AddrInUse => EADDRINUSE,
        ErrorKind::AddrNotAvailable => EADDRNOTAVAIL,
        _ => return Status::new(Domain::NONE, error.raw_os_error().unwrap_or(0)),
    };
    Status::from_code(code)
}

/// Returns the verdict for [`from_errno`], and links only this domain's verdicts.
#[inline]
#[must_use]
pub const fn classify(number: i32) -> Verdict {
    lookup(from_errno(number).native())
}

/// A platform's errno numbering.
///
/// ```
/// use derrno::codes::errno::{self, Platform};
/// assert_eq!(Platform::NEWLIB.code(116), Some(errno::ETIMEDOUT)); // on Linux, 116 is ESTALE
/// assert_eq!(Platform::DARWIN.number(errno::ETIMEDOUT), Some(60));
/// assert_eq!(Platform::WASI.code(4711), None); // not defined on WASI
/// ```
#[derive(Clone, Copy)]
pub struct Platform {
    pub(super) id: u8,
    pub(super) name: &'static str,
    /// Numbers below this limit that are not in `runs` need no translation.
    pub(super) unchanged_below: i32,
    /// At most four ranges of the platform's numbers. Each has its first number, and the table's
    /// number for that and the following ones, or 0 for a gap.
    pub(super) runs: &'static [(i32, &'static [u16])],
}

impl Platform {
    /// A platform whose error numbers are unknown to derrno.
    const UNKNOWN: Platform = Platform {
        id: 0,
        name: "",
        unchanged_below: 0,
        runs: &[],
    };

    /// The platform that this crate is compiled for. Bare-metal targets use the numbers of newlib
    /// and picolibc. On an unsupported operating system, every error number is unlisted.
    pub const CURRENT: Platform = if cfg!(any(
        target_os = "linux",
        target_os = "android",
        target_os = "emscripten"
    )) {
        if cfg!(any(
            target_arch = "mips",
            target_arch = "mips64",
            target_arch = "mips32r6",
            target_arch = "mips64r6"
        )) {
            Platform::MIPS
        } else if cfg!(any(target_arch = "sparc", target_arch = "sparc64")) {
            Platform::SPARC
        } else if cfg!(any(target_arch = "powerpc", target_arch = "powerpc64")) {
            Platform::POWERPC
        } else {
            Platform::LINUX
        }
    } else if cfg!(any(
        target_os = "none",
        target_os = "espidf",
        target_os = "rtems",
        target_os = "cygwin"
    )) {
        Platform::NEWLIB
    } else if cfg!(target_vendor = "apple") {
        Platform::DARWIN
    } else if cfg!(target_os = "freebsd") {
        Platform::FREEBSD
    } else if cfg!(target_os = "netbsd") {
        Platform::NETBSD
    } else if cfg!(target_os = "openbsd") {
        Platform::OPENBSD
    } else if cfg!(target_os = "nuttx") {
        Platform::NUTTX
    } else if cfg!(target_os = "wasi") {
        Platform::WASI
    } else if cfg!(windows) {
        Platform::WINDOWS
    } else {
        Platform::UNKNOWN
    };

    /// Returns the name, such as `"newlib"`, or `""` for an unknown platform.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// Returns the code that has this number on the platform, or `None` if the platform does not
    /// define the number.
    #[inline]
    #[must_use]
    pub const fn code(&self, number: i32) -> Option<Code> {
        let mut runs = self.runs;
        while let [(first, natives), rest @ ..] = runs {
            // A number below the run wraps around, so one comparison covers both ends.
            let index = number.wrapping_sub(*first) as u32 as usize;
            if index < natives.len() && natives[index] != 0 {
                return Some(Code::new(DOMAIN, natives[index] as i32));
            }
            runs = rest;
        }
        let is_unchanged = number > 0 && number < self.unchanged_below;
        if number == 0 || is_unchanged && !lookup(number).is_unlisted() {
            Some(Code::new(DOMAIN, number))
        } else {
            None
        }
    }

    /// Returns the native number for [`from_errno`]. Inlining lets the linker keep only this
    /// platform's numbers.
    #[inline(always)]
    const fn failure(&self, number: i32) -> i32 {
        match number {
            0 => NO_RESPONSE.native(),
            -1 => number,
            _ => match self.code(number.wrapping_abs()) {
                Some(code) => code.native(),
                None => number.wrapping_abs().wrapping_neg(),
            },
        }
    }

    /// Returns the platform's number for a code, or the lowest number if there are several. Returns
    /// `None` if the platform has no such error or the code is from another domain.
    #[must_use]
    pub fn number(&self, code: Code) -> Option<i32> {
        let native = code.native();
        if code.domain() != DOMAIN || lookup(native).is_unlisted() {
            return None;
        }
        if native == 0 || native < self.unchanged_below {
            return Some(native);
        }
        self.runs.iter().find_map(|(first, natives)| {
            let index = natives.iter().position(|ours| i32::from(*ours) == native)?;
            Some(first + index as i32)
        })
    }
}

impl PartialEq for Platform {
    fn eq(&self, other: &Platform) -> bool {
        self.id == other.id
    }
}

impl Eq for Platform {}

impl core::fmt::Debug for Platform {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Platform({})", self.name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_device_errno_has_the_same_meaning_on_the_host() {
        for (number, code) in [(116, ETIMEDOUT), (128, ENOTCONN), (5, EIO)] {
            assert_eq!(Platform::NEWLIB.failure(number), code.native());
            assert_eq!(Platform::NEWLIB.failure(-number), code.native());
        }
    }

    #[test]
    fn a_failure_is_never_a_success_and_never_loses_its_number() {
        for platform in Platform::ALL.iter().chain([&Platform::UNKNOWN]) {
            for number in (-1200..1200).chain([i32::MIN, i32::MAX]) {
                let native = platform.failure(number);
                assert!(!lookup(native).is_ok(), "{platform:?} {number}");
                if platform.code(number.wrapping_abs()).is_none() {
                    assert!(lookup(native).is_unlisted(), "{platform:?} {number}");
                    assert_eq!(native.unsigned_abs(), number.unsigned_abs());
                }
            }
        }
    }

    #[test]
    fn the_fast_path_gives_the_verdict_of_the_adapter() {
        for number in -1200..1200 {
            assert_eq!(classify(number), from_errno(number).verdict());
        }
    }

    #[cfg(feature = "std")]
    #[test]
    fn an_io_error_without_a_number_is_retried_only_if_that_is_safe() {
        use crate::Operation;
        use std::io::{Error, ErrorKind::*};
        for kind in [
            UnexpectedEof,
            TimedOut,
            ConnectionRefused,
            ConnectionReset,
            BrokenPipe,
        ] {
            let verdict = from_io(&kind.into()).verdict();
            assert!(verdict.may_retry(Operation::IDEMPOTENT), "{kind}");
            assert!(!verdict.may_retry(Operation::SINGLE_WRITE), "{kind}");
        }
        assert_eq!(from_io(&NotFound.into()).code(), ENOENT);
        assert!(from_io(&Other.into()).verdict().is_unlisted());
        assert!(!from_io(&Error::from_raw_os_error(0)).is_ok());
        assert!(!from_io(&Status::from_code(OK).into()).is_ok());
        let unsent = Status::from_code(ECONNREFUSED).with_facts(Facts::NOT_SENT);
        assert_eq!(from_io(&Error::other(Error::from(unsent))), unsent);
    }
}
