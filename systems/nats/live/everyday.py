"""Provokes the everyday errors of nats-py on one healthy server, and updates a contended counter.

Arguments: the port of a server with JetStream, and the port of a server without it.
"""

import asyncio
import sys

import derrno
import healthy
import nats
from derrno import Facts
from link import STORE
from process import TIMEOUT, refusing
from servers import ignore

PORT, PLAIN_PORT = sys.argv[1:]
FACTS = Facts.SENT_ONCE | Facts.UNREPLICATED
WORKERS, INCREMENTS = 4, 50
wait = asyncio.new_event_loop().run_until_complete


def connect(port, password=STORE["pass"], **options):
    url = f"nats://{STORE['user']}:{password}@127.0.0.1:{port}"
    return nats.connect(url, error_cb=ignore, connect_timeout=TIMEOUT, **options)


def state():
    """Describes every stream. Ephemeral consumers are omitted, because reading keys creates one."""

    def durables(stream):
        return {each.config.durable_name for each in wait(js.consumers_info(stream))} - {None}

    return {
        each.config.name: (each.config, each.state.last_seq, durables(each.config.name))
        for each in wait(js.streams_info())
    }


nc, closed, plain = (wait(connect(port)) for port in (PORT, PORT, PLAIN_PORT))
wait(closed.close())
js = nc.jetstream(timeout=TIMEOUT)
wait(js.add_stream(name="orders", subjects=["orders.>"], max_msg_size=100))
wait(js.add_stream(name="full", subjects=["full"], max_msgs=1, discard="new"))
wait(js.publish("full"))
pull = wait(js.pull_subscribe("orders.>", durable="idle"))
kv, empty = (wait(js.create_key_value(bucket=name)) for name in ("kv", "empty"))
files = wait(js.create_object_store("files"))
for key in "key", "key", "deleted":
    wait(kv.put(key, b"0"))
wait(kv.delete("deleted"))

with refusing() as nowhere:
    reads = {
        "information about a missing stream": lambda: js.stream_info("none"),
        "information about a missing consumer": lambda: js.consumer_info("orders", "none"),
        "fetch with no messages": lambda: pull.fetch(timeout=0.3),
        "missing bucket": lambda: js.key_value("none"),
        "missing key": lambda: kv.get("none"),
        "deleted key": lambda: kv.get("deleted"),
        "keys of an empty bucket": lambda: empty.keys(),
        "missing object": lambda: files.get("none"),
        "missing object store": lambda: js.object_store("none"),
    }
    others = {
        "wrong password": lambda: connect(PORT, "wrong", reconnect_time_wait=0),
        "no server": lambda: connect(nowhere, reconnect_time_wait=0),
        "no responders": lambda: nc.request("nobody", timeout=TIMEOUT),
        "payload over the limit": lambda: nc.publish("orders.a", bytes(nc.max_payload + 1)),
        "empty subject": lambda: nc.publish(""),
        "publish after close": lambda: closed.publish("orders.a"),
        "no JetStream": lambda: plain.jetstream(timeout=TIMEOUT).add_stream(name="new"),
        "publish to no stream": lambda: js.publish("nowhere"),
        "stream exists": lambda: js.add_stream(name="orders", subjects=["other"]),
        "subjects overlap": lambda: js.add_stream(name="new", subjects=["orders.a"]),
        "message too large": lambda: js.publish("orders.a", bytes(101)),
        "stream full": lambda: js.publish("full"),
        "wrong last sequence": lambda: js.publish(
            "orders.a", headers={"Nats-Expected-Last-Sequence": "9"}
        ),
        "delete a missing stream": lambda: js.delete_stream("none"),
        "subscribe to a missing stream": lambda: js.pull_subscribe("nowhere", durable="new"),
        "invalid bucket name": lambda: js.create_key_value(bucket="a b"),
        "history too large": lambda: js.create_key_value(bucket="new", history=99),
        "invalid key": lambda: kv.put("a b", b""),
        "update with a stale revision": lambda: kv.update("key", b"1", 1),
        "create a key that exists": lambda: kv.create("key", b"1"),
    }
    healthy.provoke("nats", FACTS, state, reads, others, lambda call: wait(call()))

conflicts = []


@derrno.retry(TIMEOUT, "single_write", rereads=True, facts=FACTS, on_retry=conflicts.append)
async def increment():
    entry = await kv.get("key")
    await kv.update("key", b"%d" % (int(entry.value) + 1), entry.revision)


async def count():
    async def work():
        for _ in range(INCREMENTS):
            await increment()

    await asyncio.gather(*(work() for _ in range(WORKERS)))
    return int((await kv.get("key")).value)


total = wait(count())
assert conflicts, "the workers never conflicted"
print(f"history | {WORKERS * INCREMENTS} increments with compare-and-set | the counter is {total}")
wait(nc.close())
wait(plain.close())
