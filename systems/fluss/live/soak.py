"""The soak driver for Fluss, using pyfluss."""

import asyncio
import contextlib
import functools
import itertools
import threading
import time

import clients
import cluster
import derrno
import fluss
import process
import pyarrow
from driver import Driver, Failed, Writer, frozen_by
from recipes import fluss_tables
from writers import VALUES_PER_LANE

TABLE = "fluss.log"
RECIPES = {"append": fluss_tables.APPEND, "upsert": fluss_tables.UPSERT}  # each has its own table
TABLES = (TABLE, *(f"fluss.{recipe}" for recipe in RECIPES))
OPENING = threading.Lock()


@functools.cache
def connected(bootstrap, retries=None, idempotent=True):
    """Returns a client with the connection "shared". All lanes share the client, so that several
    batches are in flight.
    """
    client = clients.Python()
    for request in ("connect", bootstrap, retries, str(idempotent).lower()), ("open", TABLE):
        # The soak runner enforces a timeout.
        while client.start("shared", *request).result().code is not None:
            time.sleep(1)
    return client


def connect(**settings):
    return (connect_recipe if "recipe" in settings else connect_raw)(**settings)


@contextlib.contextmanager
def connect_recipe(bootstrap, recipe):
    """Each lane appends new keys, or upserts increasing versions of one key."""
    with OPENING:
        client = connected(bootstrap)
    connection, path = client.connections["shared"].connection, fluss.TablePath("fluss", recipe)

    def write(value):  # the task inherits this thread's context, which records the errors
        row = {"id": value if recipe == "append" else value // VALUES_PER_LANE, "version": value}
        call = fluss_tables.write(connection, path, row)
        asyncio.run_coroutine_threadsafe(call, client.loop).result()

    yield write


@contextlib.contextmanager
def connect_raw(**settings):
    with OPENING:
        client = connected(**settings)

    def write(value):
        # A stalled write takes 30 s to fail. Most lanes stop waiting earlier.
        patience = 10 if settings["retries"] else 40 if value // VALUES_PER_LANE % 4 == 0 else 2
        try:
            code, text = client.start("shared", "append", TABLE, value).result(patience)
        except TimeoutError:
            client.start("shared", "open", TABLE)  # see below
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
        *("restart", "fill_disk", "outage", "disconnect"),
        *4 * ["kill", "partition", "delay_replies", "freeze"],
        *6 * ["reject", "drop_replies", "delay_requests"],
    )
    slow_faults = ("kill", "restart", "fill_disk", "outage", "disconnect")
    faults_per_round = len(faults)
    duration = (0.7, 3)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.version = cluster.version()
        self.settings = {
            # A bucket can stop for good if its new leader takes longer than this to start.
            "log.replica.max-lag-time": "20s",
            "zookeeper.client.session-timeout": random.choice(["7s", "12s"]),
        }
        self.fluss = cluster.Fluss(
            directory, self.settings, advertise=self.relay, to_peers=self.peer_relay
        )
        self.nodes, self.client = self.fluss.tablets, clients.Python()
        self.client.connect("admin", self.fluss.bootstrap)
        self.fluss.prepare_table(TABLE)
        self.client.do("admin", "create_table", TABLE)
        self.client.do("admin", "append", TABLE, 0)
        columns = pyarrow.schema([("id", pyarrow.int64()), ("version", pyarrow.int64())])
        admin = self.client.connections["admin"].admin
        for recipe, properties in RECIPES.items():
            self.fluss.prepare_table(table := f"fluss.{recipe}")
            schema = fluss.Schema(columns, primary_keys=["id"])
            descriptor = fluss.TableDescriptor(schema, bucket_count=1, properties=properties)
            create = functools.partial(admin.create_table, clients.path(table), descriptor)
            assert self.client.submit(create).result(process.TIMEOUT).code is None
            self.client.do("admin", "upsert", table, 0, 0)  # the first write can take long

    def writers(self):
        def writer(retries, idempotent, lanes):
            settings = dict(bootstrap=self.fluss.bootstrap, retries=retries, idempotent=idempotent)
            name = f"pyfluss, {retries} retries" + ", idempotent" * idempotent
            return Writer(
                name,
                settings,
                lanes,
                pace=0.4,
                pace_after_failure=0.5 if retries else 0.05,
                may_duplicate=retries > 0 and not idempotent,
            )

        retries = self.random.choice([1, 3, 10])
        recipes = (dict(bootstrap=self.fluss.bootstrap, recipe=recipe) for recipe in RECIPES)
        return [
            *(
                Writer(
                    f"{each['recipe']} recipe", each, 3, 0.3, recipe=each["recipe"], deadline=120
                )
                for each in recipes
            ),
            writer(0, False, lanes=8),
            writer(retries, self.random.choice([False, True]), lanes=4),
        ]

    def leader(self):
        leader = self.fluss.bucket(self.random.choice(TABLES))["leader"]
        return self.nodes[leader] if leader >= 0 else None

    def victims(self):
        """Selects one leader, because several JVMs can take minutes to start under load."""
        return [self.leader() or self.nodes[0]]

    @contextlib.contextmanager
    def outage(self, aim):
        """Freezes both followers until they have left the in-sync set and the writes in flight have
        timed out, after which the leader rejects new writes.
        """
        leader = self.leader()
        with frozen_by(aim, self.pids(node for node in self.nodes if node is not leader)):
            time.sleep(42)
            yield

    def reset(self):
        # If all replicas are killed, Fluss 0.9.1 truncates the log to its last checkpoint, which it
        # takes every 5 s. Without this pause, it would lose acknowledged writes.
        with self.reject(lambda: None):
            time.sleep(12)
            super().reset()

    def revive(self):
        # In Fluss 0.9.1, a leader can remove itself from the in-sync set and never rejoin it.
        for bucket in map(self.fluss.bucket, TABLES):
            if len(bucket["isr"]) == 2 and bucket["leader"] not in (-1, *bucket["isr"]):
                self.nodes[bucket["leader"]].crash()
        super().revive()

    def settle(self):
        def lagging():
            self.revive()
            return [bucket for bucket in map(self.fluss.bucket, TABLES) if len(bucket["isr"]) < 3]

        if not process.within(2 * process.TIMEOUT, lambda: not lagging()):
            raise TimeoutError(f"the replicas are not in sync: {lagging()}")

    def read(self):
        self.client.connect("reader", self.fluss.bootstrap)
        # A key's changelog repeats a version that is written twice in a row, which changes nothing.
        # A late copy that overwrote a newer version would appear as a duplicate.
        upserts = sorted(self.changelog("upsert"), key=lambda value: value // VALUES_PER_LANE)
        return [
            *self.client.read("reader", TABLE),
            *self.changelog("append"),
            *(value for value, _ in itertools.groupby(upserts)),
        ]

    def changelog(self, recipe):
        """Returns the versions in a table's changelog, up to a negative one that marks the end."""
        table, end = f"fluss.{recipe}", next(self.client.barriers)
        self.client.do("reader", "upsert", table, end, end)
        return self.client.do("reader", "scan", table, fluss.EARLIEST_OFFSET, end, "version")

    def close(self):
        super().close()
        self.fluss.close()
