//! What an attempt does, and what a second copy of it would do.

/// Describes what an attempt does, and what a second copy of it would do.
///
/// An error describes one call, so only you can say what else the attempt has done. There is
/// therefore no default. Pick one of the six constants. Add [`transaction`](Self::transaction) or
/// [`rereads`](Self::rereads) to retry conflicts as well, and [`new_session`](Self::new_session) to
/// continue a write after a session is lost.
///
/// ```
/// use derrno::Operation;
/// use derrno::codes::zookeeper;
///
/// let expired = zookeeper::classify(-112); // SESSIONEXPIRED: the client's locks are gone
/// assert!(!expired.may_retry(Operation::IDEMPOTENT));
/// assert!(expired.may_retry(Operation::IDEMPOTENT.new_session()));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
#[repr(transparent)]
pub struct Operation(u16);

// Zero is invalid, so zeroed C options are refused. Each operation has a bit of its own, so that a
// C caller who combines two can be detected. The upper byte is reserved.
const OPERATIONS: u16 = 0b1000_1111;
const TRANSACTION: u16 = 16;
const REREADS: u16 = 32;
const NEW_SESSION: u16 = 64;

impl Operation {
    /// The attempt makes one write, builds it inside the attempt, and waits for its acknowledgment,
    /// and that write is the last thing that can fail, including cleanup. Only then does "failed"
    /// mean "not applied".
    ///
    /// A second copy would be applied again, so the request is retried only after errors that show
    /// that it was not applied.
    pub const SINGLE_WRITE: Operation = Operation(128);
    /// The request changes nothing, so it is never in doubt, and continues in a new session.
    pub const READ: Operation = Operation(1);
    /// A second copy is harmless, even if it arrives after later writes.
    pub const IDEMPOTENT: Operation = Operation(2);
    /// The request carries a key or ID that was chosen before the first attempt, and the server
    /// rejects or drops a second copy.
    ///
    /// Some servers forget keys, so a write in doubt is resent for at most a minute, unless you
    /// state how long yours remembers them, with `Retry::dedup_window`.
    pub const UNIQUE: Operation = Operation(4);
    /// The request has several steps that are not rolled back together. Any failure after sending
    /// leaves it in doubt.
    pub const SEVERAL_STEPS: Operation = Operation(8);
    /// The attempt runs one whole transaction, and its commit is the last thing that can fail,
    /// including cleanup. See [`transaction`](Self::transaction), which makes the same promise for
    /// another operation.
    pub const TRANSACTION: Operation = Operation(TRANSACTION);

    /// The name of each operation and option, for the bindings.
    #[doc(hidden)]
    pub const NAMES: &'static [(Operation, &'static str)] = &[
        (Operation::SINGLE_WRITE, "single_write"),
        (Operation::READ, "read"),
        (Operation::IDEMPOTENT, "idempotent"),
        (Operation::UNIQUE, "unique"),
        (Operation::SEVERAL_STEPS, "several_steps"),
        (Operation::TRANSACTION, "transaction"),
        (Operation(REREADS), "rereads"),
        (Operation(NEW_SESSION), "new_session"),
    ];

    /// States that each attempt runs a whole transaction, so that it is also retried after a
    /// conflict or a rollback. A statement in autocommit mode is a whole transaction.
    ///
    /// A "busy" error does not roll back, so it is retried even without this option. An open
    /// transaction may still be unable to proceed, so check what was [`Lost`](crate::Lost).
    ///
    /// An attempt whose failed statement has the fact
    /// [`BEFORE_COMMIT`](crate::Facts::BEFORE_COMMIT) was not applied, whatever the error. Roll the
    /// transaction back, or replace the connection, before the next attempt.
    #[must_use]
    pub const fn transaction(self) -> Operation {
        Operation(self.0 | TRANSACTION)
    }

    /// States that each attempt reads the current value or version before it writes, as a
    /// compare-and-set does, so that it is also retried after a conflict.
    ///
    /// This contradicts [`UNIQUE`](Self::UNIQUE): the server cannot recognize an attempt with a new
    /// version as a second copy.
    #[must_use]
    pub const fn rereads(self) -> Operation {
        Operation(self.0 | REREADS)
    }

    /// States that the request may continue in a new session, which you open before the next
    /// attempt. Do not use this if the request relies on a lock, an ephemeral node or a transaction
    /// that the old session held. A read needs this only to continue with a new handle or node.
    #[must_use]
    pub const fn new_session(self) -> Operation {
        Operation(self.0 | NEW_SESSION)
    }

    #[doc(hidden)]
    #[must_use]
    pub const fn bits(self) -> u16 {
        self.0
    }

    #[doc(hidden)]
    #[must_use]
    pub const fn from_bits(bits: u16) -> Operation {
        Operation(bits)
    }

    /// Returns whether there is one operation, and no option contradicts it.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_valid(self) -> bool {
        let options = self.0 & !OPERATIONS;
        let allowed = match Operation(self.0 & OPERATIONS) {
            Self::SINGLE_WRITE | Self::READ | Self::IDEMPOTENT => {
                TRANSACTION | REREADS | NEW_SESSION
            }
            Operation(0) if self.is_transaction() => TRANSACTION | REREADS | NEW_SESSION,
            Self::UNIQUE => TRANSACTION | NEW_SESSION,
            Self::SEVERAL_STEPS => NEW_SESSION,
            _ => return false,
        };
        options & !allowed == 0
    }

    /// Returns whether this is `operation`, ignoring the options.
    pub(super) const fn is(self, operation: Operation) -> bool {
        self.0 & OPERATIONS == operation.0
    }

    /// Returns whether a write may be resent while it is in doubt.
    pub(super) const fn copy_is_harmless(self) -> bool {
        self.is(Operation::IDEMPOTENT) || self.is(Operation::UNIQUE)
    }

    /// Returns whether an attempt is a single call, so that its error describes all of it.
    pub(super) const fn is_one_call(self) -> bool {
        self.0 & (Operation::SEVERAL_STEPS.0 | TRANSACTION | REREADS) == 0
    }

    pub(super) const fn is_transaction(self) -> bool {
        self.0 & TRANSACTION != 0
    }

    pub(super) const fn retries_conflicts(self) -> bool {
        self.0 & (TRANSACTION | REREADS) != 0
    }

    pub(super) const fn accepts_new_session(self) -> bool {
        self.accepts_new_handle() || self.is(Operation::READ)
    }

    /// A client can replace its session by itself, but only the caller can replace the client.
    pub(super) const fn accepts_new_handle(self) -> bool {
        self.0 & NEW_SESSION != 0
    }
}

impl core::fmt::Debug for Operation {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        let mut tuple = f.debug_tuple("Operation");
        for &(part, name) in Operation::NAMES {
            if self.0 & part.0 != 0 {
                tuple.field(&format_args!("{name}"));
            }
        }
        tuple.finish()
    }
}
