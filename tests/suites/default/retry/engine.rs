//! The two implementations of the retry state machine, behind one interface for the model.

use std::process::Command;

use derrno::Verdict;
use derrno::retry::{Budget, Failure, Options, Outcome, Request, Step, Verification};
use derrno_tests::headers::symbol;
use derrno_tests::retry::State;
use derrno_tests::workspace::{root, run, scratch};
use libloading::Library;

/// A failure, and when and with which budget it is reported.
#[derive(Clone, Copy)]
pub(super) struct Report<'a> {
    pub(super) failure: Failure,
    pub(super) now: u32,
    pub(super) budget: Option<&'a Budget>,
}

/// The transitions of a request, with no jitter. The defaults are those of
/// the Rust implementation.
pub(super) trait Engine {
    fn start(&self, options: &Options) -> State {
        Request::new(options, 0).into()
    }

    fn poll(&self, mut request: State, now: u32) -> (State, Step) {
        let step = request.poll(now);
        (request, step)
    }

    fn succeed(&self, mut request: State) -> State {
        request.report_success(None);
        request
    }

    fn fail(&self, mut request: State, report: &Report) -> State {
        request.report_failure(&report.failure, report.budget, report.now, 0);
        request
    }

    fn verified(&self, mut request: State, answer: Result<Verification, Verdict>) -> State {
        request.report_verification(answer, 0, 0);
        request
    }

    fn cancel(&self, mut request: State) -> State {
        request.cancel();
        request
    }
}

pub(super) struct Rust;

impl Engine for Rust {}

// These types and constants mirror include/derrno/retry_state.h, and a request has the same layout
// in both languages.
#[repr(C)]
struct COptions {
    times_ms: [u32; 5],
    facts: u16,
    operation: u16,
    can_verify: bool,
    resumed: bool,
    reserved: [u16; 3],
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
    init: extern "C" fn(&mut State, &COptions, u32),
    poll: extern "C" fn(&mut State, u32) -> u32,
    report_success: extern "C" fn(&mut State, Option<&Budget>),
    report_failure: extern "C" fn(&mut State, u32, u16, u32, bool, Option<&Budget>, u32, u32),
    report_verification: extern "C" fn(&mut State, u32, u32, u32, u32),
    cancel: extern "C" fn(&mut State),
    outcome: extern "C" fn(&State) -> u8,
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
                "-includederrno.h",
                "-includeffi/vendor/facts.c",
                "ffi/vendor/retry.c",
                "-o",
            ])
            .arg(&path));
        // SAFETY: the library has no initializers, each type matches the function's declaration,
        // every bit pattern is a valid `State` or `Budget`, and the struct keeps the library
        // loaded for as long as the pointers exist.
        unsafe {
            let library = Library::new(&path).expect("the library loads");
            macro_rules! load {
                ($($name:ident)*) => { C {
                    $($name: *library
                        .get(symbol(concat!("derrno_request_", stringify!($name))).as_bytes())
                        .expect(stringify!($name)),)*
                    _library: library,
                } };
            }
            load!(init poll report_success report_failure report_verification cancel outcome)
        }
    }
}

impl Engine for C {
    fn start(&self, options: &Options) -> State {
        let mut request = State::default();
        let options = COptions {
            times_ms: [
                options.timeout_ms,
                options.min_pause_ms,
                options.max_pause_ms,
                options.dedup_window_ms,
                options.key_age_ms,
            ],
            operation: options.operation.bits(),
            facts: options.facts.bits(),
            can_verify: options.can_verify,
            resumed: options.resumed,
            reserved: [0; 3],
        };
        (self.init)(&mut request, &options, 0);
        request
    }

    fn poll(&self, mut request: State, now: u32) -> (State, Step) {
        let step = match (self.poll)(&mut request, now) {
            POLL_SEND => Step::Send,
            POLL_VERIFY => Step::Verify,
            POLL_FINISHED => {
                let outcomes = [Outcome::Failed, Outcome::InDoubt, Outcome::Done];
                Step::Finished(outcomes[usize::from((self.outcome)(&request)) - 1])
            }
            ms => Step::Wait(ms),
        };
        (request, step)
    }

    fn succeed(&self, mut request: State) -> State {
        (self.report_success)(&mut request, None);
        request
    }

    fn fail(&self, mut request: State, report: &Report) -> State {
        let failure = report.failure;
        (self.report_failure)(
            &mut request,
            failure.verdict.bits(),
            failure.status.facts().bits(),
            failure.retry_after_ms,
            failure.unsent,
            report.budget,
            report.now,
            0,
        );
        request
    }

    fn verified(&self, mut request: State, answer: Result<Verification, Verdict>) -> State {
        let (result, error) = match answer {
            Ok(Verification::Found(())) => (FOUND, 0),
            Ok(Verification::NotFound) => (NOT_FOUND, 0),
            Ok(Verification::RuledOut) => (RULED_OUT, 0),
            Err(verdict) => (UNREACHABLE, verdict.bits()),
        };
        (self.report_verification)(&mut request, result, error, 0, 0);
        request
    }

    fn cancel(&self, mut request: State) -> State {
        (self.cancel)(&mut request);
        request
    }
}
