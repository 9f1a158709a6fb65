"""Exactly-once writes to Fluss with pyfluss. docs/systems/fluss.md explains them."""

import asyncio

import derrno

APPEND = {"table.merge-engine": "first_row"}
UPSERT = {"table.merge-engine": "versioned", "table.merge-engine.versioned.ver-column": "version"}
SETTINGS = {"writer.buffer.wait-timeout-ms": "100"}  # required in the connection's fluss.Config
ATTEMPT_TIMEOUT = 5  # seconds; pyfluss itself waits forever


async def write(connection, path, row, timeout=120, **options):
    async for attempt in derrno.retry(timeout, "idempotent", **options):
        with attempt:
            async with asyncio.timeout(ATTEMPT_TIMEOUT):
                table = await connection.get_table(path)  # an outage makes pyfluss forget it
                await table.new_upsert().create_writer().upsert(row).wait()
