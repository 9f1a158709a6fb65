//! Which number space a code belongs to: the number, name and system of a domain. Knows no table.

/// A number space or name space of one system, or one of yours (0x8000 and up).
///
/// A number with names, because a record from another device may name a domain this build does not
/// know; its number is kept.
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[repr(transparent)]
pub struct Domain(u16);

#[rustfmt::skip]
#[path = "generated/domains.rs"]
mod list;

pub(crate) use list::domains;

macro_rules! identities {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        impl Domain {
            $($(#[$doc])* pub const $ident: Domain = Domain($number);)*

            /// Every domain derrno knows, whatever features are on; by number.
            pub const ALL: &'static [Domain] = &[$(Domain::$ident),*];

            /// The one with the highest number.
            pub const LAST: Domain = Domain::ALL[Domain::ALL.len() - 1];

            /// The domain's name, such as `"zookeeper"`; `""` for a number derrno does not know, and for one of yours:
            /// its `Display` has that, once its table is registered.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self.0 {
                    $($number => stringify!($module),)*
                    _ => "",
                }
            }

            /// The name with a NUL after it, for C.
            #[must_use]
            pub const fn name_with_nul(self) -> &'static str {
                match self.0 {
                    $($number => concat!(stringify!($module), "\0"),)*
                    _ => "\0",
                }
            }

            /// The domain of derrno's with this name.
            pub(crate) fn listed(name: &str) -> Option<Domain> {
                match name {
                    $(stringify!($module) => Some(Domain::$ident),)*
                    _ => None,
                }
            }

            /// The system the domain belongs to, which is also its cargo feature, such as
            /// `"dqlite"` for SQLite's codes; `""` for a number derrno does not know.
            #[must_use]
            pub const fn system(self) -> &'static str {
                match self.0 {
                    $($number => $feature,)*
                    _ => "",
                }
            }

            /// Whether the domain's native codes are names, which derrno numbers.
            #[must_use]
            pub const fn has_names(self) -> bool {
                match self.0 {
                    $($number => identities!(@$space names),)*
                    _ => false,
                }
            }

            /// Whether the domain's native codes are five characters, digits and capital letters, and its numbers
            /// hold six bits of each: `sqlstate:40001` is number 16777220.
            #[must_use]
            pub const fn has_characters(self) -> bool {
                match self.0 {
                    $($number => identities!(@$space characters),)*
                    _ => false,
                }
            }
        }

        /// The names of the domains, which stay on the host.
        #[cfg(feature = "defmt")]
        #[derive(Clone, Copy, defmt::Format)]
        #[allow(non_camel_case_types)]
        pub(crate) enum Interned { $($module),* }

        #[cfg(feature = "defmt")]
        impl Domain {
            pub(crate) fn interned(self) -> Option<Interned> {
                match self.0 {
                    $($number => Some(Interned::$module),)*
                    _ => None,
                }
            }
        }
    };
    (@names names) => { true };
    (@characters characters) => { true };
    (@$space:ident $asked:ident) => { false };
}

domains! { identities }

// Tables are found by number; one may be kept for a system that is still to come.
const _: () = {
    let mut i = 1;
    while i < Domain::ALL.len() {
        assert!(
            Domain::ALL[i - 1].0 < Domain::ALL[i].0,
            "core/src/domain.rs: the numbers of the domains rise"
        );
        i += 1;
    }
};

impl Domain {
    /// The first number that is yours.
    pub const FIRST_CUSTOM: Domain = Domain(0x8000);

    /// The domain with this number, known to this build or not.
    #[must_use]
    pub const fn new(number: u16) -> Domain {
        Domain(number)
    }

    /// The number, which is on the wire and never changes.
    #[must_use]
    pub const fn number(self) -> u16 {
        self.0
    }
}
