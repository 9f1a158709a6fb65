//! The client program of the fault matrix; see tests/suites/matrix/README.md.
//! Usage: `matrix nats|zookeeper|fluss`

mod recipes {
    pub mod fluss;
    pub mod plain;
}

use std::time::{Duration, SystemTime};

use async_nats::jetstream;
use derrno::Facts;
use derrno_clients::{Error, JetStream, Operation, Resume, Retry, RetryError, RetryExt, ZooKeeper};
use fluss::{client::FlussConnection, config::Config, metadata::TablePath, row::GenericRow};
use tokio::time::timeout;
use zookeeper_client::{Acls, CreateMode, LockPrefix, OwnedLockClient};

const DEADLINE: Duration = Duration::from_secs(120);

enum Client {
    Closed,
    Nats(JetStream),
    ZooKeeper(ZooKeeper, Option<OwnedLockClient>),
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
            ["write", kind, key, ref options @ ..] => {
                let option = |name| {
                    let pair = options.chunks(2).find(|pair| pair[0] == name)?;
                    Some(Duration::from_millis(pair[1].parse().unwrap()))
                };
                let (limit, age) = (option("timeout").unwrap_or(DEADLINE), option("resumed"));
                let outcome = spawnable(write(&client, &name, kind, key, limit, age)).await;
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
            Client::Nats(JetStream::new(js).timeout(DEADLINE))
        }
        "zookeeper" => {
            let connector = zookeeper_client::Client::connector().with_session_timeout(limit);
            let zk = ZooKeeper::connect(connector, address).await?;
            Client::ZooKeeper(zk.timeout(DEADLINE), None)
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

/// `age` is that of the key, if the write is resumed.
async fn write(
    client: &Client,
    name: &str,
    kind: &str,
    key: &str,
    deadline: Duration,
    age: Option<Duration>,
) -> String {
    let plain = Retry::new(deadline, Operation::SINGLE_WRITE.new_session());
    let resumable = |zk: &ZooKeeper| age.map_or(zk.clone(), |_| zk.resumed());
    let (subject, data) = (format!("{name}.{key}"), key.as_bytes());
    let (table, mut row) = (TablePath::new("fluss", kind), GenericRow::new(1));
    row.set_field(0, key);
    match (client, kind) {
        (Client::Nats(js), "plain") => {
            outcome(recipes::plain::append(js.context(), &subject, deadline).await)
        }
        (Client::Nats(js), "recipe") => {
            let mut publish = js.publish(subject, "").id(key);
            if let Some(age) = age {
                let (id, first_sent) = (key.into(), SystemTime::now() - age);
                publish = publish.resume(Resume { id, first_sent });
            }
            publish
                .await
                .map_or_else(|error| describe(&error), |_| "done".into())
        }
        (Client::ZooKeeper(session, _), "plain") => {
            let options = CreateMode::PersistentSequential.with_acls(Acls::anyone_all());
            let path = format!("/{name}/{key}-");
            let attempt = |_| async {
                let zk = session.client().await?;
                Ok::<_, Error>(zk.create(&path, data, &options).await?)
            };
            outcome(plain.call(attempt).await)
        }
        (Client::ZooKeeper(session, _), "recipe") => outcome(
            resumable(session)
                .create_once(&format!("/{name}/{key}"), data)
                .await,
        ),
        (Client::ZooKeeper(session, Some(lock)), "locked") => outcome(
            resumable(session)
                .set_locked(lock, &format!("/{name}/data"), data)
                .await,
        ),
        (Client::Fluss(connection, limit), "plain") => {
            let attempt = |_| append(connection, &table, &row, *limit);
            outcome(plain.call(attempt).await)
        }
        (Client::Fluss(connection, _), "recipe") => {
            outcome(recipes::fluss::write(connection, &table, &row, age.is_some()).await)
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
    let table = connection.get_table(path).await;
    let table = table.map_err(|error| recipes::fluss::advise(error).with_facts(Facts::NOT_SENT))?;
    let written = table.new_append()?.create_writer()?.append(row)?;
    Ok(timeout(limit, written).await??)
}

fn outcome<T>(result: Result<T, RetryError<Error>>) -> String {
    result.map_or_else(|error| describe(&error), |_| "done".into())
}

fn describe(error: &RetryError<Error>) -> String {
    let word = if error.in_doubt() { "doubt" } else { "failed" };
    format!("{word} {error}: {:?}", error.last_error()).replace('\n', " ")
}
