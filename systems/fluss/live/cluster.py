"""A Fluss cluster on loopback: ZooKeeper, a coordinator and tablet servers."""

import contextlib
import functools
import json
import logging
import pathlib
import re
import socket

import jvm
from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError
from process import TIMEOUT, Server, free_port, is_listening, until

HERE = pathlib.Path(__file__).parent
JAVA_OPTIONS = [
    "--add-opens=java.base/java.nio=ALL-UNNAMED",
    f"-Dlog4j.configurationFile={HERE}/log4j2.properties",
]
ZOOKEEPER = "org.apache.fluss.shaded.zookeeper3.org.apache.zookeeper.server.ZooKeeperServerMain"
SETTINGS = {
    "default.replication.factor": 3,
    "log.replica.min-in-sync-replicas-number": 2,
    "log.replica.fetch.backoff-interval": "200ms",
    "server.buffer.memory-size": "32mb",
    "netty.server.num-network-threads": 1,
    "netty.server.num-worker-threads": 2,
    "internal.listener.name": "INTERNAL",
    "security.protocol.map": "SECURE:SASL",
    "security.sasl.enabled.mechanisms": "PLAIN",
    "security.sasl.plain.jaas.config": (
        'org.apache.fluss.security.auth.sasl.plain.PlainLoginModule required user_guest="secret";'
    ),
    "super.users": "User:ANONYMOUS",
}


def version():
    """Returns the release of the downloaded server, such as "0.9.1"."""
    return next(jvm.jars("fluss-server").glob("fluss-server-*.jar")).stem.split("-")[2]


def is_serving(port):
    """Returns whether ZooKeeper has finished starting. It accepts connections earlier, but may
    never respond on those connections.
    """
    with socket.create_connection(("127.0.0.1", port), timeout=2) as link:
        link.sendall(b"srvr")
        return b"Mode:" in link.makefile("rb").read()


def same(port):
    return port


class Node(Server):
    """A coordinator or a tablet server. Clients use `port`, or `secure_port` with SASL."""

    def __init__(self, cluster, name, main, registration, settings, advertise=same, to_peers=same):
        self.cluster, self.registration = cluster, registration
        internal, self.port, self.secure_port = free_port(), free_port(), free_port()
        listeners = "INTERNAL://127.0.0.1:{},SECURE://127.0.0.1:{},CLIENT://127.0.0.1:{}".format
        settings = settings | {
            "bind.listeners": listeners(internal, self.secure_port, self.port),
            "advertised.listeners": listeners(
                to_peers(internal), self.secure_port, advertise(self.port)
            ),
        }
        command = jvm.java(
            "fluss-server",
            *JAVA_OPTIONS,
            f"org.apache.fluss.server.{main}",
            "--configDir",
            cluster.directory,
            classes=cluster.plugins,
        )
        command += [f"-D{key}={value}" for key, value in settings.items()]
        super().__init__(
            command,
            cluster.directory / f"{name}.log",
            lambda: cluster.zookeeper.exists(registration) and is_listening(self.port),
        )

    def crash(self):
        """Kills the node and removes its registration, to avoid waiting for its ZooKeeper session
        to expire.
        """
        self.end()
        with contextlib.suppress(NoNodeError):
            self.cluster.zookeeper.delete(self.registration)

    def restart(self, *settings):
        """Crashes the node if it is running, then starts it with additional settings in `key=value`
        form.
        """
        self.crash()
        self.command += [f"-D{setting}" for setting in settings]
        self.start()
        self.up()


class Fluss:
    """A running cluster.

    `advertise` maps a tablet server's port to the one that clients use, and `to_peers` maps its
    number and internal port to the one that other servers use. `plugins` is added to the class
    path.
    """

    def __init__(
        self,
        directory,
        settings,
        advertise=same,
        plugins=None,
        to_peers=lambda _, port: port,
        tablets=3,
    ):
        self.directory, self.plugins, port = directory, plugins, free_port()
        (directory / "zoo.cfg").write_text(
            f"dataDir={directory}/zookeeper\nclientPort={port}\nclientPortAddress=127.0.0.1\n"
            "tickTime=500\nmaxSessionTimeout=300000\nforceSync=no\nadmin.enableServer=false\n"
        )
        settings = (
            SETTINGS
            | {"zookeeper.address": f"127.0.0.1:{port}", "remote.data.dir": directory / "remote"}
            | settings
        )
        (directory / "server.yaml").write_text(
            "".join(f"{key}: {value}\n" for key, value in settings.items())
        )
        command = jvm.java("fluss-server", *JAVA_OPTIONS, ZOOKEEPER, directory / "zoo.cfg")
        self.keeper = Server(command, directory / "zookeeper.log", lambda: is_serving(port))
        self.keeper.up()
        logging.getLogger("kazoo").setLevel(logging.ERROR)
        self.zookeeper = KazooClient(f"127.0.0.1:{port}", timeout=TIMEOUT)
        self.zookeeper.start(TIMEOUT)
        self.zookeeper.chroot = self.zookeeper.create("/fluss")
        self.coordinator = Node(
            self, "coordinator", "coordinator.CoordinatorServer", "/coordinators/active", {}
        )
        self.tablets = []
        for number in range(tablets):
            own = {"tablet-server.id": number, "data.dir": directory / f"data-{number}"}
            self.tablets.append(
                Node(
                    self,
                    f"tablet-{number}",
                    "tablet.TabletServer",
                    f"/tabletservers/ids/{number}",
                    own,
                    advertise,
                    functools.partial(to_peers, number),
                )
            )
        for node in self.coordinator, *self.tablets:
            node.up()
        self.bootstrap = f"127.0.0.1:{self.coordinator.port}"

    def close(self):
        self.zookeeper.stop()
        for node in *self.tablets, self.coordinator, self.keeper:
            node.end()

    def read(self, path):
        return json.loads(self.zookeeper.get(path)[0])

    def state(self):
        """Returns the version of each ZooKeeper node that an administrative request can modify."""

        def walk(path):
            with contextlib.suppress(NoNodeError):
                children, stat = self.zookeeper.get_children(path, include_data=True)
                yield path, stat.mzxid
                for name in children:
                    yield from walk(f"{path}/{name}")

        roots = (
            "/metadata/databases",
            "/tabletservers/server_tags",
            "/cluster",
            "/config",
            "/producers",
            "/fluss-acls",
        )
        return dict(node for root in roots for node in walk(root))

    def prepare_table(self, table):
        """Creates a table's empty ZooKeeper node and waits until the coordinator has read it. Call
        this before creating a table.

        Fluss creates the node and then fills it. In 0.9.1, TableChangeWatcher misses the table if
        it first reads the node after the second step, and the table then never gets a leader.
        """
        database, name = table.split(".")
        path = f"/metadata/databases/{database}/tables/{name}"

        def events():
            return self.coordinator.log.read_bytes().count(
                f"Received NODE_CREATED event (path: {path})".encode()
            )

        until(
            f"the database {database} exists",
            lambda: self.zookeeper.exists(f"/metadata/databases/{database}"),
        )
        before = events()
        self.zookeeper.create(path, makepath=True)
        until(f"the coordinator has read {path}", lambda: events() > before)

    def table_id(self, table):
        """Returns the ID of a table, given a qualified name such as "fluss.orders"."""
        return self.read("/metadata/databases/{}/tables/{}".format(*table.split(".")))["table_id"]

    def bucket(self, table):
        """Returns the leader, the in-sync set and the epochs of a table's first bucket, or None if
        no leader has been elected yet.
        """
        with contextlib.suppress(NoNodeError):
            return self.read(f"/tabletservers/tables/{self.table_id(table)}/buckets/0/leader_isr")

    def segments(self, node, table):
        """Returns a replica's log segment files."""
        directory = self.directory / f"data-{self.tablets.index(node)}"
        return list(directory.glob(f"*/*-{self.table_id(table)}/log-0/*.log"))

    def logged_in_sync_set(self, node, table):
        """Returns the in-sync set that a leader last proposed or adopted, according to its log, or
        all replicas if it has changed nothing since its election.
        """
        change = r"(?:Shrink ISR From .*|ISR updated) to (\[.*?\])"
        log = node.log.read_text(errors="replace")
        of_table = f".*tableId={self.table_id(table)},"
        current_term = re.split("becomes leader" + of_table, log)[-1]
        sets = re.findall(change + of_table, current_term)
        return json.loads(sets[-1]) if sets else range(len(self.tablets))

    def replicas(self, table):
        """Waits until all replicas are in sync. Returns the leader, followed by the other
        replicas in election order.

        Before a write that is sent only once, call this after a successful write with acks=all.
        Fluss 0.9.1 treats a follower that has not fetched yet as lagging, so a new table's in-sync
        set can shrink at once. The leader accepts writes while that change is on its way to
        ZooKeeper, so only its log shows that it is about to reject them.
        """

        # A race in Replica.maybeShrinkIsr can drop a new leader from the in-sync set.
        def is_complete(leader, members):
            return len({leader, *members} - {-1}) == len(self.tablets)

        def in_sync():
            return (
                (bucket := self.bucket(table))
                and is_complete(leader := bucket["leader"], bucket["isr"])
                and is_complete(leader, self.logged_in_sync_set(self.tablets[leader], table))
                and bucket
            )

        leader = until(f"{table} is in sync", in_sync)["leader"]
        assignment = self.read(f"/tabletservers/tables/{self.table_id(table)}")["buckets"]["0"]
        return [
            self.tablets[number]
            for number in sorted(assignment, key=lambda number: number != leader)
        ]
