//! Domain numbers, names and systems. This module does not depend on the tables.

/// A set of error codes that share a numbering scheme. A domain either belongs to one built-in
/// system or is a custom domain. Custom domains have the numbers from 0x80 to 0xff.
///
/// This is not an `enum`, because a record from another device may have a domain that is unknown to
/// this build.
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[repr(transparent)]
pub struct Domain(u8);

#[rustfmt::skip]
#[path = "generated/domains.rs"]
mod list;

pub(crate) use list::domains;

macro_rules! identities {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        impl Domain {
            $($(#[$doc])* pub const $ident: Domain = Domain($number);)*

            /// Every built-in domain, sorted by number, regardless of which features are enabled.
            pub const ALL: &'static [Domain] = &[$(Domain::$ident),*];

            /// The built-in domain with the highest number.
            #[doc(hidden)]
            pub const LAST: Domain = Domain::ALL[Domain::ALL.len() - 1];

            /// Returns the name, such as `"zookeeper"`, or `""` for an unknown or custom domain.
            /// `Display` also prints the name of a registered custom domain.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self.0 {
                    $($number => stringify!($module),)*
                    _ => "",
                }
            }

            /// Returns the name with a NUL terminator, for C.
            #[doc(hidden)]
            #[must_use]
            pub const fn name_with_nul(self) -> &'static str {
                match self.0 {
                    $($number => concat!(stringify!($module), "\0"),)*
                    _ => "\0",
                }
            }

            /// Returns the built-in domain with this name.
            pub(crate) fn listed(name: &str) -> Option<Domain> {
                match name {
                    $(stringify!($module) => Some(Domain::$ident),)*
                    _ => None,
                }
            }

            /// Returns the system that the domain belongs to, which is also the name of its Cargo
            /// feature: `"dqlite"` for SQLite's codes, for example. Returns `""` for an unknown or
            /// custom domain.
            #[must_use]
            pub const fn system(self) -> &'static str {
                match self.0 {
                    $($number => $feature,)*
                    _ => "",
                }
            }

            /// Returns whether the system identifies its errors by name, in which case the native
            /// numbers are assigned by derrno.
            #[doc(hidden)]
            #[must_use]
            pub const fn has_symbolic_codes(self) -> bool {
                match self.0 {
                    $($number => identities!(@$space names),)*
                    _ => false,
                }
            }

            /// Returns whether the domain's codes are five-character SQLSTATEs packed into a
            /// number. For example, the native number for `sqlstate:40001` is 16777220.
            #[doc(hidden)]
            #[must_use]
            pub const fn is_sqlstate(self) -> bool {
                match self.0 {
                    $($number => identities!(@$space characters),)*
                    _ => false,
                }
            }
        }

        /// The domain names as a defmt enum, so that the strings are stored on the host and not in
        /// flash.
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

// The list must be sorted. It may have gaps.
const _: () = {
    let mut i = 1;
    while i < Domain::ALL.len() {
        assert!(
            Domain::ALL[i - 1].0 < Domain::ALL[i].0,
            "core/src/domain.rs: the domains must be sorted by number"
        );
        i += 1;
    }
};

impl Domain {
    /// The domain of a number that cannot be interpreted. All its codes are unlisted, and it is
    /// printed as `unknown`.
    pub const NONE: Domain = Domain(0);

    /// The first domain number that is reserved for custom codes.
    pub const FIRST_CUSTOM: Domain = Domain(0x80);

    /// Returns the domain with this number, even if it is unknown to this build.
    #[must_use]
    pub const fn new(number: u8) -> Domain {
        Domain(number)
    }

    /// Returns the number, which is part of the wire format and never changes.
    #[must_use]
    pub const fn number(self) -> u8 {
        self.0
    }
}
