//! Guesses the meaning of a line that matches no known client format.
//!
//! Every program has its own wording for a refused connection or a lack of memory: `Bail: Too many files open`,
//! `ConnectTimeoutException`, `replied with status code 431`. The rules therefore match keywords that occur near each
//! other, in any order.
//!
//! For example, in `sync[7]: The certificate of db-1 seems to have expired`:
//! 1. [`Words`] splits the line, including names such as `OutOfMemoryError`, into lower-case words.
//! 2. No number in it is labelled as an HTTP status.
//! 3. The first rule of [`OF_TLS`] matches, because `certificate` and `expired` are near each other.
//!
//! The same words can describe a setting or occur in prose, so the result is always a guess. If they do not identify
//! the failure, as with a closed connection, the result is a notice that says what to check.

use std::collections::HashSet;
use std::ops::Range;

use derrno::{Code, Domain, Kind, Row, Severity, errno, gai, http, tls_alert, x509};
use derrno_codes::{Mentions, Unescaped};

use crate::codes;
use crate::domains::Domains;
use crate::filter::Filter;
use crate::finding::{Confidence, Evidence, Finding, Meaning};
use crate::form::Condition;
use crate::hit::Phrase;
use crate::line::is_word;
use crate::notice::{Notice, NoticeKind};
use crate::recognise::{Recogniser, exact};
use crate::{phrases, sentences};

/// Guesses the meaning of a line in which [`recognise`](crate::recognise()) finds nothing. Returns `None` if there is
/// no guess. The confidence is always [`Confidence::Possible`], so programs should not act on the result. Only the
/// first 16 KiB are examined.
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
    let raw = line.get(..LONGEST).unwrap_or(line);
    let text = Unescaped::new(raw);
    let line = &*text.bytes;
    let words = Words::new(line);
    let rule = |rules: &[Rule], near| rules.iter().find_map(|rule| Some((rule.0, words.say(rule.1, near)?)));
    let code = |(code, span)| (Meaning::Code(code), span);
    let open =
        |(text, groups): &'static (_, &[&[&str]])| Some((Meaning::Notice(text), words.say(groups, NEAR)?));
    let filter = Filter::new(line);
    let named = Recogniser::named(line, &filter);
    let (long, short) = match similar(&words, &filter) {
        Some((5.., meaning, span)) => (Some((meaning, span)), None),
        found => (None, found.map(|(_, meaning, span)| (meaning, span))),
    };
    let (meaning, span) = status(&words)
        .or_else(|| rule(OF_TLS, 2 * NEAR).and_then(|(code, span)| Some((of_tls_library(code, line)?, span))))
        .or_else(|| spelled(&words, named))
        .or_else(|| strerror(line, &filter))
        .or_else(|| of_postgres(line))
        .map(code)
        .or(long)
        .or_else(|| rule(RULES, NEAR).map(|(said, span)| code((of_named(said, named), span))))
        .or_else(|| OPEN.iter().find_map(open))
        .or(short)?;
    let of = if let Meaning::Code(code) = meaning { code } else { errno(0) };
    let span = text.place(span);
    let is_trusted = !crate::untrusted::Untrusted::new(raw).taints(&span);
    is_trusted.then(|| Finding { meaning, ..exact(of, span, Evidence::Text, Confidence::Possible, false) })
}

/// How many bytes of the input are examined.
const LONGEST: usize = 16 << 10;
/// The maximum distance between the keywords of a rule, in words. It is doubled for TLS rules.
const NEAR: usize = 5;

/// A code and its keyword groups. The line must contain one keyword from each group. A keyword is a word or a sequence
/// of words, and a trailing `*` matches any suffix.
struct Rule(Code, &'static [&'static [&'static str]]);

const fn errno(native: i32) -> Code {
    Code::new(Domain::ERRNO, native)
}
const fn http(native: i32) -> Code {
    Code::new(Domain::HTTP, native)
}
const fn x509(native: i32) -> Code {
    Code::new(Domain::X509, native)
}
const fn gai(native: i32) -> Code {
    Code::new(Domain::GAI, native)
}
const fn alert(native: i32) -> Code {
    Code::new(Domain::TLS_ALERT, native)
}

const CERTIFICATE: &[&str] = &["certificate*", "cert", "certs", "x509"];
const TLS: &[&str] = &["tls", "ssl", "https", "dtls"];
const TIMED_OUT: &[&str] = &[
    "timed out",
    "timeout",
    "timeouts",
    "time out",
    "timedout",
    "deadline exceeded",
    "no response",
    "no answer",
    "no reply",
    "not respond*",
    "t respond",
    "not answer*",
    "took too long",
];
const NOT: &[&str] = &["not", "cannot", "t", "unable", "fail*", "error", "errors", "no"];
const NO_CONNECT: &[&str] = &[
    "not connect",
    "t connect",
    "cannot connect",
    "unable to connect",
    "fail* to connect",
    "connect failed",
    "connection fail*",
    "to connect",
];

/// TLS failures, which precede any request: `The handshake operation timed out`.
#[rustfmt::skip]
const OF_TLS: &[Rule] = &[
    Rule(x509(x509::V_ERR_CERT_HAS_EXPIRED), &[CERTIFICATE, &["expired", "out of date", "no longer valid"]]),
    Rule(x509(x509::V_ERR_CERT_NOT_YET_VALID), &[CERTIFICATE, &["not yet valid"]]),
    Rule(x509(x509::V_ERR_CERT_REVOKED), &[CERTIFICATE, &["revoked"]]),
    Rule(x509(x509::V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT), &[CERTIFICATE, &["self signed", "selfsigned"]]),
    Rule(x509(x509::V_ERR_HOSTNAME_MISMATCH), &[CERTIFICATE, &["host*", "name*", "domain*", "subject*"],
        &["mismatch*", "not match*", "t match*", "no match*", "not valid for"]]),
    Rule(x509(x509::V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY), &[CERTIFICATE, &["unknown authority", "unknown ca",
        "unknown issuer", "issuer unknown", "not trusted", "t trusted", "untrusted", "no trusted"]]),
    Rule(x509(x509::V_ERR_UNSPECIFIED), &[CERTIFICATE, &["verif*", "validat*", "valid", "invalid", "accept*"],
        &["not", "t", "cannot", "unable", "fail*", "error", "invalid", "unverified"]]),
    Rule(errno(errno::ETIMEDOUT).in_context(errno::CONNECT), &[&["handshake*"], TIMED_OUT]),
    Rule(alert(tls_alert::PROTOCOL_VERSION), &[TLS, &["version*", "protocol*"],
        &["unsupported", "not supported", "t supported", "mismatch", "too old", "too low"]]),
];

/// The other rules, most specific first.
#[rustfmt::skip]
const RULES: &[Rule] = &[
    // Name resolution
    Rule(gai(gai::EAI_AGAIN), &[&["dns", "nameserver*", "name server*", "resolver", "resolve", "lookup"], TIMED_OUT]),
    Rule(gai(gai::EAI_NONAME), &[&["no such host*", "unknown host*", "host not found", "host unknown", "nxdomain",
        "name not resolved", "bad address", "invalid hostname", "hostname not found", "domain not found", "unresolved address*"]]),
    Rule(gai(gai::EAI_NONAME), &[&["resolve", "resolving", "resolved", "resolution", "lookup", "look up"],
        &["host*", "name*", "dns", "domain*", "address*"], NOT]),
    // Exhausted resources
    Rule(errno(errno::EMFILE), &[&["too many", "out of", "limit*", "exhaust*"],
        &["open files", "files open", "file descriptor*", "descriptors", "file handles", "open handles", "fds"]]),
    Rule(errno(errno::ENOMEM), &[&["out of memory", "not enough memory", "insufficient memory", "memory exhausted",
        "ran out of memory", "memory allocation fail*", "oom killed", "oom killer", "out of heap", "heap exhausted"]]),
    Rule(errno(errno::ENOSPC), &[&["no space", "no more space", "no free space", "disk full", "disk is full", "volume is full",
        "device is full", "drive is full", "out of disk", "out of space", "out of storage", "not enough space",
        "not enough disk", "not enough free", "not enough storage", "insufficient disk", "insufficient space", "insufficient storage"]]),
    Rule(errno(errno::EROFS), &[&["read only"], &["file system*", "filesystem*", "volume*", "disk", "mount*"]]),
    Rule(errno(errno::EADDRINUSE).in_context(errno::BIND), &[&["port*", "address*", "socket"],
        &["already in use", "is in use", "already used", "already taken", "already allocated", "already bound"]]),
    // HTTP responses
    Rule(http(http::REQUEST_HEADER_FIELDS_TOO_LARGE), &[&["request header*", "headers", "cookie", "cookies"],
        &["too large", "too big", "too long"]]),
    Rule(http(http::CONTENT_TOO_LARGE), &[&["request body", "payload", "entity", "upload*", "attachment*"],
        &["too large", "too big"]]),
    Rule(http(http::TOO_MANY_REQUESTS), &[&["too many requests", "toomanyrequests", "rate limit*", "ratelimit*", "throttl*",
        "rate exceeded", "quota exceeded"]]),
    Rule(http(http::GATEWAY_TIMEOUT), &[&["gateway timeout", "gateway time out", "gateway timed out"]]),
    Rule(http(http::BAD_GATEWAY), &[&["bad gateway"]]),
    Rule(http(http::SERVICE_UNAVAILABLE), &[&["service unavailable", "service temporarily unavailable",
        "server is overloaded", "under maintenance"]]),
    Rule(http(http::INTERNAL_SERVER_ERROR), &[&["internal server error"]]),
    Rule(http(http::PROXY_AUTHENTICATION_REQUIRED), &[&["proxy"], &["authenticat*", "authoriz*"], &["required", "fail*", "needed"]]),
    Rule(http(http::UNAUTHORIZED), &[&["unauthorized", "unauthorised", "unauthenticated", "not authenticated",
        "authentication required", "authentication fail*", "authentication error", "login fail*", "login required", "not logged in"]]),
    Rule(http(http::UNAUTHORIZED), &[&["credential*", "password", "token", "api key", "username", "login", "secret"],
        &["invalid", "incorrect", "wrong", "expired", "rejected"]]),
    Rule(http(http::FORBIDDEN), &[&["forbidden", "not authorized", "not authorised", "t authorized"]]),
    // Files
    Rule(errno(errno::EPERM), &[&["must be root", "requires root", "need root", "be run as root"]]),
    Rule(errno(errno::ENOENT), &[&["file", "directory", "executable"],
        &["not found", "no such", "cannot find", "not exist", "t exist"]]),
    Rule(errno(errno::EEXIST), &[&["file", "directory", "folder"], &["already exist*"]]),
    Rule(errno(errno::EIO), &[&["i o error*", "input output error"], &["disk*", "device", "sector", "drive", "block"]]),
    // Connections
    Rule(errno(errno::ECONNREFUSED), &[&["refused", "refuses", "refusing"], &["connect*"]]),
    Rule(errno(errno::ENETUNREACH), &[&["network", "internet"], &["unreachable", "not reachable"]]),
    Rule(errno(errno::EHOSTUNREACH), &[&["host", "server", "node"], &["unreachable", "no route", "not reachable"]]),
    Rule(errno(errno::ETIMEDOUT).in_context(errno::CONNECT), &[&["connect timed out", "connect timeout", "connecting timed out"]]),
    Rule(errno(errno::ETIMEDOUT).in_context(errno::CONNECT), &[NO_CONNECT, TIMED_OUT]),
];

const fn notice(text: &'static str, message: &'static str) -> Notice {
    Notice::new(NoticeKind::Warning, text, message)
}

/// The message must tell the reader to verify the write.
const fn doubt(text: &'static str, message: &'static str) -> Notice {
    Notice { mentions: Mentions::Verification, ..Notice::new(NoticeKind::InDoubt, text, message) }
}

/// Failures whose cause the line does not show. Timeouts and lost connections precede the failure to connect, so that a
/// guess never claims that nothing was sent when something was.
#[rustfmt::skip]
static OPEN: &[(Notice, &[&[&str]])] = &[
    (notice("TLS handshake failure",
        "the TLS handshake failed, and the line does not say why; run `openssl s_client -connect HOST:PORT` to check the certificate, the protocol version, and whether the port uses TLS"),
        &[TLS, &["handshake*"], &["fail*", "error"]]),
    (notice("access denied",
        "a permission is missing, and the line does not say which; check which user the program runs as and what it tries to access"),
        &[&["permission*", "access", "privilege*"], &["denied", "insufficient", "not permitted"]]),
    (doubt("timeout",
        "a response did not arrive in time; check that the peer is running and reachable, and verify any write before retrying"),
        &[TIMED_OUT]),
    (doubt("connection closed",
        "the connection ended, and the line does not say why; check the peer's log at that time, and verify any write before retrying"),
        &[&["connection*", "socket", "peer", "remote", "session", "link"],
          &["closed", "reset", "lost", "dropped", "aborted", "terminated", "broken", "interrupted", "disconnect*", "hung up", "gone away", "went away"]]),
    (doubt("connection closed",
        "the connection ended, and the line does not say why; check the peer's log at that time, and verify any write before retrying"),
        &[&["unexpected eof", "unexpected end of", "premature eof", "end of file reached"]]),
    (notice("connection failure",
        "the connection could not be established, and the line does not say why; check that the server is running, and test its port with `nc -vz HOST PORT`"),
        &[NO_CONNECT]),
];

/// The lower-case words of a line, with their spans.
struct Words(Vec<(String, Range<usize>)>);

impl Words {
    fn new(line: &[u8]) -> Words {
        let mut words = Vec::new();
        let mut start = 0;
        for at in 0..=line.len() {
            let byte = |at: usize| line.get(at).copied().unwrap_or(b' ');
            let is_letter = |byte: u8| is_word(byte) && byte != b'_';
            // `OutOfMemory`, `HTTPError`
            let is_hump = byte(at).is_ascii_uppercase()
                && at > start
                && (byte(at - 1).is_ascii_lowercase() || byte(at + 1).is_ascii_lowercase());
            if at > start && (is_hump || !is_letter(byte(at))) {
                let word = String::from_utf8_lossy(line.get(start..at).unwrap_or(&[])).to_ascii_lowercase();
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

    /// Returns the span of the consecutive words that spell `letters`.
    fn spells(&self, letters: &str) -> Option<Range<usize>> {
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
    fn places(&self, sign: &'static str) -> impl Iterator<Item = Range<usize>> + '_ {
        let is = |word: &str, want: &str| match want.strip_suffix('*') {
            Some(start) => word.starts_with(start),
            None => word == want,
        };
        let len = sign.split(' ').count();
        let stands = move |at: &usize| sign.split(' ').zip(*at..).all(|(want, at)| is(self.get(at), want));
        (0..self.0.len()).filter(stands).map(move |at| at..at + len)
    }

    /// Returns the span of a match: a keyword of the first group, with a keyword of every other group near it.
    fn say(&self, groups: &[&[&'static str]], near: usize) -> Option<Range<usize>> {
        let (first, others) = groups.split_first()?;
        let mut places: Vec<_> = first.iter().flat_map(|sign| self.places(sign)).collect();
        places.sort_by_key(|place| place.start);
        places.into_iter().find_map(|place| {
            let is_near = |other: &Range<usize>| {
                other.start < place.end + near
                    && place.start < other.end + near
                    && (other.end <= place.start || place.end <= other.start)
            };
            let mut all = place.clone();
            for group in others {
                let other = group.iter().flat_map(|sign| self.places(sign)).find(is_near)?;
                all = all.start.min(other.start)..all.end.max(other.end);
            }
            Some(self.0.get(all.start)?.1.start..self.0.get(all.end - 1)?.1.end)
        })
    }
}

/// Words that introduce an HTTP status. Those in [`BETWEEN`] may separate them from the number.
const LEADS: &[&str] = &[
    "status",
    "http",
    "https",
    "code",
    "error",
    "returned",
    "returns",
    "replied",
    "responded",
    "response",
    "got",
    "received",
    "answered",
];
const BETWEEN: &[&str] = &["with", "a", "an", "was", "is", "of", "by", "the", "unexpected"];
/// Units: `took 500 ms`.
const UNITS: &[&str] = &[
    "ms", "s", "sec", "seconds", "minutes", "bytes", "kb", "mb", "times", "rows", "items", "pages", "files",
];

/// Finds a 4xx or 5xx number that the preceding words label as a status.
fn status(words: &Words) -> Option<(Code, Range<usize>)> {
    let leads = |at: usize| {
        let mut before = words.0.get(..at).unwrap_or(&[]).iter().rev().map(|(word, _)| word.as_str()).take(3);
        before.find(|word| !BETWEEN.contains(word)).is_some_and(|word| LEADS.contains(&word))
    };
    words.0.iter().enumerate().find_map(|(at, (word, span))| {
        let number = word.parse().ok().filter(|number| word.len() == 3 && (400..600).contains(number))?;
        let code = http(number);
        (leads(at) && !UNITS.contains(&words.get(at + 1)) && code.row().is_some())
            .then(|| (code, span.clone()))
    })
}

/// Finds a PostgreSQL server message in which a web page has collapsed the two spaces after `ERROR:` into one.
fn of_postgres(line: &[u8]) -> Option<(Code, Range<usize>)> {
    let mut behind =
        ["ERROR: ", "FATAL: "].into_iter().flat_map(|word| memchr::memmem::find_iter(line, word));
    behind.find_map(|at| {
        let start = at + "ERROR: ".len();
        sentences::find(line.get(start..)?).map(|(code, len)| (code, start..start + len))
    })
}

/// Returns the error rows of the named systems, except for HTTP and errno, which the keyword rules cover.
fn rows_of(named: Domains) -> impl Iterator<Item = Row> {
    let is_named = move |domain: &&Domain| {
        ![Domain::HTTP, Domain::ERRNO].contains(domain) && named.meets(Domains::of(&[**domain]))
    };
    let rows = Domain::ALL
        .iter()
        .filter(is_named)
        .filter_map(|domain| domain.table())
        .flat_map(|table| table.rows());
    rows.filter(|row| row.context() == 0 && row.verdict().severity().number() > Severity::INFO.number())
}

/// Finds the longest code name of a named system, in any spelling. For example, clients print MQTT_RC_NOT_AUTHORIZED as
/// `NotAuthorized`, `not_authorized` or `Not authorized`.
fn spelled(line: &Words, named: Domains) -> Option<(Code, Range<usize>)> {
    let mut found = Vec::new();
    for row in rows_of(named) {
        let domain = row.code().domain();
        let is_affix = |word: &&str| {
            ["rc", "er", "err", "error", "exception", domain.name(), domain.system()].contains(word)
        };
        for name in codes::names(&row).map(|name| Words::new(name.as_bytes())) {
            let words: Vec<&str> =
                name.0.iter().map(|(word, _)| word.as_str()).filter(|word| !is_affix(word)).collect();
            let letters = words.concat();
            if words.len() > 1 && letters.len() > 9 {
                found.extend(line.spells(&letters).map(|span| (letters.len(), row.code(), span)));
            }
        }
    }
    found.into_iter().rev().max_by_key(|(letters, ..)| *letters).map(|(_, code, span)| (code, span))
}

/// Replaces an authentication or permission error with a named system's code of the same kind, if there is one. The
/// code with the most known causes wins.
fn of_named(status: Code, named: Domains) -> Code {
    let kind = status.verdict().kind();
    let same = rows_of(named).filter(|row| {
        [Kind::UNAUTHENTICATED, Kind::PERMISSION_DENIED].contains(&kind) && row.verdict().kind() == kind
    });
    same.min_by_key(|row| usize::MAX - derrno_codes::causes(row).len()).map_or(status, |row| row.code())
}

/// The `x509` codes are OpenSSL's. If the line names another library, returns its equivalent, or `None` if it has no table.
fn of_tls_library(code: Code, line: &[u8]) -> Option<Code> {
    const MBEDTLS_VERIFY_FAILED: Code = Code::new(Domain::MBEDTLS, -0x2700);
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

/// Finds the known error text that shares the most words with the line, and returns that count. This tolerates a word
/// that changed between releases, or a missing client name.
fn similar(line: &Words, filter: &Filter) -> Option<(usize, Meaning, Range<usize>)> {
    let is_failure = |phrase: &&Phrase| {
        !phrase.is_name && phrase.meaning.verdict().severity().number() > Severity::INFO.number()
    };
    // "Unable to connect" is a CoAP error only in a line that mentions CoAP.
    let needs_more = |phrase: &&Phrase| {
        phrase.rules.iter().all(|(signs, _)| signs.iter().any(|sign| matches!(sign, Condition::Mentions(_))))
    };
    let candidates = phrases::resembling(filter);
    let phrases = candidates.iter().filter(|phrase| is_failure(phrase) && !needs_more(phrase));
    let there: HashSet<&String> = line.0.iter().map(|(word, _)| word).collect();
    let found = phrases.filter_map(|phrase| {
        let literal = phrase.pattern.split(['{', '}']).step_by(2);
        let parts: Vec<Words> = literal.map(|part| Words::new(part.as_bytes())).collect();
        let mut lacking = parts.iter().flat_map(|part| &part.0).filter(|(word, _)| !there.contains(word));
        // A missing number or proper name changes the meaning, and so does a second missing word.
        let tells_apart = |(word, _): &(String, _)| {
            let is_name =
                phrase.pattern.split(' ').skip(1).any(|own| own != word && own.eq_ignore_ascii_case(word));
            is_name || word.contains(|letter: char| letter.is_ascii_digit())
        };
        if lacking.next().is_some_and(tells_apart) || lacking.next().is_some() {
            return None;
        }
        let may_lack = phrase.stats.rare > 1;
        // A short text must match completely and be distinctive.
        let is_enough = |(words, span): &(usize, Range<usize>)| {
            let is_whole = phrase.parts.len() == 1 && span.len() == phrase.weight();
            *words >= 5 || *words >= 3 && is_whole && phrase.stats.is_telling()
        };
        let best = (0..line.0.len())
            .filter_map(|from| shared(line, from, &parts, may_lack))
            .filter(is_enough)
            .max_by_key(|(words, _)| *words);
        best.map(|(words, span)| (words, phrase.meaning, span))
    });
    let is_base = |meaning: &Meaning| matches!(meaning, Meaning::Code(code) if code.context() == 0);
    // The first one wins a tie.
    found.rev().max_by_key(|(words, meaning, _)| (*words, is_base(meaning)))
}

/// Matches the words of a text in order, starting at word `from`, and returns their count and span. The line may have
/// one extra word between two of them, or twelve for a variable part. If `may_lack` is set, one word may be missing. A
/// negation is never skipped.
fn shared(line: &Words, from: usize, parts: &[Words], mut may_lack: bool) -> Option<(usize, Range<usize>)> {
    let denies = |word: &str| {
        ["no", "not", "t", "cannot", "never", "failed", "unable", "invalid", "error"].contains(&word)
    };
    let (mut at, mut count) = (from, 0);
    for (i, (word, _)) in parts.iter().flat_map(|part| part.0.iter().enumerate()) {
        let between = if count == 0 {
            0
        } else if i == 0 {
            12
        } else {
            1
        };
        let next = (at..=at + between).find(|at| line.get(*at) == word || denies(line.get(*at)));
        match next.filter(|at| line.get(*at) == word) {
            Some(next) => (at, count) = (next + 1, count + 1),
            None if may_lack && !denies(word) && next.is_none() => may_lack = false,
            None => return None,
        }
    }
    (count > 0).then(|| (count, line.0[from].1.start..line.0[at - 1].1.end))
}

/// Finds a `strerror` or `gai_strerror` text anywhere in the line, in any known language. If there are several, the
/// last is the root cause.
fn strerror(line: &[u8], filter: &Filter) -> Option<(Code, Range<usize>)> {
    let (lower, is_ascii) = (line.to_ascii_lowercase(), line.is_ascii());
    let tables = [Domain::ERRNO, Domain::GAI].into_iter().filter_map(|domain| domain.table());
    let mut found: Vec<(Code, Range<usize>)> = Vec::new();
    for row in tables
        .flat_map(|table| table.rows())
        .filter(|row| row.context() == 0 && !row.verdict().is_ok() && row.code() != errno(errno::EFAULT))
    {
        let prints = codes::prints(&row).iter().map(|(_, text)| *text).chain(codes::translations(&row));
        let prints = prints
            .filter(|text| if text.is_ascii() { filter.may_contain(text.as_bytes()) } else { !is_ascii });
        for text in prints.filter(|text| text.split(' ').count() > 1 && text.len() > 9 && !text.contains('{'))
        {
            let text = text.to_lowercase();
            let at = memchr::memmem::rfind(&lower, text.as_bytes()).map(|at| at..at + text.len());
            let is_whole = |at: &Range<usize>| {
                let byte = |at: Option<usize>| at.and_then(|at| lower.get(at)).copied().unwrap_or(b' ');
                !is_word(byte(at.start.checked_sub(1))) && !is_word(byte(Some(at.end)))
            };
            found.extend(at.filter(is_whole).map(|at| (row.code(), at)));
        }
    }
    // If two end at the same position, the longer one wins.
    found.into_iter().max_by_key(|(_, at)| (at.end, at.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(line: &str) -> String {
        match guess(line.as_bytes()).map(|finding| finding.meaning) {
            Some(Meaning::Code(code)) => code.to_string().split(' ').next().unwrap_or_default().to_owned(),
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
            ("the certificate of pump-7 is for another domain and does not match", "x509:62"),
            ("WorkerOutOfMemoryError", "errno:12"),
            ("pump: verbinden: Verbindungsaufbau abgelehnt beim Start", "errno:111"),
            ("could not open /a since permission denied by /b, giving up", "errno:13"),
            // A known text with a word added or removed.
            ("pump 7: consumer is already bound to a subscription", "jetstream:10105"),
            ("pump 7: consumer is not already bound to a subscription", "-"),
            ("Refusing session(0x7) request for client /10.0.0.1:7 as it has seen zxid 0x12", "zookeeper:-4"),
            ("pump: vacuum: database or disk is full", "sqlite:13"),
            ("it says database is locked when the pump starts", "sqlite:5"),
            ("ERROR: cannot drop columns from view", "sqlstate:42P16"),
            // A named system's own code, however its name is spelled.
            ("pump: mqtt says QuotaExceeded", "mqtt:151"),
            ("pump: kafka has no login for us: password rejected", "kafka:-169"),
            // The cause is unclear, so there is no code.
            ("pump 7: the peer took too long", "timeout"),
            ("pump 7 was unable to connect", "connection failure"),
            ("pump 7: the link went away", "connection closed"),
            ("the job took 500 ms", "-"),
            ("all is well on this host today", "-"),
        ] {
            assert_eq!(said(line), code, "{line}");
        }
    }
}
