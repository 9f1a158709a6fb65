//! The next place in a text where one of many thousand literals stands, in any case.
//!
//! An automaton reads each byte, and its states for 12,000 literals do not fit in the processor's cache. Here a literal is
//! known by so many groups of its bytes that one of them stands at a place that is looked at: each fourth.
//!
//! Worked example: `broken pipe` is known by `broken p`, `roken pi`, `oken pip` and `ken pipe`. In `write: broken pipe` the
//! places are 0, 4, 8, 12 and so on. At 8 stands `roken pi`, which begins 1 byte after the literal: that may begin at 7, and
//! a comparison shows that it does.

/// Literals by their groups.
pub(crate) struct Literals {
    /// Groups of 8 bytes, of literals that have 11 or more.
    long: Groups,
    /// Groups of 4 bytes, of the others. They are looked for at each second place.
    short: Groups,
}

struct Groups {
    /// A Bloom filter, which tells of most places that no literal is there: each group has cleared its bits in one word.
    filter: Box<[u64; WORDS]>,
    /// In the order of their hashes, and where those of a word begin.
    members: Vec<Member>,
    begin: Vec<u32>,
}

const WORDS: usize = 1 << 14;

/// Words in which up to five bits are set. To load one is faster than to shift five times.
static BITS: [u64; 1024] = {
    let (mut all, mut random, mut i) = ([0; 1024], 1, 0);
    while i < 5 * all.len() {
        random = hash(random);
        all[i / 5] |= 1 << (random >> 58);
        i += 1;
    }
    all
};

/// A literal by one of its groups.
struct Member {
    /// Of the group.
    hash: u64,
    /// Where the group begins in the literal; at -1 where any byte may stand before it.
    at: isize,
    literal: &'static str,
}

impl Literals {
    /// Each literal is in lower case, and has 2 bytes or more.
    pub(crate) fn new(literals: impl Iterator<Item = &'static str> + Clone) -> Literals {
        // A group that many literals have, `tion`, is in many texts too.
        let mut frequency = vec![0_u32; WORDS];
        for group in literals.clone().flat_map(|literal| literal.as_bytes().windows(4)) {
            frequency[word(of_4(letters(group)))] += 1;
        }
        let common = |group: &[u8]| frequency[word(of_4(letters(group)))];
        let (mut long, mut short) = (Vec::new(), Vec::new());
        for literal in literals {
            let bytes = literal.as_bytes();
            let (len, step) = if bytes.len() >= 11 { (8, 4) } else { (4, 2) };
            for first in 0..step {
                let groups = bytes.windows(len).zip(0..).skip(first).step_by(step);
                match groups.min_by_key(|(group, _)| group.windows(4).map(common).min()) {
                    Some((group, at)) if len == 8 => {
                        long.push(Member { hash: hash(letters(group)), at, literal })
                    }
                    rarest => {
                        let at = rarest.map_or(-(first as isize), |(_, at)| at);
                        short.extend(groups_of_4(bytes, at).map(|hash| Member { hash, at, literal }));
                    }
                }
            }
        }
        Literals { long: Groups::new(long), short: Groups::new(short) }
    }

    /// Where the next literal begins, from that place on. Of two that overlap, the later may be told.
    pub(crate) fn find(&self, text: &[u8], from: usize) -> Option<usize> {
        let mut at = from;
        loop {
            at += self.skip(text.get(at..)?);
            let [long, even, odd] = hashes(&text[at..]);
            let found = self
                .long
                .literal(long, text, from, at)
                .or_else(|| self.short.literal(even, text, from, at))
                .or_else(|| self.short.literal(odd, text, from, at + 2));
            if found.is_some() {
                return found;
            }
            at += 4;
        }
    }

    /// The first place that the filters let through, or that is too near to the end. A scan spends most of its time here;
    /// as a function of its own the loop has all registers.
    #[inline(never)]
    fn skip(&self, text: &[u8]) -> usize {
        let mut rest = text;
        while let Some(here) = rest.first_chunk::<8>() {
            let [long, even, odd] = hashes(here);
            if self.long.may_have(long) || self.short.may_have(even) || self.short.may_have(odd) {
                break;
            }
            rest = &rest[4..];
        }
        text.len() - rest.len()
    }

    /// How many bytes they take on the heap.
    pub(crate) fn heap_bytes(&self) -> usize {
        let bytes = |groups: &Groups| {
            size_of_val(&*groups.filter) + size_of_val(&*groups.members) + size_of_val(&*groups.begin)
        };
        bytes(&self.long) + bytes(&self.short)
    }
}

impl Groups {
    fn new(mut members: Vec<Member>) -> Groups {
        members.sort_unstable_by_key(|member| member.hash);
        let mut filter = Box::new([u64::MAX; WORDS]);
        for Member { hash, .. } in &members {
            filter[word(*hash)] &= !bits(*hash);
        }
        let begin = |at| members.partition_point(|member| word(member.hash) < at) as u32;
        Groups { filter, begin: (0..=WORDS).map(begin).collect(), members }
    }

    #[inline(always)]
    fn may_have(&self, hash: u64) -> bool {
        self.filter[word(hash)] & bits(hash) == 0
    }

    /// Where a literal begins, not before `from`, of which the group stands at that place.
    #[inline(always)]
    fn literal(&self, hash: u64, text: &[u8], from: usize, at: usize) -> Option<usize> {
        if !self.may_have(hash) {
            return None;
        }
        let [begin, end] = [0, 1].map(|next| self.begin[word(hash) + next] as usize);
        let start = |member: &Member| {
            let start = at.checked_add_signed(-member.at).filter(|start| *start >= from)?;
            let there = text.get(start..start + member.literal.len())?;
            there.iter().map(u8::to_ascii_lowercase).eq(member.literal.bytes()).then_some(start)
        };
        self.members[begin..end].iter().filter(|member| member.hash == hash).find_map(start)
    }
}

/// What tells letters apart, without their case.
const LETTER: u8 = 0x5f;

/// The first 8 bytes without the case of letters; 0 for those that are not there.
#[inline(always)]
fn letters(bytes: &[u8]) -> u64 {
    let first = bytes.first_chunk().copied().unwrap_or_else(|| {
        let mut first = [0; 8];
        first.iter_mut().zip(bytes).for_each(|(letter, byte)| *letter = *byte);
        first
    });
    u64::from_le_bytes(first) & u64::from_le_bytes([LETTER; 8])
}

/// Of the group of 8 at a place, and of the groups of 4 there and 2 bytes on.
#[inline(always)]
fn hashes(here: &[u8]) -> [u64; 3] {
    let letters = letters(here);
    [hash(letters), of_4(letters), of_4(letters >> 16)]
}

/// Of the first 4 letters.
#[inline(always)]
fn of_4(letters: u64) -> u64 {
    hash(letters & 0xffff_ffff)
}

#[inline(always)]
const fn hash(letters: u64) -> u64 {
    letters.wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

#[inline(always)]
fn word(hash: u64) -> usize {
    (hash >> 50) as usize
}

#[inline(always)]
fn bits(hash: u64) -> u64 {
    BITS[(hash >> 40) as usize % BITS.len()]
}

/// The group that begins there, with any letter in place of one that the literal does not have.
fn groups_of_4(literal: &[u8], at: isize) -> impl Iterator<Item = u64> {
    let groups = (at..at + 4).rev().fold(vec![0], |groups, at| {
        let letter = usize::try_from(at).ok().and_then(|at| literal.get(at)).map(|byte| byte & LETTER);
        let is_there = |any: &u8| letter.map_or(any & !LETTER == 0, |letter| letter == *any);
        let letters: Vec<u8> = (0..=LETTER).filter(is_there).collect();
        groups
            .iter()
            .flat_map(|group| letters.iter().map(move |letter| group << 8 | u64::from(*letter)))
            .collect()
    });
    groups.into_iter().map(of_4)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dictionary::automaton;
    use crate::recognise::Recogniser;

    #[test]
    fn a_literal_is_found_where_an_automaton_finds_it() {
        let all: Vec<&str> = Recogniser::shared().literals().collect();
        let (literals, automaton) = (Literals::new(all.iter().copied()), automaton(&all));
        // Each literal in each case, at any distance of the one before, whole or cut; the last ends the text.
        let mut text = Vec::new();
        for (i, literal) in all.iter().enumerate() {
            let literal = if i % 2 == 0 { literal.to_ascii_uppercase() } else { (*literal).to_owned() };
            text.extend_from_slice(&literal.as_bytes()[..literal.len() - usize::from(i % 7 == 3)]);
            text.extend((0..i % 11).map(|filler| b"\n .0aeQz\xff"[(i + filler) % 9]));
        }
        text.extend_from_slice(all[0].as_bytes());
        let (mut from, mut found) = (0, 0);
        loop {
            let lower = text[from..].iter().map(u8::to_ascii_lowercase);
            let hits = automaton.find_overlapping_iter_from_iter(lower).take(20);
            let first = hits.map(|hit| from + hit.start()..from + hit.end()).min_by_key(|hit| hit.start);
            let at = literals.find(&text, from);
            let (Some(first), Some(at)) = (first.clone(), at) else {
                assert_eq!((first, at), (None, None), "from {from}");
                break;
            };
            assert!(first.contains(&at), "from {from}: at {at}, not {first:?}");
            (from, found) = (at + 1, found + 1);
        }
        assert!(found > all.len() / 2, "{found}");
    }
}
