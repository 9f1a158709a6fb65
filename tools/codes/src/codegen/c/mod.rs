//! Generates C source: the constants of `derrno.h`, and each system's header with its constants and
//! inline lookups.

mod lookup;
mod system;
mod text;
mod vocabulary;

pub use lookup::{lookup, lookup_name};
pub use system::{codes, required_systems, system_header, systems};
pub use vocabulary::{typed_constants, vocabulary};
