//! Policies whose retry budget is proportional to the traffic: tower, Finagle, Envoy and the Google
//! SRE book.

use std::collections::VecDeque;
use std::time::Duration;

use tower::retry::budget::{Budget, TpsBudget};

use super::clock;
use crate::policy::{Admit, Basis, Failure, Moment, Next, Policy};

/// tower's default budget: 20 % of the successes in the last 10 s, plus 10 retries per second. The
/// surrounding loop retries 3 times with a backoff of 50 ms to 1 s.
pub(super) struct Tower;

impl Policy for Tower {
    type Client = TpsBudget;
    type Request = u32;

    fn name(&self) -> &'static str {
        "tower"
    }

    fn basis(&self) -> Basis {
        Basis::Crate("tower: retry::budget::TpsBudget")
    }

    fn client(&self) -> TpsBudget {
        clock::at(Duration::ZERO, TpsBudget::default)
    }

    fn request(&self, _: &mut TpsBudget, _: Option<Duration>, _: Moment) -> u32 {
        0
    }

    fn failed(
        &self,
        budget: &mut TpsBudget,
        retries: &mut u32,
        _: Failure,
        mut at: Moment,
    ) -> Next {
        if *retries == 3 || !clock::at(at.now, || budget.withdraw()) {
            return Next::GiveUp;
        }
        let most = Duration::from_millis(50 << *retries).min(Duration::from_secs(1));
        *retries += 1;
        Next::Wait(at.jitter(most))
    }

    fn succeeded(&self, budget: &mut TpsBudget, _: &mut u32, at: Moment) {
        clock::at(at.now, || budget.deposit());
    }
}

/// Finagle's requeue filter. Each request adds 0.2 retries to the budget for 10 s, in addition to a
/// reserve of 10 retries per second. A request may use up to 20 % of the balance and is retried
/// without delay.
pub(super) struct Finagle;

/// The net deposits per second, oldest first, in fifths of a retry.
pub(super) struct Balance {
    seconds: VecDeque<(u64, i64)>,
    sum: i64,
}

impl Balance {
    fn add(&mut self, now: Duration, amount: i64) {
        let second = now.as_secs();
        while self
            .seconds
            .front()
            .is_some_and(|(old, _)| old + 10 <= second)
        {
            self.sum -= self.seconds.pop_front().map_or(0, |(_, amount)| amount);
        }
        self.sum += amount;
        match self.seconds.back_mut() {
            Some((newest, sum)) if *newest == second => *sum += amount,
            _ => self.seconds.push_back((second, amount)),
        }
    }

    /// Returns the available retries: the deposits, plus 10 per second for 10 s.
    fn balance(&self) -> i64 {
        (self.sum + 100 * 5) / 5
    }
}

impl Policy for Finagle {
    type Client = Balance;
    /// The number of retries remaining.
    type Request = i64;

    fn name(&self) -> &'static str {
        "Finagle"
    }

    fn basis(&self) -> Basis {
        Basis::Source("finagle-core: RetryBudget, RequeueFilter; 3 retries at most")
    }

    fn client(&self) -> Balance {
        Balance {
            seconds: VecDeque::new(),
            sum: 0,
        }
    }

    fn request(&self, account: &mut Balance, _: Option<Duration>, at: Moment) -> i64 {
        account.add(at.now, 1);
        ((account.balance() + 4) / 5).min(3)
    }

    fn failed(&self, account: &mut Balance, left: &mut i64, _: Failure, at: Moment) -> Next {
        account.add(at.now, 0);
        if *left <= 0 || account.balance() <= 0 {
            return Next::GiveUp;
        }
        *left -= 1;
        account.add(at.now, -5);
        Next::Wait(Duration::ZERO)
    }
}

/// Envoy retries 3 times with a backoff of 25 to 250 ms. Concurrent retries are limited to 20 % of
/// the active requests, or 3, whichever is greater.
pub(super) struct Envoy;

#[derive(Default)]
pub(super) struct Proxy {
    requests: u32,
    retries: u32,
}

impl Envoy {
    fn end(proxy: &mut Proxy, retries: u32) {
        proxy.requests -= 1;
        proxy.retries -= u32::from(retries > 0);
    }
}

impl Policy for Envoy {
    type Client = Proxy;
    type Request = u32;

    fn name(&self) -> &'static str {
        "Envoy"
    }

    fn basis(&self) -> Basis {
        Basis::Documented("envoy: retry_budget 20 %, min_retry_concurrency 3, num_retries 3")
    }

    fn client(&self) -> Proxy {
        Proxy::default()
    }

    fn request(&self, proxy: &mut Proxy, _: Option<Duration>, _: Moment) -> u32 {
        proxy.requests += 1;
        0
    }

    fn failed(&self, proxy: &mut Proxy, retries: &mut u32, _: Failure, mut at: Moment) -> Next {
        let others = proxy.retries - u32::from(*retries > 0);
        if *retries == 3 || others >= (proxy.requests / 5).max(3) {
            Self::end(proxy, *retries);
            return Next::GiveUp;
        }
        proxy.retries = others + 1;
        let most = Duration::from_millis(25 << *retries).min(Duration::from_millis(250));
        *retries += 1;
        Next::Wait(at.jitter(most))
    }

    fn succeeded(&self, proxy: &mut Proxy, retries: &mut u32, _: Moment) {
        Self::end(proxy, *retries);
    }

    fn dropped(&self, proxy: &mut Proxy, retries: &mut u32, _: Moment) {
        Self::end(proxy, *retries);
    }
}

/// Adaptive throttling from the SRE book. The client rejects a request locally with probability
/// (requests − 2 · accepts) / (requests + 1), counted over two minutes. It makes at most 3
/// attempts, and retries only while retries make up less than 10 % of all requests.
pub(super) struct Sre;

/// Counts for the last two minutes, in buckets of 10 s.
#[derive(Default)]
pub(super) struct Counts {
    blocks: VecDeque<(u64, [u32; 3])>,
    sum: [u32; 3],
}

const REQUESTS: usize = 0;
const ACCEPTS: usize = 1;
const RETRIES: usize = 2;

impl Counts {
    fn add(&mut self, now: Duration, what: usize) {
        let block = now.as_secs() / 10;
        while self
            .blocks
            .front()
            .is_some_and(|(old, _)| old + 12 <= block)
        {
            let (_, counts) = self.blocks.pop_front().unwrap_or_default();
            self.sum
                .iter_mut()
                .zip(counts)
                .for_each(|(sum, count)| *sum -= count);
        }
        if self
            .blocks
            .back()
            .is_none_or(|(newest, _)| *newest != block)
        {
            self.blocks.push_back((block, [0; 3]));
        }
        if let Some((_, counts)) = self.blocks.back_mut() {
            counts[what] += 1;
        }
        self.sum[what] += 1;
    }
}

impl Policy for Sre {
    type Client = Counts;
    type Request = u32;

    fn name(&self) -> &'static str {
        "SRE book"
    }

    fn basis(&self) -> Basis {
        Basis::Documented("Site Reliability Engineering, Handling Overload: K = 2")
    }

    fn client(&self) -> Counts {
        Counts::default()
    }

    fn request(&self, _: &mut Counts, _: Option<Duration>, _: Moment) -> u32 {
        0
    }

    fn admit(&self, counts: &mut Counts, _: &mut u32, at: Moment) -> Admit {
        counts.add(at.now, REQUESTS);
        let [requests, accepts, _] = counts.sum.map(f64::from);
        let reject = (requests - 1.0 - 2.0 * accepts) / requests;
        if at.random.f64() < reject {
            Admit::Refuse
        } else {
            Admit::Go
        }
    }

    fn failed(&self, counts: &mut Counts, retries: &mut u32, _: Failure, mut at: Moment) -> Next {
        let [requests, _, retried] = counts.sum;
        if *retries == 2 || retried * 10 >= requests {
            return Next::GiveUp;
        }
        counts.add(at.now, RETRIES);
        *retries += 1;
        Next::Wait(at.jitter(Duration::from_millis(100 << *retries)))
    }

    fn succeeded(&self, counts: &mut Counts, _: &mut u32, at: Moment) {
        counts.add(at.now, ACCEPTS);
    }
}
