//! The accessors of a verdict as functions, for those who load the library at run time.
//!
//! The header has each of them as a `static inline` function of the same name, which costs no call; a program
//! that includes it never needs these. The text of the inline ones is in host/codegen/src/c/accessors.h.

use derrno::{Situation, Verdict};

use crate::code::derrno_verdict;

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
    /// How bad it is.
    derrno_severity -> u8 { |verdict| verdict.severity().number() }
    /// Who says so.
    derrno_origin -> u8 { |verdict| verdict.origin().number() }
    /// What is gone with the error.
    derrno_lost -> u8 { |verdict| verdict.lost().number() }
    /// Whether the code is not in the table.
    derrno_is_unlisted -> bool { Verdict::is_unlisted }
    /// Whether nothing failed.
    derrno_is_ok -> bool { Verdict::is_ok }
}

/// The situation of C's flags: those above the eighth bit are not known yet, and ignored.
fn situation(flags: u32) -> Situation {
    Situation::from_bits(flags as u8)
}

/// Whether the same request may be sent again, in a situation.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_may_retry(verdict: derrno_verdict, situation: u32) -> bool {
    Verdict::from_bits(verdict).may_retry(self::situation(situation))
}

/// Whether the whole transaction may be run again from its start, in a situation.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_may_redo(verdict: derrno_verdict, situation: u32) -> bool {
    Verdict::from_bits(verdict).may_redo(self::situation(situation))
}
