"""`scan`, which finds the codes in a column of log lines."""

from __future__ import annotations

import importlib
import sys
from collections.abc import Callable
from typing import Any

from ._native import Code, scan_column

_COLUMNS: dict[str, Callable[[Code], str | None]] = {
    "code": str,
    "kind": lambda code: code.kind,
    "effect": lambda code: code.effect,
    "lost": lambda code: code.lost,
    "severity": lambda code: code.severity,
}


def scan(lines: Any) -> Any:
    """Finds the code in each log line, as `derrno scan` does, and returns a table with one row per
    line.

    `lines` is a list of strings, or a column from pyarrow, Polars or any library that exports Arrow
    C streams. The result is a pyarrow table, which DuckDB, Polars and Spark can read. Its columns
    are `code`, `kind`, `effect`, `lost`, `severity` and `write_in_doubt`, which is true only if the
    line reports a client write that may have been applied. All columns are null for a line without
    a code.

    This function requires pyarrow, and releases the GIL while it scans.

    >>> scan(["10:04 KeeperErrorCode = ConnectionLoss for /app", "all is well"]).column("effect").to_pylist()
    ['maybe_applied', None]
    """
    pa = importlib.import_module("pyarrow")
    whole = pa.chunked_array(
        [pa.array(lines, pa.large_binary())] if isinstance(lines, list) else lines
    )
    tables = [_table(pa, chunk) for chunk in whole.cast(pa.large_binary()).chunks]
    return pa.concat_tables(
        tables or [_table(pa, pa.array([], pa.large_binary()))]
    ).unify_dictionaries()


def _table(pa: Any, lines: Any) -> Any:
    _, ends, column = lines.buffers()
    ends = ends.slice(lines.offset * 8, len(lines) * 8 + 8)
    first, last = (int.from_bytes(end, sys.byteorder) for end in (ends[:8], ends[-8:]))
    found, rows = scan_column(
        ends.to_pybytes(), column.slice(first, last - first).to_pybytes() if column else b""
    )
    indices = pa.Array.from_buffers(pa.int32(), len(lines), [None, pa.py_buffer(rows)])
    if lines.null_count:
        indices = importlib.import_module("pyarrow.compute").if_else(lines.is_valid(), indices, 0)
    columns = {}
    for name, word in _COLUMNS.items():
        words = pa.array(
            [None, *(word(code) for code, _ in found)], pa.string()
        ).dictionary_encode()
        columns[name] = pa.DictionaryArray.from_arrays(
            words.indices.take(indices), words.dictionary
        )
    columns["write_in_doubt"] = pa.array(
        [None, *(in_doubt for _, in_doubt in found)], pa.bool_()
    ).take(indices)
    return pa.table(columns)
