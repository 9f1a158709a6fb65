//! derrno: the engine of `derrno::retry` itself, with the verdicts of real rows.

use std::sync::LazyLock;
use std::time::Duration;

use derrno::retry::{Request, Step, ThrottleState};
use derrno::{Effect, Kind, Situation, Verdict};

use crate::rival::{Admit, Basis, Failure, Moment, Next, Rival};

/// The tick at which a scene begins: it wraps half a minute later, in the middle of what goes wrong.
const START: u32 = u32::MAX - 30_000;

/// The engine. Each client has a throttle.
pub(super) struct Derrno {
    /// Whether devices use their serial numbers instead of random jitter.
    pub(super) numbered: bool,
}

/// The engine without a shared throttle: each request backs off on its own.
pub(super) struct Alone;

/// The verdict of a row, by its code.
pub(crate) fn verdict(code: &str) -> Verdict {
    let code: derrno::Code = code.parse().unwrap_or_else(|_| panic!("no code {code}"));
    code.verdict()
}

/// The codes that stand for the failures, and for a miss; and what is expected of each.
const CODES: [(&str, Kind, Effect); 6] = [
    ("nats:NATS_NO_SERVER", Kind::UNAVAILABLE, Effect::NOT_APPLIED),
    ("zookeeper:THROTTLEDOP", Kind::THROTTLED, Effect::NOT_APPLIED),
    ("etcd:ErrProposalDropped", Kind::NO_LEADER, Effect::NOT_APPLIED),
    ("zookeeper:OPERATIONTIMEOUT", Kind::TIMEOUT, Effect::MAYBE_APPLIED),
    ("zookeeper:CONNECTIONLOSS", Kind::CONNECTION_LOST, Effect::MAYBE_APPLIED),
    ("zookeeper:NONODE", Kind::NOT_FOUND, Effect::NOT_APPLIED),
];

static VERDICTS: LazyLock<[Verdict; 6]> = LazyLock::new(|| {
    CODES.map(|(code, kind, effect)| {
        let verdict = verdict(code);
        assert_eq!((verdict.kind(), verdict.effect()), (kind, effect), "{code} is no example any more");
        verdict
    })
});

fn of(failure: Failure) -> Verdict {
    VERDICTS[match failure {
        Failure::Refused => 0,
        Failure::Shed => 1,
        Failure::NoLeader => 2,
        Failure::Timeout => 3,
        Failure::Lost => 4,
    }]
}

fn tick(now: Duration) -> u32 {
    START.wrapping_add(now.as_millis() as u32)
}

/// A request with its unshared throttle.
pub(super) type Own = (Request, ThrottleState);

fn begin(deadline: Option<Duration>, at: &Moment) -> Request {
    let timeout = deadline.map_or(u32::MAX, |end| (end - at.now).as_millis() as u32);
    Request::new(tick(at.now), timeout, Situation::IDEMPOTENT)
}

/// The tick, and any number.
fn now_and_random(at: Moment) -> (u32, u32) {
    (tick(at.now), at.random.u32(..))
}

fn poll(request: &mut Request, throttle: &mut ThrottleState, at: &Moment) -> Admit {
    match request.poll(throttle, tick(at.now)) {
        Step::Send => Admit::Go,
        Step::Wait(ms) => Admit::Wait(Duration::from_millis(ms.into())),
        _ => Admit::Refuse,
    }
}

fn report(
    request: &mut Request,
    throttle: &mut ThrottleState,
    verdict: Verdict,
    (now, random): (u32, u32),
) -> Next {
    if request.attempts() == 0 {
        request.poll(throttle, now); // a reconnect storm starts with a failure: the connection that broke
    }
    request.report(throttle, verdict, 0, now, random);
    if matches!(request.planned(), Step::Finished(_)) { Next::GiveUp } else { Next::Wait(Duration::ZERO) }
}

impl Derrno {
    /// The tick, and any number or that of the device.
    fn moment(&self, request: &Request, at: Moment) -> (u32, u32) {
        let now = tick(at.now);
        if self.numbered { (now, request.spread(at.client, now)) } else { now_and_random(at) }
    }
}

impl Rival for Derrno {
    type Client = ThrottleState;
    type Request = Request;

    fn name(&self) -> &'static str {
        if self.numbered { "derrno, by serial numbers" } else { "derrno" }
    }

    fn basis(&self) -> Basis {
        Basis::Crate("derrno: retry")
    }

    fn client(&self) -> ThrottleState {
        ThrottleState::new()
    }

    fn request(&self, _: &mut ThrottleState, deadline: Option<Duration>, at: Moment) -> Request {
        begin(deadline, &at)
    }

    fn admit(&self, throttle: &mut ThrottleState, request: &mut Request, at: Moment) -> Admit {
        poll(request, throttle, &at)
    }

    fn failed(
        &self,
        throttle: &mut ThrottleState,
        request: &mut Request,
        failure: Failure,
        at: Moment,
    ) -> Next {
        let moment = self.moment(request, at);
        report(request, throttle, of(failure), moment)
    }

    fn succeeded(&self, throttle: &mut ThrottleState, request: &mut Request, at: Moment) {
        let moment = self.moment(request, at);
        report(request, throttle, Verdict::OK, moment);
    }

    fn missed(&self, throttle: &mut ThrottleState, request: &mut Request, at: Moment) {
        let moment = self.moment(request, at);
        report(request, throttle, VERDICTS[5], moment);
    }

    fn dropped(&self, throttle: &mut ThrottleState, request: &mut Request, _: Moment) {
        request.cancel(throttle);
    }
}

impl Rival for Alone {
    type Client = ();
    type Request = Own;

    fn name(&self) -> &'static str {
        "derrno, each request alone"
    }

    fn basis(&self) -> Basis {
        Basis::Crate("derrno: retry")
    }

    fn client(&self) {}

    fn request(&self, (): &mut (), deadline: Option<Duration>, at: Moment) -> Own {
        (begin(deadline, &at).unshared(), ThrottleState::new())
    }

    fn admit(&self, (): &mut (), (request, throttle): &mut Own, at: Moment) -> Admit {
        poll(request, throttle, &at)
    }

    fn failed(&self, (): &mut (), (request, throttle): &mut Own, failure: Failure, at: Moment) -> Next {
        report(request, throttle, of(failure), now_and_random(at))
    }
}
