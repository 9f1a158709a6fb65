//! Looks up a code by its error text. The log recognizer in `derrno-text` uses the same patterns.

use super::{columns, registered};
use crate::code::Code;
use crate::domain::Domain;
use crate::table::{Row, Table, pattern};

/// The values that result from reading the first four bytes of another protocol as a length prefix.
/// Such a length in an error message indicates a connection to the wrong port, rather than a size
/// limit that is too low.
pub const FOREIGN_LENGTHS: &[&str] = &[
    "1213486160", // HTTP
    "1195725856", // GET and a space
    "1347375956", // POST
    "1347769376", // PUT and a space
    "1212498244", // HEAD
    "1145392197", // DELE
    "1330664521", // OPTI
    "1347569952", // PRI and a space (the HTTP/2 preface)
    "1129270862", // CONN
    "1397966893", // SSH-
    "369295616",  // a TLS handshake record: 16 03 01 00
    "369295617",
    "369295618",
    "369295619",
    "369296128", // 16 03 03 00
    "369296129",
    "369296130",
    "352518912", // a TLS alert: 15 03 03 00
    "352518400", // 15 03 01 00
];

/// A number is treated as a length only if one of these keywords appears in the preceding 40 bytes.
/// This avoids mistaking a timestamp for a length.
pub const LENGTH_KEYWORDS: &[&str] = &[
    "len", "size", "larger", "exceed", "max", "limit", "frame", "packet", "bytes",
];

impl Domain {
    /// Looks up a code by matching error text against the domain's patterns. If `native` is given,
    /// only codes with that number are considered.
    ///
    /// If several patterns match, the one with the most literal characters wins. A pattern that
    /// consists only of a placeholder (`{err}`) matches only if `native` is the number of that
    /// pattern's code. If the domain has no patterns, its code names are matched instead. Matching
    /// is case-insensitive, and ignores the source location that `nats_GetLastError` prepends, such
    /// as `(js.c:535): `.
    ///
    /// The running time is proportional to the number of patterns. This method links only the
    /// patterns, and only one domain's patterns if `self` is a constant.
    #[inline(always)]
    #[must_use]
    pub fn by_pattern(self, native: Option<i32>, text: &[u8]) -> Option<Code> {
        let Some(texts) = columns::texts(self) else {
            return Some(registered(self)?.by_pattern(native, text)?.code());
        };
        let row = texts.find(native, text)?;
        Some(Code::new(self, row.native).in_context(row.context))
    }

    /// Identifies a code from its error text and, if available, the accompanying error number
    /// `native`. The first rule that applies wins:
    ///
    /// 1. The text reports a length whose four bytes are `HTTP`, `GET ` or the start of a TLS
    ///    record. This indicates a connection to the wrong port, so `native` is ignored and the
    ///    result is `errno:71@8`, or `None` without the `errno` feature.
    /// 2. The text matches one of the domain's patterns; see [`Domain::by_pattern`].
    /// 3. The text indicates a context for which the error number has a variant. For example, the
    ///    text may name the call that failed, or state that the request was not sent.
    ///
    /// Rule 3 describes a single attempt. If your client retries internally, or a server forwards
    /// an error from a downstream call, an earlier write may still have been applied. Use
    /// [`Domain::by_pattern`] in that case.
    ///
    /// ```
    /// # #[cfg(feature = "all")] {
    /// use derrno::Domain;
    /// let code = |domain: Domain, native, text: &str| {
    ///     domain.by_text(Some(native), text.as_bytes()).map(|code| code.to_string())
    /// };
    /// let large = |length| code(Domain::GRPC, 8, &format!("grpc: received message larger than max ({length} vs. 4194304)"));
    /// assert_eq!(large(5_000_000).unwrap(), "grpc:8@16 RESOURCE_EXHAUSTED");
    /// assert_eq!(large(u32::from_be_bytes(*b"HTTP")).unwrap(), "errno:71@8 EPROTO");
    /// assert_eq!(code(Domain::GRPC, 14, "failed to connect to all addresses").unwrap(), "grpc:14@1 UNAVAILABLE");
    /// assert_eq!(code(Domain::ERRNO, 110, "connect: Connection timed out").unwrap(), "errno:110@1 ETIMEDOUT");
    /// assert_eq!(code(Domain::ERRNO, 110, "after connect: read: Connection timed out"), None);
    /// assert_eq!(code(Domain::ERRNO, 110, "disconnect: Connection timed out"), None);
    /// # }
    /// ```
    #[inline(always)]
    #[must_use]
    pub fn by_text(self, native: Option<i32>, text: &[u8]) -> Option<Code> {
        let (Some(patterns), Some(variants)) =
            (columns::context_patterns(self), columns::variants(self))
        else {
            return Some(registered(self)?.by_text(native, text)?.code());
        };
        if has_foreign_length(text) {
            return WRONG_PORT;
        }
        if let Some(code) = self.by_pattern(native, text) {
            return Some(code);
        }
        let native = native?;
        let context =
            contexts(patterns, text).find(|context| variants.find(native, *context).is_some())?;
        Some(Code::new(self, native).in_context(context))
    }
}

impl Table {
    /// Returns the row of the code that [`Domain::by_pattern`] would find. The table need not be
    /// registered.
    #[must_use]
    pub fn by_pattern(&'static self, native: Option<i32>, text: &[u8]) -> Option<Row> {
        match self.texts() {
            Some(texts) => texts
                .find(native, text)
                .and_then(|row| self.row_in(row.native, row.context)),
            None => {
                let rows = self
                    .rows()
                    .filter(|row| native.is_none_or(|native| native == row.native()));
                pattern::best(
                    rows.map(|row| (row.text().as_bytes(), row)),
                    native.is_some(),
                    text,
                )
            }
        }
    }

    /// Returns the row of the code that [`Domain::by_text`] would find. The row may belong to
    /// another table. This table need not be registered.
    #[must_use]
    pub fn by_text(&'static self, native: Option<i32>, text: &[u8]) -> Option<Row> {
        if has_foreign_length(text) {
            return wrong_port_row();
        }
        self.by_pattern(native, text).or_else(|| {
            let variant = |context| {
                self.row_in(native?, context)
                    .filter(|row| row.context() == context)
            };
            contexts(columns::context_patterns(self.domain())?, text).find_map(variant)
        })
    }
}

fn has_foreign_length(text: &[u8]) -> bool {
    let mut at = 0;
    text.split(|byte| !byte.is_ascii_digit()).any(|digits| {
        let before = text.get(usize::saturating_sub(at, 40)..at).unwrap_or(&[]);
        at += digits.len() + 1;
        FOREIGN_LENGTHS
            .iter()
            .any(|length| length.as_bytes() == digits)
            && LENGTH_KEYWORDS
                .iter()
                .any(|word| contains_ignore_case(before, word))
    })
}

#[cfg(feature = "errno")]
const WRONG_PORT: Option<Code> =
    Some(Code::new(Domain::ERRNO, crate::errno::EPROTO).in_context(crate::errno::WRONG_PORT));
#[cfg(not(feature = "errno"))]
const WRONG_PORT: Option<Code> = None;

fn wrong_port_row() -> Option<Row> {
    #[cfg(feature = "errno")]
    return crate::errno::TABLE.row_in(crate::errno::EPROTO, crate::errno::WRONG_PORT);
    #[cfg(not(feature = "errno"))]
    None
}

/// Returns the contexts whose patterns appear in the error text. A call name matches only if it
/// directly precedes the last colon-separated segment, as in `dial tcp: connect: timed out`.
fn contexts(patterns: &[(u16, &str)], text: &[u8]) -> impl Iterator<Item = u16> {
    let last = text
        .windows(2)
        .rposition(|pair| pair == b": ")
        .map_or(0, |at| at + 2);
    let appears = move |pattern: &str| match pattern.ends_with(": ") {
        true => ends_with_call(text.get(..last).unwrap_or(&[]), pattern),
        false => contains_ignore_case(text, pattern),
    };
    patterns
        .iter()
        .filter(move |(_, pattern)| appears(pattern))
        .map(|(context, _)| *context)
}

/// Returns whether `text` ends with the call name `call`, ignoring case. The match must start at a
/// word boundary, so `connect: ` does not match `disconnect: `.
#[must_use]
pub fn ends_with_call(text: &[u8], call: &str) -> bool {
    let parts = text
        .len()
        .checked_sub(call.len())
        .and_then(|at| text.split_at_checked(at));
    parts.is_some_and(|(before, end)| {
        end.eq_ignore_ascii_case(call.as_bytes())
            && !before.last().is_some_and(u8::is_ascii_alphabetic)
    })
}

/// Returns whether `text` contains `phrase`, ignoring case.
fn contains_ignore_case(text: &[u8], phrase: &str) -> bool {
    (0..text.len())
        .filter_map(|at| text.get(at..))
        .any(|rest| pattern::starts_with(rest, phrase.as_bytes()))
}
