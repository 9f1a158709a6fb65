//! Live tests: real servers on loopback are made to fail, and their errors are classified with the C library and the Python
//! package.
//!
//! The scenarios are in `systems/<system>/live/`. Next to each program is its expected output (`x.py` and `x.txt`), with
//! one line `what | code | kind | effect` per error. `mod.rs` starts the servers and runs the programs. A directory without
//! `mod.rs` contains Python programs that need no arguments.

mod harness;
mod once;
mod standalone;
#[path = "../generated/live.rs"]
mod systems;
