"""Checks whether kazoo create requests are applied when the connection breaks or the disk is full.

Arguments: the port of a running server, a directory, and a port for a second server.
"""

import contextlib
import logging
import os
import socket
import sys
import threading

from kazoo import exceptions
from kazoo.client import KazooClient

import derrno
import scenario
from ensemble import ZOOKEEPER, ask
from process import Server, until


class Cut:
    """A TCP proxy that drops all traffic in the direction specified by `cut`."""

    def __init__(self, port):
        self.port, self.lost = port, {"up": b"", "down": b""}
        self.cut, self.ends = None, []
        self.listener = socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while self.listener.fileno() >= 0:
            try:
                near, _ = self.listener.accept()
            except OSError:
                return
            far = socket.create_connection(("127.0.0.1", self.port))
            self.ends += near, far
            for way, source, sink in ("up", near, far), ("down", far, near):
                threading.Thread(target=self.carry, args=(way, source, sink), daemon=True).start()

    def carry(self, way, source, sink):
        try:
            while data := source.recv(65536):
                if self.cut == way:
                    self.lost[way] += data
                else:
                    sink.sendall(data)
        except OSError:
            pass

    def end(self):
        """Closes every connection and stops accepting new ones."""
        for each in self.listener, *self.ends:
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)  # close() alone does not wake a blocked reader
            each.close()


def kazoo(port):
    client = KazooClient(
        f"127.0.0.1:{port}",
        timeout=60,
        connection_retry={"max_tries": -1},
        command_retry={"max_tries": -1},
    )
    client.start(60)
    return client


def connection_lost(applied):
    """Records the effect for both the exception class and its code."""
    code = derrno.Code("zookeeper", "CONNECTIONLOSS")
    for each in derrno.Code("kazoo", "ConnectionLoss"), code:
        scenario.effect_seen(each, applied)


def fails(result):
    """Waits for `result` to fail with ConnectionLoss."""
    try:
        raise AssertionError(f"no error but {result.get(timeout=60)!r}")
    except exceptions.ConnectionLoss:
        pass


def cut(way, applied):
    """Drops either the request or the response of a create operation."""
    between = Cut(PORT)
    client = kazoo(between.listener.getsockname()[1])
    path = f"/cut-{way}"
    between.cut = way
    result = client.create_async(path)
    # Both the request and the response contain the path.
    until(f"the proxy drops the {way}stream message", lambda: path.encode() in between.lost[way])
    between.end()
    fails(result)
    assert bool(observer.exists(path)) == applied, path
    connection_lost(applied)
    client.stop()


def full_disk():
    """A server exits when it runs out of space for its log. After a restart, the unacknowledged
    node does not exist.
    """
    home = os.path.join(DIRECTORY, "full")
    os.makedirs(home)
    config = os.path.join(home, "zoo.cfg")
    with open(config, "w") as file:
        file.write(
            f"dataDir={home}\nclientPort={OTHER}\nclientPortAddress=127.0.0.1\n"
            "admin.enableServer=false\n"
            "tickTime=500\nmaxSessionTimeout=60000\n4lw.commands.whitelist=srvr\n"
        )
    java = [ZOOKEEPER, config, "-Dzookeeper.preAllocSize=64"]
    # A file size limit simulates a full disk.
    server = Server(
        ["prlimit", "--fsize=400000", *java],
        os.path.join(home, "log"),
        lambda: "Mode:" in ask(OTHER, b"srvr"),
    )
    server.up()
    client, made = kazoo(OTHER), 0
    while True:
        result = client.create_async(f"/full-{made}", bytes(20_000))
        try:
            result.get(timeout=60)
            made += 1
        except exceptions.ConnectionLoss:
            break
    assert 5 < made < 100, made
    until("the server exits", lambda: server.process.poll() is not None)
    server.command = java
    server.start()
    server.up()
    existing = set(client.retry(client.get_children, "/"))
    assert {f"full-{number}" for number in range(made)} <= existing, "an acknowledged node is gone"
    connection_lost(f"full-{made}" in existing)
    print(
        "history | the transaction log is full | "
        "the server exits, and acknowledged nodes are stored"
    )
    client.stop()
    server.end()


logging.getLogger("kazoo").setLevel(logging.CRITICAL)
PORT, DIRECTORY, OTHER = int(sys.argv[1]), sys.argv[2], int(sys.argv[3])
observer = kazoo(PORT)
cut("up", False)
cut("down", True)
full_disk()
observer.stop()
