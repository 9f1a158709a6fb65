//! Compares upstream's facts about a code with the code's row.

use std::collections::{BTreeMap, BTreeSet};

use derrno::{Domain, Row};
use derrno_tests::catalog::{parents, retry_decision, table};

/// One fact from upstream: a `domain,code,fact,value` line.
///
/// The code is a number, a qualified class name, or Fauna's code string and status.
pub(crate) struct Fact {
    pub(crate) domain: Domain,
    pub(crate) code: String,
    pub(crate) fact: String,
    pub(crate) value: String,
}

impl Fact {
    pub(crate) fn name(domain: Domain, number: i64, name: &str) -> Fact {
        Fact {
            domain,
            code: number.to_string(),
            fact: "name".into(),
            value: name.into(),
        }
    }
}

/// A code for which upstream's retry predicate disagrees with derrno.
pub(crate) struct RetryDifference {
    pub(crate) row: Row,
    pub(crate) theirs: String,
    pub(crate) ours: &'static str,
}

impl RetryDifference {
    /// Formats the number, the name and both decisions as columns of retry.csv.
    pub(crate) fn describe(&self) -> String {
        let native = if self.row.status().table_domain().has_symbolic_codes() {
            String::new()
        } else {
            self.row.native().to_string()
        };
        format!("{native},{},{},{}", self.row.name(), self.theirs, self.ours)
    }
}

/// The comparison of one domain with one upstream source.
pub(crate) struct Compared {
    pub(crate) domain: Domain,
    pub(crate) upstream: &'static str,
    pub(crate) version: String,
    /// The number of codes that upstream reported on.
    pub(crate) codes: usize,
    /// Each difference: the row's name (or upstream's, if there is no row) and a description.
    pub(crate) differences: BTreeSet<[String; 2]>,
    pub(crate) retry_differences: Vec<RetryDifference>,
    /// Maps each name that only upstream defines to its number (if any) and to the row with the
    /// same number or text.
    pub(crate) unknown: BTreeMap<String, (Option<i32>, Option<Row>)>,
}

/// Replaces each placeholder, such as `{subject}`, with `{}`.
fn template(text: &str) -> String {
    let mut parts = text.split('{');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |all, part| {
        all + "{}" + part.split_once('}').map_or(part, |(_, rest)| rest)
    })
}

/// Returns the rows that are identified by a message, keyed by that message in the format of the
/// `template` facts.
fn templates(domain: Domain) -> BTreeMap<String, Row> {
    let spelled =
        table(domain)
            .rows()
            .filter_map(|row| match (domain.has_symbolic_codes(), row.text()) {
                (true, _) => Some((template(row.name()), row)),
                (false, "") => None,
                (false, text) => Some((format!("{} {}", row.native(), template(text)), row)),
            });
    spelled.collect()
}

/// Finds the row for `path.to.module.Class`, using the longest suffix that is a known name.
fn class(domain: Domain, path: &str) -> Option<Row> {
    let starts = std::iter::once(0).chain(path.match_indices('.').map(|(dot, _)| dot + 1));
    starts
        .filter_map(|start| path.get(start..))
        .find_map(|name| table(domain).by_name(name))
}

fn last(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// Finds the row for a code, which is a number, a class name, or Fauna's code string and status.
fn row(domain: Domain, code: &str) -> Option<Row> {
    if let Some((name, status)) = code.split_once(' ') {
        let native = table(domain).by_name(name)?.native();
        return table(domain).row_in(native, status.parse().expect("a status"));
    }
    match code.parse() {
        Ok(native) => table(domain).row(native),
        Err(_) => class(domain, code),
    }
}

impl Compared {
    /// Compares a domain with upstream's facts, in both directions.
    pub(crate) fn new(
        domain: Domain,
        upstream: &'static str,
        version: &str,
        facts: &[Fact],
    ) -> Compared {
        let mut compared = Compared {
            domain,
            upstream,
            version: version.into(),
            codes: 0,
            differences: BTreeSet::new(),
            retry_differences: Vec::new(),
            unknown: BTreeMap::new(),
        };
        let (listed, facts): (Vec<_>, Vec<_>) = facts
            .iter()
            .filter(|fact| fact.domain == domain)
            .partition(|fact| fact.fact == "template");
        let mut codes: BTreeSet<_> = listed.iter().map(|fact| template(&fact.value)).collect();
        if !codes.is_empty() {
            compared.check_templates(&codes);
        }
        let mut known = BTreeSet::new();
        let mut lists = false; // whether upstream lists its own codes, rather than only describing ours
        for Fact {
            code, fact, value, ..
        } in facts
        {
            let found = if fact == "name" {
                table(domain).by_name(value)
            } else {
                row(domain, code)
            };
            codes.insert(found.map_or_else(
                || code.clone(),
                |row| format!("{} {}", row.native(), row.context_number()),
            ));
            let Some(row) = found else {
                let name = if fact == "name" { value } else { last(code) };
                let number = code.parse().ok();
                let same = match fact.as_str() {
                    "sends" => derrno_tests::catalog::row_with_text(domain, None, value),
                    _ => number.and_then(|number| table(domain).row(number)),
                };
                compared.unknown.insert(name.into(), (number, same));
                compared.differ(name, "upstream only".into());
                continue;
            };
            // `sends` finds a numbered row by its number, so it does not confirm the row's name.
            if matches!(fact.as_str(), "name" | "class" | "text")
                || fact == "sends" && domain.has_symbolic_codes()
            {
                lists = true;
                known.insert(row.native());
            }
            compared.check_fact(row, code, fact, value);
        }
        let mut base: Vec<_> = table(domain)
            .rows()
            .filter(|row| row.context_number() == 0)
            .collect();
        base.dedup_by_key(|row| row.native());
        for row in base
            .iter()
            .filter(|row| lists && !known.contains(&row.native()))
        {
            compared.differ(row.name(), "derrno only".into());
        }
        compared.codes = codes.len();
        assert!(
            compared.codes > 2,
            "{upstream} reports too few codes for {domain}"
        );
        compared
    }

    /// Compares the texts that upstream sends with the texts that identify the rows. Upstream is
    /// not expected to send the text of a retired row.
    fn check_templates(&mut self, theirs: &BTreeSet<String>) {
        let ours = templates(self.domain);
        for text in theirs.iter().filter(|text| !ours.contains_key(*text)) {
            self.differ(text, "upstream only".into());
        }
        for (text, _) in ours
            .iter()
            .filter(|(text, row)| !row.is_retired() && !theirs.contains(*text))
        {
            self.differ(text, "derrno only".into());
        }
    }

    /// Records a difference if the row disagrees with a fact.
    fn check_fact(&mut self, row: Row, code: &str, fact: &str, value: &str) {
        let resolve = |domain, path: &str| {
            class(domain, path).map_or_else(|| last(path).into(), |row| row.name().to_owned())
        };
        let (theirs, ours) = match fact {
            "name" => (code.to_owned(), row.native().to_string()),
            "text" => return,
            "sends" => (template(value), template(row.text())),
            "status" => (value.into(), row.http_status().to_string()),
            "class" => {
                let theirs: Vec<_> = value
                    .split(';')
                    .map(|path| resolve(self.domain, path))
                    .collect();
                (theirs.join(";"), parents(&row))
            }
            "alias" => (resolve(self.domain, value), row.name().into()),
            "raises" => {
                let classes = table(self.domain)
                    .classes()
                    .expect("a domain whose codes are raised as classes");
                (
                    resolve(classes.domain(), value),
                    row.raised_as().map_or("", |class| class.name()).into(),
                )
            }
            "severity" => (value.into(), row.verdict().severity().name().into()),
            "repeats" => {
                let ours = retry_decision(row.verdict());
                if ours != value {
                    self.retry_differences.push(RetryDifference {
                        row,
                        theirs: value.into(),
                        ours,
                    });
                }
                return;
            }
            other => panic!("{}: unknown fact {other}", self.upstream),
        };
        if theirs != ours {
            let name = if row.context_number() == 0 {
                row.name().into()
            } else {
                format!("{} {}", row.name(), row.context_number())
            };
            let or_none = |word: String| if word.is_empty() { "none".into() } else { word };
            let fact = if fact == "class" { "parent" } else { fact };
            self.differ(
                &name,
                format!("{fact} {} not {}", or_none(theirs), or_none(ours)),
            );
        }
    }

    fn differ(&mut self, name: &str, how: String) {
        self.differences.insert([name.into(), how]);
    }

    /// Describes each difference that is not in `allowed` as a new, removed, renamed or changed
    /// code.
    pub(crate) fn changes(&self, allowed: &BTreeSet<[String; 4]>) -> Vec<String> {
        let domain = self.domain;
        let is_gone = |row: &Row| {
            self.differences
                .contains(&[row.name(), "derrno only"].map(String::from))
        };
        let renamed = |name: &str| self.unknown.get(name)?.1.filter(is_gone);
        let old_names: Vec<_> = self
            .unknown
            .keys()
            .filter_map(|name| Some(renamed(name)?.name()))
            .collect();
        let describe = |[name, how]: &[String; 2]| match (how.as_str(), renamed(name)) {
            _ if allowed.contains(&[self.upstream, domain.name(), name, how].map(String::from)) => {
                None
            }
            ("upstream only", Some(row)) => {
                Some(format!("renamed: {} is now {name}", row.status()))
            }
            ("upstream only", None) => Some(match self.unknown.get(name) {
                Some((Some(number), _)) => format!("new: {domain}:{number} {name}"),
                _ => format!("new: {domain}:{name}"),
            }),
            ("derrno only", _) if old_names.contains(&name.as_str()) => None,
            ("derrno only", _) => Some(format!("removed: {domain}:{name}")),
            _ => Some(format!("changed: {domain}:{name}: {how}")),
        };
        let mut changes: Vec<_> = self.differences.iter().filter_map(describe).collect();
        changes.sort();
        changes
    }

    /// Returns a one-line summary of the comparison.
    pub(crate) fn heading(&self) -> String {
        let Compared {
            domain,
            upstream,
            version,
            codes,
            ..
        } = self;
        let differences = self.differences.len() + self.retry_differences.len();
        format!("{domain}: {upstream} {version}, {codes} codes compared, {differences} differences")
    }
}
