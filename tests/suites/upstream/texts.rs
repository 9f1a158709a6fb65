//! Compares the texts that clients print with the texts in the rows, in both directions.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::catalog::table;
use derrno_tests::workspace::stdout;

use crate::fact::Fact;

/// A message printed by upstream: the client, the code (empty if upstream does not provide one) and
/// the text.
pub(crate) type Text = [String; 3];

/// A code and its text.
type Print = (String, String);

/// Runs a program that prints `client,code,text` lines.
pub(crate) fn texts_of(command: &mut Command) -> Vec<Text> {
    let output = stdout(command);
    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .from_reader(output.as_bytes());
    let lines = reader.records().map(|line| line.expect("a CSV line"));
    lines
        .map(|line| [0, 1, 2].map(|column| line[column].to_owned()))
        .collect()
}

/// Extracts the texts from a client's facts.
pub(crate) fn texts_in(client: Client, facts: &[Fact]) -> Vec<Text> {
    let texts = facts.iter().filter(|fact| fact.fact == "text");
    texts
        .map(|fact| {
            [
                client.name().to_owned(),
                fact.code.clone(),
                fact.value.clone(),
            ]
        })
        .collect()
}

/// Returns the clients for which the rows of `domains` record a text.
pub(crate) fn clients(domains: &[Domain]) -> BTreeSet<Client> {
    let rows = domains.iter().flat_map(|domain| table(*domain).rows());
    rows.flat_map(|row| derrno_codes::prints(&row).iter().map(|(client, _)| *client))
        .collect()
}

/// Returns every difference between upstream's texts and the rows' texts, as
/// `[client, code, text, difference]`.
pub(crate) fn differences(texts: &[Text]) -> BTreeSet<[String; 4]> {
    let known = clients(Domain::ALL);
    let mut theirs: BTreeMap<Client, BTreeSet<Print>> = BTreeMap::new();
    for [name, code, text] in texts {
        let client = known.iter().find(|client| client.name() == name);
        let client = client.unwrap_or_else(|| panic!("no row has a text of {name}"));
        theirs
            .entry(*client)
            .or_default()
            .insert((code.clone(), text.clone()));
    }
    let mut ours = ours(&theirs.keys().copied().collect());
    let mut differences = BTreeSet::new();
    for (client, mut theirs) in theirs {
        let ours = ours.remove(&client).unwrap_or_default();
        theirs.retain(|print| ours.contains(print) || !forwards_server_text(client, &print.1));
        for (side, prints) in [
            ("upstream only", theirs.difference(&ours)),
            ("derrno only", ours.difference(&theirs)),
        ] {
            differences.extend(
                prints.map(|(code, text)| [client.name(), code, text, side].map(str::to_owned)),
            );
        }
    }
    differences
}

/// Returns the texts that the rows record for these clients.
fn ours(clients: &BTreeSet<Client>) -> BTreeMap<Client, BTreeSet<Print>> {
    let mut all: BTreeMap<Client, BTreeSet<Print>> = BTreeMap::new();
    for row in Domain::ALL
        .iter()
        .filter_map(|domain| domain.table())
        .flat_map(|table| table.rows())
    {
        for (client, text) in derrno_codes::prints(&row)
            .iter()
            .filter(|(client, _)| clients.contains(client))
        {
            let code = match *client {
                Client::KEEPER | Client::KEEPER_CLASS | Client::NATS_JS | Client::NATS_RS => {
                    String::new()
                }
                Client::GNUTLS | Client::MBEDTLS_VERIFY => String::new(),
                _ if ["nats.go", "nats.java", "go-zookeeper"].contains(&client.name()) => {
                    String::new()
                }
                Client::NATS_CLIENT => row.name().to_owned(),
                _ => row.native().to_string(),
            };
            all.entry(*client)
                .or_default()
                .insert((code, (*text).to_owned()));
        }
    }
    // In SQLite, an extended code without its own text uses the text of its primary code.
    if let Some(texts) = all.get_mut(&Client::SQLITE3_ERRSTR) {
        let table = Domain::SQLITE.table().expect("all features are on");
        for row in table.rows().filter(|row| row.native() > 0xff) {
            let own = texts
                .iter()
                .any(|(code, _)| *code == row.native().to_string());
            let primary = (row.native() & 0xff).to_string();
            let text = texts
                .iter()
                .find(|(code, _)| *code == primary)
                .map(|(_, text)| text.clone());
            if let Some(text) = text.filter(|_| !own) {
                texts.insert((row.native().to_string(), text));
            }
        }
    }
    // Ignore KeeperException's fallback text for unknown codes.
    if let Some(texts) = all.get_mut(&Client::KEEPER) {
        texts.retain(|(_, text)| !text.starts_with("Unknown error "));
    }
    all
}

/// Returns whether the client merely forwards a JetStream error description, which has its own
/// column.
fn forwards_server_text(client: Client, text: &str) -> bool {
    let text = text.strip_prefix("nats: ").unwrap_or(text);
    let row = derrno_tests::catalog::row_with_text(Domain::JETSTREAM, None, text);
    ["nats.rs", "nats.go"].contains(&client.name())
        && row.is_some_and(|row| !row.text().contains('{'))
}
