//! A server with one FIFO queue and a schedule of faults.

use std::collections::VecDeque;

use fastrand::Rng;

use super::{SECOND, Time};
use crate::policy::Failure;

/// A temporary server fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fault {
    /// The server refuses connections but finishes the queued requests, as in a graceful shutdown.
    Down,
    /// The server queues requests but does not respond.
    Frozen,
    /// The server runs at the given fraction of its normal speed, in thousandths.
    Slow(u32),
    /// The server responds to every request with "no leader".
    NoLeader,
    /// The server refuses the given fraction of requests, in thousandths, like a load balancer with
    /// some dead backends.
    Partly(u32),
    /// The server is healthy, but some responses are errors.
    Answers {
        /// The fraction of "not found" responses, in thousandths.
        missing: u32,
        /// The fraction of "unavailable" responses, in thousandths.
        broken: u32,
    },
}

/// A fault and its time span.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Phase {
    /// The start time.
    pub from: Time,
    /// The end time.
    pub to: Time,
    /// The fault.
    pub fault: Fault,
}

/// The configuration of a server.
#[derive(Clone, Copy, Debug)]
pub struct ServerConfig {
    /// Requests per second.
    pub rate: f64,
    /// The queue's capacity, as the time needed to drain it at full speed.
    pub queue: Time,
    /// The cost of rejecting a request, in thousandths of the cost of serving one.
    pub refusal: u32,
    /// The failure that clients see when the queue is full.
    pub full: Failure,
}

/// The server's response to a request, and the time at which it reaches the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reply {
    Good(Time),
    Missing(Time),
    Bad(Time, Failure),
    /// No response is sent.
    Silence,
}

/// The network round-trip time.
const ROUND_TRIP: Time = 1_000;

/// An interval during which the server's speed is constant.
struct Interval {
    from: Time,
    done: u64,
    speed: u64,
}

pub(crate) struct Server {
    phases: Vec<Phase>,
    phase: usize,
    intervals: Vec<Interval>,
    interval: usize,
    /// The cost of serving a request. `refusal` is the cost of rejecting one.
    work: u64,
    refusal: u64,
    full: Failure,
    /// The queue's capacity, and the cumulative work at which each queued request completes.
    room: usize,
    queue: VecDeque<u64>,
    /// The total amount of work accepted so far.
    taken: u64,
}

impl Server {
    /// `phases` must be in order and must not overlap.
    pub(crate) fn new(build: ServerConfig, phases: &[Phase]) -> Self {
        let mut intervals = vec![Interval {
            from: 0,
            done: 0,
            speed: 1000,
        }];
        for phase in phases {
            let speed = match phase.fault {
                Fault::Frozen => 0,
                Fault::Slow(speed) => u64::from(speed),
                _ => 1000,
            };
            for (from, speed) in [(phase.from, speed), (phase.to, 1000)] {
                let last = intervals.last().expect("the list starts with one interval");
                let done = last.done + (from - last.from) * last.speed;
                intervals.push(Interval { from, done, speed });
            }
        }
        let work = (1e9 / build.rate) as u64;
        Self {
            phases: phases.to_vec(),
            phase: 0,
            intervals,
            interval: 0,
            work,
            refusal: work * u64::from(build.refusal) / 1000,
            full: build.full,
            room: (build.queue as f64 / SECOND as f64 * build.rate).ceil() as usize,
            queue: VecDeque::new(),
            taken: 0,
        }
    }

    /// Handles an arriving request. `now` must not decrease between calls.
    pub(crate) fn take(&mut self, now: Time, random: &mut Rng) -> Reply {
        while self
            .phases
            .get(self.phase)
            .is_some_and(|phase| phase.to <= now)
        {
            self.phase += 1;
        }
        let fault = self
            .phases
            .get(self.phase)
            .filter(|phase| phase.from <= now)
            .map(|phase| phase.fault);
        let chance = |random: &mut Rng, thousandths: u32| random.u32(0..1000) < thousandths;
        let done = self.done(now);
        match fault {
            Some(Fault::Down) => return Reply::Bad(now + ROUND_TRIP, Failure::Refused),
            Some(Fault::Partly(share)) if chance(random, share) => {
                return Reply::Bad(now + ROUND_TRIP, Failure::Refused);
            }
            Some(Fault::NoLeader) => return self.refuse(now, done, Failure::NoLeader),
            _ => {}
        }
        while self.queue.front().is_some_and(|end| *end <= done) {
            self.queue.pop_front();
        }
        if self.queue.len() >= self.room {
            // A frozen server cannot even reject a request.
            let frozen = fault == Some(Fault::Frozen);
            return if frozen {
                Reply::Silence
            } else {
                self.refuse(now, done, self.full)
            };
        }
        self.taken = self.taken.max(done) + self.work;
        self.queue.push_back(self.taken);
        let answered = self.when(self.taken) + ROUND_TRIP;
        let Some(Fault::Answers { missing, broken }) = fault else {
            return Reply::Good(answered);
        };
        match random.u32(0..1000) {
            roll if roll < missing => Reply::Missing(answered),
            roll if roll < missing + broken => Reply::Bad(answered, Failure::Refused),
            _ => Reply::Good(answered),
        }
    }

    /// Rejects a request immediately. The rejection still costs work, which delays later requests.
    fn refuse(&mut self, now: Time, done: u64, failure: Failure) -> Reply {
        self.taken = self.taken.max(done) + self.refusal;
        Reply::Bad(now + ROUND_TRIP, failure)
    }

    /// Returns the cumulative work that could have been done by `now`.
    fn done(&mut self, now: Time) -> u64 {
        while self
            .intervals
            .get(self.interval + 1)
            .is_some_and(|next| next.from <= now)
        {
            self.interval += 1;
        }
        let here = &self.intervals[self.interval];
        here.done + (now - here.from) * here.speed
    }

    /// Returns the time at which the cumulative work reaches `work`.
    fn when(&self, work: u64) -> Time {
        let mut at = self.interval;
        while self
            .intervals
            .get(at + 1)
            .is_some_and(|next| next.done < work)
        {
            at += 1;
        }
        let here = &self.intervals[at];
        here.from + (work - here.done).div_ceil(here.speed)
    }
}
