"""The fault matrix's Fluss cluster: two tablet servers, and two tables that all cells share."""

import functools

import clients
import cluster
import fluss
import pyarrow
from model import NO_COMMIT, NO_SESSION, Backend
from process import TIMEOUT, until
from protocol import message

PLAIN, RECIPE = "fluss.plain", "fluss.recipe"
SETTINGS = {
    "default.replication.factor": 2,
    "log.replica.min-in-sync-replicas-number": 1,
    # On a busy machine, only `change_leader` may change the leader or the in-sync set.
    "zookeeper.client.session-timeout": "300s",
    "log.replica.max-lag-time": "1h",
}
UNCOMPRESSED = {"table.log.arrow.compression.type": "NONE"}  # keeps the keys visible


class Servers(Backend):
    framing = "zookeeper"  # a four-byte length
    absent = NO_COMMIT | NO_SESSION

    def __init__(self, directory):
        self.title = f"Fluss {cluster.version()}"
        self.fluss, self.client = cluster.Fluss(directory, SETTINGS, tablets=2), clients.Python()
        self.ports = [node.port for node in (self.fluss.coordinator, *self.fluss.tablets)]
        self.client.connect("main", self.fluss.bootstrap)
        leader = self.create(PLAIN, None, {})
        # Fluss picks a leader at random, but one election has to move both tables.
        while self.create(RECIPE, ["id"], {"table.merge-engine": "first_row"}) is not leader:
            self.client.do("main", "drop_table", RECIPE)
        self.client.do("main", "append", PLAIN, "first")
        self.client.do("main", "upsert", RECIPE, "first")

    def create(self, table, keys, properties):
        """Creates a table, and returns its leader."""
        schema = fluss.Schema(pyarrow.schema([("id", pyarrow.string())]), keys)
        layout = fluss.TableDescriptor(schema, bucket_count=1, properties=UNCOMPRESSED | properties)
        admin = self.client.connections["main"].admin
        self.fluss.prepare_table(table)
        create = functools.partial(admin.create_table, clients.path(table), layout, True)
        until(f"{table} exists", lambda: self.client.submit(create).result(TIMEOUT).code is None)
        return self.fluss.replicas(table)[0]

    def close(self):
        self.fluss.close()

    def addresses(self, cell):
        return f"127.0.0.1:{cell.relays[0].port}"

    def rewrite(self, cell, response):
        for relay in cell.relays:
            old, new = (message(None, b"127.0.0.1", port) for port in (relay.target, relay.port))
            assert len(old) == len(new), "the ports need varints of the same length"
            response = response.replace(old, new)
        return response

    def count(self, cell, key):
        """Reads the leader's log files, so that a copy counts even before it is committed."""
        return sum(
            segment.read_bytes().count(key.encode())
            for table in (PLAIN, RECIPE)
            for segment in self.fluss.segments(self.leader(table), table)
        )

    def leader(self, table):
        return self.fluss.tablets[self.fluss.bucket(table)["leader"]]

    def change_leader(self, cells):
        """Removes the leader's registration for a moment, as if its session had expired."""
        self.fluss.replicas(RECIPE)
        old, new = self.fluss.replicas(PLAIN)
        registration, _ = self.fluss.zookeeper.get(old.registration)
        self.fluss.zookeeper.delete(old.registration)
        until("both tables have moved", lambda: self.leader(PLAIN) is self.leader(RECIPE) is new)
        self.fluss.zookeeper.create(old.registration, registration)
