//! Counts events by file and by time, in bounded memory.

use derrno_text::Time;

use crate::example::Example;
use crate::timeline::Timeline;

/// The maximum number of timeline lanes. Each file gets its own lane, except that the last lane is
/// shared by all remaining files.
pub(crate) const LANES: usize = 16;

/// The maximum gap, in milliseconds, between two events in the same run.
const MAX_GAP_MS: i64 = 60_000;

/// An inclusive time range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The earliest time.
    pub first: Time,
    /// The latest time.
    pub last: Time,
}

impl Span {
    pub(crate) fn at(time: Time) -> Span {
        Span {
            first: time,
            last: time,
        }
    }

    /// Returns the length in milliseconds.
    #[must_use]
    pub fn length(self) -> i64 {
        self.last.ms - self.first.ms
    }

    /// Returns `true` if both spans have a date or neither does. Otherwise their times cannot be
    /// compared.
    pub(crate) fn is_comparable(self, other: Span) -> bool {
        self.first.has_date() == other.first.has_date()
    }

    /// Returns the smallest span that covers both spans. If only one span has a date, the other is
    /// ignored.
    pub(crate) fn union(self, other: Span) -> Span {
        if !self.is_comparable(other) {
            return if self.first.has_date() { self } else { other };
        }
        Span {
            first: if other.first.ms < self.first.ms {
                other.first
            } else {
                self.first
            },
            last: if other.last.ms > self.last.ms {
                other.last
            } else {
                self.last
            },
        }
    }

    /// Extends `span` to cover `self`, or sets it to `self` if it is `None`.
    pub(crate) fn add_to(self, span: &mut Option<Span>) {
        *span = Some(span.map_or(self, |span| span.union(self)));
    }
}

/// The events of one file, or of the files that share the last lane.
#[derive(Clone, Default)]
pub(crate) struct Lane {
    pub(crate) index: usize,
    pub(crate) count: u64,
    pub(crate) span: Option<Span>,
    pub(crate) timeline: Timeline,
}

impl Lane {
    /// Extends the lane's span to cover `span`. Returns `false` if `span` is ignored because it has
    /// no date but the lane's span does. If the timeline has no dates so far, the first span with a
    /// date resets it.
    fn extend_span(&mut self, span: Span) -> bool {
        if self
            .span
            .is_some_and(|current| !current.is_comparable(span))
        {
            if !span.first.has_date() {
                return false;
            }
            self.timeline = Timeline::default();
        }
        span.add_to(&mut self.span);
        true
    }
}

/// The counts, timestamps and examples for a group of events.
#[derive(Clone, Default)]
pub struct Tally {
    /// The number of events.
    pub count: u64,
    /// The first event, followed by a sample of events that are spread evenly over the log.
    pub examples: Vec<Example>,
    pub(crate) lanes: Vec<Lane>,
    /// The base-2 logarithm of the sampling interval for examples.
    sampling_shift: u32,
    /// The span and event count of the current run of closely spaced events.
    run: Option<(Span, u64)>,
    longest_run: Option<Span>,
}

impl Tally {
    /// Counts an event in the file with the given index.
    pub(crate) fn add(&mut self, file: usize, time: Option<Time>) {
        self.count += 1;
        let lane = self.lane(file);
        lane.count += 1;
        let Some(time) = time else { return };
        if !lane.extend_span(Span::at(time)) {
            return;
        }
        lane.timeline.add(time.ms);
        let (run, count) = match self.run {
            Some((run, count)) if (time.ms - run.last.ms).abs() <= MAX_GAP_MS => {
                (run.union(Span::at(time)), count + 1)
            }
            _ => (Span::at(time), 1),
        };
        self.run = Some((run, count));
        if count >= 5 && run.length() >= MAX_GAP_MS {
            self.keep_longer_run(run);
        }
    }

    fn keep_longer_run(&mut self, run: Span) {
        if self
            .longest_run
            .is_none_or(|longest| run.length() > longest.length())
        {
            self.longest_run = Some(run);
        }
    }

    fn lane(&mut self, file: usize) -> &mut Lane {
        let index = file.min(LANES - 1);
        let at = self
            .lanes
            .iter()
            .position(|lane| lane.index == index)
            .unwrap_or_else(|| {
                self.lanes.push(Lane {
                    index,
                    ..Lane::default()
                });
                self.lanes.len() - 1
            });
        &mut self.lanes[at]
    }

    /// Returns the times of the first and the last event.
    #[must_use]
    pub fn span(&self) -> Option<Span> {
        self.lanes
            .iter()
            .filter_map(|lane| lane.span)
            .reduce(Span::union)
    }

    /// Returns the longest period in which the event recurred continuously: at least five times
    /// over at least a minute, with no gap longer than a minute. Returns `None` if there is no such
    /// period.
    #[must_use]
    pub fn persisted(&self) -> Option<Span> {
        self.longest_run
    }

    /// Stores the most recently counted event as an example if it falls on the sampling interval.
    /// At most `limit` examples are kept.
    pub(crate) fn sample(&mut self, limit: usize, example: impl FnOnce() -> Example) {
        let is_wanted = match limit {
            0 | 1 => self.examples.len() < limit,
            _ => (self.count - 1).trailing_zeros() >= self.sampling_shift,
        };
        if is_wanted {
            self.examples.push(example());
            if self.examples.len() > limit {
                self.sampling_shift += 1;
                self.halve_examples();
            }
        }
    }

    /// Drops every second example.
    fn halve_examples(&mut self) {
        self.examples = std::mem::take(&mut self.examples)
            .into_iter()
            .step_by(2)
            .collect();
    }

    /// Merges another tally into this one. `first_file` is the index of that tally's first file in
    /// the merged file list.
    pub(crate) fn merge(&mut self, other: Tally, first_file: usize, limit: usize) {
        self.count += other.count;
        for theirs in other.lanes {
            let ours = self.lane(first_file + theirs.index);
            ours.count += theirs.count;
            if theirs.span.is_some_and(|span| ours.extend_span(span)) {
                ours.timeline.merge(theirs.timeline);
            }
        }
        if let Some(run) = other.longest_run {
            self.keep_longer_run(run);
        }
        self.examples.extend(other.examples.into_iter().take(limit));
        while self.examples.len() > limit.max(1) {
            self.halve_examples();
        }
    }
}
