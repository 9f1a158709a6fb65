//! The tests that `make test` adds: they cover the shipped library (called from C and C++), the
//! Python package and one board.

mod abi;
mod board;
mod c;
mod cpp;
mod documents;
mod log_c;
mod python;
mod retry_c;
mod setup;
