//! The overview at the top of every summary, which describes the input and the main events.

use std::collections::{BTreeMap, BTreeSet};

use derrno::Severity;
use derrno_text::Time;

use crate::leadership::{Change, Report};
use crate::seen::{higher, title};
use crate::tally::{Lane, Span, Tally};
use crate::{Log, shorten};

/// Leadership reports belong to the same incident if they are at most this many milliseconds apart.
const INCIDENT: i64 = 60_000;
/// The maximum number of file names listed in a sentence.
const MAX_NAMES: usize = 3;

/// One statement in the overview, such as the most severe error.
#[derive(Clone, Debug)]
pub struct Highlight {
    /// A stable identifier: `leader_change`, `most_severe`, `burst` or `writes_in_doubt`.
    pub topic: &'static str,
    /// A heading for the topic.
    pub label: &'static str,
    /// The statement.
    pub headline: String,
    /// The evidence for the statement, or the recommended action.
    pub detail: String,
    /// The period that the statement refers to.
    pub span: Option<Span>,
    /// The title of the code, notice or template that the statement is mainly about.
    pub subject: Option<String>,
    /// The log file of a leader that stopped responding.
    pub silent_file: Option<String>,
}

impl Highlight {
    fn new(
        topic: &'static str,
        label: &'static str,
        headline: String,
        detail: String,
    ) -> Highlight {
        Highlight {
            topic,
            label,
            headline,
            detail,
            span: None,
            subject: None,
            silent_file: None,
        }
    }
}

/// A code, notice or template.
struct Row<'a> {
    title: String,
    /// The explanation of a code or notice.
    what: Option<&'a str>,
    severity: Severity,
    level: Severity,
    has_write_in_doubt: bool,
    tally: &'a Tally,
}

impl Row<'_> {
    fn name(&self) -> String {
        if self.what.is_some() {
            self.title.clone()
        } else {
            format!("\"{}\"", shorten(&self.title, "", 140))
        }
    }
}

impl Log<'_> {
    /// Returns a sentence stating how many of the warnings and errors were recognised.
    #[must_use]
    pub fn coverage(&self) -> String {
        let (known, unknown) = (self.summary().recognised(), self.summary().unrecognised());
        let other = match self.summary().below_warning {
            0 => String::new(),
            other => {
                format!(
                    " It recognised {} in lines with a lower level or none.",
                    plural(other, "event")
                )
            }
        };
        match known + unknown {
            0 => format!("derrno found no line with a level of WARN or above.{other}"),
            all => format!(
                "derrno recognised {known} of {} at level WARN or above ({}%).{other}",
                plural(all, "event"),
                known * 100 / all
            ),
        }
    }

    /// Returns the files whose times cannot be compared reliably with those of the other files,
    /// because their timestamps have no time zone or no date.
    #[must_use]
    pub fn files_without_zone(&self) -> Vec<&str> {
        let timed = || {
            self.files()
                .iter()
                .zip(&self.summary().files)
                .filter_map(|(name, file)| Some((name, file.span?)))
        };
        if timed().count() < 2 {
            return Vec::new();
        }
        timed()
            .filter(|(_, span)| span.first.zone.is_none())
            .map(|(name, _)| name.as_str())
            .collect()
    }

    /// Returns notes on the limitations of the summary: unreadable inputs, unknown time zones and
    /// masking.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        if !self.failures().is_empty() {
            let files = list(self.failures().iter().map(|failure| failure.file.as_str()));
            notes.push(format!(
                "This summary is incomplete, because reading failed for {files}."
            ));
        }
        let (span, files) = (self.summary().span(), &self.summary().files);
        let is_left_out = |own: Option<Span>| {
            span.zip(own)
                .is_some_and(|(all, own)| !all.is_comparable(own))
        };
        let undated: BTreeSet<_> = (self.files().iter().zip(files))
            .filter(|(_, file)| is_left_out(file.span))
            .map(|(name, _)| name.as_str())
            .collect();
        let mut zoneless = self.files_without_zone();
        zoneless.retain(|name| !undated.contains(name));
        if !zoneless.is_empty() {
            notes.push(match span.and_then(|span| span.first.zone) {
                None => {
                    "The files state no time zone, so their clocks are assumed to agree.".to_owned()
                }
                Some(_) => format!(
                    "No time zone is stated in {}, so UTC is assumed.",
                    list(zoneless)
                ),
            });
        }
        if !undated.is_empty() {
            notes.push(format!(
                "The time range excludes {}, whose timestamps have no date.",
                list(undated)
            ));
        }
        if self.masked() > 0 {
            notes.push(format!(
                "derrno masked {}.",
                plural(self.masked(), "credential")
            ));
        }
        notes
    }

    /// Returns the overview: a change of leader, the most severe finding, the biggest burst, and
    /// the in-doubt writes. A topic is omitted if the logs contain no evidence for it.
    #[must_use]
    pub fn story(&self) -> Vec<Highlight> {
        let summary = self.summary();
        let codes = summary
            .worst_first()
            .into_iter()
            .map(|(meaning, seen)| Row {
                title: title(meaning),
                what: Some(&seen.answer.what),
                severity: meaning.verdict().severity(),
                level: seen.level,
                has_write_in_doubt: seen.writes_in_doubt > 0,
                tally: &seen.tally,
            });
        let templates = summary.templates.all().iter().map(|template| Row {
            title: template.text(),
            what: None,
            severity: template.severity,
            level: template.severity,
            has_write_in_doubt: false,
            tally: &template.tally,
        });
        let rows: Vec<_> = codes.chain(templates).collect();
        let story = Story {
            log: self,
            span: summary.span(),
            rows,
        };
        let burst = story.burst();
        let leader_change = story.leader_change(burst.as_ref().and_then(|burst| burst.span));
        [
            leader_change,
            story.most_severe(),
            burst,
            story.writes_in_doubt(),
        ]
        .into_iter()
        .flatten()
        .collect()
    }
}

struct Story<'a> {
    log: &'a Log<'a>,
    span: Option<Span>,
    rows: Vec<Row<'a>>,
}

impl Story<'_> {
    /// Converts milliseconds to a time in the summary's time zone.
    fn time(&self, ms: i64) -> Time {
        Time {
            ms,
            zone: self.span.and_then(|span| span.first.zone),
        }
    }

    fn between(&self, first: i64, last: i64) -> Span {
        Span {
            first: self.time(first),
            last: self.time(last),
        }
    }

    /// Formats a time. The date is omitted if the logs cover a single day.
    fn clock(&self, ms: i64) -> String {
        let date = |time: Time| {
            time.to_string()
                .split_once(' ')
                .map(|(date, _)| date.to_owned())
        };
        let text = self.time(ms).to_string();
        match text.split_once(' ') {
            Some((_, clock))
                if self
                    .span
                    .is_some_and(|span| date(span.first) == date(span.last)) =>
            {
                clock.to_owned()
            }
            _ => text,
        }
    }

    fn when(&self, span: Span) -> String {
        match (self.clock(span.first.ms), self.clock(span.last.ms)) {
            (first, last) if first == last => format!("at {first}"),
            (first, last) => format!("between {first} and {last}"),
        }
    }

    fn is_on_timeline(&self, span: Span) -> bool {
        self.span.is_some_and(|all| all.is_comparable(span))
    }

    fn lanes<'t>(&self, tally: &'t Tally) -> impl Iterator<Item = &'t Lane> {
        tally
            .lanes
            .iter()
            .filter(|lane| lane.span.is_some_and(|span| self.is_on_timeline(span)))
    }

    /// Finds the row with the highest severity or log level. Harmless codes are excluded.
    fn most_severe(&self) -> Option<Highlight> {
        let rows = self
            .rows
            .iter()
            .rev()
            .filter(|row| row.severity != Severity::Info);
        let row = rows.max_by_key(|row| {
            let severity = higher(row.severity, row.level).number();
            (
                severity,
                row.has_write_in_doubt,
                row.what.is_some(),
                row.severity.number(),
                row.tally.count,
            )
        })?;
        let span = row.tally.span().filter(|span| self.is_on_timeline(*span));
        let when = span.map_or(String::new(), |span| format!(" {}", self.when(span)));
        let times = if row.tally.count == 1 {
            "once".to_owned()
        } else {
            format!("{} times", row.tally.count)
        };
        let level = match row.level {
            Severity::Info => String::new(),
            level => format!(", at level {}", level.name().to_uppercase()),
        };
        let (headline, detail) = match row.what {
            Some(what) if level.is_empty() || row.tally.count == 1 => (
                what.to_owned(),
                format!("{} was logged {times}{when}{level}.", row.title),
            ),
            Some(what) => {
                let level = row.level.name().to_uppercase();
                (
                    what.to_owned(),
                    format!(
                        "{} was logged {times}{when}, at levels up to {level}.",
                        row.title
                    ),
                )
            }
            None => (
                row.name(),
                format!("This unrecognised message was logged {times}{when}{level}."),
            ),
        };
        let highlight = Highlight::new("most_severe", "Most severe", headline, detail);
        Some(Highlight {
            span,
            subject: Some(row.title.clone()),
            ..highlight
        })
    }

    /// Finds the period in which warnings and errors most exceed their average rate.
    fn burst(&self) -> Option<Highlight> {
        let dropped = &self.log.summary().templates.dropped;
        let tallies = || self.rows.iter().map(|row| row.tally).chain([dropped]);
        let step = tallies()
            .flat_map(|tally| self.lanes(tally))
            .map(|lane| lane.timeline.step())
            .max()?;
        let counts = |tally| {
            self.lanes(tally)
                .flat_map(move |lane| lane.timeline.counts(step))
        };
        let harmful = || {
            self.rows
                .iter()
                .filter(|row| row.severity != Severity::Info)
        };
        let mut total = BTreeMap::new();
        for (at, count) in harmful()
            .map(|row| row.tally)
            .chain([dropped])
            .flat_map(counts)
        {
            *total.entry(at).or_default() += count;
        }
        let all = self.span?;
        let (first, last) = biggest_burst(&total, step, all.length() + step)?;

        let inside = |tally| -> u64 {
            counts(tally)
                .filter(|(at, _)| (first..=last).contains(at))
                .map(|(_, n)| n)
                .sum()
        };
        let row = harmful().rev().max_by_key(|row| inside(row.tally))?;
        let span = self.between(first.max(all.first.ms), (last + step - 1).min(all.last.ms));
        let (count, of): (u64, u64) = (
            tallies().map(inside).sum(),
            tallies().map(|tally| tally.count).sum(),
        );
        let headline = format!(
            "{count} of the {of} events occurred within {}, {}.",
            duration(span.length()),
            self.when(span)
        );
        let unrecognised = if row.what.is_some() {
            ""
        } else {
            "the unrecognised message "
        };
        let detail = format!(
            "The most frequent problem was {unrecognised}{} ({}).",
            row.name(),
            plural(inside(row.tally), "event")
        );
        let highlight = Highlight::new("burst", "Biggest burst", headline, detail);
        Some(Highlight {
            span: Some(span),
            subject: Some(row.title.clone()),
            ..highlight
        })
    }

    /// Describes the election that is closest to the burst. An election at startup is routine, so a
    /// server must also have reported the loss of the previous leader.
    fn leader_change(&self, burst: Option<Span>) -> Option<Highlight> {
        let summary = self.log.summary();
        let reports = |change, from: i64, to: i64| {
            summary.leadership.iter().filter(move |report| {
                report.change == change
                    && (from..=to).contains(&report.time.ms)
                    && self.is_on_timeline(Span::at(report.time))
            })
        };
        let losses = |at: i64| reports(Change::Lost, at - INCIDENT, at);
        let elected = reports(Change::Elected, i64::MIN, i64::MAX)
            .filter(|report| losses(report.time.ms).next().is_some())
            .min_by_key(|report| {
                (report.time.ms - burst.map_or(0, |burst| burst.first.ms)).abs()
            })?;
        let at = elected.time.ms;
        let lost_at = losses(at).map(|report| report.time.ms).min()?;
        let name = |report: &Report| self.log.files().get(report.file).map_or("", String::as_str);

        // A server that was silent throughout the election and stepped down afterwards was the
        // unresponsive leader.
        let silent = reports(Change::SteppedDown, at, i64::MAX).find_map(|report| {
            let silence = summary.files.get(report.file)?.silence?;
            let is_match = report.file != elected.file
                && silence.first.ms <= lost_at
                && at <= silence.last.ms
                && (0..=INCIDENT).contains(&(report.time.ms - silence.last.ms));
            is_match.then_some((name(report), silence))
        });
        let followers: BTreeSet<_> = losses(at).map(name).collect();
        let mut detail = format!(
            "{} reported the loss of the leader at {}, and {} became the leader {} later.",
            list(followers),
            self.clock(lost_at),
            name(elected),
            duration(at - lost_at)
        );
        let mut headline = "The servers lost their leader and held an election.";
        let mut span = self.between(lost_at, at);
        if let Some((file, silence)) = silent {
            headline = "The leader stopped responding, and the other servers elected a new one.";
            detail += &format!(
                " The old leader, {file}, logged nothing {}, and then stepped down.",
                self.when(silence)
            );
            span = self.between(silence.first.ms, silence.last.ms);
        }
        let highlight = Highlight::new(
            "leader_change",
            "Leader change",
            headline.to_owned(),
            detail,
        );
        Some(Highlight {
            span: Some(span),
            silent_file: silent.map(|(file, _)| file.to_owned()),
            ..highlight
        })
    }

    fn writes_in_doubt(&self) -> Option<Highlight> {
        let count = self.log.summary().writes_in_doubt();
        let codes = self
            .rows
            .iter()
            .filter(|row| row.has_write_in_doubt)
            .map(|row| row.title.as_str());
        (count > 0).then(|| {
            let headline = format!(
                "In {}, a client's write may or may not have been applied.",
                plural(count, "event")
            );
            let detail = format!(
                "Verify such writes before retrying them. See {}.",
                list(codes)
            );
            Highlight::new("writes_in_doubt", "Writes in doubt", headline, detail)
        })
    }
}

/// Returns the first and the last step of the biggest burst in a log of the given length.
fn biggest_burst(counts: &BTreeMap<i64, u64>, step: i64, length: i64) -> Option<(i64, i64)> {
    let total = counts.values().sum::<u64>() as f64;
    let threshold = 1.25 * total / length as f64;
    let (first, last) = densest(counts, step, threshold)?;
    // With the average rate as the threshold, a long burst is estimated as too short, and a short
    // burst as too long. A second pass uses the rates inside and outside the burst.
    let (count, inside) = (
        counts.range(first..=last).map(|(_, n)| n).sum::<u64>() as f64,
        last - first + step,
    );
    let background = (total - count) / (length - inside).max(step) as f64;
    let refined = (1.5 * background).max(count / inside as f64 / 4.0);
    densest(counts, step, refined).or(Some((first, last)))
}

/// Returns the first and the last step of the period whose count most exceeds `rate` events per
/// millisecond (Kadane's algorithm). Returns `None` if the excess could be random variation.
fn densest(counts: &BTreeMap<i64, u64>, step: i64, rate: f64) -> Option<(i64, i64)> {
    // Timestamps may have a resolution of one second.
    let expected = |first: i64, last: i64| rate * (last - first + step.max(1000)) as f64;
    let mut best: Option<(f64, i64, i64)> = None;
    let (mut first, mut sum) = (*counts.keys().next()?, 0.0);
    for (&at, &count) in counts {
        if sum < rate * (at - first) as f64 {
            (first, sum) = (at, 0.0);
        }
        sum += count as f64;
        let excess = sum - expected(first, at);
        if best.is_none_or(|(most, ..)| excess > most) {
            best = Some((excess, first, at));
        }
    }
    let (excess, first, last) = best?;
    (excess >= (3.0 * expected(first, last).sqrt()).max(4.0)).then_some((first, last))
}

/// Formats a count and a noun: `1 line`, `2 lines`.
#[must_use]
pub fn plural(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// Formats milliseconds in a suitable unit: `400 ms`, `90 seconds`, `5 minutes`.
#[must_use]
pub fn duration(ms: i64) -> String {
    let ms = ms.unsigned_abs();
    let (unit, noun) = match ms / 1000 {
        0 => return format!("{ms} ms"),
        1..120 => (1000, "second"),
        120..7200 => (60_000, "minute"),
        7200..172_800 => (3_600_000, "hour"),
        _ => (86_400_000, "day"),
    };
    plural((ms + unit / 2) / unit, noun)
}

/// Joins names: `a, b and c`, or `a, b, c and 4 more`.
fn list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    let names: Vec<_> = names.into_iter().collect();
    match names.split_last() {
        Some(_) if names.len() > MAX_NAMES => {
            format!(
                "{} and {} more",
                names[..MAX_NAMES].join(", "),
                names.len() - MAX_NAMES
            )
        }
        Some((last, rest @ [_, ..])) => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}
