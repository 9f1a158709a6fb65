//! `derrno explain`: what a number, a name, a text or a whole line of a log means.

mod causes;
mod full;
mod query;
#[cfg(test)]
mod tests;

use std::io::{IsTerminal, Read, Write};

use anstyle::Style;
use derrno::{Code, Domain, Kind};
use derrno_codes::{Answer, Client};
use derrno_text::{Confidence, Finding, Meaning, guess, recognise};
use serde_json::{Value, json};

pub(crate) use causes::{width, wrapped};
pub(crate) use full::nearest;
use query::{Query, domain};

use crate::export;
use crate::show::{Failure, LABEL, Outcome, Styled, page, severity_style};

/// What is asked for, as the command line has it.
#[derive(clap::Args)]
pub(crate) struct Explain {
    /// A number, a name, a text or a line; domain:code; code@context; `-` reads it from standard input
    #[arg(allow_hyphen_values = true, value_name = "CODE", value_parser = word)]
    code: Vec<String>,
    /// Explain every candidate, not only the best
    #[arg(long)]
    all: bool,
    /// Print the fields as well: kind, advice, effect, what the retry engine does, other names, the source
    #[arg(long)]
    full: bool,
    /// Print one JSON object: what was given, and every candidate with all its columns
    #[arg(long)]
    json: bool,
}

/// A word of a code or text. It may begin with `-`, as -101 and -ERR do, but an option that explain does
/// not have it is not.
fn word(word: &str) -> Result<String, &'static str> {
    match word {
        "--all" | "--full" | "--json" => Ok(word.to_owned()),
        _ if word.starts_with("--table") => Err("--table FILE stands before the code"),
        _ if word.starts_with("--") && !word.contains(' ') => Err("explain has no such option"),
        _ => Ok(word.to_owned()),
    }
}

impl Explain {
    /// Takes out the options that stand after the first word.
    fn sorted(mut self) -> Explain {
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

    /// What was given, by argument or by standard input.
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
            "" => Err(Failure::Usage("explain what? give a <CODE>, or a line by standard input".to_owned())),
            text => Ok(text.to_owned()),
        }
    }
}

/// What the text may mean.
struct Candidate {
    meaning: Meaning,
    /// How it was found in a line; `None` for a code that was asked for by number or name.
    finding: Option<Finding>,
}

impl Candidate {
    /// Whether it stands at another place of the line.
    fn is_beside(&self, other: &Candidate) -> bool {
        let span = |candidate: &Candidate| candidate.finding.as_ref().map(|finding| finding.span.clone());
        span(self)
            .zip(span(other))
            .is_some_and(|(one, other)| one.end <= other.start || other.end <= one.start)
    }

    /// What it says to a person, in a line where these others stand as well.
    fn answer(&self, others: &[Candidate], line: &str) -> Answer {
        match &self.finding {
            Some(finding) => finding.answer(others.iter().filter_map(|other| other.finding.as_ref()), line),
            None => self.meaning.answer(""),
        }
    }

    /// How it was found, in words.
    fn found(&self) -> Option<String> {
        let finding = self.finding.as_ref()?;
        let evidence = finding.evidence.name().replace('_', " ");
        if finding.confidence == Confidence::Possible {
            return Some(format!("a guess by its {evidence}: other programs print this as well"));
        }
        let by = match finding.client.filter(|_| finding.code().is_some()) {
            Some(Client::SERVER) => ", as the server prints it".to_owned(),
            Some(Client::LOG) => ", as logs have it".to_owned(),
            Some(client) => format!(", as {} prints it", client.name()),
            None => String::new(),
        };
        Some(format!("{} by its {evidence}{by}", finding.confidence.name()))
    }

    /// The same in the few words that have room beside a title.
    fn found_briefly(&self) -> String {
        let Some(finding) = &self.finding else { return String::new() };
        match finding.confidence {
            Confidence::Possible => "a guess, other programs say this too".to_owned(),
            sure => format!("{}, by its {}", sure.name(), finding.evidence.name().replace('_', " ")),
        }
    }
}

/// Runs `derrno explain`.
pub(crate) fn explain(args: Explain, out: &mut impl Write) -> Outcome {
    let args = args.sorted();
    let text = args.text()?;
    let candidates = candidates(&text)?;
    if args.json {
        let found: Vec<_> = candidates.iter().map(object).collect();
        let object = json!({ "input": text, "found": found });
        serde_json::to_writer(&mut *out, &object).map_err(std::io::Error::from)?;
        writeln!(out)?;
        return Ok(0);
    }
    let width = causes::width();
    if args.all {
        for (i, candidate) in candidates.iter().enumerate() {
            if i > 0 {
                writeln!(out)?;
            }
            write(candidate, &[], &text, args.full, width, out)?;
        }
        return Ok(0);
    }
    let Some((best, others)) = candidates.split_first() else { return Ok(0) };
    write(best, others, &text, args.full, width, out)?;
    // Another place of the line may name the cause; another meaning of the same place is a choice.
    let (beside, instead): (Vec<_>, Vec<_>) = others.iter().partition(|other| other.is_beside(best));
    for (title, some) in [("The line also says", beside), ("Or, less likely", instead)] {
        if !some.is_empty() {
            writeln!(out, "\n{} (--all explains each)", Styled(LABEL, title))?;
        }
        for candidate in some {
            short(candidate, width, out)?;
        }
    }
    Ok(0)
}

/// By number or name; otherwise by what a line says.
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
        let bears = |code: &Code| {
            code.row().is_some_and(|row| row.aliases().chain([row.name()]).any(|name| name == query.name))
        };
        codes.retain(bears);
    }
    if !codes.is_empty() {
        // Words that name a code are also what others print.
        let said = if query.code.contains(' ') { found(query.domain, &query.code) } else { Vec::new() };
        codes.retain(|code| said.iter().all(|one| one.meaning != Meaning::Code(*code)));
        let asked = |code| Candidate { meaning: Meaning::Code(code), finding: None };
        return Ok(said.into_iter().chain(codes.into_iter().map(asked)).collect());
    }
    let wrong_name = || {
        Failure::Usage(format!(
            "`{}` is not the name of {}; after a number only its own name is understood",
            query.name, query.code
        ))
    };
    // `10:04 not leader` begins with a time, and not with a domain.
    let by_name = text.split_once(':').is_some_and(|(before, _)| Domain::by_name(before).is_some());
    if !query.name.is_empty() && by_name {
        return Err(wrong_name());
    }
    let is_kind = (0..Kind::COUNT).any(|kind| Kind::from_number(kind).name() == text);
    let mut found_here = if is_kind { Vec::new() } else { found(None, text) };
    if found_here.is_empty() && query.domain.is_some() {
        found_here = found(query.domain, &query.code);
    }
    if !found_here.is_empty() {
        return Ok(found_here);
    }
    // A line may begin with a number; a name has no more than a few words.
    if !query.name.is_empty() && query.name.split_whitespace().nth(3).is_none() {
        return Err(wrong_name());
    }
    // One word is a name that was mistyped.
    let said = guess(text.as_bytes()).filter(|_| text.contains(' '));
    let Some(finding) = said else { return Err(Failure::Unknown(full::unknown(text, before, &query))) };
    Ok(vec![Candidate { meaning: finding.meaning, finding: Some(finding) }])
}

/// What a line says, of one domain or of all.
fn found(domain: Option<Domain>, text: &str) -> Vec<Candidate> {
    // As a shell hands over `-ERR 'Stale Connection'`.
    let quoted = match text.strip_prefix("-ERR ") {
        Some(error) if !error.contains('\'') => format!("-ERR '{error}'"),
        _ => text.to_owned(),
    };
    let of_domain = |code: Option<Code>| domain.is_none() || code.map(|code| code.domain()) == domain;
    let candidate = |finding: Finding| Candidate { meaning: finding.meaning, finding: Some(finding) };
    recognise(quoted.as_bytes()).into_iter().filter(|one| of_domain(one.code())).map(candidate).collect()
}

/// A candidate: the code, sentences, with `full` the fields, then its causes.
fn write(
    candidate: &Candidate,
    others: &[Candidate],
    line: &str,
    full: bool,
    width: usize,
    out: &mut impl Write,
) -> Outcome {
    let (title, style) = title(candidate);
    let found = candidate.found_briefly();
    // To the right, where there is room.
    let gap = width.min(80).saturating_sub(title.len() + found.len()).max(2);
    let found = if found.is_empty() { found } else { format!("{:gap$}{found}", "") };
    writeln!(out, "{}{found}", Styled(style.bold(), title))?;
    for sentence in candidate.answer(others, line).sentences() {
        for line in causes::wrapped(sentence, width) {
            writeln!(out, "{line}")?;
        }
    }
    let Meaning::Code(code) = candidate.meaning else { return Ok(0) };
    if full {
        writeln!(out)?;
        full::write(code, candidate.found(), out)?;
    }
    if let Some(row) = code.row() {
        let line = if candidate.finding.is_some() && !full { line } else { "" };
        causes::write(row, line, width, out)?;
    }
    if let Some(page) = page(code) {
        writeln!(out, "\n{page}")?;
    }
    Ok(0)
}

fn title(candidate: &Candidate) -> (String, Style) {
    match candidate.meaning {
        Meaning::Code(code) => (code.to_string(), severity_style(code.verdict().severity())),
        Meaning::Notice(text) => (text.to_string(), Style::new()),
    }
}

/// A candidate in one line: the code and what happened.
fn short(candidate: &Candidate, width: usize, out: &mut impl Write) -> Outcome {
    let (title, style) = title(candidate);
    let guess = candidate.finding.as_ref().is_some_and(|one| one.confidence == Confidence::Possible);
    let said = format!("{}{}", if guess { "a guess: " } else { "" }, candidate.meaning.answer("").what);
    let lines = causes::wrapped(&said, width.saturating_sub(title.len() + 4).max(causes::NARROWEST));
    writeln!(out, "  {}  {}", Styled(style, title), lines.join("\n      "))?;
    Ok(0)
}

/// A candidate as JSON has it. The keys are stable, new ones come last.
fn object(candidate: &Candidate) -> Value {
    let mut object = match candidate.meaning {
        Meaning::Code(code) => with_causes(code),
        Meaning::Notice(text) => json!({
            "code": null, "kind": text.verdict.kind().name(), "effect": text.verdict.effect().name(),
            "text": text.text, "message": text.message,
        }),
    };
    if let (Some(finding), Some(map)) = (&candidate.finding, object.as_object_mut()) {
        map.insert("confidence".into(), finding.confidence.name().into());
        map.insert("evidence".into(), finding.evidence.name().into());
        map.insert("span".into(), json!([finding.span.start, finding.span.end]));
        map.insert("client".into(), finding.client.map_or(Value::Null, |client| client.name().into()));
    }
    object
}

/// A code with all its columns, then what it means when it stays, and its causes.
fn with_causes(code: Code) -> Value {
    let mut object = export::object(code);
    if let (Some(row), Some(map)) = (code.row(), object.as_object_mut()) {
        map.insert("stays".into(), derrno_codes::if_persistent(&row).into());
        map.insert("causes".into(), causes::values(row).into());
    }
    object
}
