//! Converts libzookeeper results to codes.

use super::*;

/// Returns the code for the result of a libzookeeper call or completion, given the state of its
/// handle.
///
/// A negative `rc` is a ZooKeeper code, and 0 means success. A positive `rc` is an errno, which
/// `zookeeper_init` and `zoo_set_servers` report before they send anything. `state` is the result
/// of `zoo_state`, or 0 if it is unknown. The state of a dead handle takes precedence over `rc`: if
/// the connection was lost and the session has since expired, the result is the code for an expired
/// session.
///
/// ```
/// use derrno::zookeeper::code;
/// assert_eq!(code(-4, 3).to_string(), "zookeeper:-4 CONNECTIONLOSS");
/// assert_eq!(code(-4, -112).to_string(), "zookeeper:-112 SESSIONEXPIRED");
/// assert_eq!(code(-4, -113).to_string(), "zookeeper:-115 AUTHFAILED"); // -113 is a state here, not a code
/// assert_eq!(code(2, 0).domain().number(), 17); // ENOENT
/// ```
#[must_use]
pub const fn code(rc: i32, state: i32) -> Code {
    match (rc, state) {
        (1.., _) => Code::new(Domain::new(17), rc),
        (-122 | -118 | -15 | -7 | -4 | -2 | -1, EXPIRED | AUTH_FAILED) => self::state(state),
        _ => Code::new(DOMAIN, rc),
    }
}

/// Returns the code for the state of a handle, as reported by `zoo_state` or by a session event.
///
/// State -112 means that the session expired, and state -113 means that authentication failed (code
/// -115). A connected handle maps to OK, even if the server is read-only. A disconnected handle
/// maps to -4 (CONNECTIONLOSS). An unknown state keeps its number and is unlisted.
///
/// ```
/// use derrno::zookeeper::state;
/// assert_eq!(state(-113).to_string(), "zookeeper:-115 AUTHFAILED");
/// assert_eq!(state(1).to_string(), "zookeeper:-4 CONNECTIONLOSS");
/// assert!(state(3).verdict().is_ok());
/// assert!(state(-4).verdict().is_unlisted());
/// assert_eq!(state(-4).native(), -4);
/// ```
#[must_use]
pub const fn state(state: i32) -> Code {
    let native = match state {
        EXPIRED => -112,
        AUTH_FAILED => -115,
        3 | 5 => 0,                // connected, connected to a read-only server
        0 | 1 | 2 | 7 | 999 => -4, // closed, connecting, associating, TLS, not connected
        // Other negative numbers are not valid states. Domain 0 prevents them from being
        // interpreted as ZooKeeper codes.
        i32::MIN..=-1 => return Code::new(Domain::new(0), state),
        _ => state,
    };
    Code::new(DOMAIN, native)
}

/// `ZOO_EXPIRED_SESSION_STATE` and `ZOO_AUTH_FAILED_STATE`, which are states rather than codes.
const EXPIRED: i32 = -112;
const AUTH_FAILED: i32 = -113;
