//! Explores every history of the real state machine, in Rust and in C, against a model of a server.
//!
//! A history has up to [`MAX_ATTEMPTS`] attempts. Each may succeed, or fail with any verdict in the
//! tables or any unlisted one. Unless the verdict rules it out, the request may have been dropped,
//! applied, or delayed until any later time, even after the loop has ended. Another client may take
//! a unique key, and the deadline, a cancellation or an empty budget may arrive at any step.
//! `verify` may give any answer that is true. The request may also be a second call with the same
//! key, resumed or not, whose first call has been stored or is still on its way. If the key
//! expires, half of its window may pass at any step, and the server then stores a new copy again.

use std::collections::BTreeSet;
use std::rc::Rc;

use derrno::retry::retry_after::NEVER;
use derrno::retry::{Budget, FOREVER, Failure, Options, Outcome, Step, StopReason, Verification};
use derrno::{Advice, Effect, Facts, Kind, Lost, Operation, Verdict};
use derrno_tests::retry::State;
use foldhash::{HashMap, HashSet};

use super::engine::{C, Engine, Report, Rust};
use super::{failure, unsent, verdicts};

/// An earlier call with the same key counts as one attempt.
const MAX_ATTEMPTS: u32 = 4;
/// How many continued calls and inconclusive verifications a history may have, apart from a final
/// run of "not found".
const MAX_DETOURS: u8 = 1;
pub(super) const TIMEOUT_MS: u32 = 60_000;
// Apart from the window, safety must not depend on the clock, so the clock need not be consistent.
// Using only these times keeps the number of states finite.
const REPORTED_AT: u32 = 0;
const AFTER_ANY_PAUSE: u32 = 10_000;
pub(super) const WINDOW_MS: u32 = 40_000;
const HALF_A_WINDOW_LATER: u32 = AFTER_ANY_PAUSE + WINDOW_MS / 2;
/// The ages at which a key is resumed. The second has used up its half by `AFTER_ANY_PAUSE`.
pub(super) const KEY_AGES_MS: [u32; 2] = [1, WINDOW_MS / 2 - AFTER_ANY_PAUSE];

pub(super) const STORED_TWICE: &str = "stored twice";
pub(super) const FAILED_BUT_STORED: &str = "failed but stored";
const DONE_BUT_MISSING: &str = "done but not stored";
pub(super) const SENT_WITHOUT_SESSION: &str = "sent after its session was lost";
pub(super) const SENT_OUTSIDE_TRANSACTION: &str = "sent after its transaction was rolled back";
const SENT_AFTER_UNLISTED: &str = "sent after an unlisted code";
const READ_IN_DOUBT: &str = "a read is in doubt";
pub(super) const NEVER_VERIFIED: &str = "in doubt without having asked `verify`";
pub(super) const OWN_KEY_FAILED: &str = "failed although its own stored write rejected it";
pub(super) const NEEDLESS_DOUBT: &str = "in doubt although no attempt can have been applied";
const SENT_INTO_OLD_TRANSACTION: &str = "rerun without being told to roll back";
const OVERRAN: &str = "did more than one read after the deadline";

/// What the caller declared.
#[derive(Clone, Copy)]
pub(super) struct Declared {
    pub(super) operation: Operation,
    pub(super) can_verify: bool,
    pub(super) call: Call,
    /// Whether the server forgets a key after [`WINDOW_MS`].
    pub(super) key_expires: bool,
}

/// Whether an earlier call had the same key.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Call {
    First,
    /// The caller does not say so.
    Repeated,
    /// The caller states the key's age in milliseconds, or zero to leave it out.
    Resumed(u32),
}

impl Declared {
    fn all() -> impl Iterator<Item = Declared> {
        let calls = [Call::First, Call::Repeated, Call::Resumed(0)].map(|call| (call, false));
        let expiring = [0, KEY_AGES_MS[0], KEY_AGES_MS[1]].map(Call::Resumed);
        let expiring = expiring.into_iter().chain([Call::First]);
        let calls = calls.into_iter().chain(expiring.map(|call| (call, true)));
        let all = calls.flat_map(|(call, key_expires)| {
            (0..=0xff)
                .map(Operation::from_bits)
                .flat_map(move |operation| {
                    [false, true].map(|can_verify| Declared {
                        operation,
                        can_verify,
                        call,
                        key_expires,
                    })
                })
        });
        // An expiring key multiplies the states, so it is combined with no option and with all.
        let unique = Operation::UNIQUE;
        let may_expire = [unique, unique.transaction().new_session()];
        all.filter(move |declared| match declared.call {
            _ if declared.key_expires => may_expire.contains(&declared.operation),
            Call::Repeated => declared.has(unique),
            _ => true,
        })
    }

    fn options(self) -> Options {
        let mut options = Options::new(TIMEOUT_MS, self.operation);
        (options.can_verify, options.max_pause_ms) = (self.can_verify, 1);
        if self.has(Operation::UNIQUE) {
            options.dedup_window_ms = if self.key_expires { WINDOW_MS } else { FOREVER };
        }
        if let Call::Resumed(age_ms) = self.call {
            (options.resumed, options.key_age_ms) = (true, age_ms);
        }
        options
    }

    fn has(self, part: Operation) -> bool {
        self.operation.bits() & part.bits() != 0
    }

    fn has_option(self, option: fn(Operation) -> Operation) -> bool {
        self.has(option(Operation::from_bits(0)))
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
    /// The clock has advanced to [`HALF_A_WINDOW_LATER`].
    is_late: bool,
    /// When the window of the oldest copy that may exist is half over. A copy is assumed to arrive
    /// within the other half.
    half_window_ends_at: Option<u32>,
    /// A copy was sent after that time, so the server may no longer know the key.
    key_is_forgotten: bool,
    /// The latest call asked to be continued, so its copy is neither sent nor withdrawn.
    call_is_open: bool,
    /// The property that another attempt would violate.
    forbids_sending: Option<&'static str>,
    was_verified: bool,
    detours: u8,
    /// Some result has left room for doubt.
    is_unclear: bool,
    /// A rejection that the key can cause has not been followed by an answer from `verify`.
    awaits_answer: bool,
}

impl World {
    fn now(self) -> u32 {
        if self.is_late {
            HALF_A_WINDOW_LATER
        } else {
            AFTER_ANY_PAUSE
        }
    }

    /// Starts the window of an expiring key, or notes that a new attempt starts too late for it.
    fn sending_key(mut self) -> World {
        if self.stored == 0 && self.in_transit == 0 {
            self.half_window_ends_at = Some(self.now() + WINDOW_MS / 2);
        }
        self.key_is_forgotten |= self.half_window_ends_at <= Some(self.now());
        self
    }
}

/// What a result says about the copy that was just sent.
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
enum Fate {
    Accepted,
    Rejected,
    /// Rejected in a way that a stored copy can cause.
    KeyRejected,
    /// This call sent nothing, which says nothing about an earlier call that is still open.
    Unsent,
    Unknown,
    Open,
}

/// The result of an attempt, and the request after it has been reported.
type Attempted = (State, Fate, Option<&'static str>);

struct Model<'a> {
    engine: &'a dyn Engine,
    declared: Declared,
    /// Each failure that an attempt can have.
    failures: Vec<Report<'a>>,
    /// Thousands of results lead to a few distinct states, so they are computed once per request.
    attempts: HashMap<State, Vec<Rc<[Attempted]>>>,
    /// Many requests have the same results for one fate, which are explored once in each world.
    groups: HashSet<Rc<[Attempted]>>,
    explored: HashSet<(*const [Attempted], World)>,
    violations: BTreeSet<&'static str>,
    outcomes: HashSet<Outcome>,
}

impl Model<'_> {
    /// Returns whether the request may be sent after this loss.
    fn survives(&self, lost: Lost) -> bool {
        self.declared.has_option(Operation::new_session)
            || !lost.includes(Lost::SESSION)
            || lost == Lost::SESSION && self.declared.has(Operation::READ)
    }

    /// Returns the world after a copy arrives, or `None` if the server rejects it.
    fn deliver(&self, world: World) -> Option<World> {
        let declared = self.declared;
        // A request that rereads carries a new version, so the server sees no duplicate.
        let has_key = declared.has(Operation::UNIQUE) && !declared.has_option(Operation::rereads);
        let stored = if declared.has(Operation::READ) {
            0
        } else if declared.has(Operation::IDEMPOTENT) {
            1
        } else if has_key && (world.stored > 0 && !world.key_is_forgotten || world.key_is_taken) {
            return None;
        } else {
            world.stored + 1
        };
        Some(World { stored, ..world })
    }

    /// Returns what a failure promises, according to the documentation of its verdict.
    fn meaning(&self, failure: &Failure, after: State) -> (Fate, Option<&'static str>) {
        let (verdict, declared) = (failure.verdict, self.declared);
        let has_steps = declared.has(Operation::SEVERAL_STEPS);
        let is_transaction = declared.has_option(Operation::transaction);
        let is_one_call = !has_steps && !is_transaction && !declared.has_option(Operation::rereads);
        let is_known = is_one_call && !verdict.is_unlisted();
        let facts = failure.status.facts();
        let adds_doubt = facts.contains(Facts::SEVERAL_STEPS);
        let is_uncommitted = is_transaction && facts.contains(Facts::BEFORE_COMMIT) && !adds_doubt;
        let verifies_key = declared.has(Operation::UNIQUE) && declared.can_verify;
        let rejected = match verifies_key && verdict.kind().may_be_own_write() {
            true => Fate::KeyRejected,
            false => Fate::Rejected,
        };
        let is_not_sent =
            facts == Facts::NOT_SENT && !has_steps && !verdict.given(facts).in_doubt();
        let fate = match (verdict.advice(), verdict.effect()) {
            (Advice::CONTINUE, _) if is_known => Fate::Open,
            _ if failure.unsent => Fate::Unsent,
            _ if is_not_sent && rejected == Fate::Rejected => Fate::Unsent,
            (Advice::NONE, Effect::APPLIED) if is_known => Fate::Accepted,
            _ if is_uncommitted => rejected,
            _ if verdict.given(facts).effect() == Effect::NOT_APPLIED && !has_steps => rejected,
            _ => Fate::Unknown,
        };
        // The live tests show that SQLite's "busy" leaves the transaction open.
        let rolled_back = verdict.lost() == Lost::TRANSACTION && verdict.kind() != Kind::BUSY;
        let forbidden = if verdict.is_unlisted() {
            Some(SENT_AFTER_UNLISTED)
        } else if !self.survives(verdict.lost()) {
            Some(SENT_WITHOUT_SESSION)
        } else if rolled_back && !is_transaction {
            Some(SENT_OUTSIDE_TRANSACTION)
        } else if is_uncommitted && !after.lost().includes(Lost::TRANSACTION) {
            Some(SENT_INTO_OLD_TRANSACTION)
        } else {
            None
        };
        (fate, forbidden)
    }

    fn results(&mut self, request: State) -> Vec<Rc<[Attempted]>> {
        let mut results =
            HashSet::from_iter([(self.engine.succeed(request), Fate::Accepted, None)]);
        for report in &self.failures {
            let after = self.engine.fail(request, report);
            let (fate, forbidden) = self.meaning(&report.failure, after);
            results.insert((after, fate, forbidden));
        }
        let mut results = Vec::from_iter(results);
        results.sort_unstable_by_key(|&(after, fate, forbidden)| (fate, after, forbidden));
        let shared = |group: &[Attempted]| {
            self.groups.insert(group.into());
            Rc::clone(self.groups.get(group).expect("it was inserted"))
        };
        results.chunk_by(|a, b| a.1 == b.1).map(shared).collect()
    }

    fn attempt(&mut self, request: State, world: World, next: &mut Vec<(State, World)>) {
        if !self.attempts.contains_key(&request) {
            let results = self.results(request);
            self.attempts.insert(request, results);
        }
        let groups = self.attempts[&request].iter();
        let new =
            Vec::from_iter(groups.filter(|group| self.explored.insert((Rc::as_ptr(group), world))));
        for &(request, fate, forbidden) in new.into_iter().flat_map(|group| group.iter()) {
            let was_open = world.call_is_open;
            let world = World {
                call_is_open: fate == Fate::Open,
                forbids_sending: world.forbids_sending.or(forbidden),
                was_verified: false,
                detours: world.detours + u8::from(fate == Fate::Open),
                is_unclear: world.is_unclear
                    || matches!(fate, Fate::Accepted | Fate::Unknown | Fate::Open),
                awaits_answer: world.awaits_answer || fate == Fate::KeyRejected,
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
                Fate::Rejected | Fate::KeyRejected | Fate::Unsent | Fate::Open => {
                    next.push((request, world))
                }
                // A delayed copy can arrive or be dropped at once, which covers the other cases.
                Fate::Unknown => next.push((request, delayed)),
            }
        }
    }

    fn verify(&self, request: State, world: World, next: &mut Vec<(State, World)>) {
        let can_never_arrive =
            world.in_transit == 0 && !world.call_is_open || self.deliver(world).is_none();
        let answers = [
            (Ok(Verification::Found(())), world.stored > 0),
            (Ok(Verification::NotFound), true), // a stale replica can always say this
            (
                Ok(Verification::RuledOut),
                world.stored == 0 && can_never_arrive,
            ),
            (Err(Verdict::from_kind(Kind::NOT_FOUND)), true),
            (Err(Verdict::from_kind(Kind::TIMEOUT)), true),
            (Err(Verdict::from_kind(Kind::PERMISSION_DENIED)), true),
            (Err(Verdict::from_kind(Kind::SESSION_EXPIRED)), true),
        ];
        for (answer, _) in answers.into_iter().filter(|(_, is_true)| *is_true) {
            let loses_session = answer.is_err_and(|verdict| !self.survives(verdict.lost()));
            let is_conclusive = answer.is_ok_and(|answer| answer != Verification::NotFound);
            let forbidden = loses_session.then_some(SENT_WITHOUT_SESSION);
            let world = World {
                forbids_sending: world.forbids_sending.or(forbidden),
                was_verified: true,
                detours: world.detours + u8::from(!is_conclusive),
                awaits_answer: world.awaits_answer
                    && answer.is_err_and(|verdict| verdict.kind() != Kind::NOT_FOUND),
                ..world
            };
            next.push((self.engine.verified(request, answer), world));
        }
        let (mut request, mut step) = (request, Step::Verify);
        while step == Step::Verify {
            let answered = self.engine.verified(request, Ok(Verification::NotFound));
            (request, step) = self.engine.poll(answered, world.now());
            if step == Step::Send {
                request = answered;
            }
        }
        let (was_verified, awaits_answer) = (true, false);
        next.push((
            request,
            World {
                was_verified,
                awaits_answer,
                ..world
            },
        ));
    }

    fn finish(&mut self, request: State, outcome: Outcome, world: World) {
        let is_read = self.declared.has(Operation::READ) && self.declared.operation.is_valid();
        // Every copy that is still on its way may arrive after the loop has ended.
        let copies = world.in_transit + u8::from(world.call_is_open);
        let at_most = (0..copies)
            .fold(world, |world, _| self.deliver(world).unwrap_or(world))
            .stored;
        self.violations
            .extend((at_most > 1).then_some(STORED_TWICE));
        let never_verifies = matches!(
            request.stop_reason(),
            Some(StopReason::Cancelled | StopReason::InvalidOptions)
        );
        let skipped_verify = self.declared.can_verify && !world.was_verified && !never_verifies;
        let may_doubt = world.is_unclear || world.awaits_answer || world.call_is_open;
        // Without `resent`, a call learns of an earlier one only from a rejection and a fresh read.
        let knows_all_copies = self.declared.call != Call::Repeated;
        self.outcomes.insert(outcome);
        self.violations.extend(match outcome {
            Outcome::Failed if at_most > 0 && world.awaits_answer => Some(OWN_KEY_FAILED),
            Outcome::Failed if at_most > 0 && knows_all_copies => Some(FAILED_BUT_STORED),
            Outcome::Done if world.stored == 0 && !is_read => Some(DONE_BUT_MISSING),
            Outcome::InDoubt if is_read => Some(READ_IN_DOUBT),
            Outcome::InDoubt if !may_doubt => Some(NEEDLESS_DOUBT),
            Outcome::InDoubt if skipped_verify => Some(NEVER_VERIFIED),
            _ => None,
        });
    }

    /// Checks one state, and returns the unfinished states that can follow it.
    fn step(&mut self, request: State, world: World) -> Vec<(State, World)> {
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
        if self.declared.key_expires && !world.is_late {
            let is_late = true;
            next.push((request, World { is_late, ..world }));
        }
        let (polled, step) = self.engine.poll(request, world.now());
        next.push((self.engine.cancel(request), world));
        if request.attempts() > 0 {
            match self.engine.poll(request, TIMEOUT_MS) {
                (late, Step::Finished(_)) => next.push((late, world)),
                (late, Step::Verify) if !world.was_verified => self.verify(late, world, &mut next),
                _ => _ = self.violations.insert(OVERRAN),
            }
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
                let world = if self.declared.key_expires && !world.call_is_open {
                    world.sending_key()
                } else {
                    world
                };
                let in_flight = World {
                    call_is_open: true,
                    ..world
                };
                next.push((self.engine.cancel(polled), in_flight));
                if polled.attempts() + u32::from(self.declared.call != Call::First) <= MAX_ATTEMPTS
                {
                    self.attempt(polled, world, &mut next);
                }
            }
            Step::Verify => self.verify(polled, world, &mut next),
            _ => panic!("it is running and every pause has passed: {request:?}"),
        }
        next.retain(
            |&(request, world)| match self.engine.poll(request, world.now()) {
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

/// Returns every failure that an attempt can have. `empty` is a budget that denies retries.
fn failures<'a>(operation: Operation, verdicts: &[Verdict], empty: &'a Budget) -> Vec<Report<'a>> {
    let report = |failure| Report {
        failure,
        now: REPORTED_AT,
        budget: None,
    };
    let with = |mut failure: Failure, facts| {
        failure.status = failure.status.with_facts(facts);
        report(failure)
    };
    let mut all = Vec::new();
    for failure in verdicts.iter().copied().map(failure) {
        all.extend([report(failure), report(unsent(failure))]);
        if operation == operation.transaction() {
            all.push(with(failure, Facts::BEFORE_COMMIT));
        }
    }
    for kind in Kind::ALL.iter().filter(|kind| **kind != Kind::OK) {
        let failure = failure(Verdict::from_kind(*kind));
        let (now, budget) = (TIMEOUT_MS, Some(empty));
        all.extend([
            Report {
                now,
                ..report(failure)
            },
            Report {
                budget,
                ..report(failure)
            },
            report(failure.retry_after(NEVER)),
            with(failure, Facts::NOT_SENT),
            with(failure, Facts::BEFORE_COMMIT),
            with(failure, Facts::BEFORE_COMMIT | Facts::SEVERAL_STEPS),
        ]);
    }
    all
}

/// Returns the number of states and the violated properties for these declarations.
pub(super) fn check(
    engine: &dyn Engine,
    declarations: impl Iterator<Item = Declared>,
) -> (usize, BTreeSet<&'static str>) {
    let (empty, timeout) = (Budget::new(), failure(Verdict::from_kind(Kind::TIMEOUT)));
    let (sent, _) = Rust.poll(Rust.start(&Options::new(0, Operation::READ)), 0);
    for mut request in [sent; 5] {
        request.report_failure(&timeout, Some(&empty), 0, 0);
    }
    let verdicts = verdicts();
    let (mut states, mut violations) = (0, BTreeSet::new());
    for declared in declarations {
        let mut model = Model {
            engine,
            declared,
            failures: Vec::new(),
            attempts: HashMap::default(),
            groups: HashSet::default(),
            explored: HashSet::default(),
            violations: BTreeSet::new(),
            outcomes: HashSet::default(),
        };
        let options = declared.options();
        let request = engine.start(&options);
        // An earlier call's copy can arrive or be dropped at any time, including at once.
        let world = World {
            in_transit: u8::from(declared.call != Call::First),
            is_unclear: options.resumed,
            half_window_ends_at: Some(WINDOW_MS / 2 - options.key_age_ms),
            ..World::default()
        };
        if let (request, Step::Finished(outcome)) = engine.poll(request, world.now()) {
            model.finish(request, outcome, world); // the options or the key's age were refused
            violations.append(&mut model.violations);
            continue;
        }
        model.failures = failures(declared.operation, &verdicts, &empty);
        let start = (request, world);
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
