//! The backoff state that is shared by all requests to one server.

use super::{jitter, until};
use crate::health::Health;

/// The shortest and longest pause at each backoff level, in milliseconds.
///
/// The last two levels distribute the retries of a fleet of clients evenly over 30 s, and then
/// preserve that distribution. Their pauses are 100 ms shorter than 30 s to leave time for the
/// request to reach the server.
const BACKOFF: [(u16, u16); 13] = [
    (0, 25),
    (0, 50),
    (0, 100),
    (0, 200),
    (0, 400),
    (0, 800),
    (0, 1_600),
    (0, 3_200),
    (3_200, 6_400),
    (6_400, 12_800),
    (12_800, 25_600),
    (0, 29_900),
    (29_900, 29_900),
];
const MAX_PAUSE_MS: u32 = 29_900;
/// The minimum backoff level after [`Health::Overloaded`].
const OVERLOADED_LEVEL: u8 = 5;
/// The minimum backoff level after [`Health::NoLeader`].
const NO_LEADER_LEVEL: u8 = 6;
/// The minimum backoff level after a [`Health::TimedOut`] that took more than 200 ms.
const TIMED_OUT_LEVEL: u8 = 8;
/// The level that distributes a fleet's retries over 30 s.
const FLEET_LEVEL: u8 = 11;

/// The number of window units that one attempt occupies. A healthy response widens the window by
/// one unit.
const SLOT: u32 = 32;
/// If the window grows beyond this size, the limit on attempts in flight is lifted.
const MAX_WINDOW: u32 = 1_000 * SLOT;
/// The limit is also lifted when the throttle has not been used for this long.
const IDLE_MS: u32 = 60_000;
/// Attempts in flight are counted in buckets by start time, with one bucket per 2^10 ms period.
const PERIOD_BITS: u32 = 10;
/// The longest time that a new request is held back if nothing fails in the meantime.
pub(super) const MAX_HOLD_MS: u32 = 800;
/// A server is considered recovered if it is responding and has not failed for this long.
const RECOVERY_MS: u32 = 5_000;

/// How long after the last success an outage may still be due to a failover.
pub(super) const FAILOVER_MS: u32 = 10_000;
/// A client is considered busy if its successes are at most this far apart.
const BUSY_INTERVAL_MS: u32 = 500;
/// The lower bound for the maximum pause during a failover.
const MIN_PROBE_MS: u32 = 100;
/// The longest interval between successes that is recorded. This is also the initial estimate.
const MAX_INTERVAL_MS: u32 = 8_000;

/// A request that is held back polls again within this time, plus jitter, because other requests
/// may have succeeded in the meantime.
const RECHECK_MS: u32 = 500;
const RECHECK_JITTER_MS: u32 = 100;

/// A client's backoff state for one server. This is the state inside a `Throttle`, without the
/// lock.
///
/// While the server is healthy, every request is sent immediately. After a failure, the throttle
/// limits the number of attempts in flight (the *window*, as in TCP) and can suspend retries for a
/// while (the *pause*).
///
/// - A failure halves the window. Once the window is down to one attempt, each failure starts a
///   pause: up to 25 ms at first, doubling up to a maximum of 30 s. The first pause is longer for
///   some failures: up to 0.8 s for overload, up to 1.6 s for a missing leader, and up to 16 times
///   the duration of the attempt (at most 6.4 s) for a timeout.
/// - If the client was completing at least two requests per second successfully, then for 10 s
///   after the last success the pause is capped at the average interval between successes, or 100
///   ms if that is longer. A busy client thus notices the end of a failover quickly, and the
///   combined probe rate of many clients stays close to the server's previous load. After a
///   timeout, the cap applies only if the client had at least ten successes per second. The cap
///   never applies after an overload response.
/// - A healthy response widens the window by 1/32 of an attempt and halves the pause.
///
/// A throttle cannot block a healthy server, even if attempts are nested or their results are never
/// reported:
///
/// - A new request is held back for at most 0.8 s, unless another attempt fails in that time.
/// - Outside a pause, if no result arrives for 0.8 s, one waiting request is allowed to start even
///   if the window is full.
/// - An attempt is no longer counted as in flight after 2 to 3 s.
/// - Once the server is responding and has not failed for 5 s, the window limit is lifted if it
///   delays a request by 0.8 s.
///
/// An all-zero value is the initial state, and every bit pattern is valid. All requests that share
/// a state must use the same clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(C)]
pub struct ThrottleState {
    /// The end of the pause. Only meaningful while `level` is not 0.
    paused_until: u32,
    /// When `in_flight` was last brought up to date.
    updated_at: u32,
    last_success_at: u32,
    last_failure_at: u32,
    /// When the server last responded or failed, or when a backlogged request last started even
    /// though the window was full.
    last_progress_at: u32,
    /// Attempts in flight that started in the period of `updated_at`, and in each of the two
    /// periods before it.
    in_flight: [u16; 3],
    /// The limit on attempts in flight, in units of 1/[`SLOT`]; 0 means no limit.
    window: u16,
    /// The moving average of the time between successes; 0 before the first success.
    interval_ms: u16,
    /// The source of jitter for requests that are held back. Each failure reseeds it.
    sequence: u16,
    /// The index in [`BACKOFF`] of the next pause.
    level: u8,
    /// Incremented when a failure shrinks the window. Attempts that started earlier failed in the
    /// same incident, and do not shrink it again.
    epoch: u8,
    /// 1 if the latest response was healthy.
    responding: u8,
    reserved: u8,
}

/// A request for a slot in which to start an attempt.
pub(super) struct SlotRequest {
    /// Whether this is the request's first attempt.
    pub(super) first: bool,
    /// How long the request has been delayed so far.
    pub(super) waited_ms: u32,
    /// The maximum delay if no other attempt fails: [`MAX_HOLD_MS`], or less for a short timeout.
    pub(super) max_hold_ms: u32,
}

/// A failed attempt that indicates an unhealthy server.
pub(super) struct Incident {
    pub(super) health: Health,
    /// The throttle's epoch when the attempt started.
    pub(super) epoch: u8,
    pub(super) duration_ms: u32,
    /// The request's own upper limit on the pause.
    pub(super) max_pause_ms: u32,
}

impl ThrottleState {
    /// Creates the initial state, with no failure history.
    #[must_use]
    pub const fn new() -> ThrottleState {
        ThrottleState {
            paused_until: 0,
            updated_at: 0,
            last_success_at: 0,
            last_failure_at: 0,
            last_progress_at: 0,
            in_flight: [0; 3],
            window: 0,
            interval_ms: 0,
            sequence: 0,
            level: 0,
            epoch: 0,
            responding: 0,
            reserved: 0,
        }
    }

    /// Returns the remaining time of the current pause in milliseconds, or 0 if there is none.
    #[must_use]
    pub const fn pause_ms(&self, now: u32) -> u32 {
        let left = self.paused_until.wrapping_sub(now);
        if self.level == 0 || left > MAX_PAUSE_MS {
            0
        } else {
            left
        }
    }

    pub(super) const fn epoch(&self) -> u8 {
        self.epoch
    }

    /// Tries to acquire a slot. Returns 0 on success, and otherwise the number of milliseconds to
    /// wait before trying again.
    pub(super) fn acquire(&mut self, request: &SlotRequest, now: u32) -> u32 {
        self.expire(now);
        let (pause, in_flight) = (self.pause_ms(now), self.count_in_flight());
        let has_room = self.window == 0 || in_flight < u32::from(self.window) / SLOT;
        let is_probe = request.first && in_flight == 0;
        if !(pause == 0 && has_room || is_probe) {
            let hold = self.override_window(request, now);
            if hold > 0 {
                self.sequence = self.sequence.wrapping_add(1);
                // The longest pauses end exactly on time, so that a fleet's retries stay evenly
                // spaced.
                let exact = pause > 0 && self.level > FLEET_LEVEL;
                let range = RECHECK_JITTER_MS.min(request.max_hold_ms / 4); // less for a short timeout
                let extra = if exact {
                    0
                } else {
                    1 + jitter(self.sequence.into(), range)
                };
                return hold.min(pause.min(RECHECK_MS) + extra);
            }
        }
        if let Some(count) = self.counter(now) {
            *count = count.saturating_add(1);
        }
        0
    }

    /// Returns 0 if a request may start even though the window is full. Otherwise returns the
    /// maximum remaining delay.
    ///
    /// This prevents a deadlock, because the slots may be held by abandoned attempts or by attempts
    /// that are waiting for this request.
    fn override_window(&mut self, request: &SlotRequest, now: u32) -> u32 {
        let since_failure = now.wrapping_sub(self.last_failure_at);
        let hold = request.max_hold_ms.saturating_sub(request.waited_ms);
        // A backlog is not released all at once, because the burst would overload a server that is
        // just recovering.
        let is_backlog =
            !request.first || since_failure < request.waited_ms && request.max_hold_ms > 0;
        if is_backlog && self.pause_ms(now) > 0 {
            return u32::MAX;
        }
        if hold > 0 {
            return hold;
        }
        if self.responding != 0 && since_failure >= RECOVERY_MS {
            self.window = 0;
        } else if is_backlog {
            if now.wrapping_sub(self.last_progress_at) < MAX_HOLD_MS {
                return u32::MAX;
            }
            self.last_progress_at = now;
        }
        0
    }

    /// Frees the slot of an attempt that started at `started_at`, unless the slot has expired.
    pub(super) fn release(&mut self, started_at: u32) {
        if let Some(count) = self.counter(started_at) {
            *count = count.saturating_sub(1);
        }
    }

    /// Records a healthy response, which may be an error such as "not found".
    pub(super) fn on_healthy(&mut self, now: u32) {
        if self.window != 0 {
            self.set_window(u32::from(self.window) + 1);
        }
        (self.responding, self.last_progress_at) = (1, now);
        self.paused_until = now.wrapping_add(self.pause_ms(now) / 2);
        self.level = self.level.saturating_sub(1);
    }

    /// Records a success. Call this in addition to [`on_healthy`](Self::on_healthy).
    pub(super) fn on_success(&mut self, now: u32) {
        let interval = until(now, self.last_success_at).clamp(1, MAX_INTERVAL_MS);
        let average = if self.interval_ms == 0 {
            MAX_INTERVAL_MS
        } else {
            (3 * u32::from(self.interval_ms) + interval) / 4
        };
        self.interval_ms = average as u16;
        self.last_success_at = now;
    }

    /// Records a failure: halves the window, and starts a pause if only one slot is left.
    pub(super) fn on_failure(&mut self, incident: &Incident, now: u32, random: u32) {
        self.expire(now);
        (self.last_failure_at, self.responding, self.sequence) = (now, 0, random as u16);
        self.last_progress_at = now;
        if incident.epoch != self.epoch {
            return;
        }
        self.epoch = self.epoch.wrapping_add(1);
        let before = if self.window == 0 {
            (self.count_in_flight() + 1) * SLOT
        } else {
            self.window.into()
        };
        self.set_window((before / 2).clamp(SLOT, MAX_WINDOW));
        if u32::from(self.window) >= 2 * SLOT {
            return;
        }

        let level = usize::from(self.level.max(incident.lowest_level())).min(BACKOFF.len() - 1);
        let (shortest, longest) = BACKOFF[level];
        let limit = incident
            .max_pause_ms
            .min(self.failover_limit(incident.health, now));
        let (shortest, longest) = if limit < longest.into() {
            // A shortened pause restarts the backoff, which would otherwise reach 30 s within a few
            // probes.
            self.level = 1;
            (limit.div_ceil(4), limit)
        } else {
            self.level = level as u8 + 1;
            (shortest.into(), longest.into())
        };
        self.paused_until = now.wrapping_add(shortest + jitter(random, longest - shortest + 1));
    }

    /// Returns the longest pause while the outage may be due to a failover, or `u32::MAX` if there
    /// is no limit.
    fn failover_limit(&self, health: Health, now: u32) -> u32 {
        // Probing a server that is timing out adds to its queue. The extra load is negligible only
        // if the client's normal request rate is far higher than its probe rate.
        let busy_interval = if health == Health::TimedOut {
            MIN_PROBE_MS
        } else {
            BUSY_INTERVAL_MS
        };
        let interval = u32::from(self.interval_ms);
        let was_busy = (1..=busy_interval).contains(&interval)
            && now.wrapping_sub(self.last_success_at) < FAILOVER_MS;
        if was_busy && health != Health::Overloaded {
            interval.max(MIN_PROBE_MS)
        } else {
            u32::MAX
        }
    }

    fn set_window(&mut self, window: u32) {
        self.window = if window > MAX_WINDOW {
            0
        } else {
            window as u16
        };
    }

    fn count_in_flight(&self) -> u32 {
        let [a, b, c] = self.in_flight;
        u32::from(a) + u32::from(b) + u32::from(c)
    }

    /// Returns the counter for attempts that started at `time`, or `None` if they have expired.
    fn counter(&mut self, time: u32) -> Option<&mut u16> {
        self.in_flight
            .get_mut(periods_between(time, self.updated_at) as usize)
    }

    /// Expires attempts that started three or more periods ago, and resets the window if the
    /// throttle has been idle.
    fn expire(&mut self, now: u32) {
        // Threads read the clock before they take the lock, so `now` can be slightly in the past.
        if self.counter(now).is_some() {
            return;
        }
        let [newest, older, _] = self.in_flight;
        self.in_flight = match periods_between(self.updated_at, now) {
            1 => [0, newest, older],
            2 => [0, 0, newest],
            _ => [0; 3],
        };
        if until(now, self.updated_at) > IDLE_MS {
            self.window = 0;
        }
        self.updated_at = now;
    }
}

impl Incident {
    fn lowest_level(&self) -> u8 {
        match self.health {
            Health::Overloaded => OVERLOADED_LEVEL,
            Health::NoLeader => NO_LEADER_LEVEL,
            // A server that was silent for a second may have seconds of work queued. A bus that
            // timed out after 10 ms does not.
            Health::TimedOut => {
                let too_short =
                    |(_, longest): &&(u16, u16)| u32::from(*longest) / 16 < self.duration_ms;
                TIMED_OUT_LEVEL.min(BACKOFF.iter().take_while(too_short).count() as u8)
            }
            Health::Healthy | Health::NoSignal | Health::Unreachable => 0,
        }
    }
}

/// Returns how many period boundaries lie between two times. The result is huge if `to` is in an
/// earlier period.
const fn periods_between(from: u32, to: u32) -> u32 {
    (to >> PERIOD_BITS).wrapping_sub(from >> PERIOD_BITS) & (u32::MAX >> PERIOD_BITS)
}

const _: () = assert!(size_of::<ThrottleState>() == 36 && align_of::<ThrottleState>() == 4);
