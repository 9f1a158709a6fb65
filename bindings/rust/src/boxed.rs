//! Type-erased errors in a retry loop.

use std::error::Error;
use std::fmt;
use std::ops::Deref;

use derrno::{Status, ToStatus};

use crate::{ClientError, from_dyn};

/// An `anyhow::Error` or a `Box<dyn Error + Send + Sync>`, wrapped by [`boxed()`].
#[derive(Debug)]
pub struct Boxed<B> {
    /// The original error, which is also the [`source`](Error::source).
    pub error: B,
    status: Status,
}

/// Wraps an `anyhow::Error` or a `Box<dyn Error + Send + Sync>` for the retry loop.
///
/// Those types do not implement [`Error`], so `?` cannot convert a `RetryError` that contains one.
/// The wrapper implements both [`Error`] and [`ToStatus`]. Its status and the meaning of `E` are
/// the same as for [`from_dyn`].
///
/// ```
/// use async_nats::{RequestError, RequestErrorKind};
/// use derrno_clients::{boxed, from_error};
///
/// let error: async_nats::Error = RequestError::new(RequestErrorKind::TimedOut).into();
/// assert!(from_error(&boxed::<RequestError, _>(error)).is(derrno::codes::nats::TIMEOUT));
/// ```
pub fn boxed<E: ClientError, B: Deref<Target = dyn Error + Send + Sync>>(error: B) -> Boxed<B> {
    let status = from_dyn::<E>(&*error);
    Boxed { error, status }
}

impl<B> ToStatus for Boxed<B> {
    fn status(&self) -> Status {
        self.status
    }
}

impl<B> crate::sealed::Sealed for Boxed<B> {}

impl<B> ClientError for Boxed<B> {
    fn to_status(&self) -> Status {
        self.status
    }
}

impl<B> fmt::Display for Boxed<B> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the attempt returned an error")
    }
}

impl<B: Deref<Target = dyn Error + Send + Sync> + fmt::Debug> Error for Boxed<B> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        Some(&*self.error)
    }
}
