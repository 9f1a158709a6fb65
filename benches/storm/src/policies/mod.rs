//! The retry policies being compared.

mod breakers;
mod buckets;
mod clock;
pub(crate) mod derrno;
mod loops;
mod reconnect;
mod shares;

use crate::policy::{Basis, Policy};
use crate::world::{Outcome, Scenario, run};

/// A type-erased [`Policy`], so that policies can be stored in a list.
pub trait DynPolicy: Sync {
    /// Returns the name used in the report.
    fn name(&self) -> &'static str;
    /// Returns the origin of the parameters and formulas.
    fn basis(&self) -> Basis;
    /// Runs a scenario.
    fn run(&self, scenario: &Scenario, seed: u64) -> Outcome;
}

impl<R: Policy> DynPolicy for R {
    fn name(&self) -> &'static str {
        Policy::name(self)
    }

    fn basis(&self) -> Basis {
        Policy::basis(self)
    }

    fn run(&self, scenario: &Scenario, seed: u64) -> Outcome {
        run(self, scenario, seed)
    }
}

/// The baseline, which never retries.
pub const NONE: &dyn DynPolicy = &loops::NONE;

/// derrno's retry engine. This is the policy that must meet the targets.
pub const DERRNO: &dyn DynPolicy = &derrno::Derrno { numbered: false };

/// derrno's engine with jitter derived from serial numbers.
pub const NUMBERED: &dyn DynPolicy = &derrno::Derrno { numbered: true };

/// The policies that are measured under load.
pub const LOAD: &[&dyn DynPolicy] = &[
    NONE,
    &loops::IMMEDIATE,
    &loops::NATS_CLIENT_PAGE,
    &breakers::NATS_CLIENT_PAGE,
    &loops::DQLITEPY_PAGE,
    &loops::KAZOO_PAGE,
    &loops::KAZOO,
    &loops::BACKON,
    &loops::TOKIO_RETRY,
    &loops::LIBRDKAFKA,
    &buckets::AWS_2_0,
    &buckets::AWS_2_1,
    &buckets::Grpc,
    &buckets::Mongo,
    &shares::Finagle,
    &shares::Tower,
    &shares::Envoy,
    &shares::Sre,
    &breakers::GOBREAKER,
    &breakers::RESILIENCE4J,
    &breakers::POLLY,
    DERRNO,
    &derrno::Unthrottled,
];

/// The policies that are measured in the reconnect storm.
pub const STORM: &[&dyn DynPolicy] = &[
    &reconnect::NATS_CLIENT,
    &reconnect::NATS_C,
    &reconnect::NATS_TLS,
    &reconnect::ESP_MQTT,
    &reconnect::FREERTOS,
    &reconnect::LIBRDKAFKA,
    &reconnect::KAZOO,
    &reconnect::GO_DQLITE,
    &reconnect::BACKON_PLAIN,
    &reconnect::BACKON,
    DERRNO,
    NUMBERED,
];
