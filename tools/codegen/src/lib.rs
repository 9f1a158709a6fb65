//! Turns tables of error codes into Rust and C source.
//!
//! Every function takes [`Definition`](derrno_codes::Definition)s and returns text. The
//! command-line tool uses this crate for vendored source, and the repository's generator uses it
//! for the built-in tables.
#![forbid(unsafe_code)]

pub mod c;
mod syntax;
pub mod tables;
pub mod vendor;
