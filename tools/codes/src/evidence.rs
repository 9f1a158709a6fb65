//! The evidence for the effect of a row.

use std::fmt;

/// How thoroughly a row's effect has been verified. The variants are ordered from weakest to
/// strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Evidence {
    /// The effect is inferred from the error kind. It has not been checked against the upstream
    /// source.
    Inferred,
    /// Every place where upstream raises the code was reviewed; see [`Review`].
    Reviewed,
    /// The row has been reviewed, and a test triggers the error on the real system and reads the
    /// data back.
    Tested,
}

impl Evidence {
    /// All variants.
    pub const ALL: &[Evidence] = &[Evidence::Inferred, Evidence::Reviewed, Evidence::Tested];

    /// Returns the name used in data files and in `derrno export`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Evidence::Inferred => "inferred",
            Evidence::Reviewed => "reviewed",
            Evidence::Tested => "tested",
        }
    }
}

/// A review of the upstream source code, covering a group of rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Review {
    /// The system whose `reviews.toml` contains the review.
    pub system: &'static str,
    /// The identifier that the rows of that system use in their `review` column.
    pub id: &'static str,
    /// The reviewed source code, as `project@version`.
    pub upstream: &'static str,
    /// The source locations that raise the codes, each as `file: function`.
    pub sites: &'static [&'static str],
    /// The reviewer's conclusion about the effect.
    pub finding: &'static str,
}

/// Formats the finding, followed by the version and the sites in parentheses.
impl fmt::Display for Review {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} ({}; {})",
            self.finding,
            self.upstream,
            self.sites.join("; ")
        )
    }
}
