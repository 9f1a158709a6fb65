//! Builds the table for a custom domain. `#[derive(ToStatus)]` and the CSV reader use this module
//! after validating their input.

use super::data::{Data, RowDecl, Table};
use super::meta::{CLOSES, Meta, RETIRED};
use super::strings::{Column, Strings};
use crate::domain::Domain;
use crate::projection::Errno;
use crate::verdict::Verdict;

/// Creates a base row.
#[must_use]
pub const fn row(
    native: i32,
    name: &'static str,
    verdict: Verdict,
    message: &'static str,
) -> RowDecl {
    let meta = Meta {
        native,
        verdict,
        errno: verdict.kind().errno(),
        ..Meta::EMPTY
    };
    RowDecl {
        meta,
        texts: [name, message, ""],
        aliases: &[],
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
    /// Overrides the kind's default errno.
    errno(errno: Errno) |row| row.meta.errno = errno;
    /// Makes the row a variant that applies in this context only.
    context(context: u16) |row| row.meta.context = context;
    /// Sets the code's error text.
    text(text: &'static str) |row| row.texts[Column::Text as usize] = text;
    /// Sets the HTTP-like status that accompanies the code.
    status(status: u16) |row| row.meta.status = status;
    /// Sets the row's aliases.
    aliases(names: &'static [&'static str]) |row| row.aliases = names;
    /// Records that the peer closes the connection after this error.
    closes() |row| row.meta.flags |= CLOSES;
    /// Records that no current release sends this code.
    retired() |row| row.meta.flags |= RETIRED;
}

impl RowDecl {
    /// Returns whether the row has this name or alias.
    pub(super) fn is_named(&self, name: &[u8]) -> bool {
        self.texts[Column::Name as usize].as_bytes() == name
            || self.aliases.iter().any(|alias| alias.as_bytes() == name)
    }

    /// Returns the sort key: the native number and the context.
    pub(super) const fn key(&self) -> (i32, u16) {
        (self.meta.native, self.meta.context)
    }
}

/// Creates a table. `source` must end with a NUL, and `rows` must be sorted by number and then by
/// context.
#[must_use]
pub const fn table(
    domain: Domain,
    name: &'static str,
    source: &'static str,
    rows: &'static [RowDecl],
) -> Table {
    Table::new(Data {
        domain,
        name,
        source,
        indexes: None,
        meta: &[],
        nodes: &[],
        strings: [Strings::EMPTY; Column::COUNT],
        classes: None,
        declared: rows,
    })
}

/// Returns whether a built-in domain has this name.
#[must_use]
pub const fn is_builtin(name: &str) -> bool {
    let mut domains = Domain::ALL;
    while let [domain, rest @ ..] = domains {
        let (mut a, mut b) = (domain.name().as_bytes(), name.as_bytes());
        while let ([x, a_rest @ ..], [y, b_rest @ ..]) = (a, b) {
            if *x != *y {
                break;
            }
            (a, b) = (a_rest, b_rest);
        }
        if a.is_empty() && b.is_empty() {
            return true;
        }
        domains = rest;
    }
    false
}
