//! derrno's retry engine, driven by the verdicts of real codes.

use std::sync::LazyLock;
use std::time::Duration;

use derrno::retry::{Request, Step, ThrottleState};
use derrno::{Effect, Kind, Situation, Verdict};

use crate::policy::{Admit, Basis, Failure, Moment, Next, Policy};

/// The initial tick count. The clock wraps around 30 s later, so wraparound is also tested.
const START: u32 = u32::MAX - 30_000;

/// The retry engine with one throttle per client.
pub(super) struct Derrno {
    /// Whether jitter is derived from each device's serial number instead of a random number.
    pub(super) numbered: bool,
}

/// The engine without a shared throttle: each request backs off independently.
pub(super) struct Unthrottled;

/// Returns the verdict of a code such as `zookeeper:NONODE`.
pub(crate) fn verdict(code: &str) -> Verdict {
    let code: derrno::Status = code.parse().unwrap_or_else(|_| panic!("no code {code}"));
    code.verdict()
}

/// The codes that represent each failure and "not found", with their expected kinds and effects.
const CODES: [(&str, Kind, Effect); 6] = [
    ("nats:NATS_NO_SERVER", Kind::UNAVAILABLE, Effect::NotApplied),
    ("zookeeper:THROTTLEDOP", Kind::THROTTLED, Effect::NotApplied),
    (
        "etcd:ErrProposalDropped",
        Kind::NO_LEADER,
        Effect::NotApplied,
    ),
    (
        "zookeeper:OPERATIONTIMEOUT",
        Kind::TIMEOUT,
        Effect::MaybeApplied,
    ),
    (
        "zookeeper:CONNECTIONLOSS",
        Kind::CONNECTION_LOST,
        Effect::MaybeApplied,
    ),
    ("zookeeper:NONODE", Kind::NOT_FOUND, Effect::NotApplied),
];

static VERDICTS: LazyLock<[Verdict; 6]> = LazyLock::new(|| {
    CODES.map(|(code, kind, effect)| {
        let verdict = verdict(code);
        assert_eq!(
            (verdict.kind(), verdict.effect()),
            (kind, effect),
            "the verdict of {code} has changed"
        );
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

/// A request together with its own private throttle.
pub(super) type Unshared = (Request, ThrottleState);

fn begin(deadline: Option<Duration>, at: &Moment) -> Request {
    let timeout = deadline.map_or(u32::MAX, |end| (end - at.now).as_millis() as u32);
    Request::new(tick(at.now), timeout, Situation::IDEMPOTENT)
}

/// Returns the current tick and a random number.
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
        request.poll(throttle, now); // in a reconnect storm, the dropped connection counts as attempt 1
    }
    request.report(throttle, verdict, 0, now, random);
    if matches!(request.planned_step(), Step::Finished(_)) {
        Next::GiveUp
    } else {
        Next::Wait(Duration::ZERO)
    }
}

impl Derrno {
    /// Returns the current tick and the jitter, which is random or derived from the serial number.
    fn moment(&self, request: &Request, at: Moment) -> (u32, u32) {
        let now = tick(at.now);
        if self.numbered {
            (now, request.spread(at.client, now))
        } else {
            now_and_random(at)
        }
    }
}

impl Policy for Derrno {
    type Client = ThrottleState;
    type Request = Request;

    fn name(&self) -> &'static str {
        if self.numbered {
            "derrno, with serial numbers"
        } else {
            "derrno"
        }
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

impl Policy for Unthrottled {
    type Client = ();
    type Request = Unshared;

    fn name(&self) -> &'static str {
        "derrno, without a throttle"
    }

    fn basis(&self) -> Basis {
        Basis::Crate("derrno: retry")
    }

    fn client(&self) {}

    fn request(&self, (): &mut (), deadline: Option<Duration>, at: Moment) -> Unshared {
        (begin(deadline, &at).unshared(), ThrottleState::new())
    }

    fn admit(&self, (): &mut (), (request, throttle): &mut Unshared, at: Moment) -> Admit {
        poll(request, throttle, &at)
    }

    fn failed(
        &self,
        (): &mut (),
        (request, throttle): &mut Unshared,
        failure: Failure,
        at: Moment,
    ) -> Next {
        report(request, throttle, of(failure), now_and_random(at))
    }
}
