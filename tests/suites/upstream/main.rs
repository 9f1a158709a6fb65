//! Upstream checks: every table is compared, in both directions, with upstream's own headers,
//! libraries and packages.
//!
//! Each system's check is in `systems/<system>/upstream/`; this directory contains the shared code.

mod check;
mod clients;
mod conversions;
mod fact;
mod headers;
mod printers;
mod source;
#[path = "../../generated/upstream.rs"]
mod systems;
mod texts;
