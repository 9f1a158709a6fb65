//! Which operation a log event reports as failed.
//!
//! The evidence is an HTTP method, an SQL statement, a verb in the message or a method in the stack trace. A call to `read`
//! or `write` on a socket is no evidence, because every request makes both.

use derrno::{Code, Effect, Kind};
use derrno_codes::Operation;

use crate::finding::Finding;
use crate::line::{byte_set, has_any, is_word, lower_case};

/// How many lines of an event, and how many bytes of each, are examined.
const MAX_LINES: usize = 24;
const MAX_LINE: usize = 1024;

/// The systems whose codes answer a request for data, as opposed to those of a transport or a device.
#[rustfmt::skip]
const REQUEST_SYSTEMS: &[&str] = &[
    "amqp", "dqlite", "etcd", "fauna", "fluss", "grpc", "kafka", "memcached", "mqtt", "mysql", "nats", "redis", "sqlstate",
    "zookeeper",
];

/// Codes in doubt that only a client's write can get. A sequence error is not one: a server also raises it when it
/// recovers or replicates a log.
#[rustfmt::skip]
const WRITE_ERRORS: &[&str] = &[
    "SQLITE_IOERR_LEADERSHIP_LOST", "errIoErrLeadershipLostLegacy", "RAFT_LEADERSHIPLOST", "SQLITE_IOERR_WRITE",
    "SQLITE_IOERR_FSYNC", "statement_completion_unknown", "transaction_resolution_unknown", "ER_ERROR_DURING_COMMIT",
    "_MSG_TIMED_OUT", "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "NOT_ENOUGH_REPLICAS_EXCEPTION", "NOT_ENOUGH_REPLICAS_AFTER_APPEND_EXCEPTION",
    "NotEnoughReplicasException", "NotEnoughReplicasAfterAppendException",
];

/// Whether a code comes from a database, a queue, an RPC framework or a custom table.
pub(crate) fn is_request_system(code: Code) -> bool {
    let system = code.domain().system();
    system.is_empty() || REQUEST_SYSTEMS.contains(&system)
}

/// What a word says about the operation.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Clue {
    Connect,
    Delete,
    Write,
    Read,
}

/// Which verbs are evidence, given the error.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verbs {
    /// All: a data system reported the error.
    Request,
    /// Those that write a file, and the unambiguous ones.
    File,
    /// Only unambiguous ones, such as `insert`.
    Transport,
}

/// Returns the operation of an event.
pub(crate) fn operation(event: &[u8], finding: &Finding) -> Operation {
    let (code, verdict) = (finding.code(), finding.meaning.verdict());
    let verbs = match code {
        Some(code) if !is_request_system(code) => {
            let is_storage = matches!(verdict.kind(), Kind::IO | Kind::EXHAUSTED | Kind::QUOTA_EXCEEDED);
            if is_storage && code.domain() == derrno::Domain::ERRNO { Verbs::File } else { Verbs::Transport }
        }
        _ => Verbs::Request,
    };
    let start = finding.span.start.min(event.len());
    let from = start.saturating_sub(MAX_LINE);
    let from = memchr::memrchr(b'\n', &event[from..start]).map_or(from, |at| from + at + 1);
    let rest = &event[start..event.len().min(start + MAX_LINE)];
    let own_line = &event[from..start + memchr::memchr(b'\n', rest).unwrap_or(rest.len())];
    let in_other_lines = || {
        let head = &event[..event.len().min(MAX_LINES * MAX_LINE)];
        memchr::memchr(b'\n', head)?;
        let mut lines = head.split(|byte| *byte == b'\n').take(MAX_LINES);
        lines.find_map(|line| clue_in_line(&line[..line.len().min(MAX_LINE)], verbs))
    };
    let implies_write = || {
        verdict.effect() == Effect::APPLIED
            || code.and_then(Code::name).is_some_and(|name| WRITE_ERRORS.contains(&name))
    };
    match clue_in_line(own_line, verbs).or_else(in_other_lines) {
        Some(Clue::Connect) => Operation::Connect,
        Some(Clue::Read) => Operation::Read,
        // A missing object leaves only a delete in doubt: an earlier attempt may have removed it.
        Some(Clue::Write)
            if verdict.kind() == Kind::NOT_FOUND && verdict.effect() == Effect::MAYBE_APPLIED =>
        {
            Operation::Unknown
        }
        Some(Clue::Write | Clue::Delete) => Operation::Write,
        None if implies_write() => Operation::Write,
        None => Operation::Unknown,
    }
}

/// A failed connection wins over the request that needed it, a method or statement over a verb, and a write over a read.
fn clue_in_line(line: &[u8], verbs: Verbs) -> Option<Clue> {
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
        let next = || words.clone().map(|(word, _)| word).find(|word| !is_one_of(word, FILLERS));
        // Only a word of the same phrase is an object: `create session`, `createSession`, but not `create: session`.
        let object = || next().filter(|_| !matches!(following, [b':' | b',' | b';' | b'(' | b')', ..]));
        let has_object = |objects| object().is_some_and(|object| is_one_of(object, objects));
        let clue = match word {
            b"connect" | b"connectx" | b"connecting" | b"dial" | b"dialing" | b"handshake"
            | b"authenticate" | b"authenticating" | b"getaddrinfo" => {
                // Kafka Connect is a product.
                if is_one_of(before, &["kafka"]) { continue } else { return Some(Clue::Connect) }
            }
            b"establish" | b"established" if is_one_of(before, &["to", "be", "not", "cannot"]) => {
                return Some(Clue::Connect);
            }
            b"0x0" if is_one_of(before, &["session", "sessionid", "id"]) => return Some(Clue::Connect),
            b"insert" | b"inserting" | b"upsert" | b"upserting" | b"commit" | b"committing" | b"publish"
            | b"publishing" | b"produce" | b"producing" | b"upload" | b"uploading" => Clue::Write,
            b"write" | b"writing" | b"pwrite" | b"fsync" | b"fdatasync" | b"save" | b"saving" | b"append"
            | b"appending"
                if verbs != Verbs::Transport =>
            {
                Clue::Write
            }
            b"create" | b"creating" | b"update" | b"updating" | b"put" | b"set" | b"persist" | b"enqueue"
            | b"multi" | b"txn"
                if verbs == Verbs::Request =>
            {
                Clue::Write
            }
            b"published" | b"inserted" | b"committed" | b"saved" | b"written" | b"stored"
                if verbs != Verbs::Transport && is_one_of(before, &["not", "be"]) =>
            {
                Clue::Write
            }
            b"delete" | b"deleting" | b"remove" | b"unlink" if verbs != Verbs::Transport => Clue::Delete,
            b"lookup" | b"fetch" | b"fetching" | b"exists" | b"list" | b"listing" | b"watch" | b"scan"
            | b"subscribe" | b"consume" | b"download"
                if verbs == Verbs::Request && !is_one_of(before, &["node", "already", "not"]) =>
            {
                Clue::Read
            }
            b"get" | b"read"
                if verbs == Verbs::Request && (is_one_of(before, &["to"]) || has_object(DATA)) =>
            {
                Clue::Read
            }
            _ => continue,
        };
        let is_noun = is_one_of(before, &["replica", "result", "not", "is", "read"]) && word == b"set";
        if !is_noun && !has_object(NOT_DATA) && verb.is_none_or(|verb| verb == Clue::Read) {
            verb = Some(clue);
        }
    }
    explicit.or(verb)
}

/// Recognizes an HTTP method or an SQL statement.
fn method_or_statement(word: &[u8], following: &[u8]) -> Option<Clue> {
    // Go prints `Post "https://..."`.
    let is_request =
        || [&b" \"http"[..], b" \\\"http", b" http"].iter().any(|text| following.starts_with(text));
    match word {
        b"GET" | b"HEAD" | b"OPTIONS" | b"PROPFIND" | b"SELECT" if !following.starts_with(b"_") => {
            Some(Clue::Read)
        }
        b"POST" | b"PUT" | b"PATCH" | b"INSERT" | b"UPDATE" | b"COMMIT" if !following.starts_with(b"_") => {
            Some(Clue::Write)
        }
        b"DELETE" if !following.starts_with(b"_") => Some(Clue::Delete),
        b"CONNECT" if following.starts_with(b" ") => Some(Clue::Connect),
        b"Get" | b"Head" if is_request() => Some(Clue::Read),
        b"Post" | b"Put" | b"Patch" if is_request() => Some(Clue::Write),
        b"Delete" if is_request() => Some(Clue::Delete),
        _ => None,
    }
}

/// Words between a verb and its object.
const FILLERS: &[&str] = &["a", "an", "the", "new", "to", "from", "on", "up"];

/// Objects after which `get` is a read.
const DATA: &[&str] = &["data", "children", "acl"];

/// Objects that show that a verb concerns the connection or the program itself, and not stored data.
#[rustfmt::skip]
const NOT_DATA: &[&str] = &[
    "additional", "admin", "ahead", "bean", "buffer", "channel", "client", "command", "communication", "conn", "connection",
    "consumer", "context", "deadline", "econnreset", "epipe", "handler", "instance", "io", "kafka", "lock", "metadata",
    "only", "packet", "pool", "producer", "reply", "request", "server", "session", "socket", "sock", "tcp", "thread", "timeout",
    "udp", "unix", "watcher",
];

fn is_one_of(word: &[u8], words: &[&str]) -> bool {
    words.iter().any(|other| word.eq_ignore_ascii_case(other.as_bytes()))
}

/// The method of a stack frame such as `at a.B.method(B.java:1)`, or `None` for another line. The method of a frame in the
/// runtime, the network layer or an exception class is empty.
fn frame_method(line: &[u8]) -> Option<&[u8]> {
    let frame = line.trim_ascii_start().strip_prefix(b"at ")?;
    let name = frame.split(|byte| matches!(byte, b'(' | b' ')).next().unwrap_or(frame);
    let method = name.rsplit(|byte| *byte == b'.').next().unwrap_or(name);
    let is_runtime = ["java.", "sun.", "jdk.", "System."].iter().any(|prefix| name.starts_with(prefix.as_bytes()))
            // `KeeperException.create` creates the exception.
        || has_any(name, &["netty", "Exception.", "Errors."]);
    Some(if is_runtime && method != b"connect" { &[] } else { method })
}

/// The words of a text, each with the text that follows it. Identifiers are split at `_` and at capitals. Paths, URLs, JSON
/// keys and all but the last part of a dotted name are skipped.
#[derive(Clone)]
struct Words<'a> {
    rest: &'a [u8],
    may_be_json: bool,
}

impl<'a> Words<'a> {
    fn new(text: &'a [u8]) -> Words<'a> {
        Words { rest: text, may_be_json: memchr::memchr(b'"', text).is_some() }
    }
}

impl<'a> Iterator for Words<'a> {
    type Item = (&'a [u8], &'a [u8]);

    fn next(&mut self) -> Option<Self::Item> {
        static STARTS_WORD: [bool; 256] = byte_set(&[b'a'..=b'z', b'A'..=b'Z', b'/'..=b'9']);
        static CONTINUES_WORD: [bool; 256] = byte_set(&[b'a'..=b'z', b'0'..=b'9']);
        loop {
            let start = self.rest.iter().position(|byte| STARTS_WORD[usize::from(*byte)])?;
            let text = &self.rest[start..];
            if text[0] == b'/' {
                let len = text.iter().position(|byte| matches!(byte, b' ' | b'"' | b'\'' | b'\t'));
                self.rest = &text[len.unwrap_or(text.len())..];
                continue;
            }
            let mut len = 1;
            loop {
                len += text[len..].iter().take_while(|byte| CONTINUES_WORD[usize::from(**byte)]).count();
                if text[len - 1].is_ascii_lowercase() || !text.get(len).is_some_and(u8::is_ascii_uppercase) {
                    break;
                }
                len += 1;
            }
            let (word, rest) = text.split_at(len);
            self.rest = rest;
            let is_qualifier = matches!(rest, [b'.' | b'-', next, ..] if next.is_ascii_alphabetic())
                || rest.starts_with(b"/");
            if !is_qualifier && !(self.may_be_json && ends_json_key(rest)) {
                return Some((word, rest));
            }
        }
    }
}

/// Whether a text is the rest of a JSON key. A key such as `insertId` names a field of the log, not the operation.
fn ends_json_key(rest: &[u8]) -> bool {
    const MAX_KEY: usize = 32;
    let name = rest.iter().take(MAX_KEY).take_while(|byte| byte.is_ascii() && is_word(**byte)).count();
    // A value must follow, because messages also quote a word before a colon: `"insert": failed`.
    matches!(rest[name..], [b'"', b':', b'"' | b'{' | b'[' | b'0'..=b'9', ..] | [b'"', b':', b' ', b'"', ..])
}
