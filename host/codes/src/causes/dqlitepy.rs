//! Causes of the classes of dqlite's client for Python.

use super::dqlite::{ASSERTION, LEADER};
use super::{Known, known};

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["NoLeaderError"], "no node has a majority, or a disk is too slow to lead", LEADER),
    known(&["NodeAssertionError"], "", &[ASSERTION]),
];
