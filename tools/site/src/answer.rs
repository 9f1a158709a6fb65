//! Renders the explanation of a code, either for the code's reference page or for a log line.

use derrno::{Row, Verdict};
use derrno_codes::{Answer, Diagnosis, words};
use maud::{Markup, html};

/// Renders text in which backticks delimit code spans.
pub(crate) fn prose(text: &str) -> Markup {
    html! { @for (i, part) in text.split('`').enumerate() { @if i % 2 == 1 { code { (part) } } @else { (part) } } }
}

/// Renders what happened, the outcome of the write, any warning about that outcome, and what to do.
pub(crate) fn sentences(answer: &Answer, warning: Option<&str>) -> Markup {
    html! {
        p.what { (prose(&answer.what)) }
        @if !answer.write.is_empty() { p.write { (answer.write) } }
        @if let Some(warning) = warning { p.write.guess { (prose(warning)) } }
        @if !answer.then.is_empty() { p { (prose(&answer.then)) } }
        @for text in [&answer.caveat, &answer.note] { @if !text.is_empty() { p { (prose(text)) } } }
    }
}

/// Renders the next step for each kind of request, or a single line if all the steps are the same.
pub(crate) fn steps(verdict: Verdict) -> Markup {
    let steps: Vec<_> = words::first_steps(verdict).collect();
    html! {
        @if steps.iter().all(|(_, step)| *step == steps[0].1) {
            p.steps { span { "Next step" } (steps[0].1) }
        } @else {
            table.steps {
                caption { "Next step" }
                @for (request, step) in steps { tr { th scope="row" { (request) } td { (step) } } }
            }
        }
    }
}

/// Renders the confirmed cause or the candidate causes. The code's other causes go in a collapsed
/// section.
pub(crate) fn causes(row: &Row, answer: &Answer) -> Markup {
    let shown: Vec<_> = answer.cause.iter().chain(&answer.candidates).collect();
    let is_remaining = |cause: &&derrno_codes::Cause| {
        cause.is_possible_on(answer.platform)
            && shown.iter().all(|one| one.summary != cause.summary)
    };
    let remaining: Vec<_> = derrno_codes::causes(row)
        .iter()
        .filter(is_remaining)
        .collect();
    let if_persistent = derrno_codes::if_persistent(row);
    html! {
        @if !shown.is_empty() || !remaining.is_empty() {
            section.causes {
                h2 { @if answer.cause.is_some() { "Cause identified from the log line" } @else { "Possible causes" } }
                @if answer.cause.is_none() && !if_persistent.is_empty() {
                    p { "If the error persists: " (prose(if_persistent)) "." }
                }
                ul { @for one in &shown { li { (cause(one, answer.cause.is_some())) } } }
                @if !remaining.is_empty() {
                    details {
                        summary { "Other causes of this code (" (remaining.len()) ")" }
                        ul { @for one in remaining { li { (cause(&Diagnosis::new(one, false), false)) } } }
                    }
                }
            }
        }
    }
}

fn cause(cause: &Diagnosis, is_proven: bool) -> Markup {
    html! {
        strong { (prose(&cause.summary)) @if cause.matched && !is_proven { " (suggested by the log line)" } }
        @if !cause.check.is_empty() && !is_proven { p { span { "Check" } span { (prose(cause.check)) } } }
        p {
            span { "Fix" }
            span { (prose(&cause.fix)) @if cause.source.starts_with("http") { " (" a href=(cause.source) { "source" } ")" } }
        }
    }
}
