//! Writes to ZooKeeper exactly once.

use std::sync::Arc;
use std::time::Duration;

use derrno::codes::zookeeper::BADARGUMENTS;
use derrno::retry::{Retry, RetryError, Verification};
use derrno::{Facts, Operation, Status};
use tokio::sync::Mutex;
use zookeeper_client::{self as zk, Acl, Acls, Client, Connector, CreateMode, Stat};

use super::{Settings, refuse};
use crate::{Error, RetryExt};

/// The default of the server's `jute.maxbuffer`.
const DEFAULT_MAX_REQUEST_SIZE: usize = 0xf_ffff;
/// How long one attempt waits for a new session.
const MAX_CONNECT_WAIT: Duration = Duration::from_secs(10);
// The sizes of the parts of a request, in bytes. A string or a list starts with an integer.
const INT: usize = 4;
const REQUEST_HEADER: usize = 2 * INT;
const MULTI_HEADER: usize = 2 * INT + 1;

/// Writes to ZooKeeper exactly once, and replaces an expired session, which zookeeper-client does
/// not do. Clones share the session, and tasks can share them.
///
/// ```
/// # async fn example() -> anyhow::Result<()> {
/// let connector = zookeeper_client::Client::connector();
/// let zk = derrno_clients::ZooKeeper::connect(connector, "127.0.0.1:2181").await?;
/// zk.create_once("/orders/17", b"3 apples").await?;
/// # Ok(()) }
/// ```
#[derive(Clone, Debug)]
pub struct ZooKeeper {
    session: Arc<Session>,
    settings: Settings,
    acls: Arc<[Acl]>,
    max_request_size: usize,
    is_resumed: bool,
}

#[derive(Debug)]
struct Session {
    connector: Connector,
    cluster: String,
    root_length: usize,
    client: Mutex<Client>,
}

impl ZooKeeper {
    /// Opens a session with `cluster`, which is a connection string such as `"a:2181,b:2181/app"`.
    ///
    /// # Errors
    /// Returns the error of `Connector::connect`.
    pub async fn connect(connector: Connector, cluster: &str) -> Result<ZooKeeper, zk::Error> {
        let client = connector.clone().connect(cluster).await?;
        let session = Session {
            root_length: root_length(&client),
            client: client.into(),
            cluster: cluster.to_owned(),
            connector,
        };
        Ok(ZooKeeper {
            session: session.into(),
            settings: Settings::default(),
            acls: Acls::anyone_all().iter().cloned().collect(),
            max_request_size: DEFAULT_MAX_REQUEST_SIZE,
            is_resumed: false,
        })
    }

    setters!();

    /// Sets the ACL of new nodes. By default, anyone has all permissions. This client must be able
    /// to read the nodes.
    #[must_use]
    pub fn acls(mut self, acls: Acls<'_>) -> Self {
        self.acls = acls.iter().cloned().collect();
        self
    }

    /// States the server's `jute.maxbuffer` in bytes, which is 1,048,575 by default. A larger
    /// request fails before anything is sent, because the server would drop the connection.
    #[must_use]
    pub fn max_request_size(mut self, bytes: usize) -> Self {
        self.max_request_size = bytes;
        self
    }

    /// Returns a clone whose calls repeat ones that ended in doubt, or were interrupted by a crash,
    /// as in `zk.resumed().create_once(path, data)`. Such a call starts in doubt.
    #[must_use]
    pub fn resumed(&self) -> ZooKeeper {
        ZooKeeper {
            is_resumed: true,
            ..self.clone()
        }
    }

    /// Returns a client for all other calls, after opening a new session if the last has ended.
    ///
    /// # Errors
    /// Returns the error of connecting, with the fact `NOT_SENT`.
    pub async fn client(&self) -> Result<Client, Error> {
        let session = &self.session;
        let renew = async {
            let mut client = session.client.lock().await;
            if client.state().is_terminated() {
                *client = session.connector.clone().connect(&session.cluster).await?;
            }
            Ok::<_, Error>(client.clone())
        };
        // During an outage, each task in the mutex's queue would otherwise wait for all before it.
        let result = tokio::time::timeout(MAX_CONNECT_WAIT, renew).await;
        (result.unwrap_or_else(|elapsed| Err(elapsed.into())))
            .map_err(|error| error.with_facts(Facts::NOT_SENT))
    }

    /// Creates a persistent node once, and returns its `Stat`. Its parent must exist.
    ///
    /// If the node exists with the same data, the call is done, so it can be repeated. To compete
    /// for a name, use data that identifies the caller.
    ///
    /// # Errors
    /// Unless the error is in doubt, this call created nothing. If the node is ephemeral or has
    /// other data, the error is the client's `NodeExists`, even after a lost response. An invalid
    /// path or a request above [the size limit](Self::max_request_size) fails before anything is
    /// sent.
    ///
    /// # Limits
    /// If a response is lost, and another client deletes the node before the resend, it is created
    /// again. If that client changes the node instead, the call ends in doubt.
    pub async fn create_once(&self, path: &str, data: &[u8]) -> Result<Stat, RetryError<Error>> {
        let entries = self.acls.iter();
        let acls: usize = (entries.map(|acl| 3 * INT + acl.scheme().len() + acl.id().len())).sum();
        let full_path = self.session.root_length + path.len();
        self.check_size(REQUEST_HEADER + full_path + data.len() + acls + 4 * INT)?;
        let options = CreateMode::Persistent.with_acls(Acls::new(&self.acls));
        let create = |_| async {
            let (stat, _) = self.client().await?.create(path, data, &options).await?;
            Ok::<_, Error>(stat)
        };
        let read_back = |_| async {
            let client = self.client().await?;
            client.sync(path).await?; // this server may be behind the leader
            Ok(match client.get_data(path).await? {
                (_, stat) if stat.ephemeral_owner != 0 => Verification::RuledOut,
                (stored, stat) if stored == data => Verification::Found(stat),
                (_, stat) if stat.version == 0 => Verification::RuledOut,
                _ => Verification::NotFound, // a change hides who created the node
            })
        };
        let retry = self.retry(Operation::UNIQUE.new_session());
        let retry = retry.dedup_window(Duration::MAX).verify_with(read_back);
        retry.call(create).await
    }

    /// Sets a node's data if `lock` is still held, which the server checks in the same transaction.
    ///
    /// # Errors
    /// Unless the error is in doubt, this call changed nothing. If the lock is lost after a lost
    /// response, nothing can show whether the write came first, so the call ends in doubt. An
    /// invalid path or a request above [the size limit](Self::max_request_size) fails before
    /// anything is sent.
    ///
    /// # Limits
    /// A resend sets the same data again, so the node's version can rise by more than one. Make one
    /// call at a time for each node, and write to it only under the lock.
    pub async fn set_locked(
        &self,
        lock: &impl ZooKeeperLock,
        path: &str,
        data: &[u8],
    ) -> Result<Stat, RetryError<Error>> {
        let (client, lock_path) = lock.parts();
        let paths = 2 * root_length(client) + lock_path.len() + path.len();
        self.check_size(REQUEST_HEADER + 3 * MULTI_HEADER + paths + data.len() + 5 * INT)?;
        let retry = self.retry(Operation::IDEMPOTENT);
        retry.call(|_| lock.set_data(path, data)).await
    }

    fn retry(&self, operation: Operation) -> Retry<'_> {
        let retry = Retry::new(self.settings.timeout, operation).facts(self.settings.facts);
        let retry = retry.on_retry(&*self.settings.on_retry);
        if self.is_resumed {
            retry.resumed()
        } else {
            retry
        }
    }

    fn check_size(&self, bytes: usize) -> Result<(), RetryError<Error>> {
        let limit = self.max_request_size;
        if bytes <= limit {
            return Ok(());
        }
        let message = format!("the request has {bytes} bytes, but the server accepts {limit}");
        let error = Error::new(Status::from_code(BADARGUMENTS), message);
        Err(refuse(error, self.is_resumed))
    }
}

/// Returns how many bytes the client's chroot adds to a path.
fn root_length(client: &Client) -> usize {
    client.path().trim_end_matches('/').len()
}

/// A lock of zookeeper-client: `LockClient` or `OwnedLockClient`. This trait is sealed.
pub trait ZooKeeperLock: Held {}

mod sealed {
    use zookeeper_client::{Client, Error, Stat};

    pub trait Held: Sync {
        fn parts(&self) -> (&Client, &str);
        fn set_data(
            &self,
            path: &str,
            data: &[u8],
        ) -> impl Future<Output = Result<Stat, Error>> + Send;
    }
}
use sealed::Held;

macro_rules! locks {
    ($($lock:ty),*) => {$(
        impl ZooKeeperLock for $lock {}

        impl Held for $lock {
            fn parts(&self) -> (&Client, &str) {
                (self.client(), self.lock_path())
            }

            fn set_data(
                &self,
                path: &str,
                data: &[u8],
            ) -> impl Future<Output = Result<Stat, zk::Error>> + Send {
                <$lock>::set_data(self, path, data, None)
            }
        }
    )*};
}

locks!(zk::LockClient<'_>, zk::OwnedLockClient);
