//! Compares the table with MariaDB's headers, MySQL's error list, Connector/Python, and the error
//! messages in the server and client binaries.

use std::path::PathBuf;
use std::process::Command;

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::catalog::{declared, get, matches_name, table};
use derrno_tests::workspace::{mysql, python, stdout, unpacked};

use crate::check::check;
use crate::clients::python_version;
use crate::fact::{Compared, Fact};
use crate::headers::{header, symbols, version};

#[test]
fn matches_upstream() {
    let compared = compare();
    check("mysql", &compared, &[]);
}

/// Reads a source file from Connector/Python.
fn connector(path: &str) -> String {
    let packages = python()
        .ancestors()
        .nth(2)
        .expect("the environment")
        .join("lib");
    let versions = std::fs::read_dir(&packages).expect("its packages");
    let paths = versions.map(|entry| entry.expect("an entry").path());
    let path: PathBuf = paths
        .map(|version| version.join("site-packages/mysql/connector").join(path))
        .next()
        .expect("a Python");
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Prefixes of range markers and reserved numbers.
const NOT_CODES: &[&str] = &[
    "ER_ERROR_FIRST",
    "ER_ERROR_LAST",
    "ER_UNUSED_",
    "CR_MIN_",
    "CR_MAX_",
    "CR_MYSQL_LAST_",
    "CR_MARIADB_LAST_",
];

/// Returns the number, name and message of each error that MySQL sends.
fn messages() -> Vec<(i64, String, String)> {
    let file = mysql().join("share/mysql/messages_to_clients.txt");
    let (mut number, mut all) = (0, Vec::new());
    for line in std::fs::read_to_string(file).expect("its messages").lines() {
        if let Some(start) = line.strip_prefix("start-error-number ") {
            number = start.parse().expect("a number");
        } else if line.starts_with(|c: char| c.is_ascii_uppercase()) {
            let name = line.split_whitespace().next().expect("a name");
            all.push((number, name.to_owned(), String::new()));
            number += 1;
        } else if let (Some(text), Some(last)) = (line.trim().strip_prefix("eng "), all.last_mut())
        {
            let text = text
                .strip_prefix('"')
                .and_then(|text| text.strip_suffix('"'))
                .unwrap_or(text);
            last.2 = text
                .replace("\\n", "")
                .replace("\\\"", "\"")
                .replace("\\\\", "\\");
        }
    }
    all
}

/// Neither TiDB nor MariaDB 11 and later is available as a package, so their codes were taken from
/// the source code.
const IN_SOURCE: &[&str] = &["MariaDB/server:sql/", "pingcap/tidb:"];

/// Returns the numbers of the rows whose `reference` column points to one of `sources`.
fn read_in(sources: &[&str]) -> Vec<i64> {
    let read = |line: &&_| {
        sources
            .iter()
            .any(|source| get(line, "reference").starts_with(source))
    };
    declared(Domain::MYSQL)
        .iter()
        .filter(read)
        .map(|line| get(line, "native").parse().expect("a number"))
        .collect()
}

#[test]
fn table_matches_mysql_message_list() {
    let messages = messages();
    // MariaDB's header covers the codes up to 3060. MariaDB may have reused the number of an
    // obsolete code.
    let is_missing = |(number, name, _): &&(i64, String, String)| {
        let rows = || {
            table(Domain::MYSQL)
                .rows()
                .filter(|row| i64::from(row.native()) == *number)
        };
        let is_left =
            name.starts_with("OBSOLETE_") && rows().next().is_some() || name.ends_with("_UNUSED");
        let has_name = |row| matches_name(&row, name) || row.name() == format!("{name}_MYSQL");
        *number > 3060 && !is_left && !rows().any(has_name)
    };
    let missing: Vec<_> = messages.iter().filter(is_missing).collect();
    assert!(missing.is_empty(), "the rows of mysql lack {missing:?}");
    let of_mysql = read_in(&["mysql/mysql-server:"]).into_iter();
    let gone: Vec<_> = of_mysql
        .filter(|n| !messages.iter().any(|(number, ..)| number == n))
        .collect();
    assert!(gone.is_empty(), "MySQL has no such number: {gone:?}");
}

/// Compares the table with MariaDB and Connector/Python. Each has codes that the other lacks, so a
/// row only needs to appear in one of them.
fn compare() -> Vec<Compared> {
    let mariadb: Vec<(String, i64)> = ["mariadb/mysqld_error.h", "mariadb/errmsg.h"]
        .iter()
        .flat_map(|file| symbols(&header(file, "libmariadb-dev"), &["ER_", "WARN_", "CR_"]))
        .filter(|(name, _)| !NOT_CODES.iter().any(|begins| name.starts_with(begins)))
        .collect();
    let oracle: Vec<(String, i64)> = connector("errorcode.py")
        .lines()
        .filter_map(|line| line.split_once(" = "))
        .filter_map(|(name, number)| Some((name.to_owned(), number.parse().ok()?)))
        .filter(|(name, _)| !name.starts_with("OBSOLETE_") && !name.contains("UNUSED"))
        // Connector/Python's list is off by one at 3230. In MariaDB, the codes from 4002 to 5026
        // have different meanings, except for 4031.
        .filter(|(_, number)| {
            *number != 3230 && (*number < 4002 || *number == 4031 || (5050..6000).contains(number))
        })
        .filter(|(_, number)| *number > 3060 || table(Domain::MYSQL).row(*number as i32).is_some())
        .map(
            |(name, number)| match table(Domain::MYSQL).by_name(format!("{name}_MYSQL")) {
                Some(row) if i64::from(row.native()) == number => (row.name().to_owned(), number),
                _ => (name, number),
            },
        )
        .collect();
    let alone = [read_in(&["mysql/mysql-server:"]), read_in(IN_SOURCE)].concat();
    let one = |upstream, version: String, ours: &[(String, i64)], others: &[(String, i64)]| {
        let facts: Vec<_> = ours
            .iter()
            .map(|(name, number)| Fact::name(Domain::MYSQL, *number, name))
            .collect();
        let mut compared = Compared::new(Domain::MYSQL, upstream, &version, &facts);
        let in_other = |name: &str| {
            let native = table(Domain::MYSQL)
                .by_name(name)
                .map(|row| i64::from(row.native()));
            others
                .iter()
                .map(|(_, number)| number)
                .chain(&alone)
                .any(|number| Some(*number) == native)
        };
        compared
            .differences
            .retain(|[name, how]| how != "derrno only" || !in_other(name));
        compared
    };
    vec![
        one(
            "mysqld_error.h, errmsg.h",
            version("libmariadb-dev"),
            &mariadb,
            &oracle,
        ),
        one(
            "mysql-connector-python",
            python_version("mysql-connector-python"),
            &oracle,
            &mariadb,
        ),
    ]
}

/// Expands MariaDB's format specifier that puts a name in backticks.
fn in_backticks(format: &str) -> String {
    let mut parts = format.split("%`");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |all, part| {
        let (width, rest) = part.split_once('s').unwrap_or((part, ""));
        format!("{all}`%{width}s`{rest}")
    })
}

/// Returns whether `text` contains the pattern's literal parts in order, with the first part at the
/// very beginning.
fn fits(pattern: &str, text: &str) -> bool {
    let mut parts = pattern.split('{');
    let Some(mut rest) = text.strip_prefix(parts.next().unwrap_or_default()) else {
        return false;
    };
    parts
        .map(|part| part.split_once('}').map_or(part, |(_, literal)| literal))
        .all(|part| {
            let found = rest.find(part);
            rest = found.map_or(rest, |at| &rest[at + part.len()..]);
            found.is_some()
        })
}

#[test]
fn every_text_is_in_a_server_or_client() {
    let library = format!(
        "/usr/lib/{}-linux-gnu/libmariadb.so.3",
        std::env::consts::ARCH
    );
    let debian = [
        unpacked("usr/share/mysql/english/errmsg.sys"),
        unpacked("usr/sbin/mariadbd"),
        library.into(),
    ];
    let mut strings = Command::new("strings");
    let strings = stdout(
        strings
            .args(["-n", "10"])
            .args(debian)
            .arg(mysql().join("bin/mysqld")),
    );
    let mut known: Vec<String> = strings
        .lines()
        .filter(|text| text.contains(' '))
        .map(str::to_owned)
        .collect();
    known.extend(
        connector("locales/eng/client_error.py")
            .split('"')
            .map(str::to_owned),
    );
    known.extend(messages().into_iter().map(|(_, _, text)| text));
    // Substitute the format arguments that distinguish rows with the same number.
    for (format, filled) in [
        ("the %s option", "the --read-only option"),
        ("Got error %d", "Got error 149"),
    ] {
        let filled = known
            .iter()
            .filter(|text| text.contains(format))
            .map(|text| text.replace(format, filled));
        known.extend(filled.collect::<Vec<_>>());
    }
    known.extend(
        known
            .iter()
            .filter(|text| text.contains("%`"))
            .map(|text| in_backticks(text))
            .collect::<Vec<_>>(),
    );
    known.sort_unstable();
    let (mut checked, mut unknown) = (0, Vec::new());
    let in_source = read_in(IN_SOURCE);
    for row in table(Domain::MYSQL)
        .rows()
        .filter(|row| !in_source.contains(&i64::from(row.native())))
    {
        let texts = derrno_codes::prints(&row)
            .iter()
            .filter(|(client, _)| *client == Client::MYSQL);
        for text in texts
            .map(|(_, text)| *text)
            .chain([row.text()])
            .filter(|text| !text.is_empty())
        {
            checked += 1;
            let bare = text.replace("'`{x}`'", "'{x}'"); // a name may be quoted in backticks
            let begins = bare.split('{').next().unwrap_or_default();
            let from = known.partition_point(|known| known.as_str() < begins);
            let mut near = known[from..]
                .iter()
                .take_while(|known| known.starts_with(begins));
            if !near.any(|known| fits(&bare, known)) {
                unknown.push(format!("{}: {text}", row.status()));
            }
        }
    }
    println!("{checked} texts, {} of them unknown", unknown.len());
    assert!(
        unknown.is_empty(),
        "no server or client has these texts:\n{}",
        unknown.join("\n")
    );
    assert!(checked - unknown.len() > 100, "{checked}");
}
