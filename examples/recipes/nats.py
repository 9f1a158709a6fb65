"""A counter in a JetStream bucket, with nats-py. docs/systems/nats.md explains it."""

import json

import derrno


async def increment(kv, key, worker, token, timeout=30, **options):
    """Adds 1 to a counter once. Each worker makes one call at a time, with a new token."""
    worker, token = str(worker), str(token)  # JSON would change other types
    async for attempt in derrno.retry(timeout, "idempotent", rereads=True, **options):
        with attempt:
            entry = await kv.get(key)
            counter = json.loads(entry.value)
            if counter["tokens"].get(worker) != token:
                counter["count"] += 1
                counter["tokens"][worker] = token
                await kv.update(key, json.dumps(counter).encode(), entry.revision)
