//! The time source and random number generator used by the retry loop.

/// Provides the current time, a sleep function and random numbers to
/// [`Retry::run_async`](super::Retry::run_async).
///
/// With `std`, any sleep function such as `tokio::time::sleep` can be used as a clock, with the
/// time taken from `std::time::Instant`. On a device, use `DelayClock`. Implement the trait
/// yourself for simulated time, including tokio's paused clock.
pub trait Clock {
    /// Returns a monotonic time in milliseconds. It may wrap at 2^32.
    fn now_ms(&mut self) -> u32;

    /// Sleeps for `ms` milliseconds; `ms` is at least 1. Implementations must round the duration up
    /// to a timer tick, never down to zero.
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
