//! From a line to its findings.
//!
//! Worked example: `zk: set /a: node exists (-110)`.
//! 1. One walk of the automaton finds `zk`, which names ZooKeeper, and `node exists`, a text of zookeeper:-110.
//! 2. [`place`] says where the whole text stands: nothing is torn, so that is bytes 12 to 23.
//! 3. The table of ZooKeeper's clients has rules for its texts. The first asks for the sign `Numbered`: -110 stands
//!    beside the text and is the number of its row. It also asks for `Named`. Both are there: the code is sure.
//! 4. [`Findings`] keeps the best finding of each code, and drops what a more exact one explains.

use std::ops::Range;
use std::sync::OnceLock;

use derrno::{Code, Domain};
use derrno_codes::Unescaped;

use crate::codes::Client;
use crate::dictionary::{Dictionary, Pattern};
use crate::domains::Domains;
use crate::event::root_first;
use crate::finding::{Confidence, Evidence, Finding, Layer, Meaning, Origin, TieBreak};
use crate::findings::Findings;
use crate::form::is_own;
use crate::groups;
use crate::hit::{Hit, Named, Phrase, What};
use crate::line::{Edge, Line, is_word};
use crate::number_formats::has_number;

/// A line longer than this is read in windows, each with the systems that are named in it.
const WINDOW: usize = 64 << 10;
/// How much of one window the next one sees again, so that nothing is cut in two.
const OVERLAP: usize = 4 << 10;
/// How far a variable part of a text may reach.
const REACH: usize = 512;

/// Finds codes in lines. Built once; [`recognise`] uses a shared one.
pub struct Recogniser {
    dictionary: Dictionary,
}

impl Default for Recogniser {
    fn default() -> Recogniser {
        Recogniser::new()
    }
}

/// The findings of a line, best first, by a recogniser that is built at the first call. A table of your own that was
/// registered before that takes part: by `pump:7`, by its texts, and by its names that are constants of two words.
///
/// Empty where the line speaks of none of derrno's codes. Findings of the same rank all stand there:
/// look at [`Finding::confidence`] and [`Finding::evidence`] to tell where the first rank ends.
#[must_use]
pub fn recognise(line: &[u8]) -> Vec<Finding> {
    Recogniser::shared().recognise(line)
}

impl Recogniser {
    /// Builds the automaton of all texts and names.
    #[must_use]
    pub fn new() -> Recogniser {
        Recogniser { dictionary: Dictionary::new() }
    }

    /// The one that [`recognise`] uses.
    #[must_use]
    pub fn shared() -> &'static Recogniser {
        static SHARED: OnceLock<Recogniser> = OnceLock::new();
        SHARED.get_or_init(Recogniser::new)
    }

    /// The findings of a line, best first; see [`recognise`].
    #[must_use]
    pub fn recognise(&self, line: &[u8]) -> Vec<Finding> {
        let text = Unescaped::new(line);
        let line = &*text.bytes;
        let mut found = Findings::default();
        let mut start = 0;
        loop {
            let end = (start + WINDOW).min(line.len());
            for mut finding in self.window(line.get(start..end).unwrap_or(&[])) {
                finding.span = finding.span.start + start..finding.span.end + start;
                found.add(finding);
            }
            if end == line.len() {
                let mut found = found.ranked();
                root_first(line, &mut found);
                found.iter_mut().for_each(|finding| finding.span = text.place(finding.span.clone()));
                return found;
            }
            start = end - OVERLAP;
        }
    }

    /// What a program that reads much looks for first: a line without any of these has no finding that is sure or
    /// likely, except by a single everyday word beside a number, `unknown: -1`.
    pub fn literals(&self) -> impl Iterator<Item = &str> + Clone {
        self.dictionary.leading.iter().map(String::as_str)
    }

    /// How many bytes the automaton takes on the heap.
    #[must_use]
    pub fn memory_usage(&self) -> usize {
        self.dictionary.automaton.heap_bytes()
    }

    /// All texts and names that are looked for.
    pub(crate) fn phrases(&self) -> &[Phrase] {
        &self.dictionary.phrases
    }

    /// The domains of the systems that a line names.
    pub(crate) fn named(&self, line: &[u8]) -> Domains {
        self.look_up(&Line::new(line)).0.domains
    }

    fn window(&self, bytes: &[u8]) -> Vec<Finding> {
        let line = Line::new(bytes);
        let (named, hits) = self.look_up(&line);
        let mut texts = Vec::new();
        let mut found = Vec::new();
        let mut read_until = (0, 0); // of the last lead that gave a code
        for (pattern, span) in hits {
            match pattern {
                Pattern::Phrase(i) => {
                    let phrase = &self.dictionary.phrases[i];
                    if let Some(span) = place(phrase, &line, span) {
                        let hit = Hit::new(&line, &named, What::Phrase(phrase), span);
                        if phrase.is_name { add(phrase, hit.finding(), &mut found) } else { texts.push(hit) }
                    }
                }
                Pattern::Number(i, _) if read_until != (span.start, span.end) => {
                    if let Some(finding) = self.number(i, &line, &named, &span) {
                        found.extend(finding);
                        read_until = (span.start, span.end);
                    }
                }
                Pattern::Derrno => found.extend(derrnos(&line, span)),
                _ => {}
            }
        }
        // A text inside of a longer one is part of that; not so what tells that the other end speaks another protocol.
        texts.sort_by_key(|hit| (hit.span.start, usize::MAX - hit.span.end));
        for (i, hit) in texts.iter().enumerate() {
            let What::Phrase(phrase) = texts[i].what else { continue };
            let earlier = texts[..i].iter().rev();
            let near = earlier.take_while(|other| other.span.start + OVERLAP > hit.span.start);
            let mut longer =
                near.filter(|other| other.span.end >= hit.span.end && other.span.len() > hit.span.len());
            let covers = |other: &Hit<'_>| {
                other.finding().is_some_and(|other| {
                    (other.tie.layer == Layer::Around) == (phrase.system.layer == Layer::Around)
                })
            };
            if phrase.system.layer == Layer::Peer || !longer.any(covers) {
                add(phrase, hit.finding(), &mut found);
            }
        }
        found
    }

    /// The systems that a line names, and all else that stands there.
    fn look_up(&self, line: &Line<'_>) -> (Named, Vec<(Pattern, Range<usize>)>) {
        let (mut named, mut hits) = (Named::default(), Vec::with_capacity(24));
        for hit in self.dictionary.automaton.find_overlapping_iter(&line.lower) {
            let span = hit.start()..hit.end();
            let starts = !is_word(line.before(span.start));
            let ends = !is_word(line.byte(span.end));
            let is_torn = !starts && is_word(line.byte(span.start));
            let has_number = has_number(line.slice(span.end..line.bytes.len()));
            for pattern in self.dictionary.patterns.get(hit.value() as usize).into_iter().flatten() {
                match *pattern {
                    Pattern::System { named: domains, inside, is_whole } => {
                        let starts = starts || line.before(span.start) == b'_';
                        if starts && (!is_whole || ends || line.byte(span.end) == b'_') {
                            named.domains = named.domains.or(domains);
                            named.inside = named.inside.or(inside);
                            named.places.push((span.clone(), domains, inside));
                        }
                    }
                    Pattern::Host(domains) if starts && ends => named.hosted = named.hosted.or(domains),
                    Pattern::Other => named.others |= starts && ends,
                    Pattern::Host(_) => {}
                    Pattern::Number(_, wants_number) if is_torn || wants_number && !has_number => {}
                    Pattern::Phrase(i) => {
                        let anchor = self.dictionary.phrases[i].anchor();
                        let whole = span.start..span.start + anchor.len();
                        if line.lower.get(whole.clone()) == Some(anchor) {
                            hits.push((*pattern, whole));
                        }
                    }
                    Pattern::Number(..) | Pattern::Derrno => hits.push((*pattern, span.clone())),
                }
            }
        }
        (named, hits)
    }

    /// The code behind a lead: `None` where this client does not print it so, `Some(None)` where it does and that
    /// proves nothing.
    fn number(
        &self,
        i: usize,
        line: &Line<'_>,
        named: &Named,
        lead: &Range<usize>,
    ) -> Option<Option<Finding>> {
        let format = &self.dictionary.numbers[i];
        let reading = format.read(line, lead)?;
        let domain = Domains::of(&[format.form.domain]);
        let hit = Hit::new(line, named, What::Reading(&reading, domain), reading.span.clone());
        let rule = hit.rule(format.form.rules)?;
        if !reading.is_listed && !is_own(rule) {
            return None;
        }
        Some(rule.1.map(|confidence| {
            let is_named = named.domains.meets(Domains::of(&[reading.code.domain()]));
            let found = exact(
                hit.variant(reading.code),
                reading.span.clone(),
                reading.evidence,
                confidence,
                is_named,
            );
            Finding { origin: Origin::Pattern(format.pattern), ..found }
        }))
    }
}

/// Adds what a phrase says, and the codes that are raised as that class.
fn add(phrase: &Phrase, finding: Option<Finding>, found: &mut Vec<Finding>) {
    let Some(finding) = finding else { return };
    found.extend(phrase.raised.iter().map(|code| Finding {
        meaning: Meaning::Code(*code),
        confidence: finding.confidence.max(Confidence::Likely),
        ..finding.clone()
    }));
    found.push(finding);
}

/// A code that the line has, and no text of a row.
pub(crate) fn exact(
    code: Code,
    span: Range<usize>,
    evidence: Evidence,
    confidence: Confidence,
    is_named: bool,
) -> Finding {
    let layer = groups::of(code.domain()).layer;
    let is_retired = code.row().is_some_and(|row| row.is_retired());
    let tie = TieBreak { layer, is_retired, is_named, weight: 0, has_name: false };
    Finding {
        meaning: Meaning::Code(code),
        span,
        evidence,
        confidence,
        client: None,
        tie,
        origin: Origin::BuiltIn,
    }
}

/// The place of a phrase, of which one part stands at `anchor`: from its first literal byte to its last.
fn place(phrase: &Phrase, line: &Line<'_>, anchor: Range<usize>) -> Option<Range<usize>> {
    if phrase.is_name {
        return (!is_word(line.before(anchor.start)) && !is_word(line.byte(anchor.end))).then_some(anchor);
    }
    // `Table 't' already exists` is no text of SQLite's, which writes `table t already exists`. Other programs' messages
    // have their names in quotes or not.
    let is_of_row = phrase.client.is_some_and(|client| client != Client::LOG);
    let is_quoted = |at| is_of_row && matches!(line.byte(at), b'\'' | b'"' | b'`');
    let (before, after) = phrase.parts.split_at(phrase.anchor);
    let mut start = anchor.start;
    for part in before.iter().rev() {
        let reach = start.saturating_sub(REACH + part.len());
        let mut places = line.lower[reach..start].windows(part.len());
        let found = reach + places.rposition(|at| at == part)?;
        if found + part.len() >= start || is_quoted(found + part.len()) {
            return None;
        }
        start = found;
    }
    let mut end = anchor.end;
    for part in after.get(1..).unwrap_or(&[]) {
        let mut places = line.lower[end..].windows(part.len()).take(REACH + 1);
        let hole = places.position(|at| at == part)?;
        if hole == 0 || is_quoted(end) {
            return None;
        }
        end += hole + part.len();
    }
    // A message may begin or end with a class or a path, and more of these stands beside it.
    let is_torn =
        |edge, at| edge == Edge::Torn && (is_of_row || is_word(line.before(at)) && is_word(line.byte(at)));
    let is_torn =
        !phrase.open.0 && is_torn(line.left(start), start) || !phrase.open.1 && is_torn(line.right(end), end);
    (!is_torn).then_some(start..end)
}

/// What derrno itself prints: `zookeeper:-101 NONODE`, `fauna:time_out@503`, `nats_err:Stale Connection`,
/// `0x8002:-14`.
fn derrnos(line: &Line<'_>, lead: Range<usize>) -> Option<Finding> {
    // Of `http://` no code comes, and much text has it.
    let follows = line.byte(lead.end);
    if is_word(line.before(lead.start)) || !is_word(follows) && follows != b'-' {
        return None;
    }
    let rest = line.rest(lead.start);
    let rest = std::str::from_utf8(rest.get(..200).unwrap_or(rest))
        .or_else(|error| std::str::from_utf8(rest.get(..error.valid_up_to()).unwrap_or(&[])));
    // A name may have spaces: the longest text that is a code counts.
    let rest = rest.ok()?;
    let ends = (lead.len() + 1..=rest.len()).rev();
    let ends = ends.filter(|end| rest.is_char_boundary(*end) && !is_word(line.byte(lead.start + end)));
    let (code, end) = ends.filter_map(|end| Some((rest.get(..end)?.parse::<Code>().ok()?, end))).next()?;
    let is_known = code.row().is_some();
    if code.verdict().is_ok() || !is_known && code.domain() < Domain::FIRST_CUSTOM {
        return None;
    }
    // `nats:34` may be a host and a port; a name makes it sure, or a sign.
    let text = rest.get(..end)?;
    let is_sure = is_known && (code.domain().has_names() || code.native() < 0 || text.contains(' '));
    let confidence = if is_sure { Confidence::Sure } else { Confidence::Possible };
    Some(exact(code, lead.start..lead.start + end, Evidence::Number, confidence, false))
}
