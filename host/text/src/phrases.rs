//! Builds the phrases: the texts and names of all rows as their clients print them, and the patterns of messages and notices.

use derrno::Domain;
use derrno_codes::Unescaped;

use crate::codes::{self, Client, Row};
use crate::domains::Domains;
use crate::filter::Filter;
use crate::finding::{Evidence, Layer, Meaning, Origin};
use crate::form::{Group, NameForm, Names, Rules, TextForm};
use crate::generated::patterns::GROUPS;
use crate::groups;
use crate::hit::Phrase;
use crate::readers::same;
use crate::stopwords::TextStats;

/// Returns the phrases that pass the filter, and possibly a few more.
pub(crate) fn matching(filter: &Filter) -> Vec<Phrase> {
    collect(&|pattern| filter.may_match(pattern), Some(filter))
}

/// Returns the texts, but no names, for which [`Filter::may_resemble`] holds.
pub(crate) fn resembling(filter: &Filter) -> Vec<Phrase> {
    collect(
        &|text| filter.may_resemble(text) || shortened(text).is_some_and(|text| filter.may_resemble(text)),
        None,
    )
}

/// Decides cheaply whether a pattern is worth building.
type Wanted<'a> = &'a dyn Fn(&str) -> bool;

fn collect(wanted: Wanted<'_>, wanted_names: Option<&Filter>) -> Vec<Phrase> {
    let mut phrases = Vec::new();
    for table in codes::tables() {
        let system = groups::of(table.domain());
        // Some forms print only the number of a row, such as `503 Server Error`.
        let is_nameless = |form: &NameForm| !form.prints.contains("{name}");
        let every_name = wanted_names.is_some_and(|filter| {
            system.names.iter().any(|form| is_nameless(form) && filter.may_match(form.prints))
        });
        for row in table.rows() {
            add_texts(&row, system, wanted, &mut phrases);
            if let Some(filter) = wanted_names.filter(|_| row.context() == 0 && !row.verdict().is_ok()) {
                let names =
                    codes::names(&row).filter(|name| every_name || filter.may_contain(name.as_bytes()));
                names.for_each(|name| add_name(&row, name, system, filter, &mut phrases));
            }
        }
    }
    for system in GROUPS {
        for message in system.messages {
            for text in message.texts {
                let start = phrases.len();
                spellings(text, Meaning::Code(message.code), system, message.rules, wanted, &mut phrases);
                phrases[start..].iter_mut().for_each(|phrase| phrase.client = Some(Client::LOG));
            }
        }
    }
    for (group, rules, notice) in groups::notices() {
        spellings(notice.text, Meaning::Notice(notice), group, rules, wanted, &mut phrases);
    }
    phrases
}

/// Adds the phrases for one pattern of a message or notice.
fn spellings(
    pattern: &'static str,
    meaning: Meaning,
    group: &'static Group,
    rules: Rules,
    wanted: Wanted<'_>,
    phrases: &mut Vec<Phrase>,
) {
    let others = openssl_spellings(pattern);
    for text in [pattern].into_iter().chain(others.iter().map(String::as_str)).filter(|text| wanted(text)) {
        let phrase = Phrase::text(text, meaning, None, group, rules);
        phrases.extend(phrase.map(|phrase| Phrase { origin: Origin::Pattern(pattern), ..phrase }));
    }
}

/// Returns the other spellings of a text such as `SSL routines::wrong version number`. OpenSSL before 3.0 names a function,
/// Python and BoringSSL print the constant, pyOpenSSL prints a tuple, and Ruby only the reason.
fn openssl_spellings(text: &str) -> Vec<String> {
    // `split_once` is slow, and few texts contain `::`.
    let is_candidate = memchr::memchr_iter(b':', text.as_bytes()).any(|at| text[at..].starts_with("::"));
    let parts = if is_candidate { text.split_once(" routines::") } else { None };
    let Some((library, reason)) = parts else { return Vec::new() };
    let name = reason.to_uppercase().replace(' ', "_");
    vec![
        format!("{library} routines:{{function}}:{reason}"),
        format!("{library} routines-{{function}}-{reason}"), // PJSIP
        format!("{library}: {name}"),
        format!("OPENSSL_internal:{name}"),
        format!("ERR_{library}_{name}"), // Node.js
        format!("', '{reason}')"),
        format!("SSL_connect returned={{state}}: {reason}"),
    ]
}

/// Returns a text without a variable part after `: ` or in quotes at its end, which programs often leave out.
fn shortened(text: &str) -> Option<&str> {
    let (before, after) = text.split_at(memchr::memchr(b'{', text.as_bytes())?);
    // Only the last such part is left out, and what remains must be a fixed text.
    let quoted = || before.strip_suffix(" \"").filter(|_| !after.contains(" \"{"));
    before.strip_suffix(": ").or_else(quoted).filter(|_| !after.contains(": {"))
}

fn is_for(domains: &[Domain], row: &Row) -> bool {
    domains.is_empty() || domains.contains(&row.code().domain())
}

fn add_texts(row: &Row, system: &'static Group, wanted: Wanted<'_>, phrases: &mut Vec<Phrase>) {
    let derived = (system.derived)(row);
    let printed = codes::prints(row).iter().copied().chain([(Client::SERVER, row.text())]);
    let all = printed.chain(derived.iter().map(|(client, text)| (*client, &**text)));
    for (client, text) in all.filter(|(_, text)| !text.is_empty()) {
        let applies = |form: &TextForm| {
            is_for(form.domains, row) && (form.clients.is_empty() || form.clients.contains(&client))
        };
        let Some(index) = system.texts.iter().position(applies) else { continue };
        let form = &system.texts[index];
        let is_plain = form.prints == "{text}";
        let text = if is_plain { text } else { &form.prints.replace("{text}", text) };
        if !wanted(text) {
            continue;
        }
        if is_plain && is_class(text) {
            phrases.extend(named(row, system, &groups::CLASS, Origin::Text(index), text));
            continue;
        }
        let short = shortened(text).filter(|short| TextStats::of(short).words > 2);
        for text in [Some(text), short].into_iter().flatten() {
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

fn add_name(row: &Row, name: &str, system: &'static Group, filter: &Filter, phrases: &mut Vec<Phrase>) {
    let forms = || system.names.iter().enumerate().filter(|(_, form)| is_for(form.domains, row));
    let fits = |names: Names| match names {
        Names::All => true,
        Names::First => name == row.name(),
        Names::Prefixed(prefixes) => name.len() > 5 && prefixes.iter().any(|prefix| name.starts_with(prefix)),
        Names::Classes => is_class(name),
        Names::TwoWords => name.contains('_') && name.bytes().all(|b| !b.is_ascii_lowercase()),
        Names::Others => false,
    };
    let is_taken = forms().any(|(_, form)| !matches!(form.names, Names::First) && fits(form.names));
    for (index, form) in
        forms().filter(|(_, form)| fits(form.names) || matches!(form.names, Names::Others) && !is_taken)
    {
        // A name with a space is a text, unless it follows its number like an HTTP reason phrase.
        let is_name = form.prints != "{name}" || !name.contains(' ') && name.len() > 2;
        if is_name && filter.may_match(form.prints) {
            phrases.extend(named(row, system, form, Origin::Name(index), name));
        }
    }
}

/// Returns the phrase for a name as `form` prints it.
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
    /// Returns a phrase whose text is still empty.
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

    /// Parses a text with `{x}` for its variable parts. Returns `None` if nothing is left to search for.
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
        // A final full stop is often left out.
        if let Some(last) = parts.last_mut().filter(|last| last.len() > 3 && last.ends_with(b".") && !open.1)
        {
            last.pop();
        }
        let anchor = (0..parts.len()).max_by_key(|part| parts[*part].len())?;
        let stats = TextStats::of(pattern);
        // `Out of memory` ranks as ENOMEM before EAI_MEMORY.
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

/// Whether a text is only the name of a class.
fn is_class(text: &str) -> bool {
    let humps = text.chars().filter(char::is_ascii_uppercase).count();
    humps >= 2
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
        && text.starts_with(|c: char| c.is_ascii_uppercase())
        && text.chars().any(|c| c.is_ascii_lowercase())
}
