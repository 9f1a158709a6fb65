//! What is promised, against the files of tests/snapshots. `cargo xtask generate` writes what may be written.

mod abi;
mod codes;
mod numbers;
