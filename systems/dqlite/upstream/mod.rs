//! Compares the tables with the headers and error messages of dqlite, SQLite and raft, and with
//! dqlitepy and rusqlite.

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::catalog::table;

use crate::check::check;
use crate::clients::{ask, code_list, crate_source, python_client, read_facts};
use crate::fact::Compared;
use crate::headers::{Codes, defines, header, named, version};
use crate::texts::{Text, texts_in, texts_of};

#[test]
fn matches_upstream() {
    let mut dqlite = defines(&header("dqlite.h", "libdqlite-dev"), "DQLITE_");
    dqlite.retain(|(name, _)| !name.starts_with("DQLITE_VERSION"));
    let sqlite = read_facts(&mut ask("dqlite", "sqlite"), &code_list(Domain::SQLITE));
    let raft = read_facts(&mut ask("dqlite", "raft"), &code_list(Domain::RAFT));
    let mut compared = Vec::from([
        Compared::new(
            Domain::DQLITE,
            "dqlite.h",
            &version("libdqlite-dev"),
            &named(Domain::DQLITE, dqlite),
        ),
        Compared::new(
            Domain::SQLITE,
            "sqlite3.h",
            &version("libsqlite3-dev"),
            &named(Domain::SQLITE, sqlite_codes()),
        ),
        Compared::new(
            Domain::RAFT,
            "raft.h",
            &version("libraft-dev"),
            &named(
                Domain::RAFT,
                defines(&header("raft.h", "libraft-dev"), "RAFT_"),
            ),
        ),
        Compared::new(
            Domain::SQLITE,
            "sqlite3_errstr",
            &version("libsqlite3-dev"),
            &sqlite,
        ),
        Compared::new(
            Domain::RAFT,
            "raft_strerror",
            &version("libraft-dev"),
            &raft,
        ),
    ]);
    compared.extend(python_client(
        "dqlite",
        "dqlitepy",
        "dqlitepy",
        Domain::DQLITEPY,
        [Domain::DQLITEPY],
    ));
    let texts = [
        texts_in(Client::SQLITE3_ERRSTR, &sqlite),
        texts_in(Client::RAFT_STRERROR, &raft),
        rusqlite(),
    ]
    .concat();
    check("dqlite", &compared, &texts);
}

/// Returns SQLite's result codes, which are the `#define`s from `SQLITE_OK` to `SQLITE_OK_SYMLINK`.
fn sqlite_codes() -> Codes {
    let all = defines(&header("sqlite3.h", "libsqlite3-dev"), "SQLITE_");
    let position = |name| all.iter().position(|(other, _)| other == name).expect(name);
    all[position("SQLITE_OK")..=position("SQLITE_OK_SYMLINK")]
        .iter()
        .cloned()
        .collect()
}

/// Returns rusqlite's error messages, with SQLite's constant names replaced by their numbers.
/// Constants without a message are skipped, because rusqlite prints only their names.
fn rusqlite() -> Vec<Text> {
    let sources = [
        crate_source("rusqlite", "0.37.0"),
        crate_source("libsqlite3-sys", "0.35.0"),
    ];
    let mut texts = texts_of(ask("dqlite", "rusqlite_texts").args(sources));
    texts.retain(|[_, code, text]| code != text);
    for [_, code, _] in &mut texts {
        if let Some(row) = table(Domain::SQLITE).by_name(code.as_str()) {
            *code = row.native().to_string();
        }
    }
    texts
}
