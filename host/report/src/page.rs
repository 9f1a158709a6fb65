//! The HTML report and the data that it displays.

use derrno_codes::Diagnosis;
use derrno_text::Meaning;
use serde_json::{Value, json};

use crate::seen::{Seen, if_persistent, title};
use crate::tally::{LANES, Span, Tally};
use crate::{Example, Log};

const PAGE: &str = include_str!("../page/report.html");
const STYLE: &str = include_str!("../page/report.css");
const SCRIPT: &str = include_str!("../page/report.js");

/// The number of templates that get their own row. The remaining templates share a single row.
const MAX_TEMPLATES: usize = 30;

impl Log<'_> {
    /// Returns the data for `render` in `page/report.js`.
    ///
    /// Times are milliseconds since the Unix epoch in the log's local time, which is `zone` minutes
    /// east of UTC. Each row has a series for each of the `lanes` in which it occurs, with the
    /// start time and count of every non-empty `step`.
    #[must_use]
    pub fn json(&self) -> String {
        let summary = self.summary();
        let (codes, templates) = (summary.worst_first(), summary.templates(MAX_TEMPLATES));
        let mut rest = summary.templates.dropped.clone();
        for template in summary.templates.all() {
            if !templates.iter().any(|shown| std::ptr::eq(*shown, template)) {
                rest.merge(template.tally.clone(), 0, 0);
            }
        }
        let mut rows: Vec<_> = codes
            .iter()
            .map(|(meaning, seen)| (code(*meaning, seen), &seen.tally))
            .collect();
        let unrecognised = |title: &str, severity: &str| json!({ "title": title, "severity": severity, "unrecognised": true });
        rows.extend(
            templates
                .iter()
                .map(|one| (unrecognised(&one.text(), one.severity.name()), &one.tally)),
        );
        if rest.count > 0 {
            rows.push((unrecognised("(less common messages)", "warning"), &rest));
        }

        let lanes = rows.iter().flat_map(|(_, tally)| &tally.lanes);
        let step = lanes.map(|lane| lane.timeline.step()).max().unwrap_or(1000);
        let axis = Axis {
            span: summary.span(),
            step,
        };
        let rows: Vec<_> = rows
            .into_iter()
            .map(|(row, tally)| axis.row(row, tally))
            .collect();
        let story = self.story().into_iter().map(|one| {
            json!({
                "topic": one.topic, "label": one.label, "headline": one.headline, "detail": one.detail,
                "span": axis.span(one.span), "subject": one.subject, "silent_file": one.silent_file,
            })
        });
        let mut lanes: Vec<_> = self.files().iter().take(LANES).cloned().collect();
        if self.files().len() > LANES {
            lanes[LANES - 1] = format!("{} other files", self.files().len() - (LANES - 1));
        }
        let failed = self
            .failures()
            .iter()
            .map(|input| json!({ "file": input.file, "error": input.error }));
        let writes: Vec<_> = summary
            .writes_in_doubt
            .iter()
            .map(|one| axis.example(one))
            .collect();
        json!({
            "files": self.files().len(), "lanes": lanes, "lines": self.lines(), "site": self.site(),
            "span": axis.span(axis.span), "zone": axis.zone(), "step": step, "failed": failed.collect::<Value>(),
            "dated": axis.span.is_some_and(|span| span.first.has_date()),
            "coverage": self.coverage(), "notes": self.notes(), "story": story.collect::<Vec<_>>(),
            "writes_in_doubt": summary.writes_in_doubt(), "writes": writes, "rows": rows,
        })
        .to_string()
    }

    /// Returns the report as a self-contained HTML page.
    #[must_use]
    pub fn html(&self) -> String {
        let title = match self.files() {
            [] => String::new(),
            [one] => one.clone(),
            [one, rest @ ..] => format!("{one} and {} more", rest.len()),
        };
        let title = title.replace('&', "&amp;").replace('<', "&lt;");
        // The contents of a script element are not HTML-escaped, so log text must be prevented from
        // closing the element.
        let data = self.json().replace('<', "\\u003c");
        let parts = [
            ("TITLE", title.as_str()),
            ("STYLE", STYLE),
            ("SCRIPT", SCRIPT),
            ("DATA", &data),
        ];
        let mut page = String::new();
        let mut rest = PAGE;
        for (name, text) in parts {
            let (before, after) = rest
                .split_once(&format!("@{name}@"))
                .expect("report.html has each part once, in order");
            page.push_str(before);
            page.push_str(text);
            rest = after;
        }
        page + rest
    }
}

/// The time axis of the report.
struct Axis {
    span: Option<Span>,
    step: i64,
}

impl Axis {
    fn zone(&self) -> Option<i16> {
        self.span?.first.zone
    }

    fn local(&self, ms: i64) -> i64 {
        ms + i64::from(self.zone().unwrap_or(0)) * 60_000
    }

    /// Returns both ends of the span in local time, or `None` if they are not on this axis.
    fn span(&self, span: Option<Span>) -> Option<[i64; 2]> {
        let span = span.filter(|span| self.span.is_some_and(|all| all.is_comparable(*span)))?;
        Some([self.local(span.first.ms), self.local(span.last.ms)])
    }

    /// Adds the counts, times and examples to a row.
    fn row(&self, mut row: Value, tally: &Tally) -> Value {
        let series = tally.lanes.iter().map(|lane| {
            let counts = self
                .span(lane.span)
                .map(|_| lane.timeline.counts(self.step))
                .unwrap_or_default();
            let times: Vec<_> = counts
                .into_iter()
                .map(|(at, count)| (self.local(at), count))
                .collect();
            json!({ "lane": lane.index, "count": lane.count, "times": times })
        });
        row["count"] = tally.count.into();
        row["span"] = json!(self.span(tally.span()));
        row["persisted"] = json!(self.span(tally.persisted()));
        row["series"] = series.collect();
        row["examples"] = tally
            .examples
            .iter()
            .map(|example| self.example(example))
            .collect();
        row
    }

    fn example(&self, example: &Example) -> Value {
        json!({
            "file": example.file, "line": example.line, "text": example.text, "words": example.words,
            "above": example.above, "below": example.below,
            "time": self.span(example.time.map(Span::at)).map(|[time, _]| time),
        })
    }
}

/// Describes a code or a notice.
fn code(meaning: Meaning, seen: &Seen) -> Value {
    let row = match meaning {
        Meaning::Status(code) => code.row(),
        Meaning::Notice(_) => None,
    };
    json!({
        "title": title(meaning), "severity": meaning.verdict().severity().name(),
        "page": row.as_ref().and_then(derrno_codes::words::page),
        "what": seen.answer.what, "write": seen.answer.write, "then": seen.answer.then,
        "caveat": seen.answer.caveat, "note": seen.answer.note,
        "writes_in_doubt": seen.writes_in_doubt, "if_persistent": if_persistent(meaning),
        "causes": diagnoses(&seen.causes), "candidates": diagnoses(&seen.answer.candidates),
        "or": seen.others.iter().map(ToString::to_string).collect::<Vec<_>>(),
    })
}

/// Converts causes to a JSON array.
#[must_use]
pub fn diagnoses(causes: &[Diagnosis]) -> Value {
    let object = |cause: &Diagnosis| json!({ "summary": cause.summary, "check": cause.check, "fix": cause.fix, "source": cause.source });
    causes.iter().map(object).collect()
}
