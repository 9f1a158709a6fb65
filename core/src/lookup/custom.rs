//! The program-wide registry of custom tables.

use core::fmt;
use std::sync::OnceLock;

use crate::domain::Domain;
use crate::table::Table;

/// The maximum number of tables that can be registered.
const CAPACITY: usize = 64;

/// Slots are filled in order and never change, so readers need no lock.
static ALL: [OnceLock<&Table>; CAPACITY] = [const { OnceLock::new() }; CAPACITY];

/// Returns the registered table for a domain.
#[cold]
pub(super) fn find(domain: Domain) -> Option<&'static Table> {
    Table::registered().find(|table| table.domain() == domain)
}

/// An error returned when registering a table fails.
///
/// See the [example for `Table::register`](Table::register).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RegisterError {
    /// The domain number is below 0x80. That range is reserved for built-in domains.
    Reserved,
    /// The name is invalid or belongs to a built-in domain. A name must start with a letter and
    /// contain only lower-case letters, digits and `_`.
    BadName,
    /// The domain number or name is already in use. The value is the name of the conflicting table.
    Taken(&'static str),
    /// The registry already holds 64 tables.
    Full,
}

impl fmt::Display for RegisterError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RegisterError::Reserved => f.write_str("domain numbers below 128 (0x80) are reserved for derrno"),
            RegisterError::BadName => f.write_str(
                "the name of a domain is lower-case letters, digits and `_`, starts with a letter, and differs from the built-in names",
            ),
            RegisterError::Taken(name) => {
                write!(f, "the number or the name is taken by the domain `{name}`; choose another")
            }
            RegisterError::Full => write!(f, "at most {CAPACITY} tables can be registered"),
        }
    }
}

impl core::error::Error for RegisterError {}

impl Table {
    /// Registers a custom table for the lifetime of the program.
    ///
    /// [`Status`](crate::Status) can then look up, print and parse the table's codes.
    /// [`Table::for_domain`] also finds the table.
    ///
    /// # Errors
    ///
    /// Fails if the domain number or name is invalid or already in use, or if the registry is full.
    /// Registering the same table again succeeds.
    ///
    /// ```
    /// # #[cfg(feature = "derive")] {
    /// use derrno::{Status, Kind};
    ///
    /// #[derive(derrno::ToStatus)]
    /// #[derrno(domain = 0x81, name = "pump")]
    /// enum PumpError {
    ///     #[derrno(kind = TIMEOUT)]
    ///     NoResponse = 7,
    /// }
    ///
    /// PumpError::table().register().unwrap();
    /// let code: Status = "pump:NoResponse".parse().unwrap();
    /// assert_eq!(code.to_string(), "pump:7 NoResponse");
    /// assert_eq!(code.verdict().kind(), Kind::TIMEOUT);
    /// # }
    /// ```
    pub fn register(&'static self) -> Result<(), RegisterError> {
        let (domain, name) = (self.domain(), self.name());
        if domain < Domain::FIRST_CUSTOM {
            return Err(RegisterError::Reserved);
        }
        let plain = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_';
        let starts = name.bytes().next().is_some_and(|b| b.is_ascii_lowercase());
        let is_builtin = Domain::listed(name).is_some() || name == super::UNKNOWN_DOMAIN;
        if !starts || !name.bytes().all(plain) || is_builtin {
            return Err(RegisterError::BadName);
        }
        for slot in &ALL {
            // If another thread fills the slot first, this thread moves on to the next slot.
            let other = slot.get_or_init(|| self);
            if core::ptr::eq(*other, self) {
                return Ok(());
            }
            if other.domain() == domain || other.name() == name {
                return Err(RegisterError::Taken(other.name()));
            }
        }
        Err(RegisterError::Full)
    }

    /// Returns the registered tables in registration order.
    #[doc(hidden)]
    pub fn registered() -> impl Iterator<Item = &'static Table> {
        ALL.iter().map_while(OnceLock::get).copied()
    }
}
