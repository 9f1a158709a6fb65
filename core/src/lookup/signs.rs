//! What a text tells beside its number. The recogniser of whole lines reads the same signs.

#[rustfmt::skip]
#[path = "../generated/signs.rs"]
mod list;

use crate::domain::Domain;
use crate::table::{Row, Table};

/// The first four bytes of other protocols, read as a length. The limit that such a length is over is not to be raised.
pub const FOREIGN_LENGTHS: &[&str] = &[
    "1213486160", // HTTP
    "1195725856", // GET and a space
    "1347375956", // POST
    "1347769376", // PUT and a space
    "1212498244", // HEAD
    "1145392197", // DELE
    "1330664521", // OPTI
    "1347569952", // PRI and a space, of HTTP/2
    "1129270862", // CONN
    "1397966893", // SSH-
    "369295616",  // a hello of TLS: 16 03 01 00
    "369295617",
    "369295618",
    "369295619",
    "369296128", // 16 03 03 00
    "369296129",
    "369296130",
    "352518912", // an alert of TLS: 15 03 03 00
    "352518400", // 15 03 01 00
];

/// One of these stands within 40 bytes before a length. Without it 1213486160 may be a second of June 2008.
pub const OF_LENGTH: &[&str] =
    &["len", "size", "larger", "exceed", "max", "limit", "frame", "packet", "bytes"];

impl Table {
    /// The row that a text tells, where it came with `native`, or with any number when `native` is `None`. The first of these:
    ///
    /// 1. A length in the text spells `HTTP`, `GET `, or the first bytes of TLS: the port is wrong, whatever the number says.
    ///    That is `errno:71@8`, a row of another table, or `None` without the feature `errno`.
    /// 2. The row whose own text fits: [`Table::by_pattern`].
    /// 3. The variant of the number whose sign is there: the call that failed, or what a library says when it has sent nothing.
    ///
    /// A sign speaks of one try, by whoever wrote the text. Where your library repeats calls by itself, or a server hands on
    /// the text of its own call, an earlier write may be applied all the same: there take [`Table::by_pattern`].
    ///
    /// ```
    /// # #[cfg(feature = "all")] {
    /// use derrno::{errno, grpc};
    /// let told = |table: &'static derrno::Table, native, text: &str| {
    ///     table.by_text(Some(native), text.as_bytes()).map(|row| row.code().to_string())
    /// };
    /// let large = |length| told(&grpc::TABLE, 8, &format!("grpc: received message larger than max ({length} vs. 4194304)"));
    /// assert_eq!(large(5_000_000).unwrap(), "grpc:8@16 RESOURCE_EXHAUSTED");
    /// assert_eq!(large(u32::from_be_bytes(*b"HTTP")).unwrap(), "errno:71@8 EPROTO");
    /// assert_eq!(told(&grpc::TABLE, 14, "failed to connect to all addresses").unwrap(), "grpc:14@1 UNAVAILABLE");
    /// assert_eq!(told(&errno::TABLE, 110, "connect: Connection timed out").unwrap(), "errno:110@1 ETIMEDOUT");
    /// assert_eq!(told(&errno::TABLE, 110, "after connect: read: Connection timed out"), None);
    /// assert_eq!(told(&errno::TABLE, 110, "disconnect: Connection timed out"), None);
    /// # }
    /// ```
    #[must_use]
    pub fn by_text(&'static self, native: Option<i32>, text: &[u8]) -> Option<Row> {
        if has_foreign_length(text) {
            return wrong_port();
        }
        self.by_pattern(native, text).or_else(|| {
            let variant = |context| self.row_in(native?, context).filter(|row| row.context() == context);
            contexts(self.domain(), text).find_map(variant)
        })
    }
}

fn has_foreign_length(text: &[u8]) -> bool {
    let mut at = 0;
    text.split(|byte| !byte.is_ascii_digit()).any(|digits| {
        let before = text.get(usize::saturating_sub(at, 40)..at).unwrap_or(&[]);
        at += digits.len() + 1;
        FOREIGN_LENGTHS.iter().any(|length| length.as_bytes() == digits)
            && OF_LENGTH.iter().any(|word| has(before, word))
    })
}

fn wrong_port() -> Option<Row> {
    #[cfg(feature = "errno")]
    return crate::generated::errno::TABLE
        .row_in(crate::generated::errno::EPROTO, crate::generated::errno::WRONG_PORT);
    #[cfg(not(feature = "errno"))]
    None
}

/// The contexts of a domain whose signs stand in a text. A call counts before its last part: `dial tcp: connect: timed out`.
fn contexts(domain: Domain, text: &[u8]) -> impl Iterator<Item = u16> {
    let last = text.windows(2).rposition(|pair| pair == b": ").map_or(0, |at| at + 2);
    let stands = move |sign: &str| match sign.ends_with(": ") {
        true => ends_with_call(text.get(..last).unwrap_or(&[]), sign),
        false => has(text, sign),
    };
    let there = list::SIGNS.iter().filter(move |(of, _, sign)| *of == domain.number() && stands(sign));
    there.map(|(_, context, _)| *context)
}

/// Whether a text ends with this call, in any case. `disconnect: ` is not `connect: `.
#[must_use]
pub fn ends_with_call(text: &[u8], call: &str) -> bool {
    let parts = text.len().checked_sub(call.len()).and_then(|at| text.split_at_checked(at));
    parts.is_some_and(|(before, end)| {
        end.eq_ignore_ascii_case(call.as_bytes()) && !before.last().is_some_and(u8::is_ascii_alphabetic)
    })
}

/// Whether these words stand in a text, in any case.
fn has(text: &[u8], words: &str) -> bool {
    let mut starts = (0..text.len()).filter_map(|at| text.get(at..)?.get(..words.len()));
    starts.any(|start| start.eq_ignore_ascii_case(words.as_bytes()))
}
