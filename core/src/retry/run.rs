//! The retry loop. There is a single implementation, which is async; the blocking functions poll
//! it.

use core::future::{Ready, ready};
use core::ops::RangeInclusive;
use core::sync::atomic::{AtomicBool, Ordering};
use core::time::Duration;

use super::budget::Budget;
use super::clock::Clock;
use super::error::{LastError, RetryError};
use super::operation::Operation;
use super::options::{FOREVER, Failure, Options, milliseconds};
use super::outcome::StopReason;
use super::request::{Request, Step};
use super::safety::Verification;
use crate::{Effect, Facts, Lost, ToStatus};

/// How often a sleeping loop checks the flag passed to [`Retry::cancel_on`].
const CANCEL_CHECK_MS: u32 = 100;

/// Calls `send` until it succeeds, a retry is pointless or unsafe, or the timeout expires.
///
/// ```
/// use std::time::Duration;
/// use derrno::codes::zookeeper;
/// use derrno::{Operation, retry};
///
/// let mut responses = [Err(zookeeper::from_client(-4, 0)), Ok("data")].into_iter();
/// let data = retry(Duration::from_secs(30), Operation::READ, || responses.next().unwrap());
/// assert_eq!(data.unwrap(), "data");
/// ```
///
/// This is shorthand for [`Retry::run`], which has more options.
///
/// # Errors
/// Returns a [`RetryError`], which indicates whether the request may have been applied.
#[cfg(feature = "std")]
pub fn retry<T, E: ToStatus>(
    timeout: Duration,
    operation: Operation,
    mut send: impl FnMut() -> Result<T, E>,
) -> Result<T, RetryError<E>> {
    Retry::new(timeout, operation).run(|_| send())
}

/// The options for a retry loop. The same value can be reused for any number of requests.
///
/// The bound `C: Classifier<E>` holds if the error implements [`ToStatus`], or after
/// [`classify_with`](Self::classify_with). The bounds on `V` hold unless the function passed to
/// [`verify_with`](Self::verify_with) has the wrong signature.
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
pub struct Retry<'a, C = DefaultClassifier, V = NoVerifier> {
    options: Options,
    classifier: C,
    verifier: V,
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
    /// The time until the deadline, or `Duration::MAX` if there is none. The last call to `verify`
    /// can start after the deadline, so do not give its read a timeout of zero.
    pub remaining: Duration,
}

/// Uses the error's own [`ToStatus`] implementation.
#[derive(Clone, Copy, Debug)]
pub struct DefaultClassifier;

/// Either [`DefaultClassifier`] or the function passed to [`Retry::classify_with`].
#[doc(hidden)]
#[diagnostic::on_unimplemented(
    message = "the retry loop cannot classify errors of type `{E}`",
    label = "add `.classify_with(...)` before this call",
    note = "pass a function from `&{E}` to a `Status`, such as `derrno_clients::from_error`"
)]
pub trait Classifier<E> {
    fn failure(&self, error: &E) -> Failure;
}

#[diagnostic::do_not_recommend]
impl<E: ToStatus> Classifier<E> for DefaultClassifier {
    fn failure(&self, error: &E) -> Failure {
        error.to_failure()
    }
}

#[diagnostic::do_not_recommend]
impl<E, R: ToStatus, F: Fn(&E) -> R> Classifier<E> for F {
    fn failure(&self, error: &E) -> Failure {
        self(error).to_failure()
    }
}

/// Stands in for an absent `verify` callback, which is never called.
#[derive(Clone, Copy, Debug)]
pub struct NoVerifier;

/// Either [`NoVerifier`] or the function passed to [`Retry::verify_with`], for a blocking loop.
#[cfg(feature = "std")]
#[doc(hidden)]
pub trait Verifier<T, E> {
    fn verify(&mut self, attempt: Attempt) -> Result<Verification<T>, E>;
}

#[cfg(feature = "std")]
impl<T, E> Verifier<T, E> for NoVerifier {
    fn verify(&mut self, _: Attempt) -> Result<Verification<T>, E> {
        Ok(Verification::NotFound)
    }
}

#[cfg(feature = "std")]
impl<T, E, F: FnMut(Attempt) -> Result<Verification<T>, E>> Verifier<T, E> for F {
    fn verify(&mut self, attempt: Attempt) -> Result<Verification<T>, E> {
        self(attempt)
    }
}

/// The same for an async loop.
#[doc(hidden)]
pub trait AsyncVerifier<T, E> {
    type Future: Future<Output = Result<Verification<T>, E>>;
    fn verify(&mut self, attempt: Attempt) -> Self::Future;
}

impl<T, E> AsyncVerifier<T, E> for NoVerifier {
    type Future = Ready<Result<Verification<T>, E>>;
    fn verify(&mut self, _: Attempt) -> Self::Future {
        ready(Ok(Verification::NotFound))
    }
}

impl<T, E, F, R> AsyncVerifier<T, E> for F
where
    F: FnMut(Attempt) -> R,
    R: Future<Output = Result<Verification<T>, E>>,
{
    type Future = R;
    fn verify(&mut self, attempt: Attempt) -> R {
        self(attempt)
    }
}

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
            verifier: NoVerifier,
            budget: None,
            cancel_on: None,
        }
    }
}

impl<'a, C, V> Retry<'a, C, V> {
    /// States facts that hold for every attempt, such as [`Facts::UNREPLICATED`].
    #[must_use]
    pub fn facts(mut self, facts: Facts) -> Self {
        self.options.facts |= facts;
        self
    }

    /// Sets a function that maps an error to a [`Status`](crate::Status), a [`Failure`] or any
    /// other [`ToStatus`] type.
    #[must_use]
    pub fn classify_with<E, R: ToStatus, F: Fn(&E) -> R>(self, classifier: F) -> Retry<'a, F, V> {
        Retry {
            options: self.options,
            classifier,
            verifier: self.verifier,
            budget: self.budget,
            cancel_on: self.cancel_on,
        }
    }

    /// Sets a function that checks whether the request was applied. It returns a
    /// `Result<Verification<T>, E>`, or for an async loop, a future of one.
    ///
    /// The loop calls it if the request is in doubt and cannot be resent, at least once even after
    /// the deadline. For a unique request, it also calls it if the key is rejected, so calling
    /// again with the same key succeeds. See [`Request::report_verification`] for its errors, which
    /// the loop does not return.
    ///
    /// ```
    /// # #[cfg(feature = "std")] {
    /// use std::time::Duration;
    /// use derrno::Operation;
    /// use derrno::codes::zookeeper;
    /// use derrno::retry::{Retry, Verification};
    ///
    /// let create = |_| Err(zookeeper::from_client(-4, 0)); // stored, but the response was lost
    /// let read_back = |_| Ok(Verification::Found("/jobs/7"));
    /// let retry = Retry::new(Duration::from_secs(30), Operation::WRITE);
    /// assert_eq!(retry.verify_with(read_back).run(create), Ok("/jobs/7"));
    /// # }
    /// ```
    #[must_use]
    pub fn verify_with<R, F: FnMut(Attempt) -> R>(mut self, verifier: F) -> Retry<'a, C, F> {
        self.options.can_verify = true;
        Retry {
            options: self.options,
            classifier: self.classifier,
            verifier,
            budget: self.budget,
            cancel_on: self.cancel_on,
        }
    }

    /// Sets a [`Budget`], which all requests to this server share. There is none by default.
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
    /// primary key or a path. The timeout must not exceed half of the window, or one minute if you
    /// state none; see [`Options::dedup_window_ms`].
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
        mut self,
        mut send: impl FnMut(Attempt) -> Result<T, E>,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        V: Verifier<T, E>,
    {
        let retry = Retry {
            options: self.options,
            classifier: self.classifier,
            verifier: |attempt| ready(self.verifier.verify(attempt)),
            budget: self.budget,
            cancel_on: self.cancel_on,
        };
        let sleep = |duration| async move { std::thread::sleep(duration) };
        block_on(retry.run_async(sleep, |attempt| ready(send(attempt))))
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
        self,
        clock: impl Clock,
        mut send: impl FnMut(Attempt) -> F,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        V: AsyncVerifier<T, E>,
        F: Future<Output = Result<T, E>>,
    {
        let send = |(), attempt| with_unit(send(attempt));
        self.drive(clock, (), send).await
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
        self,
        clock: impl Clock,
        send: S,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        V: AsyncVerifier<T, E>,
        S: AsyncFnMut(Attempt) -> Result<T, E>,
    {
        let call = |mut send: S, attempt| async move { (send(attempt).await, send) };
        self.drive(clock, send, call).await
    }

    /// Implements the retry loop. Each attempt takes ownership of `state` and returns it, so that
    /// the attempt's future can borrow from the state. The alternative, an `AsyncFnMut` bound,
    /// would prevent every caller's future from being `Send`.
    async fn drive<T, E, S, F>(
        mut self,
        mut clock: impl Clock,
        mut state: S,
        mut send: impl FnMut(S, Attempt) -> F,
    ) -> Result<T, RetryError<E>>
    where
        C: Classifier<E>,
        F: Future<Output = (Result<T, E>, S)>,
        V: AsyncVerifier<T, E>,
    {
        let mut request = Request::new(&self.options, clock.now_ms());
        let (mut last_error, mut last_status) = (None, None);
        loop {
            if (self.cancel_on).is_some_and(|flag| flag.load(Ordering::Relaxed)) {
                request.cancel();
            }
            let now = clock.now_ms();
            let step = request.poll(now);
            let attempt = Attempt {
                number: request.attempts(),
                lost: request.lost(),
                lost_leader: request.lost_leader(),
                remaining: match request.remaining_ms(now) {
                    FOREVER => Duration::MAX,
                    ms => Duration::from_millis(ms.into()),
                },
            };
            match step {
                Step::Wait(ms) => {
                    let longest = self.cancel_on.map_or(ms, |_| CANCEL_CHECK_MS);
                    clock.sleep_ms(ms.min(longest)).await;
                }
                Step::Send => {
                    let (result, returned) = send(state, attempt).await;
                    let error = match result {
                        Err(error) => error,
                        Ok(value) => {
                            request.report_success(self.budget);
                            return Ok(value);
                        }
                    };
                    let (mut failure, random) = (self.classifier.failure(&error), clock.random());
                    if failure.verdict.effect() == Effect::APPLIED {
                        // There is no value to return, so the request must not end as done.
                        failure.verdict = failure.verdict.with_effect(Effect::MAYBE_APPLIED);
                    }
                    request.report_failure(&failure, self.budget, clock.now_ms(), random);
                    last_status = Some(failure.status.with_facts(self.options.facts));
                    (state, last_error) = (returned, Some(error));
                }
                Step::Verify => {
                    let result = match self.verifier.verify(attempt).await {
                        Ok(Verification::Found(value)) => return Ok(value),
                        Ok(Verification::NotFound) => Ok(Verification::NotFound),
                        Ok(Verification::RuledOut) => Ok(Verification::RuledOut),
                        Err(error) => Err(self.classifier.failure(&error).verdict),
                    };
                    request.report_verification(result, clock.now_ms(), clock.random());
                }
                Step::Finished(_) => {
                    return Err(RetryError {
                        reason: request.stop_reason().unwrap_or(StopReason::Misuse),
                        doubt: request.doubt(),
                        attempts: request.attempts(),
                        status: last_status,
                        last: last_error.map(LastError),
                    });
                }
            }
        }
    }
}

async fn with_unit<T>(future: impl Future<Output = T>) -> (T, ()) {
    (future.await, ())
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
