//! A discrete-event simulation of servers and clients.

mod queue;
mod server;

use std::time::Duration;

use fastrand::Rng;

pub use server::{Fault, Phase, ServerConfig};

use crate::policy::{Admit, Failure, Moment, Next, Policy};
use queue::{Event, Queue};
use server::{Reply, Server};

/// Microseconds since the start of the scenario.
pub type Time = u64;
/// One second.
pub const SECOND: Time = 1_000_000;
/// The interval that each [`Bin`] covers.
pub const BIN: Time = SECOND / 10;

/// The workload.
#[derive(Clone, Copy, Debug)]
pub enum Workload {
    /// Open loop: requests arrive at random, whether or not earlier ones have completed.
    Open {
        /// The total number of requests per second.
        rate: f64,
        /// The time at which requests stop arriving.
        until: Time,
    },
    /// Every client loses its connection at time 0 and tries to reconnect.
    Herd {
        /// The time at which the simulation stops.
        until: Time,
    },
}

/// All parameters of a run except the policy and the seed.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// The number of clients.
    pub clients: u32,
    /// The workload.
    pub workload: Workload,
    /// The configuration of each server.
    pub build: ServerConfig,
    /// The faults of each server. Each attempt goes to a random server, as with a load balancer.
    pub servers: Vec<Vec<Phase>>,
    /// The per-attempt timeout.
    pub timeout: Time,
    /// The overall timeout for a request, if any.
    pub deadline: Option<Time>,
}

/// The counters for one 0.1 s interval.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bin {
    /// Requests that started in this interval.
    pub offered: u32,
    /// Requests started in this interval that succeeded before their deadline.
    pub ok: u32,
    /// Requests started in this interval that the client rejected locally, before the first attempt
    /// or a retry.
    pub refused: u32,
    /// All attempts made for the requests started in this interval.
    pub attempts: u32,
    /// Attempts sent in this interval, for any request.
    pub sends: u32,
}

/// The result of a run.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// The counters for each interval.
    pub bins: Vec<Bin>,
    /// The time of the last success.
    pub last: Time,
}

impl Outcome {
    fn bin(&mut self, time: Time) -> &mut Bin {
        let at = (time / BIN) as usize;
        if self.bins.len() <= at {
            self.bins.resize(at + 1, Bin::default());
        }
        &mut self.bins[at]
    }

    /// Returns the sum of the bins between two times.
    #[must_use]
    pub fn sum(&self, from: Time, to: Time) -> Bin {
        let clip = |time: Time| (time / BIN).min(self.bins.len() as u64) as usize;
        self.bins[clip(from)..clip(to)]
            .iter()
            .fold(Bin::default(), |sum, bin| Bin {
                offered: sum.offered + bin.offered,
                ok: sum.ok + bin.ok,
                refused: sum.refused + bin.refused,
                attempts: sum.attempts + bin.attempts,
                sends: sum.sends + bin.sends,
            })
    }
}

/// A request in flight.
struct InFlight<R> {
    client: u32,
    began: Time,
    deadline: Time,
    state: R,
}

struct World<'a, R: Policy> {
    policy: &'a R,
    scenario: &'a Scenario,
    clients: Vec<R::Client>,
    live: Vec<Option<InFlight<R::Request>>>,
    free: Vec<u32>,
    servers: Vec<Server>,
    queue: Queue,
    outcome: Outcome,
    /// Servers and clients use separate random number generators, so that neither of them affects
    /// the request arrival times.
    server_rng: Rng,
    client_rng: Rng,
}

/// Runs a scenario.
pub fn run<R: Policy>(policy: &R, scenario: &Scenario, seed: u64) -> Outcome {
    let mut world = World {
        policy,
        scenario,
        clients: (0..scenario.clients).map(|_| policy.client()).collect(),
        live: Vec::new(),
        free: Vec::new(),
        servers: scenario
            .servers
            .iter()
            .map(|phases| Server::new(scenario.build, phases))
            .collect(),
        queue: Queue::default(),
        outcome: Outcome::default(),
        server_rng: Rng::with_seed(seed ^ 0x5e4e),
        client_rng: Rng::with_seed(seed ^ 0xc11e),
    };
    match scenario.workload {
        Workload::Open { rate, until } => {
            let mut rng = Rng::with_seed(seed);
            let gap = |rng: &mut Rng| (exponential(rng) / rate * SECOND as f64) as Time + 1;
            let mut arrival = gap(&mut rng);
            while arrival < until {
                while world.queue.next().is_some_and(|next| next <= arrival) {
                    world.step();
                }
                let client = rng.u32(0..scenario.clients);
                let request = world.begin(arrival, client);
                world.send(arrival, request);
                arrival += gap(&mut rng);
            }
            while world.step() {}
        }
        Workload::Herd { until } => {
            for client in 0..scenario.clients {
                let request = world.begin(0, client);
                world.queue.put(0, request, Event::bad(Failure::Lost));
            }
            while world.queue.next().is_some_and(|next| next < until) {
                world.step();
            }
        }
    }
    world.outcome
}

/// Samples an exponential distribution with mean 1. Von Neumann's method avoids the logarithm,
/// whose result differs between machines.
fn exponential(rng: &mut Rng) -> f64 {
    let mut whole = 0.0;
    loop {
        let first = rng.f64();
        let (mut last, mut falling) = (first, 1);
        loop {
            let next = rng.f64();
            if next >= last {
                break;
            }
            (last, falling) = (next, falling + 1);
        }
        if falling % 2 == 1 {
            return whole + first;
        }
        whole += 1.0;
    }
}

/// Builds the `Moment` that is passed to a policy.
macro_rules! moment {
    ($world:ident, $now:expr, $client:expr) => {
        Moment {
            now: Duration::from_micros($now),
            random: &mut $world.client_rng,
            client: $client,
        }
    };
}

impl<R: Policy> World<'_, R> {
    fn begin(&mut self, now: Time, client: u32) -> u32 {
        let deadline = self
            .scenario
            .deadline
            .map_or(Time::MAX, |allowed| now + allowed);
        let told = self
            .scenario
            .deadline
            .map(|allowed| Duration::from_micros(now + allowed));
        let state = self.policy.request(
            &mut self.clients[client as usize],
            told,
            moment!(self, now, client),
        );
        self.outcome.bin(now).offered += 1;
        let live = Some(InFlight {
            client,
            began: now,
            deadline,
            state,
        });
        match self.free.pop() {
            Some(index) => {
                self.live[index as usize] = live;
                index
            }
            None => {
                self.live.push(live);
                self.live.len() as u32 - 1
            }
        }
    }

    fn end(&mut self, request: u32) {
        self.live[request as usize] = None;
        self.free.push(request);
    }

    /// Processes one event. Returns `false` if the queue is empty.
    fn step(&mut self) -> bool {
        let Some((now, request, what)) = self.queue.take() else {
            return false;
        };
        let live = self.live[request as usize]
            .as_mut()
            .expect("a request with an event is in flight");
        let client = &mut self.clients[live.client as usize];
        match what {
            Event::Send => self.send(now, request),
            Event::Good | Event::Missing => {
                if what == Event::Good {
                    self.policy
                        .succeeded(client, &mut live.state, moment!(self, now, live.client));
                } else {
                    self.policy
                        .missed(client, &mut live.state, moment!(self, now, live.client));
                }
                let began = live.began;
                self.outcome.bin(began).ok += 1;
                self.outcome.last = now;
                self.end(request);
            }
            Event::Bad(number) => {
                let failure = Event::failure(number);
                match self.policy.failed(
                    client,
                    &mut live.state,
                    failure,
                    moment!(self, now, live.client),
                ) {
                    Next::Wait(wait) => {
                        let (time, deadline) = (now + wait.as_micros() as Time, live.deadline);
                        self.later(time, deadline, request);
                    }
                    Next::GiveUp => self.end(request),
                }
            }
            Event::Deadline => {
                self.policy
                    .dropped(client, &mut live.state, moment!(self, now, live.client));
                self.end(request);
            }
        }
        true
    }

    /// Schedules the next attempt, or the deadline if that comes first.
    fn later(&mut self, time: Time, deadline: Time, request: u32) {
        let what = if time < deadline {
            Event::Send
        } else {
            Event::Deadline
        };
        self.queue.put(time.min(deadline), request, what);
    }

    fn send(&mut self, now: Time, request: u32) {
        let live = self.live[request as usize]
            .as_mut()
            .expect("the request is in flight");
        let client = &mut self.clients[live.client as usize];
        let (began, deadline) = (live.began, live.deadline);
        match self
            .policy
            .admit(client, &mut live.state, moment!(self, now, live.client))
        {
            Admit::Go => {}
            Admit::Wait(wait) => {
                return self.later(now + wait.as_micros() as Time, deadline, request);
            }
            Admit::Refuse => {
                self.outcome.bin(began).refused += 1;
                return self.end(request);
            }
        }
        self.outcome.bin(began).attempts += 1;
        self.outcome.bin(now).sends += 1;
        let server = match self.servers.len() {
            1 => 0,
            several => self.server_rng.usize(0..several),
        };
        let expires = (now + self.scenario.timeout).min(deadline);
        let (time, what) = match self.servers[server].take(now, &mut self.server_rng) {
            Reply::Good(time) => (time, Event::Good),
            Reply::Missing(time) => (time, Event::Missing),
            Reply::Bad(time, failure) => (time, Event::bad(failure)),
            Reply::Silence => (Time::MAX, Event::Good),
        };
        if time <= expires {
            self.queue.put(time, request, what);
        } else {
            self.queue
                .put(expires, request, Event::bad(Failure::Timeout));
        }
    }
}
