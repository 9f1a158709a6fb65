//! The tests that `cargo test` runs. They need only Rust and a C compiler.

mod catalog;
mod compile_fail;
mod documents;
mod journal;
mod log;
mod own_tables;
mod own_tables_csv;
mod regressions;
mod retry;
mod shapes;
mod snapshots;
mod tables;
mod text;
mod wire;
