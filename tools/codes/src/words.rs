//! Descriptions of the fields of a code, as printed by `derrno explain --full` and the site.

use derrno::retry::{FOREVER, Failure, Options, Outcome, Request, StopReason};
use derrno::{Advice, Domain, Doubt, Effect, Facts, Lost, Operation, Row, Status, Verdict};

use crate::builtin::domain;

/// Describes an effect. The description refers to this attempt only, because a retry can fail with
/// "already exists" after an earlier attempt succeeded.
#[must_use]
pub fn effect(verdict: Verdict) -> &'static str {
    match verdict.effect() {
        Effect::NONE => "the code is not a failure",
        Effect::NOT_APPLIED if verdict.kind().may_be_own_write() => {
            "this attempt was not applied, but an earlier one in doubt may have been"
        }
        Effect::NOT_APPLIED => "this attempt was not applied",
        Effect::MAYBE_APPLIED => "the write may have been applied",
        _ => "the write was applied",
    }
}

/// Each known reason for doubt, the fact that rules it out, and what that fact states.
#[rustfmt::skip]
const SETTLED_BY: [(Doubt, Facts, &str); 4] = [
    (Doubt::EARLIER_COPY, Facts::SENT_ONCE, "no client or proxy sent the request twice"),
    (Doubt::EARLIER_STEP, Facts::SINGLE_STEP, "the request is one command or statement"),
    (Doubt::OTHER_REPLICA, Facts::UNREPLICATED, "only one server and one stream can receive the request"),
    (Doubt::COMMIT, Facts::BEFORE_COMMIT, "the request does not commit its transaction"),
];

/// Describes each reason why a write is in doubt, with the fact that settles it.
#[must_use]
pub fn doubt(code: Status) -> Vec<String> {
    let doubt = code.verdict().doubt();
    if doubt == Doubt::UNKNOWN {
        return vec!["unknown: settled only by the facts not_sent and read".to_owned()];
    }
    let describe = |(reason, fact, meaning): &(Doubt, Facts, &str)| {
        let name: String = reason.names().collect();
        if code.with_facts(*fact).verdict().doubt().contains(*reason) {
            format!("{name}: follows from the facts of this call")
        } else {
            let fact: String = fact.names().collect();
            format!("{name}: settled by the fact {fact} ({meaning})")
        }
    };
    let reasons = SETTLED_BY
        .iter()
        .filter(|(reason, ..)| doubt.contains(*reason));
    reasons.map(describe).collect()
}

/// Describes the evidence for the effect of a row, including the review if there is one.
#[must_use]
pub fn evidence(row: &Row) -> String {
    let level = crate::evidence(row).name();
    crate::review(row).map_or_else(|| level.to_owned(), |review| format!("{level}: {review}"))
}

/// Describes what must be replaced before the next attempt.
#[must_use]
pub const fn lost(lost: Lost) -> &'static str {
    match lost {
        Lost::NOTHING => "nothing needs to be replaced",
        Lost::STATEMENT => "prepare, open or subscribe again",
        Lost::TRANSACTION => "run the transaction again from its BEGIN",
        Lost::LINK => "reconnect with the same handle; the server keeps its state",
        Lost::SESSION => {
            "open a new session, and recreate its locks, watches, transaction and statements"
        }
        Lost::HANDLE => "close the client object and create a new one",
        Lost::NODE => "restart or replace the node",
        _ => "unknown to this version",
    }
}

/// Returns a label and the retry loop's first step after a failure for three common operations.
pub fn first_steps(verdict: Verdict) -> impl Iterator<Item = (&'static str, String)> {
    [
        ("a single write", Operation::SINGLE_WRITE),
        ("an idempotent request", Operation::IDEMPOTENT),
        ("a whole transaction", Operation::SINGLE_WRITE.transaction()),
    ]
    .into_iter()
    .map(move |(request, operation)| (request, first_step(verdict, operation)))
}

fn first_step(verdict: Verdict, operation: Operation) -> String {
    if verdict.is_ok() {
        return Outcome::Done.to_string();
    }
    if verdict.may_retry(operation) {
        let continues = verdict.advice() == Advice::CONTINUE;
        return if continues { "call again" } else { "retry" }.to_owned();
    }
    let mut request = Request::new(&Options::new(FOREVER, operation), 0);
    let failure = Failure::with_verdict(Status::from_parts(Domain::NONE, 0, 0), verdict);
    request.poll(0);
    request.report_failure(&failure, None, 0, 0);
    match (request.outcome(), request.stop_reason()) {
        (outcome, None) => outcome.to_string(),
        (outcome, Some(StopReason::SessionLost)) => {
            format!("{outcome}, the {} is lost", request.lost())
        }
        (outcome, Some(reason)) => format!("{outcome}, {reason}"),
    }
}

/// Describes when the context of a code applies. Returns `None` if the code has no context.
#[must_use]
pub fn context(code: Status, row: Option<Row>) -> Option<String> {
    let context = code.context_number();
    if context == 0 {
        return None;
    }
    if let Some(row) = row.filter(|row| row.context_number() == context && !row.text().is_empty()) {
        return Some(format!("with the text `{}`", row.text()));
    }
    let decl = domain(code.table_domain().name());
    let named = decl.and_then(|decl| decl.contexts.iter().find(|named| named.number == context));
    Some(match named.map(|named| named.label) {
        Some(words) if !words.is_empty() => words.to_owned(),
        _ if decl.is_some_and(|decl| decl.status_is_context) => {
            format!("with HTTP status {context}")
        }
        _ => format!("in context {context}"),
    })
}

/// Formats an exception class and its ancestors, as in `kazoo:NoNodeError < ZookeeperError <
/// KazooException`. If there is a second parent, it is appended along with its ancestors.
#[must_use]
pub fn chain(class: Row) -> String {
    let up = |class| std::iter::successors(Some(class), Row::parent);
    let mut text = format!("{}:", class.table().name());
    let join = |first| {
        up(first)
            .map(|class| class.name())
            .collect::<Vec<_>>()
            .join(" < ")
    };
    text += &join(class);
    if let Some(second) = class.second_parent() {
        text += " and ";
        text += &join(second);
    }
    text
}

/// Returns the stable path of a code's page on the site: `zookeeper/CONNECTIONLOSS`, or
/// `fauna/time_out#@503` for a variant. Returns `None` for a custom row.
#[must_use]
pub fn page(row: &Row) -> Option<String> {
    let domain = domain(row.table().name())?;
    let plain = |c: char| {
        if c.is_ascii_alphanumeric() || "_-.".contains(c) {
            c
        } else {
            '_'
        }
    };
    let name: String = row.name().chars().map(plain).collect();
    Some(match row.context_number() {
        0 => format!("{}/{name}", domain.name),
        context => format!("{}/{name}#@{context}", domain.name),
    })
}
