//! Reads a code that follows a fixed text, the lead: `rpc error: code = Unavailable`, `(os error 28)`.

use std::ops::Range;

use derrno::{Code, Domain, Table};

use crate::filter::Filter;
use crate::finding::Evidence;
use crate::form::{CodeForm, is_own};
use crate::line::{Line, is_word, number};
use crate::sentences;

/// The most bytes that `{*}` matches. It must span the debug data that precedes the code of a GOAWAY.
const REACH: usize = 160;

/// An element of a [`CodeForm`] pattern after its lead.
enum Step {
    Literal(String),
    Separators,
    /// Any text up to this literal.
    UpTo(String),
    Words,
    Number,
    Status,
    Hex,
    Name,
    /// The first code name, after any text.
    LaterName,
    Text,
    Sentence,
    State,
}

/// A parsed pattern of a [`CodeForm`].
pub(crate) struct NumberFormat {
    pub(crate) form: &'static CodeForm,
    pub(crate) pattern: &'static str,
    /// The text that precedes the code, in lower case.
    pub(crate) lead: &'static str,
    /// How many trailing digits of the lead belong to the number.
    digits: usize,
    /// Whether a five-character SQLSTATE precedes the lead.
    after_state: bool,
    steps: Vec<Step>,
}

/// A code that was read.
pub(crate) struct Reading {
    pub(crate) code: Code,
    pub(crate) evidence: Evidence,
    pub(crate) number: Option<i32>,
    /// Whether the number has a row. If not, the match counts only for a form that is unique to its system.
    pub(crate) is_listed: bool,
    /// Whether the matched text belongs to a row.
    pub(crate) has_known_text: bool,
    /// The span of the value alone, as opposed to the whole match.
    pub(crate) value: Range<usize>,
    pub(crate) span: Range<usize>,
}

const HOLES: [(&str, Step); 9] = [
    ("{words}", Step::Words),
    ("{number}", Step::Number),
    ("{status}", Step::Status),
    ("{hex}", Step::Hex),
    ("{name}", Step::Name),
    ("{text}", Step::Text),
    ("{sentence}", Step::Sentence),
    ("{state}", Step::State),
    ("=", Step::Separators),
];

impl NumberFormat {
    /// Returns a format for each pattern of a form that passes the filter.
    pub(crate) fn matching(form: &'static CodeForm, filter: &Filter) -> impl Iterator<Item = NumberFormat> {
        let patterns = form.prints.iter().filter(|pattern| filter.may_match(pattern));
        patterns.map(move |pattern| NumberFormat::new(form, pattern))
    }

    fn new(form: &'static CodeForm, pattern: &'static str) -> NumberFormat {
        let behind = pattern.strip_prefix("{state} ");
        let (lead, mut rest) = cut(behind.unwrap_or(pattern));
        let mut steps = Vec::new();
        while !rest.is_empty() {
            let (step, after) = if let Some(after) = rest.strip_prefix("{*}{name}") {
                (Step::LaterName, after)
            } else if let Some(after) = rest.strip_prefix("{*}") {
                let (literal, after) = cut(after);
                (Step::UpTo(literal.to_owned()), after)
            } else if let Some((hole, step)) = HOLES.into_iter().find(|(hole, _)| rest.starts_with(hole)) {
                (step, &rest[hole.len()..])
            } else {
                let (literal, after) = cut(rest);
                (Step::Literal(literal.to_owned()), after)
            };
            steps.push(step);
            rest = after;
        }
        let digits = lead.len() - lead.trim_end_matches(|c: char| c.is_ascii_digit()).len();
        let digits = if matches!(steps.first(), Some(Step::Number)) { digits } else { 0 };
        NumberFormat { form, pattern, lead, digits, after_state: behind.is_some(), steps }
    }

    /// Returns whether the format requires a number after its lead and any separators, as most with the lead `error`
    /// do.
    pub(crate) fn wants_number(&self) -> bool {
        let first = self.steps.iter().find(|step| !matches!(step, Step::Separators));
        self.digits == 0 && matches!(first, Some(Step::Number | Step::Status))
    }

    /// Reads the code after the lead at the given span.
    pub(crate) fn read(&self, line: &Line<'_>, lead: &Range<usize>) -> Option<Reading> {
        let (domain, table) = (self.form.domain, self.form.domain.table()?);
        let mut start = lead.start;
        let mut at = lead.end - self.digits;
        let mut value = at..at;
        let mut found: Option<(Code, Evidence)> = None;
        let (mut read, mut is_listed, mut has_known_text) = (None, true, false);
        if self.after_state {
            start = lead.start.checked_sub(6).filter(|at| line.byte(at + 5) == b' ')?;
            value = start..start + 5;
            found = Some((self.form.code)(domain, state(line, start, domain)?)?);
        }
        for step in &self.steps {
            let rest = line.slice(at..line.bytes.len());
            match step {
                Step::Literal(literal) => {
                    let there = rest.get(..literal.len())?;
                    at += there.eq_ignore_ascii_case(literal.as_bytes()).then_some(literal.len())?;
                }
                Step::Separators => {
                    let len = rest.iter().take(8).take_while(|byte| is_separator(**byte)).count();
                    at += (len > 0).then_some(len)?;
                }
                Step::UpTo(literal) => at += in_reach(rest).find(literal)? + literal.len(),
                Step::Words => at += words(rest),
                Step::Number | Step::Status => {
                    let (number, len) = number(rest)?;
                    let is_status = matches!(step, Step::Status);
                    if is_status && len != 3 {
                        return None;
                    }
                    let (code, evidence) = match (self.form.code)(domain, number) {
                        Some((code, evidence)) => (code, if is_status { Evidence::Status } else { evidence }),
                        // The text that follows may be more specific, and newer numbers have no row.
                        None if self.has_text() => (Code::new(domain, number), Evidence::Status),
                        None if !self.form.rules.iter().copied().flatten().any(is_own) => return None,
                        None => {
                            is_listed = false;
                            (unlisted(table, number)?, Evidence::Number)
                        }
                    };
                    (found, read, value) = (Some((code, evidence)), Some(number), at..at + len);
                    at += len;
                }
                Step::Hex => {
                    let len = rest.iter().take_while(|b| b.is_ascii_hexdigit()).count();
                    let digits = std::str::from_utf8(rest.get(..len)?).ok()?;
                    let number = u32::from_str_radix(digits, 16).ok()? as i32;
                    if len < 3 || rest.get(len).is_some_and(|b| is_word(*b)) {
                        return None;
                    }
                    (found, read, value) =
                        (Some((self.form.code)(domain, number)?), Some(number), at..at + len);
                    at += len;
                }
                Step::Name => {
                    let (code, len) = name(table, rest)?;
                    (found, value) = (Some((code, Evidence::Number)), at..at + len);
                    at += len;
                }
                Step::LaterName => {
                    let begins = |offset: &usize| {
                        !is_word(line.before(at + offset)) && line.byte(at + offset).is_ascii_uppercase()
                    };
                    let mut places = (0..in_reach(rest).0.len()).filter(begins);
                    let (offset, (code, len)) =
                        places.find_map(|offset| Some((offset, name(table, rest.get(offset..)?)?)))?;
                    (found, value) = (Some((code, Evidence::Number)), at + offset..at + offset + len);
                    at = value.end;
                }
                Step::Text => {
                    let len = text(rest, line.before(at));
                    let text = rest.get(..len)?.trim_ascii();
                    let row = table.by_text(read, text);
                    has_known_text = row.is_some();
                    let evidence = match read {
                        None => Evidence::Text,
                        Some(_) if has_known_text => Evidence::Number,
                        Some(_) => Evidence::Status,
                    };
                    let code = row.map_or(Code::new(domain, read.unwrap_or(0)), |row| row.code());
                    (found, value) = (Some((code, evidence)), at..at + len);
                    at += if read.is_none() { len } else { 0 }; // the span ends at the number, if there is one
                }
                Step::Sentence => {
                    let (code, len) = sentences::find(rest)?;
                    (found, value) = (Some((code, Evidence::Text)), at..at + len);
                    at += len;
                }
                Step::State => {
                    let native = state(line, at, domain)?;
                    (found, read, value) =
                        (Some((self.form.code)(domain, native)?), Some(native), at..at + 5);
                    at += 5;
                }
            }
        }
        let (code, evidence) = found.filter(|(code, _)| !code.verdict().is_ok())?;
        let code = if self.form.context == 0 { code } else { code.in_context(self.form.context) };
        Some(Reading { code, evidence, number: read, is_listed, has_known_text, value, span: start..at })
    }

    pub(crate) fn has_sentence(&self) -> bool {
        matches!(self.steps.last(), Some(Step::Sentence))
    }

    fn has_text(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::Text))
    }
}

/// Returns whether `rest` may start with a number, after any separators.
pub(crate) fn has_number(rest: &[u8]) -> bool {
    matches!(rest.iter().take(9).find(|byte| !is_separator(**byte)), Some(b'-' | b'0'..=b'9'))
}

fn is_separator(byte: u8) -> bool {
    matches!(byte, b' ' | b':' | b'=' | b'"' | b'\'' | b'(' | b'[')
}

/// Returns the code of a number without a row, such as a vendor's code after `+CMS ERROR:`. Zero means success.
fn unlisted(table: &'static Table, number: i32) -> Option<Code> {
    (number != 0 && table.row(number).is_none()).then(|| Code::new(table.domain(), number))
}

/// Splits a pattern at its next placeholder or `=`.
fn cut(pattern: &str) -> (&str, &str) {
    let holes = HOLES.iter().map(|(hole, _)| *hole).chain(["{*}"]);
    let end = holes.filter_map(|hole| pattern.find(hole)).min().unwrap_or(pattern.len());
    pattern.split_at(end)
}

/// Returns the text that `{*}` may match.
struct Reach<'a>(&'a [u8]);

fn in_reach(rest: &[u8]) -> Reach<'_> {
    let rest = rest.get(..REACH).unwrap_or(rest);
    Reach(rest.split(|b| *b == b'\n').next().unwrap_or(rest))
}

impl Reach<'_> {
    fn find(&self, literal: &str) -> Option<usize> {
        self.0.windows(literal.len().max(1)).position(|at| at.eq_ignore_ascii_case(literal.as_bytes()))
    }
}

/// Returns the length of any filler words, each preceded by a space, and of a colon after them.
fn words(rest: &[u8]) -> usize {
    const WORDS: [&str; 5] = ["error", "status", "code", "response", "client"];
    let mut at = 0;
    while let Some(word) = WORDS.iter().find(|word| {
        let next = rest.get(at + 1..at + 1 + word.len());
        rest.get(at) == Some(&b' ') && next.is_some_and(|next| next.eq_ignore_ascii_case(word.as_bytes()))
    }) {
        at += 1 + word.len();
    }
    at + usize::from(matches!(rest.get(at), Some(b':' | b'=')))
}

/// Parses a code name in any client's spelling, or a number, and returns the code and the length of the word.
fn name(table: &'static Table, rest: &[u8]) -> Option<(Code, usize)> {
    let len = rest.iter().take(40).take_while(|b| is_word(**b)).count();
    let word = std::str::from_utf8(rest.get(..len)?).ok()?;
    let row = table.by_name(word).or_else(|| table.by_name(word.to_ascii_uppercase()));
    let row = row.or_else(|| table.by_name(word.to_ascii_lowercase()));
    let row = row.or_else(|| table.row(word.parse().ok()?))?;
    (!row.verdict().is_ok()).then(|| (row.code(), len))
}

/// Returns the length of a text: up to the last quote if it is quoted, and otherwise to the end of the line or string.
fn text(rest: &[u8], before: u8) -> usize {
    if matches!(before, b'\'' | b'"') {
        return memchr::memrchr(before, rest).unwrap_or(rest.len());
    }
    rest.iter().position(|b| matches!(b, b'\r' | b'\n' | b'"' | b'\\')).unwrap_or(rest.len())
}

/// Parses a word of five digits or capital letters as a code, in a domain that has such codes.
fn state(line: &Line<'_>, at: usize, domain: Domain) -> Option<i32> {
    let characters = line.slice(at..at + 5);
    let fits = |b: &u8| b.is_ascii_digit() || b.is_ascii_uppercase();
    let alone = !is_word(line.before(at)) && !is_word(line.byte(at + 5));
    let characters = std::str::from_utf8(characters).ok().filter(|text| text.len() == 5)?;
    domain.parse_native(characters).filter(|_| alone && characters.bytes().all(|b| fits(&b)))
}
