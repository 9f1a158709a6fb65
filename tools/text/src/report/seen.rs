//! Aggregates the occurrences of a single code or notice in a log.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hasher};

use crate::{Confidence, Finding, Meaning};
use derrno::{Status, Verdict};
use derrno_codes::{Answer, Diagnosis, causes};

use crate::report::tally::Tally;

/// The maximum number of distinct confirmed causes that are kept for a code.
const MAX_CAUSES: usize = 5;
/// Explaining an event is much slower than detecting it, so only the first events are explained,
/// and then one in each interval. The interval is prime so that it does not follow a cycle in a log.
const EXPLAIN_FIRST: u64 = 32;
const EXPLAIN_INTERVAL: u64 = 251;

/// Identifies a kind of event. The verdict is included so that it is true of every event in a row.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Key {
    Code(Status, Verdict),
    /// All patterns of a notice share its message.
    Notice(&'static str, Verdict),
}

impl Key {
    pub(crate) fn new(best: &Finding) -> Key {
        match best.meaning {
            Meaning::Status(code) => Key::Code(code.without_facts(), best.verdict()),
            Meaning::Notice(notice) => Key::Notice(notice.message, best.verdict()),
        }
    }
}

/// The aggregated events for one code or notice.
#[derive(Clone)]
pub struct Seen {
    /// The meaning of the first event. A code keeps its facts only if they decide the verdict.
    pub meaning: Meaning,
    /// The verdict of every event; see [`Finding::verdict`].
    pub verdict: Verdict,
    /// For a notice, the number of events that matched each of its patterns. Empty for a code.
    pub patterns: BTreeMap<&'static str, u64>,
    /// The number of events in which the code was identified with certainty.
    pub sure: u64,
    /// Other codes that match the representative event equally well.
    pub others: Vec<Status>,
    /// The explanation of a representative event. An event without a confirmed cause is preferred,
    /// because its advice applies to the code in general.
    pub answer: Answer,
    /// The causes for which at least one event contains conclusive evidence. Only a sample of the
    /// events is examined.
    pub causes: Vec<Diagnosis>,
    pub(crate) tally: Tally,
    /// The [`fingerprint`] of each distinct event among the first [`EXPLAIN_FIRST`].
    explained: Vec<u64>,
}

impl Seen {
    /// Creates an entry from the explanation of the first event. The event itself is not counted
    /// yet.
    pub(crate) fn new(best: &Finding, rest: &[Finding], event: &[u8]) -> Seen {
        let answer = best.answer(rest, &String::from_utf8_lossy(event));
        let tied = rest.iter().filter(|other| {
            (other.confidence, other.evidence) == (best.confidence, best.evidence)
                && !other.is_beside(best)
        });
        let bare = best.meaning.without_facts();
        let own = best.meaning.logged_verdict();
        let facts_matter = own != bare.logged_verdict() && own == best.verdict();
        Seen {
            meaning: if facts_matter { best.meaning } else { bare },
            verdict: best.verdict(),
            patterns: BTreeMap::new(),
            sure: 0,
            others: tied.filter_map(Finding::code).collect(),
            causes: answer.cause.iter().cloned().collect(),
            answer,
            tally: Tally::default(),
            explained: Vec::new(),
        }
    }

    /// Records an event that was just added to the tally.
    pub(crate) fn record(&mut self, best: &Finding, rest: &[Finding], event: &[u8]) {
        self.sure += u64::from(best.confidence == Confidence::Sure);
        if let Meaning::Notice(notice) = best.meaning {
            *self.patterns.entry(notice.text).or_default() += 1;
        }
        let count = self.tally.count;
        let mut is_sampled = count.is_multiple_of(EXPLAIN_INTERVAL);
        if count <= EXPLAIN_FIRST {
            let fingerprint = fingerprint(event, best);
            if !self.explained.contains(&fingerprint) {
                self.explained.push(fingerprint);
                is_sampled = count > 1;
            }
        }
        // An event can have a cause only if the code has known causes or the event has other
        // findings.
        let may_have_cause = |code: Status| {
            !rest.is_empty() || code.row().is_some_and(|row| !causes(&row).is_empty())
        };
        if is_sampled && (self.answer.cause.is_some() || best.code().is_some_and(may_have_cause)) {
            self.merge(Seen::new(best, rest, event));
        }
    }

    /// Merges everything except the tally.
    pub(crate) fn merge(&mut self, other: Seen) {
        self.sure += other.sure;
        for (pattern, count) in other.patterns {
            *self.patterns.entry(pattern).or_default() += count;
        }
        if self.answer.cause.is_some() && other.answer.cause.is_none() {
            (self.answer, self.others) = (other.answer, other.others);
        }
        for cause in other.causes {
            let is_new = self.causes.iter().all(|old| old.summary != cause.summary);
            if is_new && self.causes.len() < MAX_CAUSES {
                self.causes.push(cause);
            }
        }
    }

    pub(crate) fn title(&self) -> String {
        match (self.meaning, self.patterns.len()) {
            (Meaning::Status(code), _) => code.to_string(),
            (Meaning::Notice(notice), ..=1) => notice.to_string(),
            (Meaning::Notice(notice), len) => format!("{notice} and {} related", len - 1),
        }
    }
}

/// Hashes an event without the digits before its finding, such as the time and the thread number.
fn fingerprint(event: &[u8], finding: &Finding) -> u64 {
    let (before, rest) = event.split_at(finding.span.start.min(event.len()));
    let mut hasher = DefaultHasher::new();
    for part in before.split(u8::is_ascii_digit).chain([rest]) {
        hasher.write(part);
    }
    hasher.finish()
}
