//! Compares the tables with the hand-written CSV files in `systems/*/upstream`. The `upstream` test
//! target compares the tables with upstream's own headers and packages.

use std::collections::BTreeSet;

use derrno::{Domain, Row};
use derrno_tests::catalog::{
    Line, declared, file, get, matches_name, parents, retry_decision, row_with_text, table,
    upstream,
};

/// Returns the row described by a line in a transcribed list.
fn row(domain: Domain, line: &Line) -> Option<Row> {
    let (table, name, text) = (table(domain), get(line, "name"), get(line, "text"));
    let native = match get(line, "native") {
        "" => table.by_name(name)?.native(),
        native => native.parse().expect("a number"),
    };
    match (get(line, "context"), text) {
        ("", "") => table
            .rows()
            .find(|row| row.native() == native && matches_name(row, name)),
        ("", text) => row_with_text(domain, Some(native), text),
        (context, _) => table.row_in(native, context.parse().expect("a number")),
    }
}

/// If no package lists all codes of a domain, `upstream/<domain>.csv` contains a list transcribed
/// from upstream's source.
#[test]
fn transcribed_lists_and_tables_agree_in_both_directions() {
    let lists = Domain::ALL
        .iter()
        .map(|domain| (*domain, upstream(domain.name())));
    let lists: Vec<_> = lists.filter(|(_, lines)| !lines.is_empty()).collect();
    assert!(!lists.is_empty(), "no list was found");
    for (domain, lines) in lists {
        let mut seen = BTreeSet::new();
        for line in &lines {
            let at = get(line, "at");
            let row =
                row(domain, line).unwrap_or_else(|| panic!("{at}: codes.csv has no such row"));
            seen.insert(row.index());
            let yes = |set: bool| if set { "yes" } else { "" };
            for (column, ours) in [
                ("class", row.raised_as().map_or("", |class| class.name())),
                ("parent", &parents(&row)),
                ("retired", yes(row.is_retired())),
                ("closes", yes(row.closes())),
            ] {
                if let Some(theirs) = line.get(column).filter(|theirs| *theirs != "*") {
                    assert_eq!(ours, theirs, "{at}: {column} of {}", row.status());
                }
            }
        }
        // Variants cannot be checked against a list that has only numbers and names.
        let has_variants = ["context", "text"]
            .iter()
            .any(|column| lines[0].contains_key(*column));
        for row in table(domain)
            .rows()
            .filter(|row| has_variants || row.context_number() == 0)
        {
            assert!(
                seen.contains(&row.index()),
                "upstream/{domain}.csv has no line for {}",
                row.status()
            );
        }
    }
}

#[test]
fn a_name_that_is_left_out_has_no_row() {
    for line in upstream("left-out") {
        let table = table(Domain::by_name(get(&line, "domain")).expect("a domain"));
        assert!(
            table.by_name(get(&line, "name")).is_none(),
            "{}: the name has a row now",
            get(&line, "at")
        );
    }
}

#[test]
fn each_retry_difference_from_upstream_has_a_reason() {
    // Lines that name a client in the `by` column are checked by the `upstream` target, which runs
    // that client.
    let reasons: Vec<Line> = upstream("retry")
        .into_iter()
        .filter(|line| get(line, "by").is_empty())
        .collect();
    let (mut used, mut unexplained) = (BTreeSet::new(), Vec::new());
    for domain in Domain::ALL {
        for line in declared(*domain) {
            let theirs = match get(&line, "upstream_retry") {
                "true" => "yes",
                "false" => "no",
                _ => continue,
            };
            let key = (
                get(&line, "name"),
                get(&line, "context").parse().unwrap_or(0),
            );
            let row = table(*domain)
                .rows()
                .find(|row| (row.name(), row.context_number()) == key)
                .expect("a row");
            let ours = retry_decision(row.verdict());
            let explains = |reason: &&Line| {
                let (native, name) = (get(reason, "native"), get(reason, "name"));
                let by_text = || row_with_text(*domain, Some(row.native()), name);
                [domain.name(), theirs, ours]
                    == ["domain", "upstream", "derrno"].map(|column| get(reason, column))
                    && (native.is_empty() || native == row.native().to_string())
                    && (matches_name(&row, name) || by_text() == Some(row))
            };
            let found: Vec<_> = reasons
                .iter()
                .filter(explains)
                .map(|reason| get(reason, "at"))
                .collect();
            if ours != theirs && found.is_empty() {
                unexplained.push(format!(
                    "{domain},{},{},{theirs},{ours},,<reason>",
                    row.native(),
                    row.name()
                ));
            }
            used.extend(found);
        }
    }
    assert!(
        unexplained.is_empty(),
        "add to the system's upstream/retry.csv:\n{}",
        unexplained.join("\n")
    );
    let obsolete: Vec<_> = reasons
        .iter()
        .map(|line| get(line, "at"))
        .filter(|at| !used.contains(at))
        .collect();
    assert!(
        obsolete.is_empty(),
        "these lines no longer apply; remove them: {obsolete:#?}"
    );
}

#[test]
fn each_kind_keeps_its_defaults_and_projections() {
    use derrno::{Advice, Kind, Verdict};
    let lines = file("tests/data/snapshots/kinds.csv");
    assert_eq!(lines.len(), usize::from(Kind::COUNT));
    for (number, line) in (0..).zip(&lines) {
        let kind = Kind::from_number(number);
        let verdict = Verdict::from_kind(kind);
        let ours = [
            number.to_string(),
            kind.name().into(),
            kind.family().name().into(),
            kind.grpc().name().into(),
            kind.to_http().to_string(),
            kind.errno().name().into(),
            verdict.advice().name().into(),
            verdict.effect().name().into(),
            verdict.severity().name().into(),
        ];
        let columns = [
            "number", "name", "family", "grpc", "http", "errno", "advice", "effect", "severity",
        ];
        for (column, ours) in columns.iter().zip(ours) {
            assert_eq!(ours, get(line, column), "kind {kind}: {column}");
        }
        assert_eq!(verdict.kind(), kind);
    }
    let unknown = Kind::from_number(Kind::COUNT);
    assert_eq!((unknown.number(), unknown.name()), (Kind::COUNT, "unknown"));
    assert_eq!(Advice::from_number(15).name(), "unknown");
}
