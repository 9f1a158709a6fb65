"""Writes orders to Fluss during a leader failure without losing or duplicating any of them.

Usage: seq 1000 | python fluss_orders.py 127.0.0.1:9123

When a leader fails, the writes in flight are in doubt: the next leader may or may not have them.
Appending them again could store them twice, because even an idempotent writer treats the
application's retry as a new record. This table therefore has a primary key and keeps only the first
row for each key. That makes the write idempotent, so derrno can retry it.
"""

import asyncio
import sys

import derrno
import fluss
import pyarrow

ORDERS = fluss.TablePath("fluss", "orders")


async def open_writer(bootstrap):
    # By default the writer retries forever. With these retries disabled, the application sees each
    # failure and can set a deadline.
    config = fluss.Config(
        {
            "bootstrap.servers": bootstrap,
            "writer.retries": "0",
            "writer.enable-idempotence": "false",
        }
    )
    connection = await fluss.FlussConnection.create(config)
    schema = fluss.Schema(
        pyarrow.schema([("id", pyarrow.int64()), ("item", pyarrow.string())]), primary_keys=["id"]
    )
    properties = {"table.merge-engine": "first_row", "table.replication.factor": "3"}
    admin = connection.get_admin()
    if not await admin.table_exists(ORDERS):
        await admin.create_table(
            ORDERS, fluss.TableDescriptor(schema, properties=properties), ignore_if_exists=True
        )
    return (await connection.get_table(ORDERS)).new_upsert().create_writer()


async def main(bootstrap):
    writer = None

    @derrno.retry(120, idempotent=True)
    async def store(order):
        nonlocal writer
        try:
            writer = writer or await asyncio.wait_for(open_writer(bootstrap), 30)
            await asyncio.wait_for(writer.upsert({"id": order, "item": "tea"}).wait(), 10)
        except Exception as error:
            code = derrno.from_error(error)
            print(f"order {order}: {code} ({code.effect})", flush=True)
            writer = None  # in pyfluss 1.0.0, a writer can stall permanently after a leader failure
            raise

    while line := await asyncio.to_thread(sys.stdin.readline):
        # This raises derrno.RetryError if the failure is permanent or the deadline passes.
        await store(int(line))
        print(f"order {int(line)}: stored", flush=True)


asyncio.run(main(sys.argv[1]))
