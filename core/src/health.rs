//! What an error says about the server that returned it.

/// What a response says about the health of the server; see [`Kind::health`](crate::Kind::health).
///
/// The retry engine chooses how long to back off from this.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Health {
    /// The server responded normally. The request succeeded, was invalid, or conflicted with another one.
    Healthy = 0,
    /// The error says nothing about the server.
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
