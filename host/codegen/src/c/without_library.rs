//! `include/derrno/without_library.h`: what the headers over clients take from the library, for who has none.

use std::fmt::Write;

use derrno_codes::{Definition, RowDecl, Space};

use super::FITS;
use super::vocabulary::{codes, of_domain};

const FILE: &str = include_str!("without_library.h");

/// Whose texts tell causes apart.
const TOLD_BY_TEXT: [&str; 5] = ["jetstream", "sqlstate", "redis", "amqp", "mysql"];

/// The whole text of the file. `headers` is that of the headers over clients: it has the constants that they use.
///
/// # Panics
/// When two codes would be one constant.
#[must_use]
pub fn without_library(all: &[Definition], headers: &str) -> String {
    let find = |name| all.iter().find(|domain| domain.name == name).expect("a built-in domain");
    let (mut forms, mut constants) = (String::new(), String::new());
    for name in TOLD_BY_TEXT {
        let domain = find(name);
        let rows = &domain.rows;
        let has_causes = |row: &&RowDecl| {
            let causes =
                |other: &RowDecl| other.native == row.native && other.context != 0 && !other.text.is_empty();
            !row.text.is_empty() && (domain.space == Space::Names || rows.iter().any(causes))
        };
        let _ = writeln!(forms, "#ifdef {}", of_domain(domain));
        for row in rows.iter().filter(has_causes) {
            let text = super::text::quoted(row.text);
            let _ = writeln!(
                forms,
                "        {{{}, {}, {}, {text}}},",
                of_domain(domain),
                row.context,
                row.native
            );
        }
        forms += "#endif\n";
    }
    let words: Vec<&str> = [headers, FILE]
        .iter()
        .flat_map(|text| text.split(|c: char| !c.is_alphanumeric() && c != '_'))
        .collect();
    for domain in all {
        let all = codes([domain].into_iter()).unwrap_or_else(|sentence| panic!("{sentence}"));
        let is_used = |line: &&str| {
            line.split(' ').nth(1).is_some_and(|name| line.starts_with('#') && words.contains(&name))
        };
        let used: Vec<&str> = all.lines().filter(is_used).collect();
        if !used.is_empty() {
            let _ = write!(constants, "\n#ifdef {}\n{}\n#endif\n", of_domain(domain), used.join("\n"));
        }
    }
    let redis = find("redis").number;
    FILE.replace("@FITS@", FITS.trim_end())
        .replace("@FORMS@\n", &forms)
        .replace("@CODES@", constants.trim_end())
        .replace("@REDIS@", &redis.to_string())
}
