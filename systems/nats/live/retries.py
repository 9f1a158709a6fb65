"""Runs the retry loop against a healthy cluster with default client settings, in situations where a
plausible design duplicates or abandons writes. See servers.py for the arguments.
"""

import asyncio
import contextlib
import json
import sys

import derrno
import nats
import servers
from link import until
from process import ROOT, TIMEOUT
from relay import Relay

sys.path.append(str(ROOT / "examples"))
from recipes import nats as recipes

OUTAGE = 6  # seconds; longer than the client's request timeout
MESSAGES = 20
WINDOW = 120  # the default `duplicate_window`, in seconds


async def disconnected():
    """A publish waits in the client's reconnect buffer, so a read may not find it yet."""
    relay = Relay(next(iter(servers.PORTS)))
    nc = await nats.connect(f"nats://127.0.0.1:{relay.port}", error_cb=servers.ignore)
    js = nc.jetstream()

    async def find(subject):
        try:
            return derrno.Found(await js.get_last_msg("orders", subject))
        except nats.js.errors.NotFoundError:
            return derrno.NOT_FOUND

    @derrno.retry(30, verify=find)
    async def verified(subject):
        await js.publish(subject)

    with relay.rejecting():
        await until("the client notices the outage", lambda: nc.is_reconnecting)
        plain = [verified(f"orders.plain.{n}") for n in range(MESSAGES)]
        unique = [
            recipes.publish(js, f"orders.id.{n}", b"", str(n), WINDOW) for n in range(MESSAGES)
        ]
        results = asyncio.gather(*plain, *unique, return_exceptions=True)
        await asyncio.sleep(OUTAGE)
    for error in await results:
        assert isinstance(error, derrno.InDoubt) or not isinstance(error, Exception), error
    await nc.close()
    stored = servers.stored_subjects("orders")
    for what, kind in ("verify", "plain"), ("message ID", "id"):
        copies = max(stored[f"orders.{kind}.{n}"] for n in range(MESSAGES))
        print(f"history | the client is disconnected, {what} | at most {copies} copy is stored")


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

    await recipes.create(kv, "owner", b"first")
    with contextlib.suppress(nats.js.errors.KeyWrongLastSequenceError):
        await recipes.create(kv, "owner", b"second")
        raise AssertionError("the key was created twice")
    print("history | create a key that exists | the client's own exception is raised")
    await nc.close()


servers.start(*sys.argv[1:], relay=lambda _, port: port)  # hides the other servers from clients
servers.make("orders")
asyncio.run(disconnected())
asyncio.run(contended())
