//! A column of lines at once, without the interpreter's lock.

use std::collections::HashMap;
use std::sync::LazyLock;

use derrno_text::{Finding, Scanner};
use pyo3::prelude::*;
use pyo3::types::PyBytes;

use crate::code::Code;

/// The codes that a column speaks of; and for each row, in four bytes, 0, or the place of its code in them, from 1 on.
///
/// `ends` are numbers of eight bytes: where the first text begins, and where each ends.
#[pyfunction]
pub(crate) fn scan_column<'py>(
    py: Python<'py>,
    ends: &[u8],
    column: &[u8],
) -> (Vec<Code>, Bound<'py, PyBytes>) {
    static SCANNER: LazyLock<Scanner> = LazyLock::new(Scanner::new);
    let (codes, rows) = py.detach(|| {
        let mut ends = ends.chunks_exact(8).map(|end| <[u8; 8]>::try_from(end).map_or(0, u64::from_ne_bytes));
        let first = ends.next().unwrap_or(0);
        let ends: Vec<usize> = ends.map(|end| (end - first) as usize).collect();
        let mut codes = Vec::new();
        let mut places = HashMap::new();
        let mut rows = vec![0; ends.len() * 4];
        SCANNER.scan_column(column, &ends, |row, found| {
            let Some(code) = found.first().and_then(Finding::code) else { return };
            let place = *places.entry(code).or_insert_with(|| {
                codes.push(Code::from(code));
                codes.len() as u32
            });
            rows[row * 4..][..4].copy_from_slice(&place.to_ne_bytes());
        });
        (codes, rows)
    });
    (codes, PyBytes::new(py, &rows))
}
