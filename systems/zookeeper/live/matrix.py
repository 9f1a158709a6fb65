"""The fault matrix's backend for ZooKeeper: three servers, of which clients see one follower."""

import logging
import re
import struct

import raw
from ensemble import Ensemble, ask
from kazoo.client import KazooClient
from kazoo.retry import KazooRetry
from model import LOCKED, NO_COMMIT, Backend
from process import TIMEOUT, free_port, until

CREATE2 = 15
WRITES = raw.CREATE, CREATE2, raw.SET, raw.MULTI
HEADER = struct.Struct(">4xii")  # the transaction ID and, in a request, the operation
CONNECTED = struct.Struct(">12xq4x16s")  # the session and its password
# A busy machine must not cause an election.
SETTINGS = "syncLimit=120\nforceSync=no\nmaxClientCnxns=0\n"


class Servers(Backend):
    framing = "zookeeper"
    reconnects_when_idle = True
    short_timeout_ms = 4000
    absent = NO_COMMIT | {"repeated": "the caller chooses no key"}

    def __init__(self, directory):
        logging.getLogger("kazoo").setLevel(logging.CRITICAL)
        self.ensemble = Ensemble(directory, [free_port() for _ in range(9)], SETTINGS)
        self.ensemble.settled()
        self.ports = [min(set(self.ensemble.servers) - {self.ensemble.leader()})]
        self.title = "ZooKeeper " + re.search(r"version: ([\d.]+)", ask(self.ports[0], b"srvr"))[1]
        retry = KazooRetry(max_tries=-1, max_delay=0.5, deadline=TIMEOUT)
        self.zk = KazooClient(self.ensemble.names, TIMEOUT, command_retry=retry)
        self.zk.start(TIMEOUT)

    def prepare(self, cell):
        for suffix in "/lock", "/data":
            self.zk.retry(self.zk.ensure_path, f"/{cell.name}{suffix}")
        return cell.name

    def is_write(self, cell, request):
        return super().is_write(cell, request) and HEADER.unpack_from(request)[1] in WRITES

    def is_reply(self, cell, response):
        return len(response) >= HEADER.size and HEADER.unpack_from(response)[0] >= 0

    def latest(self, read, path):
        return self.zk.retry(lambda: self.zk.sync(path) and read(path))

    def count(self, cell, key):
        if cell.kind == LOCKED:
            return int(self.latest(self.zk.get, f"/{cell.name}/data")[0] == key.encode())
        return sum(key in name for name in self.latest(self.zk.get_children, f"/{cell.name}"))

    def change_leader(self, cells):
        for server in self.ensemble.servers.values():
            if server.process.poll() is not None:  # an earlier call killed it
                server.start()
        self.ensemble.settled()
        old = self.ensemble.leader()
        others = sorted(set(self.ensemble.servers) - {old})
        self.ports = others[:1]
        for cell in cells:
            cell.relays[0].target = others[0]
        self.ensemble.servers[old].end()
        until("another server leads", lambda: any("leader" in ask(p, b"srvr") for p in others))

    def sessions(self, cell):
        replies = [each for each in list(cell.responses.values()) if len(each) >= CONNECTED.size]
        return {id: password for id, password in map(CONNECTED.unpack_from, replies) if id}

    def holds_lock(self, cell):
        names = self.latest(self.zk.get_children, f"/{cell.name}/lock")
        return any(not name.startswith("successor") for name in names)

    def expire_session(self, cell):
        def has_expired(session, password):
            link = raw.Link(self.ports[0], session=session, password=password)
            with link.socket:
                if link.answer.status == "failed":
                    return True
                link.ask(raw.CLOSE)
                return False

        sessions = self.sessions(cell)
        assert sessions, "the client has no session"
        for session in sessions.items():
            until("the session has expired", lambda: has_expired(*session))
        until("the lock is free", lambda: not self.holds_lock(cell))
        self.zk.create(f"/{cell.name}/lock/successor-lock-", ephemeral=True, sequence=True)
