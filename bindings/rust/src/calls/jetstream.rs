//! Publishes to JetStream exactly once.

use std::fmt;
use std::ops::Deref;
use std::pin::Pin;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant, SystemTime};

use async_nats::HeaderMap;
use async_nats::connection::State;
use async_nats::header::NATS_MESSAGE_ID;
use async_nats::jetstream::{Context, message::PublishMessage, publish::PublishAck};
use bytes::Bytes;
use derrno::codes::nats;
use derrno::retry::{Retry, RetryError, StopReason};
use derrno::{Facts, Operation, Status, ToStatus};

use super::{Settings, refuse};
use crate::{Error, RetryExt};

/// Publishes to JetStream exactly once. It is cheap to clone, and tasks can share it.
///
/// ```
/// # async fn example(client: async_nats::Client) -> anyhow::Result<()> {
/// let js = derrno_clients::JetStream::new(async_nats::jetstream::new(client));
/// let ack = js.publish("orders.new", "3 apples").await?;
/// # Ok(()) }
/// ```
#[derive(Clone, Debug)]
pub struct JetStream {
    context: Context,
    settings: Settings,
    dedup_window: Option<Duration>,
}

impl JetStream {
    /// Wraps a context, without sending anything.
    #[must_use]
    pub fn new(context: Context) -> JetStream {
        JetStream {
            context,
            settings: Settings::default(),
            dedup_window: None,
        }
    }

    setters!();

    /// States the shortest `duplicate_window` of the streams that this client publishes to.
    ///
    /// By default, a publish reads its stream's window before it resends a message in doubt. State
    /// it if the client lacks the permission to do that.
    #[must_use]
    pub fn dedup_window(mut self, window: Duration) -> Self {
        self.dedup_window = Some(window);
        self
    }

    /// Returns the context, for all other calls.
    #[must_use]
    pub fn context(&self) -> &Context {
        &self.context
    }

    /// Stores a message once, and returns the stream's acknowledgment. Every attempt carries the
    /// same message ID, so the stream drops a second copy.
    ///
    /// # Errors
    /// Unless the [`PublishError`] is in doubt, this call stored nothing. A subject that is empty,
    /// or has white space, an empty token or a wildcard, fails before anything is sent. Dropping
    /// the future leaves the message in doubt.
    ///
    /// # Limits
    /// - Use nats-server 2.15.3 or later. Older servers can remember the ID of a message that they
    ///   did not store.
    /// - After a restart, a server has forgotten the IDs of messages that were already removed, so
    ///   a publish to a work-queue or interest stream is not exactly-once.
    /// - No copy is sent in the second half of the window, or while the client is reconnecting. But
    ///   one that is held up until the window has passed, in a partition or in the client's queue,
    ///   is stored again. No setting of the client bounds that time, so make the window longer than
    ///   any partition.
    pub fn publish(&self, subject: impl Into<String>, data: impl Into<Bytes>) -> Publish<'_> {
        Publish {
            js: self,
            subject: subject.into(),
            data: data.into(),
            headers: None,
            id: None,
            first_sent: None,
        }
    }

    /// Reads the `duplicate_window` of the stream that stores `subject`.
    async fn read_window(&self, subject: &str, timeout: Duration) -> Result<Duration, Error> {
        let read = |_| async {
            let name = self.context.stream_by_subject(subject).await?;
            let stream = self.context.get_stream(name).await?;
            Ok::<_, Error>(stream.cached_info().config.duplicate_window)
        };
        let result = Retry::new(timeout, Operation::READ).call(read).await;
        result.map_err(|error| {
            let message = format!("cannot read the stream's duplicate window: {error}");
            Error::new(error.status.unwrap_or(crate::UNKNOWN), message)
        })
    }
}

/// A message that is published when you `await` it; see [`JetStream::publish`].
#[derive(Debug)]
#[must_use = "nothing is sent until you `await` it"]
pub struct Publish<'a> {
    js: &'a JetStream,
    subject: String,
    data: Bytes,
    headers: Option<HeaderMap>,
    id: Option<String>,
    /// Set if the publish is resumed.
    first_sent: Option<SystemTime>,
}

impl Publish<'_> {
    /// Sets the message ID, which is random by default. The stream stores one message for each ID
    /// within its window, whatever the subject and the data.
    ///
    /// An ID that is empty, or has a character other than `!` to `~`, fails before anything is
    /// sent, because the server could ignore or change it.
    pub fn id(mut self, id: impl Into<String>) -> Self {
        self.id = Some(id.into());
        self
    }

    /// Sets the headers. A `Nats-Msg-Id` among them is the default [ID](Self::id).
    pub fn headers(mut self, headers: HeaderMap) -> Self {
        self.headers = Some(headers);
        self
    }

    /// Repeats a publish that ended in doubt, with its ID. If half of the stream's window has
    /// passed since then, nothing is sent, and the message stays in doubt.
    pub fn resume(mut self, resume: Resume) -> Self {
        (self.id, self.first_sent) = (Some(resume.id), Some(resume.first_sent));
        self
    }

    async fn run(self) -> Result<PublishAck, PublishError> {
        let js = self.js;
        let in_headers = || Some(self.headers.as_ref()?.get(NATS_MESSAGE_ID)?.to_string());
        let id = self.id.or_else(in_headers).unwrap_or_else(|| {
            let inbox = js.context.client().new_inbox(); // it ends with a random token
            inbox.rsplit('.').next().unwrap_or(&inbox).to_owned()
        });
        if let Err(error) = check(&self.subject, &id) {
            let error = Box::new(refuse(error, self.first_sent.is_some()));
            let resume = self.first_sent.map(|first_sent| Resume { id, first_sent });
            return Err(PublishError { error, resume });
        }
        let message = PublishMessage::build().payload(self.data);
        let message = match self.headers {
            Some(headers) => message.headers(headers),
            None => message,
        };
        let call = Call {
            js,
            subject: self.subject,
            message: message.message_id(&id),
            started: Instant::now(),
            progress: Mutex::new(Progress {
                attempts: 0,
                last_status: None,
                last_sent: SystemTime::now(),
            }),
        };
        let (result, first_sent) = call.run(self.first_sent).await;
        result.map_err(|mut error| {
            error.attempts = call.progress().attempts;
            let resume = error.in_doubt().then_some(Resume { id, first_sent });
            let error = Box::new(error);
            PublishError { error, resume }
        })
    }
}

impl<'a> IntoFuture for Publish<'a> {
    type Output = Result<PublishAck, PublishError>;
    type IntoFuture = Pin<Box<dyn Future<Output = Self::Output> + Send + 'a>>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(self.run())
    }
}

fn check(subject: &str, id: &str) -> Result<(), Error> {
    let is_literal = |token: &str| {
        !matches!(token, "" | "*" | ">") && !token.contains(|c: char| c == ' ' || c.is_control())
    };
    let (code, message) = if !subject.split('.').all(is_literal) {
        (
            nats::INVALID_SUBJECT,
            format!("invalid subject {subject:?}"),
        )
    } else if id.is_empty() || !id.bytes().all(|byte| byte.is_ascii_graphic()) {
        (nats::INVALID_ARG, format!("invalid message ID {id:?}"))
    } else {
        return Ok(());
    };
    Err(Error::new(Status::from_code(code), message))
}

/// One publish. It runs as a single write until an attempt is in doubt, and is then resumed as a
/// unique request. Only that needs the window, so a healthy publish makes no other request.
struct Call<'a> {
    js: &'a JetStream,
    subject: String,
    message: PublishMessage,
    started: Instant,
    progress: Mutex<Progress>,
}

/// What both loops of a [`Call`] have done so far.
#[derive(Clone, Copy)]
struct Progress {
    attempts: u32,
    last_status: Option<Status>,
    last_sent: SystemTime,
}

type Sent = Result<PublishAck, RetryError<Error>>;

impl Call<'_> {
    /// Returns the result, and when the first copy that may be stored was sent.
    async fn run(&self, first_sent: Option<SystemTime>) -> (Sent, SystemTime) {
        if let Some(first_sent) = first_sent {
            return (self.resume(first_sent, None).await, first_sent);
        }
        let single = self.retry(Operation::SINGLE_WRITE);
        let result = single.call(|_| self.send()).await;
        let first_sent = self.progress().last_sent;
        match result {
            Err(error) if error.stop_reason == StopReason::NotIdempotent => {
                (self.resume(first_sent, Some(error)).await, first_sent)
            }
            _ => (result, first_sent),
        }
    }

    /// `earlier` is the doubt of this call's own attempt, if it has made one.
    async fn resume(&self, first_sent: SystemTime, earlier: Option<RetryError<Error>>) -> Sent {
        let is_late = || earlier.is_some() && self.remaining().is_zero();
        let window = match self.js.dedup_window {
            Some(window) => window,
            None if is_late() => Duration::ZERO,
            None => (self.js.read_window(&self.subject, self.remaining()).await)
                .map_err(|error| refuse(error, true))?,
        };
        let stop_reason = if is_late() {
            StopReason::Deadline
        } else {
            // A time in the future shows that the clock was set back, by an unknown amount.
            let age = first_sent.elapsed().unwrap_or(Duration::MAX);
            let unique = self.retry(Operation::UNIQUE).dedup_window(window);
            match unique.key_age(age).call(|_| self.send()).await {
                Err(error) if error.attempts == 0 && earlier.is_some() => error.stop_reason,
                result => return result,
            }
        };
        let mut error = earlier.expect("only this call's own attempt leads here");
        error.stop_reason = stop_reason;
        Err(error)
    }

    async fn send(&self) -> Result<PublishAck, Error> {
        let earlier = *self.progress();
        if let Some(status) = earlier.last_status {
            (self.js.settings.on_retry)(earlier.attempts, status);
        }
        let last_sent = SystemTime::now();
        let result = self.send_if_connected().await;
        *self.progress() = Progress {
            attempts: earlier.attempts + 1,
            last_status: result.as_ref().err().map(Error::status),
            last_sent,
        };
        result
    }

    async fn send_if_connected(&self) -> Result<PublishAck, Error> {
        let context = &self.js.context;
        // While it reconnects, async-nats would queue the message, even beyond the window.
        if context.client().connection_state() != State::Connected {
            let offline = Status::from_code(nats::CONNECTION_DISCONNECTED);
            let message = "the client is not connected";
            return Err(Error::new(offline.with_facts(Facts::NOT_SENT), message));
        }
        let ack = context.send_publish(self.subject.clone(), self.message.clone());
        Ok(ack.await?.await?)
    }

    fn retry(&self, operation: Operation) -> Retry<'static> {
        Retry::new(self.remaining(), operation).facts(self.js.settings.facts)
    }

    fn remaining(&self) -> Duration {
        match self.js.settings.timeout {
            Duration::MAX => Duration::MAX,
            timeout => timeout.saturating_sub(self.started.elapsed()),
        }
    }

    fn progress(&self) -> MutexGuard<'_, Progress> {
        self.progress.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Identifies a publish that is in doubt, so that [`Publish::resume`] can repeat it.
///
/// To survive a crash, store an ID and the current time before the first publish, and resume with
/// them after the restart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resume {
    /// The message ID.
    pub id: String,
    /// A time no later than the sending of the first copy that may be stored.
    pub first_sent: SystemTime,
}

/// A publish that failed or is in doubt. It dereferences to a [`RetryError`], which says which.
#[derive(Debug)]
pub struct PublishError {
    error: Box<RetryError<Error>>,
    resume: Option<Resume>,
}

impl PublishError {
    /// Returns what [`Publish::resume`] needs, or `None` if the message is not in doubt.
    #[must_use]
    pub fn resume(&self) -> Option<Resume> {
        self.resume.clone()
    }
}

impl Deref for PublishError {
    type Target = RetryError<Error>;

    fn deref(&self) -> &RetryError<Error> {
        &self.error
    }
}

impl fmt::Display for PublishError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.error, f)
    }
}

impl std::error::Error for PublishError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        self.error.source()
    }
}
