//! Classifies a code together with its context.
//!
//! The result is the variant for the context if there is one, and otherwise the base row. An
//! unlisted number can have a fallback verdict that depends on the context.
//!
//! Callers inline these functions, so that the compiler can use what it knows about the domain.
//! After an adapter, the domain is a constant or one of a few. A 64-bit target uses that for speed,
//! and firmware uses it to link only those domains' tables.

use crate::domain::{Domain, domains};
use crate::status::{Status, context_number};
use crate::table::parts::Variants;
use crate::verdict::Verdict;

/// Returns the verdict of a status in a built-in domain, without applying its facts.
#[inline(always)]
pub(super) fn builtin_verdict(status: Status) -> Verdict {
    #[cfg(target_pointer_width = "64")]
    return in_any_domain(status);
    #[cfg(not(target_pointer_width = "64"))]
    in_two_steps(status)
}

/// Looks up the number and then the context. If the compiler can see that a status has no context,
/// it drops the second step, and the program links no variants.
#[cfg(any(test, not(target_pointer_width = "64")))]
#[inline(always)]
fn in_two_steps(status: Status) -> Verdict {
    let (by_number, by_context) = functions_for(status.table_domain());
    let base = by_number(status.native());
    match status.context_byte() {
        0 => base,
        _ => by_context(status, base),
    }
}

#[cfg(any(test, target_pointer_width = "64"))]
#[inline(always)]
fn in_any_domain(status: Status) -> Verdict {
    use crate::status::FIRST_HTTP_BYTE;
    let (domain, native) = (status.table_domain(), status.native());
    let byte = status.context_byte();
    // Adapters attach an HTTP status to every error, but few numbers have a variant for one. The
    // filter is also correct for a domain in which these bytes are ordinary contexts.
    let may_be_http = byte >= FIRST_HTTP_BYTE;
    if byte != 0 && (!may_be_http || http_numbers(domain) & Variants::bit(native) != 0) {
        if let Some(verdict) = variants(domain).verdict(status) {
            return verdict;
        }
    }
    let base = super::classify(domain, native);
    if byte != 0 && base.is_unlisted() {
        unlisted_in(domain, byte).unwrap_or(base)
    } else {
        base
    }
}

macro_rules! contexts {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        #[inline]
        fn variants(domain: Domain) -> &'static Variants {
            match domain.number() {
                $(#[cfg(feature = $feature)] $number => &crate::generated::$module::VARIANTS,)*
                _ => &Variants::EMPTY,
            }
        }

        #[cfg(any(test, target_pointer_width = "64"))]
        #[inline]
        fn http_numbers(domain: Domain) -> u64 {
            match domain.number() {
                $(#[cfg(feature = $feature)] $number => const { crate::generated::$module::VARIANTS.http_numbers() },)*
                _ => 0,
            }
        }

        /// Returns the verdict for a domain's unlisted numbers, if the context defines one.
        #[inline(always)]
        fn unlisted_in(domain: Domain, byte: u8) -> Option<Verdict> {
            match (domain.number(), context_number(domain, byte)) {
                $(#[cfg(feature = $feature)] ($number, context) => crate::generated::$module::unlisted_in(context),)*
                _ => None,
            }
        }

        /// Returns the two steps of a lookup, specialized for one domain.
        ///
        /// The `match` comes before any other branch, so the compiler can remove the arms that an
        /// adapter rules out. If the domain is unknown, it becomes a table and adds little code.
        #[cfg(any(test, not(target_pointer_width = "64")))]
        #[inline(always)]
        fn functions_for(domain: Domain) -> (fn(i32) -> Verdict, fn(Status, Verdict) -> Verdict) {
            match domain.number() {
                $(#[cfg(feature = $feature)] $number => (crate::generated::$module::lookup, by_context::<$number>),)*
                // `Status::OK` and `no_response()` have verdicts even without that table.
                #[cfg(not(feature = "errno"))]
                super::any::ERRNO => (super::any::without_errno, |_, base| base),
                _ => (|_| crate::table::UNKNOWN, |_, base| base),
            }
        }
    };
}

domains! { contexts }

#[cfg(any(test, not(target_pointer_width = "64")))]
#[allow(dead_code)] // unused if no system is enabled
#[inline]
fn by_context<const DOMAIN: u8>(status: Status, base: Verdict) -> Verdict {
    let domain = Domain::new(DOMAIN);
    let variant = match variants(domain).slots {
        [] => None,
        _ => variants(domain).verdict(status),
    };
    match variant {
        Some(verdict) => verdict,
        None if base.is_unlisted() => unlisted_in(domain, status.context_byte()).unwrap_or(base),
        None => base,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn firmware_and_hosts_find_the_row_of_every_status() {
        let tables = (0..=u8::MAX).filter_map(|number| Domain::new(number).table());
        for table in tables {
            for native in table.rows().map(|row| row.native()).chain([i32::MIN]) {
                for byte in 0..=u8::MAX {
                    let status = Status::from_parts(table.domain(), byte.into(), native);
                    let verdict = in_any_domain(status);
                    assert_eq!(in_two_steps(status), verdict, "{status}");
                    assert_eq!(
                        table.verdict_in(native, status.context_number()),
                        verdict,
                        "{status}"
                    );
                }
            }
        }
    }
}
