//! Checks the answers for events from real bug reports, so that a change to `systems/` shows which
//! answers it costs. `tests/README.md` describes the columns.

use derrno::Status;
use derrno_tests::workspace::root;
use derrno_text::{Finding, Meaning, recognize};

/// Returns everything that is reported about an event: the answer, its causes and all codes.
fn report(found: &[Finding], event: &str) -> String {
    let Some((best, others)) = found.split_first() else {
        return String::new();
    };
    let answer = best.answer(others, event);
    let mut lines = vec![answer.to_string()];
    let causes = answer.cause.iter().chain(&answer.candidates);
    lines.extend(causes.map(|cause| format!("{}; {}", cause.summary, cause.fix)));
    let codes = found.iter().filter_map(Finding::code);
    lines.extend(codes.map(|code| code.to_string()));
    lines.join("\n")
}

#[test]
fn real_reports_get_their_code_or_notice_and_their_cause() {
    let mut reader = csv::Reader::from_path(root("tests/data/text/reports.csv")).unwrap();
    let mut wrong = Vec::new();
    for record in reader.records() {
        let record = record.unwrap();
        let [event, code, notice, cause, never] = std::array::from_fn(|column| &record[column]);
        let found = recognize(event.as_bytes());
        let report = report(&found, event);
        let mut fail = |problem: String| wrong.push(format!("{event}\n{problem}, in:\n{report}"));

        let is_identified = match found.first().map(|best| best.meaning.without_facts()) {
            Some(Meaning::Status(best)) => code.parse::<Status>().is_ok_and(|code| code == best),
            Some(Meaning::Notice(best)) => best.text == notice,
            None => code.is_empty() && notice.is_empty(),
        };
        if !is_identified {
            fail(format!("expected `{code}{notice}` first"));
        }
        let says = |words: &str| report.to_lowercase().contains(&words.to_lowercase());
        if !says(cause) {
            fail(format!("expected the cause `{cause}`"));
        }
        for words in never.split_terminator(';').filter(|words| says(words)) {
            fail(format!("did not expect `{words}`"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}
