//! errno for distributed systems: every error code of NATS, ZooKeeper, dqlite, Kafka, PostgreSQL,
//! gRPC, HTTP and [more](codes), classified in constant time. The crate is `no_std`, and never
//! allocates.
//!
//! Handling an error takes three steps:
//!
//! 1. Pass what the client library returned to an *adapter*: a `from_*` function in the system's
//!    module in [`codes`]. The result is a [`Status`].
//! 2. Add any [`Facts`] that you know about the call.
//! 3. Ask for the [`Verdict`]. It says what happened ([`Kind`]), what to do ([`Advice`]), whether a
//!    write may have been applied ([`Effect`]) and why ([`Doubt`]), and what must be replaced
//!    before the next attempt ([`Lost`]).
//!
//! ```
//! use derrno::codes::zookeeper;
//! use derrno::{Advice, Effect, Lost, Operation};
//!
//! # let (rc, state) = (-4, 3);
//! let status = zookeeper::from_client(rc, state); // the results of a call and of `zoo_state`
//! assert!(status.is(zookeeper::CONNECTIONLOSS));
//!
//! let verdict = status.verdict();
//! assert_eq!(verdict.advice(), Advice::RECONNECT);
//! assert_eq!(verdict.lost(), Lost::LINK); // the session is still alive, so keep the handle
//! assert_eq!(verdict.effect(), Effect::MAYBE_APPLIED);
//! assert!(!verdict.may_retry(Operation::SINGLE_WRITE)); // a retry could apply the write twice
//!
//! // A read has nothing to apply twice.
//! assert!(verdict.may_retry(Operation::READ));
//! ```
//!
//! To handle one error specially, use [`Status::is`] or match on [`Status::code`]. To handle
//! a category, such as any constraint violation, test the verdict's [`Kind`]. To have derrno retry
//! for you, return [`Status::into_result`] to the [retry loop](mod@retry).
//!
//! | if you have | use |
//! | --- | --- |
//! | a libzookeeper result | [`codes::zookeeper::from_client`] |
//! | a nats.c result, a JetStream error, or an `-ERR` line | [`codes::nats::from_client`], [`codes::jetstream::from_error`], [`codes::nats_err::from_line`] |
//! | a dqlite FAILURE response | [`codes::dqlite::from_failure`] |
//! | a Fluss or Fauna error | [`codes::fluss::from_client`], [`codes::fauna::from_error`] |
//! | a PostgreSQL error | [`codes::sqlstate::from_error`] |
//! | a timeout or a lost reply, without an error code | [`no_response`] |
//! | the `io::Error` or errno value of one system call | [`codes::errno::from_io`], [`codes::errno::from_errno`] |
//! | an `io::Error` from a client library | the error itself, which implements [`ToStatus`] |
//! | an error from async-nats, zookeeper-client or fluss-rs | the `derrno-clients` crate |
//! | a number from a system that has no adapter | [`Status::new`], and [`Status::with_text`] if there is a message |
//! | bytes received from a server | [`wire`] |
//! | an error enum of your own | `#[derive(ToStatus)]` (feature `derive`) |
//!
//! Every lookup accepts any input: an unknown code keeps its number and is given its domain's
//! fallback verdict, marked as [unlisted](Verdict::is_unlisted). It is never a success, and never
//! permits a retry. No lookup allocates, locks or panics.
//!
//! # Without `std`
//!
//! Disable the default features, and enable only the systems that you use:
//!
//! ```sh
//! cargo add derrno --no-default-features --features dqlite
//! ```
//!
//! Adapters and verdicts work in the same way, and need no allocator:
//!
//! ```
//! use derrno::codes::{dqlite, sqlite};
//! use derrno::{Advice, Operation};
//!
//! let status = dqlite::from_failure(5, b"database is locked"); // the message can be bytes
//! assert!(status.is(sqlite::BUSY));
//! assert_eq!(status.verdict().advice(), Advice::BACKOFF);
//! assert!(status.verdict().may_retry(Operation::TRANSACTION));
//! ```
//!
//! To [retry](mod@retry), add the `embedded-hal-async` feature and give the loop a `Clock`, or
//! drive a [`Request`](retry::Request) yourself. To [log](mod@log) to flash, add `store`, which
//! includes `logger` and `heapless`.
//!
//! # Binary size
//!
//! [`Status::verdict`] links the verdicts of every enabled system, but no names. [`Status::name`]
//! and `Display` link the names, but no messages. [`Status::row`] and [`Table`] link everything.
//!
//! Each module also has a `classify` function, such as [`codes::zookeeper::classify`]. For a bare
//! number, it is an inlined shortcut to the same verdict, and links only that domain's verdicts.
//!
//! # Cargo features
//!
//! Each system has its own feature, such as `zookeeper`; see [`Domain::system`]. By default, all
//! systems are enabled, and so is `std`, which adds the blocking and async [retry](mod@retry) loops
//! and the conversions to and from `io::Error`. Firmware should disable the default features and
//! enable only the systems that it uses.
//!
//! For [logging on a device](mod@log), `logger` provides the journal and its macros,
//! `store` keeps records in flash, `heapless` returns frames as vectors, `postcard` converts
//! records to and from unframed bytes, and `defmt` formats statuses and verdicts for defmt.
//! `embedded-hal-async` adds the async retry loop without `std`.
//!
//! For custom codes, `derive` provides `#[derive(ToStatus)]`, and `custom` lets a host program
//! register a custom table, so that [`Status`] can look up its names and verdicts.
//!
//! `serde` serializes statuses and verdicts. The [`codes::embedded`] module lists the features
//! for embedded-hal, embedded-io, embedded-storage, embedded-nal and embassy-net.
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
mod doubt;
#[rustfmt::skip]
mod generated;
mod http_fallback;
mod kind;
pub mod log;
mod lookup;
mod packed_sqlstate;
mod parse_error;
mod projection;
pub mod retry;
mod status;
mod table;
mod verdict;
mod vocabulary;
pub mod wire;

pub use code::Code;
#[cfg(feature = "serde")]
pub use convert::as_numbers;
/// Turns an error enum into a custom domain, so that the enum is the single source of truth for its
/// codes.
///
/// ```
/// use derrno::{Advice, Code, ToStatus};
///
/// #[derive(ToStatus)]
/// #[derrno(domain = 0x81, name = "pump")]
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
/// The enum needs a `domain` number from 0x80 to 0xff that is unique within the program, and a
/// lower-case `name`. It may also set a default `origin`.
///
/// Unless it is [transparent](#wrapping-another-error), each variant needs an explicit
/// discriminant, which is its native code, and a `kind`, which names a [`Kind`] constant. The keys
/// `advice`, `effect`, `severity`, `origin` and `lost` override the kind's defaults with an
/// [`Advice`], [`Effect`], [`Severity`], [`Origin`] or [`Lost`] value.
/// The first paragraph of the doc comment becomes the message, which is limited to 200 ASCII
/// characters. Without a doc comment, the message is the variant's name split into lower-case
/// words.
///
/// # Fields
///
/// Variants may have fields, in which case Rust requires a `#[repr]`. Fields are not part of the
/// code, but the logger records them as arguments, and `derrno decode` prints them by name.
///
/// ```
/// #[derive(derrno::ToStatus)]
/// #[derrno(domain = 0x81, name = "pump")]
/// #[repr(u8)]
/// enum PumpError {
///     #[derrno(kind = OUT_OF_RANGE)]
///     TooCold { celsius: i8, #[derrno(skip)] sensor: &'static str } = 1, // celsius=-40
///     #[derrno(kind = IO)]
///     Modem(derrno::Status) = 2, // source=(errno:5 EIO)
/// }
/// ```
///
/// A record has room for four 32-bit arguments. A `bool` or a primitive integer of up to 32 bits
/// takes one, as do the low 32 bits of a `usize` or an `isize`. A 64-bit integer takes two. An
/// error that implements `ToStatus` takes two, plus those of its own fields. Any other type,
/// including an alias of an integer type, is a compile error unless the field is marked
/// `#[derrno(skip)]`:
///
/// ```compile_fail,E0277
/// # #[derive(derrno::ToStatus)]
/// # #[derrno(domain = 0x81, name = "pump")]
/// # #[repr(u8)]
/// # enum PumpError {
/// #[derrno(kind = OUT_OF_RANGE)]
/// TooCold { celsius: f32 } = 1,
/// # }
/// ```
///
/// So is a variant whose fields do not fit:
///
/// ```compile_fail,E0080
/// # #[derive(derrno::ToStatus)]
/// # #[derrno(domain = 0x81, name = "pump")]
/// # #[repr(u8)]
/// # enum PumpError {
/// #[derrno(kind = IO)]
/// Modem { source: derrno::Status, sent: u64, attempt: u8 } = 2,
/// # }
/// ```
///
/// # Instances
///
/// The logger merges repeats of a code from one call site, and keeps only the first values. To tell
/// parts of one type apart, such as doors, mark the part's number `#[derrno(instance)]`. Each
/// instance then has its own record, and takes its own slot in the journal.
///
/// ```
/// # use derrno::{Context, ToStatus};
/// #[derive(ToStatus)]
/// #[derrno(domain = 0x81, name = "latch")]
/// #[repr(u8)]
/// enum LatchError {
///     #[derrno(kind = IO)]
///     Jammed { #[derrno(instance)] door: u8, milliamps: u16 } = 1, // door=9 milliamps=800
/// }
///
/// let status = LatchError::Jammed { door: 9, milliamps: 800 }.status();
/// assert_eq!(status.context().map_or(0, Context::number), 9);
/// ```
///
/// The instance is stored as the [context](Status::context) of the status. It takes no argument,
/// and changes neither the code nor the verdict. It is a compile error to mark a field that is not
/// a `u8`, a skipped field, two fields of one variant, or the field of a transparent variant.
///
/// # Wrapping another error
///
/// To pass an error up unchanged, mark its variant `#[derrno(transparent)]`. The variant has exactly
/// one field and no other keys, and forwards that error's code, status, verdict, delay and logged
/// fields. It can be used together with thiserror's `#[from]`.
///
/// ```
/// # use derrno::ToStatus;
/// # #[derive(ToStatus)]
/// # #[derrno(domain = 0x81, name = "pump")]
/// # enum PumpError { #[derrno(kind = TIMEOUT)] NoResponse = 7 }
/// #[derive(ToStatus)]
/// enum AppError {
///     #[derrno(transparent)]
///     Pump(PumpError),
///     #[derrno(transparent)]
///     Modem(derrno::Status),
/// }
///
/// let error = AppError::Pump(PumpError::NoResponse);
/// assert_eq!(error.code(), PumpError::NoResponse.code());
/// assert!(error.verdict().in_doubt());
/// ```
///
/// A transparent variant needs no number, and derrno ignores one that is given. Rust still assigns
/// it the next discriminant, so put it after the numbered variants. An enum with only transparent
/// variants needs no domain, and gets none of the items below except the trait.
///
/// A variant with its own `kind` is a new code, and an error in one of its fields is only a cause.
/// The cause's advice, severity, lost resource and delay are ignored. It may be in doubt, so the
/// variant's effect is [`MAYBE_APPLIED`](Effect::MAYBE_APPLIED) unless the variant states an
/// `effect`. A skipped field also counts as a cause, unless it is a number, a `bool`, a `char`, a
/// `str`, a `String` or a `Duration`, or a reference, array, slice, `Vec` or `Option` of those.
/// These types are recognized by name.
///
/// A `RetryError` does not implement `ToStatus`, and its last error says nothing about earlier
/// attempts. If it is `in_doubt()`, return a variant that is in doubt too, such as one of the kind
/// `UNKNOWN`.
///
/// # Generated items
///
/// The macro implements [`ToStatus`](trait@ToStatus). It adds the constants `DOMAIN` and `CSV`, the
/// methods `name` and `message`, and the function `table`. A program contains the names and
/// messages only if it uses `CSV` or calls one of these functions.
///
/// Pass the enum itself to the logger and the retry loop. Its [`Status`] has
/// [neither its fields nor its verdict](ToStatus::status), so `?` does not convert to one:
///
/// ```compile_fail,E0277
/// # #[derive(derrno::ToStatus)]
/// # #[derrno(domain = 0x81, name = "pump")]
/// # enum PumpError { #[derrno(kind = TIMEOUT)] NoResponse = 7 }
/// fn start() -> Result<(), derrno::Status> {
///     Err(PumpError::NoResponse)?
/// }
/// ```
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
/// #[derive(derrno::ToStatus)]
/// #[derrno(domain = 0x81, name = "pump")]
/// enum PumpError {
///     #[derrno(kind = TIMED_OUT)]
///     NoResponse = 7,
/// }
/// ```
///
/// The name of a built-in domain is also rejected:
///
/// ```compile_fail,E0080
/// #[derive(derrno::ToStatus)]
/// #[derrno(domain = 0x81, name = "mqtt")]
/// enum MqttError {
///     #[derrno(kind = TIMEOUT)]
///     NoResponse = 7,
/// }
/// ```
#[cfg(feature = "derive")]
pub use derrno_derive::ToStatus;
pub use domain::Domain;
pub use doubt::{Doubt, Facts};
pub use kind::{Family, Kind};
#[cfg(feature = "custom")]
pub use lookup::RegisterError;
pub use lookup::ToStatus;
pub use parse_error::ParseError;
pub use retry::Operation;
#[cfg(feature = "std")]
pub use retry::retry;
pub use status::{Context, Status, no_response};
pub use table::{Row, Table};
pub use verdict::Verdict;
pub use vocabulary::{Advice, Effect, Lost, Origin, Severity};

/// Re-exports each domain's module.
macro_rules! modules {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        $(#[cfg(feature = $feature)] pub use crate::generated::$module;)*
    };
}

/// One module for each [`Domain`], with a constant for every code and the system's adapters.
///
/// Each module requires the Cargo feature of its [system](Domain::system), including `errno` and
/// `boot`.
pub mod codes {
    crate::domain::domains! { modules }
}

/// For derrno's own crates and generated code. Nothing here is covered by semantic versioning.
#[doc(hidden)]
pub mod internal {
    pub use crate::http_fallback::http_fallback;
    pub use crate::lookup::classify;
    pub use crate::projection::{Errno, Grpc};
    pub use crate::status::{context_byte, has_http_contexts};
    pub use crate::table::{declare, parts as table};

    pub mod fields {
        pub use crate::log::fields::{Wrapped, wrapped_status};
    }

    pub mod packed_sqlstate {
        pub use crate::packed_sqlstate::{pack, unpack};
    }
}
