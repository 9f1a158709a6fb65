//! The optional retry budget. It can forbid a retry, but never makes one safe.

use core::sync::atomic::{AtomicU32, Ordering::Relaxed};

/// One token, in units of what a success earns.
const TOKEN: u32 = 10;
const CAPACITY: u32 = 10 * TOKEN;

/// Stops retries while a server fails more than about one request in ten, so that a crowd of
/// clients cannot keep it overloaded. Create one per server, and share it between all requests.
///
/// This is gRPC's retry throttle (proposal A6). A budget holds 10 tokens and starts full. Each
/// retryable failure takes one, and each success returns a tenth. Retries are allowed only while
/// more than 5 remain. Conflicts and lock waits say nothing about load, so they are exempt.
///
/// A request that is denied a retry stops with [`StopReason::Budget`](super::StopReason::Budget),
/// and is still verified. First attempts are never denied. **A budget makes requests give up during
/// an outage**, so use one only if the server has many clients and can be overloaded.
///
/// # Examples
///
/// ```
/// # #[cfg(feature = "std")] {
/// use std::time::Duration;
/// use derrno::Operation;
/// use derrno::codes::zookeeper;
/// use derrno::retry::{Budget, Retry, StopReason};
///
/// static BUDGET: Budget = Budget::new();
/// let retry = Retry::new(Duration::from_secs(30), Operation::READ).budget(&BUDGET);
/// # let retry = retry.pause(Duration::ZERO..=Duration::ZERO);
/// let read = |_| Err::<(), _>(zookeeper::from_client(-127, 0)); // THROTTLEDOP
///
/// let error = retry.run(read).unwrap_err();
/// assert_eq!((error.stop_reason, error.attempts), (StopReason::Budget, 5));
///
/// // Until the server recovers, each request gets only one attempt.
/// assert_eq!(retry.run(read).unwrap_err().attempts, 1);
/// # }
/// ```
#[derive(Debug, Default)]
#[repr(transparent)]
pub struct Budget {
    /// Counting down from full lets C use a zeroed budget.
    spent: AtomicU32,
}

impl Budget {
    /// Creates a full budget.
    #[must_use]
    pub const fn new() -> Budget {
        Budget {
            spent: AtomicU32::new(0),
        }
    }

    pub(super) fn record_success(&self) {
        self.update(|spent| spent.saturating_sub(1));
    }

    /// Records a retryable failure, and returns whether it may be retried.
    pub(super) fn record_failure(&self) -> bool {
        self.update(|spent| spent.min(CAPACITY - TOKEN) + TOKEN) < CAPACITY / 2
    }

    /// Applies `change`, and returns the new value.
    fn update(&self, change: fn(u32) -> u32) -> u32 {
        loop {
            let old = self.spent.load(Relaxed);
            let new = change(old);
            // Successes on a full budget write nothing, so threads do not contend for it.
            if new == old || self.replace(old, new) {
                return new;
            }
        }
    }

    #[cfg(target_has_atomic = "32")]
    fn replace(&self, old: u32, new: u32) -> bool {
        (self.spent.compare_exchange(old, new, Relaxed, Relaxed)).is_ok()
    }

    /// Without compare-and-swap, a task switch can lose an update, which a budget tolerates.
    #[cfg(not(target_has_atomic = "32"))]
    fn replace(&self, _: u32, new: u32) -> bool {
        self.spent.store(new, Relaxed);
        true
    }
}
