//! Summarizes logs: which errors occurred, how often and when, and which ones were not recognised.
//!
//! ```
//! use derrno::{Status, Domain};
//! use derrno_report::{Log, Options};
//! use derrno_text::{Meaning, Scanner};
//!
//! let scanner = Scanner::new();
//! let mut log = Log::new(&scanner, Options::default());
//! log.begin("app.log");
//! log.push(b"2026-11-26 00:05:35 ERROR KeeperErrorCode = ConnectionLoss for /x\n");
//! log.end();
//! let (meaning, seen) = log.summary().worst_first()[0];
//! assert_eq!(meaning, Meaning::Status(Status::new(Domain::ZOOKEEPER, -4)));
//! assert_eq!(seen.tally.count, 1);
//! assert!(log.html().starts_with("<!doctype html>"));
//! ```
//!
//! The crate uses no files, threads or clocks, so it runs in a browser. Its memory use does not
//! grow with the length of a log.
#![forbid(unsafe_code)]

mod example;
mod input;
mod leadership;
mod level;
mod log;
mod page;
mod redact;
mod seen;
mod story;
mod summary;
mod tally;
mod template;
mod timeline;

pub use example::{Example, shorten};
pub use input::{FailedInput, check_text, decode};
pub use log::{Log, Options};
pub use page::diagnoses;
pub use redact::{mask_credentials, printable, redact};
pub use seen::{Seen, if_persistent, title};
pub use story::{Highlight, duration, plural};
pub use summary::{Event, Summary};
pub use tally::{Span, Tally};
pub use template::Template;
