//! The time source and random number generator used by the retry loop.

/// Provides the current time, a sleep function and random numbers to
/// [`Retry::run_async`](super::Retry::run_async).
///
/// With `std`, any sleep function such as `tokio::time::sleep` can be used as a clock, with the
/// time taken from `std::time::Instant`. On a device, use `DelayClock`. Implement the trait
/// yourself for simulated time, including tokio's paused clock.
///
/// # Examples
///
/// This is a clock for bare metal, where the loop needs the `embedded-hal-async` feature. A program
/// that has no executor can [drive a `Request`](super#without-the-loop) instead.
///
/// ```
/// use core::{future::poll_fn, task::Poll, time::Duration};
/// use derrno::Operation;
/// use derrno::codes::dqlite;
/// use derrno::retry::{Clock, Retry, StopReason};
/// # mod board {
/// #     use core::sync::atomic::{AtomicU32, Ordering::Relaxed};
/// #     static TICKS: AtomicU32 = AtomicU32::new(u32::MAX - 100);
/// #     pub fn uptime_ms() -> u32 { TICKS.fetch_add(1, Relaxed) }
/// #     pub fn random() -> u32 { uptime_ms().wrapping_mul(0x2c92_77b5) }
/// # }
///
/// struct BoardClock;
///
/// impl Clock for BoardClock {
///     fn now_ms(&mut self) -> u32 {
///         board::uptime_ms()
///     }
///
///     async fn sleep_ms(&mut self, ms: u32) {
///         // If your executor has a timer, await that instead, so that the CPU can sleep.
///         let start = board::uptime_ms();
///         poll_fn(|context| {
///             if board::uptime_ms().wrapping_sub(start) > ms {
///                 return Poll::Ready(());
///             }
///             context.waker().wake_by_ref();
///             Poll::Pending
///         })
///         .await
///     }
///
///     fn random(&mut self) -> u32 {
///         board::random()
///     }
/// }
///
/// # let mut task = core::pin::pin!(async {
/// let read = |_| async { Err::<(), _>(dqlite::from_failure(5, "database is locked")) };
/// let retry = Retry::new(Duration::from_secs(2), Operation::READ);
/// let error = retry.run_async(BoardClock, read).await.unwrap_err();
/// assert_eq!(error.stop_reason, StopReason::Deadline);
/// assert!(error.attempts > 1);
/// # });
/// # let mut context = core::task::Context::from_waker(core::task::Waker::noop());
/// # while task.as_mut().poll(&mut context).is_pending() {}
/// ```
///
/// [`Retry::run_async`](super::Retry::run_async) shows how to retry and verify a write with any
/// clock.
pub trait Clock {
    /// Returns a monotonic time in milliseconds. It may wrap at 2^32.
    fn now_ms(&mut self) -> u32;

    /// Sleeps for `ms` milliseconds; `ms` is at least 1. Implementations must round the duration up
    /// to a timer tick, never down to zero.
    ///
    /// The future must yield while it waits, because the loop also uses it as the [time
    /// limit](super::Retry::attempt_timeout) of a verification or an attempt. If it blocks, or
    /// skips ahead in simulated time, such a call is abandoned as soon as it has to wait.
    fn sleep_ms(&mut self, ms: u32) -> impl Future<Output = ()>;

    /// Returns a random number for jitter. It is only called after a failure.
    fn random(&mut self) -> u32;
}

#[cfg(feature = "std")]
impl<F: FnMut(core::time::Duration) -> S, S: Future<Output = ()>> Clock for F {
    fn now_ms(&mut self) -> u32 {
        static START: std::sync::OnceLock<std::time::Instant> = std::sync::OnceLock::new();
        START
            .get_or_init(std::time::Instant::now)
            .elapsed()
            .as_millis() as u32
    }

    fn sleep_ms(&mut self, ms: u32) -> impl Future<Output = ()> {
        self(core::time::Duration::from_millis(ms.into()))
    }

    fn random(&mut self) -> u32 {
        use std::hash::{BuildHasher as _, RandomState};
        // Forked processes inherit the hasher's keys, so the time is mixed in.
        RandomState::new().hash_one(std::time::Instant::now()) as u32
    }
}

/// A [`Clock`] for a device, built from an `embedded-hal-async` delay and a function that returns
/// the uptime.
///
/// With embassy: `DelayClock::new(Delay, || Instant::now().as_millis(), serial_number)`.
///
/// # Examples
///
/// ```
/// use core::time::Duration;
/// use derrno::Operation;
/// use derrno::retry::{DelayClock, Retry};
/// # struct Delay;
/// # impl embedded_hal_async::delay::DelayNs for Delay { async fn delay_ns(&mut self, _: u32) {} }
/// # struct Sensor(bool);
/// # impl Sensor {
/// #     async fn read(&mut self) -> Result<i8, derrno::Status> {
/// #         core::mem::replace(&mut self.0, true).then_some(21).ok_or(derrno::no_response())
/// #     }
/// # }
/// # let (mut sensor, serial_number, mut now) = (Sensor(false), 7, 0);
/// # let uptime_ms = || { now += 1; now };
///
/// # let mut task = core::pin::pin!(async {
/// let clock = DelayClock::new(Delay, uptime_ms, serial_number);
/// let retry = Retry::new(Duration::from_secs(2), Operation::READ);
///
/// // This sensor responds only to the second attempt.
/// let celsius = retry.run_async_mut(clock, async |_| sensor.read().await).await;
/// assert_eq!(celsius, Ok(21));
/// # });
/// # let mut context = core::task::Context::from_waker(core::task::Waker::noop());
/// # while task.as_mut().poll(&mut context).is_pending() {}
/// ```
#[cfg(feature = "embedded-hal-async")]
#[derive(Clone, Debug)]
pub struct DelayClock<D, N> {
    delay: D,
    uptime_ms: N,
    state: u32,
}

#[cfg(feature = "embedded-hal-async")]
impl<D: embedded_hal_async::delay::DelayNs, N: FnMut() -> u64> DelayClock<D, N> {
    /// Creates a clock. `uptime_ms` must return milliseconds, not ticks.
    ///
    /// `seed` should differ between devices, so that a fleet does not retry in lockstep. A serial
    /// number is sufficient.
    pub const fn new(delay: D, uptime_ms: N, seed: u32) -> Self {
        DelayClock {
            delay,
            uptime_ms,
            state: seed,
        }
    }
}

#[cfg(feature = "embedded-hal-async")]
impl<D: embedded_hal_async::delay::DelayNs, N: FnMut() -> u64> Clock for DelayClock<D, N> {
    fn now_ms(&mut self) -> u32 {
        (self.uptime_ms)() as u32
    }

    fn sleep_ms(&mut self, ms: u32) -> impl Future<Output = ()> {
        self.delay.delay_ms(ms)
    }

    fn random(&mut self) -> u32 {
        // A linear congruential step. The time is mixed in so that requests with the same seed
        // draw different numbers. The low bits never depend on the high bits, hence the final xor.
        self.state = self
            .state
            .wrapping_mul(0x2c92_77b5)
            .wrapping_add(self.now_ms())
            .wrapping_add(0xac56_4b05);
        self.state ^ self.state >> 16
    }
}
