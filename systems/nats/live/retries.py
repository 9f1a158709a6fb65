"""Runs the counter recipe and `KeyValue.create` against a competing writer.

See servers.py for the arguments.
"""

import asyncio
import contextlib
import json
import sys

import derrno
import nats
import servers
from process import ROOT, TIMEOUT

sys.path.append(str(ROOT / "examples"))
from recipes import nats as recipes


async def contended():
    nc = await servers.connect()
    create_bucket = derrno.retry(60, "idempotent")(nc.jetstream().create_key_value)
    kv = await create_bucket(bucket="values", replicas=len(servers.PORTS))
    await derrno.retry(60, "idempotent")(kv.put)("visits", b'{"count": 0, "tokens": {}}')
    update = kv.update

    async def lossy_update(*arguments):
        await update(*arguments)
        kv.update = update
        await recipes.increment(kv, "visits", "second", 0)
        raise nats.errors.TimeoutError

    kv.update = lossy_update
    await recipes.increment(kv, "visits", "first", 0)
    count = json.loads((await derrno.retry(TIMEOUT, "read")(kv.get)("visits")).value)["count"]
    print(f"history | a second increment follows a lost response | the counter is {count}")

    bucket = await derrno.JetStream(nc, TIMEOUT).key_value("values")
    await bucket.create("owner", b"first")
    with contextlib.suppress(nats.js.errors.KeyWrongLastSequenceError):
        await bucket.create("owner", b"second")
        raise AssertionError("the key was created twice")
    print("history | create a key that exists | the client's own exception is raised")

    single = derrno.JetStream(nc, TIMEOUT, facts=derrno.Facts.UNREPLICATED)
    for create in single.add_stream(name="KV_values"), single.create_key_value(bucket="values"):
        with contextlib.suppress(derrno.InDoubt):  # a cluster replicates the metadata regardless
            await create
            raise AssertionError("the stream exists with another configuration")
    await nc.close()


servers.start(*sys.argv[1:])
asyncio.run(contended())
