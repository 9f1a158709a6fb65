//! The reconnect loops of common clients.

use std::iter::{repeat, repeat_n, repeat_with};
use std::time::Duration;

use backon::BackoffBuilder;

use super::loops::{self, Loop};
use crate::policy::Basis;

const fn reconnect(name: &'static str, basis: Basis, waits: loops::Begin) -> Loop {
    Loop {
        name,
        basis,
        waits,
        retries_on: |_| true,
    }
}

const SECOND: Duration = Duration::from_secs(1);

pub(super) const NATS_CLIENT: Loop = reconnect(
    "nats-py",
    Basis::Documented("nats-py: reconnect_time_wait 2, max_reconnect_attempts 60"),
    |_| Box::new(repeat_n(2 * SECOND, 60)),
);

pub(super) const NATS_C: Loop = reconnect(
    "nats.c, nats.go",
    Basis::Documented("nats.c: reconnectWait 2 s, reconnectJitter 100 ms, maxReconnect 60"),
    |mut rng| Box::new(repeat_with(move || 2 * SECOND + SECOND.mul_f64(0.1 * rng.f64())).take(60)),
);

pub(super) const NATS_TLS: Loop = reconnect(
    "nats.c with TLS",
    Basis::Documented("nats.c: reconnectJitterTLS 1 s"),
    |mut rng| Box::new(repeat_with(move || 2 * SECOND + SECOND.mul_f64(rng.f64())).take(60)),
);

pub(super) const ESP_MQTT: Loop = reconnect(
    "esp-mqtt",
    Basis::Documented("esp-mqtt: reconnect_timeout_ms 10000"),
    |_| Box::new(repeat(10 * SECOND)),
);

/// A backoff of 500 ms to 5 s, as in the library's demos.
pub(super) const FREERTOS: Loop = reconnect(
    "FreeRTOS backoffAlgorithm",
    Basis::Source("backoff_algorithm.c; base 500 ms, maximum 5000 ms"),
    |rng| Box::new(loops::full_jitter(rng, SECOND / 2, 5 * SECOND)),
);

/// The backoff grows from `reconnect.backoff.ms` (100) to `reconnect.backoff.max.ms` (10,000), with
/// -25 % to +50 % jitter.
pub(super) const LIBRDKAFKA: Loop = reconnect(
    "librdkafka, reconnect",
    Basis::Documented("rdkafka_broker.c: rd_kafka_broker_update_reconnect_backoff"),
    |mut rng| {
        let plain = loops::doubled(SECOND / 10, 10 * SECOND);
        Box::new(plain.map(move |wait| wait.mul_f64(0.75 + 0.75 * rng.f64()).min(10 * SECOND)))
    },
);

pub(super) const KAZOO: Loop = reconnect(
    "kazoo, reconnect",
    Basis::Source("kazoo/retry.py: connection_retry"),
    |rng| Box::new(loops::kazoo(rng, SECOND / 10)),
);

/// The delays are 100, 200, 400 and 800 ms, and 1 s from then on, without jitter.
pub(super) const GO_DQLITE: Loop = reconnect(
    "go-dqlite",
    Basis::Documented("go-dqlite: ConnectionBackoffFactor 100 ms, ConnectionBackoffCap 1 s"),
    |_| Box::new(loops::doubled(SECOND / 10, SECOND)),
);

pub(super) const BACKON_PLAIN: Loop = reconnect(
    "backon, without jitter",
    Basis::Crate("backon: ExponentialBuilder"),
    |_| {
        Box::new(
            backon::ExponentialBuilder::default()
                .without_max_times()
                .build(),
        )
    },
);

pub(super) const BACKON: Loop = reconnect(
    "backon, reconnect",
    Basis::Crate("backon: ExponentialBuilder, with jitter"),
    |mut rng| {
        let builder = backon::ExponentialBuilder::default().without_max_times();
        Box::new(builder.with_jitter().with_jitter_seed(rng.u64(..)).build())
    },
);
