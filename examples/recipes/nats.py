"""Increments a counter in a JetStream bucket; see docs/systems/nats.md."""

import json

import derrno
from nats.js.errors import KeyWrongLastSequenceError


async def increment(kv, key):
    """Adds 1 to a counter, exactly once. `kv` is a `derrno.KeyValue`."""
    while True:
        entry = await kv.get(key)
        try:
            return await kv.update(key, b"%d" % (int(entry.value) + 1), entry.revision)
        except KeyWrongLastSequenceError:
            continue  # another worker was first, and this update was not applied


async def increment_with_token(kv, key, worker, token):
    """Adds 1 to a counter once. Each worker makes one call at a time, with a new token."""
    worker, token = str(worker), str(token)  # JSON would change other types
    async for attempt in derrno.retry(30, "idempotent", rereads=True):
        with attempt:
            entry = await kv.get(key)
            counter = json.loads(entry.value)
            if counter["tokens"].get(worker) != token:
                counter["count"] += 1
                counter["tokens"][worker] = token
                await kv.update(key, json.dumps(counter).encode(), entry.revision)
