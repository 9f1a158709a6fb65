//! Turns tables of error codes into Rust and C source.
//!
//! Every function takes [`Definition`](derrno_codes::Definition)s and returns text. `derrno table` and `derrno header`
//! use this crate for custom codes and vendored headers, and the repository's generator uses it for the built-in tables.
#![forbid(unsafe_code)]

pub mod c;
pub mod custom;
pub mod tables;
