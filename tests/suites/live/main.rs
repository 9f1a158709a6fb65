//! Live tests: real servers on loopback are made to fail, and their errors are classified with the
//! C library and the Python package.
//!
//! The scenarios are in `systems/<system>/live/`. Each program's expected output is stored next to
//! it (`x.txt` for `x.py`), with one `what | code | kind | effect` line per error. `mod.rs` starts
//! the servers and runs the programs. A directory without `mod.rs` contains Python programs that
//! need no arguments.

mod go;
mod harness;
mod java;
mod rust_clients;
mod standalone;
#[path = "../../generated/live.rs"]
mod systems;
