//! The tests that `cargo test` runs. They need only Rust and a C compiler.

mod c_api;
mod catalog;
mod columns;
mod conversions;
mod custom_tables;
mod custom_tables_csv;
mod documents;
mod doubt;
mod journal;
mod log;
mod logged;
mod regressions;
mod reports;
mod retry;
mod shapes;
mod snapshots;
mod status;
mod store;
mod tables;
mod text;
mod vendor;
mod verdict;
mod wire;
mod wrapping;
