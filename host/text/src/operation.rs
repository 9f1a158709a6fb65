//! Infers which operation failed from a log event.
//!
//! The operation is inferred from an HTTP method, an SQL statement, a verb in the message or a
//! method name in the stack trace. Socket `read` and `write` calls are ignored, because every
//! request involves both.

use derrno::{Effect, Kind, Status};
use derrno_codes::Operation;

use crate::finding::Finding;
use crate::line::{byte_set, has_any, is_word, lower_case};

/// Limits on the number of lines examined per event, and on the number of bytes examined per line.
const MAX_LINES: usize = 24;
const MAX_LINE_LEN: usize = 1024;

/// Systems whose codes are responses to data requests, as opposed to transport or device errors.
#[rustfmt::skip]
const REQUEST_SYSTEMS: &[&str] = &[
    "amqp", "dqlite", "etcd", "fauna", "fluss", "grpc", "kafka", "memcached", "mqtt", "mysql", "nats", "redis", "sqlstate",
    "zookeeper",
];

/// In-doubt codes that can result only from a client's write. Sequence errors are excluded, because
/// a server also raises them while recovering or replicating a log.
#[rustfmt::skip]
const WRITE_ERRORS: &[&str] = &[
    "SQLITE_IOERR_LEADERSHIP_LOST", "errIoErrLeadershipLostLegacy", "RAFT_LEADERSHIPLOST", "SQLITE_IOERR_WRITE",
    "SQLITE_IOERR_FSYNC", "statement_completion_unknown", "transaction_resolution_unknown", "ER_ERROR_DURING_COMMIT",
    "_MSG_TIMED_OUT", "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "NOT_ENOUGH_REPLICAS_EXCEPTION", "NOT_ENOUGH_REPLICAS_AFTER_APPEND_EXCEPTION",
    "NotEnoughReplicasException", "NotEnoughReplicasAfterAppendException",
];

/// Returns `true` if a code comes from a database, a queue, an RPC framework or a custom table.
pub(crate) fn is_request_system(code: Status) -> bool {
    let system = code.domain().system();
    system.is_empty() || REQUEST_SYSTEMS.contains(&system)
}

/// The operation that a keyword indicates.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Hint {
    Connect,
    Delete,
    Write,
    Read,
}

/// The set of verbs that are accepted as evidence. The set depends on the error.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verbs {
    /// All verbs. This is used when a database or a queue reported the error.
    Request,
    /// Unambiguous verbs, and verbs that describe modifying a file.
    File,
    /// Only unambiguous verbs, such as `insert`.
    Transport,
}

/// Returns the operation that failed in an event.
pub(crate) fn operation(event: &[u8], finding: &Finding) -> Operation {
    let (code, verdict) = (finding.code(), finding.meaning.verdict());
    let verbs = match code {
        Some(code) if !is_request_system(code) => {
            let is_storage = matches!(
                verdict.kind(),
                Kind::IO | Kind::EXHAUSTED | Kind::QUOTA_EXCEEDED
            );
            if is_storage && code.domain() == derrno::Domain::ERRNO {
                Verbs::File
            } else {
                Verbs::Transport
            }
        }
        _ => Verbs::Request,
    };
    let start = finding.span.start.min(event.len());
    let from = start.saturating_sub(MAX_LINE_LEN);
    let from = memchr::memrchr(b'\n', &event[from..start]).map_or(from, |at| from + at + 1);
    let rest = &event[start..event.len().min(start + MAX_LINE_LEN)];
    let error_line = &event[from..start + memchr::memchr(b'\n', rest).unwrap_or(rest.len())];
    let in_other_lines = || {
        let head = &event[..event.len().min(MAX_LINES * MAX_LINE_LEN)];
        memchr::memchr(b'\n', head)?;
        let mut lines = head.split(|byte| *byte == b'\n').take(MAX_LINES);
        lines.find_map(|line| hint_in_line(&line[..line.len().min(MAX_LINE_LEN)], verbs))
    };
    let implies_write = || {
        verdict.effect() == Effect::Applied
            || code
                .and_then(Status::name)
                .is_some_and(|name| WRITE_ERRORS.contains(&name))
    };
    match hint_in_line(error_line, verbs).or_else(in_other_lines) {
        Some(Hint::Connect) => Operation::Connect,
        Some(Hint::Read) => Operation::Read,
        // A "not found" error is in doubt only for a delete, because an earlier attempt may have
        // removed the object.
        Some(Hint::Write)
            if verdict.kind() == Kind::NOT_FOUND && verdict.effect() == Effect::MaybeApplied =>
        {
            Operation::Unknown
        }
        Some(Hint::Write | Hint::Delete) => Operation::Write,
        None if implies_write() => Operation::Write,
        None => Operation::Unknown,
    }
}

/// Infers the operation from one line. A connection failure takes precedence over the request that
/// needed the connection. An HTTP method or SQL statement takes precedence over a verb, and a write
/// verb over a read verb.
fn hint_in_line(line: &[u8], verbs: Verbs) -> Option<Hint> {
    let mut words = Words::new(frame_method(line).unwrap_or(line));
    let (mut explicit, mut verb, mut previous) = (None, None, &[][..]);
    while let Some((word, following)) = words.next() {
        let before = std::mem::replace(&mut previous, word);
        // No keyword is a number or a single letter.
        if word.len() < 2 || word[0].is_ascii_digit() && word != b"0x0" && word != b"0X0" {
            continue;
        }
        explicit = explicit.or_else(|| method_or_statement(word, following));
        let mut buffer = [0; 16];
        let word = lower_case(word, &mut buffer);
        let next = || {
            words
                .clone()
                .map(|(word, _)| word)
                .find(|word| !is_one_of(word, FILLERS))
        };
        // The next word is the verb's object only if no punctuation separates them:
        // `create session` and `createSession`, but not `create: session`.
        let object =
            || next().filter(|_| !matches!(following, [b':' | b',' | b';' | b'(' | b')', ..]));
        let has_object = |objects| object().is_some_and(|object| is_one_of(object, objects));
        let hint = match word {
            b"connect" | b"connectx" | b"connecting" | b"dial" | b"dialing" | b"handshake"
            | b"authenticate" | b"authenticating" | b"getaddrinfo" => {
                // "Kafka Connect" is a product name.
                if is_one_of(before, &["kafka"]) {
                    continue;
                } else {
                    return Some(Hint::Connect);
                }
            }
            b"establish" | b"established" if is_one_of(before, &["to", "be", "not", "cannot"]) => {
                return Some(Hint::Connect);
            }
            b"0x0" if is_one_of(before, &["session", "sessionid", "id"]) => {
                return Some(Hint::Connect);
            }
            b"insert" | b"inserting" | b"upsert" | b"upserting" | b"commit" | b"committing"
            | b"publish" | b"publishing" | b"produce" | b"producing" | b"upload" | b"uploading" => {
                Hint::Write
            }
            b"write" | b"writing" | b"pwrite" | b"fsync" | b"fdatasync" | b"save" | b"saving"
            | b"append" | b"appending"
                if verbs != Verbs::Transport =>
            {
                Hint::Write
            }
            b"create" | b"creating" | b"update" | b"updating" | b"put" | b"set" | b"persist"
            | b"enqueue" | b"multi" | b"txn"
                if verbs == Verbs::Request =>
            {
                Hint::Write
            }
            b"published" | b"inserted" | b"committed" | b"saved" | b"written" | b"stored"
                if verbs != Verbs::Transport && is_one_of(before, &["not", "be"]) =>
            {
                Hint::Write
            }
            b"delete" | b"deleting" | b"remove" | b"unlink" if verbs != Verbs::Transport => {
                Hint::Delete
            }
            b"lookup" | b"fetch" | b"fetching" | b"exists" | b"list" | b"listing" | b"watch"
            | b"scan" | b"subscribe" | b"consume" | b"download"
                if verbs == Verbs::Request && !is_one_of(before, &["node", "already", "not"]) =>
            {
                Hint::Read
            }
            b"get" | b"read"
                if verbs == Verbs::Request
                    && (is_one_of(before, &["to"]) || has_object(DATA_OBJECTS)) =>
            {
                Hint::Read
            }
            _ => continue,
        };
        let is_noun =
            is_one_of(before, &["replica", "result", "not", "is", "read"]) && word == b"set";
        if !is_noun && !has_object(NON_DATA_OBJECTS) && verb.is_none_or(|verb| verb == Hint::Read) {
            verb = Some(hint);
        }
    }
    explicit.or(verb)
}

/// Recognizes an HTTP method or an SQL statement.
fn method_or_statement(word: &[u8], following: &[u8]) -> Option<Hint> {
    // Go prints `Post "https://..."`.
    let is_request = || {
        [&b" \"http"[..], b" \\\"http", b" http"]
            .iter()
            .any(|text| following.starts_with(text))
    };
    match word {
        b"GET" | b"HEAD" | b"OPTIONS" | b"PROPFIND" | b"SELECT" if !following.starts_with(b"_") => {
            Some(Hint::Read)
        }
        b"POST" | b"PUT" | b"PATCH" | b"INSERT" | b"UPDATE" | b"COMMIT"
            if !following.starts_with(b"_") =>
        {
            Some(Hint::Write)
        }
        b"DELETE" if !following.starts_with(b"_") => Some(Hint::Delete),
        b"CONNECT" if following.starts_with(b" ") => Some(Hint::Connect),
        b"Get" | b"Head" if is_request() => Some(Hint::Read),
        b"Post" | b"Put" | b"Patch" if is_request() => Some(Hint::Write),
        b"Delete" if is_request() => Some(Hint::Delete),
        _ => None,
    }
}

/// Words that may appear between a verb and its object.
const FILLERS: &[&str] = &["a", "an", "the", "new", "to", "from", "on", "up"];

/// Objects that make `get` a read operation.
const DATA_OBJECTS: &[&str] = &["data", "children", "acl"];

/// Objects indicating that a verb refers to the connection or the program itself, rather than to
/// stored data.
#[rustfmt::skip]
const NON_DATA_OBJECTS: &[&str] = &[
    "additional", "admin", "ahead", "bean", "buffer", "channel", "client", "command", "communication", "conn", "connection",
    "consumer", "context", "deadline", "econnreset", "epipe", "handler", "instance", "io", "kafka", "lock", "metadata",
    "only", "packet", "pool", "producer", "reply", "request", "server", "session", "socket", "sock", "tcp", "thread", "timeout",
    "udp", "unix", "watcher",
];

fn is_one_of(word: &[u8], words: &[&str]) -> bool {
    words
        .iter()
        .any(|other| word.eq_ignore_ascii_case(other.as_bytes()))
}

/// Returns the method name from a stack frame such as `at a.B.method(B.java:1)`, or `None` if the
/// line is not a stack frame. Returns an empty name for frames in the runtime, the network layer or
/// an exception class.
fn frame_method(line: &[u8]) -> Option<&[u8]> {
    let frame = line.trim_ascii_start().strip_prefix(b"at ")?;
    let name = frame
        .split(|byte| matches!(byte, b'(' | b' '))
        .next()
        .unwrap_or(frame);
    let method = name.rsplit(|byte| *byte == b'.').next().unwrap_or(name);
    let is_runtime = ["java.", "sun.", "jdk.", "System."].iter().any(|prefix| name.starts_with(prefix.as_bytes()))
            // `KeeperException.create` constructs the exception; it is not a write.
        || has_any(name, &["netty", "Exception.", "Errors."])
        // A client refreshes its metadata for reads as well as writes.
        || has_any(name, &["MetadataUpdater."]);
    Some(if is_runtime && method != b"connect" {
        &[]
    } else {
        method
    })
}

/// An iterator over the words in a line, each paired with the text that follows it. Identifiers are
/// split at underscores and at camel-case boundaries. Paths, URLs, JSON keys and all but the last
/// component of a dotted name are skipped.
#[derive(Clone)]
struct Words<'a> {
    rest: &'a [u8],
    may_be_json: bool,
}

impl<'a> Words<'a> {
    fn new(text: &'a [u8]) -> Words<'a> {
        Words {
            rest: text,
            may_be_json: memchr::memchr(b'"', text).is_some(),
        }
    }
}

impl<'a> Iterator for Words<'a> {
    type Item = (&'a [u8], &'a [u8]);

    fn next(&mut self) -> Option<Self::Item> {
        static STARTS_WORD: [bool; 256] = byte_set(&[b'a'..=b'z', b'A'..=b'Z', b'/'..=b'9']);
        static CONTINUES_WORD: [bool; 256] = byte_set(&[b'a'..=b'z', b'0'..=b'9']);
        loop {
            let start = self
                .rest
                .iter()
                .position(|byte| STARTS_WORD[usize::from(*byte)])?;
            let text = &self.rest[start..];
            if text[0] == b'/' {
                let len = text
                    .iter()
                    .position(|byte| matches!(byte, b' ' | b'"' | b'\'' | b'\t'));
                self.rest = &text[len.unwrap_or(text.len())..];
                continue;
            }
            let mut len = 1;
            loop {
                len += text[len..]
                    .iter()
                    .take_while(|byte| CONTINUES_WORD[usize::from(**byte)])
                    .count();
                if text[len - 1].is_ascii_lowercase()
                    || !text.get(len).is_some_and(u8::is_ascii_uppercase)
                {
                    break;
                }
                len += 1;
            }
            let (word, rest) = text.split_at(len);
            self.rest = rest;
            let is_qualifier = matches!(rest, [b'.' | b'-', next, ..] if next.is_ascii_alphabetic())
                || rest.starts_with(b"/");
            let is_key = self.may_be_json && ends_json_key(rest);
            if !is_qualifier && !is_key {
                return Some((word, rest));
            }
        }
    }
}

/// Returns `true` if `rest` is the remainder of a JSON key. A key such as `insertId` names a log
/// field, not the operation.
fn ends_json_key(rest: &[u8]) -> bool {
    const MAX_KEY: usize = 32;
    let name = rest
        .iter()
        .take(MAX_KEY)
        .take_while(|byte| byte.is_ascii() && is_word(**byte))
        .count();
    // A value must follow, because messages also quote a word before a colon: `"insert": failed`.
    matches!(
        rest[name..],
        [b'"', b':', b'"' | b'{' | b'[' | b'0'..=b'9', ..] | [b'"', b':', b' ', b'"', ..]
    )
}
