//! Checks that the JSON export matches its schema, and is enough to classify as the library does.

use std::collections::{BTreeSet, HashSet};
use std::process::Command;

use derrno::{Domain, Facts, Operation, Status};
use derrno_codes::Definition;
use derrno_codes::codegen::tables::rules::parts;
use derrno_tests::c::write;
use derrno_tests::workspace::{python, root, scratch, stdout, tool};
use serde_json::json;

/// Returns the arguments of `classify` in examples/from_export.py and the library's answer, as JSON.
fn case(status: Status, text: &str) -> String {
    let verdict = status.with_wording(text).verdict();
    let (domain, context) = (status.table_domain().name(), status.context_number());
    let facts = Vec::from_iter(status.facts().names());
    let expected = json!({
        "kind": verdict.kind().name(),
        "advice": verdict.advice().name(),
        "effect": verdict.effect().name(),
        "severity": verdict.severity().name(),
        "origin": verdict.origin().name(),
        "lost": verdict.lost().name(),
        "doubt": Vec::from_iter(verdict.doubt().names()),
        "unlisted": verdict.is_unlisted(),
        "may_retry": verdict.may_retry(Operation::SINGLE_WRITE),
        "may_retry_idempotent": verdict.may_retry(Operation::IDEMPOTENT),
    });
    let arguments = json!([domain, status.native(), context, text, facts]);
    format!("[{arguments},{expected}]")
}

/// Returns the number and context of each row, its neighbors, and the edges of each fallback rule.
fn codes(domain: &Definition) -> BTreeSet<(i32, u16)> {
    let around = |native: i32| [native.wrapping_sub(1), native, native.wrapping_add(1)];
    let mut codes = BTreeSet::new();
    for row in &domain.rows {
        let extended = row.native | !domain.primary_mask;
        for native in around(row.native).into_iter().chain([extended]) {
            codes.extend([(native, 0), (native, row.context)]);
        }
    }
    let mut contexts = vec![0];
    contexts.extend(domain.contexts.iter().map(|context| context.number));
    contexts.extend((400..600).filter(|_| domain.status_is_context));
    let edges = domain
        .unlisted
        .iter()
        .flat_map(|rule| [*rule.natives.start(), *rule.natives.end()]);
    for native in edges.chain([0, i32::MAX]).flat_map(around) {
        codes.extend(contexts.iter().map(|context| (native, *context)));
    }
    codes
}

#[test]
fn the_export_is_valid_and_enough_to_classify() {
    let (mut cases, mut seen) = (Vec::new(), HashSet::new());
    for domain in derrno_codes::definitions() {
        let status = |native| Status::new(Domain::new(domain.number), native);
        for (native, context) in codes(domain) {
            let status = status(native).with_context_number(context);
            let verdict = status.verdict();
            // Each class of verdicts is tried once with every combination of facts.
            let class = (
                verdict.effect(),
                verdict.doubt(),
                verdict.may_retry(Operation::IDEMPOTENT),
            );
            let last = if seen.insert(class) { 0xff } else { 0 };
            cases
                .extend((0..=last).map(|bits| case(status.with_facts(Facts::from_bits(bits)), "")));
        }
        for (wording, row) in domain.wordings() {
            let text = parts(wording).join("some\nname");
            for text in [
                format!("x{text}"),
                format!("{text}x"),
                text.to_uppercase(),
                text,
            ] {
                cases.extend([row.native, 0].map(|native| case(status(native), &text)));
            }
        }
    }
    let out = scratch("export");
    let mut export = Command::new(tool());
    export.args(["export", "--format", "json", "--table"]);
    let export = stdout(export.arg(root("examples/pump.csv")));
    let cases = format!("[{}]", cases.join(",\n"));
    write(&out, &[("export.json", &export), ("cases.json", &cases)]);
    let mut check = Command::new(python());
    check.arg(root("tests/programs/python/export.py"));
    check.args(["export.json", "cases.json"]).current_dir(out);
    print!("{}", stdout(&mut check));
}
