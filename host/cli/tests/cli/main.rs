//! Tests that run the `derrno` executable.

mod decode;
mod explain;
mod header;
mod list;
#[cfg(feature = "mcp")]
mod mcp;
mod output;
mod scan;
mod table;
mod tool;
