"""Increments a counter in a JetStream bucket; see docs/systems/nats.md."""

from nats.js.errors import KeyWrongLastSequenceError


async def increment(kv, key):
    """Adds 1 to a counter, exactly once. `kv` is a `derrno.KeyValue`."""
    while True:
        entry = await kv.get(key)
        try:
            return await kv.update(key, b"%d" % (int(entry.value) + 1), entry.revision)
        except KeyWrongLastSequenceError:
            continue  # another worker was first, and this update was not applied
