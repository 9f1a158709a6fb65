//! The retry engine as Python objects. The loop is in `_retry.py`.

use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use derrno::retry::{self, FOREVER, Failure, Step, StopReason, Verification};
use derrno::{Effect, Facts, Kind, Status, Verdict};
use pyo3::prelude::*;

use crate::code::PyStatus;
use crate::{operation, value_error};

/// Locks a mutex, ignoring poisoning because every state is valid. No Python code runs while a lock
/// is held, so `os.fork` cannot copy one that is locked.
fn lock<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Converts seconds to milliseconds. Only infinity becomes `FOREVER`, and a negative value or NaN
/// becomes 0.
fn ms(seconds: f64) -> u32 {
    if seconds == f64::INFINITY {
        return FOREVER;
    }
    ((seconds * 1000.0).round() as u32).min(FOREVER - 1)
}

/// Converts the age of a key to milliseconds, rounding up. In the engine, zero means unstated.
fn age_ms(seconds: f64) -> u32 {
    ((seconds * 1000.0).ceil() as u32).max(1)
}

/// Returns the process-wide monotonic time in milliseconds. The value wraps around at 2^32.
#[pyfunction]
pub(crate) fn now() -> u32 {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    START.elapsed().as_millis() as u32
}

/// Explains which options the engine rejected, and how to fix them.
fn contradiction(options: &retry::Options, name: &str, reason: StopReason) -> String {
    let has = |fact| options.facts.contains(fact);
    let message = if options.resumed && !matches!(name, "idempotent" | "unique") {
        "only an \"idempotent\" or \"unique\" request can be resumed; remove resumed and key_age"
    } else if options.can_verify && name == "read" {
        "a \"read\" is never in doubt, so it has nothing to verify; remove verify"
    } else if options.can_verify && name == "several_steps" {
        "verify contradicts \"several_steps\", because one step says nothing about the others; \
         retry each step on its own"
    } else if has(Facts::NOT_SENT) {
        "Facts.NOT_SENT cannot hold for every attempt; remove it, or add it to the codes of \
         particular errors in classify_with"
    } else if has(Facts::READ) && name != "read" {
        "Facts.READ contradicts an operation that writes; use the operation \"read\" instead"
    } else if has(Facts::SEVERAL_STEPS) && name != "several_steps" {
        "Facts.SEVERAL_STEPS contradicts the operation; use the operation \"several_steps\" instead"
    } else if options.dedup_window_ms != 0 && name != "unique" {
        "dedup_window applies only to the operation \"unique\"; use that, or remove dedup_window"
    } else if options.max_pause_ms != 0 && options.min_pause_ms > options.max_pause_ms {
        "min_pause exceeds max_pause; lower the first or raise the second"
    } else if has(Facts::BEFORE_COMMIT) {
        "Facts.BEFORE_COMMIT describes one statement of an open transaction, which contradicts \
         \"read\", a whole transaction and new_session=True; retry the whole transaction without \
         the fact"
    } else if options.resumed && options.key_age_ms == 0 {
        "the key of a resumed \"unique\" request can expire; pass key_age, or \
         dedup_window=math.inf for a primary key or a path"
    } else {
        return reason.to_string();
    };
    message.to_owned()
}

/// Options that the engine has accepted; see `derrno::retry::Options`.
#[pyclass(frozen, module = "derrno._native")]
pub(crate) struct Options(retry::Options);

#[pymethods]
impl Options {
    #[new]
    #[allow(clippy::too_many_arguments, clippy::fn_params_excessive_bools)]
    fn new(
        timeout: f64,
        operation: &str,
        transaction: bool,
        rereads: bool,
        new_session: bool,
        facts: u8,
        can_verify: bool,
        min_pause: f64,
        max_pause: Option<f64>,
        dedup_window: Option<f64>,
        resumed: bool,
        key_age: Option<f64>,
    ) -> PyResult<Options> {
        let parsed = operation::parse(operation, transaction, rereads, new_session)?;
        let mut options = retry::Options::new(ms(timeout), parsed);
        options.facts = Facts::from_bits(facts.into());
        options.can_verify = can_verify;
        options.min_pause_ms = ms(min_pause);
        // In the engine, zero selects the default.
        options.max_pause_ms = max_pause.map_or(0, |pause| ms(pause).max(1));
        options.dedup_window_ms = dedup_window.map_or(0, |window| ms(window).max(1));
        options.resumed = resumed;
        options.key_age_ms = key_age.map_or(0, age_ms);
        match retry::Request::new(&options, 0).stop_reason() {
            None => Ok(Options(options)),
            Some(reason) => value_error(contradiction(&options, operation, reason)),
        }
    }

    /// Records a request whose first attempt succeeded.
    fn record_success(&self, budget: &Budget) {
        let mut request = retry::Request::new(&self.0, 0);
        request.poll(0);
        request.report_success(Some(&budget.0));
    }
}

/// Stops retries while a server fails more than about one request in ten, as gRPC's retry throttle
/// does. It also makes requests give up during an outage, so use one only if the server has many
/// clients and can be overloaded. This class is thread-safe.
#[pyclass(frozen, module = "derrno")]
pub(crate) struct Budget(retry::Budget);

#[pymethods]
impl Budget {
    #[new]
    fn new() -> Budget {
        Budget(retry::Budget::new())
    }
}

/// The state machine of one request; see `derrno::retry::Request`.
#[pyclass(frozen, module = "derrno._native")]
pub(crate) struct Request {
    state: Mutex<retry::Request>,
    budget: Option<Py<Budget>>,
    facts: Facts,
}

impl Request {
    fn budget(&self) -> Option<&retry::Budget> {
        self.budget.as_ref().map(|budget| &budget.get().0)
    }
}

#[pymethods]
impl Request {
    /// `aged` is the number of seconds that have passed since the options were created.
    #[new]
    fn new(options: &Options, budget: Option<Py<Budget>>, aged: f64, now: u32) -> Request {
        let mut options = options.0;
        if options.key_age_ms != 0 {
            options.key_age_ms = options.key_age_ms.saturating_add(ms(aged));
        }
        Request {
            state: Mutex::new(retry::Request::new(&options, now)),
            budget,
            facts: options.facts,
        }
    }

    #[getter]
    fn attempts(&self) -> u32 {
        lock(&self.state).attempts()
    }

    /// The bits of `derrno.Doubt`.
    #[getter]
    fn doubt(&self) -> u8 {
        lock(&self.state).doubt().bits()
    }

    /// The stop reason's name and description.
    #[getter]
    fn stop_reason(&self) -> Option<(&'static str, String)> {
        let reason = lock(&self.state).stop_reason();
        reason.map(|reason| (reason.name(), reason.to_string()))
    }

    #[getter]
    fn lost(&self) -> &'static str {
        lock(&self.state).lost().name()
    }

    #[getter]
    fn lost_leader(&self) -> bool {
        lock(&self.state).lost_leader()
    }

    /// The names of the facts that would have settled the doubt, separated by commas.
    #[getter]
    fn missing_facts(&self) -> String {
        let facts = lock(&self.state).missing_facts();
        facts.names().collect::<Vec<_>>().join(", ")
    }

    /// Returns the name of the next step, and the delay in milliseconds if the step is "wait".
    fn poll(&self, now: u32) -> (&'static str, u32) {
        match lock(&self.state).poll(now) {
            Step::Send => ("send", 0),
            Step::Verify => ("verify", 0),
            Step::Wait(ms) => ("wait", ms),
            _ => ("finished", 0),
        }
    }

    fn report_success(&self) {
        lock(&self.state).report_success(self.budget());
    }

    /// Records a failed attempt, and returns its code with the facts that the loop acted on.
    fn report_failure(
        &self,
        code: &PyStatus,
        unsent: bool,
        retry_after: f64,
        now: u32,
        random: u32,
    ) -> PyStatus {
        // A status shows only that the last call was a read. The body may have written before
        // it, so only the operation can state that the whole request writes nothing.
        let facts = Facts::from_bits(code.status.facts().bits() & !Facts::READ.bits());
        let mut code = code.clone();
        code.status = Status::new(code.status.table_domain(), code.status.native())
            .with_context_number(code.status.context_number())
            .with_facts(facts | self.facts);
        let mut failure = Failure::new(&code.status).retry_after(ms(retry_after));
        failure.unsent = unsent;
        if failure.verdict.effect() == Effect::APPLIED {
            // There is no value to return, so the request must not end as done.
            failure.verdict = failure.verdict.with_effect(Effect::MAYBE_APPLIED);
        }
        lock(&self.state).report_failure(&failure, self.budget(), now, random);
        code
    }

    /// Records an attempt that the application ended without changing anything.
    fn report_not_applied(&self, now: u32) {
        let failure = unsent(Kind::FAILED_PRECONDITION);
        lock(&self.state).report_failure(&failure, self.budget(), now, 0);
    }

    /// `answer` is the name of a verification, or the code of the error that prevented one.
    fn report_verification(&self, answer: Answer, now: u32, random: u32) {
        let result = match answer {
            Answer::Name(name) if name == "found" => Ok(Verification::Found(())),
            Answer::Name(name) if name == "ruled_out" => Ok(Verification::RuledOut),
            Answer::Name(_) => Ok(Verification::NotFound),
            Answer::Error(code) => Err(code.get().status.verdict()),
        };
        lock(&self.state).report_verification(result, now, random);
    }

    fn cancel(&self) {
        lock(&self.state).cancel();
    }

    /// Cancels the request instead of making the attempt that `poll` has asked for.
    fn cancel_unsent(&self, now: u32) {
        let mut state = lock(&self.state);
        state.report_failure(&unsent(Kind::UNAVAILABLE), None, now, 0);
        state.cancel();
    }
}

/// Returns the failure of an attempt that changed nothing.
fn unsent(kind: Kind) -> Failure {
    let mut failure = Failure::new(&Status::new(derrno::Domain::new(0), 0));
    failure.verdict = Verdict::from_kind(kind);
    failure.unsent = true;
    failure
}

#[derive(FromPyObject)]
enum Answer {
    Name(String),
    Error(Py<PyStatus>),
}
