//! The fields of a verdict other than its kind.

use crate::parse_error::ParseError;

/// Implements everything that depends only on a field's numbers and names.
macro_rules! names {
    ($type:ident { $($number:literal $ident:ident $name:literal)* }) => {
        impl $type {
            /// Every value known to this build, sorted by number.
            pub const ALL: &'static [$type] = &[$($type::$ident),*];

            /// Returns the name in snake case, or `"unknown"` if the value is unknown to this
            /// build.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self.number() {
                    $($number => $name,)*
                    _ => "unknown",
                }
            }

            /// Returns the name with a NUL terminator, for C.
            #[doc(hidden)]
            #[must_use]
            pub const fn name_with_nul(self) -> &'static str {
                match self.number() {
                    $($number => concat!($name, "\0"),)*
                    _ => "unknown\0",
                }
            }

            #[cfg(feature = "defmt")]
            pub(crate) fn interned(self) -> defmt::Str {
                match self.number() {
                    $($number => defmt::intern!($name),)*
                    _ => defmt::intern!("unknown"),
                }
            }
        }

        impl core::fmt::Display for $type {
            fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
                f.pad(self.name())
            }
        }

        /// Parses the name that `Display` prints.
        impl core::str::FromStr for $type {
            type Err = ParseError;

            fn from_str(name: &str) -> Result<$type, ParseError> {
                let found = $type::ALL.iter().find(|value| value.name() == name);
                found.copied().ok_or(ParseError::UnknownName)
            }
        }
    };
}

/// Defines fields whose bits have room for values that a later release may add.
macro_rules! open_fields {
    ($($(#[$doc:meta])* $type:ident $bits:literal {
        $($(#[$item:meta])* $number:literal $ident:ident $name:literal)*
    })*) => { $(
        $(#[$doc])*
        ///
        /// This is not an `enum`, because a verdict from a newer device may have a value that is
        /// unknown to this build. The number of such a value is preserved.
        /// The numbers are not ordered, so that a value can be added anywhere.
        #[derive(Clone, Copy, PartialEq, Eq, Hash)]
        #[repr(transparent)]
        pub struct $type(u8);

        impl $type {
            $($(#[$item])* pub const $ident: $type = $type($number);)*

            /// The bits of a verdict that hold the number.
            #[doc(hidden)]
            pub const MASK: u8 = (1 << $bits) - 1;

            #[doc(hidden)]
            #[must_use]
            pub const fn from_number(number: u8) -> $type {
                $type(number & $type::MASK)
            }

            /// Returns the number, which is part of the wire format and never changes.
            #[must_use]
            pub const fn number(self) -> u8 {
                self.0
            }
        }

        names! { $type { $($number $ident $name)* } }

        impl core::fmt::Debug for $type {
            fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
                write!(f, "{}({} {})", stringify!($type), self.number(), self.name())
            }
        }
    )* };
}

/// Defines fields that use every value of their two bits, and therefore cannot grow.
macro_rules! closed_fields {
    ($($(#[$doc:meta])* $type:ident {
        $($(#[$item:meta])* $number:literal $ident:ident $name:literal)*
    })*) => { $(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
        #[repr(u8)]
        // The values are spelled like those of the other fields, which are constants.
        #[allow(non_camel_case_types, clippy::upper_case_acronyms)]
        pub enum $type {
            $($(#[$item])* $ident = $number,)*
        }

        impl $type {
            /// The bits of a verdict that hold the number.
            pub(crate) const MASK: u8 = 0b11;

            #[doc(hidden)]
            #[inline]
            #[must_use]
            pub const fn from_number(number: u8) -> $type {
                match number & $type::MASK {
                    $($number => $type::$ident,)*
                    _ => $type::ALL[0], // unreachable, but must not be a panic path
                }
            }

            #[doc(hidden)]
            #[must_use]
            pub const fn number(self) -> u8 {
                self as u8
            }
        }

        names! { $type { $($number $ident $name)* } }
    )* };
}

closed_fields! {
    /// Whether a write was applied.
    ///
    /// The effect assumes that the request was a write. It belongs to a status, not to a code: the
    /// message, the context and the [`Facts`](crate::Facts) of a call can change it either way.
    ///
    /// # Examples
    ///
    /// An effect describes one attempt. After several, use the [`Outcome`](crate::retry::Outcome)
    /// of the whole request instead.
    ///
    /// ```
    /// use derrno::codes::dqlite;
    /// use derrno::{Effect, Facts};
    ///
    /// let locked = dqlite::from_failure(5, "database is locked");
    /// assert_eq!(locked.verdict().effect(), Effect::NOT_APPLIED);
    ///
    /// // The next leader may still commit this write, so do not report it as failed.
    /// let interrupted = dqlite::from_failure(10506, "leadership lost");
    /// assert_eq!(interrupted.verdict().effect(), Effect::MAYBE_APPLIED);
    ///
    /// // If the client resends by itself, a rejection says nothing about the first copy.
    /// let resent = locked.with_facts(Facts::RESENT);
    /// assert_eq!(resent.verdict().effect(), Effect::MAYBE_APPLIED);
    /// ```
    Effect {
        /// Not applicable, because nothing failed.
        0 NONE "none"
        /// The request was definitely not applied.
        1 NOT_APPLIED "not_applied"
        /// The request may have been applied. Unless the request is idempotent, check whether it
        /// was applied before retrying.
        2 MAYBE_APPLIED "maybe_applied"
        /// The request was applied. Treat the error as a success or as a duplicate.
        3 APPLIED "applied"
    }

    /// How severe an error is.
    ///
    /// # Examples
    ///
    /// Severities are ordered, so they can be compared with a threshold:
    ///
    /// ```
    /// use derrno::codes::dqlite;
    /// use derrno::{Severity, Status};
    ///
    /// let needs_alert = |status: Status| status.verdict().severity() >= Severity::ERROR;
    /// assert!(!needs_alert(dqlite::from_failure(5, "database is locked")));
    /// assert!(needs_alert(dqlite::from_failure(11, "database disk image is malformed")));
    /// ```
    Severity {
        /// Part of normal operation.
        0 INFO "info"
        /// Expected occasionally, but worth monitoring.
        1 WARNING "warning"
        /// Needs investigation.
        2 ERROR "error"
        /// Data or the process is at risk; stop and alert an operator.
        3 FATAL "fatal"
    }
}

open_fields! {
    /// What the caller should do.
    ///
    /// The advice says how to retry, but not whether that is safe, so also ask
    /// [`may_retry`](crate::Verdict::may_retry). Before any retry, replace what was [`Lost`]. If
    /// you stop, the [`Effect`] says whether this attempt may have been applied.
    ///
    /// The function below is only for a single write. For other operations, an earlier step or
    /// attempt may be in doubt even if this error is not, so use a
    /// [`Request`](crate::retry::Request), which keeps track of that.
    ///
    /// ```
    /// use derrno::codes::zookeeper;
    /// use derrno::{Advice, Effect, Operation, Status};
    ///
    /// // Before any resend, the caller must replace `verdict.lost()`, such as a connection.
    /// fn next_step(status: Status) -> &'static str {
    ///     let verdict = status.verdict();
    ///     match (verdict.advice(), verdict.may_retry(Operation::SINGLE_WRITE)) {
    ///         (_, false) if verdict.in_doubt() => "stop in doubt",
    ///         (Advice::NONE, _) => "proceed",
    ///         (_, false) if verdict.effect() == Effect::APPLIED => "stop; the write was applied",
    ///         (Advice::RETRY_NOW, true) => "resend",
    ///         (Advice::BACKOFF, true) => "wait and resend",
    ///         (Advice::REFRESH, true) => "wait, find the leader and resend",
    ///         (Advice::RECONNECT, true) => "reconnect and resend",
    ///         (Advice::REDO, _) => "stop and report a conflict",
    ///         (Advice::CONTINUE, true) => "call the same function again",
    ///         (Advice::FIX_REQUEST, _) => "stop and ask the caller for a change",
    ///         (Advice::FIX_CONFIG, _) => "stop and alert an operator",
    ///         _ => "stop", // `STOP`, a retry that is not allowed, or advice from a later release
    ///     }
    /// }
    ///
    /// let throttled = zookeeper::from_client(-127, 0); // THROTTLEDOP
    /// assert_eq!(next_step(throttled), "wait and resend");
    ///
    /// let disconnected = zookeeper::from_client(-4, 0); // CONNECTIONLOSS
    /// assert_eq!(next_step(disconnected), "stop in doubt");
    /// ```
    Advice 4 {
        /// No action is needed.
        0 NONE "none"
        /// Retry the same request immediately.
        1 RETRY_NOW "retry_now"
        /// Retry the same request after a delay.
        2 BACKOFF "backoff"
        /// Back off, look up the leader, routing or schema again, and then retry.
        3 REFRESH "refresh"
        /// Replace only the resource that [`Lost`] identifies, and then retry.
        4 RECONNECT "reconnect"
        /// Read the current state and run the whole transaction again.
        5 REDO "redo"
        /// The caller must change the request, or the state that it refers to.
        6 FIX_REQUEST "fix_request"
        /// An operator must change settings, credentials or capacity.
        7 FIX_CONFIG "fix_config"
        /// Report the error, and do not retry.
        8 STOP "stop"
        /// The operation is still running: call the same function with the same arguments to
        /// continue it. This does not resend the request, so it is safe even if the request is not
        /// idempotent. If the caller stops instead, the request is in doubt.
        9 CONTINUE "continue"
    }

    /// The component that reported an error.
    ///
    /// Use it to decide where to investigate, or to label a metric. Only the [`Effect`] says
    /// whether a write was applied.
    ///
    /// ```
    /// use derrno::Origin;
    /// use derrno::codes::dqlite;
    ///
    /// let full = dqlite::from_failure(13, "database or disk is full").verdict();
    /// assert_eq!(full.origin(), Origin::STORAGE);
    ///
    /// let moved = dqlite::from_failure(10250, "not leader").verdict();
    /// assert_eq!(moved.origin().name(), "cluster");
    /// ```
    Origin 4 {
        /// The origin is unknown.
        0 UNKNOWN "unknown"
        /// The client library, before anything was sent.
        1 CLIENT "client"
        /// The connection between client and server.
        2 TRANSPORT "transport"
        /// The server that received the request.
        3 SERVER "server"
        /// The server's storage layer.
        4 STORAGE "storage"
        /// The cluster's replication, election or membership protocol.
        5 CLUSTER "cluster"
        /// Application code, such as a handler, a trigger, or an abort in a query.
        6 APPLICATION "application"
        /// The machine: its operating system, memory or file system.
        7 HOST "host"
    }

    /// The largest resource that an error invalidated. The caller must replace it before the next
    /// attempt.
    ///
    /// Do not replace anything larger. For example, ZooKeeper's error -4 means that only the *link*
    /// was lost: the handle reconnects by itself and keeps its session, including its ephemeral
    /// nodes and locks. An application that closes the handle and opens another one releases those
    /// locks.
    ///
    /// ```
    /// use derrno::codes::zookeeper;
    /// use derrno::{Lost, Status};
    ///
    /// let needs_new_session = |status: Status| status.verdict().lost().includes(Lost::SESSION);
    /// assert!(!needs_new_session(zookeeper::from_client(-4, 0))); // CONNECTIONLOSS
    /// assert!(needs_new_session(zookeeper::from_client(-112, 0))); // SESSIONEXPIRED
    /// ```
    Lost 4 {
        /// Nothing was lost. The request can be retried on the same connection.
        0 NOTHING "nothing"
        /// A prepared statement, cursor, scanner, subscription or consumer was lost. Recreate it
        /// before retrying.
        1 STATEMENT "statement"
        /// The open transaction was rolled back or has a stale snapshot. Run it again from `BEGIN`.
        2 TRANSACTION "transaction"
        /// The connection was lost, but the client's state on the server survives. Reconnect with
        /// the *same* handle.
        3 LINK "link"
        /// The session was lost, along with everything that it owned: ephemeral nodes, watches,
        /// locks, open transactions, prepared statements and writer IDs. Open a new session and
        /// recreate them.
        4 SESSION "session"
        /// The client object is unusable. Close it and create a new one.
        5 HANDLE "handle"
        /// The server process cannot continue. Restart or replace the node.
        6 NODE "node"
    }
}

impl Lost {
    /// Returns whether this resource is `other` or a larger one. A value that is unknown to this
    /// build includes every other.
    ///
    /// ```
    /// use derrno::Lost;
    /// assert!(Lost::SESSION.includes(Lost::LINK));
    /// assert!(!Lost::TRANSACTION.includes(Lost::LINK));
    /// ```
    #[inline]
    #[must_use]
    pub const fn includes(self, other: Lost) -> bool {
        self.rank() >= other.rank()
    }

    /// Orders the resources by size, independently of their numbers.
    #[inline]
    const fn rank(self) -> u8 {
        match self {
            Lost::NOTHING => 0,
            Lost::STATEMENT => 1,
            Lost::TRANSACTION => 2,
            Lost::LINK => 3,
            Lost::SESSION => 4,
            Lost::HANDLE => 5,
            Lost::NODE => 6,
            Lost(unknown) => unknown,
        }
    }
}
