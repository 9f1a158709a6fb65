//! Server health, as indicated by an error.

/// The health of the server, as inferred from a response; see
/// [`Kind::health`](crate::Kind::health).
///
/// The retry budget uses this to decide how long to back off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Health {
    /// The server responded normally. The request succeeded, was invalid, or conflicted with
    /// another request.
    Healthy = 0,
    /// The error carries no information about the server's health.
    NoSignal = 1,
    /// The server cannot be reached or is malfunctioning.
    Unreachable = 2,
    /// The server is shedding load.
    Overloaded = 3,
    /// The server's cluster has no leader.
    NoLeader = 4,
    /// The server did not respond in time and may still be working on the request.
    TimedOut = 5,
}
