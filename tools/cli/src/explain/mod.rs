//! `derrno explain`: looks up a number, a name, an error message or a log line.

mod causes;
mod full;
mod json;
mod query;
#[cfg(test)]
mod tests;

use std::io::{IsTerminal, Read, Write};

use anstyle::Style;
use derrno::{Domain, Facts, Kind, Status, Verdict};
use derrno_codes::{Answer, Client};
use derrno_text::{Confidence, Finding, Meaning, ambiguity_warning, recognize};
use serde_json::json;

pub(crate) use causes::{width, wrapped};
pub(crate) use full::nearest;
use query::{Query, domain};

use crate::show::{Failure, LABEL, Outcome, Styled, page, severity_style};

/// The arguments of `derrno explain`.
#[derive(clap::Args)]
pub(crate) struct Explain {
    /// A number, name, error message or log line, or [DOMAIN:]CODE[@CONTEXT][+FACT]; `-`
    /// reads from standard input
    #[arg(allow_hyphen_values = true, value_name = "CODE", value_parser = parse_argument)]
    code: Vec<String>,
    /// Explain every possible meaning, not just the most likely one
    #[arg(long)]
    all: bool,
    /// Also print every known cause, the verdict, the retry loop's first step, aliases and
    /// sources
    #[arg(long)]
    full: bool,
    /// Print one JSON object with the input and every possible meaning
    #[arg(long)]
    json: bool,
}

/// Validates a positional argument. The argument may start with `-`, like `-101` and `-ERR`, but
/// must not look like an unknown option.
fn parse_argument(word: &str) -> Result<String, &'static str> {
    match word {
        "--all" | "--full" | "--json" => Ok(word.to_owned()),
        _ if word.starts_with("--table") => Err("--table FILE must precede the code"),
        _ if word.starts_with("--") && !word.contains(' ') => Err("explain has no such option"),
        _ => Ok(word.to_owned()),
    }
}

impl Explain {
    /// Applies any options that follow the first positional argument.
    fn with_trailing_options(mut self) -> Explain {
        self.code.retain(|word| {
            let option = match word.as_str() {
                "--all" => &mut self.all,
                "--full" => &mut self.full,
                "--json" => &mut self.json,
                _ => return true,
            };
            *option = true;
            false
        });
        self
    }

    /// Reads the input from the arguments or from standard input.
    fn text(&self) -> Result<String, Failure> {
        let mut stdin = std::io::stdin();
        let text = match self.code.as_slice() {
            [] if stdin.is_terminal() => String::new(),
            [] | [_] if self.code.first().is_none_or(|word| word == "-") => {
                let mut bytes = Vec::new();
                let failed = |error| Failure::Io("standard input".to_owned(), error);
                stdin.read_to_end(&mut bytes).map_err(failed)?;
                String::from_utf8_lossy(&bytes).into_owned()
            }
            words => words.join(" "),
        };
        match text.trim() {
            "" => Err(Failure::Usage(
                "specify a <CODE>, or pass a log line on standard input".to_owned(),
            )),
            text => Ok(text.to_owned()),
        }
    }
}

/// One possible meaning of the input.
struct Candidate {
    meaning: Meaning,
    /// The match in the log line, or `None` for a code that was requested by number or name.
    finding: Option<Finding>,
    /// Whether only the last part of a qualified name was looked up.
    is_guess: bool,
    /// A warning that the name or number has a different effect in another domain.
    warning: Option<String>,
}

impl Candidate {
    /// Returns `true` if the two candidates were found in different parts of the line.
    fn is_beside(&self, other: &Candidate) -> bool {
        self.finding
            .as_ref()
            .zip(other.finding.as_ref())
            .is_some_and(|(one, other)| one.is_beside(other))
    }

    /// Returns the verdict of the log event, or else that of the code that was requested.
    fn verdict(&self) -> Verdict {
        let finding = self.finding.as_ref();
        finding.map_or(self.meaning.verdict(), Finding::verdict)
    }

    /// Explains the candidate. `all` contains all candidates for the same line.
    fn answer(&self, all: &[Candidate], line: &str) -> Answer {
        let Some(finding) = &self.finding else {
            let mut answer = self.meaning.answer();
            if let Some(warning) = &self.warning {
                let separator = if answer.write.is_empty() { "" } else { " " };
                answer.write.extend([separator, warning]);
            }
            return answer;
        };
        let others = all.iter().filter_map(|other| other.finding.as_ref());
        finding.answer(others.filter(|other| *other != finding), line)
    }

    /// Describes the confidence in the code, which is independent of the confidence in its cause.
    fn confidence(&self) -> String {
        if self.is_guess {
            return "code: possible, from the last part of the name".to_owned();
        }
        let Some(finding) = &self.finding else {
            return String::new();
        };
        let subject = if finding.code().is_some() {
            "code"
        } else {
            "known message"
        };
        let evidence = finding.evidence.name().replace('_', " ");
        match finding.confidence {
            Confidence::Possible => format!("{subject}: possible, other programs print this too"),
            confidence => format!("{subject}: {}, from its {evidence}", confidence.name()),
        }
    }

    /// Returns the name of the program whose message was matched, or `""`.
    fn printed_by(&self) -> &'static str {
        let client = self.finding.as_ref().and_then(|finding| finding.client);
        client
            .filter(|client| *client != Client::LOG)
            .map_or("", Client::name)
    }
}

/// Runs `derrno explain`.
pub(crate) fn explain(args: Explain, out: &mut impl Write) -> Outcome {
    let args = args.with_trailing_options();
    let text = args.text()?;
    // The other errors quote parts of the input, in which a credential may no longer be
    // recognizable.
    let has_credentials = || derrno_text::report::redact(text.as_bytes(), false).1 > 0;
    let candidates = candidates(&text).map_err(|failure| {
        if has_credentials() {
            Failure::Unknown(full::NOT_FOUND.to_owned())
        } else {
            failure
        }
    })?;
    if args.json {
        let found: Vec<_> = candidates
            .iter()
            .map(|one| json::candidate(one, &candidates, &text))
            .collect();
        let object = json!({ "input": derrno_text::report::redact(text.as_bytes(), false).0, "found": found });
        serde_json::to_writer(&mut *out, &object).map_err(std::io::Error::from)?;
        writeln!(out)?;
        return Ok(0);
    }
    let width = width();
    let (explained, others) = candidates.split_at(if args.all { candidates.len() } else { 1 });
    for (i, candidate) in explained.iter().enumerate() {
        if i > 0 {
            writeln!(out)?;
        }
        write(
            candidate,
            &candidate.answer(&candidates, &text),
            args.full,
            width,
            out,
        )?;
    }
    // A match in another part of the line may be the cause. A match in the same part is an
    // alternative interpretation.
    let best = &candidates[0];
    let findings = others.iter().filter_map(|other| other.finding.as_ref());
    let also = best
        .finding
        .as_ref()
        .map_or(Vec::new(), |best| best.also_in_line(findings));
    let (mut beside, instead): (Vec<_>, Vec<_>) =
        others.iter().partition(|other| other.is_beside(best));
    beside.retain(|other| also.iter().any(|one| one.meaning == other.meaning));
    for (title, group) in [
        ("Also in this line", beside),
        ("Less likely meanings", instead),
    ] {
        if !group.is_empty() {
            writeln!(out, "\n{} (--all explains each)", Styled(LABEL, title))?;
        }
        for candidate in group {
            write_briefly(candidate, width, out)?;
        }
    }
    Ok(0)
}

/// Looks up the input as a number or name, and falls back to treating it as a log line. The result
/// is never empty.
fn candidates(text: &str) -> Result<Vec<Candidate>, Failure> {
    let (before, query) = match text.split_once(':') {
        Some((before, code)) => match domain(before) {
            Some(domain) => (None, Query::new(Some(domain), code)),
            None => (Some(before), Query::new(None, text)),
        },
        None => (None, Query::new(None, text)),
    };
    let mut codes = query.meanings();
    if !query.name.is_empty() {
        let has_name = |code: &Status| {
            code.row().is_some_and(|row| {
                row.aliases()
                    .chain([row.name()])
                    .any(|name| name == query.name)
            })
        };
        codes.retain(has_name);
    }
    if !codes.is_empty() {
        // A multi-word name may also be the error message of another program.
        let mut printed = if query.code.contains(' ') && query.facts == Facts::NONE {
            found(query.domain, &query.code)
        } else {
            Vec::new()
        };
        // If the query includes the domain, such a name is a bare code rather than a match.
        for one in printed.iter_mut().filter(|_| query.domain.is_some()) {
            one.finding
                .take_if(|finding| finding.code().is_some_and(|code| codes.contains(&code)));
        }
        codes.retain(|code| {
            printed
                .iter()
                .all(|one| one.meaning != Meaning::Status(*code))
        });
        let asked = |code| Candidate {
            meaning: Meaning::Status(code),
            finding: None,
            is_guess: false,
            warning: None,
        };
        let all = printed
            .into_iter()
            .chain(codes.into_iter().map(asked))
            .collect();
        return Ok(match query.domain {
            Some(_) => all,
            None => with_warning(all, query.bare_number()),
        });
    }
    let wrong_name = || {
        Failure::Usage(format!(
            "`{}` is not the name of {}; only its own name may follow a number",
            query.name, query.code
        ))
    };
    // `10:04 not leader` begins with a time, not a domain.
    let by_name = text
        .split_once(':')
        .is_some_and(|(before, _)| Domain::by_name(before).is_some());
    // If more than a name follows the number, the text is a log line that begins with a code.
    let is_name = |text: &str| {
        text.chars().all(|c| c.is_alphanumeric() || c == '_')
            || !Query::new(query.domain, text).meanings().is_empty()
    };
    if !query.name.is_empty() && by_name && is_name(query.name) {
        return Err(wrong_name());
    }
    let is_kind = (0..Kind::COUNT).any(|kind| Kind::from_number(kind).name() == text);
    let mut found_here = if is_kind {
        Vec::new()
    } else {
        found(None, text)
    };
    if found_here.is_empty() && query.domain.is_some() {
        found_here = found(query.domain, &query.code);
    }
    if !found_here.is_empty() {
        return Ok(found_here);
    }
    // A number followed by more than three words is assumed to be a log line, not a code and its
    // name.
    if !query.name.is_empty() && query.name.split_whitespace().nth(3).is_none() {
        return Err(wrong_name());
    }
    by_last_part(text).ok_or_else(|| Failure::Unknown(full::unknown(text, before, &query)))
}

/// Looks up the last part of a qualified constant, such as `Code.NONODE` or `libc::EIO`. A last part
/// with lower-case letters is often a class or a host name, which means nothing without the rest.
fn by_last_part(text: &str) -> Option<Vec<Candidate>> {
    let is_identifier = |part: &str| {
        part.starts_with(|c: char| !c.is_ascii_digit())
            && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    };
    let path = text.replace("::", ".");
    let (_, last) = path.rsplit_once('.')?;
    if !path.split('.').all(is_identifier) || last.contains(char::is_lowercase) {
        return None;
    }
    let guess = |one: Candidate| Candidate {
        meaning: one.meaning,
        finding: None,
        is_guess: true,
        warning: None,
    };
    let guesses = candidates(last).ok()?.into_iter().map(guess);
    Some(with_warning(guesses.collect(), None))
}

/// Adds a warning to the first meaning of a name or number if other domains disagree with it.
fn with_warning(mut all: Vec<Candidate>, number: Option<i32>) -> Vec<Candidate> {
    let code = |one: &Candidate| match one.meaning {
        Meaning::Status(code) => Some(code),
        Meaning::Notice(_) => None,
    };
    // A name that was recognized as a message is explained like any other log line.
    if all[0].finding.is_none() && code(&all[0]).is_some() {
        let codes: Vec<_> = all.iter().filter_map(code).collect();
        all[0].warning = ambiguity_warning(&codes, number);
    }
    all
}

/// Returns the findings in a line, optionally limited to one domain.
fn found(domain: Option<Domain>, text: &str) -> Vec<Candidate> {
    // The shell removes the quotes from `-ERR 'Stale Connection'`.
    let quoted = match text.strip_prefix("-ERR ") {
        Some(error) if !error.contains('\'') => format!("-ERR '{error}'"),
        _ => text.to_owned(),
    };
    let of_domain =
        |code: Option<Status>| domain.is_none() || code.map(|code| code.table_domain()) == domain;
    let candidate = |finding: Finding| Candidate {
        meaning: finding.meaning,
        finding: Some(finding),
        is_guess: false,
        warning: None,
    };
    recognize(quoted.as_bytes())
        .into_iter()
        .filter(|one| of_domain(one.code()))
        .map(candidate)
        .collect()
}

/// Writes a candidate: its title, its explanation, its fields if `full` is set, and its causes.
fn write(
    candidate: &Candidate,
    answer: &Answer,
    full: bool,
    width: usize,
    out: &mut impl Write,
) -> Outcome {
    let (title, style) = title(candidate);
    let confidence = candidate.confidence();
    // Right-align the confidence if there is room.
    let gap = width
        .min(80)
        .saturating_sub(title.len() + confidence.len())
        .max(2);
    let confidence = if confidence.is_empty() {
        confidence
    } else {
        format!("{:gap$}{confidence}", "")
    };
    writeln!(out, "{}{confidence}", Styled(style.bold(), title))?;
    for line in answer
        .sentences()
        .flat_map(|sentence| wrapped(sentence, width))
    {
        writeln!(out, "{line}")?;
    }
    let Meaning::Status(code) = candidate.meaning else {
        return Ok(0);
    };
    if full {
        writeln!(out)?;
        full::write(code, candidate.verdict(), candidate.printed_by(), out)?;
    }
    causes::write(code, answer, full, width, out)?;
    if let Some(page) = page(code) {
        writeln!(out, "\n{page}")?;
    }
    Ok(0)
}

fn title(candidate: &Candidate) -> (String, Style) {
    match candidate.meaning {
        Meaning::Status(code) => (code.to_string(), severity_style(code.verdict().severity())),
        Meaning::Notice(notice) => (notice.to_string(), Style::new()),
    }
}

/// Writes the title of a candidate and a description of what happened.
fn write_briefly(candidate: &Candidate, width: usize, out: &mut impl Write) -> Outcome {
    const MIN_WIDTH: usize = 28;
    let (title, style) = title(candidate);
    let is_possible = candidate
        .finding
        .as_ref()
        .is_some_and(|one| one.confidence == Confidence::Possible);
    let what = candidate.meaning.answer().what;
    let text = format!("{}{what}", if is_possible { "(possible) " } else { "" });
    let lines = wrapped(&text, width.saturating_sub(title.len() + 4).max(MIN_WIDTH));
    writeln!(
        out,
        "  {}  {}",
        Styled(style, title),
        lines.join("\n      ")
    )?;
    Ok(0)
}
