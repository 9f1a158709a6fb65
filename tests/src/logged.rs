//! Checks that the tool understands what derrno's libraries print.

use std::sync::LazyLock;

use derrno::{Doubt, Verdict};
use derrno_text::Scanner;

/// A test program puts this before the text of an error that is in doubt.
const MARK: &str = "logged: ";

/// Returns the verdict that `derrno scan` gives a log line with this text, if it finds an error.
pub fn scanned(text: &str) -> Option<Verdict> {
    static SCANNER: LazyLock<Scanner> = LazyLock::new(Scanner::new);
    let line = format!("2026-01-05T10:00:00Z ERROR order 7: {text}\n");
    let mut verdicts = Vec::new();
    SCANNER.scan(line.as_bytes(), |_, found| {
        verdicts.push(found[0].verdict())
    });
    assert!(verdicts.len() <= 1, "{line}");
    verdicts.pop()
}

/// Asserts that a program's output has marked lines, and that `derrno scan` finds each of them in
/// doubt for an unknown reason. Their codes must not be, or a reworded text would still pass.
pub fn assert_in_doubt(output: &str) {
    let marked = output.lines().filter_map(|line| line.split_once(MARK));
    let texts: Vec<_> = marked.map(|(_, text)| text).collect();
    assert!(!texts.is_empty(), "no line has `{MARK}`:\n{output}");
    for text in texts {
        let doubt = scanned(text).map(|verdict| verdict.doubt());
        assert_eq!(doubt, Some(Doubt::UNKNOWN), "{text}");
    }
}
