//! Text rules, which select a row by the wording of an error message.
//!
//! A *wording* is a sequence of fixed parts with arbitrary text between them, such as
//! `no such table: {name}`. It must match the whole message, and its first part is never empty. A
//! message therefore selects a rule only if it begins with the server's own words; text that a user
//! supplied and the server quotes comes later.
//!
//! The first parts of a number's rules form a decision tree, whose edges are stored in one perfect
//! hash table. The root is found by the number. Each node names the one byte of the message that
//! best separates its rules, so the walk compares nothing else. It ends at a short list of
//! candidates, which are then compared in full. The cost depends on the length of the message, and
//! not on the number of rows or rules.
//!
//! For example, `no such table: {name}`, `no such {thing}: {name}` and `unknown error` give this
//! tree, in which the first rule falls back to the second:
//!
//! ```text
//! byte 0 ─ n ─ byte 8 [no such {thing}: {name}] ─ t ─ [no such table: {name}]
//!        └ u ─ [unknown error]
//! ```

use super::hash::Perfect;
use super::index::NONE;
use crate::domain::Domain;
use crate::status::Status;

/// The bit that distinguishes ASCII letters by case. It is ignored in every byte, which is cheaper
/// than testing for letters.
pub const CASE_BIT: u8 = 0x20;

/// The value of `Edge::position` for a node without children.
pub const LEAF: u8 = u8::MAX;

/// An edge of the tree, together with the node that it leads to.
#[derive(Clone, Copy)]
#[repr(C, packed(2))]
pub struct Edge {
    /// The native number for an edge to a root, and otherwise a byte of the message.
    key: i32,
    /// The `id` of the node that the edge leaves, or 0 for an edge to a root.
    parent: u16,
    /// The number by which the node's children refer to it.
    id: u16,
    /// The first candidate among the node's rules, or [`NONE`].
    rule: u16,
    /// The offset of the byte that selects a child, or [`LEAF`].
    position: u8,
}

impl Edge {
    /// An unused slot.
    pub const EMPTY: Edge = Edge::new(0, NONE, 0, NONE, LEAF);

    /// Creates an edge. This is called by generated code.
    #[must_use]
    pub const fn new(key: i32, parent: u16, id: u16, rule: u16, position: u8) -> Edge {
        Edge {
            key,
            parent,
            id,
            rule,
            position,
        }
    }

    /// Combines a node and a key into a hash key.
    #[must_use]
    pub const fn hash_key(parent: u16, key: i32) -> u64 {
        key as u32 as u64 | (parent as u64) << 32
    }
}

/// One wording of a row.
#[derive(Clone, Copy)]
#[repr(C, packed(2))]
pub struct Rule {
    native: i32,
    /// The offset of the wording in [`Rules::wordings`].
    start: u16,
    /// The candidate to try if this one does not match, or [`NONE`].
    next: u16,
    context: u8,
    /// The number of fixed parts, which is one more than the number of placeholders.
    parts: u8,
}

impl Rule {
    /// Creates a rule. This is called by generated code.
    #[must_use]
    pub const fn new(native: i32, context: u8, start: u16, parts: u8, next: u16) -> Rule {
        Rule {
            native,
            start,
            next,
            context,
            parts,
        }
    }

    /// Returns the status that a rule selects, with the facts of `status`, or else `status`.
    ///
    /// The status is built once, after the choice. Otherwise the compiler would choose between two
    /// whole statuses, and no longer know the domain.
    #[inline(always)]
    pub(crate) const fn apply(rule: Option<&Rule>, status: Status) -> Status {
        let (native, context) = match rule {
            Some(rule) => (rule.native, rule.context),
            None => (status.native(), status.details() as u8),
        };
        Status::from_parts(status.table_domain(), context as u32, native).with_facts(status.facts())
    }

    /// Returns the status that the rule selects.
    #[allow(dead_code)] // depends on the enabled systems
    #[inline]
    pub(crate) const fn status(self, domain: Domain) -> Status {
        Status::from_parts(domain, self.context as u32, self.native)
    }
}

/// The low bytes of the numbers that have rules. The set spares most other numbers a hash lookup.
#[cfg(any(feature = "fluss", feature = "nats"))]
pub(crate) struct Worded([u32; 8]);

#[cfg(any(feature = "fluss", feature = "nats"))]
impl Worded {
    pub(crate) const fn new(rules: &Rules) -> Worded {
        let (mut set, mut i) = ([0; 8], 0);
        while i < rules.rules.len() {
            let byte = rules.rules[i].native as u8 as usize;
            set[byte / 32] |= 1 << (byte % 32);
            i += 1;
        }
        Worded(set)
    }

    /// Returns `false` only if the number has no rules.
    #[inline]
    pub(crate) const fn may_contain(&self, number: i32) -> bool {
        let byte = number as u8 as usize;
        self.0[byte / 32] >> (byte % 32) & 1 != 0
    }
}

/// The text rules of a domain.
pub struct Rules {
    /// Whether the message alone identifies the code. If so, there is one tree, under the number 0.
    pub ignores_number: bool,
    /// Maps a [key](Edge::hash_key) to its slot.
    pub perfect: Perfect,
    /// The slots.
    pub edges: &'static [Edge],
    /// The rules.
    pub rules: &'static [Rule],
    /// The fixed parts of all wordings, each preceded by its length.
    pub wordings: &'static [u8],
}

impl Rules {
    /// The rules of a domain that has none.
    pub const EMPTY: Rules = Rules {
        ignores_number: false,
        perfect: Perfect::EMPTY,
        edges: &[],
        rules: &[],
        wordings: &[],
    };

    /// Returns the rule that a message selects for a number. If the number has no rules, this does
    /// not call `as_ref`, so the C API does not even measure the string.
    #[inline(always)]
    pub(crate) fn find(&self, native: i32, text: &impl AsRef<[u8]>) -> Option<Rule> {
        self.find_below(self.root(native)?, text.as_ref()).copied()
    }

    /// Returns the status that a message selects, with the facts of `status`, or else `status`.
    #[inline(always)]
    pub(crate) fn refine(&self, status: Status, text: &impl AsRef<[u8]>) -> Status {
        Rule::apply(self.find(status.native(), text).as_ref(), status)
    }

    /// Returns the root of a number's tree, if it has any rules. An adapter that calls this itself
    /// can match the text in a separate function, so that other numbers need not save registers.
    #[inline(always)]
    pub(crate) fn root(&self, native: i32) -> Option<&'static Edge> {
        self.edge(0, if self.ignores_number { 0 } else { native })
    }

    #[inline(always)]
    fn edge(&self, parent: u16, key: i32) -> Option<&'static Edge> {
        let edge = self
            .edges
            .get(self.perfect.slot(Edge::hash_key(parent, key)))?;
        // A perfect hash maps unknown keys to some slot too.
        (edge.parent == parent && edge.key == key).then_some(edge)
    }

    /// Returns the rule that a message selects in a tree. Inlining turns the parameters of the hash
    /// into constants.
    #[inline(always)]
    pub(crate) fn find_below(&self, mut node: &Edge, text: &[u8]) -> Option<&'static Rule> {
        while node.position != LEAF {
            let byte = text.get(usize::from(node.position));
            match byte.and_then(|byte| self.edge(node.id, i32::from(byte | CASE_BIT))) {
                Some(child) => node = child,
                None => break,
            }
        }
        self.first_match(self.rules.get(usize::from(node.rule))?, text)
    }

    /// Returns the first rule in a list of candidates that matches the text.
    #[inline(never)]
    fn first_match(&self, mut rule: &'static Rule, text: &[u8]) -> Option<&'static Rule> {
        loop {
            let wording = self.wordings.get(usize::from(rule.start)..)?;
            if matches(wording, rule.parts, text) == Some(true) {
                return Some(rule);
            }
            rule = self.rules.get(usize::from(rule.next))?;
        }
    }
}

/// Returns whether the whole of `text` has a wording. `None` also means that it does not.
#[inline]
fn matches(wording: &[u8], parts: u8, text: &[u8]) -> Option<bool> {
    let (first, mut middle) = split_part(wording)?;
    if parts == 1 {
        return Some(first.len() == text.len() && same(text, first));
    }
    // Wordings that begin alike usually differ at the end, which is found without a search.
    let (mut last, mut more) = split_part(middle)?;
    for _ in 2..parts {
        (last, more) = split_part(more)?;
    }
    let (text, end) = text.split_at_checked(text.len().checked_sub(last.len())?)?;
    let (start, mut rest) = text.split_at_checked(first.len())?;
    if !(last.is_empty() || same(end, last)) || !same(start, first) {
        return None;
    }
    for _ in 2..parts {
        let part;
        (part, middle) = split_part(middle)?;
        rest = after(rest, part)?;
    }
    Some(true)
}

/// Returns the first part of a wording, and the parts after it.
#[inline]
fn split_part(wording: &[u8]) -> Option<(&[u8], &[u8])> {
    let (len, rest) = wording.split_first()?;
    rest.split_at_checked(usize::from(*len))
}

type Word = usize;
const WORD: usize = size_of::<Word>();
const HALF: usize = WORD / 2;
const ONES: Word = Word::from_ne_bytes([1; WORD]);
const CASE_BITS: Word = ONES * CASE_BIT as Word;
const HIGH_BITS: Word = ONES << 7;

/// Returns whether two texts of equal length differ only in case. It compares a word at a time.
#[inline(always)]
fn same(a: &[u8], b: &[u8]) -> bool {
    // The last word overlaps the one before it, which covers any remaining bytes.
    if a.len() >= WORD {
        same_word::<WORD>(a.last_chunk(), b.last_chunk())
            && word_pairs(a, b).all(|(a, b)| (a ^ b) & !CASE_BITS == 0)
    } else if a.len() >= HALF {
        same_word::<HALF>(a.last_chunk(), b.last_chunk())
            && same_word::<HALF>(a.first_chunk(), b.first_chunk())
    } else {
        a.iter().zip(b).all(|(a, b)| (a ^ b) & !CASE_BIT == 0)
    }
}

/// Returns the whole words of two texts, in pairs.
#[inline]
fn word_pairs<'a>(mut a: &'a [u8], mut b: &'a [u8]) -> impl Iterator<Item = (Word, Word)> {
    core::iter::from_fn(
        #[inline]
        move || {
            let (left, right);
            ((left, a), (right, b)) = (a.split_first_chunk()?, b.split_first_chunk()?);
            Some((Word::from_le_bytes(*left), Word::from_le_bytes(*right)))
        },
    )
}

/// Returns whether both arrays exist and differ only in case. `N` is at most a word.
#[inline(always)]
fn same_word<const N: usize>(a: Option<&[u8; N]>, b: Option<&[u8; N]>) -> bool {
    let word = |bytes: &[u8; N]| {
        let mut word = [0; WORD];
        word[..N].copy_from_slice(bytes);
        Word::from_le_bytes(word)
    };
    a.zip(b)
        .is_some_and(|(a, b)| (word(a) ^ word(b)) & !CASE_BITS == 0)
}

/// Returns the text after the first occurrence of `part`, ignoring case.
#[inline]
fn after<'a>(mut text: &'a [u8], part: &[u8]) -> Option<&'a [u8]> {
    loop {
        text = text.get(skippable(text, part)?..)?;
        let (start, rest) = text.split_at_checked(part.len())?;
        if same(start, part) {
            return Some(rest);
        }
        text = text.get(1..)?;
    }
}

/// Returns a number of leading positions at which `part` does not occur, or `None` if it cannot
/// occur at all. It tests two bytes of `part` against a word of positions at a time.
#[inline(never)]
fn skippable(text: &[u8], part: &[u8]) -> Option<usize> {
    // The outermost bytes of a part are usually spaces, which would exclude few positions.
    let (left, right) = (part.len() / 4, part.len() * 3 / 4);
    let (left_byte, right_byte) = (*part.get(left)?, *part.get(right)?);
    let rights = text.get(right..)?;
    let lefts = text.get(left..)?.get(..rights.len())?;
    let (Some(last_left), Some(last_right)) = (lefts.last_chunk(), rights.last_chunk()) else {
        return lefts
            .iter()
            .position(|byte| (byte ^ left_byte) & !CASE_BIT == 0);
    };
    let wanted = (ONES * Word::from(left_byte), ONES * Word::from(right_byte));
    for (index, words) in word_pairs(lefts, rights).enumerate() {
        if let Some(position) = position_in_word(words, wanted) {
            return Some(index * WORD + position);
        }
    }
    // The last word overlaps the one before it, which covers any remaining positions.
    let words = (
        Word::from_le_bytes(*last_left),
        Word::from_le_bytes(*last_right),
    );
    Some(rights.len() - WORD + position_in_word(words, wanted)?)
}

/// Returns the first position at which both words may have the wanted byte.
#[inline(always)]
fn position_in_word((left, right): (Word, Word), wanted: (Word, Word)) -> Option<usize> {
    // With the high bits clear, the lowest borrow marks the first byte that is zero.
    let differences = (left ^ wanted.0 | right ^ wanted.1) & !(CASE_BITS | HIGH_BITS);
    let zeros = differences.wrapping_sub(ONES) & HIGH_BITS;
    (zeros != 0).then_some(zeros.trailing_zeros() as usize / 8)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wording_must_match_the_whole_message() {
        let wording = b"\x06table \x0f has no column \x01.";
        let is_match = |text: &str| matches(wording, 3, text.as_bytes()) == Some(true);
        assert!(is_match("table t has no column c."));
        assert!(is_match("TABLE  HAS NO COLUMN ."));
        assert!(!is_match("the table t has no column c."));
        assert!(!is_match("table t has no column c. "));
        assert!(!is_match("table t has no row c."));
        assert_ne!(matches(b"\x02ab\x02bc", 2, b"abc"), Some(true)); // parts cannot overlap
        assert_ne!(matches(b"\x04busy", 1, b"busy!"), Some(true));
        assert_ne!(matches(b"\x04busy", 1, b"bust"), Some(true));
    }

    #[test]
    #[cfg(feature = "dqlite")]
    fn only_a_number_with_rules_has_a_tree() {
        let rules = crate::generated::dqlite::RULES;
        for number in 0..20_000 {
            let has_rules = rules.rules.iter().any(|rule| rule.native == number);
            assert_eq!(rules.root(number).is_some(), has_rules, "{number}");
        }
    }

    #[test]
    fn the_word_search_agrees_with_a_byte_search() {
        // Every text of 14 letters from an alphabet of two, which has many near misses.
        for bits in 0..1_u32 << 14 {
            let text: [u8; 14] = core::array::from_fn(|i| b"aB"[(bits >> i & 1) as usize]);
            for part in [&b"b"[..], b"ab", b"bab", b"abbab", b"aaabaabab"] {
                let start = &text[..part.len()];
                assert_eq!(same(start, part), start.eq_ignore_ascii_case(part));
                let at = text
                    .windows(part.len())
                    .position(|w| w.eq_ignore_ascii_case(part));
                assert_eq!(after(&text, part), at.map(|at| &text[at + part.len()..]));
            }
        }
    }
}
