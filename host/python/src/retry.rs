//! The retry state machines as Python objects. The loop is in `_retry.py`.

use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use derrno::retry::{self, NO_TIMEOUT, Step, StopReason, ThrottleState, Verification};
use derrno::{Effect, Situation, Verdict};
use pyo3::prelude::*;

use crate::code::Code;
use crate::{situation, value_error};

/// Locks a mutex, ignoring poisoning because every state is valid. No Python code runs while a lock
/// is held.
fn lock<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Converts seconds to milliseconds, rounding up and saturating. Returns 0 for a negative value or
/// NaN.
fn ms(seconds: f64) -> u32 {
    (seconds * 1000.0).ceil() as u32
}

fn seconds(ms: u32) -> f64 {
    f64::from(ms) / 1000.0
}

/// Returns the process-wide monotonic time in milliseconds. The value wraps around at 2^32.
#[pyfunction]
pub(crate) fn now() -> u32 {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    START.elapsed().as_millis() as u32
}

/// Coordinates the requests to one server, so that they back off together. This class is
/// thread-safe.
#[pyclass(frozen, module = "derrno")]
pub(crate) struct Throttle(Mutex<ThrottleState>);

#[pymethods]
impl Throttle {
    #[new]
    fn new() -> Throttle {
        Throttle(Mutex::new(ThrottleState::new()))
    }

    /// The number of seconds for which retries remain paused, or 0 if they are not paused.
    #[getter]
    fn pause(&self) -> f64 {
        seconds(lock(&self.0).pause_ms(now()))
    }
}

/// The state machine of one request; see `derrno::retry::Request`.
#[pyclass(frozen, module = "derrno._native")]
pub(crate) struct Request {
    state: Mutex<retry::Request>,
    throttle: Py<Throttle>,
}

impl Request {
    fn step<R>(&self, step: impl FnOnce(&mut retry::Request, &mut ThrottleState) -> R) -> R {
        step(&mut lock(&self.state), &mut lock(&self.throttle.get().0))
    }
}

const fn name(step: Step) -> &'static str {
    match step {
        Step::Send => "send",
        Step::Redo => "redo",
        Step::Verify => "verify",
        Step::Wait(_) => "wait",
        Step::Finished(_) => "finished",
    }
}

#[pymethods]
impl Request {
    #[new]
    #[pyo3(signature = (
        now, timeout, throttle, *,
        idempotent, in_transaction, guarded, dedup, non_atomic,
        can_redo, can_renew, can_wait, can_verify
    ))]
    // Each flag is a keyword argument.
    #[allow(clippy::too_many_arguments, clippy::fn_params_excessive_bools)]
    fn new(
        now: u32,
        timeout: Option<f64>,
        throttle: Py<Throttle>,
        idempotent: bool,
        in_transaction: bool,
        guarded: bool,
        dedup: bool,
        non_atomic: bool,
        can_redo: bool,
        can_renew: bool,
        can_wait: bool,
        can_verify: bool,
    ) -> PyResult<Request> {
        if timeout.is_some_and(f64::is_nan) {
            return value_error("the timeout is NaN".to_owned());
        }
        let situation = situation(&[
            (idempotent, Situation::IDEMPOTENT),
            (in_transaction, Situation::IN_TRANSACTION),
            (guarded, Situation::GUARDED),
            (dedup, Situation::DEDUP),
            (non_atomic, Situation::NON_ATOMIC),
            (can_redo, Situation::CAN_REDO),
            (can_renew, Situation::CAN_RENEW),
            (can_wait, Situation::CAN_WAIT),
        ]);
        let timeout = timeout.map_or(NO_TIMEOUT, |seconds| ms(seconds).min(NO_TIMEOUT - 1));
        let request = retry::Request::new(now, timeout, situation);
        Ok(Request {
            state: Mutex::new(if can_verify {
                request.with_verify()
            } else {
                request
            }),
            throttle,
        })
    }

    #[getter]
    fn attempts(&self) -> u32 {
        lock(&self.state).attempts()
    }

    #[getter]
    fn outcome(&self) -> &'static str {
        lock(&self.state).outcome().name()
    }

    /// The stop reason's name and description.
    #[getter]
    fn stop_reason(&self) -> Option<(&'static str, String)> {
        lock(&self.state)
            .stop_reason()
            .map(|reason| (StopReason::name(reason), reason.to_string()))
    }

    #[getter]
    fn lost(&self) -> &'static str {
        lock(&self.state).lost().name()
    }

    #[getter]
    fn planned(&self) -> &'static str {
        name(lock(&self.state).planned_step())
    }

    fn remaining(&self, now: u32) -> Option<f64> {
        let remaining = lock(&self.state).remaining_ms(now);
        (remaining != NO_TIMEOUT).then(|| seconds(remaining))
    }

    fn delay(&self, now: u32) -> f64 {
        seconds(self.step(|request, throttle| request.delay_ms(throttle, now)))
    }

    /// Returns the name of the next step, and the delay in seconds if the step is "wait".
    fn poll(&self, now: u32) -> (&'static str, f64) {
        let step = self.step(|request, throttle| request.poll(throttle, now));
        (
            name(step),
            if let Step::Wait(ms) = step {
                seconds(ms)
            } else {
                0.0
            },
        )
    }

    fn report_success(&self, now: u32) {
        self.step(|request, throttle| request.report(throttle, Verdict::OK, 0, now, 0));
    }

    /// `in_doubt` overrides the effect of the code.
    #[pyo3(signature = (code, retry_after, now, random, *, unsent, in_doubt))]
    fn report_failure(
        &self,
        code: &Code,
        retry_after: f64,
        now: u32,
        random: u32,
        unsent: bool,
        in_doubt: bool,
    ) {
        let verdict = code.status.verdict();
        let verdict = if in_doubt {
            verdict.with_effect(Effect::MaybeApplied)
        } else {
            verdict
        };
        let report = if unsent {
            retry::Request::report_unsent
        } else {
            retry::Request::report
        };
        self.step(|request, throttle| {
            report(request, throttle, verdict, ms(retry_after), now, random)
        });
    }

    fn report_verification(&self, applied: Option<bool>, now: u32, random: u32) {
        let verification = match applied {
            Some(true) => Verification::Applied(()),
            Some(false) => Verification::NotApplied,
            None => Verification::Unknown,
        };
        lock(&self.state).report_verification(verification, now, random);
    }

    fn cancel(&self) {
        self.step(retry::Request::cancel);
    }
}
