//! The methods of [`Code`] and [`Domain`] that read the tables.

mod any;
mod columns;
#[cfg(feature = "custom")]
mod custom;
pub mod patterns;
mod text;

pub use any::classify;
#[cfg(feature = "custom")]
pub use custom::RegisterError;

use crate::code::Code;
use crate::domain::Domain;
use crate::projection::Errno;
use crate::table::generated::{Attributes, Strings};
use crate::table::{Row, Table};
use crate::verdict::Verdict;

/// An error that has a [`Code`]. The logger and the retry loop accept any such error.
///
/// With the `derive` feature, this trait can be derived for an error enum.
pub trait ToCode {
    /// Returns the code of the error.
    fn code(&self) -> Code;

    /// Returns the verdict for the error.
    ///
    /// Prefer this to `code().verdict()`. An implementation can override it to link only its own
    /// domain, and to classify custom codes without registering their table.
    fn verdict(&self) -> Verdict {
        Code::verdict(self.code())
    }
}

impl ToCode for Code {
    fn code(&self) -> Code {
        *self
    }
}

impl<T: ToCode + ?Sized> ToCode for &T {
    fn code(&self) -> Code {
        T::code(self)
    }

    fn verdict(&self) -> Verdict {
        T::verdict(self)
    }
}

/// Returns the registered table for a custom domain. Always returns `None` without the `custom`
/// feature.
#[inline(always)]
fn registered(domain: Domain) -> Option<&'static Table> {
    #[cfg(feature = "custom")]
    if domain >= Domain::FIRST_CUSTOM {
        return custom::find(domain);
    }
    let _ = domain;
    None
}

impl Domain {
    /// Returns the built-in or registered domain with this name.
    #[must_use]
    pub fn by_name(name: &str) -> Option<Domain> {
        #[cfg(feature = "custom")]
        if let Some(table) = Table::registered().find(|table| table.name() == name) {
            return Some(table.domain());
        }
        Domain::listed(name)
    }

    /// Returns the name of a built-in or registered domain, or `""` for any other domain.
    #[inline]
    fn any_name(self) -> &'static str {
        registered(self).map_or(self.name(), Table::name)
    }

    /// Returns the code with exactly this name or alias, or `None` if the name or the domain is
    /// unknown. The name need not be UTF-8.
    ///
    /// ```
    /// use derrno::Domain;
    /// let code = Domain::ZOOKEEPER.by_code_name("NONODE").unwrap();
    /// assert_eq!(code.native(), -101);
    /// assert_eq!(Domain::ZOOKEEPER.by_code_name("ZNONODE"), Some(code)); // the C spelling
    /// ```
    #[inline]
    #[must_use]
    pub fn by_code_name(self, name: impl AsRef<[u8]>) -> Option<Code> {
        let name = name.as_ref();
        let Some(index) = columns::name_index(self) else {
            return Some(registered(self)?.by_name(name)?.code());
        };
        let (_, row) = index.find(name)?;
        Some(Code::new(self, row.native).in_context(row.context))
    }
}

impl Table {
    /// Returns the table for a built-in or registered domain, or `None` if the domain is unknown or
    /// its Cargo feature is disabled. This links every column of every enabled domain.
    #[must_use]
    pub fn for_domain(domain: Domain) -> Option<&'static Table> {
        registered(domain).or(domain.table())
    }
}

/// Each method links only the columns that it reads: [`verdict`](Code::verdict) links no names, and
/// [`name`](Code::name) links no messages. [`row`](Code::row) and the methods for exception classes
/// link everything.
impl Code {
    /// Returns the code whose row describes this code. The result is the code itself, except for a
    /// dqlite failure that carries a SQLite or raft code.
    #[inline]
    #[must_use]
    pub fn resolve(self) -> Code {
        #[cfg(feature = "dqlite")]
        if self.domain() == Domain::DQLITE {
            return crate::generated::dqlite::resolve(self.native(), self.context());
        }
        self
    }

    /// Returns the domain and the index of the code's row in the built-in tables.
    #[inline(always)]
    pub(crate) fn locate(self) -> Option<(Domain, u16)> {
        #[cfg(all(target_pointer_width = "64", feature = "all"))]
        if self.context() == 0 {
            return Some((self.domain(), any::row(self.domain(), self.native())?));
        }
        let code = self.resolve();
        Some((
            code.domain(),
            columns::rows(code.domain())?.find(code.native(), code.context())?,
        ))
    }

    /// Returns the code's row in a registered custom table.
    #[inline(always)]
    fn custom_row(self) -> Option<Row> {
        registered(self.domain())?.row_in(self.native(), self.context())
    }

    /// Returns the code's string from one column of the built-in tables, with its NUL terminator.
    #[inline(always)]
    fn c_string(self, column: impl Fn(Domain) -> Option<&'static Strings>) -> Option<&'static str> {
        let (domain, row) = self.locate()?;
        Some(column(domain)?.with_nul(row.into()))
    }

    #[inline(always)]
    fn attributes(self) -> Option<Attributes> {
        match self.locate() {
            Some((domain, row)) => columns::attributes(domain)?.get(usize::from(row)).copied(),
            None => self.custom_row().map(|row| Attributes {
                errno: row.errno(),
                closes: row.closes(),
            }),
        }
    }

    /// Returns the code's row: the variant for its context if there is one, and otherwise the base
    /// row. Returns `None` for an unlisted code, an unknown domain, or a custom domain that is not
    /// registered.
    #[must_use]
    pub fn row(self) -> Option<Row> {
        match self.locate() {
            Some((domain, row)) => Some(domain.table()?.row_at(row)),
            None => self.custom_row(),
        }
    }

    /// Returns the verdict for the code in its context, in constant time. An unlisted code gets the
    /// fallback verdict for its domain and context.
    #[inline]
    #[must_use]
    pub fn verdict(self) -> Verdict {
        match (registered(self.domain()), self.context()) {
            (Some(table), context) => table.verdict_in(self.native(), context),
            (None, 0) => classify(self.domain(), self.native()),
            (None, _) => self.verdict_in_context(),
        }
    }

    fn verdict_in_context(self) -> Verdict {
        let code = self.resolve();
        let (domain, native, context) = (code.domain(), code.native(), code.context());
        if let Some((_, verdict)) =
            columns::variants(domain).and_then(|all| all.find(native, context))
        {
            return verdict;
        }
        let base = classify(domain, native);
        if base.is_unlisted() {
            columns::unlisted_in(domain, context).unwrap_or(base)
        } else {
            base
        }
    }

    /// Returns the code's name in the upstream system, or `None` if the code is unlisted.
    #[inline]
    #[must_use]
    pub fn name(self) -> Option<&'static str> {
        match self.locate() {
            Some((domain, row)) => columns::names(domain)?.get(row.into()),
            None => self.custom_row().map(|row| row.name()),
        }
    }

    /// Returns a one-sentence message that describes what happened and what to do, or `None` if the
    /// code is unlisted.
    #[inline]
    #[must_use]
    pub fn message(self) -> Option<&'static str> {
        match self.locate() {
            Some((domain, row)) => columns::messages(domain)?.get(row.into()),
            None => self.custom_row().map(|row| row.message()),
        }
    }

    /// Returns the name of a built-in code with a NUL terminator, for C.
    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn name_with_nul(self) -> Option<&'static str> {
        self.c_string(columns::names)
    }

    /// Returns the message of a built-in code with a NUL terminator, for C.
    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn message_with_nul(self) -> Option<&'static str> {
        self.c_string(columns::messages)
    }

    /// Returns the closest errno. For an unlisted code, the errno is derived from the kind of its
    /// verdict.
    #[inline]
    #[must_use]
    pub fn errno(self) -> Errno {
        self.attributes().map_or_else(
            || self.verdict().kind().errno(),
            |attributes| attributes.errno,
        )
    }

    /// Returns whether the peer closes the connection after this error. Returns `false` for an
    /// unlisted code.
    #[inline]
    #[must_use]
    pub fn closes(self) -> bool {
        self.attributes()
            .is_some_and(|attributes| attributes.closes)
    }

    /// Returns the parent of an exception class.
    #[must_use]
    pub fn parent(self) -> Option<Code> {
        Some(self.row()?.parent()?.code())
    }

    /// Returns the exception class that the system's client raises for this code.
    #[must_use]
    pub fn raised_as(self) -> Option<Code> {
        Some(self.row()?.raised_as()?.code())
    }

    /// Returns whether this code is the class `ancestor` or a subclass of it, or is raised as such
    /// a class. Returns `false` if either code is unlisted.
    ///
    /// ```
    /// use derrno::{Code, Domain};
    /// let expired = Domain::KAZOO.by_code_name("SessionExpiredError").unwrap();
    /// assert!(Code::new(Domain::ZOOKEEPER, -112).is_a(expired));
    /// assert!(Domain::KAZOO.by_code_name("ConnectionClosedError").unwrap().is_a(expired));
    /// ```
    #[must_use]
    pub fn is_a(self, ancestor: Code) -> bool {
        match (self.row(), ancestor.row()) {
            (Some(row), Some(ancestor)) => row.is_a(&ancestor),
            _ => false,
        }
    }
}
