//! Reads requests from standard input, runs them with fluss-rs, and prints the code of each error.
//!
//! The Fluss live tests use this program. The protocol is described in
//! systems/fluss/live/clients.py.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use fluss::client::FlussConnection;
use fluss::config::Config;
use fluss::error::Result;
use fluss::metadata::{DataTypes, PartitionSpec, Schema, TableDescriptor, TablePath};
use fluss::row::GenericRow;
use fluss::rpc::message::OffsetSpec;

/// A connection and its open writers, keyed by table name.
struct Client {
    connection: FlussConnection,
    writers: Mutex<HashMap<String, Arc<fluss::client::AppendWriter>>>,
}

type Clients = Mutex<HashMap<String, Arc<Client>>>;

fn main() {
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let clients = Arc::new(Clients::default());
    for line in std::io::stdin().lines() {
        let (line, clients) = (line.expect("a line of text"), clients.clone());
        runtime.spawn(async move {
            let request: Vec<&str> = line.split('\t').collect();
            let id = request[0];
            match run(&clients, request[1], &request[2..]).await {
                Ok(()) => println!("{id}\t\t"),
                Err(error) => {
                    let code = derrno_clients::from_error(&error);
                    println!("{id}\t{code}\t{}", error.to_string().replace('\n', "\x0c"));
                }
            }
        });
    }
}

async fn run(clients: &Clients, name: &str, request: &[&str]) -> Result<()> {
    if let ["connect", bootstrap, retries, idempotent, acks, password] = *request {
        let config = Config {
            bootstrap_servers: bootstrap.into(),
            writer_retries: number(retries),
            writer_enable_idempotence: idempotent == "true",
            writer_acks: acks.into(),
            security_protocol: if password.is_empty() {
                "PLAINTEXT"
            } else {
                "sasl"
            }
            .into(),
            security_sasl_username: "guest".into(),
            security_sasl_password: password.into(),
            ..Config::default()
        };
        let client = Client {
            connection: FlussConnection::new(config).await?,
            writers: Mutex::default(),
        };
        let old = clients
            .lock()
            .unwrap()
            .insert(name.into(), Arc::new(client));
        std::mem::forget(old); // fluss-rs can spin forever if it is dropped with a queued record
        return Ok(());
    }
    let client = clients.lock().unwrap()[name].clone();
    let admin = client.connection.get_admin()?;
    let spec = |key: &str, value: &str| PartitionSpec::new(HashMap::from([(key, value)]));
    match *request {
        ["create_database", name] => admin.create_database(name, None, false).await,
        ["drop_database", name] => admin.drop_database(name, false, false).await,
        ["create_table", table, buckets, key, value] => {
            let schema = Schema::builder().column("v", DataTypes::bigint()).build()?;
            let descriptor = TableDescriptor::builder()
                .schema(schema)
                .property(key, value);
            let descriptor = descriptor
                .distributed_by(Some(number(buckets)), Vec::new())
                .build()?;
            admin.create_table(&path(table), &descriptor, false).await
        }
        ["drop_table", table] => admin.drop_table(&path(table), false).await,
        ["create_partition", table, key, value] => {
            admin
                .create_partition(&path(table), &spec(key, value), false)
                .await
        }
        ["drop_partition", table, key, value] => {
            admin
                .drop_partition(&path(table), &spec(key, value), false)
                .await
        }
        ["offset_at", table, time] => admin
            .list_offsets(&path(table), &[0], OffsetSpec::Timestamp(number(time)))
            .await
            .map(drop),
        ["lake_snapshot", table] => admin.get_latest_lake_snapshot(&path(table)).await.map(drop),
        ["open", table] => client.writer(table).await.map(drop),
        ["append", table, ref fields @ ..] => {
            let writer = client.writer(table).await?;
            let written = writer.append(&row(fields))?;
            written.await
        }
        ["scan", table, offset] => {
            let scanner = client
                .connection
                .get_table(&path(table))
                .await?
                .new_scan()
                .create_log_scanner()?;
            scanner.subscribe(0, number(offset)).await?;
            while scanner.poll(Duration::from_secs(1)).await?.is_empty() {}
            Ok(())
        }
        _ => panic!("unknown request {request:?}"),
    }
}

impl Client {
    async fn writer(&self, table: &str) -> Result<Arc<fluss::client::AppendWriter>> {
        if let Some(writer) = self.writers.lock().unwrap().get(table) {
            return Ok(writer.clone());
        }
        let writer = self
            .connection
            .get_table(&path(table))
            .await?
            .new_append()?
            .create_writer()?;
        Ok(self
            .writers
            .lock()
            .unwrap()
            .entry(table.into())
            .or_insert(Arc::new(writer))
            .clone())
    }
}

fn number<T: std::str::FromStr>(text: &str) -> T {
    text.parse()
        .unwrap_or_else(|_| panic!("{text} is not a number"))
}

fn path(table: &str) -> TablePath {
    let (database, table) = table.split_once('.').expect("a name such as fluss.orders");
    TablePath::new(database, table)
}

fn row<'a>(fields: &[&'a str]) -> GenericRow<'a> {
    let mut row = GenericRow::new(fields.len());
    for (index, field) in fields.iter().enumerate() {
        match field.parse::<i64>() {
            Ok(value) => row.set_field(index, value),
            Err(_) => row.set_field(index, *field),
        }
    }
    row
}
