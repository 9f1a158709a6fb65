//! The tests that `make test` adds: the shipped library from C and C++, Python, and one board.

mod board;
mod c;
mod cpp;
mod documents;
mod log_c;
mod python;
mod retry_c;
mod setup;
