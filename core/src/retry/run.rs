//! The retry loop. There is a single implementation, which is async; the blocking functions poll
//! it.

use core::future::{Ready, poll_fn, ready};
use core::ops::RangeInclusive;
use core::pin::pin;
use core::sync::atomic::{AtomicBool, Ordering};
use core::task::Poll;
use core::time::Duration;

use super::budget::Budget;
use super::clock::Clock;
use super::error::{LastError, RetryError};
use super::operation::Operation;
use super::options::{Failure, Options, milliseconds};
use super::outcome::StopReason;
use super::request::{Request, Step};
use super::safety::Verification;
use crate::status::CALLER_TIMEOUT;
use crate::{Effect, Facts, Kind, Lost, Status, ToStatus, Verdict};

/// How often a sleeping loop checks the flag passed to [`Retry::cancel_on`].
const CANCEL_CHECK_MS: u32 = 100;
/// The limit of an async verification if the caller sets none, because one can start after the
/// deadline.
const VERIFY_TIMEOUT_MS: u32 = 10_000;

/// The result of an attempt that exceeded [`Retry::attempt_timeout`].
const ABANDONED: Failure = Failure::with_verdict(CALLER_TIMEOUT, Verdict::from_kind(Kind::TIMEOUT));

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
/// An attempt's error must implement [`ToStatus`]. Convert any other with `map_err`, or use
/// `derrno-clients`, which accepts the errors of client libraries and of `anyhow`.
///
/// *Failed* means "not applied" only if the [`Operation`] describes the whole attempt. If the
/// options [contradict each other](Options), nothing is sent.
///
/// The loop succeeds only with a value from `send` or `verify`. An error such as "duplicate
/// sequence number" has no value, so it leads to `verify`, or leaves the request in doubt. To
/// accept such an error, turn it into `Ok` in `send`.
///
/// An `io::Error` does not say whether it came from connecting, so a refused connection is in doubt
/// unless you [add `NOT_SENT`](crate::codes::errno::from_io).
///
/// For examples, see [`RetryError`] for handling the result, [`Attempt`] for reconnecting,
/// [`Verification`] for writing exactly once, and [`run_async`](Self::run_async) for async code and
/// firmware.
#[derive(Clone, Copy)]
pub struct Retry<'a, V = NoVerifier> {
    settings: Settings<'a>,
    verifier: V,
}

#[derive(Clone, Copy)]
struct Settings<'a> {
    options: Options,
    attempt_timeout_ms: Option<u32>,
    budget: Option<&'a Budget>,
    cancel_on: Option<&'a AtomicBool>,
    on_retry: Option<&'a (dyn Fn(u32, Status) + Sync)>,
}

/// What `send` and `verify` need to know before they contact the server. The loop does not
/// reconnect, so they must replace what was lost unless the client library does that by itself.
///
/// # Examples
///
/// Follow a dqlite cluster to its new leader. If `run` returns an error, discard the connection,
/// because the next request will not know that it was lost.
///
/// ```
/// # #[cfg(feature = "std")] {
/// use std::time::Duration;
/// use derrno::retry::Retry;
/// use derrno::{Facts, Lost, Operation};
/// # use derrno::{Status, codes::dqlite};
/// # struct Connection { is_leader: bool }
/// # impl Connection {
/// #     fn exec(&mut self, _: &str) -> Result<(), Status> {
/// #         if self.is_leader { Ok(()) } else { Err(dqlite::from_failure(10250, "not leader")) }
/// #     }
/// # }
/// # fn connect_to_leader() -> Result<Connection, Status> { Ok(Connection { is_leader: true }) }
/// # let mut connection = Connection { is_leader: false };
///
/// let retry = Retry::new(Duration::from_secs(30), Operation::TRANSACTION.new_session());
/// let result = retry.run(|attempt| {
///     if attempt.lost_leader || attempt.lost.includes(Lost::LINK) {
///         connection = connect_to_leader().map_err(|error| error.with_facts(Facts::NOT_SENT))?;
///     }
///     connection.exec("UPDATE visits SET n = n + 1").map(|()| attempt.number)
/// });
/// assert_eq!(result, Ok(2)); // the first attempt failed with "not leader"
/// # }
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attempt {
    /// The number of the attempt, starting at 1. For `verify`, it is that of the latest attempt.
    pub number: u32,
    /// The resource that must be replaced first.
    pub lost: Lost,
    /// Whether to look up the leader first; see [`Request::lost_leader`].
    pub lost_leader: bool,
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

/// The function that was passed to [`Retry::verify_with`], if any, for an async loop. Use this only
/// as a bound.
///
/// See the [example for `Retry::run_async`](Retry::run_async).
pub trait AsyncVerifier<T, E> {
    #[doc(hidden)]
    type Future: Future<Output = Result<Verification<T>, E>>;
    #[doc(hidden)]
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
    /// The timeout decides whether an attempt starts, and never interrupts one; see
    /// [`attempt_timeout`](Self::attempt_timeout). A zero timeout allows one attempt, and
    /// `Duration::MAX` means no deadline. Finite timeouts are capped at 24.8 days.
    #[must_use]
    pub fn new(timeout: Duration, operation: Operation) -> Self {
        Retry {
            settings: Settings {
                options: Options::new(milliseconds(timeout), operation),
                attempt_timeout_ms: None,
                budget: None,
                cancel_on: None,
                on_retry: None,
            },
            verifier: NoVerifier,
        }
    }
}

impl<'a, V> Retry<'a, V> {
    /// States facts that hold for every attempt, such as [`Facts::UNREPLICATED`].
    #[must_use]
    pub fn facts(mut self, facts: Facts) -> Self {
        self.settings.options.facts |= facts;
        self
    }

    /// Abandons an async attempt or verification that takes longer than this. An abandoned write is
    /// in doubt. By default, an attempt has no limit, and a verification has ten seconds.
    ///
    /// A blocking call cannot be abandoned, so `run` refuses this option. Set a timeout in the
    /// client instead.
    #[must_use]
    pub fn attempt_timeout(mut self, timeout: Duration) -> Self {
        self.settings.attempt_timeout_ms = Some(milliseconds(timeout).max(1));
        self
    }

    /// Sets a function to call before each resend, with the number of attempts so far and the
    /// status of the last one. Use it to log or count retries.
    #[must_use]
    pub fn on_retry(mut self, hook: &'a (dyn Fn(u32, Status) + Sync)) -> Self {
        self.settings.on_retry = Some(hook);
        self
    }

    /// Sets a function that checks whether the request was applied. It returns a
    /// `Result<Verification<T>, E>`, or for an async loop, a future of one.
    ///
    /// The loop calls it if the request is in doubt and cannot be resent, at least once even after
    /// the deadline. For a unique request, it also calls it if the key is rejected, so calling
    /// again with the same key succeeds. See [`Request::report_verification`] for its errors, which
    /// the loop does not return.
    ///
    /// The function in this example is only a stub; [`Verification`] shows a real check.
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
    /// let retry = Retry::new(Duration::from_secs(30), Operation::SINGLE_WRITE);
    /// assert_eq!(retry.verify_with(read_back).run(create), Ok("/jobs/7"));
    /// # }
    /// ```
    #[must_use]
    pub fn verify_with<R, F: FnMut(Attempt) -> R>(mut self, verifier: F) -> Retry<'a, F> {
        self.settings.options.can_verify = true;
        Retry {
            settings: self.settings,
            verifier,
        }
    }

    /// Sets a [`Budget`], which all requests to this server share. There is none by default.
    #[must_use]
    pub fn budget(mut self, budget: &'a Budget) -> Self {
        self.settings.budget = Some(budget);
        self
    }

    /// Sets the shortest and the longest pause before a retry. A server can still ask for a longer
    /// one.
    #[must_use]
    pub fn pause(mut self, range: RangeInclusive<Duration>) -> Self {
        self.settings.options.min_pause_ms = milliseconds(*range.start());
        self.settings.options.max_pause_ms = milliseconds(*range.end()).max(1);
        self
    }

    /// States how long the server remembers the key of a unique request: `Duration::MAX` for a
    /// primary key or a path. The default is two minutes. A write in doubt is resent only during
    /// the first half of the window; see [`Options::dedup_window_ms`].
    #[must_use]
    pub fn dedup_window(mut self, window: Duration) -> Self {
        self.settings.options.dedup_window_ms = milliseconds(window).max(1);
        self
    }

    /// States that this call repeats one that ended in doubt, or was interrupted by a crash. The
    /// request starts in doubt. It must be idempotent or unique, and a key that expires also needs
    /// its [age](Self::key_age).
    #[must_use]
    pub fn resumed(mut self) -> Self {
        self.settings.options.resumed = true;
        self
    }

    /// [Resumes](Self::resumed) a request whose key was first sent this long ago. Nothing is sent
    /// once that age reaches half of the [deduplication window](Self::dedup_window).
    #[must_use]
    pub fn key_age(mut self, age: Duration) -> Self {
        self.settings.options.key_age_ms = milliseconds(age).max(1);
        self
    }

    /// Sets a flag that stops the loop with [`StopReason::Cancelled`].
    ///
    /// The flag is checked before each step and every 100 ms while waiting. It does not interrupt
    /// an attempt.
    #[must_use]
    pub fn cancel_on(mut self, flag: &'a AtomicBool) -> Self {
        self.settings.cancel_on = Some(flag);
        self
    }

    /// Runs one request, and blocks the thread between attempts.
    ///
    /// # Errors
    /// Returns a [`RetryError`], which indicates whether the request may have been applied.
    #[cfg(feature = "std")]
    pub fn run<T, E: ToStatus>(
        mut self,
        mut send: impl FnMut(Attempt) -> Result<T, E>,
    ) -> Result<T, RetryError<E>>
    where
        V: Verifier<T, E>,
    {
        if self.settings.attempt_timeout_ms.is_some() {
            self.settings.options.operation = Operation::from_bits(0); // which is invalid
        }
        let retry = Retry {
            settings: self.settings,
            verifier: |attempt| ready(self.verifier.verify(attempt)),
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
    ///
    /// # Examples
    ///
    /// Insert a row, and look for its ID if the insert is in doubt. If the ID is not found, the
    /// request stays in doubt and is not resent. To allow a resend, make the ID a primary key and
    /// use `Operation::UNIQUE.new_session()`. This example does not need `std`.
    ///
    /// The closures must have the same error type, and `Found` holds the value that `send` would
    /// have returned. They never run at the same time, so a client whose methods take `&mut self`
    /// can be shared through a `RefCell` or an async mutex.
    ///
    /// ```
    /// use core::time::Duration;
    /// use derrno::retry::{Clock, Retry, RetryError, Verification};
    /// use derrno::{Operation, Status};
    /// # #[derive(Default)]
    /// # struct Client(core::cell::RefCell<Vec<u128>>);
    /// # impl Client {
    /// #     async fn insert(&self, id: u128) -> Result<(), Status> {
    /// #         self.0.borrow_mut().push(id);
    /// #         Err(derrno::codes::dqlite::from_failure(10506, "leadership lost"))
    /// #     }
    /// #     async fn contains(&self, id: u128) -> Result<bool, Status> {
    /// #         Ok(self.0.borrow().contains(&id))
    /// #     }
    /// #     fn rows(&self) -> usize { self.0.borrow().len() }
    /// # }
    ///
    /// // This client reconnects after a failed or abandoned call, but never resends.
    /// // To reconnect yourself, see `Attempt`.
    /// async fn order(db: &Client, clock: impl Clock, id: u128) -> Result<(), RetryError<Status>> {
    ///     Retry::new(Duration::from_secs(30), Operation::TRANSACTION.new_session())
    ///         .attempt_timeout(Duration::from_secs(5)) // do not wait forever for a lost reply
    ///         .verify_with(|_| async move {
    ///             let is_stored = db.contains(id).await?;
    ///             Ok(if is_stored { Verification::Found(()) } else { Verification::NotFound })
    ///         })
    ///         .run_async(clock, |_| db.insert(id))
    ///         .await
    /// }
    ///
    /// # #[cfg(feature = "std")] {
    /// # let (db, clock, random_id) = (Client::default(), |_: Duration| async {}, || 7);
    /// # let mut task = core::pin::pin!(async {
    /// // dqlite stores the row, but responds with "leadership lost".
    /// assert_eq!(order(&db, clock, random_id()).await, Ok(()));
    /// assert_eq!(db.rows(), 1);
    /// # });
    /// # let mut context = core::task::Context::from_waker(core::task::Waker::noop());
    /// # while task.as_mut().poll(&mut context).is_pending() {}
    /// # }
    /// ```
    pub async fn run_async<T, E, F>(
        self,
        clock: impl Clock,
        mut send: impl FnMut(Attempt) -> F,
    ) -> Result<T, RetryError<E>>
    where
        E: ToStatus,
        V: AsyncVerifier<T, E>,
        F: Future<Output = Result<T, E>>,
    {
        let limit_ms = self.settings.attempt_timeout_ms;
        let call = |(), mut clock, attempt| {
            let future = send(attempt);
            async move { (within(limit_ms, &mut clock, future).await, (), clock) }
        };
        self.drive(clock, (), call).await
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
        E: ToStatus,
        V: AsyncVerifier<T, E>,
        S: AsyncFnMut(Attempt) -> Result<T, E>,
    {
        let limit_ms = self.settings.attempt_timeout_ms;
        let call = |mut send: S, mut clock, attempt| async move {
            let result = within(limit_ms, &mut clock, send(attempt)).await;
            (result, send, clock)
        };
        self.drive(clock, send, call).await
    }

    /// Implements the retry loop. Each attempt takes ownership of `state` and the clock and returns
    /// them, so that its future can borrow from them. The alternative, an `AsyncFnMut` bound, would
    /// prevent every caller's future from being `Send`.
    async fn drive<T, E, S, C, F>(
        mut self,
        mut clock: C,
        mut state: S,
        mut send: impl FnMut(S, C, Attempt) -> F,
    ) -> Result<T, RetryError<E>>
    where
        E: ToStatus,
        C: Clock,
        F: Future<Output = (Option<Result<T, E>>, S, C)>,
        V: AsyncVerifier<T, E>,
    {
        let settings = &self.settings;
        let mut request = Request::new(&settings.options, clock.now_ms());
        let (mut last_error, mut last_status) = (None, None);
        loop {
            if (settings.cancel_on).is_some_and(|flag| flag.load(Ordering::Relaxed)) {
                request.cancel();
            }
            let earlier_attempts = request.attempts();
            let step = request.poll(clock.now_ms());
            let attempt = Attempt {
                number: request.attempts(),
                lost: request.lost(),
                lost_leader: request.lost_leader(),
            };
            match step {
                Step::Wait(ms) => {
                    let longest = settings.cancel_on.map_or(ms, |_| CANCEL_CHECK_MS);
                    clock.sleep_ms(ms.min(longest)).await;
                }
                Step::Send => {
                    let is_resend = attempt.number > earlier_attempts; // not a continuation
                    let resent_after = last_status.filter(|_| is_resend);
                    if let (Some(hook), Some(status)) = (settings.on_retry, resent_after) {
                        hook(earlier_attempts, status);
                    }
                    let result;
                    (result, state, clock) = send(state, clock, attempt).await;
                    last_error = match result {
                        Some(Ok(value)) => {
                            request.report_success(settings.budget);
                            return Ok(value);
                        }
                        Some(Err(error)) => Some(error),
                        None => None,
                    };
                    let mut failure = last_error.as_ref().map_or(ABANDONED, E::to_failure);
                    if failure.verdict.effect() == Effect::APPLIED {
                        // There is no value to return, so the request must not end as done.
                        failure.verdict = failure.verdict.with_effect(Effect::MAYBE_APPLIED);
                    }
                    let random = clock.random();
                    request.report_failure(&failure, settings.budget, clock.now_ms(), random);
                    last_status = Some(failure.status.with_facts(settings.options.facts));
                }
                Step::Verify => {
                    let limit_ms = settings.attempt_timeout_ms.or(Some(VERIFY_TIMEOUT_MS));
                    let future = self.verifier.verify(attempt);
                    let result = match within(limit_ms, &mut clock, future).await {
                        Some(Ok(Verification::Found(value))) => return Ok(value),
                        Some(Ok(Verification::NotFound)) => Ok(Verification::NotFound),
                        Some(Ok(Verification::RuledOut)) => Ok(Verification::RuledOut),
                        Some(Err(error)) => Err(error.verdict()),
                        None => Err(ABANDONED.verdict),
                    };
                    request.report_verification(result, clock.now_ms(), clock.random());
                }
                Step::Finished(_) => {
                    return Err(RetryError {
                        stop_reason: request.stop_reason().unwrap_or(StopReason::Misuse),
                        doubt: request.doubt(),
                        missing_facts: request.missing_facts(),
                        attempts: request.attempts(),
                        status: last_status,
                        last: last_error.map(LastError),
                    });
                }
            }
        }
    }
}

/// Returns the output of `future`, or `None` if it takes longer than the limit.
async fn within<T>(
    limit_ms: Option<u32>,
    clock: &mut impl Clock,
    future: impl Future<Output = T>,
) -> Option<T> {
    let mut future = pin!(future);
    let mut expiry = pin!(async {
        match limit_ms {
            Some(ms) => clock.sleep_ms(ms).await,
            None => core::future::pending().await,
        }
    });
    poll_fn(|context| match future.as_mut().poll(context) {
        Poll::Ready(output) => Poll::Ready(Some(output)),
        Poll::Pending => expiry.as_mut().poll(context).map(|()| None),
    })
    .await
}

/// Runs a future that blocks instead of yielding, and so completes on the first poll.
#[cfg(feature = "std")]
fn block_on<T>(future: impl Future<Output = T>) -> T {
    use core::task::{Context, Waker};
    let mut future = pin!(future);
    let mut context = Context::from_waker(Waker::noop());
    loop {
        if let Poll::Ready(value) = future.as_mut().poll(&mut context) {
            return value;
        }
    }
}
