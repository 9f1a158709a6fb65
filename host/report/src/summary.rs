//! Counts the events in blocks of log lines.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::ops::Range;

use derrno::{Effect, Severity};
use derrno_text::{Confidence, Finding, LineContext, Meaning, Scanner, Time, time};

use crate::Options;
use crate::example::{Example, Location, count_lines, line_at};
use crate::leadership::{self, Report};
use crate::level::{self, Level};
use crate::seen::{Seen, higher, title};
use crate::tally::Span;
use crate::template::{Template, Templates};

/// The number of neighbouring lines that are searched for a timestamp.
const NEARBY_LINES: usize = 8;
/// The shortest gap between two lines, in milliseconds, that counts as a period of silence.
const MIN_SILENCE: i64 = 3000;
const MAX_WRITES_IN_DOUBT: usize = 50;
const MAX_LEADERSHIP_REPORTS: usize = 1024;

/// A single recognised event.
#[derive(Clone, Debug)]
pub struct Event {
    /// The code or notice that was found.
    pub meaning: Meaning,
    /// The confidence in that meaning.
    pub confidence: Confidence,
    /// The program that logged the event, and the operation that failed.
    pub context: LineContext,
    /// Whether the event may be a client's write with an unknown outcome.
    pub write_in_doubt: bool,
    /// The line that contains the error.
    pub line: Example,
}

/// The timestamps of one file.
#[derive(Clone, Default)]
pub(crate) struct FileTimes {
    pub(crate) span: Option<Span>,
    /// The longest gap in the log that directly precedes an event.
    pub(crate) silence: Option<Span>,
    last_event: Option<Time>,
}

/// A range of complete events in a buffer. The buffer may also contain the surrounding lines.
pub(crate) struct Block<'a> {
    pub(crate) files: &'a [String],
    pub(crate) buffer: &'a [u8],
    pub(crate) range: Range<usize>,
    /// The number of lines in the file before `range`.
    pub(crate) lines_before: u64,
}

/// The counts, times and examples of the events in one or more logs.
#[derive(Clone, Default)]
pub struct Summary {
    seen: HashMap<Meaning, Seen>,
    pub(crate) templates: Templates,
    /// The numbers of events at WARN or above, whether or not [`Options::only`] selects them.
    recognised: u64,
    unrecognised: u64,
    /// The number of recognised events with a lower log level or no level at all.
    pub(crate) below_warning: u64,
    /// The first line of each event with an in-doubt write, up to [`MAX_WRITES_IN_DOUBT`].
    pub(crate) writes_in_doubt: Vec<Example>,
    pub(crate) leadership: Vec<Report>,
    /// One entry per file, in the same order as [`Log::files`](crate::Log::files).
    pub(crate) files: Vec<FileTimes>,
    pub(crate) events: Vec<Event>,
}

impl Summary {
    /// Counts the events in a block from the most recent file. Returns the number of events that
    /// were recognised and selected.
    pub(crate) fn count(&mut self, scanner: &Scanner, options: &Options, block: &Block<'_>) -> u64 {
        let text = &block.buffer[block.range.clone()];
        if text.is_empty() {
            return 0;
        }
        let file = block.files.len().saturating_sub(1);
        self.files.resize(file + 1, FileTimes::default());
        let mut counter = Counter {
            summary: self,
            options,
            block,
            file,
            position: (0, block.lines_before + 1),
            found: 0,
        };

        // If a very long line was split into chunks, only its first chunk has a level.
        let is_continued = block.buffer[..block.range.start]
            .last()
            .is_some_and(|last| *last != b'\n');
        let mut warnings = level::warnings(text)
            .filter(|(line, _)| line.start > 0 || !is_continued)
            .peekable();
        scanner.scan(text, |event, findings| {
            while let Some((line, level)) = warnings.next_if(|(line, _)| line.start < event.start) {
                counter.unrecognised(line.start, &level);
            }
            let mut severity = Severity::Info;
            while let Some((_, level)) = warnings.next_if(|(line, _)| line.start < event.end) {
                severity = higher(severity, level.severity);
            }
            counter.recognised(event, severity, findings);
        });
        warnings.for_each(|(line, level)| counter.unrecognised(line.start, &level));
        let found = counter.found;

        for (line, change) in leadership::changes(text) {
            if self.leadership.len() < MAX_LEADERSHIP_REPORTS
                && let Some(time) = time(&text[line], options.now)
            {
                self.leadership.push(Report { change, file, time });
            }
        }
        // Parsing every timestamp would be slow, so the time range is derived from the first and
        // last lines of each block and from the events.
        let parse = |line| time(line, options.now);
        let first = text
            .split(|b| *b == b'\n')
            .take(NEARBY_LINES)
            .find_map(parse);
        let last = text
            .rsplit(|b| *b == b'\n')
            .take(NEARBY_LINES)
            .find_map(parse);
        for time in first.into_iter().chain(last) {
            Span::at(time).add_to(&mut self.files[file].span);
        }
        found
    }

    /// Merges another summary into this one. `first_file` is the index of that summary's first file
    /// in the merged file list.
    pub(crate) fn merge(&mut self, other: Summary, first_file: usize, options: &Options) {
        for (meaning, mut theirs) in other.seen {
            if let Some(ours) = self.seen.get_mut(&meaning) {
                ours.merge(theirs, first_file, options.examples);
            } else {
                // Merging into an empty tally renumbers the files.
                let tally = std::mem::take(&mut theirs.tally);
                theirs.tally.merge(tally, first_file, options.examples);
                self.seen.insert(meaning, theirs);
            }
        }
        self.templates.merge(other.templates, first_file, options);
        self.recognised += other.recognised;
        self.unrecognised += other.unrecognised;
        self.below_warning += other.below_warning;
        self.writes_in_doubt.extend(other.writes_in_doubt);
        self.writes_in_doubt.truncate(MAX_WRITES_IN_DOUBT);
        let reports = other.leadership.into_iter().map(|report| Report {
            file: first_file + report.file,
            ..report
        });
        self.leadership.extend(reports);
        self.leadership.truncate(MAX_LEADERSHIP_REPORTS);
        self.files.resize(first_file, FileTimes::default());
        self.files.extend(other.files);
    }

    /// Returns the codes and notices, ordered by severity, then by whether a write is in doubt,
    /// then by count.
    #[must_use]
    pub fn worst_first(&self) -> Vec<(Meaning, &Seen)> {
        let mut all: Vec<_> = self
            .seen
            .iter()
            .map(|(meaning, seen)| (*meaning, seen))
            .collect();
        all.sort_by_cached_key(|(meaning, seen)| {
            let severity = meaning.verdict().severity().number();
            (
                Reverse((severity, seen.writes_in_doubt > 0, seen.tally.count)),
                title(*meaning),
            )
        });
        all
    }

    /// Returns at most `limit` templates of unrecognised lines: the most common and the most
    /// severe.
    #[must_use]
    pub fn templates(&self, limit: usize) -> Vec<&Template> {
        self.templates.top(limit)
    }

    /// Returns the number of lines in all templates. This is less than [`Summary::unrecognised`]
    /// only if [`Options::only`] is set.
    #[must_use]
    pub fn lines_in_templates(&self) -> u64 {
        self.templates
            .all()
            .iter()
            .map(|template| template.tally.count)
            .sum::<u64>()
            + self.templates.dropped.count
    }

    /// Returns the number of events at WARN or above that have a code or a notice.
    #[must_use]
    pub fn recognised(&self) -> u64 {
        self.recognised
    }

    /// Returns the number of lines at WARN or above that have no code or notice.
    #[must_use]
    pub fn unrecognised(&self) -> u64 {
        self.unrecognised
    }

    /// Returns the number of events that may be a client's write with an unknown outcome.
    #[must_use]
    pub fn writes_in_doubt(&self) -> u64 {
        self.seen.values().map(|seen| seen.writes_in_doubt).sum()
    }

    /// Returns the time range of the logs. The range uses the logs' time zone if they all share
    /// one, and UTC otherwise.
    #[must_use]
    pub fn span(&self) -> Option<Span> {
        let spans = || self.files.iter().filter_map(|file| file.span);
        let mut span = spans().reduce(Span::union)?;
        let zones = spans()
            .filter(|other| other.is_comparable(span))
            .flat_map(|span| [span.first.zone, span.last.zone]);
        let zone = zones.reduce(|a, b| if a == b { a } else { Some(0) })?;
        (span.first.zone, span.last.zone) = (zone, zone);
        Some(span)
    }

    /// Returns the number of credentials that were masked in the example lines.
    pub(crate) fn masked(&self) -> u64 {
        let tallies = self.seen.values().map(|seen| &seen.tally);
        let tallies = tallies.chain(self.templates.all().iter().map(|template| &template.tally));
        // A line that is listed as an in-doubt write may also be an example line for its code.
        let mut lines = HashMap::new();
        for example in tallies
            .flat_map(|tally| &tally.examples)
            .chain(&self.writes_in_doubt)
        {
            lines
                .entry((&example.file, example.line))
                .or_insert(example.masked);
        }
        lines.values().sum()
    }
}

/// Adds the events of one block to a summary, in order. Offsets are relative to the block.
struct Counter<'a> {
    summary: &'a mut Summary,
    options: &'a Options,
    block: &'a Block<'a>,
    file: usize,
    /// The offset and the line number of the previous event.
    position: (usize, u64),
    found: u64,
}

impl<'a> Counter<'a> {
    fn recognised(&mut self, event: Range<usize>, level: Severity, findings: &[Finding]) {
        let Some((best, rest)) = findings.split_first() else {
            return;
        };
        let (options, start) = (self.options, event.start);
        let event = &self.block.buffer[self.block.range.start..][event];
        let write_in_doubt = best.write_in_doubt(event);
        self.summary.recognised += u64::from(level != Severity::Info);
        self.summary.below_warning += u64::from(level == Severity::Info);
        if options
            .only
            .as_deref()
            .is_some_and(|word| !is_selected(word, best.meaning, write_in_doubt))
        {
            return;
        }
        self.found += 1;
        let location = self.locate(start, start + best.span.start..start + best.span.end);
        let summary = &mut *self.summary;
        let seen = summary
            .seen
            .entry(best.meaning.without_facts())
            .or_insert_with(|| Seen::new(best, rest, event, write_in_doubt));
        seen.tally.add(self.file, location.time);
        seen.tally
            .sample(options.examples, || location.example(options));
        seen.level = higher(seen.level, level);
        seen.record(best, rest, event, write_in_doubt);

        // Only the HTML report lists these writes, and only the HTML report requests context lines.
        if write_in_doubt
            && options.context > 0
            && summary.writes_in_doubt.len() < MAX_WRITES_IN_DOUBT
        {
            // The first line of a stack trace usually says what was being written.
            let first_line = line_at(event, 0);
            let words = if best.span.start < first_line.end {
                location.words.clone()
            } else {
                let message = level::level(&event[first_line]).map_or(0..0, |level| level.message);
                location.start + message.start..location.start + message.end
            };
            let options = Options {
                context: 0,
                ..options.clone()
            };
            summary.writes_in_doubt.push(
                Location {
                    words,
                    ..location.clone()
                }
                .example(&options),
            );
        }
        if options.events {
            summary.events.push(Event {
                meaning: best.meaning,
                confidence: best.confidence,
                context: LineContext::from_event(event, best),
                write_in_doubt,
                line: location.example(options),
            });
        }
    }

    fn unrecognised(&mut self, start: usize, level: &Level) {
        let options = self.options;
        self.summary.unrecognised += 1;
        if options
            .only
            .as_deref()
            .is_some_and(|word| word != level.severity.name())
        {
            return;
        }
        let location = self.locate(start, level.message.clone());
        let tally = self.summary.templates.tally(
            level.severity,
            location.buffer,
            location.words.clone(),
            options,
        );
        tally.add(self.file, location.time);
        tally.sample(Templates::example_limit(options), || {
            location.example(options)
        });
    }

    /// Determines the line number and the time of an event.
    fn locate(&mut self, start: usize, words: Range<usize>) -> Location<'a> {
        let (
            Block {
                files,
                buffer,
                range,
                ..
            },
            now,
        ) = (self.block, self.options.now);
        let offset = range.start;
        self.position = (
            start,
            self.position.1 + count_lines(&buffer[offset + self.position.0..offset + start]),
        );

        let file = &mut self.summary.files[self.file];
        // An event without a timestamp inherits the timestamp of a preceding line.
        let mut times = lines_upwards(buffer, offset + start)
            .take(NEARBY_LINES)
            .filter_map(|line| time(line, now));
        if let Some(time) = times.next() {
            let longest = file.silence.map_or(MIN_SILENCE, Span::length);
            if file
                .last_event
                .is_none_or(|last| time.ms - last.ms > longest)
            {
                let gaps = times.scan(time, |later, first| {
                    Some(Span {
                        first,
                        last: std::mem::replace(later, first),
                    })
                });
                let silence = gaps
                    .filter(|gap| gap.length() > longest)
                    .max_by_key(|gap| gap.length());
                file.silence = silence.or(file.silence);
            }
            file.last_event = Some(time);
            Span::at(time).add_to(&mut file.span);
        }
        Location {
            file: files.last().map_or("", String::as_str),
            buffer,
            start: offset + start,
            line: self.position.1,
            words: offset + words.start..offset + words.end,
            time: file.last_event,
        }
    }
}

/// Returns the line that contains the offset, followed by the preceding lines.
fn lines_upwards(buffer: &[u8], at: usize) -> impl Iterator<Item = &[u8]> {
    let mut next = Some(at);
    std::iter::from_fn(move || {
        let line = line_at(buffer, next?);
        next = line.start.checked_sub(1);
        Some(&buffer[line])
    })
}

/// Whether an event has the given effect, advice, severity or kind.
fn is_selected(word: &str, meaning: Meaning, write_in_doubt: bool) -> bool {
    if word == Effect::MaybeApplied.name() {
        return write_in_doubt;
    }
    let verdict = meaning.verdict();
    // A notice has no advice or kind of its own.
    [verdict.severity().name(), verdict.effect().name()].contains(&word)
        || matches!(meaning, Meaning::Status(_))
            && [verdict.advice().name(), verdict.kind().name()].contains(&word)
}
