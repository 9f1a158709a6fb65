//! The classification of a code, packed into 32 bits.

use crate::doubt::{Doubt, Facts};
use crate::kind::Kind;
use crate::projection::{Grpc, http_with_doubt};
use crate::vocabulary::{Advice, Effect, Lost, Origin, Severity};

/// The classification of a code, packed into 32 bits. An all-zero value means success.
///
/// | bits | field |
/// | --- | --- |
/// | 0..7 | [`Kind`] |
/// | 8..11 | [`Advice`] |
/// | 12..13 | [`Effect`] |
/// | 14..15 | [`Severity`] |
/// | 16..19 | [`Origin`] |
/// | 20..23 | [`Lost`] |
/// | 24..27 | [`Doubt`]; if the write is in doubt and no bit is set, the reason is unknown |
/// | 28..30 | reserved, 0 |
/// | 31 | unlisted: the code is not in the table, and the other fields hold the domain's fallback values |
///
/// The layout and the numbers are part of the ABI and the wire format, and never change.
///
/// # Examples
///
/// Both of these dqlite errors can follow a leader change, but only the first is safe to retry:
///
/// ```
/// use derrno::codes::dqlite;
/// use derrno::{Kind, Operation};
///
/// let operation = Operation::TRANSACTION.new_session(); // each attempt can reconnect
///
/// let rejected = dqlite::from_failure(10250, "not leader").verdict();
/// assert_eq!(rejected.kind(), Kind::NOT_LEADER);
/// assert!(!rejected.in_doubt());
/// assert!(rejected.may_retry(operation));
///
/// let interrupted = dqlite::from_failure(10506, "leadership lost").verdict();
/// assert_eq!(interrupted.kind(), Kind::LEADERSHIP_LOST);
/// assert!(interrupted.in_doubt());
/// assert!(!interrupted.may_retry(operation));
/// ```
///
/// [`Advice`], [`Effect`] and [`Lost`] show how to act on a verdict, and [`bits`](Self::bits) shows
/// how to store one.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
#[repr(transparent)]
pub struct Verdict(u32);

impl Verdict {
    /// The verdict for success, with all bits zero.
    pub const OK: Verdict = Verdict(0);

    const UNLISTED: u32 = 1 << 31;
    const KIND_MASK: u32 = 0xff;
    const ADVICE_SHIFT: u32 = 8;
    const EFFECT_SHIFT: u32 = 12;
    const SEVERITY_SHIFT: u32 = 14;
    const ORIGIN_SHIFT: u32 = 16;
    const LOST_SHIFT: u32 = 20;
    const DOUBT_SHIFT: u32 = 24;
    const DOUBT_MASK: u8 = 0b1111;

    /// Creates a verdict with the default advice, effect, severity and lost resource for `kind`,
    /// and an unknown origin.
    ///
    /// ```
    /// use derrno::{Effect, Kind, Lost, Verdict};
    ///
    /// // A timeout in a protocol of your own, after which the connection cannot be reused.
    /// const NO_REPLY: Verdict = Verdict::from_kind(Kind::TIMEOUT).with_lost(Lost::LINK);
    /// assert_eq!(NO_REPLY.effect(), Effect::MAYBE_APPLIED);
    /// ```
    #[must_use]
    pub const fn from_kind(kind: Kind) -> Verdict {
        let (advice, effect, severity, lost) = kind.defaults();
        Verdict(kind.0 as u32)
            .with_advice(advice)
            .with_effect(effect)
            .with_severity(severity)
            .with_lost(lost)
    }

    /// Returns the verdict with its advice replaced.
    #[must_use]
    pub const fn with_advice(self, advice: Advice) -> Verdict {
        self.replace(Verdict::ADVICE_SHIFT, Advice::MASK, advice.number())
    }

    /// Returns the verdict with its effect replaced. If the write is then in doubt, the reason is
    /// [unknown](Doubt::UNKNOWN).
    #[must_use]
    pub const fn with_effect(self, effect: Effect) -> Verdict {
        self.replace(Verdict::EFFECT_SHIFT, Effect::MASK, effect.number())
            .replace(Verdict::DOUBT_SHIFT, Verdict::DOUBT_MASK, 0)
    }

    /// Returns the verdict of a failure that is in doubt for these reasons, or that was not applied
    /// if there are none.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_doubt(self, doubt: Doubt) -> Verdict {
        if doubt.bits() == Doubt::NONE.bits() {
            return self.with_effect(Effect::NOT_APPLIED);
        }
        // No fact about a known reason can settle an unknown one, so the known ones need not be
        // kept. A doubt without reasons stands for `UNKNOWN`.
        let known = if doubt.contains(Doubt::UNKNOWN) {
            0
        } else {
            doubt.bits()
        };
        self.with_effect(Effect::MAYBE_APPLIED).replace(
            Verdict::DOUBT_SHIFT,
            Verdict::DOUBT_MASK,
            known,
        )
    }

    /// Applies all the facts about a call. Applying them one after another would let a later fact
    /// undo a more cautious one, so prefer [`Status::with_facts`](crate::Status::with_facts), which
    /// collects them.
    #[cfg_attr(target_pointer_width = "64", inline)]
    #[must_use]
    pub const fn given(self, facts: Facts) -> Verdict {
        match self.effect() {
            Effect::NONE | Effect::APPLIED => self,
            Effect::NOT_APPLIED | Effect::MAYBE_APPLIED => {
                self.with_doubt(self.doubt().given(facts))
            }
        }
    }

    /// Returns the verdict with its severity replaced.
    #[must_use]
    pub const fn with_severity(self, severity: Severity) -> Verdict {
        self.replace(Verdict::SEVERITY_SHIFT, Severity::MASK, severity.number())
    }

    /// Returns the verdict with its origin replaced.
    #[must_use]
    pub const fn with_origin(self, origin: Origin) -> Verdict {
        self.replace(Verdict::ORIGIN_SHIFT, Origin::MASK, origin.number())
    }

    /// Returns the verdict with this origin, unless the verdict is a success or already has an
    /// origin.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_default_origin(self, origin: Origin) -> Verdict {
        if self.is_ok() || self.origin().number() != Origin::UNKNOWN.number() {
            self
        } else {
            self.with_origin(origin)
        }
    }

    /// Returns the verdict with its [`Lost`] field replaced.
    #[must_use]
    pub const fn with_lost(self, lost: Lost) -> Verdict {
        self.replace(Verdict::LOST_SHIFT, Lost::MASK, lost.number())
    }

    /// Returns the verdict marked as the fallback for a code that is not in the table. Such a code
    /// is never a success, so a success becomes the verdict for an unknown error.
    #[doc(hidden)]
    #[must_use]
    pub const fn into_unlisted(self) -> Verdict {
        const UNKNOWN: Verdict = Verdict::from_kind(Kind::UNKNOWN);
        // An unknown extension of a success code must not be taken for a success.
        let is_success = self.kind().0 == Kind::OK.0;
        Verdict(if is_success { UNKNOWN.0 } else { self.0 } | Verdict::UNLISTED)
    }

    const fn replace(self, shift: u32, mask: u8, value: u8) -> Verdict {
        Verdict(self.0 & !((mask as u32) << shift) | (value as u32) << shift)
    }

    /// Returns the bits, for storage or transmission.
    ///
    /// ```
    /// use derrno::Verdict;
    /// use derrno::codes::dqlite;
    ///
    /// let verdict = dqlite::from_failure(10506, "leadership lost").verdict();
    /// let stored: [u8; 4] = verdict.bits().to_le_bytes();
    ///
    /// // The reader does not need the `dqlite` feature.
    /// let loaded = Verdict::from_bits(u32::from_le_bytes(stored));
    /// assert_eq!(loaded, verdict);
    /// assert!(loaded.in_doubt());
    /// ```
    #[must_use]
    pub const fn bits(self) -> u32 {
        self.0
    }

    /// Creates a verdict from its bits. Every value is valid; reserved bits are preserved and
    /// ignored.
    ///
    /// Blank storage is therefore not detected: zeros decode as a success, and erased flash as an
    /// applied write. Store a checksum or a validity flag with the bits.
    #[must_use]
    pub const fn from_bits(bits: u32) -> Verdict {
        Verdict(bits)
    }

    /// Returns what happened.
    #[must_use]
    pub const fn kind(self) -> Kind {
        Kind(self.0 as u8)
    }

    /// Returns what the caller should do.
    #[must_use]
    pub const fn advice(self) -> Advice {
        Advice::from_number((self.0 >> Verdict::ADVICE_SHIFT) as u8)
    }

    /// Returns whether a write was applied.
    #[must_use]
    pub const fn effect(self) -> Effect {
        Effect::from_number((self.0 >> Verdict::EFFECT_SHIFT) as u8)
    }

    /// Returns whether a failed write may have been applied, that is, whether the effect is
    /// [`MAYBE_APPLIED`](Effect::MAYBE_APPLIED).
    ///
    /// This describes one attempt. After several, an earlier one may still be in doubt.
    #[must_use]
    pub const fn in_doubt(self) -> bool {
        matches!(self.effect(), Effect::MAYBE_APPLIED)
    }

    /// Returns why a write may have been applied, or [`Doubt::NONE`] unless the effect is
    /// [`MAYBE_APPLIED`](Effect::MAYBE_APPLIED). [`Facts`] can rule reasons out.
    #[must_use]
    pub const fn doubt(self) -> Doubt {
        let known = (self.0 >> Verdict::DOUBT_SHIFT) as u8 & Verdict::DOUBT_MASK;
        match (self.effect(), known) {
            (Effect::MAYBE_APPLIED, 0) => Doubt::UNKNOWN,
            (Effect::MAYBE_APPLIED, _) => Doubt::from_bits(known),
            _ => Doubt::NONE,
        }
    }

    /// Returns how severe the error is.
    #[must_use]
    pub const fn severity(self) -> Severity {
        Severity::from_number((self.0 >> Verdict::SEVERITY_SHIFT) as u8)
    }

    /// Returns which component reported the error.
    #[must_use]
    pub const fn origin(self) -> Origin {
        Origin::from_number((self.0 >> Verdict::ORIGIN_SHIFT) as u8)
    }

    /// Returns the resource that the error invalidated, which must be replaced before the next
    /// attempt.
    #[must_use]
    pub const fn lost(self) -> Lost {
        Lost::from_number((self.0 >> Verdict::LOST_SHIFT) as u8)
    }

    /// Returns whether the code is missing from the table. If so, the other fields hold the
    /// domain's fallback values.
    ///
    /// ```
    /// use derrno::Operation;
    /// use derrno::codes::zookeeper;
    ///
    /// let verdict = zookeeper::from_client(-999, 0).verdict(); // perhaps from a newer server
    /// assert!(verdict.is_unlisted() && verdict.in_doubt());
    /// assert!(!verdict.may_retry(Operation::READ));
    /// ```
    #[must_use]
    pub const fn is_unlisted(self) -> bool {
        self.0 & Verdict::UNLISTED != 0
    }

    /// Returns whether the code is a success. An unlisted code never is.
    #[must_use]
    pub const fn is_ok(self) -> bool {
        self.0 & (Verdict::UNLISTED | Verdict::KIND_MASK) == 0
    }

    /// Returns whether this is an error after which the write was applied, or may have been.
    pub(crate) const fn may_have_written(self) -> bool {
        self.in_doubt() || matches!(self.effect(), Effect::APPLIED) && !self.is_ok()
    }

    /// Returns the closest HTTP status that keeps the doubt.
    ///
    /// This is [the kind's status](Kind::to_http), or 500 if the write is applied or in doubt and
    /// that status would mean "not applied". [`Facts`] that clear the doubt restore the kind's
    /// status.
    ///
    /// ```
    /// use derrno::codes::fluss;
    /// use derrno::{Facts, Status};
    ///
    /// // A client may resend a request after a 421, but this write may have been applied.
    /// let status = Status::from_code(fluss::NOT_LEADER_OR_FOLLOWER);
    /// assert_eq!(status.verdict().to_http(), 500);
    /// assert_eq!(status.with_facts(Facts::READ).verdict().to_http(), 421);
    /// ```
    #[must_use]
    pub const fn to_http(self) -> u16 {
        let closest = self.kind().to_http();
        if self.may_have_written() {
            http_with_doubt(closest)
        } else {
            closest
        }
    }

    /// Returns the number of the closest gRPC status that keeps the doubt, from 0 to 16.
    ///
    /// This is [the kind's status](Kind::to_grpc), or 2 (`UNKNOWN`) if the write is applied or in
    /// doubt and that status would mean "not applied".
    #[must_use]
    pub const fn to_grpc(self) -> i32 {
        self.grpc().number() as i32
    }

    #[doc(hidden)]
    #[must_use]
    pub const fn grpc(self) -> Grpc {
        let closest = self.kind().grpc();
        if self.may_have_written() {
            closest.with_doubt()
        } else {
            closest
        }
    }
}

/// Prints, for example, `timeout (advice: backoff, effect: maybe_applied, doubt: unknown, severity:
/// warning, origin: server, lost: nothing)`.
impl core::fmt::Display for Verdict {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(
            f,
            "{} (advice: {}, effect: {}",
            self.kind(),
            self.advice(),
            self.effect()
        )?;
        for reason in self.doubt().names() {
            write!(f, ", doubt: {reason}")?;
        }
        let (severity, origin, lost) = (self.severity(), self.origin(), self.lost());
        write!(f, ", severity: {severity}, origin: {origin}, lost: {lost}")?;
        f.write_str(if self.is_unlisted() {
            ", unlisted)"
        } else {
            ")"
        })
    }
}

impl core::fmt::Debug for Verdict {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Verdict({:#010x} {self})", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn verdicts() -> impl Iterator<Item = Verdict> {
        let base = Verdict::from_kind(Kind::CONFLICT).with_lost(Lost::LINK);
        let doubtful = (1..=16).map(move |bits| base.with_doubt(Doubt::from_bits(bits)));
        Effect::ALL
            .iter()
            .map(move |effect| base.with_effect(*effect))
            .chain(doubtful)
    }

    #[test]
    fn facts_change_only_the_effect_and_its_reasons() {
        for verdict in verdicts() {
            assert_eq!(verdict.given(Facts::NONE), verdict);
            for facts in (0..=0x1ff).map(Facts::from_bits) {
                let given = verdict.given(facts);
                assert_eq!(
                    given.with_effect(Effect::NONE),
                    verdict.with_effect(Effect::NONE)
                );
                assert_eq!(
                    given.effect() == Effect::MAYBE_APPLIED,
                    given.doubt() != Doubt::NONE
                );
            }
        }
    }

    #[test]
    fn an_added_reason_does_not_replace_an_unknown_one() {
        let timeout = Verdict::from_kind(Kind::TIMEOUT);
        assert_eq!(timeout.given(Facts::RESENT).doubt(), Doubt::UNKNOWN);
    }

    #[test]
    fn replacing_the_effect_forgets_the_reasons() {
        for verdict in verdicts() {
            assert_eq!(
                verdict.with_effect(Effect::MAYBE_APPLIED).doubt(),
                Doubt::UNKNOWN
            );
        }
    }
}
