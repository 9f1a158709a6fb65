//! Turns tables of error codes into Rust and C source.
//!
//! Every function takes [`Definition`](crate::Definition)s and returns text. The
//! command-line tool uses this module for vendored source, and the repository's generator uses it
//! for the built-in tables.

pub mod c;
mod syntax;
pub mod tables;
pub mod vendor;
