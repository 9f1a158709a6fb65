//! Exported versions of the verdict accessors, for programs that load the library at run time.
//!
//! derrno.h defines each of them as a `static inline` function of the same name
//! (ffi/templates/inline.h).

use derrno::{Status, Verdict};

use crate::code::{derrno_status, derrno_verdict};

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
    /// Whether a write may have been applied.
    derrno_in_doubt -> bool { Verdict::in_doubt }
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
pub extern "C" fn derrno_succeeded(code: derrno_status) -> bool {
    Status::from(code).is_ok()
}
