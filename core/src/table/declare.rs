//! A table of your own: rows in your program, read as they stand.

use core::panic::Location;

use super::data::{CLOSES, Data, Meta, RETIRED, RowDecl, Table};
use super::index::{Hash, Index, RowIndex, UNKNOWN};
use super::names::NameHash;
use super::strings::{Column, Strings};
use crate::domain::Domain;
use crate::kind::Kind;
use crate::projection::Errno;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect, Lost, Origin, Severity};

/// A row: native number, name, kind, and one sentence.
///
/// The sentence is `what happened; what to do`: printable ASCII, no full stop, at most 200 bytes.
///
/// # Panics
/// In a `const` a bad name or sentence stops the build at the row.
#[track_caller]
#[must_use]
pub const fn row(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    let at = Location::caller();
    if let Some(sentence) = malformed(name, message) {
        stop(at, &sentence);
    }
    let meta = Meta { native, verdict: Verdict::of(kind), errno: kind.errno(), ..Meta::EMPTY };
    RowDecl { meta, texts: [name, message, ""], aliases: &[], at }
}

macro_rules! setters {
    ($($(#[$doc:meta])* $name:ident($($value:ident: $type:ty)?) |$row:ident| $set:expr;)*) => {
        impl RowDecl {
            $($(#[$doc])* #[must_use] pub const fn $name(mut self $(, $value: $type)?) -> RowDecl {
                let $row = &mut self;
                $set;
                self
            })*
        }
    };
}

setters! {
    /// Another advice than the kind's.
    advice(advice: Advice) |row| row.meta.verdict = row.meta.verdict.with_advice(advice);
    /// Another effect than the kind's.
    effect(effect: Effect) |row| row.meta.verdict = row.meta.verdict.with_effect(effect);
    /// Another severity than the kind's.
    severity(severity: Severity) |row| row.meta.verdict = row.meta.verdict.with_severity(severity);
    /// Another origin than the domain's.
    origin(origin: Origin) |row| row.meta.verdict = row.meta.verdict.with_origin(origin);
    /// Another loss than the kind's.
    lost(lost: Lost) |row| row.meta.verdict = row.meta.verdict.with_lost(lost);
    /// A closer errno than the kind's.
    errno(errno: Errno) |row| row.meta.errno = errno;
    /// A variant: what the same number means in this context (not 0). Stands below its base row. Only the first row of a
    /// number is found by name.
    context(context: u16) |row| row.meta.context = context;
    /// The text that comes with this code, by which a variant is told from its siblings: `{x}` stands for any text. See
    /// [`Table::by_text`].
    text(text: &'static str) |row| row.texts[Column::Text as usize] = text;
    /// The HTTP-like status that comes with the code.
    status(status: u16) |row| row.meta.status = status;
    /// Further names that resolve to this row.
    aliases(names: &'static [&'static str]) |row| row.aliases = names;
    /// The peer closes the connection with this error.
    closes() |row| row.meta.flags |= CLOSES;
    /// Nothing sends this code any more; its number stays taken.
    retired() |row| row.meta.flags |= RETIRED;
}

impl RowDecl {
    /// Whether this is a name of the row that finds it.
    pub(super) fn is_named(&self, name: &[u8]) -> bool {
        self.texts[Column::Name as usize].as_bytes() == name
            || self.aliases.iter().any(|alias| alias.as_bytes() == name)
    }

    const fn name(&self) -> &'static str {
        self.texts[Column::Name as usize]
    }

    /// Number and context, by which rows are sorted.
    const fn place(&self) -> (i32, u16) {
        (self.meta.native, self.meta.context)
    }

    /// Stops the build at this row.
    const fn stop(&self, sentence: &Sentence<'_>) -> ! {
        stop(self.at, sentence)
    }
}

/// A sentence on a bad row, in parts.
pub type Sentence<'a> = [&'a str; 5];

/// How many rows a table may have: a row is found by 16 bits.
pub const MOST: usize = 63_000;

/// Of a domain number that is derrno's; the number goes between the two.
pub const RESERVED: [&str; 2] =
    ["domain number ", " is reserved for derrno; take one from 32768 (0x8000) up"];

/// What is wrong with the texts of a row.
#[must_use]
pub const fn malformed<'a>(name: &'a str, message: &'a str) -> Option<Sentence<'a>> {
    if name.is_empty() {
        return Some(["a row needs a name; write the one upstream uses", "", "", "", ""]);
    }
    if message.is_empty() {
        let why = "` has no message; write one sentence: what happened; what to do";
        return Some(["`", name, why, "", ""]);
    }
    let text = message.as_bytes();
    if !printable(name.as_bytes()) || !printable(text) {
        let why = "` has a character outside printable ASCII in its name or message";
        return Some(["`", name, why, "", ""]);
    }
    let end = text[text.len() - 1];
    if text.len() > 200 || text[0] == b' ' || end == b' ' || end == b'.' || !has_two_parts(text) {
        let why = "` is not of the form `what happened; what to do` (no full stop, at most 200 bytes)";
        return Some(["the message of `", name, why, "", ""]);
    }
    None
}

/// What is wrong with the numbers and contexts of two rows, one after the other.
#[must_use]
pub const fn out_of_order<'a>(
    (above, a): (&'a str, (i32, u16)),
    (name, b): (&'a str, (i32, u16)),
) -> Option<Sentence<'a>> {
    if b.0 == a.0 && b.1 == a.1 {
        let why = "`; every row needs its own number, or a context";
        return Some(["`", name, "` has the number of `", above, why]);
    }
    if b.0 < a.0 || b.0 == a.0 && b.1 < a.1 {
        let why = "`, which has a higher number; sort the rows by number, then by context";
        return Some(["`", name, "` stands after `", above, why]);
    }
    None
}

/// Whether a text is printable ASCII.
#[must_use]
pub const fn printable(mut text: &[u8]) -> bool {
    while let [byte, rest @ ..] = text {
        if !matches!(byte, b' '..=b'~') {
            return false;
        }
        text = rest;
    }
    true
}

/// Whether a sentence has the form `what happened; what to do`.
const fn has_two_parts(mut text: &[u8]) -> bool {
    while let [_, rest @ ..] = text {
        if matches!(rest, [b';', b' ', _, ..]) {
            return true;
        }
        text = rest;
    }
    false
}

/// The digits of `n`, in the caller's buffer.
const fn decimal(mut n: u32, buffer: &mut [u8; 10]) -> &str {
    let mut at = buffer.len();
    // The bound is never met; it is for the compiler, which drops the check of the index.
    while at > 0 {
        at -= 1;
        buffer[at] = b'0' + (n % 10) as u8;
        n /= 10;
        if n == 0 {
            break;
        }
    }
    match core::str::from_utf8(buffer.split_at(at).1) {
        Ok(digits) => digits,
        Err(_) => "",
    }
}

/// Stops the build with `file:line: sentence`.
const fn stop(at: &Location<'_>, sentence: &Sentence<'_>) -> ! {
    let mut line = [0; 10];
    let head = [at.file(), ":", decimal(at.line(), &mut line), ": "];
    let mut buffer = [b' '; 512];
    let (mut len, mut i) = (0, 0);
    while i < head.len() + sentence.len() {
        let part = if i < head.len() { head[i] } else { sentence[i - head.len()] }.as_bytes();
        let mut j = 0;
        while j < part.len() && len < buffer.len() {
            buffer[len] = part[j];
            len += 1;
            j += 1;
        }
        i += 1;
    }
    match core::str::from_utf8(buffer.split_at(len).0) {
        Ok(text) => panic!("{}", text),
        Err(_) => panic!("derrno: a row is not well-formed"),
    }
}

/// The rows, with the domain's origin where they name none.
///
/// # Panics
/// In a `const`, when the number is derrno's, there is no row or too many, or they are not sorted by number, then by
/// context.
#[must_use]
pub const fn rows<const N: usize>(domain: u16, rows: &[RowDecl], origin: Origin) -> [RowDecl; N] {
    assert!(N > 0 && N <= MOST, "derrno: a domain has between 1 and 63000 rows");
    if domain < Domain::FIRST_OWN.number() {
        let number = &mut [0; 10];
        rows[0].stop(&[RESERVED[0], decimal(domain as u32, number), RESERVED[1], "", ""]);
    }
    let mut made = [rows[0]; N];
    let mut i = 0;
    while i < N {
        let row = &rows[i];
        made[i] = *row;
        made[i].meta.verdict = row.meta.verdict.or_by(origin);
        if i > 0 {
            let above = &rows[i - 1];
            if let Some(sentence) = out_of_order((above.name(), above.place()), (row.name(), row.place())) {
                row.stop(&sentence);
            }
        }
        i += 1;
    }
    made
}

/// The table of these rows.
#[must_use]
pub const fn table(
    domain: Domain,
    name: &'static str,
    source: &'static str,
    declared: &'static [RowDecl],
    fallback: fn(i32, u16) -> Verdict,
) -> Table {
    const NO_NUMBERS: &Index = &Index {
        dense: &[UNKNOWN.bits()],
        low: 0,
        block: 0,
        mask: -1,
        primary: -1,
        sparse: &[],
        hash: Hash::None,
    };
    Table::new(Data {
        domain,
        name,
        source,
        fallback,
        numbers: RowIndex { index: NO_NUMBERS, dense: &[], sparse: &[] },
        meta: &[],
        nodes: &[],
        strings: [Strings::EMPTY; Column::COUNT],
        names: NameHash::EMPTY,
        classes: None,
        declared,
    })
}

/// What a table answers to a number without a row, if it is told nothing else.
#[must_use]
pub const fn unknown(_: i32, _: u16) -> Verdict {
    UNKNOWN
}

/// How many verdicts and numbers the lookup has: where the numbers lie close, a verdict for each from the lowest to the
/// highest, and the lowest alone; otherwise those of the rows, which are searched by halves.
#[must_use]
pub const fn size(rows: &[RowDecl]) -> (usize, usize) {
    let span = rows[rows.len() - 1].meta.native as i64 - rows[0].meta.native as i64 + 1;
    if span <= 4 * rows.len() as i64 + 64 { (span as usize, 1) } else { (rows.len(), rows.len()) }
}

/// The verdicts and numbers of the lookup.
#[must_use]
pub const fn lookup<const V: usize, const N: usize>(rows: &[RowDecl]) -> ([Verdict; V], [i32; N]) {
    let low = rows[0].meta.native;
    let (mut verdicts, mut numbers) = ([UNKNOWN; V], [low; N]);
    let mut i = 0;
    while i < rows.len() {
        let Meta { native, context, verdict, .. } = rows[i].meta;
        if N > 1 {
            numbers[i] = native;
        }
        if context == 0 {
            verdicts[if N > 1 { i } else { (native as i64 - low as i64) as usize }] = verdict;
        } else if N > 1 && i > 0 && rows[i - 1].meta.native == native {
            verdicts[i] = verdicts[i - 1]; // a variant, at which the search may end
        }
        i += 1;
    }
    (verdicts, numbers)
}

/// The verdict of a number, by its place or by halves.
#[inline]
#[must_use]
pub const fn find(verdicts: &[Verdict], numbers: &[i32], native: i32) -> Verdict {
    let (mut low, mut len) = (0, numbers.len());
    while len > 1 {
        let half = len / 2;
        low += if numbers[low + half] <= native { half } else { 0 };
        len -= half;
    }
    let by = native.wrapping_sub(numbers[low]) as u32 as usize;
    let (at, is_there) = if numbers.len() == 1 { (by, by < verdicts.len()) } else { (low, by == 0) };
    if is_there { verdicts[at] } else { UNKNOWN }
}

/// Declares a domain of your own: from a `const` list of rows to a table, and the functions to read it.
///
/// Makes, in the module it stands in: `TABLE`, a [`Table`](crate::Table); `classify(native)`, a `const fn`; and
/// `DOMAIN`. Numbers from 0x8000 up are yours, one domain per module.
///
/// ```
/// mod pump {
///     use derrno::{Kind, Origin, RowDecl, row};
///     const ROWS: &[RowDecl] = &[
///         row(1, "DRY_RUN", Kind::FAILED_PRECONDITION, "the pump runs dry; open the inlet, then start it again"),
///         row(2, "OVERHEAT", Kind::EXHAUSTED, "the motor is too hot; let it cool down, then start it again")
///             .origin(Origin::HOST),
///         row(7, "NO_ANSWER", Kind::TIMEOUT, "the controller did not answer; read the valve before repeating"),
///     ];
///     derrno::domain! { number: 0x8001, name: "pump", source: "pump.h 3.2", origin: Origin::SERVER, rows: ROWS }
/// }
/// use derrno::{Advice, Kind};
/// assert_eq!(pump::classify(1).kind(), Kind::FAILED_PRECONDITION);
/// assert_eq!(pump::classify(2).advice(), Advice::BACKOFF);
/// assert!(pump::classify(3).is_unlisted());
/// assert_eq!(pump::TABLE.by_name("NO_ANSWER").map(|row| row.native()), Some(7));
/// ```
///
/// `fallback: f` may follow, a `const fn(i32, u16) -> Verdict` for numbers without a row, in a context; without it they
/// are unknown.
///
/// Where the numbers lie close, a lookup is one load; otherwise it is a search by halves. A search by name walks the
/// rows. For thousands of scattered codes write them into a CSV file: `derrno table codes.csv --rust` prints a module
/// with the same items whose lookups are all O(1), and which costs the compiler next to nothing.
///
/// What the compiler refuses, at the row and in a sentence: a number that stands twice, rows out of order, an empty or
/// malformed text, a reserved number.
#[macro_export]
macro_rules! domain {
    (number: $number:expr, name: $name:expr, source: $source:literal, origin: $origin:expr, rows: $rows:ident
        $(, fallback: $fallback:path)? $(,)?) => {
        /// The domain of this module's codes.
        pub const DOMAIN: $crate::Domain = $crate::Domain::new($number);

        /// Names, messages and attributes of this domain's codes.
        pub static TABLE: $crate::Table = {
            static __ROWS: [$crate::RowDecl; $rows.len()] = $crate::table::declare::rows($number, $rows, $origin);
            $crate::table::declare::table(DOMAIN, $name, concat!($source, "\0"), &__ROWS,
                $crate::domain!(@first $($fallback,)? $crate::table::declare::unknown))
        };

        /// The verdict of a native number; the fallback of the domain for an unlisted one.
        #[inline]
        #[must_use]
        pub const fn classify(native: i32) -> $crate::Verdict {
            use $crate::table::declare;
            const SIZE: (usize, usize) = declare::size($rows);
            const LOOKUP: ([$crate::Verdict; SIZE.0], [i32; SIZE.1]) =
                declare::lookup(&declare::rows::<{ $rows.len() }>($number, $rows, $origin));
            static VERDICTS: [$crate::Verdict; SIZE.0] = LOOKUP.0;
            static NUMBERS: [i32; SIZE.1] = LOOKUP.1;
            let verdict = declare::find(&VERDICTS, &NUMBERS, native);
            $(if verdict.is_unlisted() { return $fallback(native, 0); })?
            verdict
        }
    };
    (@first $first:expr $(, $rest:expr)*) => { $first };
}
