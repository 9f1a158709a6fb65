//! The identity of an error: a domain and a native number.

use crate::domain::Domain;

/// An error code, consisting of a domain and the number that the system itself uses.
///
/// Every code in derrno's tables has a constant in [`codes`](crate::codes). Use a code to test for
/// one particular error. To decide what to do about any error, use the verdict of its
/// [`Status`](crate::Status).
///
/// If a system identifies errors only by name, derrno assigns each name a stable number starting at
/// 1, and uses 0 for an unknown name. A code can hold any number, even one that is not in the
/// tables, so the original number is always preserved.
///
/// ```
/// use derrno::codes::zookeeper;
///
/// let status = zookeeper::from_client(-101, 0);
/// match status.code() {
///     zookeeper::NONODE => println!("create the parent first"),
///     zookeeper::NODEEXISTS => println!("someone else was faster"),
///     other => println!("{other}"),
/// }
/// assert!(status.is(zookeeper::NONODE));
/// assert_eq!(zookeeper::NONODE.native(), -101);
/// assert_eq!("zookeeper:NONODE".parse(), Ok(zookeeper::NONODE));
/// ```
///
/// A code lacks the context and the facts of the call, which can put a write in doubt. It therefore
/// has no verdict:
///
/// ```compile_fail,E0599
/// use derrno::ToStatus;
/// derrno::no_response().code().verdict();
/// ```
///
/// It cannot enter the retry loop:
///
/// ```compile_fail,E0277
/// use derrno::{Operation, no_response, retry};
/// retry(std::time::Duration::ZERO, Operation::SINGLE_WRITE, || Err::<(), _>(no_response().code()));
/// ```
///
/// And only [`Status::from_code`](crate::Status::from_code) turns it into a status, never `?`:
///
/// ```compile_fail,E0277
/// fn send() -> Result<(), derrno::Status> {
///     Err(derrno::no_response().code())?
/// }
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Code {
    domain: Domain,
    native: i32,
}

impl Code {
    /// Creates a code. The number need not be in the domain's table.
    #[must_use]
    pub const fn new(domain: Domain, native: i32) -> Code {
        Code { domain, native }
    }

    /// Returns the domain.
    #[must_use]
    pub const fn domain(self) -> Domain {
        self.domain
    }

    /// Returns the native number.
    #[must_use]
    pub const fn native(self) -> i32 {
        self.native
    }
}
