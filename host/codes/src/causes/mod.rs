//! Why people meet a code, and what ends it: the setting's name, and whose it is.
//!
//! A code has causes where documents or public threads show them, most frequent first. "Harmless" is a cause, and so is
//! "not yours". A file for each domain, in it codes by name; `NAME@16` is a variant, by the number of its context, and
//! `@16` all other variants of that context. A variant that the causes of its code do not fit stands with its own, or with none.

use std::panic::Location;

use derrno::Row;

use crate::Unescaped;

/// One cause of a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cause {
    /// How one tells this cause from the others. Words in double quotes are enough for it: a line that has them shows this
    /// cause, and its answer says so.
    pub sign: &'static str,
    /// The command or the look that decides; "" where the sign does.
    pub check: &'static str,
    /// What ends it: the name of the setting, and whose it is.
    pub fix: &'static str,
    /// The document or the thread that shows it. No tool prints it.
    pub source: &'static str,
    /// Other words of lines that show this cause. No tool prints them.
    lines: &'static [&'static str],
    /// Whether its words decide. Otherwise they make it the most likely one, and the others stay open.
    pub decides: bool,
}

impl Cause {
    /// How many letters of a line in lower case show this cause.
    fn shown_by(&self, line: &str) -> usize {
        self.words().map(|words| letters(words, line)).max().unwrap_or(0)
    }

    /// The words that show it.
    fn words(&self) -> impl Iterator<Item = &'static str> {
        let quoted = |text: &'static str| text.split('"').skip(1).step_by(2);
        let log = if names_a_log(self.check) { self.check } else { "" };
        quoted(self.sign).chain(quoted(log)).chain(self.lines.iter().copied())
    }

    /// A line for each way in which this cause shows itself.
    #[cfg(test)]
    pub(crate) fn shown_in(&self) -> impl Iterator<Item = String> {
        self.words().map(|words| words.replace("...", " x "))
    }

    /// Whether a line that lacks the words of its sign speaks against this cause: the sign is those words, and at most
    /// the name of who prints them. What another log says is not seen in the line.
    fn needs_its_words(&self) -> bool {
        let own = self.sign.split('"').step_by(2).flat_map(str::split_whitespace);
        let few = own.filter(|word| word.starts_with(char::is_alphanumeric)).count() <= 3;
        self.sign.contains('"') && few && !names_a_log(self.sign)
    }

    /// What ends it, for somebody who has the line before him, and not the sign.
    pub(crate) fn here(&self) -> String {
        let here = if self.decides { "Here" } else { "Most likely" };
        let told = self.told().map_or(String::new(), |told| format!(" ({told})"));
        let has_check = !self.decides && !self.check.is_empty() && !self.check.contains('"');
        let check = if has_check { format!(" To be sure: {}", self.check) } else { String::new() };
        format!("{here}{told}: {}.{check}", self.fix)
    }

    /// What the sign says that the line does not. Beside quoted words a colon sets it off: `"error 28": the disk is full`,
    /// `Java: "Metaspace"`.
    fn told(&self) -> Option<&'static str> {
        let Some((before, rest)) = self.sign.split_once('"') else { return Some(self.sign) };
        let behind = rest.rsplit('"').next()?.split_once(": ").map(|(_, cause)| cause);
        behind.or(before.strip_suffix(": "))
    }

    const fn seen_in(self, lines: &'static [&'static str]) -> Cause {
        Cause { lines, ..self }
    }

    /// Lines of other causes have these words too: `socket hang up` is an idle connection, or a worker that died.
    const fn perhaps(self) -> Cause {
        Cause { decides: false, ..self }
    }
}

/// Whether a text speaks of a log, outside of what it quotes.
fn names_a_log(text: &str) -> bool {
    text.split('"').step_by(2).flat_map(|own| own.split([' ', ':', ','])).any(|word| word == "log")
}

/// How many letters of these words stand in a line in lower case: `Packet len ... is out of range`; 0 where one part is missing.
///
/// `...` stands for anything, `{}` for one name: `unlink {}: no such` is in `unlink /a: no such file`, and not in `unlink a:
/// open /b: no such file`.
fn letters(words: &str, line: &str) -> usize {
    let (mut rest, mut letters) = (line, 0);
    for part in words.split("...") {
        let part = part.trim().to_ascii_lowercase();
        let mut starts = rest.match_indices(part.split("{}").next().unwrap_or_default());
        let Some(found) = starts.find_map(|(at, _)| behind(&part, &rest[at..])) else { return 0 };
        (rest, letters) = (found, letters + part.len());
    }
    letters
}

/// How many letters a name may have.
const NAME: usize = 256;

/// The rest of a text that begins with these words.
fn behind<'a>(words: &str, text: &'a str) -> Option<&'a str> {
    let Some((first, others)) = words.split_once("{}") else {
        // `:5432` does not stand in `:54321`.
        let is_digit = |letter: char| letter.is_ascii_digit();
        return text
            .strip_prefix(words)
            .filter(|rest| !(words.ends_with(is_digit) && rest.starts_with(is_digit)));
    };
    let rest = text.strip_prefix(first)?;
    let name = rest.bytes().take(NAME).take_while(|letter| !letter.is_ascii_whitespace()).count();
    (0..=name).find_map(|end| behind(others, rest.get(end..)?))
}

/// A delete that found nothing. Its lines name the very call that failed: a path or a caller may have any name.
const fn gone(source: &'static str, lines: &'static [&'static str]) -> Cause {
    cause("it was to be deleted", "", "harmless, if the name is right: it is gone already", source)
        .seen_in(lines)
}

const fn cause(sign: &'static str, check: &'static str, fix: &'static str, source: &'static str) -> Cause {
    Cause { sign, check, fix, source, lines: &[], decides: true }
}

/// What is known of codes that have the same causes.
pub(crate) struct Known {
    pub(crate) names: &'static [&'static str],
    pub(crate) stays: &'static str,
    pub(crate) causes: &'static [Cause],
    pub(crate) at: &'static Location<'static>,
}

/// The names of the codes; what it means when the line comes for minutes, "" where the causes say it; the causes.
#[track_caller]
const fn known(names: &'static [&'static str], stays: &'static str, causes: &'static [Cause]) -> Known {
    Known { names, stays, causes, at: Location::caller() }
}

macro_rules! domains {
    ($($name:ident)*) => {
        $(mod $name;)*

        pub(crate) fn of_domain(name: &str) -> &'static [Known] {
            match name {
                $(stringify!($name) => $name::CAUSES,)*
                _ => &[],
            }
        }
    };
}

domains! {
    // <files .> %
    amqp
    curl
    dqlite
    dqlitepy
    errno
    esp
    etcd
    fauna
    fluss
    fluss_java
    gai
    grpc
    hiredis
    http
    http2
    jetstream
    kafka
    kazoo
    littlefs
    lwip
    mbedtls
    memcached
    modem
    mosquitto
    mqtt
    mysql
    nats
    nats_err
    nats_py
    nats_status
    paho
    quic
    raft
    redis
    sqlite
    sqlstate
    tls_alert
    wifi
    x509
    zookeeper
    // </files>
}

/// The causes of a row, most frequent first; empty where none is known.
///
/// A row of a context without causes of its own has those of its base row, unless it is told by its text: then it is
/// another error. A class that a client raises for one code alone has the causes of that code.
#[must_use]
pub fn causes(row: &Row) -> &'static [Cause] {
    known_of(row).map_or(&[], |known| known.causes)
}

/// The cause that a line shows: words that its sign quotes, or that its check finds in a log, stand there, in any case. Of
/// several the one with the most words there.
///
/// ```
/// let lost: derrno::Code = "zookeeper:-4".parse().unwrap();
/// let line = "java.io.IOException: Packet len10350856 is out of range!";
/// assert!(derrno_codes::cause_in(&lost.row().unwrap(), line).unwrap().fix.contains("jute.maxbuffer"));
/// ```
#[must_use]
pub fn cause_in(row: &Row, line: &str) -> Option<&'static Cause> {
    let line = Unescaped::new(line.as_bytes());
    // A terminal breaks a line anywhere.
    let line = String::from_utf8_lossy(&line.bytes).to_ascii_lowercase().replace('\n', " ");
    let shown =
        causes(row).iter().map(|cause| (cause.shown_by(&line), cause)).filter(|(letters, _)| *letters > 0);
    // Of equals the first.
    shown.rev().max_by_key(|(letters, _)| *letters).map(|(_, cause)| cause)
}

/// The causes that a line leaves open: none where it decides; else all but the most likely one, and those whose words it
/// lacks. All of them for a code without a line, "".
pub fn causes_beside(row: &Row, line: &str) -> impl Iterator<Item = &'static Cause> + use<> {
    let shown = cause_in(row, line);
    let all = line.is_empty();
    let open = if shown.is_some_and(|cause| cause.decides) { &[] } else { causes(row) };
    open.iter().filter(move |cause| all || Some(*cause) != shown && !cause.needs_its_words())
}

/// What it means when the code comes for minutes, in a few words; "" where the causes say it.
#[must_use]
pub fn stays(row: &Row) -> &'static str {
    known_of(row).map_or("", |known| known.stays)
}

fn known_of(row: &Row) -> Option<&'static Known> {
    let all = of_domain(row.table().name());
    let named = |name: &str| all.iter().find(|known| known.names.contains(&name));
    let variant = match row.context() {
        0 => None,
        context => named(&format!("{}@{context}", row.name())).or_else(|| named(&format!("@{context}"))),
    };
    let base = || named(row.name()).filter(|_| row.context() == 0 || row.text().is_empty());
    variant.or_else(base).or_else(|| {
        let raised = |code: &Row| code.raised_as().is_some_and(|class| class == *row);
        let mut codes = crate::ALL
            .iter()
            .filter(|domain| domain.decl.classes == row.table().name())
            .filter_map(|domain| derrno::Domain::new(domain.number).table())
            .flat_map(|table| table.rows())
            .filter(raised);
        let code = codes.next()?;
        codes.next().is_none().then(|| known_of(&code))?
    })
}
