//! Rust's answers, which bindings/go/vectors_test.go must reproduce. Each line has a question's name,
//! its numbers, its text and the answer, separated by tabs.

use std::collections::{BTreeMap, BTreeSet, HashSet, VecDeque};

use derrno::codes::errno::Platform;
use derrno::codes::{dqlite, jetstream};
use derrno::retry::{FOREVER, Failure, Options, Outcome, Request, Step, Verification};
use derrno::{Domain, Facts, Kind, Lost, Operation, Status, Verdict};
use derrno_codes::{Client, Definition, definitions};
use derrno_tests::retry::State;

const DOMAINS: &str = "errno gai dqlite sqlite raft dqlitepy etcd grpc zookeeper \
                       nats jetstream nats_status nats_err nats_client";

pub(super) fn all() -> String {
    let mut out = String::new();
    for name in DOMAINS.split(' ') {
        let domain = definitions().iter().find(|domain| domain.name == name);
        let domain = domain.expect("a domain");
        numbers(domain, &mut out);
        texts(domain, &mut out);
    }
    errnos(&mut out);
    let verdicts = distinct_verdicts();
    for facts in 0..=0xff {
        for verdict in &verdicts {
            let given = verdict.given(Facts::from_bits(facts)).bits();
            out += &format!("facts\t{} {facts}\t\t{given}\n", verdict.bits());
        }
        for (operation, can_verify) in (0..128).flat_map(|bits| [(bits, false), (bits, true)]) {
            let mut options = Options::new(FOREVER, Operation::from_bits(operation));
            (options.facts, options.can_verify) = (Facts::from_bits(facts), can_verify);
            if operation & Operation::UNIQUE.bits() != 0 {
                options.dedup_window_ms = FOREVER;
            }
            // Facts only change verdicts, so with facts it is enough to compare the validity.
            histories(&options, if facts == 0 { &verdicts } else { &[] }, &mut out);
        }
    }
    out
}

/// Every row, every number between and around the rows, and each context of the domain.
fn numbers(domain: &Definition, out: &mut String) {
    let id = domain.number;
    let status =
        |native, context| Status::new(Domain::new(id), native).with_context_number(context);
    let mut natives = BTreeSet::from([i32::MIN, -65_531, 65_541, i32::MAX]);
    let mut contexts = BTreeSet::from([0, 55]);
    for row in &domain.rows {
        let status = status(row.native, row.context);
        let (v, message) = (status.verdict(), row.message);
        *out += &format!(
            "row\t{id} {} {}\t\t{status} {} {} {} {} {} {} {message} {}\n",
            row.native,
            row.context,
            v.kind(),
            v.advice(),
            v.effect(),
            v.severity(),
            v.origin(),
            v.lost(),
            status.code().domain().number()
        );
        natives.extend([row.native, row.native + 1]);
        contexts.insert(row.context);
    }
    contexts.extend((400..600).filter(|_| domain.status_is_context));
    let span = domain.rows[0].native - 600..domain.rows[domain.rows.len() - 1].native + 600;
    let pairs = natives
        .iter()
        .flat_map(|native| contexts.iter().map(|context| (*native, *context)));
    for (native, context) in pairs.chain(span.map(|native| (native, 0))) {
        let verdict = status(native, context).verdict().bits();
        *out += &format!("number\t{id} {native} {context}\t\t{verdict}\n");
    }
}

/// Every wording and its near misses, through the text rules and the adapters.
fn texts(domain: &Definition, out: &mut String) {
    let mut cases = Vec::new();
    for (wording, row) in domain.wordings() {
        let bare: String = wording.split(['{', '}']).step_by(2).collect();
        let variants = [
            wording.to_uppercase(),
            format!("x{wording}"),
            wording.repeat(2),
            bare[..bare.len() - 1].to_owned(),
            bare,
        ];
        for text in variants {
            cases.extend([0, 1, row.native].map(|native| (native, text.clone())));
        }
    }
    for row in &domain.rows {
        cases.extend(
            [(row.native, ""), (row.native, "x"), (row.native + 1, "")]
                .map(|(native, text)| (native, text.to_owned())),
        );
        for (client, text) in row.details.prints {
            if [Client::NATS_GO, Client::GO_ZOOKEEPER, Client::GO_DQLITE].contains(client) {
                let kind = Some(row.verdict.kind()).filter(|kind| *kind != Kind::OK);
                *out += &format!("message\t\t{text}\t{}\n", kind.unwrap_or(Kind::UNKNOWN));
            }
        }
    }
    for (native, text) in cases {
        let mut put = |question, argument: u16, status: Status| {
            *out += &format!(
                "{question}\t{argument} {native}\t{text}\t{} {} {}\n",
                status.table_domain().number(),
                status.native(),
                status.context_number()
            );
        };
        put(
            "text",
            domain.number.into(),
            Status::new(Domain::new(domain.number), native).with_text(&text),
        );
        if domain.system == "dqlite" {
            put("dqlite", 0, dqlite::from_failure(native, &text));
        } else if domain.name == "jetstream" {
            for status in [1, 400, 599, 600] {
                put(
                    "jetstream",
                    status,
                    jetstream::from_error(native, status, &text),
                );
            }
        }
    }
}

fn errnos(out: &mut String) {
    for (target, platform, first) in [
        ("linux/amd64", Platform::LINUX, 1),
        ("linux/mipsle", Platform::MIPS, 1),
        ("darwin/arm64", Platform::DARWIN, 1),
        ("freebsd/amd64", Platform::FREEBSD, 1),
        ("netbsd/amd64", Platform::NETBSD, 1),
        ("openbsd/amd64", Platform::OPENBSD, 1),
        ("wasip1/wasm", Platform::WASI, 1),
        ("windows/amd64", Platform::WINSOCK, 10_000),
    ] {
        for number in first..first + 1200 {
            let name = platform.code(number).and_then(|code| code.name());
            *out += &format!("errno\t{number}\t{target}\t{}\n", name.unwrap_or(""));
        }
    }
}

/// One verdict from any system for each combination of the fields that safety depends on.
fn distinct_verdicts() -> Vec<Verdict> {
    let rows = definitions().iter().flat_map(|domain| &domain.rows);
    let verdicts = rows.flat_map(|row| [row.verdict, row.verdict.into_unlisted()]);
    let key = |v: Verdict| {
        let kind = (v.kind() == Kind::BUSY, v.kind().may_be_own_write());
        let flags = (kind, v.is_unlisted(), v.is_ok());
        let (advice, lost) = (v.advice().number(), v.lost().number());
        (advice, v.effect(), v.doubt().bits(), lost, flags)
    };
    let distinct: BTreeMap<_, _> = verdicts.map(|verdict| (key(verdict), verdict)).collect();
    distinct.into_values().collect()
}

// Any other event is the verdict of a failed attempt or read, with any facts above it.
const FACTS_SHIFT: u32 = 32;
const SUCCESS: i64 = -1;
const NOT_FOUND: i64 = -2;
const RULED_OUT: i64 = -3;

#[derive(Clone)]
struct Run {
    request: State,
    now: u32,
}

impl Run {
    /// Starts the next step, skipping any wait.
    fn start(&mut self) -> Step {
        loop {
            match self.request.poll(self.now) {
                Step::Wait(ms) => self.now += ms,
                step => return step,
            }
        }
    }

    fn after(&self, event: i64) -> Run {
        let mut next = self.clone();
        let verdict = Verdict::from_bits(event as u32);
        let facts = Facts::from_bits((event >> FACTS_SHIFT) as _);
        let failure = Failure::with_verdict(derrno::no_response().with_facts(facts), verdict);
        let answer = match event {
            SUCCESS => Ok(Verification::Found(())),
            NOT_FOUND => Ok(Verification::NotFound),
            RULED_OUT => Ok(Verification::RuledOut),
            _ => Err(verdict),
        };
        match (next.start(), event) {
            (Step::Verify, _) => next.request.report_verification(answer, next.now, 0),
            (_, SUCCESS) => next.request.report_success(None),
            _ => next.request.report_failure(&failure, None, next.now, 0),
        }
        next
    }

    /// Describes the next step and the doubt. Ruling the write out reveals the hidden obstacle.
    fn state(&self) -> String {
        let (mut next, doubt) = (self.clone(), self.request.doubt().bits());
        match next.start() {
            Step::Finished(Outcome::Done) => "done".to_owned(),
            Step::Verify => format!("verify {doubt} {}", self.after(RULED_OUT).state()),
            Step::Send if next.request.attempts() == self.request.attempts() => {
                format!("continue {doubt}")
            }
            Step::Send => format!("send {doubt}"),
            _ => format!(
                "{} {doubt}",
                self.request.stop_reason().expect("a reason").name()
            ),
        }
    }
}

/// Tries every event in every state that a request can reach.
fn histories(options: &Options, verdicts: &[Verdict], out: &mut String) {
    let (operation, facts) = (options.operation.bits(), options.facts.bits());
    let start = format!("{operation} {facts} {}", u8::from(options.can_verify));
    let request = Request::new(options, 0).into();
    let (mut queue, mut seen) = (
        VecDeque::from([(start, Run { request, now: 0 })]),
        HashSet::new(),
    );
    while let Some((history, run)) = queue.pop_front() {
        let state = run.state();
        *out += &format!("history\t{history}\t\t{state}\n");
        let bits = |verdict: Verdict| i64::from(verdict.bits());
        let events: Vec<i64> = match (seen.insert(state), run.clone().start()) {
            (true, Step::Send) => {
                let timeout = bits(Verdict::from_kind(Kind::TIMEOUT));
                let facts = [Facts::NONE, Facts::SEVERAL_STEPS, Facts::RESENT];
                let facts = facts.map(|more| i64::from((Facts::BEFORE_COMMIT | more).bits()));
                let uncommitted = facts.map(|facts| timeout | facts << FACTS_SHIFT);
                let uncommitted = uncommitted.into_iter().filter(|_| !verdicts.is_empty());
                verdicts
                    .iter()
                    .copied()
                    .map(bits)
                    .chain(uncommitted)
                    .collect()
            }
            (true, Step::Verify) => {
                let timeout = Verdict::from_kind(Kind::TIMEOUT);
                let reads = Lost::ALL.iter().map(|lost| bits(timeout.with_lost(*lost)));
                reads
                    .chain([
                        bits(Verdict::from_kind(Kind::NOT_FOUND)),
                        NOT_FOUND,
                        RULED_OUT,
                    ])
                    .collect()
            }
            _ => continue,
        };
        for event in events.into_iter().chain([SUCCESS]) {
            queue.push_back((format!("{history} {event}"), run.after(event)));
        }
    }
}
