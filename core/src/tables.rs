//! Finds the table of a domain by its number.

use crate::domain::{Domain, domains};
use crate::table::Table;

macro_rules! tables {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        impl Domain {
            /// Returns the table for a built-in domain, or `None` if the domain is unknown or its
            /// Cargo feature is disabled. This links every column of every enabled domain.
            #[must_use]
            pub const fn table(self) -> Option<&'static Table> {
                match self.number() {
                    $(#[cfg(feature = $feature)] $number => Some(&crate::generated::$module::TABLE),)*
                    _ => None,
                }
            }
        }
    };
}

domains! { tables }
