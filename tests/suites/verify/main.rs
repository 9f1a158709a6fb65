//! The tests that `make verify` adds: they cover every board and platform, packaging, and the
//! exhaustive lookups.

mod bench;
mod browser;
mod c;
mod commands;
mod counts;
mod exhaustive;
mod export;
mod features;
mod firmware;
mod fleet;
mod go;
mod install;
mod java;
mod json;
mod oldest_rust;
mod platforms;
mod python;
mod relocation;
mod retry_c;
mod texts;
mod vendor;
