//! The client program of the fault matrix and the explorer; see tests/suites/matrix/README.md.
//! Usage: `matrix nats|zookeeper|fluss`

mod recipes {
    pub mod fluss;
    pub mod plain;
}

use std::time::{Duration, SystemTime};

use async_nats::jetstream;
use derrno::Facts;
use derrno::retry::StopReason;
use derrno_clients::{
    CallError, Error, JetStream, KeyValue, Operation, Resume, Retry, RetryError, RetryExt,
    ZooKeeper,
};
use fluss::{client::FlussConnection, metadata::TablePath, row::GenericRow};
use tokio::time::timeout;
use zookeeper_client::{Acls, CreateMode, LockPrefix, MultiWriteResult};

const DEADLINE: Duration = Duration::from_secs(120);

enum Client {
    Closed,
    Nats(JetStream, Box<KeyValue>),
    /// The second wrapper holds the lock.
    ZooKeeper(ZooKeeper, Option<ZooKeeper>),
    /// Leaked, because fluss-rs can spin forever if it is dropped with a queued record.
    Fluss(&'static FlussConnection, Duration),
}

struct Write {
    kind: String,
    key: String,
    timeout: Duration,
    revision: Option<u64>,
    resume: Option<Resume>,
    receipt: Option<String>,
}

// Blocking this thread on the input does not stop the clients, whose tasks run on the workers.
#[tokio::main]
async fn main() {
    let system = std::env::args().nth(1).expect("a system");
    let (mut client, mut name, mut last) = (Client::Closed, String::new(), None);
    for line in std::io::stdin().lines().map(Result::unwrap) {
        let answer = match line.split(' ').collect::<Vec<_>>()[..] {
            ["open", address, cell, ms] => {
                name = cell.into();
                let limit = Duration::from_millis(ms.parse().unwrap());
                let opened = open(&system, address, &name, limit).await;
                acknowledge(opened.map(|new| client = new))
            }
            ["write", kind, key, ref options @ ..] => {
                let write = last.insert(Write::parse(kind, key, options));
                spawnable(write.run(&client, &name)).await
            }
            ["resume"] => {
                let write = last.as_mut().expect("a write");
                write.timeout = DEADLINE;
                write.run(&client, &name).await
            }
            ["lock"] => acknowledge(lock(&mut client, &format!("/{name}/lock")).await),
            ["close"] => {
                client = Client::Closed;
                acknowledge(Ok(()))
            }
            _ => panic!("unknown command {line}"),
        };
        println!("{}", answer.replace('\n', " "));
    }
    std::process::exit(0); // without waiting for the leaked connections
}

/// Checks that the calls can be used with `tokio::spawn`.
fn spawnable<F: Send>(future: F) -> F {
    future
}

async fn open(system: &str, address: &str, name: &str, limit: Duration) -> Result<Client, Error> {
    Ok(match system {
        "nats" => {
            let mut context = jetstream::new(async_nats::connect(address).await?);
            context.set_timeout(limit);
            let js = JetStream::new(context);
            let kv = js.get_key_value(name).await?;
            Client::Nats(js, kv.into())
        }
        "zookeeper" => {
            let connector = zookeeper_client::Client::connector().with_session_timeout(limit);
            let zk = ZooKeeper::connect(connector, address, &format!("/{name}-receipts")).await?;
            Client::ZooKeeper(zk, None)
        }
        "fluss" => {
            let config = recipes::fluss::config(address);
            Client::Fluss(Box::leak(FlussConnection::new(config).await?.into()), limit)
        }
        _ => panic!("unknown system {system}"),
    })
}

async fn lock(client: &mut Client, path: &str) -> Result<(), Error> {
    let Client::ZooKeeper(zk, locked) = client else {
        panic!("only ZooKeeper has locks");
    };
    let (session, prefix) = (zk.client().await?, LockPrefix::new_curator(path, "l")?);
    *locked = Some(zk.with_lock(session.lock(prefix, b"", Acls::anyone_all()).await?)?);
    Ok(())
}

impl Write {
    fn parse(kind: &str, key: &str, options: &[&str]) -> Write {
        let option = |name| {
            let pair = options.chunks(2).find(|pair| pair[0] == name)?;
            Some(pair[1].parse().unwrap())
        };
        Write {
            kind: kind.into(),
            key: key.into(),
            timeout: option("timeout").map_or(DEADLINE, Duration::from_millis),
            revision: option("revision"),
            resume: option("resumed")
                .map(|age| Resume::new(key, SystemTime::now() - Duration::from_millis(age))),
            receipt: None,
        }
    }

    /// Makes or resumes the write, and returns the answer.
    async fn run(&mut self, client: &Client, name: &str) -> String {
        let plain = Retry::new(self.timeout, Operation::SINGLE_WRITE.new_session());
        let key = self.key.as_str();
        let (table, mut row) = (TablePath::new("fluss", &self.kind), GenericRow::new(1));
        row.set_field(0, key);
        let result = match (client, &*self.kind) {
            (Client::Nats(js, _), "plain") => {
                let subject = format!("{name}.{key}");
                return outcome(recipes::plain::append(js.context(), &subject, self.timeout).await);
            }
            (Client::ZooKeeper(zk, _), "plain") => {
                let options = CreateMode::PersistentSequential.with_acls(Acls::anyone_all());
                let path = format!("/{name}/{key}-");
                let attempt = |_| async {
                    let session = zk.client().await?;
                    Ok::<_, Error>(session.create(&path, key.as_bytes(), &options).await?)
                };
                return outcome(plain.call(attempt).await);
            }
            (Client::Fluss(connection, limit), "plain") => {
                let attempt = |_| append(connection, &table, &row, *limit);
                return outcome(plain.call(attempt).await);
            }
            (Client::Fluss(connection, _), "recipe") => {
                let is_resumed = self.resume.is_some();
                return outcome(recipes::fluss::write(connection, &table, &row, is_resumed).await);
            }
            (Client::Nats(js, kv), _) => self.nats(js, kv, name).await.map(|n| Some(n.to_string())),
            (Client::ZooKeeper(zk, _), _) if let Some(receipt) = &self.receipt => {
                match zk.clone().timeout(self.timeout).settle(receipt).await {
                    Ok(false) => return "failed".into(),
                    result => result.map(|_| None),
                }
            }
            (Client::ZooKeeper(_, Some(locked)), "locked") => self.zookeeper(locked, name).await,
            (Client::ZooKeeper(zk, _), _) => self.zookeeper(zk, name).await,
            _ => panic!("unknown write {}", self.kind),
        };
        match result {
            Ok(result) => format!("done {}", result.as_deref().unwrap_or("unknown")),
            Err(error) => {
                if error.in_doubt() {
                    (self.resume, self.receipt) = (error.resume(), error.receipt().map(Into::into));
                }
                describe(error.in_doubt(), error.stop_reason(), &error)
            }
        }
    }

    async fn nats(&self, js: &JetStream, kv: &KeyValue, name: &str) -> Result<u64, CallError> {
        let js = js.clone().timeout(self.timeout);
        let kv = kv.clone().timeout(self.timeout);
        let (key, resume) = (&self.key, self.resume.clone());
        let write = match (&*self.kind, self.revision) {
            ("recipe", _) => {
                let publish = js.publish(format!("{name}.{key}"), "".into()).id(key);
                let publish = match resume {
                    Some(resume) => publish.resume(resume),
                    None => publish,
                };
                return Ok(publish.await?.sequence);
            }
            ("create", _) => kv.create(key, key.clone().into()),
            ("update", Some(revision)) => kv.update(key, key.clone().into(), revision),
            ("delete", Some(revision)) => kv.delete(key, revision),
            (kind, _) => panic!("unknown write {kind}"),
        };
        match resume {
            Some(resume) => write.resume(resume).await,
            None => write.await,
        }
    }

    async fn zookeeper(&self, zk: &ZooKeeper, name: &str) -> Result<Option<String>, CallError> {
        let (zk, acls) = (zk.clone().timeout(self.timeout), Acls::anyone_all());
        let (data, version) = (self.key.as_bytes(), self.revision.map(|it| it as i32));
        let shared = format!("/{name}/data");
        let (node, mode) = match &*self.kind {
            "sequential" | "transaction" => ("-", CreateMode::PersistentSequential),
            "ephemeral" | "mixed" => ("", CreateMode::Ephemeral),
            _ => ("", CreateMode::Persistent),
        };
        let node = format!("/{name}/{}{node}", self.key);
        let stat = match &*self.kind {
            "create" | "sequential" | "ephemeral" => {
                return zk.create(&node, data, mode, acls).await;
            }
            "delete" => return zk.delete(&node, version).await.map(|()| None),
            "update" | "locked" => zk.set_data(&shared, data, version).await?,
            "transaction" | "mixed" => {
                let mut writer = zk.new_multi_writer();
                writer.add_set_data(&shared, data, version);
                writer.add_create(&node, data, mode, acls);
                writer.commit().await?.map(|results| match results[..] {
                    [MultiWriteResult::SetData { stat }, _] => stat,
                    _ => panic!("unexpected results {results:?}"),
                })
            }
            kind => panic!("unknown write {kind}"),
        };
        Ok(stat.map(|stat| stat.version.to_string()))
    }
}

async fn append(
    connection: &FlussConnection,
    path: &TablePath,
    row: &GenericRow<'_>,
    limit: Duration,
) -> Result<(), Error> {
    let table = connection.get_table(path).await;
    let table = table.map_err(|error| Error::from(error).with_facts(Facts::NOT_SENT))?;
    let written = table.new_append()?.create_writer()?.append(row)?;
    Ok(timeout(limit, written).await??)
}

fn acknowledge(result: Result<(), Error>) -> String {
    result.map_or_else(|error| format!("error {error:?}"), |()| "ok".into())
}

fn outcome<T>(result: Result<T, RetryError<Error>>) -> String {
    match result {
        Ok(_) => "done".into(),
        Err(error) => describe(error.in_doubt(), error.stop_reason, &error),
    }
}

fn describe(in_doubt: bool, reason: StopReason, error: &dyn std::error::Error) -> String {
    let cause = error.source().map(ToString::to_string).unwrap_or_default();
    match in_doubt {
        true => format!("doubt {} {error}: {cause}", reason.name()),
        false => format!("failed {error}: {cause}"),
    }
}
