//! Aggregates the occurrences of a single code in a log.

use derrno::{Severity, Status};
use derrno_codes::{Answer, Diagnosis, causes};
use derrno_text::{Confidence, Finding, Meaning};

use crate::tally::Tally;

/// The maximum number of distinct confirmed causes that are kept for a code.
const MAX_CAUSES: usize = 5;

/// The aggregated events for one code or notice.
#[derive(Clone)]
pub struct Seen {
    /// The event counts, timestamps and examples.
    pub tally: Tally,
    /// The number of events in which the code was identified with certainty.
    pub sure: u64,
    /// The number of events that may be a client's write with an unknown outcome.
    pub writes_in_doubt: u64,
    /// The highest level at which an event was logged, or `info` if none was logged at WARN or
    /// above.
    pub level: Severity,
    /// Other codes that match the representative event equally well.
    pub others: Vec<Status>,
    /// The explanation of a representative event. An event with an in-doubt write is preferred.
    /// Next, an event without a confirmed cause is preferred, because its advice applies to the
    /// code in general.
    pub answer: Answer,
    /// The causes for which at least one event contains conclusive evidence. Only a sample of the
    /// events is examined.
    pub causes: Vec<Diagnosis>,
    /// The priority of the representative event: whether it involves an in-doubt write, and whether
    /// it has no confirmed cause.
    priority: (bool, bool),
}

impl Seen {
    /// Creates an entry from the explanation of the first event. The event itself is not counted
    /// yet.
    pub(crate) fn new(best: &Finding, rest: &[Finding], event: &[u8], is_in_doubt: bool) -> Seen {
        let answer = best.answer(rest, &String::from_utf8_lossy(event));
        let is_tied = |other: &&Finding| {
            (other.confidence, other.evidence) == (best.confidence, best.evidence)
                && other.span.start < best.span.end
                && best.span.start < other.span.end
        };
        Seen {
            tally: Tally::default(),
            sure: 0,
            writes_in_doubt: 0,
            level: Severity::Info,
            others: rest
                .iter()
                .filter(is_tied)
                .filter_map(Finding::code)
                .collect(),
            causes: answer.cause.iter().cloned().collect(),
            priority: (is_in_doubt, answer.cause.is_none()),
            answer,
        }
    }

    /// Records an event that was just added to the tally.
    pub(crate) fn record(
        &mut self,
        best: &Finding,
        rest: &[Finding],
        event: &[u8],
        is_in_doubt: bool,
    ) {
        self.sure += u64::from(best.confidence == Confidence::Sure);
        self.writes_in_doubt += u64::from(is_in_doubt);
        // Explaining an event is much slower than detecting it, so only a sample of the events is
        // explained.
        let is_sampled =
            (2..=32).contains(&self.tally.count) || self.tally.count.is_multiple_of(251);
        // An event can have a cause only if the code has known causes or the event has other
        // findings.
        let may_have_cause = |code: Status| {
            !rest.is_empty() || code.row().is_some_and(|row| !causes(&row).is_empty())
        };
        let may_differ = || !self.priority.1 || best.code().is_some_and(may_have_cause);
        if (is_sampled && may_differ()) || (is_in_doubt && !self.priority.0) {
            self.merge_explanation(Seen::new(best, rest, event, is_in_doubt));
        }
    }

    fn merge_explanation(&mut self, other: Seen) {
        if other.priority > self.priority {
            (self.answer, self.others, self.priority) =
                (other.answer, other.others, other.priority);
        }
        for cause in other.causes {
            if self.causes.len() < MAX_CAUSES
                && self
                    .causes
                    .iter()
                    .all(|known| known.summary != cause.summary)
            {
                self.causes.push(cause);
            }
        }
    }

    /// Merges the events from another log. `first_file` is the index of that log's first file in
    /// the merged file list.
    pub(crate) fn merge(&mut self, mut other: Seen, first_file: usize, examples: usize) {
        self.sure += other.sure;
        self.writes_in_doubt += other.writes_in_doubt;
        self.level = higher(self.level, other.level);
        self.tally
            .merge(std::mem::take(&mut other.tally), first_file, examples);
        self.merge_explanation(other);
    }
}

/// Returns the more severe of two severities.
pub(crate) fn higher(a: Severity, b: Severity) -> Severity {
    if b.number() > a.number() { b } else { a }
}

/// Returns the display title of a code or notice.
#[must_use]
pub fn title(meaning: Meaning) -> String {
    match meaning {
        Meaning::Status(code) => code.to_string(),
        Meaning::Notice(notice) => notice.to_string(),
    }
}

/// Returns a description of what a persistently recurring code indicates, or `""` if there is none.
#[must_use]
pub fn if_persistent(meaning: Meaning) -> &'static str {
    match meaning {
        Meaning::Status(code) => code
            .row()
            .map_or("", |row| derrno_codes::if_persistent(&row)),
        Meaning::Notice(_) => "",
    }
}
