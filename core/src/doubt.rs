//! Why a write is in doubt, and the facts about a call that settle it.

/// Defines a set of flags with the usual operations.
macro_rules! flags {
    ($type:ident: $bits:ty { $($(#[$doc:meta])* $bit:literal $flag:ident $name:literal)* }) => {
        impl $type {
            $($(#[$doc])* pub const $flag: $type = $type($bit);)*

            /// Every flag, with its name in snake case.
            pub const ALL: &'static [($type, &'static str)] = &[$(($type::$flag, $name)),*];

            /// Returns the flags of both sets. Unlike `|`, this can initialize a constant.
            #[must_use]
            pub const fn union(self, other: $type) -> $type {
                $type(self.0 | other.0)
            }

            /// Returns whether all flags of `other` are set.
            #[must_use]
            pub const fn contains(self, other: $type) -> bool {
                self.0 & other.0 == other.0
            }

            #[doc(hidden)]
            #[must_use]
            pub const fn bits(self) -> $bits {
                self.0
            }

            #[doc(hidden)]
            #[must_use]
            pub const fn from_bits(bits: $bits) -> $type {
                $type(bits)
            }

            /// Returns whether a flag from a later release is set.
            #[doc(hidden)]
            #[must_use]
            pub const fn has_unknown(self) -> bool {
                self.0 & !(0 $(| $bit)*) != 0
            }

            /// Returns the names of the flags that are set.
            #[doc(hidden)]
            pub fn names(self) -> impl Iterator<Item = &'static str> + Clone {
                let set = $type::ALL.iter().filter(move |(flag, _)| self.contains(*flag));
                set.map(|(_, name)| *name)
            }

            /// Returns the flag with this name.
            #[doc(hidden)]
            #[must_use]
            pub fn from_name(name: &str) -> Option<$type> {
                $type::ALL.iter().find(|(_, known)| *known == name).map(|(flag, _)| *flag)
            }

            #[cfg(feature = "defmt")]
            pub(crate) fn for_each_interned(self, mut put: impl FnMut(defmt::Str)) {
                $(if self.contains($type::$flag) {
                    put(defmt::intern!($name));
                })*
            }
        }

        impl core::ops::BitOr for $type {
            type Output = $type;

            fn bitor(self, other: $type) -> $type {
                self.union(other)
            }
        }

        impl core::ops::BitOrAssign for $type {
            fn bitor_assign(&mut self, other: $type) {
                *self = self.union(other);
            }
        }

        impl core::fmt::Debug for $type {
            fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
                let mut tuple = f.debug_tuple(stringify!($type));
                if *self == $type::NONE {
                    tuple.field(&format_args!("none"));
                }
                for name in self.names() {
                    tuple.field(&format_args!("{name}"));
                }
                tuple.finish()
            }
        }
    };
}

/// What is known about a call, beyond its error code. Combine facts with `|`, and add them to a
/// status using [`Status::with_facts`](crate::Status::with_facts).
///
/// Many errors are plain rejections that leave a write in doubt only because of one known path,
/// which [`Verdict::doubt`](crate::Verdict::doubt) names. A fact rules such a path out. Adapters
/// add the facts that the client reveals, and you state the others, usually once for each server.
/// Facts change only the effect and its reasons. A false fact can make a retry duplicate a write.
///
/// ```
/// use derrno::codes::jetstream;
/// use derrno::{Doubt, Effect, Facts};
///
/// let status = jetstream::from_error(10071, 400, "wrong last sequence: 3");
/// assert_eq!(status.verdict().effect(), Effect::MAYBE_APPLIED);
/// assert_eq!(status.verdict().doubt(), Doubt::OTHER_REPLICA);
///
/// const ONE_SERVER: Facts = Facts::UNREPLICATED.union(Facts::SENT_ONCE);
/// assert_eq!(status.with_facts(ONE_SERVER).verdict().effect(), Effect::NOT_APPLIED);
/// ```
///
/// [`RESENT`](Facts::RESENT) and [`SEVERAL_STEPS`](Facts::SEVERAL_STEPS) work in the other
/// direction: they put every failure in doubt, and they override all facts except
/// [`READ`](Facts::READ). So does a fact that is unknown to this build, such as one in a log record
/// from a newer device.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Facts(u16);

// Each of the first four facts has the bit of the reason that it clears, and the next two have the
// bit of the reason that they add, shifted by `ADDED_SHIFT`.
const KNOWN_REASONS: u8 = 0b1111;
const ADDED_REASONS: u8 = 0b11;
const ADDED_SHIFT: u8 = 4;

flags! { Facts: u16 {
    /// No client library, retransmission, proxy or redirect sent the request more than once, and no
    /// proxy responded in the server's place. Clears [`Doubt::EARLIER_COPY`].
    1 SENT_ONCE "sent_once"
    /// The request is one command or statement, and not a script, batch, pipeline or stored
    /// procedure. Clears [`Doubt::EARLIER_STEP`].
    2 SINGLE_STEP "single_step"
    /// Only one server and one stream can receive the request. It is not enough that the data has
    /// one copy: a second JetStream stream, such as one behind a leaf node, can store a message
    /// that the first rejects. Clears [`Doubt::OTHER_REPLICA`].
    4 UNREPLICATED "unreplicated"
    /// The request is a statement inside an open transaction, and does not commit it, explicitly or
    /// implicitly. Clears [`Doubt::COMMIT`], and in a retry loop around the
    /// [whole transaction](crate::Operation::transaction), every reason.
    8 BEFORE_COMMIT "before_commit"
    /// The client resends requests by itself and reports only the last error, as Curator and
    /// go-dqlite's `DB.Exec` do. Adds [`Doubt::EARLIER_COPY`].
    16 RESENT "resent"
    /// The request has several steps that are not rolled back together. Adds
    /// [`Doubt::EARLIER_STEP`].
    32 SEVERAL_STEPS "several_steps"
    /// The call failed before it sent anything, for example while connecting. Clears every reason.
    64 NOT_SENT "not_sent"
    /// The request writes nothing, so it is never in doubt.
    128 READ "read"
} }

impl Facts {
    /// No facts.
    pub const NONE: Facts = Facts(0);

    /// Returns whether one of these facts adds a reason for doubt.
    pub(crate) const fn adds_doubt(self) -> bool {
        self.0 as u8 >> ADDED_SHIFT & ADDED_REASONS != 0
    }
}

/// The reasons why a failed write may have been applied. `Display` states them in one sentence.
///
/// ```
/// use derrno::Doubt;
/// assert_eq!(
///     Doubt::EARLIER_COPY.to_string(),
///     "Nothing was written, unless you, your client or a proxy had already sent the request."
/// );
/// assert_eq!(Doubt::UNKNOWN.to_string(), "The write may have been applied.");
/// assert_eq!(Doubt::NONE.to_string(), "");
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Doubt(u8);

flags! { Doubt: u8 {
    /// The caller, its client or a proxy may already have sent the request, and that copy may have
    /// been applied.
    1 EARLIER_COPY "earlier_copy"
    /// The request may have had several steps, and an earlier one was applied.
    2 EARLIER_STEP "earlier_step"
    /// Another replica may have applied the request that this server rejected.
    4 OTHER_REPLICA "other_replica"
    /// The error can occur during or after a commit.
    8 COMMIT "commit"
    /// There was no response, or the error does not show how far the request got. Only
    /// [`Facts::NOT_SENT`] and [`Facts::READ`] clear this reason. A verdict that has it lists no
    /// other.
    16 UNKNOWN "unknown"
} }

macro_rules! sentence {
    ($first:ident $($more:ident)*) => {
        concat!(
            "Nothing was written, unless ", clause!($first), $(", or ", clause!($more),)* ".\0"
        )
    };
}

#[rustfmt::skip]
macro_rules! clause {
    (copy) => { "you, your client or a proxy had already sent the request" };
    (step) => { "an earlier step of the request was applied" };
    (replica) => { "another replica applied the request" };
    (commit) => { "the request included a commit or ran in autocommit mode" };
}

/// Indexed by the bits of the known reasons. The sentences are constants so that C can use them.
const SENTENCES: [&str; 16] = [
    "\0",
    sentence!(copy),
    sentence!(step),
    sentence!(copy step),
    sentence!(replica),
    sentence!(copy replica),
    sentence!(step replica),
    sentence!(copy step replica),
    sentence!(commit),
    sentence!(copy commit),
    sentence!(step commit),
    sentence!(copy step commit),
    sentence!(replica commit),
    sentence!(copy replica commit),
    sentence!(step replica commit),
    sentence!(copy step replica commit),
];

impl Doubt {
    /// No reason: the write is not in doubt.
    pub const NONE: Doubt = Doubt(0);

    /// Returns the reasons that remain, or are added, once these facts are known.
    pub(crate) const fn given(self, facts: Facts) -> Doubt {
        let bits = facts.0 as u8;
        // A fact from a later release might add a reason, so it cannot be ignored.
        let remaining = if facts.has_unknown() {
            Doubt::UNKNOWN.0
        } else if facts.contains(Facts::NOT_SENT) {
            0
        } else {
            self.0 & !(bits & KNOWN_REASONS)
        };
        // Adding reasons last lets the cautious fact win if two facts contradict each other.
        let added = bits >> ADDED_SHIFT & ADDED_REASONS;
        if facts.contains(Facts::READ) {
            Doubt::NONE
        } else {
            Doubt(remaining | added)
        }
    }

    /// Returns the facts that clear all of these reasons, or none if one of them is unknown.
    pub(crate) const fn cleared_by(self) -> Facts {
        if self.0 & !KNOWN_REASONS == 0 {
            Facts(self.0 as u16)
        } else {
            Facts::NONE
        }
    }

    /// Returns the sentence with a NUL terminator, for C.
    #[doc(hidden)]
    #[must_use]
    pub const fn sentence_with_nul(self) -> &'static str {
        if self.contains(Doubt::UNKNOWN) {
            "The write may have been applied.\0"
        } else {
            SENTENCES[(self.0 & KNOWN_REASONS) as usize]
        }
    }
}

impl core::fmt::Display for Doubt {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.pad(self.sentence_with_nul().strip_suffix('\0').unwrap_or(""))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the bit arithmetic against the documented meaning of each fact.
    #[test]
    fn a_reason_remains_exactly_if_no_fact_rules_it_out() {
        let rules = [
            (
                Doubt::EARLIER_COPY,
                Some(Facts::SENT_ONCE),
                Some(Facts::RESENT),
            ),
            (
                Doubt::EARLIER_STEP,
                Some(Facts::SINGLE_STEP),
                Some(Facts::SEVERAL_STEPS),
            ),
            (Doubt::OTHER_REPLICA, Some(Facts::UNREPLICATED), None),
            (Doubt::COMMIT, Some(Facts::BEFORE_COMMIT), None),
            (Doubt::UNKNOWN, None, None),
        ];
        for doubt in (0..32).map(Doubt) {
            for facts in (0..=0xff).map(Facts) {
                let has = |fact: Option<Facts>| fact.is_some_and(|fact| facts.contains(fact));
                for (reason, cleared_by, added_by) in rules {
                    let cleared = has(cleared_by) || facts.contains(Facts::NOT_SENT);
                    let possible = doubt.contains(reason) && !cleared || has(added_by);
                    assert_eq!(
                        doubt.given(facts).contains(reason),
                        possible && !facts.contains(Facts::READ),
                        "{reason:?} of {doubt:?} with {facts:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_fact_from_a_later_release_puts_every_write_in_doubt() {
        for facts in (0x100..=u16::MAX).map(Facts) {
            let is_read = facts.contains(Facts::READ);
            assert_eq!(Doubt::NONE.given(facts).contains(Doubt::UNKNOWN), !is_read);
        }
    }

    #[test]
    fn a_sentence_has_the_clause_of_each_reason_and_no_other() {
        let clauses = [
            clause!(copy),
            clause!(step),
            clause!(replica),
            clause!(commit),
        ];
        for doubt in (0..16).map(Doubt) {
            for ((reason, _), clause) in Doubt::ALL.iter().zip(clauses) {
                assert_eq!(
                    doubt.sentence_with_nul().contains(clause),
                    doubt.contains(*reason)
                );
            }
        }
    }
}
