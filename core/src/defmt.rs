//! Formats codes, verdicts and records when the `defmt` feature is enabled. Their names are stored
//! only in the ELF file and use no flash.

use defmt::{Format, Formatter, Str, export, write};

use crate::code::Code;
use crate::domain::Domain;
use crate::doubt::{Doubt, Facts};
use crate::generated::defmt::{FIRST_ROWS, WITH_CONTEXT, WITH_FACT, WITH_ROW, variants};
use crate::kind::Kind;
use crate::log::{Firmware, Record};
use crate::status::Status;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect, Lost, Origin, Severity};

/// Logs through defmt at the level that matches a verdict's severity: `error!` for fatal and error,
/// `warn!` for warning, and `info!` for info. The calling crate must depend on `defmt`.
///
/// ```ignore
/// let verdict = derrno::codes::zookeeper::classify(rc);
/// derrno::log_by_severity!(verdict, "create failed: {} ({})", rc, verdict);
/// ```
#[macro_export]
#[cfg_attr(docsrs, doc(cfg(feature = "defmt")))]
macro_rules! log_by_severity {
    ($verdict:expr, $($format:tt)+) => {
        match $crate::Verdict::severity($verdict) {
            $crate::Severity::FATAL | $crate::Severity::ERROR => ::defmt::error!($($format)+),
            $crate::Severity::WARNING => ::defmt::warn!($($format)+),
            $crate::Severity::INFO => ::defmt::info!($($format)+),
        }
    };
}

macro_rules! interned {
    ($($type:ident)*) => {
        $(impl Format for $type {
            fn format(&self, f: Formatter<'_>) {
                write!(f, "{=istr}", self.interned());
            }
        })*
    };
}

interned! { Kind Advice Effect Severity Origin Lost }

impl Format for Verdict {
    fn format(&self, f: Formatter<'_>) {
        let (kind, advice, effect) = (self.kind(), self.advice(), self.effect());
        write!(
            f,
            "{=istr} (advice: {=istr}, effect: {=istr}",
            kind.interned(),
            advice.interned(),
            effect.interned(),
        );
        self.doubt()
            .for_each_interned(|reason| write!(f, ", doubt: {=istr}", reason));
        write!(
            f,
            ", severity: {=istr}, origin: {=istr}, lost: {=istr}",
            self.severity().interned(),
            self.origin().interned(),
            self.lost().interned(),
        );
        if self.is_unlisted() {
            write!(f, ", unlisted");
        }
        write!(f, ")");
    }
}

macro_rules! flags {
    ($($type:ident)*) => {
        $(/// Prints each flag's name after a `+`.
        impl Format for $type {
            fn format(&self, f: Formatter<'_>) {
                self.for_each_interned(|name| write!(f, "+{=istr}", name));
            }
        })*
    };
}

flags! { Facts Doubt }

impl Format for Code {
    fn format(&self, f: Formatter<'_>) {
        write!(f, "{}", Status::from_code(*self));
    }
}

impl Format for Domain {
    fn format(&self, f: Formatter<'_>) {
        match self.interned() {
            Some(name) => write!(f, "{}", name),
            None if *self == Domain::NONE => write!(f, "unknown"),
            None => write!(f, "{=u8:#06x}", self.number()),
        }
    }
}

/// Prints a status as `Display` does: `errno:110 ETIMEDOUT`. With a context or facts, the numbers
/// come first: `errno:110@1+not_sent (errno:110 ETIMEDOUT)`. Unlisted codes, custom codes and codes
/// from disabled systems are printed as numbers.
// This overrides the same two hidden methods as `#[derive(Format)]`. Doing so lets a code be sent
// as an enum discriminant computed at run time, whereas `write!` would need a match arm in flash
// for each code.
impl Format for Status {
    fn format(&self, f: Formatter<'_>) {
        write!(f, "{}", self);
    }

    #[inline]
    fn _format_tag() -> Str {
        variants()
    }

    fn _format_data(&self) {
        if self.details() != 0 {
            return write_with_details(*self);
        }
        match row_variant(*self) {
            Some(variant) => export::u16(&variant),
            None => write_numbers(*self),
        }
    }
}

#[inline(always)]
fn row_variant(code: Status) -> Option<u16> {
    let (domain, row) = code.locate()?;
    Some(
        FIRST_ROWS
            .get(usize::from(domain.number()))?
            .wrapping_add(row),
    )
}

/// Writes the domain and the native code.
#[inline(never)]
fn write_numbers(code: Status) {
    // The first variants are the domains, by number.
    let [a, b, c, d] = code.native().to_le_bytes();
    export::write(&[code.table_domain().number(), 0, a, b, c, d]);
}

#[inline(never)]
fn write_with_details(status: Status) {
    let (row, facts) = (row_variant(status), status.facts());
    let has_context = status.context_byte() != 0;
    // Each variant takes a nested status, so the outermost is written first.
    let nest = |variant: u16| {
        export::u16(&variant);
        export::istr(&variants());
    };
    if row.is_some() {
        nest(WITH_ROW);
    }
    for bit in (0..Facts::ALL.len() as u16).rev() {
        if facts.bits() >> bit & 1 != 0 {
            nest(WITH_FACT + bit);
        }
    }
    if has_context {
        nest(WITH_CONTEXT);
    }
    write_numbers(status);
    if has_context {
        export::u16(&status.context_number());
    }
    if let Some(row) = row {
        export::istr(&variants());
        export::u16(&row);
    }
}

/// Prints, for example, `errno:110 ETIMEDOUT [3] at 1.234 in boot 2, 5 times until 9.000 in boot
/// 2`. Parts that are absent from the record are left out.
///
/// This is only a summary, from which `derrno decode` cannot recover a crash's location, message or
/// callers. To send a record through defmt, print the result of [`Record::encode_text`].
impl Format for Record {
    fn format(&self, f: Formatter<'_>) {
        write!(f, "{}", self.status);
        for (i, value) in self.args.values().enumerate() {
            match i {
                0 => write!(f, " [{=i64}", value),
                _ => write!(f, ", {=i64}", value),
            }
            if self.varied >> i & 1 != 0 {
                write!(f, " (varied)");
            }
        }
        if !self.args.is_empty() {
            write!(f, "]");
        }
        write!(f, " at {=u32:ms}", self.time);
        if self.is_numbered() {
            write!(f, " in boot {=u16}", self.boot);
        }
        if self.count > 1 {
            write!(
                f,
                ", {=u32} times until {=u32:ms} in boot {=u16}",
                self.count, self.last_time, self.last_boot
            );
        }
        if self.site != 0 {
            write!(f, ", from {=u32:#010x}", self.site);
        }
        let Firmware { version, image } = self.firmware;
        if version | image != 0 {
            // The image ID is printed like the start of the build ID.
            write!(
                f,
                ", version {=u32}, image {=u32:08x}",
                version,
                image.swap_bytes()
            );
        }
        if self.dropped != 0 {
            write!(f, ", after {=u32} dropped events", self.dropped);
        }
    }
}
