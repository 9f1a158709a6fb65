"""Checks that the recipe returns if it fills pyfluss's buffer. The arguments are an address and a
partitioned table. This needs its own process, because the writes stay queued forever.
"""

import asyncio
import sys

import derrno
import fluss
import process

sys.path.append(str(process.ROOT / "examples"))
from recipes.fluss_tables import SETTINGS, write

WRITERS = 40  # each takes a batch of 2 MiB for its missing partition, and the buffer has 64 MiB


async def main(address, table):
    config = fluss.Config(SETTINGS | {"bootstrap.servers": address})
    connection = await fluss.FlussConnection.create(config)
    path = fluss.TablePath(*table.split("."))
    writes = (write(connection, path, [n, f"missing{n}"], timeout=0) for n in range(WRITERS))
    errors = await asyncio.gather(*writes, return_exceptions=True)
    is_full = any(derrno.from_error(error).kind == "exhausted" for error in errors)
    process.exit_now(0 if is_full else 1)


asyncio.run(main(*sys.argv[1:]))
