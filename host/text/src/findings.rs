//! All that a line says, ranked.

use std::collections::BTreeMap;
use std::ops::Range;

use derrno::{Code, Domain};

use crate::finding::{Confidence, Evidence, Finding, Layer, Meaning};

/// What was found so far: of each code the best.
#[derive(Default)]
pub(crate) struct Findings {
    codes: BTreeMap<Code, Finding>,
    uninformative: Vec<Finding>,
}

impl Findings {
    pub(crate) fn add(&mut self, finding: Finding) {
        match finding.code() {
            Some(code) => match self.codes.get_mut(&code) {
                Some(old) if old.rank() <= finding.rank() => {}
                Some(old) => *old = finding,
                None => {
                    self.codes.insert(code, finding);
                }
            },
            None if self.uninformative.iter().any(|old| old.meaning == finding.meaning) => {}
            None => self.uninformative.push(finding),
        }
    }

    pub(crate) fn ranked(self) -> Vec<Finding> {
        let mut found: Vec<Finding> = self.codes.into_values().chain(self.uninformative).collect();
        found.sort_by_key(Finding::rank);
        take_variants(&mut found);
        drop_explained(&mut found);
        drop_siblings(&mut found);
        found
    }
}

/// A variant is more exact than its code, and takes its place: the text beside a status beats the status (`code =
/// ResourceExhausted desc = ... message larger than max`), and so does the call that is named.
fn take_variants(found: &mut Vec<Finding>) {
    let codes = found.iter().filter_map(Finding::code);
    let variants: Vec<Code> = codes.filter(|code| code.context() != 0).collect();
    for variant in variants {
        let is_base = |finding: &Finding| finding.code() == Some(variant.in_context(0));
        if let Some(base) = found.iter().position(is_base) {
            let own = found.iter().position(|finding| finding.code() == Some(variant));
            found[base].meaning = Meaning::Code(variant);
            found.remove(own.map_or(base, |own| own.max(base)));
        }
    }
}

/// The extended codes of SQLite share the text of their primary one: beside `SQLITE_IOERR_SHMOPEN`, `disk I/O error` is no other.
fn drop_siblings(found: &mut Vec<Finding>) {
    let number = |finding: &Finding, evidence| {
        let code = finding.code().filter(|code| [Domain::SQLITE, Domain::DQLITE].contains(&code.domain()))?;
        (finding.evidence == evidence).then_some(code.native())
    };
    let extended = |finding| number(finding, Evidence::Name).filter(|number| *number > 0xff);
    if let Some(named) = found.iter().find_map(extended) {
        found.retain(|finding| {
            number(finding, Evidence::Text).is_none_or(|other| other & 0xff != named & 0xff)
        });
    }
}

/// Drops what a more exact finding explains: the rows of a text whose number is known, the class of an error whose
/// code is known.
fn drop_explained(found: &mut Vec<Finding>) {
    let exact: Vec<(Code, Range<usize>, Evidence)> = found
        .iter()
        .filter(|finding| finding.evidence <= Evidence::Number && finding.confidence == Confidence::Sure)
        .filter_map(|finding| Some((finding.code()?, finding.span.clone(), finding.evidence)))
        .collect();
    if exact.is_empty() {
        return;
    }
    found.retain(|finding| {
        // Of a cause and a deadline that wraps it, both count.
        let Some(code) = finding.code() else {
            let is_beside = |at: &Range<usize>| at.end <= finding.span.start || finding.span.end <= at.start;
            return finding.tie.layer == Layer::Around || exact.iter().all(|(_, at, _)| is_beside(at));
        };
        let system = code.domain().system();
        let mut same_system =
            exact.iter().filter(|(other, ..)| !system.is_empty() && other.domain().system() == system);
        match finding.evidence {
            Evidence::ExtendedNumber => true,
            // Not the primary number beside its extended one, which holds it in the low byte; nor `sqlstate:40001` of
            // `sqlstate:40001@3`.
            Evidence::Number => !exact.iter().any(|(other, at, evidence)| {
                let is_extended =
                    *evidence == Evidence::ExtendedNumber && other.native() & 0xff == code.native();
                let is_longer = at.start <= finding.span.start && at.end > finding.span.end;
                // `errno=60(Operation timed out)`: the text says that the number is a Mac's.
                let is_read_otherwise =
                    finding.confidence > Confidence::Sure && at.contains(&(finding.span.end - 1));
                other.domain() == code.domain()
                    && ((is_extended || is_read_otherwise) && other.native() != code.native()
                        || is_longer && *other != code)
            }),
            Evidence::Class => same_system
                .all(|(other, ..)| other.raised_as() == Some(code) || other.domain() == code.domain()),
            _ => same_system.all(|(other, ..)| *other == code),
        }
    });
}
