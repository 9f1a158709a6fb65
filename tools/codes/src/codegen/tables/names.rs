//! Builds a domain's hash table of names, and the intervals that encode its exception class
//! hierarchy.

use std::collections::HashMap;

use derrno::internal::table::sum;

use super::perfect::{Perfect, tight};

/// A perfect hash table of names.
pub(super) struct Names {
    /// Controls how finely names are sampled; see `core/src/table/names.rs`.
    pub(super) halvings: u32,
    /// Maps a name's checksum to its slot.
    pub(super) perfect: Perfect,
    /// The index of the name in each slot. An unused slot points to the first name.
    pub(super) slots: Vec<usize>,
}

/// Builds the hash table. The names must be distinct.
///
/// # Panics
///
/// Panics if no perfect hash is found, which has never been observed.
pub(super) fn names(names: &[&str]) -> Names {
    for halvings in 0..16 {
        let sums: Vec<u64> = names
            .iter()
            .map(|name| sum(name.as_bytes(), halvings))
            .collect();
        let mut seen = HashMap::new();
        if sums.iter().all(|sum| seen.insert(sum, ()).is_none())
            && let Some(perfect) = tight(&sums, |_| true)
        {
            let slots = perfect.slots.iter().map(|slot| slot.unwrap_or(0)).collect();
            return Names {
                halvings,
                perfect,
                slots,
            };
        }
    }
    panic!("no perfect hash was found for these names; please report this bug");
}

/// Numbers the classes in preorder, and returns one interval per class, covering the class and its
/// descendants. A class whose parents form a cycle gets `None`.
pub(super) fn intervals(parents: &[Option<usize>]) -> Vec<Option<(u16, u16)>> {
    fn walk(
        class: Option<usize>,
        parents: &[Option<usize>],
        next: &mut u16,
        found: &mut [Option<(u16, u16)>],
    ) {
        for child in (0..parents.len()).filter(|child| parents[*child] == class) {
            let first = *next;
            *next += 1;
            walk(Some(child), parents, next, found);
            found[child] = Some((first, *next - 1));
        }
    }
    let mut found = vec![None; parents.len()];
    walk(None, parents, &mut 0, &mut found);
    found
}
