//! Finds the table of a domain by its number.

use crate::domain::{Domain, domains};
use crate::table::Table;

macro_rules! tables {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        impl Domain {
            /// The table of the domain; `None` for a number derrno does not know, or whose cargo
            /// feature is off. Links the names and messages of every domain.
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
