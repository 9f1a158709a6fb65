//! A job queue in ZooKeeper.

use zookeeper_client::{Acls, CreateMode, Error};

pub async fn submit_and_take(zk: &derrno_clients::ZooKeeper) -> anyhow::Result<()> {
    let (mode, acls) = (CreateMode::PersistentSequential, Acls::anyone_all());
    zk.create("/jobs/job-", b"3 apples", mode, acls).await?;

    for name in zk.client().await?.list_children("/jobs").await? {
        match zk.delete(&format!("/jobs/{name}"), None).await {
            Ok(()) => println!("{name} is ours"),
            Err(error) if error.failed_with() == Some(&Error::NoNode) => {} // another worker's
            Err(error) => return Err(error.into()),
        }
    }
    Ok(())
}
