//! Who writes: loops as they are written by hand, and the engine.

use std::sync::LazyLock;

use derrno::retry::{Outcome, Request, Step, ThrottleState, Verification};
use derrno::{Situation, Verdict};
use fastrand::Rng;

use super::Told;
use super::server::{Answer, Server, Target};
use crate::rivals::derrno::verdict;

/// How long the user waits, in milliseconds.
const PATIENCE: u32 = 30_000;

/// A client.
pub struct Writer {
    /// What it is called.
    pub name: &'static str,
    /// What it writes to.
    pub target: Target,
    /// Whether it is the engine as it should be used: what the targets are about.
    pub aimed: bool,
    way: Way,
}

enum Way {
    /// Whatever happens, once more; at the end the last answer is told.
    All,
    /// Once more where the verdict of this failure allows it.
    MayRetry(Situation),
    /// After a timeout a look, at once; if it is not there, once more.
    LookAtOnce,
    /// The engine, with or without verification.
    Engine { situation: Situation, verify: bool },
}

const fn writer(target: Target, name: &'static str, way: Way) -> Writer {
    Writer { name, target, aimed: false, way }
}

const fn aimed(target: Target, situation: Situation, verify: bool) -> Writer {
    Writer { name: "derrno", target, aimed: true, way: Way::Engine { situation, verify } }
}

/// All clients.
pub const WRITERS: [Writer; 9] = [
    writer(Target::Append, "retry all", Way::All),
    writer(Target::Append, "may_retry, failure by failure", Way::MayRetry(Situation::PLAIN)),
    writer(Target::Append, "look at once", Way::LookAtOnce),
    aimed(Target::Append, Situation::PLAIN, true),
    writer(Target::Id, "retry all", Way::All),
    aimed(Target::Id, Situation::DEDUP, false),
    writer(Target::Create, "retry all", Way::All),
    writer(Target::Create, "may_retry, as idempotent", Way::MayRetry(Situation::IDEMPOTENT)),
    aimed(Target::Create, Situation::GUARDED, true),
];

/// The verdict of an answer, from a real row.
fn of(answer: Answer) -> Verdict {
    static VERDICTS: LazyLock<[Verdict; 3]> = LazyLock::new(|| {
        ["sqlite:SQLITE_BUSY", "zookeeper:NODEEXISTS", "zookeeper:OPERATIONTIMEOUT"].map(verdict)
    });
    match answer {
        Answer::Ok => Verdict::of(derrno::Kind::OK),
        Answer::Busy => VERDICTS[0],
        Answer::Exists => VERDICTS[1],
        Answer::Timeout => VERDICTS[2],
    }
}

pub(super) fn write(writer: &Writer, server: &mut Server, luck: &mut Rng) -> Told {
    match &writer.way {
        Way::All => by_hand(server, luck, |_| true),
        Way::MayRetry(situation) => by_hand(server, luck, |answer| of(answer).may_retry(*situation)),
        Way::LookAtOnce => look_at_once(server, luck),
        Way::Engine { situation, verify } => engine(server, luck, *situation, *verify),
    }
}

/// Waits a random part of a window that doubles, from 100 ms.
fn back_off(server: &mut Server, luck: &mut Rng, tries: u32) {
    server.sleep(luck.u32(0..=100 << tries.min(6)));
}

fn by_hand(server: &mut Server, luck: &mut Rng, again: impl Fn(Answer) -> bool) -> Told {
    let mut tries = 0;
    loop {
        match server.send() {
            Answer::Ok => return Told::Applied,
            Answer::Exists => return Told::NotApplied,
            answer if !again(answer) || server.now > PATIENCE => {
                return if answer == Answer::Timeout { Told::InDoubt } else { Told::NotApplied };
            }
            _ => back_off(server, luck, tries),
        }
        tries += 1;
    }
}

fn look_at_once(server: &mut Server, luck: &mut Rng) -> Told {
    let mut tries = 0;
    while server.now <= PATIENCE {
        match server.send() {
            Answer::Ok => return Told::Applied,
            Answer::Timeout => {
                let found = loop {
                    if let Some(found) = server.look() {
                        break found;
                    }
                };
                if found {
                    return Told::Applied;
                }
            }
            _ => {}
        }
        back_off(server, luck, tries);
        tries += 1;
    }
    Told::InDoubt
}

/// The loop of the documentation, in simulated time, from a tick that soon wraps.
fn engine(server: &mut Server, luck: &mut Rng, situation: Situation, verify: bool) -> Told {
    const START: u32 = u32::MAX - 2_000;
    let request = Request::new(START, PATIENCE, situation).unshared();
    let (mut request, mut throttle) =
        (if verify { request.with_verify() } else { request }, ThrottleState::new());
    loop {
        let now = |server: &Server| START.wrapping_add(server.now);
        match request.poll(&mut throttle, now(server)) {
            Step::Send | Step::Redo => {
                let verdict = of(server.send());
                request.report(&mut throttle, verdict, 0, now(server), luck.u32(..));
            }
            Step::Verify => {
                let verification = match server.look() {
                    Some(true) => Verification::Applied(()),
                    Some(false) => Verification::NotApplied,
                    None => Verification::Unknown,
                };
                request.report_verification(verification, now(server), luck.u32(..));
            }
            Step::Wait(ms) => server.sleep(ms),
            Step::Finished(Outcome::Done) => return Told::Applied,
            Step::Finished(Outcome::InDoubt) => return Told::InDoubt,
            Step::Finished(Outcome::Failed) => return Told::NotApplied,
        }
    }
}
