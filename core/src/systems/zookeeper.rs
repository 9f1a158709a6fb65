//! Converts libzookeeper results to statuses.

use super::*;

/// The results of `zoo_state`, which are not codes. For example, the code -113 is
/// [`INVALIDCALLBACK`].
mod state {
    pub(super) const CLOSED: i32 = 0;
    pub(super) const CONNECTING: i32 = 1;
    pub(super) const ASSOCIATING: i32 = 2;
    pub(super) const CONNECTED: i32 = 3;
    pub(super) const READ_ONLY: i32 = 5;
    pub(super) const SSL_CONNECTING: i32 = 7;
    pub(super) const NOT_CONNECTED: i32 = 999;
    pub(super) const EXPIRED_SESSION: i32 = -112;
    pub(super) const AUTH_FAILED: i32 = -113;
}

/// Returns the status for the result of a libzookeeper call or completion, given the state of its
/// handle.
///
/// A negative `rc` is a ZooKeeper code, and 0 means success. A positive `rc` is an errno, which
/// `zookeeper_init` and `zoo_set_servers` report. `state` is the result of `zoo_state`, or 0 if it
/// is unknown. If the connection failed and the session has since ended, the result says so.
///
/// ```
/// use derrno::codes::{errno, zookeeper};
/// let (connected, expired) = (3, -112);
/// assert!(zookeeper::from_client(-4, connected).is(zookeeper::CONNECTIONLOSS));
/// assert!(zookeeper::from_client(-4, expired).is(zookeeper::SESSIONEXPIRED));
/// assert!(zookeeper::from_client(2, 0).is(errno::ENOENT));
/// assert!(zookeeper::from_client(connected, -4).verdict().is_unlisted()); // swapped
/// ```
// Always inlined, so that `verdict()` knows the domain.
#[inline(always)]
pub const fn from_client(rc: i32, state: i32) -> Status {
    if rc <= 0 && state >= 0 {
        Status::new(DOMAIN, rc)
    } else {
        from_unusual(rc, state)
    }
}

/// Handles an errno value or a dead handle. It is inlined so that `verdict()` still knows the
/// possible domains.
#[inline(always)]
const fn from_unusual(rc: i32, state: i32) -> Status {
    // These codes only say that the handle is unusable. The state of a dead handle says why.
    let is_vague = matches!(
        Code::new(DOMAIN, rc),
        SYSTEMERROR
            | RUNTIMEINCONSISTENCY
            | CONNECTIONLOSS
            | OPERATIONTIMEOUT
            | SSLCONNECTIONERROR
            | SESSIONMOVED
            | REQUESTTIMEOUT
    );
    let is_dead = matches!(state, state::EXPIRED_SESSION | state::AUTH_FAILED);
    if is_vague && is_dead {
        Status::new(DOMAIN, from_state(state).native())
    } else if rc <= 0 {
        Status::new(DOMAIN, rc)
    } else if state < 0 && !is_dead {
        // There is no such state, so the arguments were swapped and `rc` is not an errno.
        Status::new(Domain::NONE, rc)
    } else {
        Status::new(Domain::ERRNO, rc)
    }
}

/// Returns the status for the state of a handle, as reported by `zoo_state` or by a session event.
///
/// A connected handle is a success, even if the server is read-only. A disconnected handle maps to
/// [`CONNECTIONLOSS`], and a dead one to [`SESSIONEXPIRED`] or [`AUTHFAILED`]. An unknown state
/// keeps its number and is unlisted.
///
/// ```
/// use derrno::codes::zookeeper;
/// assert!(zookeeper::from_state(3).is_ok());
/// assert!(zookeeper::from_state(-113).is(zookeeper::AUTHFAILED));
/// assert!(zookeeper::from_state(-4).verdict().is_unlisted());
/// ```
pub const fn from_state(state: i32) -> Status {
    let code = match state {
        state::CONNECTED | state::READ_ONLY => OK,
        state::CLOSED
        | state::CONNECTING
        | state::ASSOCIATING
        | state::SSL_CONNECTING
        | state::NOT_CONNECTED => CONNECTIONLOSS,
        state::EXPIRED_SESSION => SESSIONEXPIRED,
        state::AUTH_FAILED => AUTHFAILED,
        // In this domain, a negative number would be mistaken for a code.
        ..0 => Code::new(Domain::NONE, state),
        _ => Code::new(DOMAIN, state),
    };
    Status::from_code(code)
}
