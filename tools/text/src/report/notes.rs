//! Sentences about what a summary covers and what it leaves out.

use crate::report::log::Log;
use crate::report::tally::Span;

/// The maximum number of file names listed in a sentence.
const MAX_NAMES: usize = 3;

const NOT_COUNTED: &str =
    "Errors without a level, or with one in an unknown notation, are not counted.";

impl Log<'_> {
    /// Returns the files whose times cannot be compared reliably with those of the other files,
    /// because their timestamps have no time zone or no date.
    #[must_use]
    pub fn files_without_zone(&self) -> Vec<&str> {
        let has_several = self.files_where(|_| true).len() > 1;
        self.files_where(|span| has_several && span.first.zone.is_none())
    }

    fn files_where(&self, test: impl Fn(Span) -> bool) -> Vec<&str> {
        let files = self.files().iter().zip(&self.summary().spans);
        let files = files.filter(|(_, span)| span.is_some_and(&test));
        files.map(|(name, _)| name.as_str()).collect()
    }

    /// Returns sentences on the number of errors that were recognized, unreadable inputs, unknown
    /// time zones and masking.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let summary = self.summary();
        let known = summary.recognized();
        let mut notes = vec![match known + summary.unrecognized() {
            0 => format!("derrno recognized no level of WARN or above. {NOT_COUNTED}"),
            // This is not a share of the log's errors, because some may have no level.
            all => format!(
                "derrno found {} with a level of WARN or above, and recognized {known}. \
                 {NOT_COUNTED}",
                plural(all, "event"),
            ),
        }];
        let mut note = |text: &str, files: Vec<&str>| {
            let names = files[..files.len().min(MAX_NAMES)].join(", ");
            match files.len() {
                0 => {}
                1..=MAX_NAMES => notes.push(format!("{text} {names}.")),
                len => notes.push(format!("{text} {names} and {} more.", len - MAX_NAMES)),
            }
        };
        let failed = self.failures().iter().map(|input| input.file.as_str());
        note(
            "This summary is incomplete, because reading failed for",
            failed.collect(),
        );
        if let Some(all) = summary.span() {
            let undated = self.files_where(|span| !span.is_comparable(all));
            note(
                "The time range excludes the timestamps without a date in",
                undated,
            );
            let zoneless =
                self.files_where(|span| span.is_comparable(all) && span.first.zone.is_none());
            if all.first.zone.is_some() {
                note(
                    "UTC is assumed, because no time zone is stated in",
                    zoneless,
                );
            } else if zoneless.len() > 1 {
                notes.push(
                    "The files state no time zone, so their clocks are assumed to agree.".into(),
                );
            }
        }
        if let masked @ 1.. = summary.masked() {
            notes.push(format!("derrno masked {}.", plural(masked, "credential")));
        }
        notes
    }
}

/// Formats a count and a noun: `1 line`, `2 lines`.
#[must_use]
pub fn plural(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
