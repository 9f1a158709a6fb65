"""A counter in a ZooKeeper node, with kazoo. docs/systems/zookeeper.md explains it."""

import json

import derrno


def increment(zk, path, worker, token, timeout=30, **options):
    """Adds 1 to a counter once. Each worker makes one call at a time, with a new token."""
    worker, token = str(worker), str(token)  # JSON would change other types
    for attempt in derrno.retry(timeout, "idempotent", rereads=True, new_session=True, **options):
        with attempt:
            data, stat = zk.get(path)
            counter = json.loads(data)
            if counter["tokens"].get(worker) != token:
                counter["count"] += 1
                counter["tokens"][worker] = token
                zk.set(path, json.dumps(counter).encode(), stat.version)
