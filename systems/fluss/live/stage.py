"""The cluster and the clients shared by all scenarios, and the checks applied to each error."""

import collections
import itertools

import clients
import cluster
import jvm
import scenario
from clients import as_reported, sent_once

SETTINGS = {
    "zookeeper.client.session-timeout": "300s",  # keeps a frozen server registered
    "log.replica.max-lag-time": "15s",
    "max.partition.num": 1,
    "max.bucket.num": 4,
    "authorizer.enabled": "true",
}


class Stage:
    def __init__(self, directory, rust):
        services = directory / "plugins/META-INF/services"
        services.mkdir(parents=True)
        (services / "org.apache.fluss.lake.lakestorage.LakeStoragePlugin").write_text("Lake\n")
        jvm.compile_to(directory / "plugins", "fluss-server", cluster.HERE / "Lake.java")
        clients.compile_java(directory)
        self.java_log = directory / "java-client.log"
        self.python = clients.Python()
        self.rust = clients.Program("Rust", [rust])
        self.java = clients.java(directory, open(self.java_log, "w"))
        self.clients = self.python, self.java, self.rust
        self.fluss = cluster.Fluss(directory, SETTINGS, plugins=directory / "plugins")
        self.values, self.errors = itertools.count(1), []
        for client in self.clients:
            client.connect("main", self.fluss.bootstrap)

    def register(self, table, *definition):
        """Creates a table without waiting for its replicas."""
        self.fluss.prepare_table(table)
        self.python.do("main", "create_table", table, *definition)

    def create(self, table, *definition):
        """Creates a table, and returns its three replicas with the leader first."""
        self.register(table, *definition)
        return self.fluss.replicas(table)

    def read(self, table):
        self.python.connect("reader", self.fluss.bootstrap)
        return collections.Counter(self.python.read("reader", table))

    def show(self, what, results, refine=as_reported):
        """Prints each client's error, one line per distinct code. Returns the codes by client."""
        codes, groups = {}, collections.defaultdict(list)
        for client, (code, text) in results.items():
            assert code is not None, f"{what}: {client.name} reports no error"
            self.errors.append((what, client, code, text))
            codes[client] = refine(code)
            groups[str(codes[client])].append(client)
        for each in groups.values():
            scenario.show(f"{what} ({', '.join(client.name for client in each)})", codes[each[0]])
        return codes

    def fails(self, what, *request, by=None, connection="main", refine=as_reported):
        """Runs a request with each client in `by`, expecting it to fail. Returns the distinct error
        codes.
        """
        results = {client: client.call(connection, *request) for client in by or self.clients}
        codes = self.show(what, results, refine).values()
        return list({str(code): code for code in codes}.values())

    def refused(self, what, *request, **options):
        """Like `fails`, but for an administrative request. Also checks whether the data in
        ZooKeeper has changed.
        """
        before = self.fluss.state()
        for code in self.fails(what, *request, refine=sent_once, **options):
            scenario.effect_seen(code, self.fluss.state() != before)

    def written(self, what, table, writes, refine=as_reported):
        """Checks whether failed writes are stored in the table. `writes` maps each client to
        `(value, result)`.
        """
        codes, stored = (
            self.show(what, {client: result for client, (_, result) in writes.items()}, refine),
            self.read(table),
        )
        for client, (value, _) in writes.items():
            scenario.effect_seen(codes[client], value in stored)

    def append(self, connection, table):
        """Starts writing a new value with each client. Returns a function that waits for the
        results.
        """
        values = {client: next(self.values) for client in self.clients}
        futures = {
            client: client.start(connection, "append", table, value)
            for client, value in values.items()
        }
        return lambda: {
            client: (values[client], future.result(clients.TIMEOUT))
            for client, future in futures.items()
        }

    def writer(self, connection, table, **settings):
        """Connects each client and writes once, so that the client has cached the table's metadata
        and connected to the leader.
        """
        for client in self.clients:
            client.connect(connection, self.fluss.bootstrap, **settings)
            client.do(connection, "append", table, 0)
