//! Measures the whole path from a client's error to the retry decision.

use std::collections::BTreeSet;

use derrno::codes::{dqlite, fauna, fluss, jetstream, sqlite, zookeeper};
use derrno::{Code, Domain, Operation, Row, Status};

use crate::by_hand;
use crate::measure::{Bench, Case, Group, Lookup, lookup};
use crate::mix::Mix;
use crate::tables::rows;

/// The request for which the functions in [`by_hand`] are written.
const OPERATION: Operation = Operation::IDEMPOTENT.new_session();

#[inline(always)]
fn decide(status: Status) -> u32 {
    status.verdict().may_retry(OPERATION).into()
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

pub(crate) fn run(bench: &mut Bench) {
    for system in [dqlite, jetstream, zookeeper, fluss, fauna] {
        system(bench);
    }
}

fn dqlite(bench: &mut Bench) {
    let own = failures(Domain::DQLITE).chain(failures(Domain::SQLITE));
    let raft = failures(Domain::RAFT).map(|row| error(sqlite::ERROR, 0, row.text()));
    compare(
        bench,
        Domain::DQLITE,
        own.map(from_row).chain(raft).collect(),
        [
            error(sqlite::BUSY, 0, "database is locked"),
            error(sqlite::IOERR_NOT_LEADER, 0, "not leader"),
            error(
                sqlite::CONSTRAINT_UNIQUE,
                0,
                "UNIQUE constraint failed: t.id",
            ),
        ],
        lookup!(|e: &Error| decide(dqlite::from_failure(e.number, &e.text))),
        lookup!(|e: &Error| by_hand::dqlite(e.number, &e.text).into()),
    );
}

fn jetstream(bench: &mut Bench) {
    compare(
        bench,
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
        lookup!(|e: &Error| decide(jetstream::from_error(e.number, e.detail as u16, &e.text))),
        lookup!(|e: &Error| by_hand::jetstream(e.number, &e.text).into()),
    );
}

fn zookeeper(bench: &mut Bench) {
    let (connected, expired, auth_failed) = (3, -112, -113);
    let alive = |code| error(code, connected, "");
    let dead = [expired, auth_failed].map(|state| error(zookeeper::CONNECTIONLOSS, state, ""));
    let codes = failures(Domain::ZOOKEEPER).map(|row| row.status().code());
    compare(
        bench,
        Domain::ZOOKEEPER,
        codes.map(alive).chain(dead).collect(),
        [
            zookeeper::NONODE,
            zookeeper::NODEEXISTS,
            zookeeper::CONNECTIONLOSS,
        ]
        .map(alive),
        lookup!(|e: &Error| decide(zookeeper::from_client(e.number, e.detail))),
        lookup!(|e: &Error| by_hand::zookeeper(e.number, e.detail).into()),
    );
}

fn fluss(bench: &mut Bench) {
    compare(
        bench,
        Domain::FLUSS,
        failures(Domain::FLUSS).map(from_row).collect(),
        [
            error(fluss::NOT_LEADER_OR_FOLLOWER, 0, ""),
            error(fluss::TABLE_NOT_EXIST, 0, ""),
            error(fluss::CLIENT_ERROR, 0, "Fluss buffer exhausted: no memory."),
        ],
        lookup!(|e: &Error| decide(fluss::from_client(e.number, &e.text))),
        lookup!(|e: &Error| by_hand::fluss(e.number, &e.text).into()),
    );
}

fn fauna(bench: &mut Bench) {
    let named = |name, status: u16| error(Code::new(Domain::FAUNA, 0), status.into(), name);
    let errors = failures(Domain::FAUNA).flat_map(|row| {
        let names = row.aliases().chain([row.name()]);
        Vec::from_iter(names.map(|name| named(name, row.http_status())))
    });
    compare(
        bench,
        Domain::FAUNA,
        errors.collect(),
        [
            named("contended_transaction", 409),
            named("limit_exceeded", 429),
            named("document_not_found", 400),
        ],
        lookup!(|e: &Error| decide(fauna::from_error(&e.text, e.detail as u16))),
        lookup!(|e: &Error| by_hand::fauna(&e.text, e.detail as u16).into()),
    );
}

/// Measures one system. `common` has the errors that dominate the skewed mix.
fn compare(
    bench: &mut Bench,
    domain: Domain,
    errors: BTreeSet<Error>,
    common: [Error; 3],
    derrno: &impl for<'a> Lookup<&'a Error>,
    by_hand: &impl for<'a> Lookup<&'a Error>,
) {
    for_each_combination(&errors, &|error| {
        let agree = derrno.answer(error) == by_hand.answer(error);
        assert!(agree, "by_hand::{domain} and derrno differ for {error:?}");
    });
    let errors: Vec<_> = errors.iter().collect();
    let case = Case {
        group: Group::Decision,
        table: domain.name(),
        size: errors.len(),
    };
    for mix in [
        Mix::uniform(&errors),
        Mix::skewed(&errors, common.each_ref()),
    ] {
        bench.compare(case, &mix, &[("derrno", derrno), ("by hand", by_hand)]);
    }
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
