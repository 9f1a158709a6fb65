//! Additional information about each code, for programs that explain errors to people.
//!
//! The `derrno` crate provides what an application needs: verdicts, names and messages. This crate
//! adds the error messages that clients print ([`Details::prints`]), common [causes](Cause), and
//! the sentences that the command-line tool prints. It also reads tables of custom codes from
//! [CSV](csv), and [turns tables into Rust and C source](codegen).
//!
//! The built-in data is generated from the repository's `systems` directory. It requires the `all`
//! feature, which is enabled by default.
#![forbid(unsafe_code)]

#[cfg(feature = "all")]
mod answer;
#[cfg(feature = "all")]
mod builtin;
mod cause;
mod client;
pub mod codegen;
pub mod csv;
#[cfg(feature = "all")]
pub mod custom;
mod evidence;
mod field;
#[cfg(feature = "all")]
#[rustfmt::skip]
mod generated;
mod model;
mod platform;
mod unescape;
#[cfg(feature = "all")]
pub mod words;

#[cfg(feature = "all")]
pub use {
    answer::{Answer, Diagnosis, advice, logged_verdict},
    builtin::{
        cause_in, causes, caveat, definitions, domain, evidence, fields, if_persistent, note,
        prints, review,
    },
    generated::ALL,
};

pub use cause::{Cause, CauseGroup};
pub use client::Client;
pub use evidence::{Evidence, Review};
pub use field::{Field, FieldType};
pub use model::{Context, Definition, Details, Domain, Mentions, Range, RowDecl, Space, Unlisted};
pub use platform::Platform;
pub use unescape::Unescaped;
