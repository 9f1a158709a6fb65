"""Exactly-once writes to JetStream with nats-py. docs/systems/nats.md explains them."""

import json
import re

import derrno
import nats


async def publish(js, subject, payload, message_id, window, **options):
    if not re.fullmatch("[!-~]+", message_id):  # any other ID could be ignored or changed
        raise ValueError(f"invalid message ID {message_id!r}")
    async for attempt in derrno.retry(window / 2, "unique", dedup_window=window, **options):
        with attempt:
            if js._nc.is_reconnecting:  # a copy could wait in the buffer until the window ends
                raise nats.errors.OutboundBufferLimitError
            return await js.publish(subject, payload, headers={"Nats-Msg-Id": message_id})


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


async def create(kv, key, value, timeout=30, **options):
    """Creates a key that is never changed or deleted. The value must identify the caller."""

    async def find(key, value):
        return derrno.Found() if (await kv.get(key)).value == value else derrno.RULED_OUT

    await derrno.retry(timeout, "unique", verify=find, **options)(kv.create)(key, value)
