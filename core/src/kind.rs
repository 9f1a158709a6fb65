//! Error kinds, their families, and the defaults for each kind.

use crate::health::Health;
use crate::projection::{Errno, Grpc};
use crate::vocabulary::{Advice, Effect, Lost, Severity};

/// A group of related [kinds](Kind).
///
/// Match on the family when the kind is more detailed than you need. Unlike kinds, families are
/// never stored or transmitted, so this is a closed `enum`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[repr(u8)]
pub enum Family {
    /// The operation succeeded, or the error is unknown.
    None = 0,
    /// The request is invalid or unsupported.
    Request = 1,
    /// Authentication, authorization or TLS failed.
    Access = 2,
    /// The request conflicts with the current state.
    State = 3,
    /// The cluster has a leadership or quorum problem.
    Cluster = 4,
    /// The server could not be reached, or the request was interrupted.
    Link = 5,
    /// A rate limit or quota was exceeded, or a resource is exhausted.
    Capacity = 6,
    /// Storage, data or software is faulty.
    Fault = 7,
}

impl Family {
    /// Returns the name in lower case, such as `"state"`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Family::None => "none",
            Family::Request => "request",
            Family::Access => "access",
            Family::State => "state",
            Family::Cluster => "cluster",
            Family::Link => "link",
            Family::Capacity => "capacity",
            Family::Fault => "fault",
        }
    }
}

/// What happened, in terms that are the same for every system.
///
/// This is not an `enum`, because a verdict from a newer device may have a kind that is unknown to
/// this build. The number of such a kind is preserved. Match on the constants:
///
/// ```
/// use derrno::Kind;
/// let kind = derrno::zookeeper::classify(-101).kind();
/// match kind {
///     Kind::NOT_FOUND => println!("create it first"),
///     other => println!("{other}"),
/// }
/// # assert_eq!(kind, Kind::NOT_FOUND);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[repr(transparent)]
pub struct Kind(pub(crate) u8);

/// The properties of one kind.
struct KindRow {
    family: Family,
    grpc: Grpc,
    http: u16,
    errno: Errno,
    advice: Advice,
    effect: Effect,
    severity: Severity,
    lost: Lost,
    health: Health,
    may_be_own_write: bool,
}

macro_rules! kinds {
    ($($(#[$doc:meta])* $number:literal $ident:ident $name:literal $family:ident
        $grpc:ident $http:literal $errno:ident $advice:ident $effect:ident $severity:ident $lost:ident
        $health:ident $($own_write:ident)?;)*) => {
        impl Kind {
            $($(#[$doc])* pub const $ident: Kind = Kind($number);)*

            /// Returns the name as an interned defmt string, which uses no flash.
            #[cfg(feature = "defmt")]
            pub(crate) fn interned(self) -> defmt::Str {
                match self.0 {
                    $($number => defmt::intern!($name),)*
                    _ => defmt::intern!("unknown"),
                }
            }
        }
        const NAMES: &[&str] = &[$($name),*];
        const NAMES_WITH_NUL: &[&str] = &[$(concat!($name, "\0")),*];
        const ROWS: &[KindRow] = &[$(KindRow {
            family: Family::$family,
            grpc: Grpc::$grpc,
            http: $http,
            errno: Errno::$errno,
            advice: Advice::$advice,
            effect: Effect::$effect,
            severity: Severity::$severity,
            lost: Lost::$lost,
            health: Health::$health,
            may_be_own_write: !stringify!($($own_write)?).is_empty(),
        }),*];
        // A kind's number is its index in the list.
        const _: () = { let mut n = 0; $(assert!($number == n, $name); n += 1;)* assert!(n == ROWS.len()); };
    };
}

#[rustfmt::skip]
kinds! {
    /// The operation succeeded. This includes notices, and results such as "row", "done" and
    /// "nothing to do".
    0 OK "ok" None OK 200 OK NONE NONE INFO NOTHING Healthy;
    /// The code is a generic failure, or is not in the table.
    ///
    /// If a peer reports an internal bug, the kind is [`INTERNAL`](Kind::INTERNAL).
    1 UNKNOWN "unknown" None UNKNOWN 500 EIO STOP MAYBE_APPLIED ERROR NOTHING NoSignal;
    /// The request or configuration is invalid, regardless of the system's state.
    ///
    /// If the same request would succeed in another state, the kind is
    /// [`FAILED_PRECONDITION`](Kind::FAILED_PRECONDITION). If the peer's response cannot be parsed,
    /// it is [`PROTOCOL`](Kind::PROTOCOL).
    2 INVALID_ARGUMENT "invalid_argument" Request INVALID_ARGUMENT 400 EINVAL FIX_REQUEST NOT_APPLIED ERROR NOTHING Healthy;
    /// An offset or index is outside the range that currently exists.
    3 OUT_OF_RANGE "out_of_range" Request OUT_OF_RANGE 416 ERANGE FIX_REQUEST NOT_APPLIED ERROR NOTHING Healthy;
    /// A single item exceeds a size or length limit.
    ///
    /// For a limit on a count or a total, the kind is [`QUOTA_EXCEEDED`](Kind::QUOTA_EXCEEDED).
    4 TOO_LARGE "too_large" Request INVALID_ARGUMENT 413 EMSGSIZE FIX_REQUEST NOT_APPLIED ERROR NOTHING Healthy;
    /// The application violated the API's contract. This is a bug in the caller, not bad data.
    5 MISUSE "misuse" Request FAILED_PRECONDITION 500 EPERM STOP NOT_APPLIED ERROR NOTHING NoSignal;
    /// The write violates a constraint, such as a unique key, a check or a foreign key.
    6 CONSTRAINT "constraint" Request FAILED_PRECONDITION 422 EDOM FIX_REQUEST NOT_APPLIED WARNING NOTHING Healthy own_write;
    /// The feature is not implemented, is disabled, or requires a different version.
    7 UNSUPPORTED "unsupported" Request UNIMPLEMENTED 501 ENOTSUP FIX_CONFIG NOT_APPLIED ERROR NOTHING Healthy;
    /// The credentials are missing or invalid, or could not be obtained.
    ///
    /// If the caller is authenticated but not authorized, the kind is
    /// [`PERMISSION_DENIED`](Kind::PERMISSION_DENIED).
    8 UNAUTHENTICATED "unauthenticated" Access UNAUTHENTICATED 401 EACCES FIX_CONFIG NOT_APPLIED ERROR NOTHING Healthy;
    /// The caller is authenticated, but is not allowed to perform the operation.
    9 PERMISSION_DENIED "permission_denied" Access PERMISSION_DENIED 403 EPERM FIX_CONFIG NOT_APPLIED ERROR NOTHING Healthy;
    /// A secure connection is required, is not available, or could not be established.
    10 TLS "tls" Access UNAVAILABLE 502 ECONNABORTED FIX_CONFIG NOT_APPLIED ERROR NOTHING NoSignal;
    /// The requested object does not exist or was deleted.
    11 NOT_FOUND "not_found" State NOT_FOUND 404 ENOENT FIX_REQUEST NOT_APPLIED WARNING NOTHING Healthy own_write;
    /// The object being created or registered already exists.
    12 ALREADY_EXISTS "already_exists" State ALREADY_EXISTS 409 EEXIST FIX_REQUEST NOT_APPLIED WARNING NOTHING Healthy own_write;
    /// The request is valid, but the system is not in the required state. The state must be changed
    /// before the request can succeed.
    ///
    /// If the condition will clear on its own, the kind is [`BUSY`](Kind::BUSY).
    13 FAILED_PRECONDITION "failed_precondition" State FAILED_PRECONDITION 400 ENOTEMPTY FIX_REQUEST NOT_APPLIED ERROR NOTHING Healthy own_write;
    /// The target of a write is read-only.
    14 READ_ONLY "read_only" State FAILED_PRECONDITION 405 EROFS FIX_CONFIG NOT_APPLIED ERROR NOTHING Healthy;
    /// A concurrent change caused a compare-and-set, snapshot or serialization conflict.
    15 CONFLICT "conflict" State ABORTED 409 ESTALE REDO NOT_APPLIED WARNING NOTHING Healthy own_write;
    /// A lock or another running operation is blocking the request. The same request can succeed
    /// later.
    16 BUSY "busy" State UNAVAILABLE 423 EBUSY BACKOFF NOT_APPLIED WARNING NOTHING Healthy;
    /// The operation was rolled back or skipped, because another part of the request failed or the
    /// application aborted it.
    17 ABORTED "aborted" State ABORTED 409 ECANCELED REDO NOT_APPLIED WARNING NOTHING Healthy own_write;
    /// A newer epoch or owner has superseded the caller, which must stop.
    18 FENCED "fenced" State FAILED_PRECONDITION 409 EOWNERDEAD STOP NOT_APPLIED ERROR NOTHING Healthy own_write;
    /// Numbered requests or messages are missing, reordered or duplicated.
    19 OUT_OF_SEQUENCE "out_of_sequence" State ABORTED 409 EILSEQ RECONNECT NOT_APPLIED ERROR NOTHING Healthy own_write;
    /// The server no longer recognizes the session, cursor, writer or batch.
    20 SESSION_EXPIRED "session_expired" State FAILED_PRECONDITION 410 EIDRM RECONNECT NOT_APPLIED ERROR SESSION Healthy;
    /// The caller's cached schema or routing information is out of date.
    21 STALE_METADATA "stale_metadata" State UNAVAILABLE 421 ESTALE REFRESH NOT_APPLIED WARNING NOTHING Healthy;
    /// The node is running, but is not the leader.
    22 NOT_LEADER "not_leader" Cluster UNAVAILABLE 421 EAGAIN REFRESH NOT_APPLIED WARNING NOTHING Healthy;
    /// The cluster currently has no leader.
    23 NO_LEADER "no_leader" Cluster UNAVAILABLE 503 EAGAIN REFRESH NOT_APPLIED WARNING NOTHING NoLeader;
    /// The leader stepped down while it was processing the request.
    ///
    /// The next leader may still apply the request. If the node rejected the request without
    /// processing it, the kind is [`NOT_LEADER`](Kind::NOT_LEADER).
    24 LEADERSHIP_LOST "leadership_lost" Cluster UNAVAILABLE 503 EOWNERDEAD REFRESH MAYBE_APPLIED ERROR NOTHING NoLeader;
    /// Too few replicas or peers are available or in sync.
    25 NO_QUORUM "no_quorum" Cluster UNAVAILABLE 503 EAGAIN BACKOFF NOT_APPLIED ERROR NOTHING NoLeader;
    /// No server is reachable, or the server is starting, draining, offline or shutting down.
    26 UNAVAILABLE "unavailable" Link UNAVAILABLE 503 ECONNREFUSED BACKOFF NOT_APPLIED WARNING NOTHING Unreachable;
    /// An established connection was lost.
    27 CONNECTION_LOST "connection_lost" Link UNAVAILABLE 502 ECONNRESET RECONNECT MAYBE_APPLIED WARNING LINK Unreachable;
    /// The local handle is closed, closing or draining.
    28 CLOSED "closed" Link FAILED_PRECONDITION 503 ENOTCONN RECONNECT NOT_APPLIED WARNING HANDLE NoSignal;
    /// No response arrived in time.
    29 TIMEOUT "timeout" Link DEADLINE_EXCEEDED 504 ETIMEDOUT BACKOFF MAYBE_APPLIED WARNING NOTHING TimedOut;
    /// The operation was cancelled.
    30 CANCELLED "cancelled" Link CANCELLED 499 ECANCELED STOP MAYBE_APPLIED INFO NOTHING NoSignal;
    /// The request rate or the amount of work in flight is too high. The condition is temporary.
    31 THROTTLED "throttled" Capacity RESOURCE_EXHAUSTED 429 EAGAIN BACKOFF NOT_APPLIED WARNING NOTHING Overloaded;
    /// A configured limit on a count or a size was reached. The condition persists until someone
    /// intervenes.
    32 QUOTA_EXCEEDED "quota_exceeded" Capacity RESOURCE_EXHAUSTED 429 EDQUOT FIX_CONFIG NOT_APPLIED ERROR NOTHING Healthy;
    /// A resource such as memory, disk space or file descriptors is exhausted.
    33 EXHAUSTED "exhausted" Capacity RESOURCE_EXHAUSTED 507 ENOSPC BACKOFF NOT_APPLIED ERROR NOTHING Overloaded;
    /// A storage or file operation failed.
    34 IO "io" Fault INTERNAL 500 EIO STOP MAYBE_APPLIED ERROR NOTHING Unreachable;
    /// Stored or received data failed an integrity check.
    35 CORRUPT "corrupt" Fault DATA_LOSS 500 EBADMSG STOP NOT_APPLIED FATAL NOTHING NoSignal;
    /// The peer's framing or encoding is invalid.
    36 PROTOCOL "protocol" Fault INTERNAL 502 EPROTO STOP MAYBE_APPLIED ERROR NOTHING Unreachable;
    /// The peer or a library encountered an internal error, comparable to HTTP status 500.
    37 INTERNAL "internal" Fault INTERNAL 500 ENOTRECOVERABLE STOP MAYBE_APPLIED ERROR NOTHING Unreachable;
}

impl Kind {
    /// The number of kinds known to this build. They are numbered `0..COUNT`.
    pub const COUNT: u8 = ROWS.len() as u8;

    /// Returns the kind with this number, even if it is unknown to this build.
    #[must_use]
    pub const fn from_number(number: u8) -> Kind {
        Kind(number)
    }

    /// Returns the number, which is part of the wire format and never changes.
    #[must_use]
    pub const fn number(self) -> u8 {
        self.0
    }

    /// Returns the properties of the kind, or the properties of [`Kind::UNKNOWN`] if the number is
    /// unknown.
    const fn row(self) -> &'static KindRow {
        if (self.0 as usize) < ROWS.len() {
            &ROWS[self.0 as usize]
        } else {
            &ROWS[1]
        }
    }

    /// Returns the name in snake case, such as `"not_found"`, or `"unknown"` if the kind is unknown
    /// to this build.
    #[must_use]
    pub const fn name(self) -> &'static str {
        let number = self.0 as usize;
        NAMES[if number < NAMES.len() { number } else { 1 }]
    }

    /// Returns the name with a NUL terminator, for C.
    #[must_use]
    pub const fn name_with_nul(self) -> &'static str {
        let number = self.0 as usize;
        NAMES_WITH_NUL[if number < NAMES.len() { number } else { 1 }]
    }

    /// Returns the family that the kind belongs to.
    #[must_use]
    pub const fn family(self) -> Family {
        self.row().family
    }

    /// Returns the closest gRPC status.
    #[must_use]
    pub const fn grpc(self) -> Grpc {
        self.row().grpc
    }

    /// Returns the closest HTTP status, such as 404. The result may be 499 (client closed request),
    /// which is widely used but not registered with IANA.
    #[must_use]
    pub const fn http(self) -> u16 {
        self.row().http
    }

    /// Returns the closest errno.
    ///
    /// For a specific code, [`Code::errno`](crate::Code::errno) may be more precise.
    #[must_use]
    pub const fn errno(self) -> Errno {
        self.row().errno
    }

    /// Returns the server health indicated by an error of this kind.
    #[must_use]
    pub const fn health(self) -> Health {
        self.retry_columns().0
    }

    /// Returns whether an earlier attempt of the same request can cause this kind of error. For
    /// example, retrying a create request whose response was lost fails with "already exists".
    #[must_use]
    pub const fn may_be_own_write(self) -> bool {
        self.retry_columns().1
    }

    const fn retry_columns(self) -> (Health, bool) {
        let number = self.0 as usize;
        RETRY_COLUMNS[if number < ROWS.len() { number } else { 1 }]
    }

    pub(crate) const fn defaults(self) -> (Advice, Effect, Severity, Lost) {
        if (self.0 as usize) < DEFAULTS.len() {
            DEFAULTS[self.0 as usize]
        } else {
            DEFAULTS[1]
        }
    }
}

/// The defaults are stored separately from `ROWS`, so that building a verdict at run time does not
/// link all of `ROWS`.
const DEFAULTS: &[(Advice, Effect, Severity, Lost)] = &{
    let mut defaults = [(Advice::NONE, Effect::NONE, Severity::INFO, Lost::NOTHING); ROWS.len()];
    let mut i = 0;
    while i < ROWS.len() {
        defaults[i] = (
            ROWS[i].advice,
            ROWS[i].effect,
            ROWS[i].severity,
            ROWS[i].lost,
        );
        i += 1;
    }
    defaults
};

/// The fields that the retry engine reads. Like `DEFAULTS`, they are stored separately to avoid
/// linking all of `ROWS`.
const RETRY_COLUMNS: &[(Health, bool)] = &{
    let mut columns = [(Health::NoSignal, false); ROWS.len()];
    let mut i = 0;
    while i < ROWS.len() {
        columns[i] = (ROWS[i].health, ROWS[i].may_be_own_write);
        i += 1;
    }
    columns
};

impl core::fmt::Display for Kind {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.pad(self.name())
    }
}

impl core::fmt::Debug for Kind {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Kind({} {})", self.0, self.name())
    }
}
