//! A set of domains: those that a line names.

use derrno::Domain;

/// Domains of derrno's, a bit for each number. One of your own is in no set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Domains(u64);

const _: () =
    assert!(Domain::LAST.number() < 64, "host/text/src/domains.rs: a set has a bit for every domain");

impl Domains {
    pub(crate) fn of(domains: &[Domain]) -> Domains {
        let bit = |domain: &Domain| 1_u64.checked_shl(domain.number().into()).unwrap_or(0);
        Domains(domains.iter().map(bit).fold(0, |all, one| all | one))
    }

    pub(crate) fn or(self, other: Domains) -> Domains {
        Domains(self.0 | other.0)
    }

    pub(crate) fn meets(self, other: Domains) -> bool {
        self.0 & other.0 != 0
    }

    pub(crate) fn is_empty(self) -> bool {
        self.0 == 0
    }
}
