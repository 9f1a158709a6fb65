//! A simulation of retry storms that compares derrno with other retry policies.
//!
//! [`world`] runs a [`world::Scenario`] with a [`policy::Policy`]. [`scenarios`], [`heldout`] and
//! [`herd`] define the scenarios, [`policies`] implements the policies, and [`once`] is a separate
//! simulation of single writes. All randomness is seeded and the system's math library is not used,
//! so results are identical on every machine.

pub mod failover;
pub mod few;
pub mod heldout;
pub mod herd;
pub mod measure;
pub mod once;
pub mod policies;
pub mod policy;
pub mod report;
pub mod scenarios;
pub mod targets;
pub mod world;
