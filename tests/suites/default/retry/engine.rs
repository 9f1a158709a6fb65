//! The two implementations of the retry state machine, behind one interface for the model.

use std::process::Command;

use derrno::Verdict;
use derrno::retry::{BudgetState, Failure, Options, Outcome, Request, Step, Verification};
use derrno_tests::workspace::{root, run, scratch};
use libloading::Library;

/// The transitions of a request, each with a fresh budget and no jitter. The defaults are those of
/// the Rust implementation.
pub(super) trait Engine {
    fn start(&self, options: &Options) -> Request {
        Request::new(options, 0)
    }

    fn poll(&self, mut request: Request, now: u32) -> (Request, Step) {
        let step = request.poll(&mut BudgetState::new(), now);
        (request, step)
    }

    fn succeed(&self, mut request: Request) -> Request {
        request.report_success(&mut BudgetState::new(), 0);
        request
    }

    fn fail(&self, mut request: Request, failure: &Failure, now: u32) -> Request {
        request.report_failure(&mut BudgetState::new(), failure, now, 0);
        request
    }

    fn verified(&self, mut request: Request, answer: Result<Verification, Verdict>) -> Request {
        request.report_verification(answer, 0, 0);
        request
    }

    fn cancel(&self, mut request: Request) -> Request {
        request.cancel();
        request
    }
}

pub(super) struct Rust;

impl Engine for Rust {}

// These types and constants mirror include/derrno/retry_state.h, and `Request` has the same layout
// in both languages.
#[repr(C)]
struct COptions {
    times_ms: [u32; 4],
    operation: u8,
    facts: u8,
    can_verify: bool,
}

#[repr(C)]
struct CFailure {
    verdict: u32,
    retry_after_ms: u32,
    facts: u8,
    unsent: bool,
}

const POLL_FINISHED: u32 = 0;
const POLL_SEND: u32 = u32::MAX;
const POLL_VERIFY: u32 = u32::MAX - 1;
const FOUND: u32 = 0x7001;
const NOT_FOUND: u32 = 0x7002;
const RULED_OUT: u32 = 0x7003;
const UNREACHABLE: u32 = 0x7004;

/// The vendored C implementation.
pub(super) struct C {
    init: extern "C" fn(&mut Request, &COptions, u32),
    poll: extern "C" fn(&mut Request, &mut BudgetState, u32) -> u32,
    report_success: extern "C" fn(&mut Request, &mut BudgetState, u32),
    report_failure: extern "C" fn(&mut Request, &mut BudgetState, &CFailure, u32, u32),
    report_verification: extern "C" fn(&mut Request, u32, u32, u32, u32),
    cancel: extern "C" fn(&mut Request),
    outcome: extern "C" fn(&Request) -> u8,
    _library: Library,
}

impl C {
    /// Compiles it in the scratch directory `name`.
    pub(super) fn load(name: &str) -> C {
        let out = scratch(name);
        let path = out.join("retry.so");
        run(Command::new("cc")
            .current_dir(root(""))
            .args([
                "-O2",
                "-shared",
                "-fPIC",
                "-Iinclude",
                "ffi/vendor/retry.c",
                "-o",
            ])
            .arg(&path));
        // SAFETY: the library has no initializers, each type matches the function's declaration,
        // every bit pattern is a valid `Request` or `BudgetState`, and the struct keeps the library
        // loaded for as long as the pointers exist.
        unsafe {
            let library = Library::new(&path).expect("the library loads");
            macro_rules! load {
                ($($name:ident)*) => { C {
                    $($name: *library
                        .get(concat!("derrno_request_", stringify!($name), "_").as_bytes())
                        .expect(stringify!($name)),)*
                    _library: library,
                } };
            }
            load!(init poll report_success report_failure report_verification cancel outcome)
        }
    }
}

impl Engine for C {
    fn start(&self, options: &Options) -> Request {
        let mut request = Request::new(&Options::new(0, derrno::Operation::WRITE), 0);
        let options = COptions {
            times_ms: [
                options.timeout_ms,
                options.min_pause_ms,
                options.max_pause_ms,
                options.dedup_window_ms,
            ],
            operation: options.operation.bits(),
            facts: options.facts.bits() as u8,
            can_verify: options.can_verify,
        };
        (self.init)(&mut request, &options, 0);
        request
    }

    fn poll(&self, mut request: Request, now: u32) -> (Request, Step) {
        let step = match (self.poll)(&mut request, &mut BudgetState::new(), now) {
            POLL_SEND => Step::Send,
            POLL_VERIFY => Step::Verify,
            POLL_FINISHED => {
                let outcomes = [Outcome::Done, Outcome::Failed, Outcome::InDoubt];
                Step::Finished(outcomes[usize::from((self.outcome)(&request)) - 1])
            }
            ms => Step::Wait(ms),
        };
        (request, step)
    }

    fn succeed(&self, mut request: Request) -> Request {
        (self.report_success)(&mut request, &mut BudgetState::new(), 0);
        request
    }

    fn fail(&self, mut request: Request, failure: &Failure, now: u32) -> Request {
        let failure = CFailure {
            verdict: failure.verdict.bits(),
            retry_after_ms: failure.retry_after_ms,
            facts: failure.status.facts().bits() as u8,
            unsent: failure.unsent,
        };
        (self.report_failure)(&mut request, &mut BudgetState::new(), &failure, now, 0);
        request
    }

    fn verified(&self, mut request: Request, answer: Result<Verification, Verdict>) -> Request {
        let (result, error) = match answer {
            Ok(Verification::Found(())) => (FOUND, 0),
            Ok(Verification::NotFound) => (NOT_FOUND, 0),
            Ok(Verification::RuledOut) => (RULED_OUT, 0),
            Err(verdict) => (UNREACHABLE, verdict.bits()),
        };
        (self.report_verification)(&mut request, result, error, 0, 0);
        request
    }

    fn cancel(&self, mut request: Request) -> Request {
        (self.cancel)(&mut request);
        request
    }
}
