//! Measures the whole path from a client's error to the retry decision.

use std::collections::BTreeSet;
use std::hint::black_box;

use derrno::codes::{dqlite, fauna, fluss, jetstream, sqlite, zookeeper};
use derrno::{Code, Domain, Operation, Row, Verdict};

use crate::measure::{Bench, CALLS, Case, Group, Implementation, Lookup, Mode, lookup};
use crate::mix::{Line, Mix};
use crate::program::PASSES;
use crate::tables::rows;
use crate::{full_verdict, generated, one_question};

pub(crate) const FULL_VERDICT: &str = "full verdict";
pub(crate) const ONE_QUESTION: &str = "one question";

/// The request for which the functions in [`one_question`] are written.
const OPERATION: Operation = Operation::IDEMPOTENT.new_session();

/// The state of a working ZooKeeper handle.
const CONNECTED: i32 = 3;

#[inline(always)]
fn decide(verdict: Verdict) -> u32 {
    // A caller has other uses for the verdict, so the compiler must not reduce it to one bit.
    black_box(verdict);
    branch(verdict.may_retry(OPERATION))
}

/// Branches on a decision, as a caller does. Only one arm has a side effect, so the compiler cannot
/// use a conditional move.
#[inline(always)]
fn branch(may_retry: bool) -> u32 {
    if may_retry { black_box(1) } else { 0 }
}

/// The implementations for one system: derrno's, and those of its two rivals.
struct Contest<'a> {
    verdicts: fn(&Error) -> [Verdict; 2],
    decisions: [&'a dyn for<'e> Lookup<&'e Error>; 3],
}

macro_rules! contest {
    (|$e:ident| $status:expr, $full_verdict:expr, $one_question:expr) => {
        &Contest {
            verdicts: |$e| [$status.verdict(), $full_verdict],
            decisions: [
                lookup!(|$e: &Error| decide($status.verdict())),
                lookup!(|$e: &Error| decide($full_verdict)),
                lookup!(|$e: &Error| branch($one_question)),
            ],
        }
    };
}

/// What a client reports. Each system uses only some of the fields.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Error {
    number: i32,
    /// The HTTP status, or the state of a ZooKeeper handle.
    detail: i32,
    /// The message, or Fauna's code. It is a copy, as if it had come from the network.
    text: String,
}

fn error(code: Code, detail: i32, text: &str) -> Error {
    let (number, text) = (code.native(), text.to_owned());
    Error {
        number,
        detail,
        text,
    }
}

fn from_row(row: Row) -> Error {
    error(row.status().code(), row.http_status().into(), row.text())
}

fn failures(domain: Domain) -> impl Iterator<Item = Row> {
    rows(domain).filter(|row| !row.verdict().is_ok())
}

/// Returns what a client would report for a line of the user's mix.
fn from_line(line: Line) -> Error {
    let (status, row) = (line.status, line.status.row());
    let http_status = match status.context_number() {
        status @ 400.. => status,
        _ => row.map_or(0, |row| row.http_status()),
    };
    let message = line.message.or(row.map(|row| row.text()));
    let (detail, text) = match line.adapter() {
        Domain::ZOOKEEPER => (CONNECTED, None),
        Domain::FAUNA => (http_status.into(), status.name()),
        _ => (http_status.into(), message),
    };
    error(status.code(), detail, text.unwrap_or_default())
}

/// The benchmark, and the user's mix if it replaces the built-in ones.
struct Run<'a> {
    bench: &'a mut Bench,
    own: Option<&'a Mix<Line>>,
}

pub(crate) fn run(bench: &mut Bench, own: Option<&Mix<Line>>) {
    for system in [dqlite, jetstream, zookeeper, fluss, fauna] {
        system(&mut Run { bench, own });
    }
}

fn dqlite(run: &mut Run<'_>) {
    let own = failures(Domain::DQLITE).chain(failures(Domain::SQLITE));
    // dqlite's C client cannot tell a failure with the number 0 from a broken connection.
    let own = own.filter(|row| row.native() != 0).map(from_row);
    // SQLite's rows have no text, without which their numbers would be taken for column counts.
    let own = own.map(|mut error| {
        if error.text.is_empty() {
            error.text = generated::sqlite::a_message(error.number & 0xff).to_owned();
        }
        error
    });
    let raft = failures(Domain::RAFT).map(|row| error(sqlite::ERROR, 0, row.text()));
    compare(
        run,
        Domain::DQLITE,
        own.chain(raft).collect(),
        [
            error(sqlite::BUSY, 0, "database is locked"),
            error(sqlite::IOERR_NOT_LEADER, 0, "not leader"),
            error(
                sqlite::CONSTRAINT_UNIQUE,
                0,
                "UNIQUE constraint failed: t.id",
            ),
        ],
        contest!(
            |e| dqlite::from_failure(e.number, &e.text),
            full_verdict::dqlite(e.number, &e.text),
            one_question::dqlite(e.number, &e.text)
        ),
    );
}

fn jetstream(run: &mut Run<'_>) {
    compare(
        run,
        Domain::JETSTREAM,
        failures(Domain::JETSTREAM).map(from_row).collect(),
        [
            error(
                jetstream::STREAM_WRONG_LAST_SEQUENCE,
                400,
                "wrong last sequence: 3",
            ),
            error(jetstream::STREAM_OFFLINE, 500, "stream is offline"),
            error(
                jetstream::STREAM_STORE_FAILED,
                503,
                "maximum messages exceeded",
            ),
        ],
        contest!(
            |e| jetstream::from_error(e.number, e.detail as u16, &e.text),
            full_verdict::jetstream(e.number, e.detail as u16, &e.text),
            one_question::jetstream(e.number, &e.text)
        ),
    );
}

fn zookeeper(run: &mut Run<'_>) {
    let (expired, auth_failed) = (-112, -113);
    let alive = |code| error(code, CONNECTED, "");
    let dead = [expired, auth_failed].map(|state| error(zookeeper::CONNECTIONLOSS, state, ""));
    let codes = failures(Domain::ZOOKEEPER).map(|row| row.status().code());
    compare(
        run,
        Domain::ZOOKEEPER,
        codes.map(alive).chain(dead).collect(),
        [
            zookeeper::NONODE,
            zookeeper::NODEEXISTS,
            zookeeper::CONNECTIONLOSS,
        ]
        .map(alive),
        contest!(
            |e| zookeeper::from_client(e.number, e.detail),
            full_verdict::zookeeper(e.number, e.detail),
            one_question::zookeeper(e.number, e.detail)
        ),
    );
}

fn fluss(run: &mut Run<'_>) {
    compare(
        run,
        Domain::FLUSS,
        failures(Domain::FLUSS).map(from_row).collect(),
        [
            error(fluss::NOT_LEADER_OR_FOLLOWER, 0, ""),
            error(fluss::TABLE_NOT_EXIST, 0, ""),
            error(fluss::CLIENT_ERROR, 0, "Fluss buffer exhausted: no memory."),
        ],
        contest!(
            |e| fluss::from_client(e.number, &e.text),
            full_verdict::fluss(e.number, &e.text),
            one_question::fluss(e.number, &e.text)
        ),
    );
}

fn fauna(run: &mut Run<'_>) {
    let named = |name, status: u16| error(Code::new(Domain::FAUNA, 0), status.into(), name);
    let errors = failures(Domain::FAUNA).flat_map(|row| {
        let names = row.aliases().chain([row.name()]);
        Vec::from_iter(names.map(|name| named(name, row.http_status())))
    });
    compare(
        run,
        Domain::FAUNA,
        errors.collect(),
        [
            named("contended_transaction", 409),
            named("limit_exceeded", 429),
            named("document_not_found", 400),
        ],
        contest!(
            |e| fauna::from_error(&e.text, e.detail as u16),
            full_verdict::fauna(&e.text, e.detail as u16),
            one_question::fauna(&e.text, e.detail as u16)
        ),
    );
}

/// Measures one system. `common` has the errors that dominate the skewed mix.
fn compare(
    run: &mut Run<'_>,
    domain: Domain,
    errors: BTreeSet<Error>,
    common: [Error; 3],
    contest: &Contest<'_>,
) {
    let [derrno, full_verdict, one_question] = contest.decisions;
    let mut all: Vec<Implementation<'_, &Error>> = vec![
        ("derrno", derrno),
        (FULL_VERDICT, full_verdict),
        (ONE_QUESTION, one_question),
    ];
    let case = Case {
        group: Group::Decision,
        table: domain.name(),
        size: errors.len(),
    };
    if let Some(own) = run.own {
        let report = |line: Line| (line.adapter() == domain).then(|| from_line(line));
        let errors: BTreeSet<_> = own.keys().filter_map(report).collect();
        if let Some(mix) = own.filter_map(|line| errors.get(&report(line)?)) {
            // The rivals were written for the messages in the tables.
            all.retain(|(_, rival)| errors.iter().all(|e| rival.answer(e) == derrno.answer(e)));
            measure(run.bench, case, &mix, &all);
        }
        return;
    }
    let keys = Vec::from_iter(&errors);
    let mixes = [Mix::uniform(&keys), Mix::skewed(&keys, common.each_ref())];
    if mixes.iter().any(|mix| run.bench.checks(case, mix.name)) {
        check(domain, &errors, contest);
    }
    for mix in &mixes {
        measure(run.bench, case, mix, &all);
    }
}

/// Panics if a rival disagrees with derrno.
fn check(domain: Domain, errors: &BTreeSet<Error>, contest: &Contest<'_>) {
    let [derrno, _, one_question] = contest.decisions;
    let same_verdict = |error: &Error| {
        let [expected, actual] = (contest.verdicts)(error);
        assert_eq!(expected, actual, "full_verdict::{domain}: {error:?}");
    };
    for_each_combination(errors, &|error| {
        same_verdict(error);
        let agree = derrno.answer(error) == one_question.answer(error);
        assert!(
            agree,
            "one_question::{domain} and derrno differ for {error:?}"
        );
    });
    for error in errors {
        mutations(&error.text).for_each(|text| same_verdict(&Error { text, ..*error }));
    }
}

/// Measures one round in Rust and in the other languages. derrno is the first of `all`.
fn measure<'e>(
    bench: &mut Bench,
    case: Case,
    mix: &Mix<&'e Error>,
    all: &[Implementation<'_, &'e Error>],
) {
    let timed = bench.compare(case, mix, all);
    let Some(index) = timed.filter(|_| !bench.programs.is_empty()) else {
        return;
    };
    let (errors, calls) = (
        Vec::from_iter(BTreeSet::from_iter(mix.keys())),
        mix.draw(CALLS),
    );
    let mut input = format!("{} {} {CALLS} {PASSES}\n", case.table, errors.len());
    for error in &errors {
        input += &format!("{} {} {}\n", error.number, error.detail, error.text);
    }
    for call in &calls {
        input += &format!("{}\n", errors.partition_point(|error| error < call));
    }
    let retries = all[0].1.pass(Mode::Throughput, &calls);
    for program in &bench.programs {
        if let Some(time) = program.time(&input, retries) {
            bench.results[index].record(program.name, [time; 2]);
        }
    }
}

/// Returns every prefix and suffix of a text, and the text with a character inserted, replaced or
/// deleted at each position.
fn mutations(text: &str) -> impl Iterator<Item = String> {
    let splits = (0..=text.len()).filter_map(|at| text.split_at_checked(at));
    splits.flat_map(|(start, end)| {
        let rest = end.get(1..).unwrap_or_default();
        [
            start.to_owned(),
            end.to_owned(),
            format!("{start}#{end}"),
            format!("{start}#{rest}"),
            format!("{start}{rest}"),
        ]
    })
}

/// Combines every number with every detail and every text, including unknown ones. This keeps the
/// hand-written code from taking shortcuts that work only for the errors that are timed.
fn for_each_combination(errors: &BTreeSet<Error>, check: &dyn Fn(&Error)) {
    let neighbors = errors.iter().flat_map(|e| e.number - 1..=e.number + 1);
    let numbers: BTreeSet<_> = neighbors.chain([0]).collect();
    let details: BTreeSet<_> = errors.iter().map(|e| e.detail).chain([0]).collect();
    let texts: BTreeSet<_> = errors.iter().map(|e| e.text.as_str()).collect();
    for text in texts.into_iter().chain(["", "an unknown text"]) {
        for &number in &numbers {
            for &detail in &details {
                let text = text.to_owned();
                check(&Error {
                    number,
                    detail,
                    text,
                });
            }
        }
    }
}
