//! Circuit breakers inside retry loops: gobreaker, resilience4j, Polly, and the example in the
//! nats-py documentation.

use std::collections::VecDeque;
use std::time::Duration;

use crate::policy::{Admit, Basis, Failure, Moment, Next, Policy};

/// A circuit breaker.
pub(super) trait Breaker {
    /// Returns the breaker's generation number if the attempt is admitted.
    fn admit(&mut self, now: Duration) -> Option<u64>;
    /// Records the result of an attempt.
    fn ended(&mut self, generation: u64, good: bool, now: Duration);
}

/// A retry loop that passes each attempt through a breaker.
pub(super) struct Guarded<B> {
    pub(super) name: &'static str,
    pub(super) basis: Basis,
    pub(super) breaker: fn() -> B,
    /// Returns the delay before the given retry (numbered from 0), or `None` to give up.
    pub(super) wait: fn(u32, &mut Moment) -> Option<Duration>,
    /// Whether the loop retries when the breaker rejects an attempt.
    pub(super) loops_when_open: bool,
}

#[derive(Default)]
pub(super) struct Attempts {
    retries: u32,
    generation: u64,
}

impl<B: Breaker> Policy for Guarded<B> {
    type Client = B;
    type Request = Attempts;

    fn name(&self) -> &'static str {
        self.name
    }

    fn basis(&self) -> Basis {
        self.basis
    }

    fn client(&self) -> B {
        (self.breaker)()
    }

    fn request(&self, _: &mut B, _: Option<Duration>, _: Moment) -> Attempts {
        Attempts::default()
    }

    fn admit(&self, breaker: &mut B, request: &mut Attempts, mut at: Moment) -> Admit {
        if let Some(generation) = breaker.admit(at.now) {
            request.generation = generation;
            return Admit::Go;
        }
        let wait = if self.loops_when_open {
            (self.wait)(request.retries, &mut at)
        } else {
            None
        };
        request.retries += 1;
        wait.map_or(Admit::Refuse, Admit::Wait)
    }

    fn failed(&self, breaker: &mut B, request: &mut Attempts, _: Failure, mut at: Moment) -> Next {
        breaker.ended(request.generation, false, at.now);
        let wait = (self.wait)(request.retries, &mut at);
        request.retries += 1;
        wait.map_or(Next::GiveUp, Next::Wait)
    }

    fn succeeded(&self, breaker: &mut B, request: &mut Attempts, at: Moment) {
        breaker.ended(request.generation, true, at.now);
    }

    /// These libraries treat "not found" as an exception and count every exception as a failure.
    fn missed(&self, breaker: &mut B, request: &mut Attempts, at: Moment) {
        breaker.ended(request.generation, false, at.now);
    }
}

pub(super) const GOBREAKER: Guarded<Consecutive> = Guarded {
    name: "gobreaker",
    basis: Basis::Source(
        "sony/gobreaker: defaults; wrapped in 3 retries with a backoff of 100 to 400 ms",
    ),
    breaker: || Consecutive::new(6, Duration::from_secs(60), 1),
    wait: |retries, at| (retries < 3).then(|| at.jitter(Duration::from_millis(100 << retries))),
    loops_when_open: false,
};

pub(super) const NATS_CLIENT_PAGE: Guarded<Consecutive> = Guarded {
    name: "nats-py page, CircuitBreaker(3, 30)",
    basis: Basis::Page(
        "nats-py, error handling: breaker around the call, retry_with_backoff around it",
    ),
    breaker: || Consecutive::new(3, Duration::from_secs(30), u32::MAX),
    wait: |retries, _| (retries < 3).then(|| Duration::from_secs(1 << retries)),
    loops_when_open: true,
};

pub(super) const RESILIENCE4J: Guarded<Window> = Guarded {
    name: "resilience4j",
    basis: Basis::Documented("resilience4j: CircuitBreakerConfig and RetryConfig, ofDefaults"),
    breaker: || Window::new(Extent::Calls(100), 100, 0.5, Duration::from_secs(60), 10),
    wait: |retries, _| (retries < 2).then(|| Duration::from_millis(500)),
    loops_when_open: true,
};

pub(super) const POLLY: Guarded<Window> = Guarded {
    name: "Polly",
    basis: Basis::Documented("Polly 8: CircuitBreakerStrategyOptions, RetryStrategyOptions"),
    breaker: || {
        Window::new(
            Extent::Time(Duration::from_secs(30)),
            100,
            0.1,
            Duration::from_secs(5),
            1,
        )
    },
    wait: |retries, _| (retries < 3).then(|| Duration::from_secs(2)),
    loops_when_open: false,
};

#[derive(PartialEq)]
enum State {
    Closed,
    Open(Duration),
    HalfOpen,
}

/// Opens after `limit` consecutive failures.
pub(super) struct Consecutive {
    limit: u32,
    open: Duration,
    probes: u32,
    state: State,
    generation: u64,
    failures: u32,
    admitted: u32,
}

impl Consecutive {
    fn new(limit: u32, open: Duration, probes: u32) -> Self {
        Self {
            limit,
            open,
            probes,
            state: State::Closed,
            generation: 0,
            failures: 0,
            admitted: 0,
        }
    }

    fn enter(&mut self, state: State) {
        (self.state, self.failures, self.admitted) = (state, 0, 0);
        self.generation += 1;
    }
}

impl Breaker for Consecutive {
    fn admit(&mut self, now: Duration) -> Option<u64> {
        if matches!(self.state, State::Open(until) if until < now) {
            self.enter(State::HalfOpen);
        }
        let free = match self.state {
            State::Closed => true,
            State::Open(_) => false,
            State::HalfOpen => self.admitted < self.probes,
        };
        free.then(|| {
            self.admitted = self.admitted.saturating_add(1);
            self.generation
        })
    }

    fn ended(&mut self, generation: u64, good: bool, now: Duration) {
        if generation != self.generation {
            return;
        }
        if good {
            self.failures = 0;
            if self.state == State::HalfOpen {
                self.enter(State::Closed);
            }
        } else {
            self.failures += 1;
            if self.state == State::HalfOpen || self.failures >= self.limit {
                self.enter(State::Open(now + self.open));
            }
        }
    }
}

/// The size of a sliding window, as a number of calls or a duration.
enum Extent {
    Calls(usize),
    Time(Duration),
}

/// Opens when the failure rate in a sliding window reaches a threshold.
pub(super) struct Window {
    extent: Extent,
    least: usize,
    share: f64,
    open: Duration,
    probes: usize,
    state: State,
    generation: u64,
    calls: VecDeque<(Duration, bool)>,
    failures: usize,
    admitted: usize,
}

impl Window {
    fn new(extent: Extent, least: usize, share: f64, open: Duration, probes: usize) -> Self {
        let calls = VecDeque::new();
        let state = State::Closed;
        Self {
            extent,
            least,
            share,
            open,
            probes,
            state,
            generation: 0,
            calls,
            failures: 0,
            admitted: 0,
        }
    }

    fn enter(&mut self, state: State) {
        (self.state, self.failures, self.admitted) = (state, 0, 0);
        self.calls.clear();
        self.generation += 1;
    }

    fn forget(&mut self, now: Duration) {
        while self
            .calls
            .front()
            .is_some_and(|(time, _)| match self.extent {
                Extent::Calls(most) => self.calls.len() > most,
                Extent::Time(length) => *time + length < now,
            })
        {
            let failed = self.calls.pop_front().is_some_and(|(_, good)| !good);
            self.failures -= usize::from(failed);
        }
    }
}

impl Breaker for Window {
    fn admit(&mut self, now: Duration) -> Option<u64> {
        if matches!(self.state, State::Open(until) if until <= now) {
            self.enter(State::HalfOpen);
        }
        let free = match self.state {
            State::Closed => true,
            State::Open(_) => false,
            State::HalfOpen => self.admitted < self.probes,
        };
        free.then(|| {
            self.admitted += 1;
            self.generation
        })
    }

    fn ended(&mut self, generation: u64, good: bool, now: Duration) {
        if generation != self.generation {
            return;
        }
        self.calls.push_back((now, good));
        self.failures += usize::from(!good);
        self.forget(now);
        let least = if self.state == State::HalfOpen {
            self.probes
        } else {
            self.least
        };
        if self.calls.len() < least {
            return;
        }
        let bad = self.failures as f64 >= self.share * self.calls.len() as f64;
        match (bad, &self.state) {
            (true, _) => self.enter(State::Open(now + self.open)),
            (false, State::HalfOpen) => self.enter(State::Closed),
            (false, _) => {}
        }
    }
}
