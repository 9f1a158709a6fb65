//! Much text, few errors: an index of literals passes over what cannot be one.

use std::ops::Range;

use crate::event::around;
use crate::finding::{Confidence, Finding};
use crate::literals::Literals;
use crate::recognise::Recogniser;

/// Finds the events of blocks that speak of codes. Built once for many blocks, shared by threads.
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
        Scanner { literals: Literals::new(recogniser.literals()), recogniser }
    }

    /// How many bytes that index takes on the heap, beside the recogniser.
    #[must_use]
    pub fn memory_usage(&self) -> usize {
        self.literals.heap_bytes()
    }

    /// Calls `each` with every event of the block that has a finding which is sure or likely: where its lines are,
    /// without the last line end, and its findings, the root first. An event is a line, and what belongs to it: the
    /// trace below it, with all its causes; lines without a time below one that has it.
    ///
    /// A block begins and ends with a whole event, see [`last_event`](crate::last_event); what is cut off is an event of its own.
    pub fn scan(&self, block: &[u8], mut each: impl FnMut(Range<usize>, &[Finding])) {
        self.pass(block, |at, from| {
            let start =
                memchr::memrchr(b'\n', block.get(from..at).unwrap_or(&[])).map_or(from, |end| from + end + 1);
            let rest = block.get(at..).unwrap_or(&[]);
            let end = memchr::memchr(b'\n', rest).map_or(block.len(), |len| at + len);
            let event = around(block, start..end.max(start), from);
            if let Some(found) = self.finds(block, event.clone()) {
                each(event.clone(), &found);
            }
            event.end + 1
        });
    }

    /// The same for texts that lie one after the other with nothing between them, as a column of Arrow holds them.
    /// `ends` says of each where it ends, and `each` is called with its number.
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

    /// Calls `line` with the place of the next literal and where the search for it began; it says from where to go on.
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
