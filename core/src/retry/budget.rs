//! The retry budget, which decides when an attempt starts. It never affects whether one is safe.

use crate::health::Health;

/// One token, in the units of [`BudgetState::tokens`].
const TOKEN: u32 = 1 << 10;
/// What a response earns: retries can add a tenth to the load that the server is handling.
const EARNED: u32 = TOKEN / 10;
/// Tokens lose 3/32 of their value in each period of 2^10 ms, so they last about 10 s.
const PERIOD_BITS: u32 = 10;
/// A budget that has not been used for this many periods starts afresh.
const IDLE_PERIODS: u32 = 256;
/// Threads read the clock before they take the lock, so `now` can be this far in the past.
const MAX_SKEW_MS: u32 = 60_000;

const REFUSAL_PAUSE_MS: u32 = 100;
const OVERLOAD_PAUSE_MS: u32 = 800;
/// A server that timed out may have seconds of work queued.
const TIMEOUT_PAUSE_MS: u32 = 6_400;
const MAX_PAUSE_MS: u32 = 30_000;

/// The recent successes and failures of all requests to one server. This is the state inside a
/// `Budget`, without the lock.
///
/// - A first attempt is never delayed.
/// - Each response from a healthy server earns 0.1 token, plus 1 if it answers a retry. Tokens
///   decay over 10 s, and a timeout costs one.
/// - A retry that can pay one token starts within 100 ms.
/// - Any other retry waits for a token or for 50 to 100 % of the server's *pause*, whichever comes
///   first. The pause doubles once per round of failures, up to 30 s, and each response halves it.
///   It is at least 0.1 s after a refusal, 0.8 s after overload, and 6.4 s after a timeout.
/// - A failure that finds the pause at zero is retried without a token: within 100 ms, or after a
///   timeout, before the deadline. A refusal is also retried before the deadline if that is more
///   than 5 s away.
/// - A budget that has not been used for about four minutes starts afresh.
///
/// An all-zero value is the initial state, and every bit pattern is valid. All requests that share
/// a state must use the same clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(C)]
pub struct BudgetState {
    tokens: u32,
    /// The start of the period up to which the tokens have decayed.
    updated_at: u32,
    pause_ms: u16,
    /// Incremented when the pause doubles. Attempts that started earlier belong to the same round
    /// of failures, and do not double it again.
    pub(super) round: u16,
}

impl BudgetState {
    /// Creates a budget with no history.
    #[must_use]
    pub const fn new() -> BudgetState {
        BudgetState {
            tokens: 0,
            updated_at: 0,
            pause_ms: 0,
            round: 0,
        }
    }

    /// Takes one token, and returns whether there was one.
    pub(super) fn try_pay(&mut self, now: u32) -> bool {
        self.decay(now);
        let can_pay = self.tokens >= TOKEN;
        if can_pay {
            self.tokens -= TOKEN;
        }
        can_pay
    }

    /// Records a response from a healthy server, which may be an error such as "not found".
    pub(super) fn on_response(&mut self, was_retry: bool, now: u32) {
        self.decay(now);
        let refund = if was_retry { TOKEN } else { 0 };
        self.tokens = self.tokens.saturating_add(EARNED + refund);
        self.pause_ms /= 2;
    }

    /// Records "not the leader", which shows that the server is up but earns nothing.
    pub(super) fn on_redirect(&mut self) {
        self.pause_ms /= 2;
    }

    /// Returns whether earlier failures have been forgotten.
    pub(super) fn is_calm(&mut self, now: u32) -> bool {
        self.decay(now);
        self.pause_ms == 0
    }

    /// Records a failure, and returns the pause for a retry without a token. `round` is the round
    /// in which the attempt started, or `None` if the attempt paid a token.
    pub(super) fn on_failure(&mut self, health: Health, round: Option<u16>, now: u32) -> u32 {
        self.decay(now);
        let mut pause = u32::from(self.pause_ms);
        if round == Some(self.round) {
            pause *= 2;
            self.round = self.round.wrapping_add(1);
        }
        let shortest = match health {
            Health::TimedOut => {
                self.tokens = self.tokens.saturating_sub(TOKEN);
                TIMEOUT_PAUSE_MS
            }
            Health::Overloaded => OVERLOAD_PAUSE_MS,
            _ => REFUSAL_PAUSE_MS,
        };
        pause = pause.max(shortest).min(MAX_PAUSE_MS);
        self.pause_ms = pause as u16;
        pause
    }

    fn decay(&mut self, now: u32) {
        let elapsed = now.wrapping_sub(self.updated_at);
        if elapsed > u32::MAX - MAX_SKEW_MS {
            return;
        }
        let periods = elapsed >> PERIOD_BITS;
        self.updated_at = self.updated_at.wrapping_add(periods << PERIOD_BITS);
        if periods >= IDLE_PERIODS {
            (self.tokens, self.pause_ms) = (0, 0);
            return;
        }
        for _ in 0..periods {
            self.tokens -= (self.tokens >> 5) * 3;
        }
    }
}

const _: () = assert!(size_of::<BudgetState>() == 12 && align_of::<BudgetState>() == 4);
