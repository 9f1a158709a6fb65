//! Text rules, which select a row by the wording of an error message.
//!
//! A *wording* is a sequence of fixed parts with arbitrary text between them, such as
//! `no such table: {name}`. It must match the whole message, and its first part is never empty. A
//! message therefore selects a rule only if it begins with the server's own words; text that a user
//! supplied and the server quotes comes later.
//!
//! The first parts of a number's rules form a radix tree, whose edges are stored in one perfect
//! hash table. The root is found by the number. Each node names the one byte of the message that
//! distinguishes its children, so the walk compares nothing else. It ends at a short list of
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

/// The value of [`Edge::position`] for a node without children.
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

    /// Returns the status that the rule selects.
    #[inline(always)]
    pub(crate) const fn status(self, domain: Domain) -> Status {
        Status::from_parts(domain, self.context as u16, self.native)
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
        let root = self.edge(0, if self.ignores_number { 0 } else { native })?;
        self.find_below(root, text.as_ref()).copied()
    }

    /// Returns the status that a message selects, with the facts of `status`, or else `status`.
    #[inline(always)]
    pub(crate) fn refine(&self, status: Status, text: &impl AsRef<[u8]>) -> Status {
        match self.find(status.native(), text) {
            Some(rule) => rule.status(status.domain()).with(status.facts()),
            None => status,
        }
    }

    /// Returns whether a number has any rules.
    #[cfg(feature = "dqlite")]
    #[inline(always)]
    pub(crate) fn has(&self, native: i32) -> bool {
        self.edge(0, native).is_some()
    }

    #[inline(always)]
    fn edge(&self, parent: u16, key: i32) -> Option<&'static Edge> {
        let edge = self
            .edges
            .get(self.perfect.slot(Edge::hash_key(parent, key)))?;
        (edge.parent == parent && edge.key == key).then_some(edge)
    }

    #[inline(never)]
    fn find_below(&self, mut node: &Edge, text: &[u8]) -> Option<&'static Rule> {
        while node.position != LEAF {
            let byte = text.get(usize::from(node.position));
            match byte.and_then(|byte| self.edge(node.id, i32::from(byte | CASE_BIT))) {
                Some(child) => node = child,
                None => break,
            }
        }
        let mut candidate = node.rule;
        loop {
            let rule = self.rules.get(usize::from(candidate))?;
            let wording = self.wordings.get(usize::from(rule.start)..)?;
            if matches(wording, rule.parts, text) == Some(true) {
                return Some(rule);
            }
            candidate = rule.next;
        }
    }
}

/// Returns whether the whole of `text` has a wording. `None` also means that it does not.
#[inline(always)]
fn matches(mut wording: &[u8], parts: u8, text: &[u8]) -> Option<bool> {
    let mut next_part = || {
        let (len, rest) = wording.split_first()?;
        let (part, rest) = rest.split_at_checked(usize::from(*len))?;
        wording = rest;
        Some(part)
    };
    let mut rest = strip_prefix(text, next_part()?)?;
    if parts == 1 {
        return Some(rest.is_empty());
    }
    for _ in 2..parts {
        rest = after(rest, next_part()?)?;
    }
    let last = next_part()?;
    let end = rest.get(rest.len().checked_sub(last.len())?..)?;
    Some(last.is_empty() || strip_prefix(end, last).is_some())
}

type Word = usize;
const WORD: usize = size_of::<Word>();
const ONES: Word = Word::from_ne_bytes([1; WORD]);
const CASE_BITS: Word = ONES * CASE_BIT as Word;

/// Returns the text after `prefix`, ignoring case. It compares a word at a time.
fn strip_prefix<'a>(text: &'a [u8], prefix: &[u8]) -> Option<&'a [u8]> {
    let (start, rest) = text.split_at_checked(prefix.len())?;
    let same_word = |a: &[u8], b: &[u8]| match (a.last_chunk(), b.last_chunk()) {
        (Some(a), Some(b)) => (Word::from_ne_bytes(*a) ^ Word::from_ne_bytes(*b)) & !CASE_BITS == 0,
        _ => false,
    };
    let same = if prefix.len() < WORD {
        start
            .iter()
            .zip(prefix)
            .all(|(a, b)| (a ^ b) & !CASE_BIT == 0)
    } else {
        // The last word overlaps the one before it, which covers any remaining bytes.
        let mut words = start.chunks_exact(WORD).zip(prefix.chunks_exact(WORD));
        words.all(|(a, b)| same_word(a, b)) && same_word(start, prefix)
    };
    same.then_some(rest)
}

/// Returns the text after the first occurrence of `part`, ignoring case.
fn after<'a>(mut text: &'a [u8], part: &[u8]) -> Option<&'a [u8]> {
    let (first, last) = (part.first()? | CASE_BIT, part.last()? | CASE_BIT);
    loop {
        // Skip a word of positions at a time while none has both the first and the last byte.
        while let (Some(firsts), Some(lasts)) = (
            text.first_chunk(),
            text.get(part.len() - 1..)?.first_chunk(),
        ) {
            let differences = |word: &[u8; WORD], byte: u8| {
                (Word::from_le_bytes(*word) | CASE_BITS) ^ (ONES * Word::from(byte))
            };
            let either = differences(firsts, first) | differences(lasts, last);
            // The lowest bit that is set marks the first zero byte of `either`.
            let zeros = either.wrapping_sub(ONES) & !either & (ONES << 7);
            text = text.get(zeros.trailing_zeros() as usize / 8..)?;
            if zeros != 0 {
                break;
            }
        }
        if text.first()? | CASE_BIT == first {
            if let Some(rest) = strip_prefix(text, part) {
                return Some(rest);
            }
        }
        text = text.get(1..)?;
    }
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
        assert_ne!(matches(b"\x04busy", 1, b"busy!"), Some(true));
    }

    #[test]
    fn the_word_search_agrees_with_a_byte_search() {
        // Every text of 14 letters from an alphabet of two, which has many near misses.
        for bits in 0..1_u32 << 14 {
            let text: [u8; 14] = core::array::from_fn(|i| b"aB"[(bits >> i & 1) as usize]);
            for part in [&b"b"[..], b"ab", b"bab", b"abbab", b"aaabaabab"] {
                let at = text
                    .windows(part.len())
                    .position(|w| w.eq_ignore_ascii_case(part));
                assert_eq!(after(&text, part), at.map(|at| &text[at + part.len()..]));
            }
        }
    }
}
