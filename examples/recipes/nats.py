"""Exactly-once writes to JetStream with nats-py. docs/systems/nats.md explains them."""

import json
import re

import derrno
import nats.js.errors


class InvalidId(ValueError):
    """The server would ignore or change this message ID."""


@derrno.retry(30, "unique", not_applied=InvalidId)
async def publish(js, subject, payload, message_id):
    """Stores a message once, and returns its sequence number."""
    if not (isinstance(message_id, str) and re.fullmatch("[!-~]+", message_id)):
        raise InvalidId(f"{message_id!r} is not a string of visible ASCII characters")
    ack = await js.publish(subject, payload, headers={"Nats-Msg-Id": message_id})
    if ack.duplicate:  # An older server can remember the ID of a message that it did not store.
        try:
            headers = (await js.get_msg(ack.stream, ack.seq)).headers or {}
        except nats.js.errors.NotFoundError:
            headers = {}
        if headers.get("Nats-Msg-Id") != message_id:
            raise LookupError(f"message {ack.seq} is not {message_id}")  # ends in doubt
    return ack.seq


@derrno.retry(30, "idempotent", rereads=True)
async def increment(kv, key, worker, token):
    """Adds 1 to a counter once. Each worker makes one call at a time, with a new token."""
    worker, token = str(worker), str(token)  # JSON would change other types
    entry = await kv.get(key)
    counter = json.loads(entry.value)
    if counter["tokens"].get(worker) != token:
        counter["count"] += 1
        counter["tokens"][worker] = token
        await kv.update(key, json.dumps(counter).encode(), entry.revision)


async def find_value(kv, key, value):
    return derrno.Found() if (await kv.get(key)).value == value else derrno.RULED_OUT


@derrno.retry(30, "unique", verify=find_value)
async def create(kv, key, value):
    """Creates a key that is never changed or deleted. The value must identify the caller."""
    await kv.create(key, value)
