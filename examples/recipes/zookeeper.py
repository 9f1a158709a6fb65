"""Exactly-once writes to ZooKeeper with kazoo. docs/systems/zookeeper.md explains them."""

import json
from contextlib import suppress

import derrno
from kazoo.exceptions import NodeExistsError, RolledBackError


def create(zk, parent, request_id, data, timeout=30, **options):
    if not str(request_id).strip("/"):  # the path would be that of the parent, which exists
        raise ValueError("the request ID is empty")
    for attempt in derrno.retry(timeout, "idempotent", new_session=True, **options):
        with attempt, suppress(NodeExistsError):  # an earlier copy created it
            zk.create(f"{parent}/{request_id}", data)


def commit(transaction):
    for result in transaction.commit():  # kazoo returns the errors instead of raising them
        if isinstance(result, Exception) and not isinstance(result, RolledBackError):
            raise result


def set_locked(zk, lock, path, data, timeout=30, **options):
    """Sets a node's data, or raises NoNodeError if the lock is no longer held."""
    lock_node = f"{lock.path}/{lock.node}"
    for attempt in derrno.retry(timeout, "idempotent", new_session=True, **options):
        with attempt:
            transaction = zk.transaction()
            transaction.check(lock_node, version=0)
            transaction.set_data(path, data)
            commit(transaction)


def create_sequential(zk, parent, data, token, timeout=30, **options):
    """Creates a sequential node once. Choose a new token for each node."""
    if not str(token).strip("/"):
        raise ValueError("the token is empty")
    for attempt in derrno.retry(timeout, "idempotent", new_session=True, **options):
        with attempt, suppress(NodeExistsError):
            transaction = zk.transaction()
            transaction.create(f"{parent}-tokens/{token}")  # makes the server reject a second copy
            transaction.create(f"{parent}/{token}-", data, sequence=True)
            commit(transaction)


def claim(zk, path, data, timeout=30, **options):
    """Creates a node once, or raises NodeExistsError. The data must identify the caller."""

    def find(path, data):
        zk.sync(path)  # this server may be behind the leader
        stored, stat = zk.get(path)
        if stored == data:
            return derrno.Found()
        return derrno.NOT_FOUND if stat.version else derrno.RULED_OUT  # a change hides its creator

    derrno.retry(timeout, "unique", new_session=True, verify=find, **options)(zk.create)(path, data)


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
