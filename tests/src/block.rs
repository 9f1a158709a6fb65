//! Checks the generated blocks in the documentation. A test compares the text between two markers
//! with its own results, or rewrites the text if `DERRNO_GENERATE=write` is set.

use std::sync::{Mutex, PoisonError};

use crate::workspace::{read, root};

/// Returns whether tests should rewrite their expected output instead of comparing it.
#[must_use]
pub fn write_mode() -> bool {
    std::env::var("DERRNO_GENERATE").is_ok_and(|value| value == "write")
}

/// Compares the block `<!-- name -->` of a file with `text` using `matches`, or rewrites the block
/// in write mode.
pub fn check(path: &str, name: &str, text: &str, matches: impl Fn(&str, &str) -> bool) {
    // Two tests may write the same file.
    static FILES: Mutex<()> = Mutex::new(());
    let _guard = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    let (open, close) = (format!("<!-- {name} -->\n"), format!("<!-- /{name} -->"));
    let mut file = read(path);
    let start = file
        .find(&open)
        .unwrap_or_else(|| panic!("{path} has no marker for {name}"))
        + open.len();
    let end = file
        .find(&close)
        .unwrap_or_else(|| panic!("{path} has no end marker for {name}"));
    if write_mode() {
        file.replace_range(start..end, text);
        std::fs::write(root(path), file).unwrap_or_else(|error| panic!("{path}: {error}"));
    } else {
        assert!(
            matches(&file[start..end], text),
            "{path}, {name}: out of date; run the test with DERRNO_GENERATE=write to update it to:\n{text}"
        );
    }
}

/// Returns a predicate that compares two Markdown tables. Text cells must be equal, and numeric
/// cells must satisfy `is_close`.
pub fn with_tolerance(is_close: impl Fn(u64, u64) -> bool) -> impl Fn(&str, &str) -> bool {
    move |shown, measured| {
        let [shown, measured] = [shown, measured].map(|text| text.split('|').map(str::trim));
        shown.clone().count() == measured.clone().count()
            && shown.zip(measured).all(|(shown, measured)| {
                shown == measured
                    || shown
                        .parse()
                        .is_ok_and(|shown| measured.parse().is_ok_and(|now| is_close(shown, now)))
            })
    }
}
