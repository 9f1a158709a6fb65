//! Checks the stability guarantees against tests/data/snapshots. `cargo xtask generate` records the
//! changes that are permitted.

mod codes;
mod numbers;
