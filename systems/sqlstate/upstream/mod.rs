//! Compares the table with PostgreSQL's list of codes, psycopg's exception classes and the server's
//! error messages.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::catalog::table;
use derrno_tests::workspace::unpacked;

use crate::check::check;
use crate::clients::{ask, python_version, read_facts};
use crate::fact::{Compared, Fact};
use crate::headers::version;

#[test]
fn matches_upstream() {
    let compared = compare();
    check("sqlstate", &compared, &[]);
}

/// A reimplementation of `MAKE_SQLSTATE` from elog.h.
fn make_sqlstate(characters: &str) -> i64 {
    characters
        .bytes()
        .rev()
        .fold(0, |number, byte| number << 6 | i64::from(byte - b'0'))
}

/// Parses errcodes.txt. Each line contains the SQLSTATE, a category (E, W or S), the macro name,
/// and usually a condition name.
fn errcodes() -> Vec<Fact> {
    let path = "usr/share/postgresql/15/errcodes.txt";
    let text = std::fs::read_to_string(unpacked(path)).expect("a readable file");
    let mut facts = Vec::new();
    for line in text
        .lines()
        .filter(|line| !line.starts_with('#') && !line.starts_with("Section:"))
    {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [characters, letter, names @ ..] = words.as_slice() else {
            continue;
        };
        assert!(["E", "W", "S"].contains(letter), "{path}: {line}");
        let number = make_sqlstate(characters);
        facts.extend(
            names
                .iter()
                .chain([characters])
                .map(|name| Fact::name(Domain::SQLSTATE, number, name)),
        );
    }
    // This code was added in a minor release, so the installed version may not have it.
    let late = "22P07";
    if !facts.iter().any(|fact| fact.value == late) {
        facts.push(Fact::name(Domain::SQLSTATE, make_sqlstate(late), late));
    }
    facts
}

/// Compares the table with errcodes.txt and psycopg.
fn compare() -> Vec<Compared> {
    let mut psycopg = ask("sqlstate", "psycopg");
    let classes: Vec<_> = read_facts(&mut psycopg, "")
        .into_iter()
        .map(|fact| Fact {
            code: make_sqlstate(&fact.code).to_string(),
            ..fact
        })
        .collect();
    let release = version("postgresql-15");
    let release = release.split('.').next().expect("a major release");
    vec![
        Compared::new(
            Domain::SQLSTATE,
            "errcodes.txt of PostgreSQL",
            release,
            &errcodes(),
        ),
        Compared::new(
            Domain::SQLSTATE,
            "psycopg",
            &python_version("psycopg"),
            &classes,
        ),
    ]
}

/// Returns the strings in a binary, with `{}` in place of printf specifiers.
fn strings(path: &Path) -> BTreeSet<String> {
    let program = std::fs::read(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let strings = program
        .split(|byte| *byte == 0)
        .filter_map(|string| std::str::from_utf8(string).ok());
    strings
        .map(|string| {
            string
                .replace("%s", "{}")
                .replace("%d", "{}")
                .replace("%u", "{}")
        })
        .collect()
}

/// Replaces each `{x}` in a row's text with `{}`.
fn normal(text: &str) -> String {
    let mut parts = text.split('{');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |all, part| {
        all + "{}" + part.split_once('}').map_or("", |(_, rest)| rest)
    })
}

#[test]
fn every_text_is_in_the_server_or_libpq() {
    let server = strings(&unpacked("usr/lib/postgresql/15/bin/postgres"));
    let library = format!("/usr/lib/{}-linux-gnu/libpq.so.5", std::env::consts::ARCH);
    let library = strings(Path::new(&library));
    let mut checked = BTreeMap::<&str, usize>::new();
    for row in table(Domain::SQLSTATE).rows() {
        let text = Some((Client::POSTGRES, row.text())).filter(|(_, text)| {
            !text.is_empty() && row.context_number() != derrno::codes::sqlstate::COCKROACH.number()
        });
        for (client, text) in derrno_codes::prints(&row).iter().copied().chain(text) {
            *checked.entry(client.name()).or_default() += 1;
            let found = match client {
                Client::POSTGRES => server.contains(&normal(text)),
                // libpq explains the probable cause on the following lines.
                _ => library
                    .iter()
                    .any(|string| string.split('\n').next() == Some(text)),
            };
            assert!(found, "{}: {client:?} has no text `{text}`", row.status());
        }
    }
    println!("{checked:?}");
    assert!(
        checked["PostgreSQL"] > 50 && checked["libpq"] > 1,
        "{checked:?}"
    );
}
