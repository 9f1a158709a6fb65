//! Tests that cover every row. They run in-process for speed.

use std::collections::BTreeMap;

use derrno::{Domain, Row, Status};
use derrno_text::Meaning;

use super::{Explain, candidates, explain};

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

/// Returns each name and number that several domains use, in capital letters, with its rows.
fn shared_keys() -> BTreeMap<String, Vec<Row>> {
    let mut keys: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for row in rows().filter(|row| row.context_number() == 0) {
        let domain = row.table().domain();
        let is_numbered = !domain.has_symbolic_codes() && !domain.is_sqlstate();
        let number = is_numbered.then(|| row.native().to_string());
        for key in row
            .aliases()
            .chain([row.name()])
            .map(str::to_owned)
            .chain(number)
        {
            keys.entry(key.to_ascii_uppercase()).or_default().push(row);
        }
    }
    keys.retain(|_, rows| {
        rows.iter()
            .any(|row| row.table().domain() != rows[0].table().domain())
    });
    keys
}

/// Returns the code that is explained for an input, and what is said about the write.
fn first(input: &str) -> (Status, String) {
    let all = candidates(input).unwrap_or_else(|_| panic!("{input} is unknown"));
    let Meaning::Status(code) = all[0].meaning else {
        panic!("{input} is not a code")
    };
    (code, all[0].answer(&all, input).write)
}

#[test]
fn a_shared_name_or_number_warns_if_its_domains_disagree_about_the_write() {
    let outcome = |code: Status| (code.verdict().effect(), code.verdict().doubt());
    let mut warnings = 0;
    for (key, rows) in shared_keys() {
        let is_constant = key.chars().all(|c| c.is_ascii_uppercase() || c == '_');
        let qualified = is_constant.then(|| format!("Some.Type.{key}"));
        for input in qualified.iter().chain([&key]) {
            let (shown, write) = first(input);
            let is_rival = |code: &Status| {
                code.table_domain() != shown.table_domain() && outcome(*code) != outcome(shown)
            };
            if candidates(input).is_ok_and(|all| all[0].finding.is_some()) {
                // The name is also a message, so it is explained as a log line.
                let is_cautious = write.is_empty() || write.contains("it may have been applied");
                let is_disputed = rows.iter().any(|row| is_rival(&row.status()));
                assert!(is_cautious || !is_disputed, "{input}: {write}");
                assert!(!write.contains('`'), "{input}: {write}");
                continue;
            }
            let example = write.split('`').nth(1).map(first);
            for rival in rows.iter().map(|row| row.status()).filter(is_rival) {
                let names_it = write.contains(rival.table_domain().name());
                assert!(
                    names_it && example.is_some(),
                    "{input} hides {rival}: {write}"
                );
            }
            // This also rules out a needless warning.
            if let Some((chosen, plain)) = example {
                assert!(is_rival(&chosen), "{input}: {write}");
                assert_eq!(plain, Meaning::Status(chosen).answer().write, "{input}");
                warnings += 1;
            }
        }
    }
    assert!(warnings > 100, "{warnings} warnings");
}

#[test]
fn every_format_warns_about_a_shared_name_or_number() {
    for (input, rival) in [
        ("UNIMPLEMENTED", "grpc"),
        ("Status.Code.UNIMPLEMENTED", "grpc"),
        ("HttpStatus.CONFLICT", "http"),
        ("14", "grpc"),
    ] {
        let (_, write) = first(input);
        assert!(write.contains(rival), "{input}: {write}");
        for (all, full) in [(false, false), (true, false), (false, true)] {
            let text = prints(input, all, full, false).replace('\n', " ");
            assert!(text.contains(&write), "{text}");
        }
        let json: serde_json::Value = serde_json::from_str(&json(input)).expect("JSON");
        let best = &json["found"][0];
        assert!(
            best["answer"]
                .as_str()
                .is_some_and(|text| text.contains(&write)),
            "{best}"
        );
        assert_eq!(best["confidence"], "possible", "{input}");
    }
}

#[test]
fn a_bare_negative_number_may_be_a_negated_errno() {
    for input in ["-104", "0xffffff98", "-104+sent_once"] {
        let (_, write) = first(input);
        assert!(write.contains("`errno:104"), "{input}: {write}");
    }
    let (_, write) = first("-118");
    assert!(write.contains("EHOSTUNREACH"), "newlib's number: {write}");
    for input in [
        "gai:-104",
        "EAI_INTR",
        "-104 EAI_INTR",
        "-104+not_sent",
        "-4@7",
    ] {
        let (_, write) = first(input);
        assert!(!write.contains("errno"), "{input}: {write}");
    }
}
