//! Policies with a fixed-size token bucket: AWS, gRPC and MongoDB.

use std::time::Duration;

use crate::policy::{Basis, Failure, Moment, Next, Policy};

/// AWS "standard" mode, with 500 tokens. A success refunds the cost of its last retry, or 1 token.
pub(super) struct Aws {
    pub(super) name: &'static str,
    pub(super) basis: Basis,
    /// The cost of a retry after the given failure.
    pub(super) cost: fn(Failure) -> u32,
    /// The delay before the first retry, without jitter.
    pub(super) base: fn(Failure) -> Duration,
}

/// A retry costs 5 tokens, or 10 after a timeout. The backoff grows from 1 s to 20 s.
pub(super) const AWS_2_0: Aws = Aws {
    name: "AWS standard 2.0",
    basis: Basis::Documented("aws-sdk-java-v2, aws-sdk-js-v3: standard retry"),
    cost: |failure| if failure == Failure::Timeout { 10 } else { 5 },
    base: |_| Duration::from_secs(1),
};

/// A retry costs 14 tokens, or 5 when throttled. The backoff starts at 50 ms, or 1 s when
/// throttled.
pub(super) const AWS_2_1: Aws = Aws {
    name: "AWS standard 2.1",
    basis: Basis::Documented("AWS_NEW_RETRIES_2026: standard retry"),
    cost: |failure| if failure == Failure::Shed { 5 } else { 14 },
    base: |failure| Duration::from_millis(if failure == Failure::Shed { 1000 } else { 50 }),
};

#[derive(Default)]
pub(super) struct AwsRequest {
    retries: u32,
    taken: u32,
}

impl Policy for Aws {
    type Client = u32;
    type Request = AwsRequest;

    fn name(&self) -> &'static str {
        self.name
    }

    fn basis(&self) -> Basis {
        self.basis
    }

    fn client(&self) -> u32 {
        500
    }

    fn request(&self, _: &mut u32, _: Option<Duration>, _: Moment) -> AwsRequest {
        AwsRequest::default()
    }

    fn failed(
        &self,
        tokens: &mut u32,
        request: &mut AwsRequest,
        failure: Failure,
        mut at: Moment,
    ) -> Next {
        let cost = (self.cost)(failure);
        if request.retries == 2 || *tokens < cost {
            return Next::GiveUp;
        }
        *tokens -= cost;
        request.taken = cost;
        let most = ((self.base)(failure) * (1 << request.retries)).min(Duration::from_secs(20));
        request.retries += 1;
        Next::Wait(at.jitter(most))
    }

    fn succeeded(&self, tokens: &mut u32, request: &mut AwsRequest, _: Moment) {
        *tokens = (*tokens + request.taken.max(1)).min(500);
    }
}

/// gRPC, configured as in the gRPC retry proposal: 4 attempts, a backoff of 100 ms to 1 s, and 10
/// tokens. A failure costs one token, a success refunds a tenth of a token, and retries stop when 5
/// tokens are left. In this simulation, timeouts are retried too.
pub(super) struct Grpc;

impl Policy for Grpc {
    /// The token balance, in tenths of a token.
    type Client = u32;
    type Request = u32;

    fn name(&self) -> &'static str {
        "gRPC"
    }

    fn basis(&self) -> Basis {
        Basis::Source("grpc/proposal A6: retryPolicy, retryThrottling")
    }

    fn client(&self) -> u32 {
        100
    }

    fn request(&self, _: &mut u32, _: Option<Duration>, _: Moment) -> u32 {
        0
    }

    fn failed(&self, tokens: &mut u32, retries: &mut u32, _: Failure, mut at: Moment) -> Next {
        *tokens = tokens.saturating_sub(10);
        if *retries == 3 || *tokens <= 50 {
            return Next::GiveUp;
        }
        let most = Duration::from_millis(100 << *retries).min(Duration::from_secs(1));
        *retries += 1;
        Next::Wait(at.jitter(most))
    }

    fn succeeded(&self, tokens: &mut u32, _: &mut u32, _: Moment) {
        *tokens = (*tokens + 1).min(100);
    }
}

/// MongoDB's drivers retry a failed operation once, without delay. They retry an overload error up
/// to 4 more times with a backoff of 100 ms to 10 s. Each such retry costs one of 1000 tokens, and
/// a success refunds a tenth of a token.
pub(super) struct Mongo;

#[derive(Default)]
pub(super) struct MongoRequest {
    sends: u32,
    overloaded: bool,
}

impl Policy for Mongo {
    /// The token balance, in tenths of a token.
    type Client = u32;
    type Request = MongoRequest;

    fn name(&self) -> &'static str {
        "MongoDB driver"
    }

    fn basis(&self) -> Basis {
        Basis::Source("mongodb/specifications: retryable-writes, client-backpressure")
    }

    fn client(&self) -> u32 {
        10_000
    }

    fn request(&self, _: &mut u32, _: Option<Duration>, _: Moment) -> MongoRequest {
        MongoRequest::default()
    }

    fn failed(
        &self,
        tokens: &mut u32,
        request: &mut MongoRequest,
        failure: Failure,
        mut at: Moment,
    ) -> Next {
        let overload = failure == Failure::Shed;
        if request.sends > 0 && !overload {
            *tokens = (*tokens + 10).min(10_000);
        }
        request.sends += 1;
        request.overloaded |= overload;
        if request.sends > if request.overloaded { 5 } else { 1 } {
            return Next::GiveUp;
        }
        if !overload {
            return Next::Wait(Duration::ZERO);
        }
        if *tokens < 10 {
            return Next::GiveUp;
        }
        *tokens -= 10;
        let most = Duration::from_millis(100 << (request.sends - 1)).min(Duration::from_secs(10));
        Next::Wait(at.jitter(most))
    }

    fn succeeded(&self, tokens: &mut u32, request: &mut MongoRequest, _: Moment) {
        *tokens = (*tokens + if request.sends > 0 { 11 } else { 1 }).min(10_000);
    }
}
