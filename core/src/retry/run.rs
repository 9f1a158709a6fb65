//! The retry loop. There is a single implementation, which is async; the blocking functions poll
//! it.

use core::future::ready;
use core::sync::atomic::{AtomicBool, Ordering};
use core::time::Duration;

use super::{
    Clock, Failure, NO_TIMEOUT, Outcome, Request, RetryError, Step, Throttle, ThrottleState,
    ToFailure, Verification,
};
use crate::{Advice, Doubt, Facts, Lost, Situation, Status, Verdict};

/// How often a sleeping loop checks the flag passed to [`Retry::cancel_on`].
const CANCEL_CHECK_MS: u32 = 100;

/// Calls `send` until it succeeds, a retry is pointless or unsafe, or the timeout expires.
///
/// ```
/// use std::time::Duration;
/// use derrno::codes::zookeeper;
/// use derrno::{Situation, retry};
///
/// let mut responses = [Err(zookeeper::CONNECTIONLOSS), Ok("data")].into_iter();
/// let data = retry(Duration::from_secs(30), Situation::IDEMPOTENT, || {
///     responses.next().unwrap()
/// });
/// assert_eq!(data.unwrap(), "data");
/// ```
///
/// This is shorthand for `Retry::new(timeout, situation).run(send)`; see [`Retry`] for the options.
///
/// # Errors
/// Returns a [`RetryError`], which indicates whether the request may have been applied.
#[cfg(feature = "std")]
pub fn retry<T, E: ToFailure>(
    timeout: Duration,
    situation: Situation,
    send: impl FnMut() -> Result<T, E>,
) -> Result<T, RetryError<E>> {
    Retry::new(timeout, situation).run(send)
}

/// The options for a retry loop. The same value can be reused for any number of requests.
///
/// ```
/// # #[cfg(feature = "std")] {
/// use std::time::Duration;
/// use derrno::retry::{Attempt, Retry, Throttle};
/// use derrno::codes::zookeeper;
/// use derrno::Situation;
///
/// static THROTTLE: Throttle = Throttle::new(); // for all requests to this server
///
/// let log = |attempt: &Attempt| println!("{}; retrying in {:?}", attempt.status, attempt.delay);
/// let retry = Retry::new(Duration::from_secs(30), Situation::IDEMPOTENT)
///     .classify_with(|number: &i32| zookeeper::from_client(*number, 0))
///     .throttle(&THROTTLE)
///     .on_retry(&log);
/// assert_eq!(retry.run(|| Ok(7)).unwrap(), 7);
/// # }
/// ```
///
/// An `io::Error` does not say whether it came from connecting, so a refused connection is in doubt
/// unless you [add `NOT_SENT`](crate::codes::errno::from_io).
///
/// The loop does not reconnect. Unless the client library reconnects automatically, `send` and
/// `verify` must open a new connection when the previous connection has been lost.
#[derive(Clone, Copy)]
pub struct Retry<'a, C = DefaultClassifier> {
    timeout_ms: u32,
    situation: Situation,
    facts: Facts,
    classifier: C,
    throttle: Option<&'a Throttle>,
    on_retry: Option<&'a (dyn Fn(&Attempt) + Sync)>,
    cancel_on: Option<&'a AtomicBool>,
}

/// A failed attempt, as passed to [`Retry::on_retry`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attempt {
    /// The number of the attempt, starting at 1.
    pub number: u32,
    /// The status of the attempt.
    pub status: Status,
    /// The resource that the error invalidated, which the caller must replace.
    pub lost: Lost,
    /// The next step: [`Step::Send`], [`Step::Redo`] or [`Step::Verify`].
    pub next: Step,
    /// The expected delay before the next step.
    pub delay: Duration,
}

/// Uses the error's own [`ToFailure`] implementation.
#[derive(Clone, Copy, Debug)]
pub struct DefaultClassifier;

/// Either [`DefaultClassifier`] or the function passed to [`Retry::classify_with`].
#[doc(hidden)]
pub trait Classifier<E> {
    fn failure(&self, error: &E) -> Failure;
}

impl<E: ToFailure> Classifier<E> for DefaultClassifier {
    fn failure(&self, error: &E) -> Failure {
        error.to_failure()
    }
}

impl<E, R: ToFailure, F: Fn(&E) -> R> Classifier<E> for F {
    fn failure(&self, error: &E) -> Failure {
        self(error).to_failure()
    }
}

impl Retry<'_> {
    /// Creates a retry loop that stops retrying once `timeout` has elapsed.
    ///
    /// The timeout does not interrupt an attempt, so give each attempt a timeout of its own. A zero
    /// timeout allows one attempt, and `Duration::MAX` means no deadline. Finite timeouts are
    /// capped at 24.8 days.
    #[must_use]
    pub fn new(timeout: Duration, situation: Situation) -> Self {
        let ms = u32::try_from(timeout.as_millis())
            .unwrap_or(u32::MAX)
            .min(NO_TIMEOUT - 1);
        let timeout_ms = if timeout == Duration::MAX {
            NO_TIMEOUT
        } else {
            ms
        };
        Retry {
            timeout_ms,
            situation,
            facts: Facts::NONE,
            classifier: DefaultClassifier,
            throttle: None,
            on_retry: None,
            cancel_on: None,
        }
    }
}

impl<'a, C> Retry<'a, C> {
    /// States facts that hold for every attempt, such as [`Facts::UNREPLICATED`] or
    /// [`Facts::READ`]. They are added to the facts of each error.
    #[must_use]
    pub fn facts(mut self, facts: Facts) -> Self {
        self.facts |= facts;
        self
    }

    /// Sets a function that maps an error to a [`Status`], a [`Failure`] or any other [`ToFailure`]
    /// type.
    #[must_use]
    pub fn classify_with<E, R: ToFailure, F: Fn(&E) -> R>(self, classifier: F) -> Retry<'a, F> {
        let Retry {
            timeout_ms,
            situation,
            facts,
            throttle,
            on_retry,
            cancel_on,
            ..
        } = self;
        Retry {
            timeout_ms,
            situation,
            facts,
            classifier,
            throttle,
            on_retry,
            cancel_on,
        }
    }

    /// Sets the throttle shared by all requests to this server.
    #[must_use]
    pub fn throttle(self, throttle: &'a Throttle) -> Self {
        Retry {
            throttle: Some(throttle),
            ..self
        }
    }

    /// Sets a function to call after each failed attempt for which a retry or a verification is
    /// planned.
    #[must_use]
    pub fn on_retry(self, on_retry: &'a (dyn Fn(&Attempt) + Sync)) -> Self {
        Retry {
            on_retry: Some(on_retry),
            ..self
        }
    }

    /// Sets a flag that stops the loop with [`Cancelled`](super::StopReason::Cancelled).
    ///
    /// The flag is checked before each step and every 100 ms while waiting. It does not interrupt
    /// an attempt.
    #[must_use]
    pub fn cancel_on(self, flag: &'a AtomicBool) -> Self {
        Retry {
            cancel_on: Some(flag),
            ..self
        }
    }

    /// Runs one request, and blocks the thread between attempts.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    #[cfg(feature = "std")]
    pub fn run<T, E>(&self, mut send: impl FnMut() -> Result<T, E>) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
    {
        block_on(self.run_async(sleep, || ready(send())))
    }

    /// Like [`run`](Self::run), but calls `verify` to find out whether an in-doubt attempt was
    /// applied.
    ///
    /// An attempt can reach the server late, so [`Verification::NotApplied`] leads to a retry only
    /// once 3 s have passed since the attempt failed. `verify` is not called if the error is not
    /// retryable in the first place.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    #[cfg(feature = "std")]
    pub fn run_with_verify<T, E>(
        &self,
        mut send: impl FnMut() -> Result<T, E>,
        mut verify: impl FnMut() -> Verification<T>,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
    {
        block_on(self.run_async_with_verify(sleep, || ready(send()), || ready(verify())))
    }

    /// Runs one request asynchronously. `clock` is a sleep function such as `tokio::time::sleep`,
    /// or any other [`Clock`].
    ///
    /// ```
    /// # #[cfg(feature = "std")] {
    /// # use std::time::Duration;
    /// # use derrno::{Status, Situation, retry::Retry};
    /// # async fn sleep(_: Duration) {}
    /// # async fn get() -> Result<u32, Status> { Ok(7) }
    /// # let read = async {
    /// let retry = Retry::new(Duration::from_secs(30), Situation::IDEMPOTENT);
    /// let value = retry.run_async(sleep, || get()).await;
    /// # assert_eq!(value.unwrap(), 7);
    /// # };
    /// # let mut context = std::task::Context::from_waker(std::task::Waker::noop());
    /// # assert!(std::pin::pin!(read).poll(&mut context).is_ready());
    /// # }
    /// ```
    ///
    /// # Cancel safety
    /// Dropping the future frees its slot in the throttle. The outcome is then unavailable, so
    /// treat the request as in doubt, or use [`cancel_on`](Self::cancel_on) instead.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    pub async fn run_async<T, E, F>(
        &self,
        clock: impl Clock,
        mut send: impl FnMut() -> F,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        F: Future<Output = Result<T, E>>,
    {
        self.drive(
            clock,
            (),
            |()| with_unit(send()),
            false,
            || ready(Verification::Unknown),
        )
        .await
    }

    /// Like [`run_async`](Self::run_async), but takes an async closure that borrows something
    /// mutably, such as a bus.
    ///
    /// The compiler usually cannot prove that this future is `Send`. This is not a problem with
    /// embassy, but use `run_async` with `tokio::spawn`.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    pub async fn run_async_mut<T, E, S>(
        &self,
        clock: impl Clock,
        send: S,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        S: AsyncFnMut() -> Result<T, E>,
    {
        let attempt = |mut send: S| async move { (send().await, send) };
        self.drive(clock, send, attempt, false, || ready(Verification::Unknown))
            .await
    }

    /// Like [`run_async`](Self::run_async), but calls `verify` to find out whether an in-doubt
    /// attempt was applied.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    pub async fn run_async_with_verify<T, E, F, V>(
        &self,
        clock: impl Clock,
        mut send: impl FnMut() -> F,
        verify: impl FnMut() -> V,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        F: Future<Output = Result<T, E>>,
        V: Future<Output = Verification<T>>,
    {
        self.drive(clock, (), |()| with_unit(send()), true, verify)
            .await
    }

    /// Implements the retry loop. Each attempt takes ownership of `state` and returns it, so that
    /// the attempt's future can borrow from the state. The alternative, an `AsyncFnMut` bound,
    /// would prevent every caller's future from being `Send`.
    async fn drive<T, E, S, F, V>(
        &self,
        mut clock: impl Clock,
        mut state: S,
        mut send: impl FnMut(S) -> F,
        can_verify: bool,
        mut verify: impl FnMut() -> V,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        F: Future<Output = (Result<T, E>, S)>,
        V: Future<Output = Verification<T>>,
    {
        let request = Request::new(clock.now_ms(), self.timeout_ms, self.situation);
        let mut running = Running::new(
            if can_verify {
                request.with_verify()
            } else {
                request
            },
            self.throttle,
        );
        let (mut last_error, mut last_status) = (None, None);
        let mut doubt = Doubt::NONE;
        loop {
            if self
                .cancel_on
                .is_some_and(|flag| flag.load(Ordering::Relaxed))
            {
                running.step(Request::cancel);
            }
            let now = clock.now_ms();
            match running.step(|request, throttle| request.poll(throttle, now)) {
                Step::Wait(ms) => {
                    clock
                        .sleep_ms(if self.cancel_on.is_some() {
                            ms.min(CANCEL_CHECK_MS)
                        } else {
                            ms
                        })
                        .await;
                }
                Step::Send | Step::Redo => match send(state).await {
                    (Ok(value), _) => {
                        let now = clock.now_ms();
                        running.step(|request, throttle| {
                            request.report(throttle, Verdict::OK, 0, now, 0)
                        });
                        return Ok(value);
                    }
                    (Err(error), returned) => {
                        state = returned;
                        let failure = self.classifier.failure(&error).with(self.facts);
                        self.report(&mut running, failure, clock.now_ms(), clock.random());
                        if !failure.unsent {
                            doubt |= failure.verdict.given(self.implied_facts()).doubt();
                        }
                        (last_error, last_status) = (Some(error), Some(failure.status));
                    }
                },
                Step::Verify => {
                    let verification = match verify().await {
                        Verification::Applied(value) => return Ok(value),
                        Verification::NotApplied => Verification::NotApplied,
                        Verification::Unknown => Verification::Unknown,
                    };
                    running.request.report_verification(
                        verification,
                        clock.now_ms(),
                        clock.random(),
                    );
                }
                Step::Finished(outcome) => {
                    let (reason, attempts) =
                        (running.request.stop_reason(), running.request.attempts());
                    return Err(RetryError {
                        outcome,
                        reason,
                        attempts,
                        doubt: match outcome {
                            Outcome::InDoubt
                                if doubt == Doubt::NONE || doubt.contains(Doubt::UNKNOWN) =>
                            {
                                Doubt::UNKNOWN
                            }
                            Outcome::InDoubt => doubt,
                            _ => Doubt::NONE,
                        },
                        status: last_status,
                        error: last_error,
                    });
                }
            }
        }
    }

    /// Returns the facts that the request's flags imply.
    fn implied_facts(&self) -> Facts {
        if self.situation.contains(Situation::NON_ATOMIC) {
            Facts::SEVERAL_STEPS
        } else {
            Facts::NONE
        }
    }

    /// Reports a failed attempt, and then calls `on_retry` after releasing the throttle's lock.
    fn report(&self, running: &mut Running<'_>, failure: Failure, now: u32, random: u32) {
        let delay_ms = running.step(|request, throttle| {
            let report = if failure.unsent {
                Request::report_unsent
            } else {
                Request::report
            };
            report(
                request,
                throttle,
                failure.verdict,
                failure.retry_after_ms,
                now,
                random,
            );
            request.delay_ms(throttle, now)
        });
        let (request, next) = (&running.request, running.request.planned_step());
        let is_retry =
            !matches!(next, Step::Finished(_)) && failure.verdict.advice() != Advice::CONTINUE;
        if let Some(on_retry) = self.on_retry.filter(|_| is_retry) {
            let delay = Duration::from_millis(delay_ms.into());
            on_retry(&Attempt {
                number: request.attempts(),
                status: failure.status,
                lost: request.lost(),
                next,
                delay,
            });
        }
    }
}

/// A request and its throttle. If this guard is dropped because of a panic or a cancelled future,
/// it cancels the request and frees the throttle slot.
struct Running<'a> {
    request: Request,
    shared: Option<&'a Throttle>,
    unshared: ThrottleState,
}

impl<'a> Running<'a> {
    fn new(request: Request, shared: Option<&'a Throttle>) -> Self {
        let request = if shared.is_some() {
            request
        } else {
            request.unshared()
        };
        Running {
            request,
            shared,
            unshared: ThrottleState::new(),
        }
    }

    fn step<R>(&mut self, step: impl FnOnce(&mut Request, &mut ThrottleState) -> R) -> R {
        match self.shared {
            Some(throttle) => throttle.with(|state| step(&mut self.request, state)),
            None => step(&mut self.request, &mut self.unshared),
        }
    }
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        if !matches!(self.request.planned_step(), Step::Finished(_)) {
            self.step(Request::cancel);
        }
    }
}

async fn with_unit<T>(future: impl Future<Output = T>) -> (T, ()) {
    (future.await, ())
}

#[cfg(feature = "std")]
fn sleep(duration: Duration) -> core::future::Ready<()> {
    std::thread::sleep(duration);
    ready(())
}

/// Runs a future that blocks instead of yielding, and so completes on the first poll.
#[cfg(feature = "std")]
fn block_on<T>(future: impl Future<Output = T>) -> T {
    use core::task::{Context, Poll, Waker};
    let mut future = core::pin::pin!(future);
    loop {
        if let Poll::Ready(value) = future
            .as_mut()
            .poll(&mut Context::from_waker(Waker::noop()))
        {
            return value;
        }
    }
}
