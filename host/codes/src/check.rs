//! What is wrong with declared rows: every fault at once, each at its row.

use std::collections::{HashMap, HashSet};

use derrno::Effect;
use derrno::table::declare::{MOST, malformed, out_of_order, printable};

use crate::{Domain, RowDecl, causes};

/// Of a name, or an alias, that no table can hold.
pub(crate) const LONG_NAME: &str = "a name has more than 65535 bytes";
/// Of a row that bears a name of another.
pub(crate) const TAKEN: &str = "a name of `{}` is taken by `{other}`; every name stands once";

/// The faults of all domains of derrno's, a line each: file, line, and what to write.
#[must_use]
pub fn faults() -> Vec<String> {
    let next = crate::ALL.last().map_or(1, |last| last.number + 1);
    let numbers = crate::ALL.windows(2).filter(|pair| pair[0].number == pair[1].number);
    let numbers = numbers.map(|pair| {
        let (one, other, number) = (pair[0].name, pair[1].name, pair[0].number);
        format!("host/codes/src/systems: `{one}` and `{other}` have the number {number}; {next} is free")
    });
    numbers.chain(crate::ALL.iter().flat_map(of_domain)).collect()
}

/// The faults of a domain.
#[must_use]
pub fn of_domain(domain: &Domain) -> Vec<String> {
    let rows = domain.decl.rows;
    let mut faults = Vec::new();
    let mut say = |row: &RowDecl, sentence: String| {
        faults.push(format!("{}:{}: {sentence}", row.at.file(), row.at.line()));
    };
    let aliases: usize = rows.iter().map(|row| row.aliases.len()).sum();
    if rows.is_empty() || rows.len() + aliases > MOST {
        return vec![format!("{}: a domain has between 1 and {MOST} rows and aliases", domain.name)];
    }
    let mut names = HashMap::new();
    for (i, row) in rows.iter().enumerate() {
        let name = row.name;
        if let Some(sentence) = malformed(name, row.message) {
            say(row, sentence.concat());
        }
        let texts = row.prints.iter().map(|(_, text)| *text);
        if let Some(words) = destroys(row.message) {
            say(row, format!("`{}`: say what is lost by `{words}`", row.message));
        }
        for text in texts.chain([row.text, row.note]).chain(row.aliases.iter().copied()) {
            if !printable(text.as_bytes()) {
                say(row, format!("`{name}` has a character outside printable ASCII in `{text}`"));
            }
        }
        if i > 0 {
            let above = &rows[i - 1];
            let place = |row: &RowDecl| (row.native, row.context);
            if let Some(sentence) = out_of_order((above.name, place(above)), (name, place(row))) {
                say(row, sentence.concat());
            }
        }
        // A variant is found by the name of its base row.
        let own = (i == 0 || rows[i - 1].native != row.native).then_some(name);
        for name in own.into_iter().chain(row.aliases.iter().copied()) {
            if name.len() > usize::from(u16::MAX) {
                say(row, LONG_NAME.to_owned());
            }
            if let Some(other) = names.insert(name, row.name) {
                say(row, TAKEN.replace("{}", row.name).replace("{other}", other));
            }
        }
        if domain.decl.primary > 0 && row.native < 0 {
            say(row, format!("`{name}` has a negative number and so no primary code"));
        }
        for parent in [row.parent, row.second_parent] {
            if !parent.is_empty() && !rows.iter().any(|row| row.name == parent) {
                say(row, format!("`{name}` names the class `{parent}`, which has no row"));
            }
        }
        let up = |name: &&str| rows.iter().find(|row| row.name == *name).map(|row| row.parent);
        if std::iter::successors(Some(name), up).take(rows.len() + 1).count() > rows.len() {
            say(row, format!("the parents of `{name}` form a ring"));
        }
        let classes = crate::domain(domain.decl.classes).map_or(&[][..], |classes| classes.decl.rows);
        if !row.raised_as.is_empty() && !classes.iter().any(|class| class.name == row.raised_as) {
            say(row, format!("`{name}` names the class `{}`, which has no row", row.raised_as));
        }
    }
    faults.extend(of_causes(domain));
    faults
}

/// The most characters that a column of a terminal has room for: of a sign, a check, a fix.
const WIDTHS: [usize; 3] = [60, 60, 100];

/// What somebody types once, and does not get his data back.
const DESTROYS: &[&str] = &[
    "@seclevel",
    "unsafelegacy",
    "cleanup.policy=delete",
    "format()",
    "begin(true)",
    "flash_erase",
    "erase_flash",
    "flushall",
    "flushdb",
    "rm -r",
    "mkfs",
    "wipe",
    "down -v",
    "system prune",
    "volume prune",
    "resetwal",
    "application-reset",
    "force_reset",
    "drop database",
    "drop and create",
    "drop the slot",
    "delete it and create",
    "delete and create",
    "delete the data",
    "delete the directory",
    "delete the volume",
    "delete the topic",
    "delete the stream",
    "delete the consumer",
    "delete the queue",
    "delete its data",
    "delete its directory",
    "clear its data",
    "remove its data",
];

/// How an advice says what is lost, or makes sure before it.
const WARNS: &[&str] = &[
    "lose",
    "lost",
    "forget",
    "deletes",
    "copy",
    "copies",
    "dump",
    "back up",
    "backup",
    "only if",
    "only where",
    "only when",
    "only for",
    "may go",
    "nothing in it",
    "not delete",
    "refuses",
];

/// The words of an advice that destroy data or weaken TLS, where it does not say so. Whoever reads it at night types it.
///
/// ```
/// use derrno_codes::check::destroys;
///
/// assert_eq!(destroys("a node of another cluster; clear its data directory"), Some("clear its data"));
/// assert_eq!(destroys("clear its data directory: what only this node has is lost"), None);
/// ```
#[must_use]
pub fn destroys(advice: &str) -> Option<&'static str> {
    let advice = advice.to_ascii_lowercase();
    let first = |all: &[&'static str]| all.iter().copied().find(|words| advice.contains(words));
    first(DESTROYS).filter(|_| first(WARNS).is_none())
}

/// The faults of a domain's causes.
fn of_causes(domain: &Domain) -> Vec<String> {
    let mut faults = Vec::new();
    let mut seen = HashSet::new();
    for known in causes::of_domain(domain.name) {
        let mut say = |sentence: String| {
            faults.push(format!("{}:{}: {sentence}", known.at.file(), known.at.line()));
        };
        let mut in_doubt = false;
        for name in known.names {
            let (row, context) = match name.rsplit_once('@') {
                Some((row, context)) => (row, context.parse().unwrap_or(u16::MAX)),
                None => (*name, 0),
            };
            match domain
                .decl
                .rows
                .iter()
                .find(|one| (one.name == row || row.is_empty()) && one.context == context)
            {
                Some(row) => in_doubt |= row.verdict.effect() == Effect::MAYBE_APPLIED,
                None => say(format!("{} has no code `{name}`", domain.name)),
            }
            if !seen.insert(name) {
                say(format!("`{name}` has causes already"));
            }
        }
        if known.causes.is_empty() && !known.names.iter().all(|name| name.contains('@')) {
            say("a code stands here for its causes, and has none".to_owned());
        }
        for cause in known.causes {
            for (text, most) in [cause.sign, cause.check, cause.fix].into_iter().zip(WIDTHS) {
                if text.len() > most {
                    say(format!("`{text}` is longer than {most} characters"));
                }
            }
            // What became of a write the code says, and not what else stands in the line.
            if in_doubt && ["nothing was", "nothing came"].iter().any(|claim| cause.fix.contains(claim)) {
                say(format!("`{}` says of a write in doubt that it was not made", cause.fix));
            }
            if let Some(words) = destroys(cause.fix) {
                say(format!("`{}`: say what is lost by `{words}`", cause.fix));
            }
            if cause.sign.is_empty() || cause.fix.is_empty() || cause.source.is_empty() {
                say(format!("`{}` lacks a sign, a fix or a source", cause.sign));
            }
        }
        let texts = known.causes.iter().flat_map(|one| [one.sign, one.check, one.fix, one.source]);
        for text in texts.chain([known.stays]).filter(|text| !printable(text.as_bytes())) {
            say(format!("`{text}` has a character outside printable ASCII"));
        }
        if known.stays.len() > 100 {
            say(format!("`{}` is longer than 100 characters", known.stays));
        }
    }
    faults
}
