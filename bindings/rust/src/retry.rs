//! The retry loop on tokio.

use derrno::retry::{AsyncVerifier, Attempt, Retry, RetryError};

use crate::Error;

/// Runs a [`Retry`] on tokio, with a body whose error converts to an [`Error`].
pub trait RetryExt<V> {
    /// Calls `send` until it succeeds, or a retry is pointless, unsafe or too late.
    ///
    /// ```
    /// use std::time::Duration;
    /// use derrno_clients::{Operation, Retry, RetryExt};
    ///
    /// async fn port(zk: &zookeeper_client::Client) -> anyhow::Result<u16> {
    ///     let read = |_| async {
    ///         let (data, _stat) = zk.get_data("/app/port").await?;
    ///         anyhow::Ok(String::from_utf8(data)?.parse()?)
    ///     };
    ///     Ok(Retry::new(Duration::from_secs(30), Operation::READ).call(read).await?)
    /// }
    /// ```
    ///
    /// A write succeeds only once it is acknowledged, so the body must not return a future. This
    /// body lacks the second `await` of a JetStream publish, and is rejected with "type annotations
    /// needed":
    ///
    /// ```compile_fail,E0283
    /// # use std::time::Duration;
    /// # use derrno_clients::{Operation, Retry, RetryExt};
    /// async fn publish(js: &async_nats::jetstream::Context) {
    ///     let retry = Retry::new(Duration::from_secs(30), Operation::SINGLE_WRITE);
    ///     let _ = retry.call(|_| js.publish("orders", "tea".into())).await;
    /// }
    /// ```
    ///
    /// # Cancel safety
    /// Dropping the future discards the outcome, so treat the request as in doubt.
    ///
    /// # Errors
    /// Returns a [`RetryError`]. Unless that is in doubt, the request was not applied, provided
    /// that the [`Operation`](derrno::Operation) describes the whole of `send`.
    fn call<T, E, F, IsFuture>(
        self,
        send: impl FnMut(Attempt) -> F,
    ) -> impl Future<Output = Result<T, RetryError<Error>>>
    where
        T: MustBeAwaitedInsideTheRetryLoop<IsFuture>,
        E: Into<Error>,
        F: Future<Output = Result<T, E>>,
        V: AsyncVerifier<T, Error>;
}

impl<V> RetryExt<V> for Retry<'_, V> {
    fn call<T, E, F, IsFuture>(
        self,
        mut send: impl FnMut(Attempt) -> F,
    ) -> impl Future<Output = Result<T, RetryError<Error>>>
    where
        T: MustBeAwaitedInsideTheRetryLoop<IsFuture>,
        E: Into<Error>,
        F: Future<Output = Result<T, E>>,
        V: AsyncVerifier<T, Error>,
    {
        self.run_async(tokio::time::sleep, move |attempt| converted(send(attempt)))
    }
}

mod future_check {
    /// Rust cannot require that a type is not a future. A future matches both implementations, so
    /// the compiler cannot choose one, and its error shows this name.
    pub trait MustBeAwaitedInsideTheRetryLoop<IsFuture> {}

    pub enum No {}
    pub enum Yes {}

    impl<T> MustBeAwaitedInsideTheRetryLoop<No> for T {}
    impl<T: IntoFuture> MustBeAwaitedInsideTheRetryLoop<Yes> for T {}
}
use future_check::MustBeAwaitedInsideTheRetryLoop;

async fn converted<T, E: Into<Error>>(
    call: impl Future<Output = Result<T, E>>,
) -> Result<T, Error> {
    call.await.map_err(Into::into)
}
