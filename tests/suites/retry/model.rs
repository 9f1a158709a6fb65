//! Enumerates all schedules of up to four attempts between one client and one server over a lossy
//! network.
//!
//! Each attempt is answered, rejected, lost, left without a response, or delayed by one to three
//! later events. In every schedule the write must be applied at most once, and the outcome must be
//! either correct or in doubt.

use derrno::retry::{Outcome, Request, Step, ThrottleState, Verification};
use derrno::{Kind, Lost, Situation, Verdict};

/// What the network or the server does with an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Answered,
    Refused,
    RequestLost,
    ResponseLost,
    /// The request arrives after this many further events.
    Late(u8),
}

const FATES: [Fate; 7] = [
    Fate::Answered,
    Fate::Refused,
    Fate::RequestLost,
    Fate::ResponseLost,
    Fate::Late(1),
    Fate::Late(2),
    Fate::Late(3),
];

/// How the server handles a duplicate write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Server {
    Append,
    Create,
    /// Deduplicates by ID, and forgets an ID after two minutes.
    Id,
}

/// The maximum delay of a request. This is just below the 3 s threshold after which the engine
/// trusts a "not applied" verification.
const LATE_MS: u32 = 2_900;

struct Run {
    server: Server,
    now: u32,
    effects: u32,
    stored: Option<u32>,
    /// The delayed requests: for each, the number of events until it arrives, and its latest
    /// arrival time.
    late: Vec<(u8, u32)>,
}

impl Run {
    /// Delivers a request. Returns `false` if the server rejects it because the item already
    /// exists.
    fn deliver(&mut self, now: u32) -> bool {
        let known = match self.server {
            Server::Append => false,
            Server::Create => self.stored.is_some(),
            Server::Id => self.stored.is_some_and(|at| now - at < 120_000),
        };
        if !known {
            self.effects += 1;
            self.stored = Some(now);
        }
        !known || self.server == Server::Id
    }

    /// Advances the clock, and delivers the delayed requests that are due.
    fn event(&mut self, now: u32) {
        self.now = now;
        let mut due = Vec::new();
        self.late.retain_mut(|(left, deadline)| {
            *left = left.saturating_sub(1);
            let is_due = *left == 0 || *deadline <= now;
            if is_due {
                due.push(*deadline);
            }
            !is_due
        });
        for deadline in due {
            self.deliver(now.min(deadline));
        }
    }
}

/// Runs one schedule. Returns the outcome, the number of times the write was applied, and the
/// number of fates used.
fn run(
    server: Server,
    (situation, verify): (Situation, bool),
    fates: &[Fate],
    inconclusive: u8,
) -> (Outcome, u32, usize) {
    let mut run = Run {
        server,
        now: 1,
        effects: 0,
        stored: None,
        late: Vec::new(),
    };
    let request = Request::new(run.now, 60_000, situation);
    let mut request = if verify {
        request.with_verify()
    } else {
        request
    };
    let mut used = 0;
    let mut verifications = 0_u8;
    let mut throttle = ThrottleState::new();
    let outcome = loop {
        let step = request.poll(&mut throttle, run.now);
        if matches!(step, Step::Send | Step::Redo) {
            run.event(run.now);
            let fate = fates.get(used).copied().unwrap_or(Fate::Refused);
            used += 1;
            let timeout = Verdict::from_kind(Kind::TIMEOUT);
            let verdict = match fate {
                Fate::Refused => Err(Verdict::from_kind(Kind::BUSY)),
                Fate::Answered => {
                    if run.deliver(run.now) {
                        Ok(())
                    } else {
                        Err(Verdict::from_kind(Kind::ALREADY_EXISTS))
                    }
                }
                Fate::ResponseLost => {
                    run.deliver(run.now);
                    Err(Verdict::from_kind(Kind::CONNECTION_LOST).with_lost(Lost::LINK))
                }
                Fate::RequestLost => Err(timeout),
                Fate::Late(events) => {
                    run.late.push((events, run.now + LATE_MS));
                    Err(timeout)
                }
            };
            request.report(
                &mut throttle,
                verdict.err().unwrap_or(Verdict::OK),
                0,
                run.now,
                1,
            );
            continue;
        }
        let now = run.now + if let Step::Wait(ms) = step { ms } else { 0 };
        run.event(now);
        match step {
            Step::Finished(outcome) => break outcome,
            Step::Verify => {
                verifications += 1;
                let is_stored = run.stored.is_some();
                let found = match is_stored {
                    _ if verifications <= inconclusive => Verification::Unknown,
                    true => Verification::Applied(()),
                    false => Verification::NotApplied,
                };
                request.report_verification(found, now, 1);
            }
            _ => {}
        }
    };
    run.event(run.now + 10 * LATE_MS); // deliver all remaining requests
    (outcome, run.effects, used)
}

/// Runs every schedule. Returns the number of schedules and the number that ended in doubt.
fn all(server: Server, situation: Situation, verify: bool) -> (u32, u32) {
    let (mut schedules, mut doubts) = (0, 0);
    for inconclusive in 0..3 {
        let mut digits = [0_usize; 4];
        loop {
            let fates = digits.map(|digit| FATES[digit]);
            let (outcome, effects, used) = run(server, (situation, verify), &fates, inconclusive);
            let case = format!(
                "{server:?}, {situation:?}, {fates:?}, {inconclusive} inconclusive verifications"
            );
            assert!(
                effects <= 1 || situation.contains(Situation::IDEMPOTENT),
                "{case}: {effects} effects"
            );
            match outcome {
                Outcome::Done => assert!(effects >= 1, "{case}: reported as applied"),
                Outcome::Failed => assert_eq!(effects, 0, "{case}: reported as not applied"),
                Outcome::InDoubt => doubts += 1,
            }
            schedules += 1;
            // Advance to the next schedule, skipping those that differ only in unused fates.
            let Some(at) = (0..used.min(4))
                .rev()
                .find(|at| digits[*at] + 1 < FATES.len())
            else {
                break;
            };
            digits[at] += 1;
            digits[at + 1..].fill(0);
        }
    }
    (schedules, doubts)
}

#[test]
fn every_schedule_applies_the_write_at_most_once_and_never_reports_a_wrong_outcome() {
    let mut total = 0;
    for (server, situation) in [
        (Server::Append, Situation::PLAIN),
        (Server::Append, Situation::IDEMPOTENT),
        (Server::Append, Situation::CAN_REDO),
        (Server::Create, Situation::GUARDED),
        (Server::Id, Situation::DEDUP),
    ] {
        for verify in [false, true] {
            let (schedules, doubts) = all(server, situation, verify);
            println!(
                "{server:?} {situation:?}, verify {verify}: {schedules} schedules, {doubts} end in doubt"
            );
            total += schedules;
        }
    }
    assert!(total > 1_000, "{total} schedules");
}

#[test]
fn the_model_detects_a_duplicate_after_an_early_verification() {
    // An attempt that arrives after the last verification duplicates the write.
    let mut run = Run {
        server: Server::Append,
        now: 0,
        effects: 0,
        stored: None,
        late: vec![(3, 5_000)],
    };
    run.event(3_000);
    assert!(run.stored.is_none(), "the verification finds nothing");
    run.deliver(3_000);
    run.event(6_000);
    assert_eq!(run.effects, 2);
}
