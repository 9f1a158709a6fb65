"""Writes orders to Fluss during a leader failure without losing or duplicating any of them.

Usage: seq 1000 | python fluss_orders.py 127.0.0.1:9123

The retry loop is in recipes/fluss_tables.py, and docs/systems/fluss.md explains it.
"""

import asyncio
import sys

import derrno
import fluss
import pyarrow
from recipes.fluss_tables import APPEND, Table

ORDERS = fluss.TablePath("fluss", "orders")


@derrno.retry(120, "idempotent")
async def create_table(bootstrap):
    connection = await fluss.FlussConnection.create(fluss.Config({"bootstrap.servers": bootstrap}))
    columns = pyarrow.schema([("id", pyarrow.int64()), ("item", pyarrow.string())])
    descriptor = fluss.TableDescriptor(
        fluss.Schema(columns, primary_keys=["id"]),
        properties=APPEND | {"table.replication.factor": "3"},
    )
    await connection.get_admin().create_table(ORDERS, descriptor, ignore_if_exists=True)


async def main(bootstrap):
    await create_table(bootstrap)
    orders = Table(bootstrap, ORDERS)
    while line := await asyncio.to_thread(sys.stdin.readline):
        # This raises derrno.InDoubt if the cluster does not recover before the deadline.
        await orders.write({"id": int(line), "item": "tea"})
        print(f"order {int(line)}: stored", flush=True)


asyncio.run(main(sys.argv[1]))
