//! Exported versions of the verdict accessors, for programs that load the library at run time.
//!
//! derrno.h defines each of them as a `static inline` function of the same name
//! (host/xtask/src/header/inline.h).

use derrno::{Situation, Status, Verdict};

use crate::code::{derrno_code, derrno_verdict};

macro_rules! accessors {
    ($word:ident as $of:ident: $($(#[$doc:meta])* $name:ident -> $type:ty { $read:expr })*) => { $(
        $(#[$doc])*
        #[unsafe(no_mangle)]
        pub extern "C" fn $name(word: $word) -> $type {
            let read: fn($of) -> $type = $read;
            read($of::from_bits(word))
        }
    )* };
}

accessors! { derrno_verdict as Verdict:
    /// What happened.
    derrno_kind -> u8 { |verdict| verdict.kind().number() }
    /// What the caller should do.
    derrno_advice -> u8 { |verdict| verdict.advice().number() }
    /// Whether a mutating request was applied.
    derrno_effect -> u8 { |verdict| verdict.effect().number() }
    /// Why a write is in doubt.
    derrno_doubt -> u8 { |verdict| verdict.doubt().bits() }
    /// How severe the error is.
    derrno_severity -> u8 { |verdict| verdict.severity().number() }
    /// Which component reported the error.
    derrno_origin -> u8 { |verdict| verdict.origin().number() }
    /// What the error invalidated.
    derrno_lost -> u8 { |verdict| verdict.lost().number() }
    /// Whether the code is not in the table.
    derrno_is_unlisted -> bool { Verdict::is_unlisted }
    /// Whether the code is a success.
    derrno_is_ok -> bool { Verdict::is_ok }
}

/// Whether the call succeeded.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_succeeded(code: derrno_code) -> bool {
    Status::from(code).is_ok()
}

/// Converts C request flags to a `Situation`. Returns `None` if any other bit, such as a fact, is
/// set.
fn situation(flags: u32) -> Option<Situation> {
    u8::try_from(flags).ok().map(Situation::from_bits)
}

/// Whether the same request may be retried.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_may_retry(verdict: derrno_verdict, flags: u32) -> bool {
    situation(flags).is_some_and(|situation| Verdict::from_bits(verdict).may_retry(situation))
}

/// Whether the whole transaction may be retried from the beginning.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_may_redo(verdict: derrno_verdict, flags: u32) -> bool {
    situation(flags).is_some_and(|situation| Verdict::from_bits(verdict).may_redo(situation))
}
