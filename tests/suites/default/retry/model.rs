//! Explores every history of the real state machine, in Rust and in C, against a model of a server.
//!
//! A history has up to [`MAX_ATTEMPTS`] attempts. Each may succeed, or fail with any verdict in the
//! tables or any unlisted one. Unless the verdict rules it out, the request may have been dropped,
//! applied, or delayed until any later time, even after the loop has ended. Another client may take
//! a unique key, and the deadline or a cancellation may arrive at any step. `verify` may give any
//! answer that is true.

use std::collections::BTreeSet;

use derrno::retry::retry_after::NEVER;
use derrno::retry::{Failure, Options, Outcome, Request, Step, StopReason, Verification};
use derrno::{Advice, Effect, Facts, Kind, Lost, Operation, Verdict};
use foldhash::{HashMap, HashSet};

use super::engine::{C, Engine, Rust};
use super::{failure, verdicts};

const MAX_ATTEMPTS: u32 = 4;
/// How many continued calls and inconclusive verifications a history may have, apart from a final
/// run of "not found".
const MAX_DETOURS: u8 = 1;
const TIMEOUT_MS: u32 = 60_000;
// Safety must not depend on the clock, so the clock need not be consistent. Using only these times
// keeps the number of states finite.
const REPORTED_AT: u32 = 0;
const AFTER_ANY_PAUSE: u32 = TIMEOUT_MS / 2;

const STORED_TWICE: &str = "stored twice";
const FAILED_BUT_STORED: &str = "failed but stored";
const DONE_BUT_MISSING: &str = "done but not stored";
const SENT_WITHOUT_SESSION: &str = "sent after its session was lost";
const SENT_OUTSIDE_TRANSACTION: &str = "sent after its transaction was rolled back";
const SENT_AFTER_UNLISTED: &str = "sent after an unlisted code";
const READ_IN_DOUBT: &str = "a read is in doubt";
const NEVER_VERIFIED: &str = "in doubt without having asked `verify`";

/// What the caller declared.
#[derive(Clone, Copy)]
struct Declared {
    operation: Operation,
    can_verify: bool,
}

impl Declared {
    fn all() -> impl Iterator<Item = Declared> {
        (0..=u8::MAX).flat_map(|bits| {
            [false, true].map(|can_verify| Declared {
                operation: Operation::from_bits(bits),
                can_verify,
            })
        })
    }

    fn has(self, part: Operation) -> bool {
        self.operation.bits() & part.bits() != 0
    }

    fn has_option(self, option: fn(Operation) -> Operation) -> bool {
        self.has(option(Operation::WRITE))
    }
}

/// What is true on the server and in the network.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct World {
    stored: u8,
    /// Copies that may still arrive.
    in_transit: u8,
    /// Another client holds the unique key.
    key_is_taken: bool,
    /// The latest call asked to be continued, so its copy is neither sent nor withdrawn.
    call_is_open: bool,
    /// The property that another attempt would violate.
    forbids_sending: Option<&'static str>,
    was_verified: bool,
    detours: u8,
}

/// What a result says about the copy that was just sent.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Fate {
    Accepted,
    Rejected,
    /// This call sent nothing, which says nothing about an earlier call that is still open.
    Unsent,
    Unknown,
    Open,
}

/// The result of an attempt, and the request after it has been reported.
type Attempted = (Request, Fate, Option<&'static str>);

struct Model<'a> {
    engine: &'a dyn Engine,
    declared: Declared,
    /// Each failure that an attempt can have, and when it is reported.
    failures: &'a [(Failure, u32)],
    /// Thousands of results lead to a few distinct states, so they are computed once per request.
    attempts: HashMap<Request, Vec<Attempted>>,
    violations: BTreeSet<&'static str>,
    outcomes: HashSet<Outcome>,
}

impl Model<'_> {
    /// Returns the world after a copy arrives, or `None` if the server rejects it.
    fn deliver(&self, world: World) -> Option<World> {
        let declared = self.declared;
        // A request that rereads carries a new version, so the server sees no duplicate.
        let has_key = declared.has(Operation::UNIQUE) && !declared.has_option(Operation::rereads);
        let stored = if declared.has(Operation::READ) {
            0
        } else if declared.has(Operation::IDEMPOTENT) {
            1
        } else if has_key && (world.stored > 0 || world.key_is_taken) {
            return None;
        } else {
            world.stored + 1
        };
        Some(World { stored, ..world })
    }

    /// Returns what a failure promises, according to the documentation of its verdict.
    fn meaning(&self, failure: &Failure) -> (Fate, Option<&'static str>) {
        let (verdict, declared) = (failure.verdict, self.declared);
        let has_steps = declared.has(Operation::SEVERAL_STEPS);
        let is_transaction = declared.has_option(Operation::transaction);
        let is_one_call = !has_steps && !is_transaction && !declared.has_option(Operation::rereads);
        let is_known = is_one_call && !verdict.is_unlisted();
        let fate = match (verdict.advice(), verdict.effect()) {
            (Advice::CONTINUE, _) if is_known => Fate::Open,
            _ if failure.unsent => Fate::Unsent,
            (Advice::NONE, Effect::APPLIED) if is_known => Fate::Accepted,
            (_, Effect::NOT_APPLIED) if !has_steps => Fate::Rejected,
            _ => Fate::Unknown,
        };
        // The live tests show that SQLite's "busy" leaves the transaction open.
        let rolled_back = verdict.lost() == Lost::TRANSACTION && verdict.kind() != Kind::BUSY;
        let forbidden = if verdict.is_unlisted() {
            Some(SENT_AFTER_UNLISTED)
        } else if verdict.lost().includes(Lost::SESSION)
            && !declared.has_option(Operation::new_session)
        {
            Some(SENT_WITHOUT_SESSION)
        } else if rolled_back && !is_transaction {
            Some(SENT_OUTSIDE_TRANSACTION)
        } else {
            None
        };
        (fate, forbidden)
    }

    fn results(&self, request: Request) -> Vec<Attempted> {
        let mut results =
            HashSet::from_iter([(self.engine.succeed(request), Fate::Accepted, None)]);
        for (failure, now) in self.failures {
            let (fate, forbidden) = self.meaning(failure);
            results.insert((self.engine.fail(request, failure, *now), fate, forbidden));
        }
        results.into_iter().collect()
    }

    fn attempt(&mut self, request: Request, world: World, next: &mut Vec<(Request, World)>) {
        if !self.attempts.contains_key(&request) {
            self.attempts.insert(request, self.results(request));
        }
        for &(request, fate, forbidden) in &self.attempts[&request] {
            let was_open = world.call_is_open;
            let world = World {
                call_is_open: fate == Fate::Open,
                forbids_sending: world.forbids_sending.or(forbidden),
                was_verified: false,
                detours: world.detours + u8::from(fate == Fate::Open),
                ..world
            };
            let delayed = World {
                in_transit: world.in_transit + 1,
                ..world
            };
            match fate {
                // A server that drops duplicates also acknowledges them.
                Fate::Accepted if world.stored > 0 && self.deliver(world).is_none() => {
                    next.push((request, world));
                }
                Fate::Accepted => next.extend(self.deliver(world).map(|world| (request, world))),
                Fate::Unsent if was_open => next.push((request, delayed)),
                Fate::Rejected | Fate::Unsent | Fate::Open => next.push((request, world)),
                // A delayed copy can arrive or be dropped at once, which covers the other cases.
                Fate::Unknown => next.push((request, delayed)),
            }
        }
    }

    fn verify(&self, request: Request, world: World, next: &mut Vec<(Request, World)>) {
        let can_never_arrive = world.in_transit == 0 || self.deliver(world).is_none();
        let answers = [
            (Ok(Verification::Found(())), world.stored > 0),
            (Ok(Verification::NotFound), true), // a stale replica can always say this
            (
                Ok(Verification::RuledOut),
                world.stored == 0 && can_never_arrive,
            ),
            (Err(Verdict::from_kind(Kind::TIMEOUT)), true),
            (Err(Verdict::from_kind(Kind::PERMISSION_DENIED)), true),
            (Err(Verdict::from_kind(Kind::SESSION_EXPIRED)), true),
        ];
        for (answer, _) in answers.into_iter().filter(|(_, is_true)| *is_true) {
            let loses_session = answer.is_err_and(|verdict| verdict.lost().includes(Lost::SESSION))
                && !self.declared.has_option(Operation::new_session);
            let is_conclusive = answer.is_ok_and(|answer| answer != Verification::NotFound);
            let forbidden = loses_session.then_some(SENT_WITHOUT_SESSION);
            let world = World {
                forbids_sending: world.forbids_sending.or(forbidden),
                was_verified: true,
                detours: world.detours + u8::from(!is_conclusive),
                ..world
            };
            next.push((self.engine.verified(request, answer), world));
        }
        let (mut request, mut step) = (request, Step::Verify);
        while step == Step::Verify {
            let answered = self.engine.verified(request, Ok(Verification::NotFound));
            (request, step) = self.engine.poll(answered, AFTER_ANY_PAUSE);
            if step == Step::Send {
                request = answered;
            }
        }
        let was_verified = true;
        next.push((
            request,
            World {
                was_verified,
                ..world
            },
        ));
    }

    fn finish(&mut self, request: Request, outcome: Outcome, world: World) {
        let is_read = self.declared.has(Operation::READ);
        // Every copy that is still on its way may arrive after the loop has ended.
        let copies = world.in_transit + u8::from(world.call_is_open);
        let at_most = (0..copies)
            .fold(world, |world, _| self.deliver(world).unwrap_or(world))
            .stored;
        self.violations
            .extend((at_most > 1).then_some(STORED_TWICE));
        let ran_out_of_time = matches!(
            request.stop_reason(),
            Some(StopReason::Deadline | StopReason::Cancelled)
        );
        let skipped_verify = self.declared.can_verify && !world.was_verified && !ran_out_of_time;
        self.outcomes.insert(outcome);
        self.violations.extend(match outcome {
            Outcome::Failed if at_most > 0 => Some(FAILED_BUT_STORED),
            Outcome::Done if world.stored == 0 && !is_read => Some(DONE_BUT_MISSING),
            Outcome::InDoubt if is_read => Some(READ_IN_DOUBT),
            Outcome::InDoubt if skipped_verify => Some(NEVER_VERIFIED),
            _ => None,
        });
    }

    /// Checks one state, and returns the unfinished states that can follow it.
    fn step(&mut self, request: Request, world: World) -> Vec<(Request, World)> {
        if world.stored > 1 {
            self.violations.insert(STORED_TWICE);
            return Vec::new();
        }
        let mut next = Vec::new();
        if let Some(in_transit) = world.in_transit.checked_sub(1) {
            let dropped = World {
                in_transit,
                ..world
            };
            next.push((request, dropped));
            next.extend(self.deliver(dropped).map(|world| (request, world)));
        }
        if self.declared.has(Operation::UNIQUE) && world.stored == 0 {
            let key_is_taken = true;
            next.push((
                request,
                World {
                    key_is_taken,
                    ..world
                },
            ));
        }
        let (polled, step) = self.engine.poll(request, AFTER_ANY_PAUSE);
        next.push((self.engine.cancel(request), world));
        if request.attempts() > 0 {
            next.push((self.engine.poll(request, TIMEOUT_MS).0, world));
        }
        match step {
            Step::Send => {
                self.violations.extend(world.forbids_sending);
                // Starting a new attempt abandons an open call, whose copy may still arrive.
                let abandons = world.call_is_open && polled.attempts() > request.attempts();
                let in_transit = world.in_transit + u8::from(abandons);
                let world = World {
                    in_transit,
                    call_is_open: world.call_is_open && !abandons,
                    ..world
                };
                let in_flight = World {
                    call_is_open: true,
                    ..world
                };
                next.push((self.engine.cancel(polled), in_flight));
                if polled.attempts() <= MAX_ATTEMPTS {
                    self.attempt(polled, world, &mut next);
                }
            }
            Step::Verify => self.verify(polled, world, &mut next),
            _ => panic!("it is running and every pause has passed: {request:?}"),
        }
        next.retain(
            |&(request, world)| match self.engine.poll(request, AFTER_ANY_PAUSE) {
                (request, Step::Finished(outcome)) => {
                    self.finish(request, outcome, world);
                    false
                }
                _ => world.detours <= MAX_DETOURS,
            },
        );
        next
    }
}

/// Returns the number of states and the violated properties for these declarations.
fn check(
    engine: &dyn Engine,
    declarations: impl Iterator<Item = Declared>,
) -> (usize, BTreeSet<&'static str>) {
    let mut failures = Vec::new();
    for failure in verdicts().into_iter().map(failure) {
        failures.extend([(failure, REPORTED_AT), (failure.unsent(), REPORTED_AT)]);
    }
    for kind in Kind::ALL.iter().filter(|kind| **kind != Kind::OK) {
        let failure = failure(Verdict::from_kind(*kind));
        failures.extend([
            (failure, TIMEOUT_MS),
            (failure.retry_after(NEVER), REPORTED_AT),
        ]);
    }
    let (mut states, mut violations) = (0, BTreeSet::new());
    for declared in declarations {
        let mut model = Model {
            engine,
            declared,
            failures: &failures,
            attempts: HashMap::default(),
            violations: BTreeSet::new(),
            outcomes: HashSet::default(),
        };
        let mut options = Options::new(TIMEOUT_MS, declared.operation);
        (options.can_verify, options.max_pause_ms) = (declared.can_verify, 1);
        let start = (engine.start(&options), World::default());
        if start.0.stop_reason().is_some() {
            continue; // the options were refused
        }
        let (mut seen, mut pending) = (HashSet::from_iter([start]), vec![start]);
        while let Some((request, world)) = pending.pop() {
            let next = model.step(request, world);
            pending.extend(next.into_iter().filter(|state| seen.insert(*state)));
        }
        assert!(model.outcomes.contains(&Outcome::Done));
        states += seen.len();
        violations.append(&mut model.violations);
    }
    (states, violations)
}

fn prove(name: &str, engine: &dyn Engine) {
    let (states, violations) = check(engine, Declared::all());
    println!("{name}: {states} states, {} verdicts", verdicts().len());
    assert_eq!(violations, BTreeSet::new());
}

#[test]
fn no_history_of_the_rust_engine_violates_a_property() {
    prove("Rust", &Rust);
}

#[test]
fn no_history_of_the_c_engine_violates_a_property() {
    prove("C", &C::load("retry-model"));
}

/// The Rust engine with a defect that derrno once had, put back by changing the engine's input.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Defect {
    /// "Not found" ends the doubt.
    TrustsNotFound,
    /// A request is retried after its session has expired.
    IgnoresSession,
    /// One statement is resent as if it were the whole transaction.
    RedoesStatement,
    /// A compare-and-set that rereads is accepted as unique.
    AcceptsUniqueRereads,
}

impl Engine for Defect {
    fn start(&self, options: &Options) -> Request {
        let mut options = *options;
        options.operation = match self {
            Defect::TrustsNotFound => options.operation,
            Defect::IgnoresSession => options.operation.new_session(),
            Defect::RedoesStatement => options.operation.transaction(),
            Defect::AcceptsUniqueRereads => Operation::UNIQUE.transaction(),
        };
        Rust.start(&options)
    }

    fn verified(&self, request: Request, answer: Result<Verification, Verdict>) -> Request {
        let is_trusted = *self == Defect::TrustsNotFound && answer == Ok(Verification::NotFound);
        let trusted = is_trusted.then_some(Ok(Verification::RuledOut));
        Rust.verified(request, trusted.unwrap_or(answer))
    }
}

#[test]
fn the_model_catches_earlier_defects() {
    use Defect::*;
    let (write, unique) = (Operation::WRITE, Operation::UNIQUE);
    for (defect, operation, expected) in [
        (TrustsNotFound, write, STORED_TWICE),
        (TrustsNotFound, unique.transaction(), FAILED_BUT_STORED),
        (IgnoresSession, Operation::IDEMPOTENT, SENT_WITHOUT_SESSION),
        (RedoesStatement, write, SENT_OUTSIDE_TRANSACTION),
        (AcceptsUniqueRereads, unique.rereads(), STORED_TWICE),
    ] {
        let declared = Declared {
            operation,
            can_verify: true,
        };
        let (_, violations) = check(&defect, std::iter::once(declared));
        assert!(violations.contains(expected), "{defect:?}: {violations:?}");
    }
}

/// The model starts with nothing stored, which is not known of a resumed request.
fn assert_resumed_requests_start_in_doubt(engine: &impl Engine) {
    let refused = failure(Verdict::from_kind(Kind::UNAVAILABLE)).unsent();
    for (operation, facts, expected) in [
        (Operation::UNIQUE, Facts::RESENT, Outcome::InDoubt),
        (Operation::IDEMPOTENT, Facts::RESENT, Outcome::InDoubt),
        (Operation::UNIQUE, Facts::NONE, Outcome::Failed),
        (Operation::READ, Facts::RESENT, Outcome::Failed),
        (Operation::WRITE, Facts::RESENT, Outcome::Failed),
    ] {
        let mut options = Options::new(TIMEOUT_MS, operation);
        options.facts = facts;
        let new = engine.start(&options);
        let unconnected = engine.fail(engine.poll(new, 0).0, &refused, 0);
        assert_eq!(unconnected.stop_reason(), None, "{operation:?}");
        for request in [new, unconnected] {
            assert_eq!(
                engine.cancel(request).outcome(),
                expected,
                "{operation:?} {facts:?}"
            );
        }
    }
}

#[test]
fn a_resumed_request_that_sends_nothing_stays_in_doubt() {
    assert_resumed_requests_start_in_doubt(&Rust);
    assert_resumed_requests_start_in_doubt(&C::load("retry-resumed"));
}
