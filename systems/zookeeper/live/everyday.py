"""Provokes the everyday errors of kazoo on one healthy server. Argument: the server's port."""

import logging
import sys

import healthy
from derrno import Facts
from kazoo.client import KazooClient
from kazoo.security import READ_ACL_UNSAFE, make_acl
from process import TIMEOUT, refusing

MAX_BUFFER = 1 << 20  # the server closes a connection that sends more than `jute.maxbuffer`
logging.disable()


def connect():
    client = KazooClient(f"127.0.0.1:{sys.argv[1]}", timeout=TIMEOUT)
    client.start(TIMEOUT)
    return client


def state(path=""):
    """Returns the ID of the transaction that last modified each node."""
    children, stat = observer.get_children(path or "/", include_data=True)
    return stat.mzxid, {name: state(f"{path}/{name}") for name in children}


def transaction():
    multi = zk.transaction()
    multi.create("/new")
    multi.check("/parent", 7)
    raise multi.commit()[-1]


zk, observer, stranger, stopped = (connect() for _ in range(4))
stopped.stop()
zk.create("/parent/child", makepath=True)
zk.create("/ephemeral", ephemeral=True)
zk.create("/read-only", acl=READ_ACL_UNSAFE)
observer.Lock("/lock").acquire()

with refusing() as nowhere:
    reads = {"get a missing node": lambda: zk.get("/none")}
    others = {
        "no server": lambda: KazooClient(f"127.0.0.1:{nowhere}").start(0.5),
        "authentication fails": lambda: stranger.add_auth("unknown", "secret"),
        "missing parent": lambda: zk.create("/none/new"),
        "node exists": lambda: zk.create("/parent"),
        "wrong version": lambda: zk.set("/parent", b"new", version=7),
        "node has children": lambda: zk.delete("/parent"),
        "child of an ephemeral node": lambda: zk.create("/ephemeral/new"),
        "no permission": lambda: zk.set("/read-only", b"new"),
        "invalid ACL": lambda: zk.create("/new", acl=[make_acl("unknown", "id", all=True)]),
        "delete a reserved node": lambda: zk.delete("/zookeeper/config"),
        "wrong version in a transaction": transaction,
        "call after stop": lambda: stopped.create("/new"),
        "lock timeout": lambda: zk.Lock("/lock").acquire(timeout=1),
        "data too large": lambda: zk.create("/new", bytes(2 * MAX_BUFFER)),
    }
    healthy.provoke("zookeeper", Facts.SENT_ONCE | Facts.UNREPLICATED, state, reads, others)
for client in zk, observer, stranger:
    client.stop()
