"""Exactly-once writes to ZooKeeper with kazoo. docs/systems/zookeeper.md explains them."""

import json

from kazoo.exceptions import RolledBackError

import derrno


def find_node(zk, path, data):
    zk.sync(path)  # this server may be behind the leader
    return derrno.Found(path) if zk.get(path)[0] == data else derrno.RULED_OUT


@derrno.retry(30, "unique", new_session=True, verify=find_node)
def create(zk, path, data):
    """Creates a node once, or raises NodeExistsError. The data must identify the caller."""
    return zk.create(path, data)


def find_child(zk, parent, data, token):
    zk.sync(parent)
    for name in zk.get_children(parent):
        if name.rpartition("-")[0] == str(token) and zk.get(f"{parent}/{name}")[0] == data:
            return derrno.Found(f"{parent}/{name}")
    return derrno.NOT_FOUND


@derrno.retry(30, "unique", new_session=True, verify=find_child)
def create_sequential(zk, parent, data, token):
    """Creates a sequential node once, and returns its path. Choose a new token for each node."""
    transaction = zk.transaction()
    transaction.create(f"{parent}-tokens/{token}")  # makes the server reject a second copy
    transaction.create(f"{parent}/{token}-", data, sequence=True)
    results = transaction.commit()
    for result in results:
        if isinstance(result, Exception) and not isinstance(result, RolledBackError):
            raise result
    return results[1]


@derrno.retry(30, "idempotent", rereads=True, new_session=True)
def increment(zk, path, worker, token):
    """Adds 1 to a counter once. Each worker makes one call at a time, with a new token."""
    worker, token = str(worker), str(token)  # JSON would change other types
    data, stat = zk.get(path)
    counter = json.loads(data)
    if counter["tokens"].get(worker) != token:
        counter["count"] += 1
        counter["tokens"][worker] = token
        zk.set(path, json.dumps(counter).encode(), stat.version)
