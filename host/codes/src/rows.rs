//! How a code, a context and a domain are declared.

use std::ops::RangeInclusive;
use std::panic::Location;

pub use derrno::{Advice, Effect, Errno, Kind, Lost, Origin, Severity, Verdict, five, status};

pub use crate::Domain;
pub use crate::client::Client;

/// The declaration of what is known of one code.
///
/// Written with [`row`] and the setters below; a row departs from its kind's defaults only through a setter, and the
/// reason stands beside it as a comment.
#[derive(Clone, Copy)]
pub struct RowDecl {
    /// The native number.
    pub native: i32,
    /// The name, spelled as upstream does.
    pub name: &'static str,
    /// The verdict; the origin is that of the domain where it is unknown.
    pub verdict: Verdict,
    /// What happened; what to do.
    pub message: &'static str,
    /// When it applies, 0 for a base row.
    pub context: u16,
    /// What upstream sends with the code, `{x}` for a variable part.
    pub text: &'static str,
    /// The HTTP-like status that upstream sends with it, or 0.
    pub status: u16,
    /// The nearest errno.
    pub errno: Errno,
    /// Of a class: the name of its parent, or "".
    pub parent: &'static str,
    /// The name of its second parent, or "".
    pub second_parent: &'static str,
    /// The class that the published client raises for the code, or "".
    pub raised_as: &'static str,
    /// Further names.
    pub aliases: &'static [&'static str],
    /// Whether the peer closes the connection with this error.
    pub closes: bool,
    /// Whether no current release sends it.
    pub retired: bool,
    /// What libraries and clients print for the code, `{x}` for a variable part.
    pub prints: &'static [(Client, &'static str)],
    /// What else the number stands for: in an older release, in another number space, in another system.
    pub note: &'static str,
    /// Where the row stands.
    pub at: &'static Location<'static>,
}

/// A row: native number, upstream's name as upstream spells it, kind, and one sentence.
///
/// The sentence is `what happened; what to do`: printable ASCII, no full stop, at most 200 bytes.
#[track_caller]
#[must_use]
pub const fn row(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    RowDecl {
        native,
        name,
        verdict: Verdict::of(kind),
        message,
        context: 0,
        text: "",
        status: 0,
        errno: kind.errno(),
        parent: "",
        second_parent: "",
        raised_as: "",
        aliases: &[],
        closes: false,
        retired: false,
        prints: &[],
        note: "",
        at: Location::caller(),
    }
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
    advice(advice: Advice) |row| row.verdict = row.verdict.with_advice(advice);
    /// Another effect than the kind's.
    effect(effect: Effect) |row| row.verdict = row.verdict.with_effect(effect);
    /// Another severity than the kind's.
    severity(severity: Severity) |row| row.verdict = row.verdict.with_severity(severity);
    /// Another origin than the domain's.
    origin(origin: Origin) |row| row.verdict = row.verdict.with_origin(origin);
    /// Another loss than the kind's.
    lost(lost: Lost) |row| row.verdict = row.verdict.with_lost(lost);
    /// A closer errno than the kind's.
    errno(errno: Errno) |row| row.errno = errno;
    /// A variant: what the same number means in this context (not 0). Stands below its base row. Only the first row of a
    /// number is found by name.
    context(context: u16) |row| row.context = context;
    /// What upstream sends with the code, by which a variant is told from its siblings: `{x}` stands for any text, as in
    /// `Exceeded MaxRequestBatch of {n}`; the rest is compared without case.
    text(text: &'static str) |row| row.text = text;
    /// What the system's libraries and clients print for this code, by client: `{x}` stands for any text.
    prints(texts: &'static [(Client, &'static str)]) |row| row.prints = texts;
    /// What else the number stands for.
    note(note: &'static str) |row| row.note = note;
    /// The HTTP-like status upstream sends along with the code.
    status(status: u16) |row| row.status = status;
    /// For a class: the name of its parent class in the same domain. Without it the row is a root.
    parent(parent: &'static str) |row| row.parent = parent;
    /// For a class with two parents: the second.
    second_parent(parent: &'static str) |row| row.second_parent = parent;
    /// The class that the published client raises for this code.
    raised_as(class: &'static str) |row| row.raised_as = class;
    /// Further names that resolve to this row: other languages' spelling, old names.
    aliases(names: &'static [&'static str]) |row| row.aliases = names;
    /// The peer closes the connection with this error.
    closes() |row| row.closes = true;
    /// No current release sends this code; the number or name stays taken.
    retired() |row| row.retired = true;
}

/// A class row that repeats the code for which it is raised: verdict, errno and message of the first row of `codes` that
/// is [`raised_as`](RowDecl::raised_as) this class.
///
/// # Panics
/// When no row is raised as this class: the build stops here.
#[track_caller]
#[must_use]
pub(crate) const fn class_row(native: i32, name: &'static str, codes: &DomainDecl) -> RowDecl {
    let mut i = 0;
    while i < codes.rows.len() {
        let code = &codes.rows[i];
        if same(code.raised_as, name) {
            let class = row(native, name, code.verdict.kind(), code.message).errno(code.errno);
            return RowDecl { verdict: code.verdict.or_by(codes.origin), ..class };
        }
        i += 1;
    }
    panic!("no code is raised as this class; write the row out")
}

const fn same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut i = 0;
    while i < a.len() && i < b.len() && a[i] == b[i] {
        i += 1;
    }
    i == a.len() && i == b.len()
}

/// A context: what else decides when one number means several things.
pub struct Context {
    /// The constant, such as `IN_MULTI`.
    pub name: &'static str,
    /// The number.
    pub number: u16,
    /// When it applies, in a few words; "" where the text of the row says it.
    pub words: &'static str,
    /// The comment of the constant.
    pub doc: &'static str,
    /// Words, in lower case, by which a text tells this context. One that ends with `: ` is a call, as `perror` and Go name
    /// it: it counts right before the words of the code alone.
    pub signs: &'static [&'static str],
}

/// Declares the contexts of a domain, each with the words that people are told and its signs, and the constants for its rows.
macro_rules! contexts {
    ($($(#[doc = $doc:literal])* $name:ident = $number:literal, $words:literal $(, signs [$($sign:literal),* $(,)?])?;)*) => {
        $($(#[doc = $doc])* #[allow(dead_code)] const $name: u16 = $number;)*
        const CONTEXTS: &[Context] = &[$(Context {
            name: stringify!($name),
            number: $number,
            words: $words,
            doc: concat!($($doc, "\n"),*),
            signs: &[$($($sign),*)?],
        }),*];
    };
}
pub(crate) use contexts;

/// The rows of a domain, and what holds for all of them.
pub struct DomainDecl {
    /// Upstream's files and versions.
    pub source: &'static str,
    /// Who reports these codes, where a row does not say otherwise.
    pub origin: Origin,
    /// The rows, sorted by number, then by context.
    pub rows: &'static [RowDecl],
    /// The verdict of a number without a row, in a context.
    pub fallback: fn(i32, u16) -> Verdict,
    /// The numbers outside of which the fallback is one verdict.
    pub span: RangeInclusive<i32>,
    /// In place of both: the bits of a number that are its primary code, whose verdict it has without a row; -1 for none.
    /// `0xff` are the lowest eight; `-0x80` are all but the lowest seven, as of -0x2562, which is -0x2500 and -0x62.
    pub primary: i32,
    /// What is known of numbers without a row, by the standard or by upstream's documents: `what it is; what to do`. Of
    /// several ranges the first that has the number.
    pub ranges: &'static [(RangeInclusive<i32>, &'static str)],
    /// The domain of the classes that the published client raises, or "".
    pub classes: &'static str,
    /// The contexts that have a name.
    pub contexts: &'static [Context],
    /// Whether a context is the HTTP-like status that came with the code; a code without a row answers by its class.
    pub status_is_context: bool,
}

impl DomainDecl {
    /// What a domain has that says nothing.
    #[allow(clippy::reversed_empty_ranges)]
    pub const EMPTY: DomainDecl = DomainDecl {
        source: "",
        origin: Origin::UNKNOWN,
        rows: &[],
        fallback: derrno::table::declare::unknown,
        span: 1..=0,
        primary: -1,
        ranges: &[],
        classes: "",
        contexts: &[],
        status_is_context: false,
    };
}
