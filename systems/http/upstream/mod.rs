//! Compares the table with the `http` crate, Python's `http` module and nginx.

use std::process::Command;

use derrno::Domain;
use derrno_tests::workspace::{python, stdout, unpacked};

use crate::check::check;
use crate::clients::crate_source;
use crate::fact::{Compared, Fact};
use crate::headers::version;

#[test]
fn matches_upstream() {
    let crate_http = crate_source("http", HTTP).join("src/status.rs");
    let crate_http = std::fs::read_to_string(&crate_http).expect("the source of the crate http");
    let version = stdout(
        Command::new(python()).args(["-c", "import sys; print('%d.%d' % sys.version_info[:2])"]),
    );
    let phrases = "from http import HTTPStatus\nfor s in HTTPStatus: print(s.value, s.phrase)";
    let phrases = stdout(Command::new(python()).args(["-c", phrases]));
    let compared = [
        Compared::new(
            Domain::HTTP,
            "http (crates.io)",
            HTTP,
            &in_macro(&crate_http),
        ),
        Compared::new(
            Domain::HTTP,
            "http.HTTPStatus",
            version.trim(),
            &lines(phrases.lines()),
        ),
        nginx(),
    ];
    check("http", &compared, &[]);
}

/// The version of the `http` crate to compare with.
const HTTP: &str = "1.5.0";

/// Parses the `http` crate's statuses, such as `(404, NOT_FOUND, "Not Found");`, using the phrase
/// as the name.
fn in_macro(source: &str) -> Vec<Fact> {
    let entries = source.lines().filter_map(|line| {
        let (number, rest) = line.trim().strip_prefix('(')?.split_once(", ")?;
        let phrase = rest.split('"').nth(1)?;
        Some(Fact::name(Domain::HTTP, number.parse().ok()?, phrase))
    });
    entries.collect()
}

/// Parses `number phrase` lines. The lines need not cover every status, but each phrase must be the
/// name or an alias of the corresponding row.
fn lines<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<Fact> {
    let facts = lines.filter_map(|line| {
        let (number, phrase) = line.split_once(' ')?;
        let number: i64 = number
            .parse()
            .ok()
            .filter(|number| (100..600).contains(number))?;
        let fact = Fact {
            fact: "alias".into(),
            ..Fact::name(Domain::HTTP, number, phrase)
        };
        (!phrase.is_empty()).then_some(fact)
    });
    facts.collect()
}

/// Compares the status lines in the nginx binary.
fn nginx() -> Compared {
    let program = std::fs::read(unpacked("usr/sbin/nginx")).expect("a readable program");
    let texts = program
        .split(|byte| *byte == 0)
        .filter_map(|text| std::str::from_utf8(text).ok());
    let texts =
        texts.filter(|text| text.is_ascii() && text.len() > 5 && text.as_bytes()[3] == b' ');
    Compared::new(Domain::HTTP, "nginx", &version("nginx"), &lines(texts))
}
