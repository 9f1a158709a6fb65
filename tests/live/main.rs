//! Live tests: real servers on loopback are made to fail, and their errors go through the C library and the Python package.
//!
//! The scenarios are in `systems/<system>/live/`. Next to each program is its expected output (`x.py` and `x.txt`), one line
//! `what | code | kind | effect` per error. `mod.rs` starts the servers and runs the programs; a directory without one holds
//! Python programs that need no arguments.

mod harness;
mod once;
mod standalone;
#[path = "../generated/live.rs"]
mod systems;
