//! Tests that run the `derrno` executable.

mod decode;
mod explain;
#[cfg(not(all(feature = "mcp", feature = "parquet")))]
mod features;
mod follow;
mod input;
mod list;
#[cfg(feature = "mcp")]
mod mcp;
mod output;
#[cfg(feature = "parquet")]
mod parquet;
mod scan;
mod summary;
mod table;
mod tool;
mod untrusted;
mod vendor;
