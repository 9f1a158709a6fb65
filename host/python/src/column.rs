//! Scans a column of log lines without holding the GIL.

use std::collections::HashMap;
use std::sync::LazyLock;

use derrno_text::{Finding, Scanner};
use pyo3::prelude::*;
use pyo3::types::PyBytes;

use crate::code::Code;

/// Returns a dictionary-encoded result: the distinct `(code, write_in_doubt)` pairs, and a 32-bit
/// index for each row. The index is the 1-based position of the row's pair, or 0 if the row has no
/// code.
///
/// `ends` contains 64-bit offsets: the start of the first line, followed by the end of each line.
#[pyfunction]
pub(crate) fn scan_column<'py>(
    py: Python<'py>,
    ends: &[u8],
    column: &[u8],
) -> (Vec<(Code, bool)>, Bound<'py, PyBytes>) {
    static SCANNER: LazyLock<Scanner> = LazyLock::new(Scanner::new);
    let (codes, rows) = py.detach(|| {
        let mut ends = ends
            .chunks_exact(8)
            .map(|end| <[u8; 8]>::try_from(end).map_or(0, u64::from_ne_bytes));
        let first = ends.next().unwrap_or(0);
        let ends: Vec<usize> = ends.map(|end| (end - first) as usize).collect();
        let mut codes = Vec::new();
        let mut places = HashMap::new();
        let mut rows = vec![0; ends.len() * 4];
        SCANNER.scan_column(column, &ends, |row, found| {
            let Some(code) = found.first().and_then(Finding::code) else {
                return;
            };
            let start = row.checked_sub(1).map_or(0, |previous| ends[previous]);
            let in_doubt = column
                .get(start..ends[row])
                .is_some_and(|line| found[0].write_in_doubt(line));
            let place = *places.entry((code, in_doubt)).or_insert_with(|| {
                codes.push((Code::from(code), in_doubt));
                codes.len() as u32
            });
            rows[row * 4..][..4].copy_from_slice(&place.to_ne_bytes());
        });
        (codes, rows)
    });
    (codes, PyBytes::new(py, &rows))
}
