//! The retry loop. There is a single implementation, which is async; the blocking functions poll
//! it.

use core::future::Ready;
#[cfg(feature = "std")]
use core::future::ready;
use core::ops::RangeInclusive;
use core::sync::atomic::{AtomicBool, Ordering};
use core::time::Duration;

use super::budget::BudgetState;
use super::clock::Clock;
use super::error::{RetryError, ToFailure};
use super::operation::Operation;
use super::options::{FOREVER, Failure, Options};
use super::outcome::StopReason;
use super::request::{Request, Step};
use super::safety::Verification;
use super::shared::Budget;
use crate::{Effect, Facts, Lost};

/// How often a sleeping loop checks the flag passed to [`Retry::cancel_on`].
const CANCEL_CHECK_MS: u32 = 100;

/// Calls `send` until it succeeds, a retry is pointless or unsafe, or the timeout expires.
///
/// ```
/// use std::time::Duration;
/// use derrno::codes::zookeeper;
/// use derrno::{Operation, retry};
///
/// let mut responses = [Err(derrno::Status::from_code(zookeeper::CONNECTIONLOSS)), Ok("data")].into_iter();
/// let data = retry(Duration::from_secs(30), Operation::READ, || responses.next().unwrap());
/// assert_eq!(data.unwrap(), "data");
/// ```
///
/// This is shorthand for [`Retry::run`], which has more options.
///
/// # Errors
/// Returns a [`RetryError`], which indicates whether the request may have been applied.
#[cfg(feature = "std")]
pub fn retry<T, E: ToFailure>(
    timeout: Duration,
    operation: Operation,
    mut send: impl FnMut() -> Result<T, E>,
) -> Result<T, RetryError<E>> {
    Retry::new(timeout, operation).run(|_| send())
}

/// The options for a retry loop. The same value can be reused for any number of requests.
///
/// ```
/// # #[cfg(feature = "std")] {
/// # fn find_leader() {}
/// # fn get() -> Result<u32, derrno::Status> { Ok(7) }
/// use std::time::Duration;
/// use derrno::Operation;
/// use derrno::retry::{Budget, Retry};
///
/// static BUDGET: Budget = Budget::new(); // for all requests to this server
///
/// let retry = Retry::new(Duration::from_secs(30), Operation::READ.new_session()).budget(&BUDGET);
/// let value = retry.run(|attempt| {
///     if attempt.lost_leader {
///         find_leader();
///     }
///     get()
/// });
/// assert_eq!(value.unwrap(), 7);
/// # }
/// ```
///
/// The bound `C: Classifier<E>` holds if the error implements [`ToStatus`](crate::ToStatus), or after
/// [`classify_with`](Self::classify_with).
///
/// If the options [contradict each other](Options), the request fails before its first attempt.
///
/// The loop succeeds only with a value from `send` or `verify`. An error such as "duplicate
/// sequence number" has no value, so it leads to `verify`, or leaves the request in doubt. To
/// accept such an error, turn it into `Ok` in `send`.
///
/// An `io::Error` does not say whether it came from connecting, so a refused connection is in doubt
/// unless you [add `NOT_SENT`](crate::codes::errno::from_io).
#[derive(Clone, Copy)]
pub struct Retry<'a, C = DefaultClassifier> {
    options: Options,
    classifier: C,
    budget: Option<&'a Budget>,
    cancel_on: Option<&'a AtomicBool>,
}

/// What `send` and `verify` need to know before they contact the server. The loop does not
/// reconnect, so they must replace what was lost unless the client library does that by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attempt {
    /// The number of the attempt, starting at 1. For `verify`, it is that of the latest attempt.
    pub number: u32,
    /// The resource that must be replaced first.
    pub lost: Lost,
    /// Whether to look up the leader first; see [`Request::lost_leader`].
    pub lost_leader: bool,
    /// The time until the deadline, or `Duration::MAX` if there is none.
    pub remaining: Duration,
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

/// The type of an absent `verify` callback.
type NoVerify<T, E> = fn(Attempt) -> Ready<Result<Verification<T>, E>>;

impl Retry<'_> {
    /// Creates a retry loop that stops retrying once `timeout` has elapsed.
    ///
    /// The timeout does not interrupt an attempt, so give each attempt a timeout of its own. A zero
    /// timeout allows one attempt, and `Duration::MAX` means no deadline. Finite timeouts are
    /// capped at 24.8 days.
    #[must_use]
    pub fn new(timeout: Duration, operation: Operation) -> Self {
        Retry {
            options: Options::new(milliseconds(timeout), operation),
            classifier: DefaultClassifier,
            budget: None,
            cancel_on: None,
        }
    }
}

impl<'a, C> Retry<'a, C> {
    /// States facts that hold for every attempt, such as [`Facts::UNREPLICATED`].
    #[must_use]
    pub fn facts(mut self, facts: Facts) -> Self {
        self.options.facts |= facts;
        self
    }

    /// Sets a function that maps an error to a [`Status`](crate::Status), a [`Failure`] or any
    /// other [`ToFailure`] type.
    #[must_use]
    pub fn classify_with<E, R: ToFailure, F: Fn(&E) -> R>(self, classifier: F) -> Retry<'a, F> {
        Retry {
            options: self.options,
            classifier,
            budget: self.budget,
            cancel_on: self.cancel_on,
        }
    }

    /// Sets the budget shared by all requests to this server.
    #[must_use]
    pub fn budget(mut self, budget: &'a Budget) -> Self {
        self.budget = Some(budget);
        self
    }

    /// Sets the shortest and the longest pause before a retry. A server can still ask for a longer
    /// one.
    #[must_use]
    pub fn pause(mut self, range: RangeInclusive<Duration>) -> Self {
        self.options.min_pause_ms = milliseconds(*range.start());
        self.options.max_pause_ms = milliseconds(*range.end()).max(1);
        self
    }

    /// States how long the server remembers the key of a unique request: `Duration::MAX` for a
    /// primary key or a path. The default is two minutes, and the timeout must not exceed half of
    /// the window; see [`Options::dedup_window_ms`].
    #[must_use]
    pub fn dedup_window(mut self, window: Duration) -> Self {
        self.options.dedup_window_ms = milliseconds(window).max(1);
        self
    }

    /// Sets a flag that stops the loop with [`StopReason::Cancelled`].
    ///
    /// The flag is checked before each step and every 100 ms while waiting. It does not interrupt
    /// an attempt.
    #[must_use]
    pub fn cancel_on(mut self, flag: &'a AtomicBool) -> Self {
        self.cancel_on = Some(flag);
        self
    }

    /// Runs one request, and blocks the thread between attempts.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    #[cfg(feature = "std")]
    pub fn run<T, E>(
        &self,
        mut send: impl FnMut(Attempt) -> Result<T, E>,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
    {
        block_on(self.run_async(sleep, |attempt| ready(send(attempt))))
    }

    /// Like [`run`](Self::run), but calls `verify` if the request is in doubt and cannot be resent.
    ///
    /// If `verify` fails with a retryable error, it is called again until the deadline. Any other
    /// error counts as [`Verification::NotFound`] and is discarded.
    ///
    /// ```
    /// use std::time::Duration;
    /// use derrno::Operation;
    /// use derrno::codes::zookeeper;
    /// use derrno::retry::{Retry, Verification};
    ///
    /// let create = |_| Err(derrno::Status::from_code(zookeeper::CONNECTIONLOSS)); // stored, but the response was lost
    /// let read_back = |_| Ok(Verification::Found("/jobs/7"));
    /// let retry = Retry::new(Duration::from_secs(30), Operation::WRITE);
    /// assert_eq!(retry.run_with_verify(create, read_back), Ok("/jobs/7"));
    /// ```
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    #[cfg(feature = "std")]
    pub fn run_with_verify<T, E>(
        &self,
        mut send: impl FnMut(Attempt) -> Result<T, E>,
        mut verify: impl FnMut(Attempt) -> Result<Verification<T>, E>,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
    {
        block_on(self.run_async_with_verify(
            sleep,
            |attempt| ready(send(attempt)),
            |attempt| ready(verify(attempt)),
        ))
    }

    /// Runs one request asynchronously. `clock` is a sleep function such as `tokio::time::sleep`,
    /// or any other [`Clock`].
    ///
    /// # Cancel safety
    /// Dropping the future discards the outcome, so treat the request as in doubt, or use
    /// [`cancel_on`](Self::cancel_on) instead.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    pub async fn run_async<T, E, F>(
        &self,
        clock: impl Clock,
        mut send: impl FnMut(Attempt) -> F,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        F: Future<Output = Result<T, E>>,
    {
        let send = |(), attempt| with_unit(send(attempt));
        self.drive(clock, (), send, None::<NoVerify<T, E>>).await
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
        S: AsyncFnMut(Attempt) -> Result<T, E>,
    {
        let call = |mut send: S, attempt| async move { (send(attempt).await, send) };
        self.drive(clock, send, call, None::<NoVerify<T, E>>).await
    }

    /// Like [`run_async`](Self::run_async), but calls `verify` if the request is in doubt and
    /// cannot be resent.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    pub async fn run_async_with_verify<T, E, F, V>(
        &self,
        clock: impl Clock,
        mut send: impl FnMut(Attempt) -> F,
        verify: impl FnMut(Attempt) -> V,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        F: Future<Output = Result<T, E>>,
        V: Future<Output = Result<Verification<T>, E>>,
    {
        let send = |(), attempt| with_unit(send(attempt));
        self.drive(clock, (), send, Some(verify)).await
    }

    /// Implements the retry loop. Each attempt takes ownership of `state` and returns it, so that
    /// the attempt's future can borrow from the state. The alternative, an `AsyncFnMut` bound,
    /// would prevent every caller's future from being `Send`.
    async fn drive<T, E, S, F, V>(
        &self,
        mut clock: impl Clock,
        mut state: S,
        mut send: impl FnMut(S, Attempt) -> F,
        mut verify: Option<impl FnMut(Attempt) -> V>,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        F: Future<Output = (Result<T, E>, S)>,
        V: Future<Output = Result<Verification<T>, E>>,
    {
        let mut options = self.options;
        options.can_verify = verify.is_some();
        let mut request = Request::new(&options, clock.now_ms());
        let mut own_budget = BudgetState::new();
        let (mut last_error, mut last_status) = (None, None);
        loop {
            if (self.cancel_on).is_some_and(|flag| flag.load(Ordering::Relaxed)) {
                request.cancel();
            }
            let now = clock.now_ms();
            let step = self.with_budget(&mut own_budget, |budget| request.poll(budget, now));
            let attempt = Attempt {
                number: request.attempts(),
                lost: request.lost(),
                lost_leader: request.lost_leader(),
                remaining: match request.remaining_ms(now) {
                    FOREVER => Duration::MAX,
                    ms => Duration::from_millis(ms.into()),
                },
            };
            match (step, &mut verify) {
                (Step::Wait(ms), _) => {
                    let longest = self.cancel_on.map_or(ms, |_| CANCEL_CHECK_MS);
                    clock.sleep_ms(ms.min(longest)).await;
                }
                (Step::Send, _) => {
                    let (result, returned) = send(state, attempt).await;
                    let now = clock.now_ms();
                    let error = match result {
                        Err(error) => error,
                        Ok(value) => {
                            let report = |budget: &mut _| request.report_success(budget, now);
                            self.with_budget(&mut own_budget, report);
                            return Ok(value);
                        }
                    };
                    let (mut failure, random) = (self.classifier.failure(&error), clock.random());
                    if failure.verdict.effect() == Effect::APPLIED {
                        // There is no value to return, so the request must not end as done.
                        failure.verdict = failure.verdict.with_effect(Effect::MAYBE_APPLIED);
                    }
                    self.with_budget(&mut own_budget, |budget| {
                        request.report_failure(budget, &failure, now, random);
                    });
                    last_status = Some(failure.status.with_facts(options.facts));
                    (state, last_error) = (returned, Some(error));
                }
                (Step::Verify, Some(verify)) => {
                    let result = match verify(attempt).await {
                        Ok(Verification::Found(value)) => return Ok(value),
                        Ok(Verification::NotFound) => Ok(Verification::NotFound),
                        Ok(Verification::RuledOut) => Ok(Verification::RuledOut),
                        Err(error) => Err(self.classifier.failure(&error).verdict),
                    };
                    request.report_verification(result, clock.now_ms(), clock.random());
                }
                (Step::Finished(_), _) | (Step::Verify, None) => {
                    return Err(RetryError {
                        reason: request.stop_reason().unwrap_or(StopReason::Misuse),
                        doubt: request.doubt(),
                        attempts: request.attempts(),
                        status: last_status,
                        error: last_error,
                    });
                }
            }
        }
    }

    fn with_budget<R>(&self, own: &mut BudgetState, step: impl FnOnce(&mut BudgetState) -> R) -> R {
        match self.budget {
            Some(shared) => shared.with(step),
            None => step(own),
        }
    }
}

fn milliseconds(duration: Duration) -> u32 {
    if duration == Duration::MAX {
        return FOREVER;
    }
    u32::try_from(duration.as_millis()).map_or(FOREVER - 1, |ms| ms.min(FOREVER - 1))
}

async fn with_unit<T>(future: impl Future<Output = T>) -> (T, ()) {
    (future.await, ())
}

#[cfg(feature = "std")]
fn sleep(duration: Duration) -> Ready<()> {
    std::thread::sleep(duration);
    ready(())
}

/// Runs a future that blocks instead of yielding, and so completes on the first poll.
#[cfg(feature = "std")]
fn block_on<T>(future: impl Future<Output = T>) -> T {
    use core::task::{Context, Poll, Waker};
    let mut future = core::pin::pin!(future);
    let mut context = Context::from_waker(Waker::noop());
    loop {
        if let Poll::Ready(value) = future.as_mut().poll(&mut context) {
            return value;
        }
    }
}
