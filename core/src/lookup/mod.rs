//! The methods of [`Status`], [`Code`] and [`Domain`] that read the tables. They choose the domain
//! at run time, and leave the search within it to the structures in `table`.

mod any;
mod columns;
mod contexts;
#[cfg(feature = "custom")]
mod custom;
mod format;

pub use any::classify;
#[cfg(feature = "custom")]
pub use custom::RegisterError;

use core::time::Duration;

use crate::code::Code;
use crate::domain::Domain;
use crate::doubt::Facts;
use crate::log::Args;
use crate::projection::Errno;
use crate::retry::{Failure, milliseconds};
use crate::status::Status;
use crate::table::parts::{Attributes, Strings};
use crate::table::{Row, Table};
use crate::verdict::Verdict;

/// An error that has a [`Status`]. The logger and the retry loop accept any such error.
///
/// With the `derive` feature, this trait can be derived for an error enum. To wrap other errors,
/// derive it with a `#[derrno(transparent)]` variant for each.
///
/// **Do not wrap a derived error by hand.** A hand-written wrapper drops the logged fields, as a
/// [`Failure`] does, and `derrno decode` then prints any further arguments of `log!` under their
/// names. To wrap any other error, forward these three methods:
///
/// ```
/// # #[cfg(all(feature = "std", feature = "errno"))] {
/// use std::{io, time::Duration};
/// use derrno::{Operation, Status, ToStatus, Verdict};
/// # use derrno::codes::errno;
/// # let emfile = errno::Platform::CURRENT.number(errno::EMFILE).unwrap();
///
/// struct UploadError(io::Error);
///
/// impl ToStatus for UploadError {
///     fn status(&self) -> Status {
///         self.0.status()
///     }
///
///     fn verdict(&self) -> Verdict {
///         self.0.verdict()
///     }
///
///     fn retry_after(&self) -> Option<Duration> {
///         self.0.retry_after()
///     }
/// }
///
/// // The client could not open a socket, but it may have been reconnecting after a lost reply.
/// let error = UploadError(io::Error::from_raw_os_error(emfile));
/// assert!(error.verdict().in_doubt());
/// assert!(!error.verdict().may_retry(Operation::SINGLE_WRITE));
/// # }
/// ```
///
/// The trait is not dyn compatible; to hold errors of several types, use an enum with transparent
/// variants.
#[diagnostic::on_unimplemented(
    message = "`{Self}` does not have a derrno status",
    note = "for a `Code`, pass the `Status` that it came from, or use `Status::from_code`",
    note = "for a client library's error, use an adapter such as `derrno_clients::from_error`",
    note = "for an error type of your own, implement or derive `ToStatus`"
)]
pub trait ToStatus {
    /// The most words that `append_fields` adds. `log!` checks at compile time that they fit.
    #[doc(hidden)]
    const FIELD_WORDS: usize = 0;

    /// Appends the values that are logged with the code.
    #[doc(hidden)]
    #[inline]
    fn append_fields(&self, args: Args) -> Args {
        args
    }

    /// Returns the code together with its context and facts.
    ///
    /// **Do not pass the status up in place of the error.** It drops:
    ///
    /// - the fields of a derived error, except its instance. If you log the status with further
    ///   arguments, or as a field that other fields follow, `derrno decode` prints those under the
    ///   dropped fields' names;
    /// - the verdict of a custom code, including its severity. [`Status::verdict`] reports the code
    ///   as unlisted, unless its table is registered (`Table::register`, feature `custom`);
    /// - any doubt that the code does not have by itself, such as that of an `io::Error`;
    /// - the [requested delay](Self::retry_after).
    fn status(&self) -> Status;

    /// Returns the code of the error.
    fn code(&self) -> Code {
        Status::code(self.status())
    }

    /// Returns the verdict for the error.
    ///
    /// A wrapper must return the `verdict()` of the error that it wraps. `self.status().verdict()`
    /// is correct only if that error is a plain [`Status`], because it can have less doubt.
    ///
    /// That is why there is no default:
    ///
    /// ```compile_fail,E0046
    /// # use derrno::{Status, ToStatus};
    /// struct Wrapper<E>(E);
    ///
    /// impl<E: ToStatus> ToStatus for Wrapper<E> {
    ///     fn status(&self) -> Status {
    ///         self.0.status()
    ///     }
    /// }
    /// ```
    fn verdict(&self) -> Verdict;

    /// Returns how long the server asked the client to wait before the next attempt, if it did.
    /// `Duration::MAX` means that it asked not to retry.
    fn retry_after(&self) -> Option<Duration> {
        None
    }

    /// Describes the error to the retry loop.
    #[doc(hidden)]
    #[inline]
    fn to_failure(&self) -> Failure {
        let delay_ms = self.retry_after().map_or(0, milliseconds);
        Failure::with_verdict(self.status(), self.verdict()).retry_after(delay_ms)
    }
}

impl ToStatus for Status {
    fn status(&self) -> Status {
        *self
    }

    #[inline(always)]
    fn verdict(&self) -> Verdict {
        Status::verdict(*self)
    }
}

impl<T: ToStatus + ?Sized> ToStatus for &T {
    const FIELD_WORDS: usize = T::FIELD_WORDS;

    #[inline]
    fn append_fields(&self, args: Args) -> Args {
        T::append_fields(self, args)
    }

    fn code(&self) -> Code {
        T::code(self)
    }

    fn status(&self) -> Status {
        T::status(self)
    }

    #[inline(always)]
    fn verdict(&self) -> Verdict {
        T::verdict(self)
    }

    fn retry_after(&self) -> Option<Duration> {
        T::retry_after(self)
    }

    fn to_failure(&self) -> Failure {
        T::to_failure(self)
    }
}

/// How [`Domain::NONE`] is printed.
const UNKNOWN_DOMAIN: &str = "unknown";

/// Returns the registered table for a custom domain. Always returns `None` without the `custom`
/// feature.
#[inline]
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
    #[doc(hidden)]
    #[must_use]
    pub fn by_name(name: &str) -> Option<Domain> {
        #[cfg(feature = "custom")]
        if let Some(table) = Table::registered().find(|table| table.name() == name) {
            return Some(table.domain());
        }
        Domain::listed(name)
    }

    /// Returns the name that is printed for the domain, or `""` if it is printed as a number.
    #[inline]
    fn any_name(self) -> &'static str {
        match self {
            Domain::NONE => UNKNOWN_DOMAIN,
            _ => registered(self).map_or(self.name(), Table::name),
        }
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
    // Always inlined, so that a constant domain selects its index at compile time.
    #[inline(always)]
    #[must_use]
    pub fn by_code_name(self, name: impl AsRef<[u8]>) -> Option<Code> {
        if let Some(index) = columns::name_index(self) {
            let (_, row) = index.find(name.as_ref())?;
            let status = Status::new(self, row.native);
            return Some(status.with_context_number(row.context).code());
        }
        self.status_by_name(name).map(Status::code)
    }

    /// Like `by_code_name`, but keeps the context of a name that only a variant has.
    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn status_by_name(self, name: impl AsRef<[u8]>) -> Option<Status> {
        let name = name.as_ref();
        let Some(index) = columns::name_index(self) else {
            return Some(registered(self)?.by_name(name)?.status());
        };
        let (_, row) = index.find(name)?;
        let status = Status::new(self, row.native);
        Some(match row.context {
            0 => status,
            context => status.with_context_number(context),
        })
    }

    /// Returns the table of a built-in domain, even if a custom table is registered.
    #[doc(hidden)]
    #[must_use]
    pub fn table(self) -> Option<&'static Table> {
        columns::table(self)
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

impl Code {
    /// Returns the code's name in the upstream system, or `None` if the code is unlisted.
    #[must_use]
    pub fn name(self) -> Option<&'static str> {
        Status::from_code(self).name()
    }

    /// Returns a one-sentence message that describes the code, or `None` if the code is unlisted.
    /// [`Status::message`] can be more specific.
    #[must_use]
    pub fn message(self) -> Option<&'static str> {
        Status::from_code(self).message()
    }
}

/// Each method links only the columns that it reads: [`verdict`](Status::verdict) links no names,
/// and [`name`](Status::name) links no messages. [`row`](Status::row) and the methods for exception
/// classes link everything.
impl Status {
    /// Returns the domain and the index of the code's row in the built-in tables.
    #[inline(always)]
    pub(crate) fn locate(self) -> Option<(Domain, u16)> {
        #[cfg(all(target_pointer_width = "64", feature = "all"))]
        if self.context_byte() == 0 {
            return Some((
                self.table_domain(),
                any::row(self.table_domain(), self.native())?,
            ));
        }
        let rows = columns::rows(self.table_domain())?;
        Some((
            self.table_domain(),
            rows.find(self.native(), self.context_byte())?,
        ))
    }

    /// Returns the code's row in a registered custom table, whose contexts are stored unchanged.
    #[inline]
    fn custom_row(self) -> Option<Row> {
        registered(self.table_domain())?.row_in(self.native(), self.context_byte().into())
    }

    /// Returns the code's string from one column of the built-in tables, with its NUL terminator.
    #[inline]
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

    /// Returns the verdict for the code, its context and the facts. An unlisted code gets its
    /// domain's fallback verdict.
    ///
    /// This takes constant time for a built-in domain. For a custom domain, it searches the
    /// registered tables, and then the rows of that domain's table.
    // Always inlined, so that firmware links only the tables of the domains that a status can have.
    #[inline(always)]
    #[must_use]
    pub fn verdict(self) -> Verdict {
        let verdict = match registered(self.table_domain()) {
            Some(table) => table.verdict_in(self.native(), self.context_byte().into()),
            None => contexts::builtin_verdict(self),
        };
        // Most statuses have no facts, and firmware that states none does not link `given`.
        match self.facts() {
            Facts::NONE => verdict,
            facts => verdict.given(facts),
        }
    }

    /// Returns whether the call succeeded. An unlisted code is never a success.
    #[inline]
    #[must_use]
    pub fn is_ok(self) -> bool {
        self.verdict().is_ok()
    }

    /// Returns `Ok(())` if the call succeeded, and otherwise the status as an error, for use with
    /// `?` and the [retry loop](mod@crate::retry).
    ///
    /// # Errors
    ///
    /// Fails unless the status [is a success](Status::is_ok).
    ///
    /// ```
    /// use derrno::codes::zookeeper;
    /// assert!(zookeeper::from_client(0, 0).into_result().is_ok());
    /// assert_eq!(zookeeper::from_client(-101, 0).into_result().unwrap_err().native(), -101);
    /// ```
    #[inline]
    pub fn into_result(self) -> Result<(), Status> {
        if self.is_ok() { Ok(()) } else { Err(self) }
    }

    /// Refines the status using the server's error message, for a domain that has no adapter which
    /// takes the message. In a domain without error numbers, such as Redis, the message alone
    /// determines the code. The facts are kept.
    ///
    /// Only a message that begins with the server's own fixed wording for this code has any effect,
    /// so user data that the server quotes cannot. Case is ignored. The time does not depend on the
    /// number of wordings. Custom domains have no wordings.
    ///
    /// dqlite is the exception, because the number in its FAILURE response may be a column count.
    /// For a status in that domain without a context, the result is that of
    /// [`dqlite::from_failure`](crate::codes::dqlite::from_failure), except that a success with an
    /// empty message stays a success. Do not call this on the result of
    /// [`dqlite::from_node`](crate::codes::dqlite::from_node). Never put the number of a FAILURE in
    /// the `sqlite` domain, where five columns would be classified as `SQLITE_BUSY`.
    ///
    /// ```
    /// use derrno::{Status, codes::redis};
    /// let error = Status::new(redis::DOMAIN, 0);
    /// assert!(error.with_text("MOVED 3999 127.0.0.1:6381").is(redis::MOVED));
    /// assert_eq!(error.with_text("the user wrote: MOVED 3999 127.0.0.1:6381"), error);
    /// ```
    #[inline(always)]
    pub fn with_text(self, message: impl AsRef<[u8]>) -> Status {
        #[cfg(feature = "dqlite")]
        if self.table_domain() == Domain::DQLITE && self.context_byte() == 0 {
            use crate::generated::dqlite::{OK, from_failure};
            // Any other number may be a count even without a message: a column's name can be empty.
            if self.native() == OK.native() && message.as_ref().is_empty() {
                return self;
            }
            return from_failure(self.native(), message).with_facts(self.facts());
        }
        self.with_wording(message)
    }

    /// Like `with_text`, but applies only the domain's text rules.
    #[doc(hidden)]
    #[inline(always)]
    pub fn with_wording(self, message: impl AsRef<[u8]>) -> Status {
        match columns::rules(self.table_domain()) {
            Some(rules) => rules.refine(self, &message),
            None => self,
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
    /// code is unlisted. It describes the code, and not the outcome of a request.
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

    /// Returns the closest errno value, numbered as on Linux. For an unlisted code, it is derived
    /// from the kind of the verdict.
    ///
    /// The result is `EIO` if the write is applied or in doubt and the closest value would mean
    /// "not applied".
    #[must_use]
    pub fn to_errno(self) -> i32 {
        self.errno().number().into()
    }

    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn errno(self) -> Errno {
        let verdict = self.verdict();
        let closest = self
            .attributes()
            .map_or(verdict.kind().errno(), |attributes| attributes.errno);
        if verdict.may_have_written() {
            closest.with_doubt()
        } else {
            closest
        }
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
        Some(self.row()?.parent()?.status().code())
    }

    /// Returns the exception class that the system's client raises for this code.
    #[must_use]
    pub fn raised_as(self) -> Option<Code> {
        Some(self.row()?.raised_as()?.status().code())
    }

    /// Returns whether this code is the class `ancestor` or a subclass of it, or is raised as such
    /// a class. Returns `false` if either code is unlisted.
    ///
    /// ```
    /// use derrno::Status;
    /// use derrno::codes::{kazoo, zookeeper};
    /// let expired = kazoo::SESSION_EXPIRED_ERROR;
    /// assert!(Status::from_code(zookeeper::SESSIONEXPIRED).is_a(expired));
    /// assert!(Status::from_code(kazoo::CONNECTION_CLOSED_ERROR).is_a(expired));
    /// ```
    #[must_use]
    pub fn is_a(self, ancestor: Code) -> bool {
        match (self.row(), Status::from_code(ancestor).row()) {
            (Some(row), Some(ancestor)) => row.is_a(&ancestor),
            _ => false,
        }
    }
}
