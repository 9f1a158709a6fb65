//! A server with one FIFO queue and a schedule of faults. It processes every request that it has
//! queued, even if the client has timed out.

use std::collections::VecDeque;

use derrno::Kind;
use fastrand::Rng;

use crate::policy::{MS, Time};

const ROUND_TRIP: Time = MS;
/// Work is measured in microseconds multiplied by the speed in percent.
const FULL_SPEED: u64 = 100;

/// A temporary fault. The numbers are percentages.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The server refuses this share of the requests, at no cost to itself.
    Down(u64),
    /// The server runs at this speed.
    Slow(u64),
    /// The server rejects every request with this error, after the work that it has queued.
    Election(Kind),
    /// The server processes every request, but some responses are "not found" or "unavailable".
    Errors { missing: u64, broken: u64 },
}

pub(crate) const FROZEN: Fault = Fault::Slow(0);

#[derive(Clone, Copy)]
pub(crate) struct Phase {
    pub(crate) from: Time,
    pub(crate) to: Time,
    pub(crate) fault: Fault,
}

pub(crate) struct Server {
    /// The faults that have not ended, in order.
    phases: VecDeque<Phase>,
    /// The time needed to serve one request.
    service: Time,
    /// The cost of a rejection, as a percentage of that of serving a request.
    rejection: u64,
    capacity: usize,
    /// When each queued request completes.
    queue: VecDeque<Time>,
    /// When all the work accepted so far completes.
    busy_until: Time,
}

impl Server {
    /// `queue` is the time needed to drain a full queue.
    pub(crate) fn new(service: Time, queue: Time, rejection: u64, phases: &[Phase]) -> Server {
        Server {
            phases: phases.iter().copied().collect(),
            service,
            rejection,
            capacity: queue.div_ceil(service) as usize,
            queue: VecDeque::new(),
            busy_until: 0,
        }
    }

    /// Returns the response to a request, and when it arrives. `now` must not decrease.
    pub(crate) fn respond(&mut self, now: Time, rng: &mut Rng) -> (Time, Kind) {
        while self.phases.pop_front_if(|phase| phase.to <= now).is_some() {}
        while self.queue.pop_front_if(|end| *end <= now).is_some() {}
        let phase = self.phases.front().filter(|phase| phase.from <= now);
        let is_full = self.queue.len() >= self.capacity;
        let kind = match phase.map(|phase| phase.fault) {
            Some(Fault::Down(share)) if rng.u64(..100) < share => {
                return (now + ROUND_TRIP, Kind::UNAVAILABLE);
            }
            Some(Fault::Election(kind)) => return (self.reject(now) + ROUND_TRIP, kind),
            Some(FROZEN) if is_full => return (Time::MAX, Kind::TIMEOUT),
            _ if is_full => {
                self.reject(now);
                return (now + ROUND_TRIP, Kind::THROTTLED);
            }
            Some(Fault::Errors { missing, broken }) => match rng.u64(..100) {
                roll if roll < missing => Kind::NOT_FOUND,
                roll if roll < missing + broken => Kind::UNAVAILABLE,
                _ => Kind::OK,
            },
            _ => Kind::OK,
        };
        self.accept(now, self.service * FULL_SPEED);
        self.queue.push_back(self.busy_until);
        (self.busy_until + ROUND_TRIP, kind)
    }

    /// Adds the work of a rejection, which delays later requests, and returns when it completes.
    fn reject(&mut self, now: Time) -> Time {
        self.accept(now, self.service * self.rejection);
        self.busy_until
    }

    /// Advances `busy_until` by the time that `work` takes.
    fn accept(&mut self, now: Time, mut work: u64) {
        let mut time = self.busy_until.max(now);
        for phase in &self.phases {
            let Fault::Slow(slow) = phase.fault else {
                continue;
            };
            for (until, speed) in [(phase.from, FULL_SPEED), (phase.to, slow)] {
                let possible = until.saturating_sub(time) * speed;
                if work <= possible {
                    self.busy_until = time + work / speed;
                    return;
                }
                (time, work) = (time.max(until), work - possible);
            }
        }
        self.busy_until = time + work / FULL_SPEED;
    }
}
