//! Turns a line into findings.
//!
//! For example, in `zk: set /a: node exists (-110)`:
//! 1. One search for all literals finds `zk`, which names ZooKeeper, and `node exists`, a text of zookeeper:-110.
//! 2. [`place`] locates the whole text, bytes 12 to 23, and checks that it does not start or end inside a word.
//! 3. The first rule for ZooKeeper's texts requires `Numbered`, the row's number next to the text, and `Named`. Both hold, so
//!    the code is sure.
//! 4. [`Findings`] keeps the best finding of each code and drops those that a more exact one explains.

use std::ops::Range;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use derrno::{Code, Domain};
use derrno_codes::Unescaped;

use crate::codes::Client;
use crate::dictionary::{Dictionary, Pattern};
use crate::domains::Domains;
use crate::event::root_first;
use crate::filter::Filter;
use crate::finding::{Confidence, Evidence, Finding, Layer, Meaning, Origin, TieBreak};
use crate::findings::Findings;
use crate::form::{Condition, is_own};
use crate::groups;
use crate::hit::{Hit, Named, Phrase, What};
use crate::line::{Edge, Line, is_word};
use crate::number_formats::has_number;
use crate::untrusted::Untrusted;

/// A longer line is read in windows of this size. A system's name counts only in its own window.
const WINDOW: usize = 64 << 10;
/// How far windows overlap, so that no text is cut in two.
const OVERLAP: usize = 4 << 10;
/// The maximum length of a variable part of a text.
const REACH: usize = 512;
/// In a window with more hits than this, only the first and the last [`KEPT_REPEATS`] of each pattern are evaluated.
const MANY_HITS: usize = 512;
const KEPT_REPEATS: u32 = 4;
/// How many calls of [`recognise`] index only what their own line needs. Each costs about a twentieth of the full index.
const SINGLE_CALLS: usize = 8;

/// Finds codes in lines, with an index of all texts and names.
pub struct Recogniser {
    dictionary: Dictionary,
    literals: OnceLock<Vec<String>>,
}

static SHARED: OnceLock<Recogniser> = OnceLock::new();

impl Default for Recogniser {
    fn default() -> Recogniser {
        Recogniser::new()
    }
}

/// Returns the findings of a line, best first. The result is empty if the line mentions no known code or message.
///
/// Findings of equal rank are all returned; [`Finding::confidence`] and [`Finding::evidence`] show where the first rank ends.
/// Custom tables that were registered before the first call are recognised by `pump:7`, by their texts, and by names that are
/// constants of two words.
///
/// The first few calls index only what their line needs, which suits a program that explains one line. Later calls use
/// [`Recogniser::shared`]. The results are the same.
#[must_use]
pub fn recognise(line: &[u8]) -> Vec<Finding> {
    static CALLS: AtomicUsize = AtomicUsize::new(0);
    if SHARED.get().is_none() && line.len() <= WINDOW && CALLS.fetch_add(1, Relaxed) < SINGLE_CALLS {
        Recogniser::for_line(line).recognise(line)
    } else {
        Recogniser::shared().recognise(line)
    }
}

impl Recogniser {
    /// Builds the index.
    #[must_use]
    pub fn new() -> Recogniser {
        Recogniser { dictionary: Dictionary::new(&Filter::ALL), literals: OnceLock::new() }
    }

    /// Builds an index that is valid for this line only.
    pub(crate) fn for_line(line: &[u8]) -> Recogniser {
        let filter = Filter::new(&Unescaped::new(line).bytes);
        Recogniser { dictionary: Dictionary::new(&filter), literals: OnceLock::new() }
    }

    /// Returns a recogniser that is built at the first call and shared by the whole process.
    #[must_use]
    pub fn shared() -> &'static Recogniser {
        SHARED.get_or_init(Recogniser::new)
    }

    /// Returns the findings of a line, best first; see [`recognise`].
    #[must_use]
    pub fn recognise(&self, line: &[u8]) -> Vec<Finding> {
        let mut untrusted = Untrusted::new(line);
        let text = Unescaped::new(line);
        let line = &*text.bytes;
        let mut found = Findings::default();
        let mut start = 0;
        loop {
            let end = (start + WINDOW).min(line.len());
            for mut finding in self.window(line.get(start..end).unwrap_or(&[])) {
                finding.span = finding.span.start + start..finding.span.end + start;
                if !untrusted.taints(&text.place(finding.span.clone())) {
                    found.add(finding);
                }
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

    /// Returns the lower-case literals that a scan searches for first. A line without any of them has no sure or likely
    /// finding, except one that rests on a single common word next to a number, such as `unknown: -1`.
    pub fn literals(&self) -> impl Iterator<Item = &str> + Clone {
        self.literals.get_or_init(|| self.dictionary.triggers()).iter().map(String::as_str)
    }

    /// Returns the domains of the systems that a line names. `filter` must be that of the line.
    pub(crate) fn named(line: &[u8], filter: &Filter) -> Domains {
        let systems = Recogniser { dictionary: Dictionary::of_systems(filter), literals: OnceLock::new() };
        systems.look_up(&Line::new(line)).0.domains
    }

    fn window(&self, bytes: &[u8]) -> Vec<Finding> {
        let line = Line::new(bytes);
        let (named, mut hits) = self.look_up(&line);
        if hits.is_empty() {
            return Vec::new();
        }
        if hits.len() > MANY_HITS {
            self.drop_repeats(&mut hits);
        }
        let mut texts = Vec::new();
        let mut found = Vec::new();
        let mut read_until = (0, 0); // the span of the last lead that yielded a code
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
                Pattern::Derrno => found.extend(printed_code(&line, span)),
                _ => {}
            }
        }
        // A text inside a longer one is ignored, unless it shows that the peer speaks another protocol.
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

    /// Keeps only the first and the last few hits of each pattern, which bounds the work for a repetitive line.
    fn drop_repeats(&self, hits: &mut Vec<(Pattern, Range<usize>)>) {
        let Dictionary { phrases, numbers, .. } = &self.dictionary;
        let index = |pattern: &Pattern| match pattern {
            Pattern::Phrase(i) => *i,
            Pattern::Number(i, _) => phrases.len() + i,
            _ => phrases.len() + numbers.len(),
        };
        let mut counts = vec![(0_u32, 0_u32); phrases.len() + numbers.len() + 1];
        hits.iter().for_each(|(pattern, _)| counts[index(pattern)].1 += 1);
        hits.retain(|(pattern, _)| {
            let (before, after) = &mut counts[index(pattern)];
            (*before, *after) = (*before + 1, *after - 1);
            *before <= KEPT_REPEATS || *after < KEPT_REPEATS
        });
    }

    /// Returns the systems that a line names, and all other matches of literals.
    fn look_up(&self, line: &Line<'_>) -> (Named, Vec<(Pattern, Range<usize>)>) {
        let (mut named, mut hits) = (Named::default(), Vec::with_capacity(16));
        for (literal, span) in self.dictionary.literals.find_all(&line.lower) {
            // Short literals such as `ok` and `rc` usually occur inside other words.
            let is_letter = |at: usize| line.byte(at).is_ascii_alphabetic();
            if is_letter(span.start.wrapping_sub(1))
                && is_letter(span.start)
                && !self.dictionary.matches_inside_word[literal]
            {
                continue;
            }
            let starts = !is_word(line.before(span.start));
            let ends = !is_word(line.byte(span.end));
            let is_torn = !starts && is_word(line.byte(span.start));
            let mut number_follows = None;
            let mut has_number =
                || *number_follows.get_or_insert_with(|| has_number(line.slice(span.end..line.bytes.len())));
            for pattern in &self.dictionary.patterns[literal] {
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
                    Pattern::Number(_, wants_number) => {
                        if !is_torn && (!wants_number || has_number()) {
                            hits.push((*pattern, span.clone()));
                        }
                    }
                    Pattern::Phrase(i) => {
                        let anchor = self.dictionary.phrases[i].anchor();
                        let whole = span.start..span.start + anchor.len();
                        if line.lower.get(whole.clone()) == Some(anchor) {
                            hits.push((*pattern, whole));
                        }
                    }
                    Pattern::Derrno => hits.push((*pattern, span.clone())),
                }
            }
        }
        (named, hits)
    }

    /// Reads the code after a lead. Returns `None` if the format does not match, and `Some(None)` if it does but its
    /// rules reject it.
    fn number(
        &self,
        i: usize,
        line: &Line<'_>,
        named: &Named,
        lead: &Range<usize>,
    ) -> Option<Option<Finding>> {
        let format = &self.dictionary.numbers[i];
        let domain = Domains::of(&[format.form.domain]);
        // Many lines contain `error: `, and looking up the message after it is expensive.
        if format.has_sentence() {
            let may_hold = |condition: &Condition| match condition {
                Condition::Named => named.domains.or(named.inside).meets(domain),
                Condition::Mentions(words) => line.mentions(words),
                _ => true,
            };
            let mut accepting = format.form.rules.iter().copied().flatten().filter(|rule| rule.1.is_some());
            accepting.find(|(conditions, _)| conditions.iter().all(may_hold))?;
        }
        let reading = format.read(line, lead)?;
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

/// Adds the finding of a phrase, and the codes that are raised as that class.
fn add(phrase: &Phrase, finding: Option<Finding>, found: &mut Vec<Finding>) {
    let Some(finding) = finding else { return };
    found.extend(phrase.raised.iter().map(|code| Finding {
        meaning: Meaning::Code(*code),
        confidence: finding.confidence.max(Confidence::Likely),
        ..finding.clone()
    }));
    found.push(finding);
}

/// Returns the finding for a code that was read from the line instead of matched by a phrase.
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

/// Returns the span of a phrase whose longest part is at `anchor`, from its first literal byte to its last.
fn place(phrase: &Phrase, line: &Line<'_>, anchor: Range<usize>) -> Option<Range<usize>> {
    if phrase.is_name {
        return (!is_word(line.before(anchor.start)) && !is_word(line.byte(anchor.end))).then_some(anchor);
    }
    // `Table 't' already exists` is not from SQLite, which prints `table t already exists`. Patterns of other messages
    // match with or without quotes.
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
    // A message may start or end in the middle of a class name or path.
    let is_torn =
        |edge, at| edge == Edge::Torn && (is_of_row || is_word(line.before(at)) && is_word(line.byte(at)));
    let is_torn =
        !phrase.open.0 && is_torn(line.left(start), start) || !phrase.open.1 && is_torn(line.right(end), end);
    (!is_torn).then_some(start..end)
}

/// Reads a code as derrno itself prints it: `zookeeper:-101 NONODE`, `fauna:time_out@503`, `nats_err:Stale Connection`,
/// `0x8002:-14`.
fn printed_code(line: &Line<'_>, lead: Range<usize>) -> Option<Finding> {
    // `http://` is common and never a code.
    let follows = line.byte(lead.end);
    if is_word(line.before(lead.start)) || !is_word(follows) && follows != b'-' {
        return None;
    }
    let rest = line.rest(lead.start);
    let rest = std::str::from_utf8(rest.get(..200).unwrap_or(rest))
        .or_else(|error| std::str::from_utf8(rest.get(..error.valid_up_to()).unwrap_or(&[])));
    // A name may have spaces: use the longest text that parses.
    let rest = rest.ok()?;
    let ends = (lead.len() + 1..=rest.len()).rev();
    let ends = ends.filter(|end| rest.is_char_boundary(*end) && !is_word(line.byte(lead.start + end)));
    let (code, end) = ends.filter_map(|end| Some((rest.get(..end)?.parse::<Code>().ok()?, end))).next()?;
    let is_known = code.row().is_some();
    if code.verdict().is_ok() || !is_known && code.domain() < Domain::FIRST_CUSTOM {
        return None;
    }
    // `nats:34` may be a host and a port; a name or a minus sign makes it sure.
    let text = rest.get(..end)?;
    let is_sure = is_known && (code.domain().has_symbolic_codes() || code.native() < 0 || text.contains(' '));
    let confidence = if is_sure { Confidence::Sure } else { Confidence::Possible };
    Some(exact(code, lead.start..lead.start + end, Evidence::Number, confidence, false))
}
