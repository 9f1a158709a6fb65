//! Plain retry loops, which keep no state between requests.

use std::iter::{repeat_n, successors};
use std::time::Duration;

use backon::BackoffBuilder;
use fastrand::Rng;

use crate::policy::{Basis, Failure, Moment, Next, Policy};

type Waits = Box<dyn Iterator<Item = Duration>>;
/// Creates the sequence of delays for one request, using the random number generator for jitter.
pub(super) type Begin = fn(Rng) -> Waits;

/// A retry loop, defined by its sequence of delays.
pub(super) struct Loop {
    pub(super) name: &'static str,
    pub(super) basis: Basis,
    pub(super) waits: Begin,
    /// Returns whether a failure is retried.
    pub(super) retries_on: fn(Failure) -> bool,
}

impl Policy for Loop {
    type Client = ();
    type Request = Waits;

    fn name(&self) -> &'static str {
        self.name
    }

    fn basis(&self) -> Basis {
        self.basis
    }

    fn client(&self) {}

    fn request(&self, (): &mut (), _: Option<Duration>, at: Moment) -> Waits {
        (self.waits)(at.random.fork())
    }

    fn failed(&self, (): &mut (), waits: &mut Waits, failure: Failure, _: Moment) -> Next {
        match waits.next() {
            Some(wait) if (self.retries_on)(failure) => Next::Wait(wait),
            _ => Next::GiveUp,
        }
    }
}

/// Most loops retry on every failure.
fn all(_: Failure) -> bool {
    true
}

pub(super) const NONE: Loop = Loop {
    name: "no retry",
    basis: Basis::Plain,
    waits: |_| Box::new(std::iter::empty()),
    retries_on: all,
};

pub(super) const IMMEDIATE: Loop = Loop {
    name: "immediate, 3 times",
    basis: Basis::Plain,
    waits: |_| Box::new(repeat_n(Duration::ZERO, 3)),
    retries_on: all,
};

/// The documented loop waits `backoff_factor ** attempt` seconds, which gives delays of 1, 2 and 4
/// s.
pub(super) const NATS_CLIENT_PAGE: Loop = Loop {
    name: "nats-py page, retry_with_backoff",
    basis: Basis::Page("nats-py, error handling"),
    waits: |_| Box::new([1, 2, 4].into_iter().map(Duration::from_secs)),
    retries_on: all,
};

/// The documented loop catches `NoLeaderError` and makes up to 5 attempts, 1 s apart.
pub(super) const DQLITEPY_PAGE: Loop = Loop {
    name: "dqlitepy page, NoLeaderError",
    basis: Basis::Page("dqlitepy, exceptions"),
    waits: |_| Box::new(repeat_n(Duration::from_secs(1), 4)),
    retries_on: |failure| failure == Failure::NoLeader,
};

pub(super) const KAZOO_PAGE: Loop = Loop {
    name: "kazoo page, KazooRetry(3, 1, 2)",
    basis: Basis::Page("kazoo, exceptions"),
    waits: |rng| Box::new(kazoo(rng, Duration::from_secs(1)).take(3)),
    retries_on: all,
};

pub(super) const KAZOO: Loop = Loop {
    name: "kazoo",
    basis: Basis::Source("kazoo/retry.py: KazooRetry(max_tries=-1)"),
    waits: |rng| Box::new(kazoo(rng, Duration::from_millis(100))),
    retries_on: all,
};

/// Returns the delays of `KazooRetry`, which applies ±40 % jitter and then doubles the jittered
/// delay.
pub(super) fn kazoo(mut rng: Rng, delay: Duration) -> impl Iterator<Item = Duration> {
    let mut delay = delay;
    std::iter::from_fn(move || {
        let wait = delay.mul_f64(0.6 + 0.8 * rng.f64());
        delay = (wait * 2).min(Duration::from_secs(60));
        Some(wait)
    })
}

/// backon's defaults (3 retries, doubling from 1 s up to 60 s), with jitter enabled as shown in its
/// documentation.
pub(super) const BACKON: Loop = Loop {
    name: "backon, with jitter",
    basis: Basis::Crate("backon: ExponentialBuilder"),
    waits: |mut rng| {
        let builder = backon::ExponentialBuilder::default()
            .with_jitter()
            .with_jitter_seed(rng.u64(..));
        Box::new(builder.build())
    },
    retries_on: all,
};

/// The example from the tokio-retry README, with delays of 10, 100 and 1000 ms. The crate's jitter
/// cannot be seeded, so the simulation applies its own.
pub(super) const TOKIO_RETRY: Loop = Loop {
    name: "tokio-retry, with jitter",
    basis: Basis::Crate("tokio-retry: ExponentialBackoff"),
    waits: |mut rng| {
        let waits = tokio_retry::strategy::ExponentialBackoff::from_millis(10);
        Box::new(waits.map(move |wait| wait.mul_f64(rng.f64())).take(3))
    },
    retries_on: all,
};

/// The backoff grows from `retry.backoff.ms` (100) to `retry.backoff.max.ms` (1000), with ±20 %
/// jitter and unlimited retries.
pub(super) const LIBRDKAFKA: Loop = Loop {
    name: "librdkafka",
    basis: Basis::Documented("rdkafka_broker.c: rd_kafka_buf_retry"),
    waits: |mut rng| {
        let limit = Duration::from_secs(1);
        let plain = doubled(Duration::from_millis(100), limit);
        Box::new(plain.map(move |wait| wait.mul_f64(0.8 + 0.4 * rng.f64()).min(limit)))
    },
    retries_on: all,
};

/// Returns delays that double up to a limit.
pub(super) fn doubled(first: Duration, limit: Duration) -> impl Iterator<Item = Duration> {
    successors(Some(first), move |wait| Some((*wait * 2).min(limit)))
}

/// Returns the delays of [`doubled`] with full jitter applied.
pub(super) fn full_jitter(
    mut rng: Rng,
    first: Duration,
    limit: Duration,
) -> impl Iterator<Item = Duration> {
    doubled(first, limit).map(move |wait| wait.mul_f64(rng.f64()))
}
