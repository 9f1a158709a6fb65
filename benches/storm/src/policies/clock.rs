//! Simulated time for crates that use tokio's clock.

use std::cell::RefCell;
use std::pin::pin;
use std::task::{Context, Waker};
use std::time::Duration;

use tokio::runtime::{Builder, Runtime};
use tokio::time::{Instant, advance, pause};

struct Clock {
    runtime: Runtime,
    zero: Instant,
}

thread_local! {
    /// tokio's clock cannot run backwards, so each new scenario resets `zero` instead.
    static CLOCK: RefCell<Option<Clock>> = const { RefCell::new(None) };
}

/// Calls `what` with tokio's clock set to `now`.
pub(super) fn at<T>(now: Duration, what: impl FnOnce() -> T) -> T {
    CLOCK.with_borrow_mut(|clock| {
        let clock = clock.get_or_insert_with(|| {
            let runtime = Builder::new_current_thread()
                .enable_time()
                .build()
                .expect("failed to build the tokio runtime");
            let guard = runtime.enter();
            pause();
            let zero = Instant::now();
            drop(guard);
            Clock { runtime, zero }
        });
        let _entered = clock.runtime.enter();
        let shown = Instant::now().saturating_duration_since(clock.zero);
        match now.checked_sub(shown) {
            Some(ahead) if !ahead.is_zero() => {
                // The first poll advances the clock. The rest of the future only yields to other
                // tasks.
                let _ = pin!(advance(ahead)).poll(&mut Context::from_waker(Waker::noop()));
            }
            Some(_) => {}
            None => clock.zero = Instant::now() - now,
        }
        what()
    })
}
