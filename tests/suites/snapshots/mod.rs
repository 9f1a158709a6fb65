//! What is promised, against the files of tests/snapshots. `make generate` writes what may be written.

mod abi;
mod codes;
mod numbers;
