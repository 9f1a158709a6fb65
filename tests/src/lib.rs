//! Shared test helpers: data file readers, protocol samples, and functions that build and run
//! programs.

pub mod block;
pub mod board;
pub mod c;
pub mod cargo;
pub mod catalog;
pub mod conformance;
pub mod elf;
pub mod go;
pub mod headers;
pub mod logged;
pub mod logger;
pub mod random;
pub mod retry;
pub mod samples;
pub mod trace;
pub mod workspace;

/// The Rust programs in the retry guide, run as doc tests.
#[cfg(doctest)]
#[doc = include_str!("../../docs/RETRY.md")]
struct RetryGuide;

/// The Rust example in the README, run as a doc test.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
pub mod readme {}

/// An enum that no program uses. Its table must still end up in the ELF file of any program that
/// links this library.
#[derive(derrno::ToStatus)]
#[derrno(domain = 0xf0, name = "in_library")]
pub enum InLibrary {
    /// The only code.
    #[derrno(kind = IO)]
    Only = 1,
}
