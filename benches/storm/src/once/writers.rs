//! The writers: hand-written retry loops and derrno's engine.

use std::sync::LazyLock;

use derrno::retry::{Outcome, Request, Step, ThrottleState, Verification};
use derrno::{Situation, Verdict};
use fastrand::Rng;

use super::Reported;
use super::server::{Response, Server, Target};
use crate::policies::derrno::verdict;

/// The caller's timeout, in milliseconds.
const TIMEOUT_MS: u32 = 30_000;

/// A simulated client with its retry strategy.
pub struct Writer {
    /// The name used in the report.
    pub name: &'static str,
    /// The kind of write that the client sends.
    pub target: Target,
    /// Whether this client must meet the targets. This is set for clients that use the engine as
    /// intended.
    pub has_targets: bool,
    strategy: Strategy,
}

enum Strategy {
    /// Retries on every failure and reports the last response.
    All,
    /// Retries if the verdict of the latest failure allows it.
    MayRetry(Situation),
    /// Verifies immediately after a timeout, and retries if the write is not found.
    VerifyImmediately,
    /// The engine, with or without verification.
    Engine { situation: Situation, verify: bool },
}

const fn writer(target: Target, name: &'static str, strategy: Strategy) -> Writer {
    Writer {
        name,
        target,
        has_targets: false,
        strategy,
    }
}

const fn with_derrno(target: Target, situation: Situation, verify: bool) -> Writer {
    Writer {
        name: "derrno",
        target,
        has_targets: true,
        strategy: Strategy::Engine { situation, verify },
    }
}

/// All writers.
pub const WRITERS: [Writer; 9] = [
    writer(Target::Append, "retry all", Strategy::All),
    writer(
        Target::Append,
        "may_retry on each failure",
        Strategy::MayRetry(Situation::PLAIN),
    ),
    writer(
        Target::Append,
        "verify immediately",
        Strategy::VerifyImmediately,
    ),
    with_derrno(Target::Append, Situation::PLAIN, true),
    writer(Target::Id, "retry all", Strategy::All),
    with_derrno(Target::Id, Situation::DEDUP, false),
    writer(Target::Create, "retry all", Strategy::All),
    writer(
        Target::Create,
        "may_retry, as idempotent",
        Strategy::MayRetry(Situation::IDEMPOTENT),
    ),
    with_derrno(Target::Create, Situation::GUARDED, true),
];

/// Returns the verdict of a real code that represents the response.
fn of(response: Response) -> Verdict {
    static VERDICTS: LazyLock<[Verdict; 3]> = LazyLock::new(|| {
        [
            "sqlite:SQLITE_BUSY",
            "zookeeper:NODEEXISTS",
            "zookeeper:OPERATIONTIMEOUT",
        ]
        .map(verdict)
    });
    match response {
        Response::Ok => Verdict::from_kind(derrno::Kind::OK),
        Response::Busy => VERDICTS[0],
        Response::Exists => VERDICTS[1],
        Response::Timeout => VERDICTS[2],
    }
}

pub(super) fn write(writer: &Writer, server: &mut Server, rng: &mut Rng) -> Reported {
    match &writer.strategy {
        Strategy::All => by_hand(server, rng, |_| true),
        Strategy::MayRetry(situation) => {
            by_hand(server, rng, |response| of(response).may_retry(*situation))
        }
        Strategy::VerifyImmediately => verify_immediately(server, rng),
        Strategy::Engine { situation, verify } => engine(server, rng, *situation, *verify),
    }
}

/// Sleeps with exponential backoff and full jitter, starting at 100 ms.
fn back_off(server: &mut Server, rng: &mut Rng, attempts: u32) {
    server.sleep(rng.u32(0..=100 << attempts.min(6)));
}

fn by_hand(server: &mut Server, rng: &mut Rng, again: impl Fn(Response) -> bool) -> Reported {
    let mut attempts = 0;
    loop {
        match server.send() {
            Response::Ok => return Reported::Applied,
            Response::Exists => return Reported::NotApplied,
            response if !again(response) || server.now > TIMEOUT_MS => {
                return if response == Response::Timeout {
                    Reported::InDoubt
                } else {
                    Reported::NotApplied
                };
            }
            _ => back_off(server, rng, attempts),
        }
        attempts += 1;
    }
}

fn verify_immediately(server: &mut Server, rng: &mut Rng) -> Reported {
    let mut attempts = 0;
    while server.now <= TIMEOUT_MS {
        match server.send() {
            Response::Ok => return Reported::Applied,
            Response::Timeout => {
                let found = loop {
                    if let Some(found) = server.verify() {
                        break found;
                    }
                };
                if found {
                    return Reported::Applied;
                }
            }
            _ => {}
        }
        back_off(server, rng, attempts);
        attempts += 1;
    }
    Reported::InDoubt
}

/// Runs the documented loop in simulated time, with a clock that is about to wrap around.
fn engine(server: &mut Server, rng: &mut Rng, situation: Situation, verify: bool) -> Reported {
    const START: u32 = u32::MAX - 2_000;
    let request = Request::new(START, TIMEOUT_MS, situation).unshared();
    let (mut request, mut throttle) = (
        if verify {
            request.with_verify()
        } else {
            request
        },
        ThrottleState::new(),
    );
    loop {
        let now = |server: &Server| START.wrapping_add(server.now);
        match request.poll(&mut throttle, now(server)) {
            Step::Send | Step::Redo => {
                let verdict = of(server.send());
                request.report(&mut throttle, verdict, 0, now(server), rng.u32(..));
            }
            Step::Verify => {
                let verification = match server.verify() {
                    Some(true) => Verification::Applied(()),
                    Some(false) => Verification::NotApplied,
                    None => Verification::Unknown,
                };
                request.report_verification(verification, now(server), rng.u32(..));
            }
            Step::Wait(ms) => server.sleep(ms),
            Step::Finished(Outcome::Done) => return Reported::Applied,
            Step::Finished(Outcome::InDoubt) => return Reported::InDoubt,
            Step::Finished(Outcome::Failed) => return Reported::NotApplied,
        }
    }
}
