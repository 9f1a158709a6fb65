#!/usr/bin/env python3
"""Implements the function code(line) for a ClickHouse server. Install this script as an executable
in user_scripts. Requires derrno and pyarrow.
"""

import sys

import derrno
import pyarrow as pa

schema = pa.schema({"code": pa.string()})
with (
    pa.ipc.open_stream(sys.stdin.buffer) as lines,
    pa.ipc.new_stream(sys.stdout.buffer, schema) as codes,
):
    for batch in lines:
        found = derrno.scan(batch["line"])["code"].cast("string").combine_chunks()
        codes.write(pa.record_batch([found], schema))
