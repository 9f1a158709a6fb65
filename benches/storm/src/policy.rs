//! The interface of a retry policy.
//!
//! To add a policy, implement [`Policy`] and add it to a list in `policies/mod.rs`.

use std::time::Duration;

use fastrand::Rng;

/// Why an attempt failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// No server could accept the request, so it was not executed.
    Refused,
    /// The server is overloaded, and rejected the request without running it.
    Shed,
    /// The server is up but has no leader.
    NoLeader,
    /// No response arrived in time. The request may still be in the server's queue.
    Timeout,
    /// An established connection broke.
    Lost,
}

/// The action that a client takes after a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Retry after this delay.
    Wait(Duration),
    /// Report the failure to the caller.
    GiveUp,
}

/// Whether an attempt may be sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admit {
    /// Send the attempt now.
    Go,
    /// Check again after this delay.
    Wait(Duration),
    /// Fail the request without sending it.
    Refuse,
}

/// The current time and a seeded random number generator.
pub struct Moment<'a> {
    /// The time since the start of the scenario, in whole microseconds.
    pub now: Duration,
    /// The random number generator, shared by all clients.
    pub random: &'a mut Rng,
    /// The serial number of the client.
    pub client: u32,
}

impl Moment<'_> {
    /// Returns a fraction of the given duration, chosen uniformly at random.
    pub fn jitter(&mut self, of: Duration) -> Duration {
        of.mul_f64(self.random.f64())
    }
}

/// A retry policy. The default methods send every request once and never retry.
pub trait Policy: Sync {
    /// Per-client state, such as a budget or a circuit breaker.
    type Client;
    /// Per-request state.
    type Request;

    /// Returns the name used in the report.
    fn name(&self) -> &'static str;
    /// Returns the origin of the parameters and formulas.
    fn basis(&self) -> Basis;
    /// Creates the state of a new client.
    fn client(&self) -> Self::Client;
    /// Starts a request. `deadline` is measured from the start of the scenario.
    fn request(
        &self,
        client: &mut Self::Client,
        deadline: Option<Duration>,
        at: Moment,
    ) -> Self::Request;
    /// Called before each attempt.
    fn admit(&self, _: &mut Self::Client, _: &mut Self::Request, _: Moment) -> Admit {
        Admit::Go
    }
    /// Called after each failed attempt.
    fn failed(&self, _: &mut Self::Client, _: &mut Self::Request, _: Failure, _: Moment) -> Next {
        Next::GiveUp
    }
    /// Called when a request succeeds.
    fn succeeded(&self, _: &mut Self::Client, _: &mut Self::Request, _: Moment) {}
    /// Called when a request fails with "not found", which many libraries count as a failure.
    fn missed(&self, client: &mut Self::Client, request: &mut Self::Request, at: Moment) {
        self.succeeded(client, request, at);
    }
    /// Called when the deadline expires while a request is waiting to be sent.
    fn dropped(&self, _: &mut Self::Client, _: &mut Self::Request, _: Moment) {}
}

/// The origin of a policy's parameters and formulas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// The crate itself, driven in simulated time.
    Crate(&'static str),
    /// Reimplemented from the source code, with its defaults.
    Source(&'static str),
    /// Reimplemented from the documentation, without reading the source code.
    Documented(&'static str),
    /// The example loop from a project's documentation.
    Page(&'static str),
    /// A baseline for comparison.
    Plain,
}
