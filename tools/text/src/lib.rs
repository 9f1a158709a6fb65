//! Finds derrno's error codes in log lines.
//!
//! Errors are usually available only as text, such as a wrapped Go error, a Java exception or a
//! server log line. [`recognize()`] finds the codes in such a line, and reports the position,
//! evidence and confidence of each. The [`report`] module summarizes whole logs.
//!
//! ```
//! use derrno_text::{Evidence, Confidence, recognize};
//!
//! let line = b"exec: database is locked (code 517)";
//! let best = &recognize(line)[0];
//! assert_eq!(best.code().unwrap().to_string(), "sqlite:517 SQLITE_BUSY_SNAPSHOT");
//! assert_eq!((best.evidence, best.confidence), (Evidence::ExtendedNumber, Confidence::Sure));
//!
//! assert!(recognize(b"ssh: Could not resolve hostname zk1: no such host").is_empty());
//! ```
//!
//! Evidence is ranked from most to least specific: extended number, number, name, message text,
//! exception class, status. A bare number in prose is not treated as an error code. A generic
//! message matches only if the line also identifies the system. Color codes, JSON escapes and HTML
//! escapes do not prevent a match. Lines may have any length and may contain NULs or invalid UTF-8.
//!
//! The results are for people. Do not base a retry on them: classify the client's error with the
//! `derrno` crate instead.
#![forbid(unsafe_code)]

// A log line passes through the modules in this order:
// 1. `scan` skips the line unless `search` finds the literal of a pattern in it.
// 2. `syntax` extends the line to its event, such as a whole stack trace.
// 3. `recognize` matches the event against `patterns`, whose rules turn matches into findings. It
//    drops those in fields that `syntax` marks as untrusted.
// 4. `finding` ranks the findings, and decides the effect of the event.
// 5. `explanation` describes the best finding, and `report` counts it.

mod ambiguity;
mod explanation;
mod finding;
mod patterns;
mod recognize;
pub mod report;
mod scan;
mod search;
mod syntax;

#[doc(hidden)] // shared by the tool and the site
pub use ambiguity::ambiguity_warning;
pub use finding::notice::Notice;
pub use finding::{Confidence, Evidence, Finding, Meaning};
pub use recognize::{Recognizer, recognize};
pub use scan::Scanner;
pub use syntax::event::last_event;
pub use syntax::time::{Time, time};
