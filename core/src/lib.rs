//! errno for distributed systems: every error code of NATS, ZooKeeper, dqlite, Kafka, PostgreSQL,
//! gRPC, HTTP and more ([full list](Domain)), plus your own codes, in one allocation-free table.
//!
//! A lookup returns a 32-bit [`Verdict`]. It says what happened ([`Kind`]), what to do
//! ([`Advice`]), whether a write may have been applied ([`Effect`]), how severe the error is
//! ([`Severity`]), which component reported it ([`Origin`]), and what must be replaced before the
//! next attempt ([`Lost`]).
//!
//! ```
//! use derrno::{Advice, Effect, Kind, Lost, Situation, zookeeper};
//!
//! let lost = zookeeper::classify(zookeeper::CONNECTIONLOSS); // -4
//! assert_eq!(lost.kind(), Kind::CONNECTION_LOST);
//! assert_eq!(lost.advice(), Advice::RECONNECT);
//! assert_eq!(lost.effect(), Effect::MAYBE_APPLIED); // verify the write before retrying it
//! assert_eq!(lost.lost(), Lost::LINK); // the session is still alive, so keep the handle
//! assert!(!lost.may_retry(Situation::PLAIN));
//! ```
//!
//! | if you have | use |
//! | --- | --- |
//! | a log line | the `derrno-text` crate |
//! | a number from one system | [`zookeeper::classify`], [`sqlite::classify`], ... |
//! | a code to match on | [`zookeeper::NONODE`], [`sqlite::BUSY`], ...: there is a constant for every code |
//! | a domain and a number | [`classify`] |
//! | a number in a context (HTTP status, acks level, inside a multi) | [`Code::in_context`], then [`Code::verdict`] |
//! | an errno value | [`errno::code`], or [`errno::Platform::code`] if it comes from another platform |
//! | a PostgreSQL error | [`sqlstate::failure`] |
//! | a gRPC status for a request that was never sent | the [`grpc::NOT_SENT`] context |
//! | an HTTP status that did not pass through a proxy | the [`http::FROM_ORIGIN`] context |
//! | an HTTP/2 or QUIC frame | [`wire::http2`], [`wire::quic`] |
//! | an mbedTLS number, which may combine two codes | [`mbedtls::classify`], [`mbedtls::parts`] |
//! | a name | [`Domain::by_code_name`], or parse a [`Code`] |
//! | an error from async-nats, sqlx, reqwest or another client | `derrno_clients::code_of` in the `derrno-clients` crate |
//! | a code to describe | [`Code::row`]: name, message, aliases, parent class, and the exception that the client raises |
//! | an error enum of your own | `#[derive(ToCode)]` (feature `derive`) |
//!
//! Every lookup accepts any input: an unknown code keeps its number and is given its domain's
//! fallback verdict, marked as [unlisted](Verdict::is_unlisted). No lookup allocates, locks or
//! panics.
//!
//! # Binary size
//!
//! A function in a domain's module, such as [`zookeeper::classify`], links only that domain's data.
//! A method of [`Code`] links one table column for every enabled system: [`Code::verdict`] links no
//! names, and [`Code::name`] and `Display` link no messages. [`Code::row`] and [`Table`] link
//! everything.
//!
//! # Cargo features
//!
//! Each system has its own feature, such as `zookeeper`; see [`Domain::system`]. All systems are
//! enabled by default, so firmware should disable the default features and enable only the systems
//! that it uses. On 64-bit targets, [`classify`] is fastest with the `all` feature.
//!
//! The remaining features are disabled by default. For [logging on a device](mod@log), `logger`
//! provides the journal and its macros, `sequential-storage` stores records in flash, `heapless`
//! returns frames as vectors, and `defmt` formats codes and verdicts for defmt.
//!
//! For [retries](mod@retry), `std` adds the blocking and async loops, and `embedded-hal-async` adds
//! the async loop without `std`.
//!
//! For custom codes, `derive` provides `#[derive(ToCode)]`, and `custom` lets a host program
//! register a custom table, so that [`Code`] can look up its names and verdicts.
//!
//! For interoperability with other crates, `std` adds conversions to `io::Error` and
//! `io::ErrorKind`, `status-code` adds a conversion to `http::StatusCode`, and `serde` serializes
//! codes as strings or numbers. The [`embedded`] module lists the features for embedded-hal,
//! embedded-io, embedded-storage, embedded-nal and embassy-net.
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
/// Turns an error enum into a custom domain, so that the enum is the single source of truth for its
/// codes.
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
/// The enum needs a `domain` number from 0x8000 to 0xffff that is unique within the program, and a
/// lower-case `name`. It may also set a default `origin`.
///
/// Each variant needs an explicit discriminant, which is its native code, and a `kind`, which names
/// a [`Kind`] constant. The keys `advice`, `effect`, `severity`, `origin` and `lost` override the
/// kind's defaults with an [`Advice`], [`Effect`], [`Severity`], [`Origin`] or [`Lost`] constant.
/// The first paragraph of the doc comment becomes the message, which is limited to 200 ASCII
/// characters. Without a doc comment, the message is the variant's name split into lower-case
/// words. Variants may have fields, in which case Rust requires a `#[repr]` such as `#[repr(u8)]`.
/// Fields are not part of the code.
///
/// # Generated items
///
/// The macro implements [`ToCode`](trait@ToCode) and `From<PumpError> for Code`. It adds the
/// constants `DOMAIN` and `CSV`, the methods `name` and `message`, and the function `table`. A
/// program contains the names and messages only if it uses `CSV` or calls one of these functions.
///
/// A [`Code`] contains only numbers, so [`Code::verdict`] reports a custom code as unlisted unless
/// its table is registered (`Table::register`, feature `custom`). On a device, pass the enum itself
/// to the logger and the retry loop.
///
/// # Decoding custom codes on the host
///
/// The table is stored in the ELF section `.derrno`, which uses no flash and needs no linker
/// script. `derrno decode --elf firmware.elf` reads the table from that section, and other commands
/// do so when run as `derrno --table firmware.elf`. To decode logs without the ELF file, save the
/// output of `derrno --table firmware.elf export --format csv pump`.
///
/// The section is emitted on Arm, RISC-V and x86. On other targets, such as Xtensa, write
/// `PumpError::CSV` to a file.
///
/// # Errors
///
/// An invalid declaration is a compile error. For example, an unknown constant is rejected:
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
/// The name of a built-in domain is also rejected:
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

/// Re-exports each domain's module by name, so that a name clash with another module is a compile
/// error.
macro_rules! modules {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        $(#[cfg(feature = $feature)] pub use generated::$module;)*
    };
}

domain::domains! { modules }
