//! The retry engine: its states as objects that threads may share.

use std::sync::{LazyLock, Mutex, MutexGuard};
use std::time::Instant;

use derrno::retry::{Act, Found};
use derrno::{Effect, Situation, Verdict};
use pyo3::prelude::*;

use crate::code::Code;
use crate::situation;

/// The state, locked. No state is ever left half changed, so a thread that panicked harms nobody.
fn lock<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(|poisoned| poisoned.into_inner())
}

/// Seconds as milliseconds, rounded up: a wait of a little must not become none. Cut to what fits; no number
/// is 0.
fn ms(seconds: f64) -> u32 {
    (seconds * 1000.0).ceil() as u32
}

fn seconds(ms: u32) -> f64 {
    f64::from(ms) / 1000.0
}

/// The clock of all requests and servers of this process: milliseconds that wrap.
#[pyfunction]
pub(crate) fn now() -> u32 {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    START.elapsed().as_millis() as u32
}

/// What the requests to one server have met, and so how long it is left alone. Threads may share it.
#[pyclass(frozen, module = "derrno")]
pub(crate) struct Server(Mutex<derrno::retry::Server>);

#[pymethods]
impl Server {
    #[new]
    fn new() -> Server {
        Server(Mutex::new(derrno::retry::Server::NEW))
    }

    /// For how many seconds it is left alone; 0 when it is not.
    #[getter]
    fn pause(&self) -> f64 {
        seconds(lock(&self.0).pause(now()))
    }
}

/// What the engine says to do next, or how a request ended.
#[pyclass(frozen, eq, module = "derrno")]
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Step(derrno::retry::Step);

#[pymethods]
impl Step {
    #[new]
    fn new(bits: u32) -> Step {
        Step(derrno::retry::Step::from_bits(bits))
    }

    fn __reduce__<'py>(slf: &Bound<'py, Step>) -> (Bound<'py, pyo3::types::PyType>, (u32,)) {
        (slf.get_type(), (slf.get().0.bits(),))
    }

    /// What to do: "send", "redo", "look", "wait"; or the end: "done", "failed", "in_doubt".
    #[getter]
    fn act(&self) -> &'static str {
        self.0.act().name()
    }

    /// Why it ended without success; "none" otherwise.
    #[getter]
    fn why(&self) -> &'static str {
        self.0.why().name()
    }

    /// The seconds to wait.
    #[getter]
    fn wait(&self) -> f64 {
        seconds(self.0.ms())
    }

    /// Whether it ended, and may have been applied all the same.
    #[getter]
    fn doubt(&self) -> bool {
        self.0.act() == Act::IN_DOUBT
    }

    /// What the last failure has cost, and must be replaced before the next try.
    #[getter]
    fn lost(&self) -> &'static str {
        self.0.lost().name()
    }

    fn __str__(&self) -> String {
        self.0.to_string()
    }

    fn __repr__(&self) -> String {
        format!("<derrno.Step {}>", self.0)
    }
}

/// The state of one operation. Its caller hands in the time in milliseconds and a random number.
#[pyclass(frozen, module = "derrno._native")]
pub(crate) struct Request {
    request: Mutex<derrno::retry::Request>,
    server: Py<Server>,
}

#[pymethods]
impl Request {
    #[new]
    #[pyo3(signature = (now, timeout, server, *, idempotent, in_transaction, guarded, dedup, can_look, can_redo, can_renew, can_wait))]
    #[allow(clippy::too_many_arguments, clippy::fn_params_excessive_bools)] // each flag is a keyword of its own
    fn new(
        now: u32,
        timeout: Option<f64>,
        server: Py<Server>,
        idempotent: bool,
        in_transaction: bool,
        guarded: bool,
        dedup: bool,
        can_look: bool,
        can_redo: bool,
        can_renew: bool,
        can_wait: bool,
    ) -> Request {
        let situation = situation(&[
            (idempotent, Situation::IDEMPOTENT),
            (in_transaction, Situation::IN_TRANSACTION),
            (guarded, Situation::GUARDED),
            (dedup, Situation::DEDUP),
            (can_look, Situation::CAN_LOOK),
            (can_redo, Situation::CAN_REDO),
            (can_renew, Situation::CAN_RENEW),
            (can_wait, Situation::CAN_WAIT),
        ]);
        let timeout = timeout.map_or(u32::MAX, |seconds| ms(seconds).min(u32::MAX - 1));
        Request { request: Mutex::new(derrno::retry::Request::new(now, timeout, situation)), server }
    }

    #[getter]
    fn sends(&self) -> u8 {
        lock(&self.request).sends()
    }

    #[getter]
    fn doubt(&self) -> bool {
        lock(&self.request).doubt()
    }

    #[getter]
    fn step(&self) -> Step {
        Step(lock(&self.request).step())
    }

    fn left(&self, now: u32) -> Option<f64> {
        let left = lock(&self.request).left(now);
        (left != u32::MAX).then(|| seconds(left))
    }

    fn wait(&self, now: u32) -> f64 {
        seconds(lock(&self.request).wait(&lock(&self.server.get().0), now))
    }

    fn next(&self, now: u32, random: u32) -> Step {
        Step(lock(&self.request).next(&mut lock(&self.server.get().0), now, random))
    }

    /// What came of the send; `None` is a success. `unsent`: it never left.
    fn got(&self, code: Option<&Code>, hint: f64, unsent: bool, now: u32, random: u32) {
        let verdict = code.map_or(Verdict::OK, |code| code.code.verdict());
        let verdict = if unsent { verdict.with_effect(Effect::NOT_APPLIED) } else { verdict };
        lock(&self.request).got(&mut lock(&self.server.get().0), verdict, ms(hint), now, random);
    }

    fn dropped(&self) {
        lock(&self.request).dropped(&mut lock(&self.server.get().0));
    }

    fn looked(&self, there: Option<bool>, now: u32, random: u32) {
        let found = match there {
            Some(true) => Found::THERE,
            Some(false) => Found::ABSENT,
            None => Found::UNKNOWN,
        };
        lock(&self.request).looked(&mut lock(&self.server.get().0), found, now, random);
    }
}
