//! Looks up a single column of a domain's table by domain number.
//!
//! The linker keeps whatever a reachable static points to, and a [`Table`](crate::Table) points to
//! every column. Each function here refers to a single column, so a program links only the columns
//! that it reads. The functions are always inlined, so a caller that passes a constant domain links
//! only that domain's column.
//!
//! Each function returns `None` for a domain that is unknown, custom, or disabled by its Cargo
//! feature.

use crate::domain::{Domain, domains};
use crate::table::parts::{Attributes, NameIndex, RowIndex, Rules, Strings, Table};

macro_rules! columns {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        columns!(@each [$($number $module $feature)*]
            rows ROW_INDEX RowIndex,
            names NAMES Strings,
            messages MESSAGES Strings,
            attributes ATTRIBUTES [Attributes],
            name_index NAME_INDEX NameIndex,
            rules RULES Rules,
            table TABLE Table,
        );
    };
    (@each $domains:tt $($function:ident $item:ident $type:ty,)*) => {
        $(columns!(@one $function $item $type, $domains);)*
    };
    (@one $function:ident $item:ident $type:ty, [$($number:literal $module:ident $feature:literal)*]) => {
        #[inline(always)]
        pub(super) const fn $function(domain: Domain) -> Option<&'static $type> {
            match domain.number() {
                $(#[cfg(feature = $feature)] $number => Some(&crate::generated::$module::$item),)*
                _ => None,
            }
        }
    };
}

domains! { columns }
