//! A lookup by number or name: `[domain:]code[@context][+fact...][ NAME]`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use derrno::internal::context_byte;
use derrno::{Domain, Facts, Row, Status};

use crate::show::{holds_classes, tables};

/// How well a query matches a row, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    /// The number, or the name as upstream spells it.
    Exact,
    /// An alias.
    Alias,
    /// The name, compared case-insensitively.
    NameWithoutCase,
    /// An alias, compared case-insensitively.
    AliasWithoutCase,
}

/// A parsed `[domain:]code[@context][+fact...][ NAME]`.
pub(super) struct Query<'a> {
    pub(super) domain: Option<Domain>,
    pub(super) code: Cow<'a, str>,
    context: Option<u16>,
    pub(super) facts: Facts,
    /// The name that follows the number, as in `-101 NONODE`, or `""`.
    pub(super) name: &'a str,
}

impl<'a> Query<'a> {
    pub(super) fn new(domain: Option<Domain>, text: &'a str) -> Query<'a> {
        let (mut code, name) = match text.split_once(' ') {
            Some((number, name))
                if number.split(['@', '+']).next().is_some_and(|head| {
                    self::number(head).is_some()
                        || domain.is_some_and(|one| one.parse_native(head).is_some())
                }) =>
            {
                (number, name.trim())
            }
            _ => (text, ""),
        };
        let mut facts = Facts::NONE;
        while let Some((before, fact)) = code.rsplit_once('+')
            && let Some(fact) = Facts::from_name(fact)
        {
            (code, facts) = (before, facts | fact);
        }
        let fits = |context| match &domain {
            Some(domain) => can_have(*domain, context),
            None => Domain::ALL.iter().any(|domain| can_have(*domain, context)),
        };
        let (code, context) = code
            .rsplit_once('@')
            .and_then(|(code, context)| Some((code, Some(context.parse().ok()?))))
            .filter(|(_, context)| context.is_some_and(fits))
            .unwrap_or((code, None));
        Query {
            domain,
            code: signed(code),
            context,
            facts,
            name,
        }
    }

    /// Returns the code as a number, unless a context or a name narrows its meaning.
    pub(super) fn bare_number(&self) -> Option<i32> {
        number(&self.code).filter(|_| self.context.is_none() && self.name.is_empty())
    }

    /// Parses the code as a number in `domain`. A domain whose codes are names or SQLSTATEs matches
    /// only if the query names that domain.
    fn number(&self, domain: Domain) -> Option<i32> {
        let numbered =
            self.domain.is_some() || !domain.has_symbolic_codes() && !domain.is_sqlstate();
        domain.parse_native(&self.code).filter(|_| numbered)
    }

    /// Returns how well the code matches a row. `number` is the code's value in the row's domain.
    fn fit(&self, number: Option<i32>, row: &Row) -> Option<Fit> {
        let code = &*self.code;
        if number == Some(row.native()) || row.name() == code {
            return Some(Fit::Exact);
        }
        let name = row
            .name()
            .eq_ignore_ascii_case(code)
            .then_some(Fit::NameWithoutCase);
        let aliases = row
            .aliases()
            .filter(|alias| alias.eq_ignore_ascii_case(code));
        let aliases = aliases.map(|alias| {
            if alias == code {
                Fit::Alias
            } else {
                Fit::AliasWithoutCase
            }
        });
        aliases.chain(name).min()
    }

    /// Returns all matching codes, in the order described in `derrno help explain`.
    pub(super) fn meanings(&self) -> Vec<Status> {
        let mut found = BTreeMap::new();
        for table in tables(self.domain) {
            let number = self.number(table.domain());
            for row in table.rows() {
                if let Some(fit) = self.fit(number, &row) {
                    for code in self.contexts(row) {
                        let retired = code.row().is_some_and(|row| row.is_retired());
                        let variant = code.row().is_some_and(|row| row.context_number() != 0);
                        let key = (holds_classes(table), retired, variant, code);
                        found
                            .entry(key)
                            .and_modify(|old: &mut Fit| *old = fit.min(*old))
                            .or_insert(fit);
                    }
                }
            }
        }
        let mut found: Vec<_> = found.into_iter().map(|(key, fit)| (fit, key)).collect();
        found.sort();
        let mut codes: Vec<_> = found.into_iter().map(|(_, (_, _, _, code))| code).collect();
        // If the query specifies a context but no domain, keep only the domains that define that
        // context, if there are any.
        let has_context =
            |code: &Status| code.row().map(|row| row.context_number()) == self.context;
        if self.domain.is_none() && codes.iter().any(has_context) {
            codes.retain(|code| self.context.is_none() || has_context(code));
        }
        if let Some((domain, native)) = self
            .domain
            .and_then(|one| Some((one, one.parse_native(&self.code)?)))
        {
            let code = Status::new(domain, native).with_context_number(self.context.unwrap_or(0));
            if codes.is_empty() {
                codes.push(code);
            }
            // A failure response in dqlite's wire protocol usually carries an SQLite code.
            let wire = derrno::codes::dqlite::from_decoded(native, b"");
            if domain == Domain::DQLITE
                && self.context.is_none()
                && wire.row().is_some()
                && !codes.contains(&wire)
            {
                codes.push(wire);
            }
        }
        codes
            .into_iter()
            .map(|code| code.with_facts(self.facts))
            .collect()
    }

    /// Returns the code of a row in the requested context, or in every context to which the row's
    /// alias may apply.
    fn contexts(&self, row: Row) -> Vec<Status> {
        match self.context {
            Some(context) if !can_have(row.table().domain(), context) => Vec::new(),
            Some(context) => vec![row.status().with_context_number(context)],
            None => row
                .table()
                .rows()
                .filter(|other| other.native() == row.native() && other.name() == row.name())
                .map(|other| other.status())
                .collect(),
        }
    }
}

/// Returns whether a status of the domain can have this context, where 0 means none.
fn can_have(domain: Domain, context: u16) -> bool {
    context == 0 || context_byte(domain, context) != 0
}

/// Parses the domain before the first `:`, by name or number.
pub(super) fn domain(text: &str) -> Option<Domain> {
    Domain::by_name(text).or_else(|| match text.strip_prefix("0x") {
        Some(hex) => u8::from_str_radix(hex, 16).ok().map(Domain::new),
        None => text.parse().ok().map(Domain::new),
    })
}

/// Parses a signed, unsigned or hexadecimal number.
fn number(text: &str) -> Option<i32> {
    let unsigned = |value: u32| i32::from_ne_bytes(value.to_ne_bytes());
    match text.strip_prefix("0x").or_else(|| text.strip_prefix("0X")) {
        Some(hex) => u32::from_str_radix(hex, 16).ok().map(unsigned),
        None => text
            .parse()
            .ok()
            .or_else(|| text.parse().ok().map(unsigned)),
    }
}

/// Rewrites a number in signed decimal form, and leaves other text unchanged.
fn signed(text: &str) -> Cow<'_, str> {
    match number(text) {
        Some(value) if text.parse() != Ok(value) => value.to_string().into(),
        _ => text.into(),
    }
}
