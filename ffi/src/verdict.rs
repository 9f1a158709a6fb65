//! Exported versions of the verdict accessors, for programs that load the library at run time.
//!
//! derrno.h defines each of them as a `static inline` function of the same name
//! (ffi/templates/inline.h).

use core::ffi::c_uint;

use derrno::{Status, Verdict};

use crate::code::{derrno_status, derrno_verdict};

macro_rules! accessors {
    ($word:ident as $of:ident: $($(#[$doc:meta])* $name:ident -> $type:ty { $read:expr })*) => { $(
        $(#[$doc])*
        #[unsafe(no_mangle)]
        pub extern "C" fn $name(word: $word) -> $type {
            let read: fn($of) -> $type = $read;
            read(word.into())
        }
    )* };
}

accessors! { derrno_verdict as Verdict:
    /// What happened.
    derrno_kind -> c_uint { |verdict| verdict.kind().number().into() }
    /// What the caller should do.
    derrno_advice -> c_uint { |verdict| verdict.advice().number().into() }
    /// Whether a mutating request was applied.
    derrno_effect -> c_uint { |verdict| verdict.effect().number().into() }
    /// Whether a write may have been applied.
    derrno_in_doubt -> bool { Verdict::in_doubt }
    /// Why a write is in doubt.
    derrno_doubt -> u8 { |verdict| verdict.doubt().bits() }
    /// How severe the error is.
    derrno_severity -> c_uint { |verdict| verdict.severity().number().into() }
    /// Which component reported the error.
    derrno_origin -> c_uint { |verdict| verdict.origin().number().into() }
    /// What the error invalidated.
    derrno_lost -> c_uint { |verdict| verdict.lost().number().into() }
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
