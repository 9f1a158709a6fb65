//! The output of `derrno explain --json`. The keys are stable, and new ones are added at the end.

use derrno_codes::Diagnosis;
use derrno_text::{Confidence, Meaning};
use serde_json::{Value, json};

use super::Candidate;
use crate::export;

/// Describes a candidate. `all` contains all candidates for the same input.
pub(super) fn candidate(candidate: &Candidate, all: &[Candidate], input: &str) -> Value {
    let verdict = candidate.verdict();
    let mut object = match candidate.meaning {
        Meaning::Status(code) => export::object(code, verdict),
        Meaning::Notice(notice) => json!({
            "code": null, "kind": verdict.kind().name(), "effect": verdict.effect().name(),
            "doubt": export::doubt(verdict), "text": notice.text, "message": notice.message,
        }),
    };
    if let Meaning::Status(code) = candidate.meaning
        && let Some(row) = code.row()
    {
        object["if_persistent"] = derrno_codes::if_persistent(&row).into();
        let causes = derrno_codes::causes(&row).iter();
        object["causes"] = causes
            .map(|cause| diagnosis(&Diagnosis::new(cause, false)))
            .collect();
    }
    if let Some(finding) = &candidate.finding {
        object["confidence"] = finding.confidence.name().into();
        object["evidence"] = finding.evidence.name().into();
        object["span"] = json!([finding.span.start, finding.span.end]);
        object["client"] = finding.client.map(|client| client.name()).into();
    } else if candidate.is_guess || candidate.warning.is_some() {
        object["confidence"] = Confidence::Possible.name().into();
    }
    let answer = candidate.answer(all, input);
    object["answer"] = answer.to_string().into();
    object["cause"] = answer.cause.as_ref().map(diagnosis).into();
    object["candidates"] = answer.candidates.iter().map(diagnosis).collect();
    object
}

fn diagnosis(cause: &Diagnosis) -> Value {
    let Diagnosis {
        summary,
        check,
        fix,
        source,
        matched,
    } = cause;
    json!({ "summary": summary, "check": check, "fix": fix, "source": source, "matched": matched })
}
