//! A throttle that threads or tasks can share.

use super::ThrottleState;

/// Coordinates the requests to one server, so that they back off together. Create one per server.
///
/// Without a throttle, each request backs off on its own, and thousands of such requests can keep a
/// server from recovering. [`ThrottleState`] describes the algorithm.
///
/// The lock is a `std::sync::Mutex`, or a critical section without `std`. The lock is held for one
/// step of the state machine, and never while sleeping, sending or running a callback.
#[derive(Debug)]
pub struct Throttle {
    #[cfg(feature = "std")]
    state: std::sync::Mutex<ThrottleState>,
    #[cfg(not(feature = "std"))]
    state: critical_section::Mutex<core::cell::Cell<ThrottleState>>,
}

impl Throttle {
    /// Creates a throttle with no failure history.
    #[must_use]
    pub const fn new() -> Throttle {
        Throttle {
            #[cfg(feature = "std")]
            state: std::sync::Mutex::new(ThrottleState::new()),
            #[cfg(not(feature = "std"))]
            state: critical_section::Mutex::new(core::cell::Cell::new(ThrottleState::new())),
        }
    }

    #[cfg(feature = "std")]
    pub(super) fn with<R>(&self, step: impl FnOnce(&mut ThrottleState) -> R) -> R {
        // Every state is valid, so lock poisoning can be ignored.
        step(
            &mut self
                .state
                .lock()
                .unwrap_or_else(std::sync::PoisonError::into_inner),
        )
    }

    #[cfg(not(feature = "std"))]
    pub(super) fn with<R>(&self, step: impl FnOnce(&mut ThrottleState) -> R) -> R {
        critical_section::with(|token| {
            let cell = self.state.borrow(token);
            let mut state = cell.get();
            let result = step(&mut state);
            cell.set(state);
            result
        })
    }
}

impl Default for Throttle {
    fn default() -> Throttle {
        Throttle::new()
    }
}
