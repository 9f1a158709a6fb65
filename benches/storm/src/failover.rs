//! Measures how long a single client's writes stall during a failover, compared with a tight
//! hand-written retry loop.
//!
//! The leader of a three-node cluster is killed or frozen, and the election takes 1.5 to 3 s. The
//! client tries the nodes in turn. Connections to the old leader are refused or time out, and the
//! other nodes respond with "not the leader".

use derrno::retry::{Request, Step, ThrottleState};
use derrno::{Kind, Situation, Verdict};
use fastrand::Rng;

/// The hand-written loop sleeps this long after every failure.
const TIGHT_LOOP_MS: u32 = 50;
const ATTEMPT_TIMEOUT_MS: u32 = 1_000;
const ROUND_TRIP_MS: u32 = 2;
const FAILOVERS: usize = 2_001;
/// The client writes for this long before each failover.
const WARM_UP_MS: u32 = 5_000;

/// A client configuration for the retry engine.
#[derive(Clone, Copy, Debug)]
pub struct Client {
    /// The row label in the report.
    pub name: &'static str,
    /// The interval between consecutive writes.
    pub interval_ms: u32,
    /// Whether the client's requests share a throttle.
    pub throttle: bool,
    /// Whether the target also applies to this client when the leader is frozen.
    pub busy: bool,
}

/// The clients that are measured.
pub const CLIENTS: [Client; 5] = [
    Client {
        name: "a throttle, 100 writes/s",
        interval_ms: 10,
        throttle: true,
        busy: true,
    },
    Client {
        name: "a throttle, 20 writes/s",
        interval_ms: 50,
        throttle: true,
        busy: true,
    },
    Client {
        name: "a throttle, 5 writes/s",
        interval_ms: 200,
        throttle: true,
        busy: false,
    },
    Client {
        name: "a throttle, 1 write/s",
        interval_ms: 1_000,
        throttle: true,
        busy: false,
    },
    Client {
        name: "no throttle",
        interval_ms: 50,
        throttle: false,
        busy: false,
    },
];

struct Cluster {
    frozen: bool,
    now: u32,
    elected_at: u32,
    attempts: u32,
}

impl Cluster {
    fn send(&mut self) -> Kind {
        let (first, old_leader) = (self.attempts == 0, self.attempts.is_multiple_of(3));
        self.attempts += 1;
        let (kind, duration) = match (old_leader, self.frozen) {
            (true, true) => (Kind::TIMEOUT, ATTEMPT_TIMEOUT_MS),
            (true, false) if first => (Kind::CONNECTION_LOST, ROUND_TRIP_MS),
            (true, false) => (Kind::UNAVAILABLE, ROUND_TRIP_MS),
            (false, _) if self.now < self.elected_at => (Kind::NOT_LEADER, ROUND_TRIP_MS),
            (false, _) => (Kind::OK, ROUND_TRIP_MS),
        };
        self.now += duration;
        kind
    }
}

/// Returns the ratio of the client's median stall time to that of the hand-written loop, for both a
/// killed and a frozen leader.
#[must_use]
pub fn stall_ratios(client: &Client) -> [f64; 2] {
    [false, true].map(|frozen| {
        let by_hand = median_stall(frozen, |cluster, _| {
            while cluster.send() != Kind::OK {
                cluster.now += TIGHT_LOOP_MS;
            }
        });
        median_stall(frozen, |cluster, random| {
            with_engine(client, cluster, random)
        }) / by_hand
    })
}

fn median_stall(frozen: bool, write: impl Fn(&mut Cluster, &mut Rng)) -> f64 {
    let (mut elections, mut random) = (Rng::with_seed(1), Rng::with_seed(2));
    let mut stalls = [0; FAILOVERS].map(|_| {
        let elected_at = WARM_UP_MS + elections.u32(1_500..3_000);
        let mut cluster = Cluster {
            frozen,
            now: WARM_UP_MS,
            elected_at,
            attempts: 0,
        };
        write(&mut cluster, &mut random);
        cluster.now - WARM_UP_MS
    });
    stalls.sort_unstable();
    stalls[FAILOVERS / 2].into()
}

fn with_engine(client: &Client, cluster: &mut Cluster, random: &mut Rng) {
    let mut throttle = ThrottleState::new();
    let begin = |now| Request::new(now, 60_000, Situation::IDEMPOTENT);
    let mut request = begin(cluster.now);
    if client.throttle {
        for now in (0..WARM_UP_MS).step_by(client.interval_ms as usize) {
            let mut earlier = begin(now);
            earlier.poll(&mut throttle, now);
            earlier.report(&mut throttle, Verdict::OK, 0, now + ROUND_TRIP_MS, 0);
        }
    } else {
        request = request.unshared();
    }
    loop {
        match request.poll(&mut throttle, cluster.now) {
            Step::Wait(ms) => cluster.now += ms,
            Step::Finished(_) => return,
            _ => {
                let verdict = Verdict::from_kind(cluster.send());
                request.report(&mut throttle, verdict, 0, cluster.now, random.u32(..));
            }
        }
    }
}
