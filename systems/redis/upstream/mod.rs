//! Compares the tables with the error prefixes in redis-server and with hiredis's header.

use derrno::Domain;
use derrno_tests::workspace::unpacked;

use crate::check::check;
use crate::fact::{Compared, Fact};
use crate::headers::{header, symbols, version};

#[test]
fn matches_upstream() {
    let compared = [redis(), hiredis()];
    check("redis", &compared, &[]);
}

/// Compares the error prefixes in the server binary.
fn redis() -> Compared {
    let program = std::fs::read(unpacked("usr/bin/redis-server")).expect("a readable program");
    let lines = program.split(|byte| !matches!(byte, b' '..=b'~'));
    let words = lines.filter_map(|line| {
        let (word, _) = std::str::from_utf8(line)
            .ok()?
            .strip_prefix('-')?
            .split_once(' ')?;
        let is_code = word.len() > 2 && word.bytes().all(|byte| byte.is_ascii_uppercase());
        is_code.then(|| Fact {
            domain: Domain::REDIS,
            code: word.into(),
            fact: "text".into(),
            value: String::new(),
        })
    });
    Compared::new(
        Domain::REDIS,
        "redis-server",
        &version("redis-server"),
        &words.collect::<Vec<_>>(),
    )
}

fn hiredis() -> Compared {
    let codes = symbols(
        &header("hiredis/read.h", "libhiredis-dev"),
        &["REDIS_ERR", "REDIS_OK"],
    );
    let facts = codes
        .into_iter()
        .map(|(name, number)| Fact::name(Domain::HIREDIS, number, &name));
    Compared::new(
        Domain::HIREDIS,
        "hiredis/read.h",
        &version("libhiredis-dev"),
        &facts.collect::<Vec<_>>(),
    )
}
