//! Tests that run the `derrno` executable.

mod decode;
mod explain;
#[cfg(not(feature = "parquet"))]
mod features;
mod input;
mod list;
mod output;
#[cfg(feature = "parquet")]
mod parquet;
mod scan;
mod summary;
mod table;
mod tool;
mod untrusted;
mod vendor;
