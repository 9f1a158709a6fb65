//! The functions that are declared in `include/derrno/<system>.h`, one module for each header.

#[cfg(feature = "dqlite")]
pub mod dqlite;
#[cfg(feature = "errno")]
pub mod errno;
#[cfg(feature = "fauna")]
pub mod fauna;
#[cfg(feature = "fluss")]
pub mod fluss;
#[cfg(feature = "kafka")]
pub mod kafka;
#[cfg(feature = "nats")]
pub mod nats;
#[cfg(feature = "sqlstate")]
pub mod sqlstate;
#[cfg(feature = "zookeeper")]
pub mod zookeeper;
