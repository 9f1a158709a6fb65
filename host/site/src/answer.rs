//! What a code says: the same on its page and as the answer to a line.

use derrno::{Row, Verdict};
use derrno_codes::{Answer, Cause, words};
use maud::{Markup, html};

/// A sentence; what stands in backticks is code.
pub(crate) fn told(text: &str) -> Markup {
    html! { @for (i, part) in text.split('`').enumerate() { @if i % 2 == 1 { code { (part) } } @else { (part) } } }
}

/// The sentences, the one about the write in between.
pub(crate) fn sentences(answer: &Answer) -> Markup {
    html! {
        p.what { (told(&answer.what)) }
        @if !answer.write.is_empty() { p.write { (answer.write) } }
        @if !answer.then.is_empty() { p { (told(&answer.then)) } }
        @if !answer.here.is_empty() { p.here { (answer.here) } }
    }
}

/// What to do next, by what the request was; a line where it is the same for all.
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

/// Why people meet the code, and what ends it: the causes that a line leaves open, "" for all.
pub(crate) fn causes(row: &Row, line: &str) -> Markup {
    let causes: Vec<_> = derrno_codes::causes_beside(row, line).collect();
    let stays = derrno_codes::if_persistent(row);
    html! {
        @if !causes.is_empty() {
            section.causes {
                h2 { "If it stays" @if !stays.is_empty() { ": " (stays) } }
                ul { @for cause in causes { li { (self::cause(cause)) } } }
            }
        }
    }
}

fn cause(cause: &Cause) -> Markup {
    html! {
        strong { (cause.summary) }
        @if !cause.check.is_empty() { p { span { "Look" } span { (cause.check) } } }
        p { span { "Do" } span { (cause.fix) } }
    }
}
