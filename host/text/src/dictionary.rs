//! The search index, which contains system names, phrases, and the prefixes that introduce a code.

use derrno::{Domain, Table};

use crate::domains::Domains;
use crate::filter::Filter;
use crate::finding::Confidence;
use crate::form::{Condition, Rule};
use crate::generated::patterns::{GROUPS, OTHER_SOFTWARE};
use crate::groups;
use crate::literals::Literals;
use crate::number_formats::NumberFormat;
use crate::phrases::{self, Phrase};

/// The number of characters of a phrase that are indexed. A prefix of this length rarely occurs by
/// chance.
const PREFIX_LEN: usize = 16;

/// The meaning of an indexed literal.
#[derive(Clone, Copy)]
pub(crate) enum Pattern {
    /// A system name. `named` contains the system's domains, and `inside` contains those of its
    /// underlying components. If `is_whole` is `false`, the name also matches as the prefix of a
    /// longer word.
    System {
        named: Domains,
        inside: Domains,
        is_whole: bool,
    },
    /// The name of a program that embeds these domains.
    Host(Domains),
    /// The name of software that derrno does not cover.
    Other,
    /// An index into [`Dictionary::phrases`].
    Phrase(usize),
    /// An index into [`Dictionary::numbers`], and the result of [`NumberFormat::requires_number`].
    Number(usize, bool),
    /// A domain prefix in derrno's own output format, such as `zookeeper:`.
    Derrno,
}

pub(crate) struct Dictionary {
    pub(crate) literals: Literals,
    /// The patterns for each literal. Number formats are ordered by system.
    pub(crate) patterns: Vec<Vec<Pattern>>,
    /// For each literal, whether any of its patterns can start in the middle of a word.
    pub(crate) matches_inside_word: Vec<bool>,
    pub(crate) phrases: Vec<Phrase>,
    pub(crate) numbers: Vec<NumberFormat>,
}

impl Dictionary {
    /// Indexes the system names, phrases and number formats that pass the filter.
    pub(crate) fn new(filter: &Filter) -> Dictionary {
        let phrases = phrases::matching(filter);
        let forms = GROUPS.iter().flat_map(|system| system.codes);
        let numbers: Vec<_> = forms
            .flat_map(|form| NumberFormat::matching(form, filter))
            .collect();
        let mut entries = Vec::new();
        for_each_literal(&phrases, &numbers, |literal, pattern| {
            if filter.may_contain(literal.as_bytes()) {
                entries.push((literal.to_ascii_lowercase(), pattern));
            }
        });
        entries.sort_by(|one, other| one.0.cmp(&other.0));
        let by_literal = || entries.chunk_by(|one, other| one.0 == other.0);
        let literals = Literals::new(by_literal().map(|same| same[0].0.clone()).collect());
        let patterns = by_literal()
            .map(|same| same.iter().map(|entry| entry.1).collect())
            .collect();
        let follows_variable = |(_, pattern): &(String, Pattern)| match *pattern {
            Pattern::Phrase(i) => phrases[i].anchor > 0 || phrases[i].variable_ends.0,
            _ => false,
        };
        let matches_inside_word = by_literal()
            .map(|same| same.iter().any(follows_variable))
            .collect();
        Dictionary {
            literals,
            patterns,
            matches_inside_word,
            phrases,
            numbers,
        }
    }

    /// Returns the literals of the scanner's prefilter; see `Recogniser::literals`.
    pub(crate) fn triggers(&self) -> Vec<String> {
        let mut triggers = Vec::new();
        for_each_literal(&self.phrases, &self.numbers, |literal, pattern| {
            if self.is_trigger(literal, pattern) {
                let literal = literal.to_ascii_lowercase();
                // The scanner searches the raw log, in which quotes may be JSON-escaped.
                if literal.contains('"') {
                    triggers.push(prefix(&literal.replace('"', "\\\"")).to_owned());
                }
                triggers.push(prefix(&literal).to_owned());
            }
        });
        // A literal is redundant if another literal is a prefix of it.
        triggers.sort_unstable();
        triggers.dedup_by(|next, kept| next.starts_with(kept.as_str()));
        triggers
    }

    fn is_trigger(&self, literal: &str, pattern: Pattern) -> bool {
        match pattern {
            Pattern::System { .. } => true,
            Pattern::Host(_) | Pattern::Other => false,
            // Numbers such as 0x8000 are too common, for example in hex dumps.
            Pattern::Derrno => !literal.starts_with("0x"),
            Pattern::Number(i, _) => self.numbers[i]
                .form
                .rules
                .iter()
                .copied()
                .flatten()
                .any(is_sufficient),
            Pattern::Phrase(i) => {
                let phrase = &self.phrases[i];
                let is_word = phrase.stats.words < 2 && !phrase.pattern.contains('_');
                let may_hold = |condition: &Condition| match condition {
                    // A single word, as in `unknown: -1`, occurs in too many lines to be a useful
                    // trigger.
                    Condition::Numbered | Condition::Extended | Condition::After(_) => !is_word,
                    _ => phrase.evaluate_static(*condition) != Some(false),
                };
                phrase
                    .rules
                    .iter()
                    .any(|rule| is_sufficient(rule) && rule.0.iter().all(may_hold))
            }
        }
    }
}

fn prefix(text: &str) -> &str {
    text.char_indices()
        .nth(PREFIX_LEN)
        .map_or(text, |(end, _)| &text[..end])
}

/// Calls `add` with each literal to index and its meaning.
fn for_each_literal(
    phrases: &[Phrase],
    numbers: &[NumberFormat],
    mut add: impl FnMut(&str, Pattern),
) {
    for system in GROUPS {
        let (named, inside) = (
            Domains::from_slice(system.domains),
            Domains::from_slice(system.inside),
        );
        for word in system.words {
            let literal = word.trim_end_matches('*');
            add(
                literal,
                Pattern::System {
                    named,
                    inside,
                    is_whole: literal == *word,
                },
            );
        }
        for host in system.hosts {
            add(host, Pattern::Host(named.union(inside)));
        }
    }
    for domain in Domain::ALL
        .iter()
        .filter(|domain| groups::find(**domain).is_none())
    {
        let named = Domains::from_slice(&[*domain]);
        add(
            domain.system(),
            Pattern::System {
                named,
                inside: Domains::default(),
                is_whole: false,
            },
        );
    }
    for word in OTHER_SOFTWARE {
        add(word, Pattern::Other);
    }
    for (i, phrase) in phrases.iter().enumerate() {
        add(
            prefix(&String::from_utf8_lossy(phrase.anchor())),
            Pattern::Phrase(i),
        );
    }
    for (i, number) in numbers.iter().enumerate() {
        add(number.prefix, Pattern::Number(i, number.requires_number()));
    }
    let domains = Domain::ALL.iter().map(|domain| domain.name());
    for domain in domains.chain(Table::registered().map(Table::name)) {
        add(&format!("{domain}:"), Pattern::Derrno);
    }
    // An unregistered custom domain is printed as its number, 0x8000 and up.
    for digit in "89abcdef".chars() {
        add(&format!("0x{digit}"), Pattern::Derrno);
    }
}

/// Returns `true` if a rule can yield a likely or sure finding in a line that does not mention the
/// system. Other rules need no trigger, because the system name already acts as a trigger.
fn is_sufficient((conditions, confidence): &Rule) -> bool {
    use Condition::{Mentions, Named, NamedBefore, NamedDirectly, OwnPath};
    let needs_name = |condition: &Condition| {
        matches!(
            condition,
            Named | NamedDirectly | NamedBefore | Mentions(_) | OwnPath
        )
    };
    confidence.is_some_and(|confidence| confidence <= Confidence::Likely)
        && !conditions.iter().any(needs_name)
}
