//! The fields of a code in words: what `derrno explain --full` and the site say of each.

use derrno::retry::{Act, Request, Server, Why};
use derrno::{Code, Effect, Lost, Row, Situation, Verdict};

use crate::builtin::domain;

/// What happened to a write, in words. The answer to a repeat may be about the first try, which made what is now
/// "there already": so it speaks of this try alone.
#[must_use]
pub fn effect(verdict: Verdict) -> &'static str {
    match verdict.effect() {
        Effect::NONE => "there is no write to speak of",
        Effect::NOT_APPLIED if verdict.kind().manner().is_ambiguous() => {
            "this try did not happen; an earlier try in doubt may have"
        }
        Effect::NOT_APPLIED => "this try surely did not happen",
        Effect::MAYBE_APPLIED => "the write may have happened",
        _ => "the write happened",
    }
}

/// What to replace before the next try, in words.
#[must_use]
pub const fn lost(lost: Lost) -> &'static str {
    match lost {
        Lost::NOTHING => "nothing is gone",
        Lost::STATEMENT => "prepare, open or subscribe again",
        Lost::TRANSACTION => "run the transaction again from its BEGIN",
        Lost::LINK => "connect again with the same handle; what the server keeps for it survives",
        Lost::SESSION => "open a new session, then what it owned: locks, watches, transaction, statements",
        Lost::HANDLE => "close the client object and make a new one",
        Lost::NODE => "restart or replace the node",
        _ => "unknown to this version",
    }
}

/// What the retry engine does first after a failure, for the three kinds of requests: whose it is, and the step.
pub fn first_steps(verdict: Verdict) -> impl Iterator<Item = (&'static str, String)> {
    [
        ("a plain request", Situation::PLAIN),
        ("an idempotent one", Situation::IDEMPOTENT),
        ("one of a transaction", Situation::IN_TRANSACTION | Situation::CAN_REDO),
    ]
    .into_iter()
    .map(move |(request, situation)| (request, first_step(verdict, situation)))
}

/// The random bits that make the retry engine wait longest.
const LATEST: u32 = 0xf174_d0af;

/// What the retry engine does after a first send that failed so, within a deadline of a minute: the step, and the
/// longest wait before it.
fn first_step(verdict: Verdict, situation: Situation) -> String {
    let first = |random| {
        let (mut request, mut server) = (Request::new(0, 60_000, situation), Server::NEW);
        request.next(&mut server, 0, random);
        request.got(&mut server, verdict, 0, 0, random);
        (request.step(), request.wait(&server, 0))
    };
    let (step, _) = first(0);
    let words = match step.act() {
        Act::SEND => "send it again".to_owned(),
        Act::REDO => "run the transaction again".to_owned(),
        Act::LOOK => "look whether it is there".to_owned(),
        act => act.name().replace('_', " "),
    };
    match step.why() {
        Why::NONE if step.is_end() => words,
        Why::NONE => match first(LATEST).1 {
            0 => format!("{words} at once"),
            latest => format!("{words} within {latest} ms"),
        },
        Why::ANSWER => format!("{words}, no repeat helps"),
        Why::TWICE => format!("{words}, a repeat could do it twice"),
        Why::LOST => format!("{words}, the {} is lost", step.lost()),
        why => format!("{words}, {}", why.name().replace('_', " ")),
    }
}

/// When the context of a code applies, in words; `None` for no context.
#[must_use]
pub fn context(code: Code, row: Option<Row>) -> Option<String> {
    let context = code.context();
    if context == 0 {
        return None;
    }
    if let Some(row) = row.filter(|row| row.context() == context && !row.text().is_empty()) {
        return Some(format!("with the text `{}`", row.text()));
    }
    let decl = domain(code.domain().name());
    let named = decl.and_then(|decl| decl.contexts.iter().find(|named| named.number == context));
    Some(match named.map(|named| named.label) {
        Some(words) if !words.is_empty() => words.to_owned(),
        _ if decl.is_some_and(|decl| decl.status_is_context) => format!("with HTTP status {context}"),
        _ => format!("in context {context}"),
    })
}

/// A class and its parents, `kazoo:NoNodeError < ZookeeperError < KazooException`, then the chain of
/// its second parent.
#[must_use]
pub fn chain(class: Row) -> String {
    let up = |class| std::iter::successors(Some(class), Row::parent);
    let mut text = format!("{}:", class.table().name());
    let join = |first| up(first).map(|class| class.name()).collect::<Vec<_>>().join(" < ");
    text += &join(class);
    if let Some(second) = class.second_parent() {
        text += " and ";
        text += &join(second);
    }
    text
}

/// The page of a code on the site: `zookeeper/CONNECTIONLOSS`, and `fauna/time_out#@503` for a variant. `None` for a row of
/// a table of your own. It never changes.
#[must_use]
pub fn page(row: &Row) -> Option<String> {
    let domain = domain(row.table().name())?;
    let plain = |c: char| if c.is_ascii_alphanumeric() || "_-.".contains(c) { c } else { '_' };
    let name: String = row.name().chars().map(plain).collect();
    Some(match row.context() {
        0 => format!("{}/{name}", domain.name),
        context => format!("{}/{name}#@{context}", domain.name),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_wait_is_said() {
        for verdict in
            [derrno::Kind::THROTTLED, derrno::Kind::NOT_LEADER, derrno::Kind::UNAVAILABLE].map(Verdict::of)
        {
            let wait = |random| {
                let (mut request, mut server) = (Request::new(0, 60_000, Situation::IDEMPOTENT), Server::NEW);
                request.next(&mut server, 0, random);
                request.got(&mut server, verdict, 0, 0, random);
                request.wait(&server, 0)
            };
            assert_eq!((0..1 << 16).map(wait).max(), Some(wait(LATEST)), "{}", verdict.kind());
        }
    }
}
