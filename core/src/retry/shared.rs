//! A budget that threads or tasks can share.

use super::budget::BudgetState;

/// Tracks the recent successes and failures of all requests to one server. Create one per server.
///
/// Requests that share a budget retry quickly while the server is answering most requests, and back
/// off together when it is not. Without one, each request backs off on its own after its first
/// retry. [`BudgetState`] describes the algorithm.
///
/// The lock is a `std::sync::Mutex`, or a critical section without `std`. The lock is held for one
/// step of the state machine, and never while sleeping, sending or running a callback.
#[derive(Debug)]
pub struct Budget {
    #[cfg(feature = "std")]
    state: std::sync::Mutex<BudgetState>,
    #[cfg(not(feature = "std"))]
    state: critical_section::Mutex<core::cell::Cell<BudgetState>>,
}

impl Budget {
    /// Creates a budget with no history.
    #[must_use]
    pub const fn new() -> Budget {
        Budget {
            #[cfg(feature = "std")]
            state: std::sync::Mutex::new(BudgetState::new()),
            #[cfg(not(feature = "std"))]
            state: critical_section::Mutex::new(core::cell::Cell::new(BudgetState::new())),
        }
    }

    #[cfg(feature = "std")]
    pub(super) fn with<R>(&self, step: impl FnOnce(&mut BudgetState) -> R) -> R {
        // Every state is valid, so lock poisoning can be ignored.
        step(
            &mut self
                .state
                .lock()
                .unwrap_or_else(std::sync::PoisonError::into_inner),
        )
    }

    #[cfg(not(feature = "std"))]
    pub(super) fn with<R>(&self, step: impl FnOnce(&mut BudgetState) -> R) -> R {
        critical_section::with(|token| {
            let cell = self.state.borrow(token);
            let mut state = cell.get();
            let result = step(&mut state);
            cell.set(state);
            result
        })
    }
}

impl Default for Budget {
    fn default() -> Budget {
        Budget::new()
    }
}
