//! Detects the context of a log event: the program that logged it, the operation that failed, and
//! the platform.

use derrno::{Effect, Kind, Status};
use derrno_codes::{Author, Client, Operation, Platform, is_between_servers};
use memchr::memmem;

use crate::finding::{Finding, Meaning};
use crate::line::has_any;
use crate::operation::{is_request_system, operation};

/// The context in which an error occurred, as inferred from its log event.
///
/// ```
/// use derrno_text::{Author, LineContext, Operation, recognise};
///
/// let line = b"failed to create /orders/7: KeeperErrorCode = ConnectionLoss";
/// let best = &recognise(line)[0];
/// let context = LineContext::from_event(line, best);
/// assert_eq!((context.author, context.operation), (Author::Client, Operation::Write));
/// assert!(context.write_in_doubt(best.meaning));
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LineContext {
    /// The kind of program that logged the event.
    pub author: Author,
    /// The operation that failed.
    pub operation: Operation,
}

impl LineContext {
    /// Infers the context from the log event that contains `finding`.
    #[must_use]
    pub fn from_event(event: &[u8], finding: &Finding) -> LineContext {
        LineContext {
            author: author(event, finding),
            operation: operation(event, finding),
        }
    }

    /// Returns `true` if the failed operation is a write with an unknown outcome, and the event is
    /// not from a server's log.
    #[must_use]
    pub fn write_in_doubt(self, meaning: Meaning) -> bool {
        meaning.verdict().effect() == Effect::MaybeApplied
            && self.operation == Operation::Write
            && self.author != Author::Server
    }
}

impl Finding {
    /// Equivalent to [`LineContext::write_in_doubt`], but faster because it evaluates the context
    /// lazily.
    #[must_use]
    pub fn write_in_doubt(&self, event: &[u8]) -> bool {
        self.meaning.verdict().effect() == Effect::MaybeApplied
            && author(event, self) != Author::Server
            && operation(event, self) == Operation::Write
    }
}

/// The number of bytes at the start of an event that are used to identify the program that logged
/// it.
const MAX_HEADER_LEN: usize = 320;

/// Logger names, thread names and line formats of servers and proxies.
#[rustfmt::skip]
const SERVER_MARKERS: &[&str] = &[
    // ZooKeeper
    "zookeeper.server.", "o.a.z.s.", "ZooKeeperServer", "NIOServerC", "NettyServerC", "NIOWorkerThread", "QuorumPeer",
    "QuorumCnxManager", "LearnerHandler", "RequestProcessor", "SessionTracker", "SyncThread", "[myid:1", "[myid:2",
    "[myid:3", "[myid:4", "[myid:5",
    // Fluss and Kafka
    "fluss.server.", "fluss.rpc.netty.server.", "(kafka.server.", "(kafka.log.", "(kafka.cluster.", "(kafka.controller.",
    "(kafka.coordinator.", "(kafka.network.", "(kafka.raft.", "[ReplicaFetcher", "[ReplicaManager", "[Controller ",
    "[SocketServer", "[RaftManager", "[KafkaApi-", "[GroupCoordinator", "(state.change.logger)",
    // NATS, dqlite and etcd
    " - cid:", " - rid:", " - lid:", " - gid:", " - wid:", "nats-server[", "LIBDQLITE", "LIBRAFT", "\"caller\":\"etcdserver/",
    "\"caller\":\"rafthttp/", "\"caller\":\"embed/", "\"caller\":\"v3rpc/", " | etcdserver: ", " | rafthttp: ", " etcd[",
    " lxd[", " lxd.daemon[", "k8s-dqlite[",
    // PostgreSQL, MySQL and MariaDB
    "LOG:  ", " postgres[", "\"error_severity\":", "] [MY-0", " [Note] ", " [Warning] Aborted ", " [Warning] Access denied",
    "] InnoDB: ", "] WSREP: ", " mysqld[", " mariadbd[",
    // Other daemons
    "redis-server[", " mosquitto[", "[error] <0.", "[warning] <0.", " haproxy[", ", client: ", "] [client ", "sshd[",
    "sshd-session[", "ftpd[", "inetd[", "smtpd[", " dovecot: ", "wsgi.server",
];

/// Messages that only the ZooKeeper server logs. They identify lines that are quoted without their
/// header.
#[rustfmt::skip]
const SERVER_MESSAGES: &[&str] = &[
    "Expiring session 0x", "additional data from client", "Cannot open channel to", "when following the leader",
    "causing close of session", "Refusing session request", "Too many connections from", "fsync-ing the write ahead log",
    "Got user-level KeeperException", "shutdown while sock still open", "ZooKeeperServer not running",
];

/// Logger names of client libraries. These take precedence over server markers, because clients
/// also log the server's exceptions.
#[rustfmt::skip]
const CLIENT_MARKERS: &[&str] = &[
    "ClientCnxn", "kazoo.", "curator.", "fluss.client.", "kafka.clients.", "[Producer clientId", "[Consumer clientId", "rdkafka#",
];

fn author(event: &[u8], finding: &Finding) -> Author {
    let first_line = event.split(|byte| *byte == b'\n').next().unwrap_or(event);
    // A client may log the server's stack trace after the error, so server markers after the error
    // are ignored.
    let header = &first_line[..first_line.len().min(MAX_HEADER_LEN)];
    let before_error = &header[..header.len().min(finding.span.start)];
    let is_wrapped = finding.span.start < first_line.len() && has_any(before_error, &["Exception"]);
    let searched = if is_wrapped && !has_any(before_error, SERVER_MARKERS) {
        before_error
    } else {
        header
    };
    if has_any(header, CLIENT_MARKERS) {
        Author::Client
    } else if has_any(searched, SERVER_MARKERS)
        || has_any(header, SERVER_MESSAGES)
        || finding.code().is_some_and(is_between_servers)
        || has_server_format(header)
        || wrapped_header(first_line, finding).is_some_and(has_server_format)
    {
        Author::Server
    } else if finding
        .client
        .is_some_and(|client| ![Client::SERVER, Client::LOG].contains(&client))
        && finding.code().is_some_and(is_request_system)
    {
        Author::Client
    } else {
        Author::Unknown
    }
}

/// Returns the start of the JSON string that contains the finding. Log collectors wrap the original
/// line in such a string.
fn wrapped_header<'a>(line: &'a [u8], finding: &Finding) -> Option<&'a [u8]> {
    let from = finding.span.start.saturating_sub(MAX_HEADER_LEN);
    let before = line.get(from..finding.span.start)?;
    let value_start =
        |opening: &str| Some(memmem::rfind(before, opening.as_bytes())? + opening.len());
    let value = &line[from + value_start("\":\"").max(value_start("\": \""))?..];
    Some(&value[..value.len().min(MAX_HEADER_LEN)])
}

/// Returns `true` if a line has the format of an access log, or of a NATS, Redis, nginx or
/// PostgreSQL server log.
fn has_server_format(line: &[u8]) -> bool {
    // `#` matches a number.
    let starts = [
        "[#] #/#/# #:#:#",
        "#:M # ",
        "#:S # ",
        "#:C # ",
        "#:X # ",
        "#/#/# #:#:# [error] #",
        "#/#/# #:#:# [crit] #",
    ];
    let is_postgres = || {
        let severity = ["ERROR:  ", "FATAL:  ", "PANIC:  "]
            .iter()
            .find_map(|text| memmem::find(line, text.as_bytes()));
        // A client prints the severity at the start of the line, or after a prefix that ends in a
        // colon.
        severity.is_some_and(|at| {
            let prefix = &line[..at];
            let has = |layout| {
                memchr::memchr_iter(b'[', prefix)
                    .any(|open| strip_layout(&prefix[open..], layout).is_some())
            };
            // `[#-#]` contains PostgreSQL's per-session line number, and is distinctive even
            // without a timestamp.
            (has("[#-#] ") || has("[#]") && strip_layout(prefix, "#-#-# #:#:#").is_some())
                && !has_any(prefix, &["Exception", "rror"])
        })
    };
    starts
        .iter()
        .any(|layout| strip_layout(line, layout).is_some())
        || crate::untrusted::access_log_time(line).is_some()
        || is_postgres()
}

/// Strips a prefix that matches `layout`, in which `#` matches a number. Returns `None` if there is
/// no such prefix.
pub(crate) fn strip_layout<'a>(text: &'a [u8], layout: &str) -> Option<&'a [u8]> {
    layout
        .bytes()
        .try_fold(text, |rest, expected| match expected {
            b'#' => {
                let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
                (digits > 0).then(|| &rest[digits..])
            }
            _ => rest.strip_prefix(&[expected]),
        })
}

/// Log formats, paths and messages that identify a platform. The first platform that matches is
/// used.
#[rustfmt::skip]
const PLATFORM_MARKS: &[(Platform, &[&str])] = &[
    (Platform::EspIdf, &["[E][", "[W]["]),
    (Platform::Zephyr, &["<err> ", "<wrn> ", "<inf> "]),
    (Platform::Windows, &[
        "WinError", "CreateProcess", "wsarecv", "wsasend", "connectex", "C:\\", "D:\\", "E:\\", "/C:/", ".exe:", ".exe ",
        "No such host is known", "[Errno 1100",
    ]),
    (Platform::MacOs, &[
        " /Users/", "'/Users/", "\"/Users/", "(/Users/", "/opt/homebrew/", "/private/var/", "/var/folders/", ".dylib",
        "nodename nor servname", "[Errno 35] Resource temporarily",
    ]),
    (Platform::Linux, &[
        "/proc/", "/sys/fs/", "systemd[", "-linux-gnu", "ld-linux", "ld-musl", "inotify", "shared object file",
        "loading shared libraries", "static TLS block", "limit for number of file watchers",
    ]),
];

/// Returns the platform that an unescaped event comes from, if the event identifies one.
pub(crate) fn platform(event: &[u8]) -> Option<Platform> {
    if has_esp_prefix(event) {
        return Some(Platform::EspIdf);
    }
    PLATFORM_MARKS
        .iter()
        .find(|(_, marks)| has_any(event, marks))
        .map(|(platform, _)| *platform)
}

/// Returns platform-specific advice for an errno code, to replace the default advice, which assumes
/// Linux.
pub(crate) fn platform_advice(platform: Platform, code: Status) -> Option<&'static str> {
    let is_out_of_memory = code.verdict().kind() == Kind::EXHAUSTED
        && [derrno::codes::errno::ENOMEM, derrno::codes::errno::ENOBUFS].contains(&code.code());
    match platform {
        Platform::Zephyr if is_out_of_memory => Some(
            "Enlarge the heap or buffer pool of the module that logged this: its own Kconfig size option, or \
             `CONFIG_HEAP_MEM_POOL_SIZE` if it uses the system heap.",
        ),
        Platform::EspIdf if is_out_of_memory => Some(
            "Check `heap_caps_get_largest_free_block()` for a leak or fragmentation. For a socket call, send more \
             slowly or configure more lwIP and Wi-Fi buffers.",
        ),
        _ => None,
    }
}

/// Returns `true` if `text` contains an ESP-IDF log prefix, such as `E (412) ` or
/// `W (10:04:05.123) `.
pub(crate) fn has_esp_prefix(text: &[u8]) -> bool {
    memchr::memchr_iter(b'(', text).any(|open| match text[..open] {
        [.., before, _, _] if before.is_ascii_alphanumeric() => false,
        [.., b'E' | b'W' | b'I' | b'D', b' '] => ["(#) ", "(#:#:#.#) "]
            .iter()
            .any(|layout| strip_layout(&text[open..], layout).is_some()),
        _ => false,
    })
}
