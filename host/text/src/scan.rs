//! Scans large amounts of text, skipping the lines that contain none of the trigger literals.

use std::ops::Range;

use crate::event::{Stamps, around};
use crate::finding::{Confidence, Finding};
use crate::literals::Literals;
use crate::recognise::Recogniser;

/// Finds the events in a log that mention a code or a known message. Build it once and share it between threads.
pub struct Scanner {
    literals: Literals,
    recogniser: &'static Recogniser,
}

impl Default for Scanner {
    fn default() -> Scanner {
        Scanner::new()
    }
}

impl Scanner {
    /// Builds the index of [`Recogniser::literals`].
    #[must_use]
    pub fn new() -> Scanner {
        let recogniser = Recogniser::shared();
        Scanner { literals: Literals::new(recogniser.literals().map(str::to_owned).collect()), recogniser }
    }

    /// Calls `each` for every event in `block` that has a sure or likely finding, with its span (without the final newline)
    /// and its findings, root cause first. An event is a line together with its stack trace and continuation lines.
    ///
    /// A block should end at an event boundary; see [`last_event`](crate::last_event). An event that is split counts as two.
    pub fn scan(&self, block: &[u8], mut each: impl FnMut(Range<usize>, &[Finding])) {
        let mut stamps = Stamps::default();
        self.pass(block, |at, from| {
            let start =
                memchr::memrchr(b'\n', block.get(from..at).unwrap_or(&[])).map_or(from, |end| from + end + 1);
            let rest = block.get(at..).unwrap_or(&[]);
            let end = memchr::memchr(b'\n', rest).map_or(block.len(), |len| at + len);
            let event = around(block, start..end.max(start), from, &mut stamps);
            if let Some(found) = self.finds(block, event.clone()) {
                each(event.clone(), &found);
            }
            event.end + 1
        });
    }

    /// Like [`scan`](Self::scan) for texts that are stored back to back, as in an Arrow column. `ends` has the end offset of
    /// each text, and `each` is called with its index.
    pub fn scan_column(&self, column: &[u8], ends: &[usize], mut each: impl FnMut(usize, &[Finding])) {
        let mut row = 0;
        self.pass(column, |at, from| {
            row += ends.get(row..).unwrap_or(&[]).partition_point(|end| *end <= at);
            let Some(end) = ends.get(row) else { return column.len() };
            let start = row.checked_sub(1).and_then(|before| ends.get(before)).map_or(from, |start| *start);
            if let Some(found) = self.finds(column, start..*end) {
                each(row, &found);
            }
            *end
        });
    }

    /// Calls `line` with the position of each literal and the start of the search. It returns where to continue.
    fn pass(&self, block: &[u8], mut line: impl FnMut(usize, usize) -> usize) {
        let mut from = 0;
        while let Some(at) = self.literals.find(block, from) {
            from = line(at, from);
        }
    }

    fn finds(&self, block: &[u8], line: Range<usize>) -> Option<Vec<Finding>> {
        let found = self.recogniser.recognise(block.get(line)?);
        found.first().is_some_and(|best| best.confidence <= Confidence::Likely).then_some(found)
    }
}
