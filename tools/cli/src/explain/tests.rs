//! Tests that cover every row. They run in-process for speed.

use derrno::{Domain, Row};

use super::{Explain, explain};

fn prints(code: &str, all: bool, full: bool, json: bool) -> String {
    let mut out = Vec::new();
    let done = explain(
        Explain {
            code: vec![code.to_owned()],
            all,
            full,
            json,
        },
        &mut out,
    );
    assert!(done.is_ok(), "derrno explain '{code}'");
    anstream::adapter::strip_str(&String::from_utf8(out).expect("UTF-8")).to_string()
}

fn full(code: &str) -> String {
    prints(code, false, true, false)
}

fn json(code: &str) -> String {
    prints(code, false, false, true)
}

/// Returns the codes that are explained, in order.
fn titles(code: &str) -> Vec<String> {
    let text = prints(code, true, false, false);
    let blocks = text
        .split("\n\n")
        .filter(|block| !block.starts_with("Possible causes") && !block.starts_with("Cause"));
    blocks
        .map(|block| {
            block
                .lines()
                .next()
                .unwrap_or_default()
                .split("  ")
                .next()
                .unwrap()
                .to_owned()
        })
        .collect()
}

fn rows() -> impl Iterator<Item = Row> {
    Domain::ALL
        .iter()
        .flat_map(|domain| domain.table().expect("all features are on").rows())
}

#[test]
fn every_row_is_explained_by_its_code() {
    for row in rows() {
        let code = row.status().to_string();
        // Query a variant by number, because its name may be a prefix of another name.
        assert_eq!(
            titles(&code)[0],
            row.status().to_string(),
            "derrno explain '{code}'"
        );
        let text = full(&code);
        for word in [row.verdict().kind().name(), row.table().source()]
            .into_iter()
            .chain(row.message().split("; ").map(|part| &part[1..]))
        {
            assert!(
                text.contains(word),
                "derrno explain '{code}' does not say: {word}"
            );
        }
        for cause in derrno_codes::causes(&row) {
            for word in [
                cause.summary,
                cause.check,
                cause.fix,
                cause.source,
                derrno_codes::if_persistent(&row),
            ] {
                assert!(
                    text.contains(word),
                    "derrno explain '{code}' does not say: {word}"
                );
            }
        }
    }
}

#[test]
fn every_row_is_found_by_its_names() {
    for row in rows().filter(|row| row.context_number() == 0) {
        for name in row
            .aliases()
            .chain([row.name()])
            .filter(|name| !name.contains('@'))
        {
            let found = titles(&format!("{}:{name}", row.table().name()));
            assert!(
                found.contains(&row.status().to_string()),
                "derrno explain '{name}' lacks {}: {found:?}",
                row.status()
            );
        }
    }
}

#[test]
fn notes_are_printed_with_full_and_json() {
    let noted: Vec<_> = rows()
        .filter(|row| !derrno_codes::note(row).is_empty())
        .collect();
    assert!(noted.len() > 30, "{} notes", noted.len());
    for row in noted {
        let code = row.status().to_string();
        assert!(
            full(&code).contains(&format!("\n  note      {}\n", derrno_codes::note(&row))),
            "{code}"
        );
        let json: serde_json::Value = serde_json::from_str(&json(&code)).expect("JSON");
        assert_eq!(json["found"][0]["note"], derrno_codes::note(&row), "{code}");
    }
    assert!(!full("zookeeper:-4").contains("\n  note "));
}
