//! Formats codes, verdicts and records when the `defmt` feature is enabled. Their names are stored
//! only in the ELF file and use no flash.

use defmt::{Format, Formatter, Str, export, write};

use crate::code::Code;
use crate::domain::Domain;
use crate::generated::defmt::{
    CONTEXT, CONTEXT_AND_ROW, CUSTOM_DOMAINS, DOMAINS, FIRST_ROWS, OTHER_DOMAIN, variants,
};
use crate::kind::Kind;
use crate::log::Record;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect, Lost, Origin, Severity};

/// Logs through defmt at the level that matches a verdict's severity: `error!` for fatal and error,
/// `warn!` for warning, and `info!` for info. The calling crate must depend on `defmt`.
///
/// ```ignore
/// let verdict = derrno::zookeeper::classify(rc);
/// derrno::log_by_severity!(verdict, "create failed: {} ({})", rc, verdict);
/// ```
#[macro_export]
#[cfg_attr(docsrs, doc(cfg(feature = "defmt")))]
macro_rules! log_by_severity {
    ($verdict:expr, $($format:tt)+) => {
        match $crate::Verdict::severity($verdict) {
            $crate::Severity::FATAL | $crate::Severity::ERROR => ::defmt::error!($($format)+),
            $crate::Severity::WARNING => ::defmt::warn!($($format)+),
            _ => ::defmt::info!($($format)+),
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
        write!(
            f,
            "{=istr}, {=istr}, {=istr}, {=istr}, {=istr}, {=istr}",
            self.kind().interned(),
            self.advice().interned(),
            self.effect().interned(),
            self.severity().interned(),
            self.origin().interned(),
            self.lost().interned(),
        );
        if self.is_unlisted() {
            write!(f, ", unlisted");
        }
    }
}

impl Format for Domain {
    fn format(&self, f: Formatter<'_>) {
        match self.interned() {
            Some(name) => write!(f, "{}", name),
            None => write!(f, "{=u16:#06x}", self.number()),
        }
    }
}

/// Prints a code as `Display` does: `errno:110 ETIMEDOUT`. A code with a context is followed by the
/// code that it resolves to: `dqlite:5@1 (sqlite:5 SQLITE_BUSY)`. Unlisted codes, custom codes and
/// codes from disabled systems are printed as numbers.
// This overrides the same two hidden methods as `#[derive(Format)]`. Doing so lets a code be sent
// as an enum discriminant computed at run time, whereas `write!` would need a match arm in flash
// for each code.
impl Format for Code {
    fn format(&self, f: Formatter<'_>) {
        write!(f, "{}", self);
    }

    #[inline]
    fn _format_tag() -> Str {
        variants()
    }

    fn _format_data(&self) {
        if self.context() != 0 {
            return write_with_context(*self);
        }
        match row_variant(*self) {
            Some(variant) => export::u16(&variant),
            None => write_numbers(*self),
        }
    }
}

#[inline(always)]
fn row_variant(code: Code) -> Option<u16> {
    let (domain, row) = code.locate()?;
    Some(
        FIRST_ROWS
            .get(usize::from(domain.number()))?
            .wrapping_add(row),
    )
}

/// Writes the domain and the native code.
#[inline(never)]
fn write_numbers(code: Code) {
    let number = code.domain().number();
    let variant = match number.wrapping_sub(Domain::FIRST_CUSTOM.number()) {
        _ if number < DOMAINS => number,
        custom @ ..CUSTOM_DOMAINS => DOMAINS + custom,
        _ => {
            export::u16(&OTHER_DOMAIN);
            number
        }
    };
    let ([low, high], [a, b, c, d]) = (variant.to_le_bytes(), code.native().to_le_bytes());
    export::write(&[low, high, a, b, c, d]);
}

#[inline(never)]
fn write_with_context(code: Code) {
    let row = row_variant(code);
    export::u16(if row.is_some() {
        &CONTEXT_AND_ROW
    } else {
        &CONTEXT
    });
    export::istr(&variants());
    write_numbers(code);
    export::u16(&code.context());
    if let Some(row) = row {
        export::istr(&variants());
        export::u16(&row);
    }
}

/// Prints, for example, `errno:110 ETIMEDOUT [3] at 1.234 in boot 2, 5 times until 9.000 in boot
/// 2`. Parts that are absent from the record are left out.
impl Format for Record {
    fn format(&self, f: Formatter<'_>) {
        write!(f, "{}", self.code);
        if !self.args.is_empty() {
            write!(f, " {=[?]}", &*self.args);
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
        if self.dropped != 0 {
            write!(f, ", after {=u32} dropped events", self.dropped);
        }
    }
}
