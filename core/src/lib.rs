//! errno for distributed systems: every error code of NATS, ZooKeeper, dqlite, Kafka, PostgreSQL, gRPC, HTTP and more
//! ([all of them](Domain)), and your own, in one allocation-free table.
//!
//! One question, one 32-bit answer: what happened ([`Kind`]), what should I do ([`Advice`]), could my write have been applied
//! ([`Effect`]), how bad is it ([`Severity`]), which component reported it ([`Origin`]), what is gone ([`Lost`])?
//!
//! ```
//! use derrno::{Advice, Effect, Kind, Lost, Situation, zookeeper};
//!
//! let lost = zookeeper::classify(zookeeper::CONNECTIONLOSS); // -4
//! assert_eq!(lost.kind(), Kind::CONNECTION_LOST);
//! assert_eq!(lost.advice(), Advice::RECONNECT);
//! assert_eq!(lost.effect(), Effect::MAYBE_APPLIED); // the write may have happened: look first
//! assert_eq!(lost.lost(), Lost::LINK); // the session lives on: keep the handle
//! assert!(!lost.may_retry(Situation::PLAIN));
//! ```
//!
//! | you have | you ask |
//! | --- | --- |
//! | a line of a log | the crate `derrno-text` |
//! | a number of one system | [`zookeeper::classify`], [`sqlite::classify`], ... |
//! | a code to name | [`zookeeper::NONODE`], [`sqlite::BUSY`], ...: a constant for each, with its sentence |
//! | a domain and a number | [`classify`] |
//! | a number in a context (HTTP status, acks level, inside a multi) | [`Code::in_context`], then [`Code::verdict`] |
//! | an errno value | [`errno::code`], or [`errno::Platform::code`] if it comes from another platform |
//! | the five characters of PostgreSQL, and what it says beside them | [`sqlstate::failure`] |
//! | a status of gRPC, and you know that nothing was sent | [`grpc::NOT_SENT`], a context |
//! | a status of HTTP, and you know that no proxy wrote it or repeated | [`http::FROM_ORIGIN`], a context |
//! | a frame of HTTP/2 or QUIC, and the stream of a request | [`wire::http2`], [`wire::quic`] |
//! | a number of mbedTLS, which may be two codes | [`mbedtls::classify`], [`mbedtls::parts`] |
//! | a name | [`Domain::by_code_name`], or parse a [`Code`] |
//! | an error of async-nats, sqlx, reqwest or another client | `derrno_clients::code_of`, of the crate `derrno-clients` |
//! | a row | [`Code::row`]: name, message, aliases, parent, the class a client raises |
//! | an error enum of your own | `#[derive(ToCode)]` (feature `derive`) |
//!
//! Every function takes every input: an unknown code keeps its number and gets its domain's
//! fallback with the [unlisted](Verdict::is_unlisted) mark. Nothing allocates, locks or panics.
//!
//! # Cargo features
//!
//! One per system, such as `zookeeper`, all on by default: [`Domain::system`] names them. A program links the tables it
//! names and nothing else. On 64 bits [`classify`] of any domain is fastest with `all`.
//!
//! For [logging on a device](mod@log), all off by default: `logger` provides the journal and its macros, `sequential-storage` keeps
//! records in flash, `heapless` returns frames as vectors, and `defmt` formats codes and verdicts for defmt.
//!
//! For [retry](mod@retry), not on by default: `std` adds the blocking and async loops, and
//! `embedded-hal-async` adds the async loop without `std`.
//!
//! For custom codes, neither on by default: `derive` provides `#[derive(ToCode)]`, and `custom` lets a host program
//! register a custom table, so that [`Code`] knows its names and verdicts.
//!
//! For the error types of other crates, none on by default: `std` (`io::Error`, `io::ErrorKind`), `status-code` (of the
//! crate `http`), `serde` (codes as text or numbers), and the features that the module [`embedded`] lists for
//! embedded-hal, embedded-io, embedded-storage, embedded-nal and embassy-net.
#![no_std]
#![forbid(unsafe_code)]
#![cfg_attr(docsrs, feature(doc_cfg))]

#[cfg(any(test, feature = "std", feature = "custom"))]
extern crate std;

mod code;
mod convert;
#[cfg(feature = "defmt")]
mod defmt;
mod domain;
#[doc(hidden)]
pub mod packed_sqlstate;
#[rustfmt::skip]
mod generated;
mod health;
mod kind;
pub mod log;
mod lookup;
mod projection;
pub mod retry;
pub mod status;
pub mod table;
mod tables;
mod verdict;
mod vocabulary;
pub mod wire;

#[cfg(feature = "errno")]
pub use code::no_response;
pub use code::{Code, ParseCodeError};
#[cfg(feature = "serde")]
pub use convert::as_numbers;
/// Turns an error enum into a custom domain, so that its codes are written only once.
///
/// ```
/// use derrno::{Advice, Code, ToCode};
///
/// #[derive(ToCode)]
/// #[derrno(domain = 0x8001, name = "pump")]
/// enum PumpError {
///     /// The pump is running dry; open the inlet.
///     #[derrno(kind = FAILED_PRECONDITION)]
///     DryRun = 1,
///     /// The controller did not respond; read the valve position before retrying.
///     #[derrno(kind = TIMEOUT, severity = ERROR)]
///     NoResponse = 7,
/// }
///
/// let error = PumpError::NoResponse;
/// assert_eq!(error.code(), Code::new(PumpError::DOMAIN, 7));
/// assert_eq!(error.verdict().advice(), Advice::BACKOFF);
/// assert_eq!(error.name(), "NoResponse");
/// ```
///
/// # Attributes
///
/// The enum needs a `domain` number from 0x8000 to 0xffff that no other enum in the program has, and a lower-case
/// `name`. It may set a default `origin`.
///
/// Each variant needs an explicit discriminant, which is its native code, and a `kind`, which is a constant of
/// [`Kind`]. The keys `advice`, `effect`, `severity`, `origin` and `lost` override the defaults of the kind with a
/// constant of [`Advice`], [`Effect`], [`Severity`], [`Origin`] or [`Lost`]. The first paragraph of the doc comment is
/// the message, in at most 200 ASCII characters; the default is the variant's name in words. Variants may have
/// fields, for which Rust requires a `#[repr]` such as `#[repr(u8)]`. Fields are not part of the code.
///
/// # Generated items
///
/// The macro implements [`ToCode`](trait@ToCode) and `From<PumpError> for Code`. It adds the constants `DOMAIN` and
/// `CSV`, the methods `name` and `message`, and the function `table`. A program contains the names and messages only
/// if it uses `CSV` or calls one of these.
///
/// A [`Code`] is only a number, so [`Code::verdict`] reports a custom code as unlisted unless its table is registered
/// (`Table::register`, feature `custom`). On a device, pass the enum itself to the logger and the retry loop.
///
/// # Names on the host
///
/// The table is stored in the ELF section `.derrno`, which takes no flash and needs no linker script.
/// `derrno decode --elf firmware.elf` reads it, and so does `derrno --table firmware.elf` with any other command. To
/// decode logs without the ELF file, keep the output of `derrno --table firmware.elf export --format csv pump`.
///
/// The section exists on Arm, RISC-V and x86. On other targets, such as Xtensa, write `PumpError::CSV` to a file.
///
/// # Errors
///
/// An invalid declaration does not compile. That includes an unknown constant:
///
/// ```compile_fail,E0599
/// #[derive(derrno::ToCode)]
/// #[derrno(domain = 0x8001, name = "pump")]
/// enum PumpError {
///     #[derrno(kind = TIMED_OUT)]
///     NoResponse = 7,
/// }
/// ```
///
/// It also includes the name of a built-in domain:
///
/// ```compile_fail,E0080
/// #[derive(derrno::ToCode)]
/// #[derrno(domain = 0x8001, name = "mqtt")]
/// enum MqttError {
///     #[derrno(kind = TIMEOUT)]
///     NoResponse = 7,
/// }
/// ```
#[cfg(feature = "derive")]
pub use derrno_derive::ToCode;
pub use domain::Domain;
pub use kind::{Family, Kind};
#[cfg(feature = "custom")]
pub use lookup::RegisterError;
#[doc(hidden)]
pub use lookup::patterns;
pub use lookup::{ToCode, classify};
pub use projection::{Errno, Grpc};
#[cfg(feature = "std")]
pub use retry::retry;
pub use table::{Row, Table};
pub use verdict::Verdict;
pub use vocabulary::{Advice, Effect, Lost, Origin, Severity, Situation};

/// A module for each domain of the list in `domain.rs`, by name: one called as another module is refused.
macro_rules! modules {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        $(#[cfg(feature = $feature)] pub use generated::$module;)*
    };
}

domain::domains! { modules }
