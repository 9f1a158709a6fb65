//! `derrno export --format vectors`: the library's answers, which a port must reproduce.
//! docs/EXPORT.md describes the lines.

use std::collections::{BTreeMap, BTreeSet, HashSet, VecDeque};
use std::io::{self, Write};

use derrno::codes::errno::Platform;
use derrno::codes::{dqlite, jetstream};
use derrno::retry::{FOREVER, Failure, Options, Outcome, Request, Step, Verification};
use derrno::{Domain, Facts, Kind, Lost, Operation, Status, Verdict};
use derrno_codes::{Client, Definition, definitions};

/// The most consecutive numbers that are tried in one domain.
const MAX_SPAN: usize = 15_000;
/// Longer than any history takes.
const TIMEOUT_MS: u32 = 3_600_000;
// The flags of a history.
const VERIFY: u8 = 1;
const RESUMED: u8 = 2;

pub(super) fn write(to: &mut impl Write) -> io::Result<()> {
    let mut out = String::new();
    for domain in definitions() {
        numbers(domain, &mut out);
        texts(domain, &mut out);
    }
    errnos(&mut out);
    let verdicts = distinct_verdicts();
    for operation in (0..=0xff).map(Operation::from_bits) {
        for verdict in verdicts.iter().filter(|_| operation.is_valid()) {
            let (bits, answer) = (verdict.bits(), verdict.may_retry(operation));
            out += &format!("may_retry\t{bits} {}\t\t{answer}\n", operation.bits());
        }
    }
    for facts in 0..=0xff {
        for verdict in &verdicts {
            let given = verdict.given(Facts::from_bits(facts)).bits();
            out += &format!("facts\t{} {facts}\t\t{given}\n", verdict.bits());
        }
        let operations = (0..=0xff).map(Operation::from_bits);
        let operations = operations.filter(|operation| operation.is_valid() || facts == 0);
        for (operation, flags) in operations.flat_map(|one| (0..4).map(move |flags| (one, flags))) {
            let mut options = Options::new(TIMEOUT_MS, operation);
            options.facts = Facts::from_bits(facts);
            (options.can_verify, options.resumed) = (flags & VERIFY != 0, flags & RESUMED != 0);
            if operation.bits() & Operation::UNIQUE.bits() != 0 {
                options.dedup_window_ms = FOREVER;
            }
            // Facts only change verdicts, so with facts it is enough to compare the validity.
            histories(&options, if facts == 0 { &verdicts } else { &[] }, &mut out);
        }
    }
    to.write_all(out.as_bytes())
}

/// Every row, every number between and around the rows, and each context of the domain.
fn numbers(domain: &Definition, out: &mut String) {
    let id = domain.number;
    let status =
        |native, context| Status::new(Domain::new(id), native).with_context_number(context);
    let mut natives = BTreeSet::from([i32::MIN, -65_531, 65_541, i32::MAX]);
    let last_context = if domain.status_is_context { 55 } else { 255 };
    let mut contexts = BTreeSet::from([0, last_context]);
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
    for (native, context) in pairs.chain(span.take(MAX_SPAN).map(|native| (native, 0))) {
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
            bare.chars().take(bare.chars().count() - 1).collect(),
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
    if domain.name == "sqlite" {
        // Extended codes, and the numbers around the largest column count that dqlite can report.
        for (wording, row) in domain.wordings() {
            cases.push((row.native + 0x100, wording.to_owned()));
        }
        cases.extend([-1, 2000, 2001].map(|native| (native, "id".to_owned())));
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
            Status::new(Domain::new(domain.number), native).with_wording(&text),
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
const DEADLINE: i64 = -4;

/// Starts the next step, skipping any wait.
fn start(request: &mut Request, now: &mut u32) -> Step {
    loop {
        match request.poll(*now) {
            Step::Wait(ms) => *now += ms,
            step => return step,
        }
    }
}

/// Describes the next step, the doubt and the missing facts after these events.
fn state(options: &Options, events: &[i64]) -> String {
    let (mut request, mut now) = (Request::new(options, 0), 0);
    for &event in events {
        if event == DEADLINE {
            now = TIMEOUT_MS;
            continue;
        }
        let verdict = Verdict::from_bits(event as u32);
        let facts = Facts::from_bits((event >> FACTS_SHIFT) as _);
        let failure = Failure::with_verdict(derrno::no_response().with_facts(facts), verdict);
        let answer = match event {
            SUCCESS => Ok(Verification::Found(())),
            NOT_FOUND => Ok(Verification::NotFound),
            RULED_OUT => Ok(Verification::RuledOut),
            _ => Err(verdict),
        };
        match (start(&mut request, &mut now), event) {
            (Step::Verify, _) => request.report_verification(answer, now, 0),
            (_, SUCCESS) => request.report_success(None),
            _ => request.report_failure(&failure, None, now, 0),
        }
    }
    let doubt = format!(
        "{} {}",
        request.doubt().bits(),
        request.missing_facts().bits()
    );
    let attempts = request.attempts();
    match (start(&mut request, &mut now), request.stop_reason()) {
        (_, Some(reason)) => format!("{} {doubt}", reason.name()),
        (Step::Finished(Outcome::Done), _) => "done".to_owned(),
        // Ruling the write out reveals the hidden obstacle.
        (Step::Verify, _) => format!(
            "verify {doubt} {}",
            state(options, &then(events, RULED_OUT))
        ),
        _ if request.attempts() == attempts => format!("continue {doubt}"),
        _ => format!("send {doubt}"),
    }
}

fn then(events: &[i64], event: i64) -> Vec<i64> {
    [events, &[event]].concat()
}

/// Tries every event in every state that a request can reach.
fn histories(options: &Options, verdicts: &[Verdict], out: &mut String) {
    let (operation, facts) = (options.operation.bits(), options.facts.bits());
    let mut put = |events: &[i64], state: &str| {
        *out += &format!(
            "history\t{operation} {facts} {}",
            u8::from(options.can_verify) * VERIFY + u8::from(options.resumed) * RESUMED
        );
        out.extend(events.iter().map(|event| format!(" {event}")));
        *out += &format!("\t\t{state}\n");
    };
    let bits = |verdict: Verdict| i64::from(verdict.bits());
    let timeout = Verdict::from_kind(Kind::TIMEOUT);
    let mut failures: Vec<i64> = verdicts.iter().copied().map(bits).collect();
    if !verdicts.is_empty() {
        let facts = [Facts::NONE, Facts::SEVERAL_STEPS, Facts::RESENT];
        let facts = facts.map(|more| i64::from((Facts::BEFORE_COMMIT | more).bits()));
        failures.extend(facts.map(|facts| bits(timeout) | facts << FACTS_SHIFT));
        failures.push(bits(timeout) | i64::from(Facts::NOT_SENT.bits()) << FACTS_SHIFT);
    }
    let mut answers = vec![
        bits(Verdict::from_kind(Kind::NOT_FOUND)),
        NOT_FOUND,
        RULED_OUT,
    ];
    answers.extend(Lost::ALL.iter().map(|lost| bits(timeout.with_lost(*lost))));

    let (mut queue, mut seen) = (VecDeque::from([Vec::new()]), HashSet::new());
    let mut seen_late = HashSet::new();
    while let Some(history) = queue.pop_front() {
        let now = state(options, &history);
        put(&history, &now);
        let events = match now.split(' ').next() {
            Some("send" | "continue") => &failures,
            Some("verify") => &answers,
            _ => continue,
        };
        let late = then(&history, DEADLINE);
        let late_state = state(options, &late);
        if !history.is_empty() && seen_late.insert((now.clone(), late_state.clone())) {
            put(&late, &late_state);
        }
        if seen.insert(now) {
            queue.extend(
                events
                    .iter()
                    .chain(&[SUCCESS])
                    .map(|event| then(&history, *event)),
            );
        }
    }
}
