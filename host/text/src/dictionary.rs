//! What to look for: the words that name systems, the texts and names of all rows in their forms, and the words that
//! lead to a code.

use std::collections::BTreeMap;

use daachorse::{DoubleArrayAhoCorasick, DoubleArrayAhoCorasickBuilder};
use derrno::{Domain, Table};
use derrno_codes::Unescaped;

use crate::codes::{self, Client, Row, rows};
use crate::domains::Domains;
use crate::finding::{Confidence, Evidence, Layer, Meaning, Origin};
use crate::form::{Condition, Group, NameForm, Names, Rule, Rules, TextForm};
use crate::generated::patterns::{GROUPS, OTHER_SOFTWARE};
use crate::groups;
use crate::hit::Phrase;
use crate::number_formats::NumberFormat;
use crate::readers::same;
use crate::stopwords::TextStats;

/// How many characters of a text are looked for first, and then the rest: enough to be rare, and half of the memory.
const LEADING: usize = 16;

/// What a literal of the automaton leads to.
#[derive(Clone, Copy)]
pub(crate) enum Pattern {
    /// A word that names these domains, and those inside; whether it ends where the literal ends.
    System { named: Domains, inside: Domains, is_whole: bool },
    /// A program with these domains inside.
    Host(Domains),
    /// A system that is none of derrno's.
    Other,
    /// By its place in the list.
    Phrase(usize),
    /// By its place in the list, and whether it [wants a number](NumberFormat::wants_number).
    Number(usize, bool),
    /// `zookeeper:`, which derrno prints before a number.
    Derrno,
}

/// Finds literals in lower case; each match has the place of its literal in the list.
pub(crate) type Automaton = DoubleArrayAhoCorasick<u32>;

/// The automaton of literals that are in lower case, and each there once.
pub(crate) fn automaton(literals: impl IntoIterator<Item = impl AsRef<[u8]>>) -> Automaton {
    let builder = DoubleArrayAhoCorasickBuilder::new().use_prefilter(false); // it pays for few literals
    builder.build(literals).expect("the literals fit in an automaton")
}

/// All that is looked for.
pub(crate) struct Dictionary {
    pub(crate) automaton: Automaton,
    /// By literal. Number formats are in the order of their systems.
    pub(crate) patterns: Vec<Vec<Pattern>>,
    pub(crate) phrases: Vec<Phrase>,
    pub(crate) numbers: Vec<NumberFormat>,
    /// What a program that reads much looks for first; see `Recogniser::literals`.
    pub(crate) leading: Vec<String>,
}

impl Dictionary {
    pub(crate) fn new() -> Dictionary {
        let phrases = phrases();
        let forms = GROUPS.iter().flat_map(|system| system.codes);
        let numbers: Vec<_> = forms.flat_map(NumberFormat::all).collect();
        let mut literals: BTreeMap<String, Vec<Pattern>> = BTreeMap::new();
        let mut leading = Vec::new();
        let mut add = |literal: &str, leads: bool, pattern: Pattern| {
            let literal = literal.to_ascii_lowercase();
            if leads {
                // They are looked for in a log as it is, where JSON has escaped its quotes.
                let forms = [literal.clone(), literal.replace('"', "\\\"")];
                leading.extend(forms.map(|form| form.chars().take(LEADING).collect::<String>()));
            }
            literals.entry(literal).or_default().push(pattern);
        };
        for system in GROUPS {
            let (named, inside) = (Domains::of(system.domains), Domains::of(system.inside));
            for word in system.words {
                let literal = word.trim_end_matches('*');
                add(literal, true, Pattern::System { named, inside, is_whole: literal == *word });
            }
            for host in system.hosts {
                add(host, false, Pattern::Host(named.or(inside)));
            }
        }
        for domain in Domain::ALL.iter().filter(|domain| groups::find(**domain).is_none()) {
            let named = Domains::of(&[*domain]);
            add(
                domain.system(),
                true,
                Pattern::System { named, inside: Domains::default(), is_whole: false },
            );
        }
        for word in OTHER_SOFTWARE {
            add(word, false, Pattern::Other);
        }
        for (i, phrase) in phrases.iter().enumerate() {
            let anchor: String = String::from_utf8_lossy(phrase.anchor()).chars().take(LEADING).collect();
            let is_word = phrase.stats.words < 2 && !phrase.pattern.contains('_');
            let leads = phrase.rules.iter().any(|rule| {
                let holds = |sign: &Condition| match sign {
                    // `unknown: -1`: too many lines have the word.
                    Condition::Numbered | Condition::Extended | Condition::After(_) => !is_word,
                    _ => phrase.always(*sign) != Some(false),
                };
                leads(rule) && rule.0.iter().all(holds)
            });
            add(&anchor, leads, Pattern::Phrase(i));
        }
        for (i, number) in numbers.iter().enumerate() {
            add(
                number.lead,
                number.form.rules.iter().copied().flatten().any(leads),
                Pattern::Number(i, number.wants_number()),
            );
        }
        let domains = Domain::ALL.iter().map(|domain| domain.name());
        for domain in domains.chain(Table::registered().map(Table::name)) {
            add(&format!("{domain}:"), true, Pattern::Derrno);
        }
        // A domain that is not registered is printed as its number, 0x8000 and up. Any dump has such numbers.
        for digit in "89abcdef".chars() {
            add(&format!("0x{digit}"), false, Pattern::Derrno);
        }
        let automaton = automaton(literals.keys());
        // A literal that begins with another one finds nothing more.
        leading.sort();
        leading.dedup_by(|next, kept| next.starts_with(kept.as_str()));
        Dictionary { automaton, patterns: literals.into_values().collect(), phrases, numbers, leading }
    }
}

/// Whether a rule can make a line likely that does not name the system; otherwise that name leads to the line.
fn leads((signs, confidence): &Rule) -> bool {
    let named = |sign: &Condition| {
        matches!(
            sign,
            Condition::Named
                | Condition::NamedDirectly
                | Condition::NamedBefore
                | Condition::Mentions(_)
                | Condition::OwnPath
        )
    };
    confidence.is_some_and(|confidence| confidence <= Confidence::Likely) && !signs.iter().any(named)
}

/// The texts and names of all rows in the forms of their clients, and the texts that identify no code.
fn phrases() -> Vec<Phrase> {
    let mut phrases = Vec::new();
    for row in rows() {
        let system = groups::of(row.code().domain());
        texts(&row, system, &mut phrases);
        if row.context() == 0 && !row.verdict().is_ok() {
            names(&row, system, &mut phrases);
        }
    }
    for system in GROUPS {
        for message in system.messages {
            for text in message.texts {
                let found = spellings(text, Meaning::Code(message.code), system, message.rules);
                phrases.extend(found.map(|phrase| Phrase { client: Some(Client::LOG), ..phrase }));
            }
        }
    }
    for (group, rules, notice) in groups::notices() {
        phrases.extend(spellings(notice.text, Meaning::Notice(notice), group, rules));
    }
    phrases
}

/// The phrases for one pattern of a message or notice.
fn spellings(
    pattern: &'static str,
    meaning: Meaning,
    group: &'static Group,
    rules: Rules,
) -> impl Iterator<Item = Phrase> {
    let phrases =
        reasons(pattern).into_iter().filter_map(move |text| Phrase::text(&text, meaning, None, group, rules));
    phrases.map(move |phrase| Phrase { origin: Origin::Pattern(pattern), ..phrase })
}

/// `SSL routines::wrong version number` in the forms that it has: OpenSSL named a function there before 3.0, Python and
/// BoringSSL print the constant, pyOpenSSL a tuple, Ruby the reason alone.
fn reasons(text: &str) -> Vec<String> {
    let Some((library, reason)) = text.split_once(" routines::") else { return vec![text.to_owned()] };
    let name = reason.to_uppercase().replace(' ', "_");
    vec![
        text.to_owned(),
        format!("{library} routines:{{function}}:{reason}"),
        format!("{library} routines-{{function}}-{reason}"), // PJSIP
        format!("{library}: {name}"),
        format!("OPENSSL_internal:{name}"),
        format!("ERR_{library}_{name}"), // node
        format!("', '{reason}')"),
        format!("SSL_connect returned={{state}}: {reason}"),
    ]
}

fn is_for(domains: &[Domain], row: &Row) -> bool {
    domains.is_empty() || domains.contains(&row.code().domain())
}

fn texts(row: &Row, system: &'static Group, phrases: &mut Vec<Phrase>) {
    let server = (Client::SERVER, row.text().to_owned());
    let printed = codes::prints(row).iter().map(|(client, text)| (*client, (*text).to_owned()));
    for (client, text) in printed.chain([server]).chain((system.derived)(row)) {
        let is_for_it = |form: &TextForm| {
            is_for(form.domains, row) && (form.clients.is_empty() || form.clients.contains(&client))
        };
        let Some(index) = system.texts.iter().position(is_for_it).filter(|_| !text.is_empty()) else {
            continue;
        };
        let form = &system.texts[index];
        if form.prints == "{text}" && is_class(&text) {
            phrases.extend(named(row, system, &groups::CLASS, Origin::Text(index), &text));
            continue;
        }
        let text = form.prints.replace("{text}", &text);
        // What follows `: ` at the end is not always handed on, nor a name in quotes.
        let short = text.rsplit_once(": {").or_else(|| text.rsplit_once(" \"{")).map(|(short, _)| short);
        let short = short.filter(|short| !short.contains('{') && TextStats::of(short).words > 2);
        for text in [Some(text.as_str()), short].into_iter().flatten() {
            let phrase = Phrase::text(text, Meaning::Code(row.code()), Some(row), system, form.rules);
            phrases.extend(phrase.map(|phrase| Phrase {
                client: Some(client),
                origin: Origin::Text(index),
                number: form.number,
                ..phrase
            }));
        }
    }
}

fn names(row: &Row, system: &'static Group, phrases: &mut Vec<Phrase>) {
    let forms = || system.names.iter().enumerate().filter(|(_, form)| is_for(form.domains, row));
    for name in codes::names(row) {
        let fits = |names: Names| match names {
            Names::All => true,
            Names::First => name == row.name(),
            Names::Prefixed(prefixes) => {
                name.len() > 5 && prefixes.iter().any(|prefix| name.starts_with(prefix))
            }
            Names::Classes => is_class(name),
            Names::TwoWords => name.contains('_') && name.bytes().all(|b| !b.is_ascii_lowercase()),
            Names::Others => false,
        };
        let is_taken = forms().any(|(_, form)| !matches!(form.names, Names::First) && fits(form.names));
        for (index, form) in
            forms().filter(|(_, form)| fits(form.names) || matches!(form.names, Names::Others) && !is_taken)
        {
            // Names with a space are texts, but for the phrases of HTTP, which follow their number.
            if form.prints != "{name}" || !name.contains(' ') && name.len() > 2 {
                phrases.extend(named(row, system, form, Origin::Name(index), name));
            }
        }
    }
}

/// A name in a form.
fn named(row: &Row, system: &'static Group, form: &NameForm, origin: Origin, name: &str) -> Option<Phrase> {
    let printed = form
        .prints
        .replace("{number}", &row.native().to_string())
        .replace("{hex}", &format!("{:02x}", row.native()))
        .replace("{name}", name);
    let raised = match form.evidence {
        Evidence::Class => codes::raised_as(row.code()),
        _ => Vec::new(),
    };
    let parts = vec![printed.to_ascii_lowercase().into_bytes()];
    Some(Phrase {
        evidence: form.evidence,
        is_name: true,
        origin,
        stats: TextStats::of_name(name),
        number: form.number,
        has_status: form.has_status,
        raised: if raised.len() <= 3 { raised } else { Vec::new() },
        pattern: printed,
        parts,
        open: (false, false),
        anchor: 0,
        ..Phrase::of(Meaning::Code(row.code()), Some(row), system, form.rules)
    })
}

impl Phrase {
    /// Without its words.
    fn of(meaning: Meaning, row: Option<&Row>, system: &'static Group, rules: Rules) -> Phrase {
        Phrase {
            meaning,
            domain: match meaning {
                Meaning::Code(code) => Domains::of(&[code.domain()]),
                Meaning::Notice(_) => Domains::default(),
            },
            system,
            client: None,
            evidence: Evidence::Text,
            pattern: String::new(),
            parts: Vec::new(),
            open: (false, false),
            anchor: 0,
            is_name: false,
            stats: TextStats::default(),
            number: same,
            has_status: false,
            rules,
            origin: Origin::BuiltIn,
            is_success: row.is_some_and(|row| row.verdict().is_ok()),
            is_retired: row.is_some_and(Row::is_retired),
            has_own_name: false,
            raised: Vec::new(),
        }
    }

    /// A text, with `{x}` for its variable parts; `None` where that leaves nothing to look for.
    fn text(
        pattern: &str,
        meaning: Meaning,
        row: Option<&Row>,
        system: &'static Group,
        rules: Rules,
    ) -> Option<Phrase> {
        let lower = String::from_utf8_lossy(&Unescaped::new(pattern.as_bytes()).bytes).to_ascii_lowercase();
        let mut parts: Vec<Vec<u8>> = Vec::new();
        let mut open = (lower.starts_with('{'), false);
        let mut rest = lower.as_str();
        while !rest.is_empty() {
            let (literal, tail) =
                rest.split_once('{').map_or((rest, None), |(literal, tail)| (literal, Some(tail)));
            if !literal.is_empty() {
                parts.push(literal.as_bytes().to_vec());
            }
            rest = tail.and_then(|tail| tail.split_once('}')).map_or("", |(_, after)| after);
            open.1 = tail.is_some() && rest.is_empty();
        }
        // A full stop at the end belongs to the sentence, and is not always there.
        if let Some(last) = parts.last_mut().filter(|last| last.len() > 3 && last.ends_with(b".") && !open.1)
        {
            last.pop();
        }
        let anchor = (0..parts.len()).max_by_key(|part| parts[*part].len())?;
        let stats = TextStats::of(pattern);
        // `Out of memory` is ENOMEM before it is EAI_MEMORY.
        let own_word = row
            .filter(|_| system.layer != Layer::Kernel)
            .and_then(|row| row.name().rsplit('_').next())
            .filter(|word| word.len() > 3);
        let has_own_name = own_word.is_some_and(|word| lower.contains(&word.to_ascii_lowercase()));
        (parts[anchor].len() >= 2 && stats.words > 0).then(|| Phrase {
            pattern: pattern.to_owned(),
            parts,
            open,
            anchor,
            stats,
            has_own_name,
            ..Phrase::of(meaning, row, system, rules)
        })
    }
}

/// Whether a text is the name of a class alone.
fn is_class(text: &str) -> bool {
    let humps = text.chars().filter(char::is_ascii_uppercase).count();
    humps >= 2
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
        && text.starts_with(|c: char| c.is_ascii_uppercase())
        && text.chars().any(|c| c.is_ascii_lowercase())
}
