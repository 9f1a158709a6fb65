"""Writes orders to Fluss during a leader failure without losing or duplicating any of them.

Usage: seq 1000 | python fluss_orders.py 127.0.0.1:9123

The retry loop is in recipes/fluss_tables.py, and docs/systems/fluss.md explains it.
"""

import asyncio
import sys

import derrno
import fluss
import pyarrow
from recipes.fluss_tables import APPEND, SETTINGS, write

ORDERS = fluss.TablePath("fluss", "orders")


@derrno.retry(120, "idempotent")
async def connect_and_create_table(bootstrap):
    config = fluss.Config(SETTINGS | {"bootstrap.servers": bootstrap})
    connection = await fluss.FlussConnection.create(config)
    columns = pyarrow.schema([("id", pyarrow.int64()), ("item", pyarrow.string())])
    descriptor = fluss.TableDescriptor(
        fluss.Schema(columns, primary_keys=["id"]),
        properties=APPEND | {"table.replication.factor": "3"},
    )
    admin = connection.get_admin()
    # `create_table` needs all three servers, even if the table exists.
    if not await admin.table_exists(ORDERS):
        await admin.create_table(ORDERS, descriptor, ignore_if_exists=True)
    return connection


async def main(bootstrap):
    connection = await connect_and_create_table(bootstrap)
    while line := await asyncio.to_thread(sys.stdin.readline):
        # This raises derrno.InDoubt if the cluster does not recover before the deadline.
        await write(connection, ORDERS, {"id": int(line), "item": "tea"})
        print(f"order {int(line)}: stored", flush=True)


asyncio.run(main(sys.argv[1]))
