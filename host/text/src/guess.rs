//! Guesses the meaning of a line that matches no known client format.
//!
//! Every program has its own wording for a refused connection or an out-of-memory condition:
//! `Bail: Too many files open`, `ConnectTimeoutException`, `replied with status code 431`. The
//! rules therefore match keywords that occur near each other, in any order.
//!
//! For example, in `sync[7]: The certificate of db-1 seems to have expired`:
//! 1. [`Words`] splits the line, including identifiers such as `OutOfMemoryError`, into lower-case
//!    words.
//! 2. The line contains no number that is labelled as an HTTP status.
//! 3. The first rule in [`TLS_RULES`] matches, because `certificate` and `expired` are near each
//!    other.
//!
//! The same keywords can also describe a setting or occur in prose, so the result is only a guess.
//! If the keywords do not identify a specific failure, as with a closed connection, the result is a
//! notice that suggests what to check.

use std::collections::HashSet;
use std::ops::Range;

use derrno::codes::errno;
use derrno::{Domain, Kind, Row, Severity, Status};
use derrno_codes::Unescaped;

use crate::codes;
use crate::domains::Domains;
use crate::filter::Filter;
use crate::finding::{Confidence, Evidence, Finding, Meaning};
use crate::form::Condition;
use crate::keywords::{NOTICE_RULES, RULES, Rule, TLS_RULES};
use crate::line::is_word;
use crate::phrases::Phrase;
use crate::recognise::{Recogniser, code_finding};
use crate::{phrases, sentences};

/// Guesses the meaning of a line in which [`recognise`](crate::recognise()) finds nothing. Returns
/// `None` if there is no guess. The confidence is always [`Confidence::Possible`], so programs
/// should not act on the result. Only the first 16 KiB are examined.
///
/// ```
/// use derrno_text::{guess, recognise};
///
/// let line = b"sync[7]: The certificate of db-1 seems to have expired";
/// assert!(recognise(line).is_empty());
/// assert_eq!(guess(line).unwrap().code().unwrap().to_string(), "x509:10 X509_V_ERR_CERT_HAS_EXPIRED");
/// ```
#[must_use]
pub fn guess(line: &[u8]) -> Option<Finding> {
    let raw = line.get(..MAX_INPUT_LEN).unwrap_or(line);
    let text = Unescaped::new(raw);
    let line = &*text.bytes;
    let words = Words::new(line);
    let rule = |rules: &[Rule], max_distance| {
        rules
            .iter()
            .find_map(|rule| Some((rule.0, words.match_groups(rule.1, max_distance)?)))
    };
    let code = |(code, span)| (Meaning::Status(code), span);
    let notice = |(text, groups): &'static (_, &[&[&str]])| {
        Some((
            Meaning::Notice(text),
            words.match_groups(groups, MAX_DISTANCE)?,
        ))
    };
    let filter = Filter::new(line);
    let named = Recogniser::named_domains(line, &filter);
    let (long, short) = match fuzzy_match(&words, &filter) {
        Some((5.., meaning, span)) => (Some((meaning, span)), None),
        found => (None, found.map(|(_, meaning, span)| (meaning, span))),
    };
    let (meaning, span) = find_http_status(&words)
        .or_else(|| {
            rule(TLS_RULES, 2 * MAX_DISTANCE)
                .and_then(|(code, span)| Some((tls_library_code(code, line)?, span)))
        })
        .or_else(|| find_code_name(&words, named))
        .or_else(|| find_strerror(line, &filter))
        .or_else(|| find_postgres_message(line))
        .map(code)
        .or(long)
        .or_else(|| {
            rule(RULES, MAX_DISTANCE)
                .map(|(generic, span)| code((system_specific_code(generic, named), span)))
        })
        .or_else(|| NOTICE_RULES.iter().find_map(notice))
        .or(short)?;
    let base = if let Meaning::Status(code) = meaning {
        code
    } else {
        Status::new(Domain::ERRNO, 0)
    };
    let span = text.place(span);
    let is_trusted = !crate::untrusted::Untrusted::new(raw).taints(&span);
    is_trusted.then(|| Finding {
        meaning,
        ..code_finding(base, span, Evidence::Text, Confidence::Possible, false)
    })
}

/// The maximum number of input bytes that are examined.
const MAX_INPUT_LEN: usize = 16 << 10;
/// The maximum distance between the keywords of a rule, in words. It is doubled for TLS rules.
const MAX_DISTANCE: usize = 5;

/// The lower-case words of a line, with their spans.
struct Words(Vec<(String, Range<usize>)>);

impl Words {
    fn new(line: &[u8]) -> Words {
        let mut words = Vec::new();
        let mut start = 0;
        for at in 0..=line.len() {
            let byte = |at: usize| line.get(at).copied().unwrap_or(b' ');
            let is_letter = |byte: u8| is_word(byte) && byte != b'_';
            // Split at camel-case boundaries, as in `OutOfMemory` and `HTTPError`.
            let is_case_boundary = byte(at).is_ascii_uppercase()
                && at > start
                && (byte(at - 1).is_ascii_lowercase() || byte(at + 1).is_ascii_lowercase());
            if at > start && (is_case_boundary || !is_letter(byte(at))) {
                let word = String::from_utf8_lossy(line.get(start..at).unwrap_or(&[]))
                    .to_ascii_lowercase();
                words.push((word, start..at));
                start = at;
            }
            if !is_letter(byte(at)) {
                start = at + 1;
            }
        }
        Words(words)
    }

    fn get(&self, at: usize) -> &str {
        self.0.get(at).map_or("", |(word, _)| word)
    }

    /// Returns the span of the first run of words whose concatenation equals `letters`.
    fn find_concatenated(&self, letters: &str) -> Option<Range<usize>> {
        (0..self.0.len()).find_map(|from| {
            let mut rest = letters;
            for (word, span) in &self.0[from..] {
                rest = rest.strip_prefix(word.as_str())?;
                if rest.is_empty() {
                    return Some(self.0[from].1.start..span.end);
                }
            }
            None
        })
    }

    /// Returns each occurrence of a keyword as a range of word indices.
    fn occurrences(&self, keyword: &'static str) -> impl Iterator<Item = Range<usize>> + '_ {
        let word_matches = |word: &str, expected: &str| match expected.strip_suffix('*') {
            Some(start) => word.starts_with(start),
            None => word == expected,
        };
        let len = keyword.split(' ').count();
        let matches_at = move |at: &usize| {
            keyword
                .split(' ')
                .zip(*at..)
                .all(|(expected, at)| word_matches(self.get(at), expected))
        };
        (0..self.0.len())
            .filter(matches_at)
            .map(move |at| at..at + len)
    }

    /// Finds a keyword from the first group that appears near a keyword from each of the other
    /// groups. Returns the span that covers all of them.
    fn match_groups(
        &self,
        groups: &[&[&'static str]],
        max_distance: usize,
    ) -> Option<Range<usize>> {
        let (first, others) = groups.split_first()?;
        let mut occurrences: Vec<_> = first
            .iter()
            .flat_map(|keyword| self.occurrences(keyword))
            .collect();
        occurrences.sort_by_key(|occurrence| occurrence.start);
        occurrences.into_iter().find_map(|occurrence| {
            let is_near = |other: &Range<usize>| {
                other.start < occurrence.end + max_distance
                    && occurrence.start < other.end + max_distance
                    && (other.end <= occurrence.start || occurrence.end <= other.start)
            };
            let mut all = occurrence.clone();
            for group in others {
                let other = group
                    .iter()
                    .flat_map(|keyword| self.occurrences(keyword))
                    .find(is_near)?;
                all = all.start.min(other.start)..all.end.max(other.end);
            }
            Some(self.0.get(all.start)?.1.start..self.0.get(all.end - 1)?.1.end)
        })
    }
}

/// Words that introduce an HTTP status. [`FILLER_WORDS`] may appear between such a word and the
/// number.
#[rustfmt::skip]
const STATUS_LABELS: &[&str] = &[
    "status", "http", "https", "code", "error", "returned", "returns", "replied", "responded", "response", "got",
    "received", "answered",
];
const FILLER_WORDS: &[&str] = &[
    "with",
    "a",
    "an",
    "was",
    "is",
    "of",
    "by",
    "the",
    "unexpected",
];
/// Units indicating that a number is not a status, as in `took 500 ms`.
const UNITS: &[&str] = &[
    "ms", "s", "sec", "seconds", "minutes", "bytes", "kb", "mb", "times", "rows", "items", "pages",
    "files",
];

/// Finds a 4xx or 5xx number that the preceding words label as a status.
fn find_http_status(words: &Words) -> Option<(Status, Range<usize>)> {
    let is_labelled = |at: usize| {
        let mut before = words
            .0
            .get(..at)
            .unwrap_or(&[])
            .iter()
            .rev()
            .map(|(word, _)| word.as_str())
            .take(3);
        before
            .find(|word| !FILLER_WORDS.contains(word))
            .is_some_and(|word| STATUS_LABELS.contains(&word))
    };
    words.0.iter().enumerate().find_map(|(at, (word, span))| {
        let number = word
            .parse()
            .ok()
            .filter(|number| word.len() == 3 && (400..600).contains(number))?;
        let code = Status::new(Domain::HTTP, number);
        (is_labelled(at) && !UNITS.contains(&words.get(at + 1)) && code.row().is_some())
            .then(|| (code, span.clone()))
    })
}

/// Finds a PostgreSQL server message in which the two spaces after `ERROR:` have been collapsed
/// into one, as happens on web pages.
fn find_postgres_message(line: &[u8]) -> Option<(Status, Range<usize>)> {
    let mut prefixes = ["ERROR: ", "FATAL: "]
        .into_iter()
        .flat_map(|word| memchr::memmem::find_iter(line, word));
    prefixes.find_map(|at| {
        let start = at + "ERROR: ".len();
        sentences::find(line.get(start..)?).map(|(code, len)| (code, start..start + len))
    })
}

/// Returns the error rows of the mentioned systems. HTTP and errno are excluded, because the
/// keyword rules cover them.
fn error_rows(named: Domains) -> impl Iterator<Item = Row> {
    let is_named = move |domain: &&Domain| {
        ![Domain::HTTP, Domain::ERRNO].contains(domain)
            && named.intersects(Domains::from_slice(&[**domain]))
    };
    let rows = Domain::ALL
        .iter()
        .filter(is_named)
        .filter_map(|domain| domain.table())
        .flat_map(|table| table.rows());
    rows.filter(|row| {
        row.context_number() == 0 && row.verdict().severity().number() > Severity::Info.number()
    })
}

/// Finds the longest code name that belongs to a mentioned system, ignoring case and word
/// separators. For example, clients print `MQTT_RC_NOT_AUTHORIZED` as `NotAuthorized`,
/// `not_authorized` or `Not authorized`.
fn find_code_name(line: &Words, named: Domains) -> Option<(Status, Range<usize>)> {
    let mut found = Vec::new();
    for row in error_rows(named) {
        let domain = row.status().domain();
        let is_affix = |word: &&str| {
            [
                "rc",
                "er",
                "err",
                "error",
                "exception",
                domain.name(),
                domain.system(),
            ]
            .contains(word)
        };
        for name in codes::names(&row).map(|name| Words::new(name.as_bytes())) {
            let words: Vec<&str> = name
                .0
                .iter()
                .map(|(word, _)| word.as_str())
                .filter(|word| !is_affix(word))
                .collect();
            let letters = words.concat();
            if words.len() > 1 && letters.len() > 9 {
                found.extend(
                    line.find_concatenated(&letters)
                        .map(|span| (letters.len(), row.status(), span)),
                );
            }
        }
    }
    found
        .into_iter()
        .rev()
        .max_by_key(|(letters, ..)| *letters)
        .map(|(_, code, span)| (code, span))
}

/// Replaces a generic authentication or permission error with a code of the same kind from a
/// mentioned system, if such a code exists. If there are several, the code with the most known
/// causes is chosen.
fn system_specific_code(generic: Status, named: Domains) -> Status {
    let kind = generic.verdict().kind();
    let same = error_rows(named).filter(|row| {
        [Kind::UNAUTHENTICATED, Kind::PERMISSION_DENIED].contains(&kind)
            && row.verdict().kind() == kind
    });
    same.min_by_key(|row| usize::MAX - derrno_codes::causes(row).len())
        .map_or(generic, |row| row.status())
}

/// Maps an `x509` code, which is specific to OpenSSL, to its equivalent in the TLS library that the
/// line mentions. Returns `None` if derrno has no table for that library.
fn tls_library_code(code: Status, line: &[u8]) -> Option<Status> {
    const MBEDTLS_VERIFY_FAILED: Status = Status::new(Domain::MBEDTLS, -0x2700);
    let line = String::from_utf8_lossy(line).to_ascii_lowercase();
    let names = |libraries: &[&str]| libraries.iter().any(|library| line.contains(library));
    if code.domain() != Domain::X509 || names(&["openssl"]) {
        Some(code)
    } else if names(&["mbedtls", "mbed tls", "esp-tls"]) {
        Some(MBEDTLS_VERIFY_FAILED)
    } else {
        (!names(&["bearssl", "gnutls", "rustls", "schannel", "wolfssl"])).then_some(code)
    }
}

/// Finds the known error message that has the most words in common with the line, and returns the
/// word count, meaning and span. This fuzzy match tolerates a word that changed between releases,
/// or a missing client prefix.
fn fuzzy_match(line: &Words, filter: &Filter) -> Option<(usize, Meaning, Range<usize>)> {
    let is_failure = |phrase: &&Phrase| {
        !phrase.is_name && phrase.meaning.verdict().severity().number() > Severity::Info.number()
    };
    // "Unable to connect" is treated as a CoAP error only in a line that mentions CoAP.
    let needs_context = |phrase: &&Phrase| {
        phrase.rules.iter().all(|(conditions, _)| {
            conditions
                .iter()
                .any(|condition| matches!(condition, Condition::Mentions(_)))
        })
    };
    let candidates = phrases::fuzzy_candidates(filter);
    let phrases = candidates
        .iter()
        .filter(|phrase| is_failure(phrase) && !needs_context(phrase));
    let line_words: HashSet<&String> = line.0.iter().map(|(word, _)| word).collect();
    let found = phrases.filter_map(|phrase| {
        let literal = phrase.pattern.split(['{', '}']).step_by(2);
        let parts: Vec<Words> = literal.map(|part| Words::new(part.as_bytes())).collect();
        let mut missing = parts
            .iter()
            .flat_map(|part| &part.0)
            .filter(|(word, _)| !line_words.contains(word));
        // Reject the message if the line lacks one of the message's numbers or proper names, or
        // more than one of its words.
        let is_significant = |(word, _): &(String, _)| {
            let is_name = phrase
                .pattern
                .split(' ')
                .skip(1)
                .any(|original| original != word && original.eq_ignore_ascii_case(word));
            is_name || word.contains(|letter: char| letter.is_ascii_digit())
        };
        if missing.next().is_some_and(is_significant) || missing.next().is_some() {
            return None;
        }
        let allow_missing = phrase.stats.rare > 1;
        // A short message must match completely and be distinctive.
        let is_sufficient = |(words, span): &(usize, Range<usize>)| {
            let is_whole = phrase.parts.len() == 1 && span.len() == phrase.weight();
            *words >= 5 || *words >= 3 && is_whole && phrase.stats.is_distinctive()
        };
        let best = (0..line.0.len())
            .filter_map(|from| match_words(line, from, &parts, allow_missing))
            .filter(is_sufficient)
            .max_by_key(|(words, _)| *words);
        best.map(|(words, span)| (words, phrase.meaning, span))
    });
    let is_base =
        |meaning: &Meaning| matches!(meaning, Meaning::Status(code) if code.context_number() == 0);
    // In a tie, the first candidate is chosen.
    found
        .rev()
        .max_by_key(|(words, meaning, _)| (*words, is_base(meaning)))
}

/// Matches the words of a message against the line in order, starting at word index `from`. Returns
/// the number of matched words and their span. The line may contain one extra word between two
/// message words, or up to twelve in place of a placeholder. If `allow_missing` is set, one message
/// word may be missing. A negation is never skipped.
fn match_words(
    line: &Words,
    from: usize,
    parts: &[Words],
    mut allow_missing: bool,
) -> Option<(usize, Range<usize>)> {
    let is_negation = |word: &str| {
        [
            "no", "not", "t", "cannot", "never", "failed", "unable", "invalid", "error",
        ]
        .contains(&word)
    };
    let (mut at, mut count) = (from, 0);
    for (i, (word, _)) in parts.iter().flat_map(|part| part.0.iter().enumerate()) {
        let max_gap = if count == 0 {
            0
        } else if i == 0 {
            12
        } else {
            1
        };
        let next =
            (at..=at + max_gap).find(|at| line.get(*at) == word || is_negation(line.get(*at)));
        match next.filter(|at| line.get(*at) == word) {
            Some(next) => (at, count) = (next + 1, count + 1),
            None if allow_missing && !is_negation(word) && next.is_none() => allow_missing = false,
            None => return None,
        }
    }
    (count > 0).then(|| (count, line.0[from].1.start..line.0[at - 1].1.end))
}

/// Finds a `strerror` or `gai_strerror` message anywhere in the line, in any known language. If
/// there are several, returns the last one, which is the root cause.
fn find_strerror(line: &[u8], filter: &Filter) -> Option<(Status, Range<usize>)> {
    let (lower, is_ascii) = (line.to_ascii_lowercase(), line.is_ascii());
    let tables = [Domain::ERRNO, Domain::GAI]
        .into_iter()
        .filter_map(|domain| domain.table());
    let mut found: Vec<(Status, Range<usize>)> = Vec::new();
    for row in tables.flat_map(|table| table.rows()).filter(|row| {
        row.context_number() == 0 && !row.verdict().is_ok() && row.status() != errno::EFAULT
    }) {
        let prints = codes::prints(&row)
            .iter()
            .map(|(_, text)| *text)
            .chain(codes::translations(&row));
        let prints = prints.filter(|text| {
            if text.is_ascii() {
                filter.may_contain(text.as_bytes())
            } else {
                !is_ascii
            }
        });
        for text in prints
            .filter(|text| text.split(' ').count() > 1 && text.len() > 9 && !text.contains('{'))
        {
            let text = text.to_lowercase();
            let at = memchr::memmem::rfind(&lower, text.as_bytes()).map(|at| at..at + text.len());
            let is_whole = |at: &Range<usize>| {
                let byte =
                    |at: Option<usize>| at.and_then(|at| lower.get(at)).copied().unwrap_or(b' ');
                !is_word(byte(at.start.checked_sub(1))) && !is_word(byte(Some(at.end)))
            };
            found.extend(at.filter(is_whole).map(|at| (row.status(), at)));
        }
    }
    // If two messages end at the same position, the longer message is chosen.
    found.into_iter().max_by_key(|(_, at)| (at.end, at.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn guessed(line: &str) -> String {
        match guess(line.as_bytes()).map(|finding| finding.meaning) {
            Some(Meaning::Status(code)) => code
                .to_string()
                .split(' ')
                .next()
                .unwrap_or_default()
                .to_owned(),
            Some(Meaning::Notice(text)) => text.text.to_owned(),
            None => "-".to_owned(),
        }
    }

    /// No rule contains any of these lines verbatim.
    #[test]
    fn keywords_identify_the_failure() {
        for (line, code) in [
            ("Bail: Too many files open", "errno:24"),
            ("com.acme.net.ConnectTimeoutException", "errno:110@1"),
            ("dns: the lookup of pump-7 took too long", "gai:-3"),
            ("fetched /a: answered with a 503", "http:503"),
            ("replied: status code 431", "http:431"),
            (
                "the certificate of pump-7 is for another domain and does not match",
                "x509:62",
            ),
            ("WorkerOutOfMemoryError", "errno:12"),
            (
                "pump: verbinden: Verbindungsaufbau abgelehnt beim Start",
                "errno:111",
            ),
            (
                "could not open /a since permission denied by /b, giving up",
                "errno:13",
            ),
            // A known message with a word added or removed.
            (
                "pump 7: consumer is already bound to a subscription",
                "jetstream:10105",
            ),
            (
                "pump 7: consumer is not already bound to a subscription",
                "-",
            ),
            (
                "Refusing session(0x7) request for client /10.0.0.1:7 as it has seen zxid 0x12",
                "zookeeper:-4",
            ),
            ("pump: vacuum: database or disk is full", "sqlite:13"),
            (
                "it says database is locked when the pump starts",
                "sqlite:5",
            ),
            ("ERROR: cannot drop columns from view", "sqlstate:42P16"),
            // A code from a system mentioned in the line.
            ("pump: mqtt says QuotaExceeded", "mqtt:151"),
            (
                "pump: kafka has no login for us: password rejected",
                "kafka:-169",
            ),
            // The cause is unclear, so there is no code.
            ("pump 7: the peer took too long", "timeout"),
            ("pump 7 was unable to connect", "connection failure"),
            ("pump 7: the link went away", "connection closed"),
            ("the job took 500 ms", "-"),
            ("all is well on this host today", "-"),
        ] {
            assert_eq!(guessed(line), code, "{line}");
        }
    }
}
