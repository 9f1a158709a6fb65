//! The keyword rules that [`guess`](crate::guess()) applies.

use derrno::codes::{errno, gai, http, tls_alert, x509};
use derrno::{Code, Status};
use derrno_codes::Mentions;

use crate::notice::{Notice, NoticeKind};

/// A code and its keyword groups. The line must contain one keyword from each group. A keyword is a
/// word or a sequence of words, and a trailing `*` matches any suffix.
pub(crate) struct Rule(
    pub(crate) Status,
    pub(crate) &'static [&'static [&'static str]],
);

pub(crate) const fn status(code: Code) -> Status {
    Status::new(code.domain(), code.native())
}

const CERTIFICATE: &[&str] = &["certificate*", "cert", "certs", "x509"];
const TLS: &[&str] = &["tls", "ssl", "https", "dtls"];
#[rustfmt::skip]
const TIMED_OUT: &[&str] = &[
    "timed out", "timeout", "timeouts", "time out", "timedout", "deadline exceeded", "no response", "no answer",
    "no reply", "not respond*", "t respond", "not answer*", "took too long",
];
const NEGATIONS: &[&str] = &[
    "not", "cannot", "t", "unable", "fail*", "error", "errors", "no",
];
#[rustfmt::skip]
const CONNECT_FAILED: &[&str] = &[
    "not connect", "t connect", "cannot connect", "unable to connect", "fail* to connect", "connect failed",
    "connection fail*", "to connect",
];

/// Rules for TLS failures, which occur before any request is sent. One example is
/// `The handshake operation timed out`.
#[rustfmt::skip]
pub(crate) const TLS_RULES: &[Rule] = &[
    Rule(status(x509::V_ERR_CERT_HAS_EXPIRED), &[CERTIFICATE, &["expired", "out of date", "no longer valid"]]),
    Rule(status(x509::V_ERR_CERT_NOT_YET_VALID), &[CERTIFICATE, &["not yet valid"]]),
    Rule(status(x509::V_ERR_CERT_REVOKED), &[CERTIFICATE, &["revoked"]]),
    Rule(status(x509::V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT), &[CERTIFICATE, &["self signed", "selfsigned"]]),
    Rule(status(x509::V_ERR_HOSTNAME_MISMATCH), &[CERTIFICATE, &["host*", "name*", "domain*", "subject*"],
        &["mismatch*", "not match*", "t match*", "no match*", "not valid for"]]),
    Rule(status(x509::V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY), &[CERTIFICATE, &["unknown authority", "unknown ca",
        "unknown issuer", "issuer unknown", "not trusted", "t trusted", "untrusted", "no trusted"]]),
    Rule(status(x509::V_ERR_UNSPECIFIED), &[CERTIFICATE, &["verif*", "validat*", "valid", "invalid", "accept*"],
        &["not", "t", "cannot", "unable", "fail*", "error", "invalid", "unverified"]]),
    Rule(status(errno::ETIMEDOUT).in_context(errno::CONNECT), &[&["handshake*"], TIMED_OUT]),
    Rule(status(tls_alert::PROTOCOL_VERSION), &[TLS, &["version*", "protocol*"],
        &["unsupported", "not supported", "t supported", "mismatch", "too old", "too low"]]),
];

/// The remaining rules, ordered from most to least specific.
#[rustfmt::skip]
pub(crate) const RULES: &[Rule] = &[
    // Name resolution
    Rule(status(gai::EAI_AGAIN), &[&["dns", "nameserver*", "name server*", "resolver", "resolve", "lookup"], TIMED_OUT]),
    Rule(status(gai::EAI_NONAME), &[&["no such host*", "unknown host*", "host not found", "host unknown", "nxdomain",
        "name not resolved", "bad address", "invalid hostname", "hostname not found", "domain not found", "unresolved address*"]]),
    Rule(status(gai::EAI_NONAME), &[&["resolve", "resolving", "resolved", "resolution", "lookup", "look up"],
        &["host*", "name*", "dns", "domain*", "address*"], NEGATIONS]),
    // Exhausted resources
    Rule(status(errno::EMFILE), &[&["too many", "out of", "limit*", "exhaust*"],
        &["open files", "files open", "file descriptor*", "descriptors", "file handles", "open handles", "fds"]]),
    Rule(status(errno::ENOMEM), &[&["out of memory", "not enough memory", "insufficient memory", "memory exhausted",
        "ran out of memory", "memory allocation fail*", "oom killed", "oom killer", "out of heap", "heap exhausted"]]),
    Rule(status(errno::ENOSPC), &[&["no space", "no more space", "no free space", "disk full", "disk is full", "volume is full",
        "device is full", "drive is full", "out of disk", "out of space", "out of storage", "not enough space",
        "not enough disk", "not enough free", "not enough storage", "insufficient disk", "insufficient space", "insufficient storage"]]),
    Rule(status(errno::EROFS), &[&["read only"], &["file system*", "filesystem*", "volume*", "disk", "mount*"]]),
    Rule(status(errno::EADDRINUSE).in_context(errno::BIND), &[&["port*", "address*", "socket"],
        &["already in use", "is in use", "already used", "already taken", "already allocated", "already bound"]]),
    // HTTP responses
    Rule(status(http::REQUEST_HEADER_FIELDS_TOO_LARGE), &[&["request header*", "headers", "cookie", "cookies"],
        &["too large", "too big", "too long"]]),
    Rule(status(http::CONTENT_TOO_LARGE), &[&["request body", "payload", "entity", "upload*", "attachment*"],
        &["too large", "too big"]]),
    Rule(status(http::TOO_MANY_REQUESTS), &[&["too many requests", "toomanyrequests", "rate limit*", "ratelimit*", "throttl*",
        "rate exceeded", "quota exceeded"]]),
    Rule(status(http::GATEWAY_TIMEOUT), &[&["gateway timeout", "gateway time out", "gateway timed out"]]),
    Rule(status(http::BAD_GATEWAY), &[&["bad gateway"]]),
    Rule(status(http::SERVICE_UNAVAILABLE), &[&["service unavailable", "service temporarily unavailable",
        "server is overloaded", "under maintenance"]]),
    Rule(status(http::INTERNAL_SERVER_ERROR), &[&["internal server error"]]),
    Rule(status(http::PROXY_AUTHENTICATION_REQUIRED), &[&["proxy"], &["authenticat*", "authoriz*"], &["required", "fail*", "needed"]]),
    Rule(status(http::UNAUTHORIZED), &[&["unauthorized", "unauthorised", "unauthenticated", "not authenticated",
        "authentication required", "authentication fail*", "authentication error", "login fail*", "login required", "not logged in"]]),
    Rule(status(http::UNAUTHORIZED), &[&["credential*", "password", "token", "api key", "username", "login", "secret"],
        &["invalid", "incorrect", "wrong", "expired", "rejected"]]),
    Rule(status(http::FORBIDDEN), &[&["forbidden", "not authorized", "not authorised", "t authorized"]]),
    // Files
    Rule(status(errno::EPERM), &[&["must be root", "requires root", "need root", "be run as root"]]),
    Rule(status(errno::ENOENT), &[&["file", "directory", "executable"],
        &["not found", "no such", "cannot find", "not exist", "t exist"]]),
    Rule(status(errno::EEXIST), &[&["file", "directory", "folder"], &["already exist*"]]),
    Rule(status(errno::EIO), &[&["i o error*", "input output error"], &["disk*", "device", "sector", "drive", "block"]]),
    // Connections
    Rule(status(errno::ECONNREFUSED), &[&["refused", "refuses", "refusing"], &["connect*"]]),
    Rule(status(errno::ENETUNREACH), &[&["network", "internet"], &["unreachable", "not reachable"]]),
    Rule(status(errno::EHOSTUNREACH), &[&["host", "server", "node"], &["unreachable", "no route", "not reachable"]]),
    Rule(status(errno::ETIMEDOUT).in_context(errno::CONNECT), &[&["connect timed out", "connect timeout", "connecting timed out"]]),
    Rule(status(errno::ETIMEDOUT).in_context(errno::CONNECT), &[CONNECT_FAILED, TIMED_OUT]),
];

const fn notice(text: &'static str, message: &'static str) -> Notice {
    Notice::new(NoticeKind::Warning, text, message)
}

/// Creates an in-doubt notice. `message` must advise the reader to verify the write.
const fn in_doubt_notice(text: &'static str, message: &'static str) -> Notice {
    Notice {
        mentions: Mentions::Verification,
        ..Notice::new(NoticeKind::InDoubt, text, message)
    }
}

/// Rules for failures whose cause cannot be determined from the line. Timeouts and lost connections
/// are listed before connection failures, so that a guess never wrongly implies that nothing was
/// sent.
#[rustfmt::skip]
pub(crate) static NOTICE_RULES: &[(Notice, &[&[&str]])] = &[
    (notice("TLS handshake failure",
        "the TLS handshake failed, and the line does not say why; run `openssl s_client -connect HOST:PORT` to check the certificate, the protocol version, and whether the port uses TLS"),
        &[TLS, &["handshake*"], &["fail*", "error"]]),
    (notice("access denied",
        "a permission is missing, and the line does not say which; check which user the program runs as and what it tries to access"),
        &[&["permission*", "access", "privilege*"], &["denied", "insufficient", "not permitted"]]),
    (in_doubt_notice("timeout",
        "a response did not arrive in time; check that the peer is running and reachable, and verify any write before retrying"),
        &[TIMED_OUT]),
    (in_doubt_notice("connection closed",
        "the connection ended, and the line does not say why; check the peer's log at that time, and verify any write before retrying"),
        &[&["connection*", "socket", "peer", "remote", "session", "link"],
          &["closed", "reset", "lost", "dropped", "aborted", "terminated", "broken", "interrupted", "disconnect*", "hung up", "gone away", "went away"]]),
    (in_doubt_notice("connection closed",
        "the connection ended, and the line does not say why; check the peer's log at that time, and verify any write before retrying"),
        &[&["unexpected eof", "unexpected end of", "premature eof", "end of file reached"]]),
    (notice("connection failure",
        "the connection could not be established, and the line does not say why; check that the server is running, and test its port with `nc -vz HOST PORT`"),
        &[CONNECT_FAILED]),
];
