//! Retries a request until a deadline, and reports whether it is *done*, *failed* or *in doubt*.
//!
//! You supply a timeout and an [`Operation`], which says what an attempt does. The
//! error codes decide the rest. The [`Outcome`] takes all attempts into account.
//!
//! `Retry` implements the loop. It requires the `std` feature, or `embedded-hal-async` on a device.
//! For a guide, see `docs/RETRY.md` in the repository. [`Verification`] shows how to write exactly
//! once, and `Clock` shows how to run the loop on bare metal.
//!
//! # Without the loop
//!
//! The loop drives a [`Request`], which an event loop or firmware can also use directly. It needs no
//! clock, heap or lock.
//!
//! Before each attempt or verification, replace what the request has [lost](Request::lost), and
//! [look up the leader](Request::lost_leader) if necessary. The request's timeout never interrupts a
//! call, so `create` and `read_back` need time limits of their own.
//!
//! ```
//! # fn now() -> u32 { 0 }
//! # fn random() -> u32 { 0 }
//! # fn sleep(_: u32) {}
//! # fn create() -> Result<(), derrno::Status> { Ok(()) }
//! # fn read_back() -> Result<Verification, derrno::Verdict> { Ok(Verification::Found(())) }
//! use derrno::Operation;
//! use derrno::retry::{Failure, Options, Outcome, Request, Step, Verification};
//!
//! fn create_once() -> Outcome {
//!     let mut options = Options::new(30_000, Operation::UNIQUE);
//!     options.can_verify = true;
//!     let mut request = Request::new(&options, now());
//!     loop {
//!         match request.poll(now()) {
//!             Step::Send => match create() {
//!                 Ok(()) => request.report_success(None),
//!                 Err(e) => request.report_failure(&Failure::new(&e), None, now(), random()),
//!             },
//!             Step::Verify => request.report_verification(read_back(), now(), random()),
//!             Step::Wait(ms) => sleep(ms),
//!             Step::Finished(outcome) => return outcome,
//!             _ => request.cancel(),
//!         }
//!     }
//! }
//! # assert_eq!(create_once(), Outcome::Done);
//! ```

mod backoff;
mod budget;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
mod clock;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
mod error;
mod needs;
mod operation;
mod options;
mod outcome;
mod request;
pub mod retry_after;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
mod run;
mod safety;

pub use budget::Budget;
#[cfg(feature = "embedded-hal-async")]
pub use clock::DelayClock;
pub use operation::Operation;
pub(crate) use options::milliseconds;
pub use options::{FOREVER, Failure, Options};
pub use outcome::{Outcome, StopReason};
pub use request::{Request, Step};
#[cfg(feature = "std")]
pub use run::retry;
pub use safety::Verification;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
pub use {
    clock::Clock,
    error::RetryError,
    run::{AsyncVerifier, Attempt, Retry},
};
