//! The client program of the fault matrix; see tests/suites/matrix/README.md.
//! Usage: `matrix nats|zookeeper|fluss`

mod recipes {
    pub mod fluss;
    pub mod plain;
    pub mod zookeeper;
}
#[allow(dead_code)] // its `main`
mod orders;

use std::time::Duration;

use async_nats::jetstream::{self, message::PublishMessage};
use derrno::retry::{Retry, RetryError};
use derrno::{Facts, Operation};
use derrno_clients::Error;
use fluss::{client::FlussConnection, config::Config, metadata::TablePath, row::GenericRow};
use recipes::zookeeper::{Session, create, set_locked};
use tokio::time::{sleep, timeout};
use zookeeper_client::{Acls, CreateMode, LockPrefix, OwnedLockClient};

const DEADLINE: Duration = Duration::from_secs(120);
const DUPLICATE_WINDOW: Duration = Duration::from_secs(120);

enum Client {
    Closed,
    Nats(jetstream::Context),
    ZooKeeper(Box<Session>, Option<OwnedLockClient>),
    /// Leaked, because fluss-rs can spin forever if it is dropped with a queued record.
    Fluss(&'static FlussConnection, Duration),
}

// Blocking this thread on the input does not stop the clients, whose tasks run on the workers.
#[tokio::main]
async fn main() {
    let system = std::env::args().nth(1).expect("a system");
    let (mut client, mut name) = (Client::Closed, String::new());
    for line in std::io::stdin().lines().map(Result::unwrap) {
        let result = match line.split(' ').collect::<Vec<_>>()[..] {
            ["open", address, cell, ms] => {
                name = cell.into();
                let limit = Duration::from_millis(ms.parse().unwrap());
                open(&system, address, limit).await.map(|new| client = new)
            }
            ["write", kind, key, ref facts @ ..] => {
                let facts = facts.first().map_or(Facts::NONE, |_| Facts::RESENT);
                let outcome = spawnable(write(&client, &name, kind, key, facts)).await;
                println!("{outcome}");
                continue;
            }
            ["lock"] => lock(&mut client, &format!("/{name}/lock")).await,
            ["close"] => {
                client = Client::Closed;
                Ok(())
            }
            _ => panic!("unknown command {line}"),
        };
        match result {
            Ok(()) => println!("ok"),
            Err(error) => println!("error {error:?}"),
        }
    }
    std::process::exit(0); // without waiting for the leaked connections
}

/// Checks that the recipes can be used with `tokio::spawn`.
fn spawnable<F: Send>(future: F) -> F {
    future
}

async fn open(system: &str, address: &str, limit: Duration) -> Result<Client, Error> {
    Ok(match system {
        "nats" => {
            let mut js = jetstream::new(async_nats::connect(address).await?);
            js.set_timeout(limit);
            Client::Nats(js)
        }
        "zookeeper" => {
            let connector = zookeeper_client::Client::connector().with_session_timeout(limit);
            let session = Session {
                client: connector.clone().connect(address).await?.into(),
                address: address.into(),
                connector,
            };
            Client::ZooKeeper(session.into(), None)
        }
        "fluss" => {
            let config = Config {
                bootstrap_servers: address.into(),
                ..Config::default()
            };
            Client::Fluss(Box::leak(FlussConnection::new(config).await?.into()), limit)
        }
        _ => panic!("unknown system {system}"),
    })
}

async fn lock(client: &mut Client, path: &str) -> Result<(), Error> {
    let Client::ZooKeeper(session, lock) = client else {
        panic!("only ZooKeeper has locks");
    };
    let (zk, prefix) = (session.client().await?, LockPrefix::new_curator(path, "l")?);
    *lock = Some(zk.lock(prefix, b"", Acls::anyone_all()).await?.into_owned());
    Ok(())
}

async fn write(client: &Client, name: &str, kind: &str, key: &str, facts: Facts) -> String {
    let plain = Retry::new(DEADLINE, Operation::WRITE.new_session());
    let (subject, data) = (format!("{name}.{key}"), key.as_bytes());
    let (table, mut row) = (TablePath::new("fluss", kind), GenericRow::new(1));
    row.set_field(0, key);
    match (client, kind) {
        (Client::Nats(js), "plain") => outcome(recipes::plain::append(js, &subject).await),
        (Client::Nats(js), "recipe") => {
            let (message, id) = (PublishMessage::build(), key.parse().unwrap());
            outcome(orders::publish(js, &subject, message, id, DUPLICATE_WINDOW, facts).await)
        }
        (Client::ZooKeeper(session, _), "plain") => {
            let options = CreateMode::PersistentSequential.with_acls(Acls::anyone_all());
            let path = format!("/{name}/{key}-");
            let attempt = |_| async {
                let zk = session.client().await?;
                Ok::<_, Error>(zk.create(&path, data, &options).await?)
            };
            outcome(plain.run_async(sleep, attempt).await)
        }
        (Client::ZooKeeper(session, _), "recipe") => {
            outcome(create(session, &format!("/{name}/{key}"), data, facts).await)
        }
        (Client::ZooKeeper(_, Some(lock)), "locked") => {
            outcome(set_locked(lock, &format!("/{name}/data"), data, facts).await)
        }
        (Client::Fluss(connection, limit), "plain") => {
            let attempt = |_| append(connection, &table, &row, *limit);
            outcome(plain.run_async(sleep, attempt).await)
        }
        (Client::Fluss(connection, _), "recipe") => {
            outcome(recipes::fluss::write(connection, &table, &row, facts).await)
        }
        _ => panic!("unknown write {kind}"),
    }
}

async fn append(
    connection: &FlussConnection,
    path: &TablePath,
    row: &GenericRow<'_>,
    limit: Duration,
) -> Result<(), Error> {
    let table = connection.get_table(path).await.map_err(|error| {
        let error = Error::from(error);
        let status = recipes::fluss::classify(&error);
        Error::with_status(status.with_facts(Facts::READ), error)
    })?;
    let written = table.new_append()?.create_writer()?.append(row)?;
    Ok(timeout(limit, written).await??)
}

fn outcome<T, E: std::fmt::Debug>(result: Result<T, RetryError<E>>) -> String {
    let Err(error) = result else {
        return "done".into();
    };
    let word = if error.in_doubt() { "doubt" } else { "failed" };
    format!("{word} {error}: {:?}", error.last_error()).replace('\n', " ")
}
