"""The soak driver for Fluss, using pyfluss and the Java client."""

import contextlib
import functools
import threading
import time

import clients
import cluster
import derrno
import process
from driver import Driver, Failed, Writer, frozen_by
from writers import VALUES_PER_LANE

TABLE = "fluss.log"
OPENING = threading.Lock()


@functools.cache
def connected(bootstrap, retries, idempotent, classes=None, timeout=None):
    """Returns a client with the connection "shared". All lanes share the client, so that several
    batches are in flight.
    """
    client = clients.java(classes, request_timeout=timeout) if classes else clients.Python()
    for request in (
        ("connect", bootstrap, retries, str(idempotent).lower(), "all", ""),
        ("open", TABLE),
    ):
        # The soak runner enforces a timeout.
        while client.start("shared", *request).result().code is not None:
            time.sleep(1)
    return client


@contextlib.contextmanager
def connect(**settings):
    with OPENING:
        client = connected(**settings)

    def write(value):
        # A stalled write takes 30 s to fail. If retries are disabled, most lanes stop waiting
        # earlier and move on to new values.
        patience = 40 if settings["retries"] or value // VALUES_PER_LANE % 4 == 0 else 2
        try:
            code, text = client.start("shared", "append", TABLE, value).result(patience)
        except TimeoutError:
            raise Failed(derrno.no_response(), "the write did not end") from None
        if code is None:
            return
        # pyfluss discards its table metadata when no tablet server is reachable.
        if code.name == "TABLE_NOT_EXIST":
            client.call("shared", "open", TABLE)
        raise Failed(code if settings["retries"] else clients.sent_once(code), text)

    yield write


class Cluster(Driver):
    name = "Fluss"
    faults = (
        "kill",
        "restart",
        "fill_disk",
        *["outage"] * 2,
        *["stall"] * 5,
        *["freeze"] * 27,
        *["drop_replies"] * 12,
        *["delay_replies"] * 5,
    )  # the JVM is slow to start
    faults_per_round = len(faults)
    duration = (0.5, 5)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.version = cluster.version()
        self.settings = {
            "log.replica.max-lag-time": random.choice(["3s", "4s"]),
            "zookeeper.client.session-timeout": random.choice(["7s", "12s"]),
        }
        self.fluss = cluster.Fluss(directory, self.settings, advertise=self.relay)
        self.nodes, self.client = self.fluss.tablets, clients.Python()
        clients.compile_java(directory)
        self.client.connect("admin", self.fluss.bootstrap)
        self.fluss.prepare_table(TABLE)
        self.client.do("admin", "create_table", TABLE)
        self.client.do("admin", "append", TABLE, 0)

    def writers(self):
        def writer(name, retries, idempotent, lanes, **more):
            settings = dict(
                bootstrap=self.fluss.bootstrap, retries=retries, idempotent=idempotent, **more
            )
            name = f"{name}, {retries} retries" + ", idempotent" * idempotent
            return Writer(
                name,
                settings,
                lanes,
                pace=0.4,
                pace_after_failure=0.5 if retries else 0.05,
                may_duplicate=retries > 0 and not idempotent,
            )

        retries = self.random.choice([1, 3, 10])
        return [
            writer("pyfluss", 0, False, lanes=20),
            writer("pyfluss", retries, self.random.choice([False, True]), lanes=4),
            writer(
                "Java",
                retries,
                self.random.choice([False, True]),
                lanes=4,
                classes=str(self.directory),
                timeout=self.random.choice(["1s", "3s"]),
            ),
        ]

    def leader(self):
        leader = self.fluss.bucket(TABLE)["leader"]
        return self.nodes[leader] if leader >= 0 else None

    @contextlib.contextmanager
    def stall(self, aim, seconds=10):
        """Freezes both followers for longer than any other fault, so that they drop out of the
        in-sync set.
        """
        leader = self.leader()
        with frozen_by(aim, self.pids(node for node in self.nodes if node is not leader)):
            time.sleep(seconds)
            yield

    def outage(self, aim):
        """Stalls the followers until the writes in flight have timed out, after which the leader
        rejects new writes.
        """
        return self.stall(aim, seconds=42)

    def revive(self):
        # In Fluss 0.9.1, a leader can remove itself from the in-sync set and never rejoin it.
        bucket = self.fluss.bucket(TABLE)
        if len(bucket["isr"]) == 2 and bucket["leader"] not in (-1, *bucket["isr"]):
            self.nodes[bucket["leader"]].crash()
        super().revive()

    def settle(self):
        if not process.within(
            4 * process.TIMEOUT, lambda: self.revive() or len(self.fluss.bucket(TABLE)["isr"]) == 3
        ):
            raise TimeoutError(f"the replicas are not in sync: {self.fluss.bucket(TABLE)}")

    def read(self):
        self.client.connect("reader", self.fluss.bootstrap)
        return self.client.read("reader", TABLE)

    def close(self):
        super().close()
        self.fluss.close()
