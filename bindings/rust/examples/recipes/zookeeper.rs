//! Exactly-once writes to ZooKeeper. docs/systems/zookeeper.md explains them.

use std::time::Duration;

use derrno::retry::{Retry, RetryError};
use derrno::{Facts, Operation};
use derrno_clients::{Error, from_error};
use tokio::{sync::Mutex, time::sleep};
use zookeeper_client::{self as zk, Acls, CreateMode};

const TIMEOUT: Duration = Duration::from_secs(120);

/// Creates a node once. Its name must be an ID that only this request uses.
pub async fn create(
    session: &Session,
    path: &str,
    data: &[u8],
    facts: Facts,
) -> Result<(), RetryError<Error>> {
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    Retry::new(TIMEOUT, Operation::IDEMPOTENT.new_session())
        .facts(facts)
        .run_async(sleep, |_| async {
            match session.client().await?.create(path, data, &options).await {
                Ok(_) | Err(zk::Error::NodeExists) => Ok(()), // an earlier copy may have created it
                Err(error) => Err(error.into()),
            }
        })
        .await
}

/// Sets a node's data. The lock's `set_data` checks the lock's node in the same transaction.
pub async fn set_locked(
    lock: &zk::OwnedLockClient,
    path: &str,
    data: &[u8],
    facts: Facts,
) -> Result<zk::Stat, RetryError<zk::Error>> {
    Retry::new(TIMEOUT, Operation::IDEMPOTENT)
        .facts(facts)
        .classify_with(from_error)
        .run_async(sleep, |_| lock.set_data(path, data, None))
        .await
}

/// Replaces an expired session, which zookeeper-client does not do.
pub struct Session {
    pub connector: zk::Connector,
    pub address: String,
    pub client: Mutex<zk::Client>,
}

impl Session {
    pub async fn client(&self) -> Result<zk::Client, Error> {
        let mut client = self.client.lock().await;
        if client.state().is_terminated() {
            let new = self.connector.clone().connect(&self.address).await;
            let unsent = |e| Error::with_status(from_error(&e).with_facts(Facts::NOT_SENT), e);
            *client = new.map_err(unsent)?;
        }
        Ok(client.clone())
    }
}
