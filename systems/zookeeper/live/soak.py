"""The soak driver for ZooKeeper, using kazoo and libzookeeper.

Values are written as sequence nodes where possible, so that duplicates are detectable.
"""

import contextlib
import ctypes
import functools
import math
import threading
import time

import derrno
from driver import NETWORK_FAULTS, Driver, Failed, Writer, frozen_by
from ensemble import Ensemble, ask
from kazoo.client import KazooClient
from kazoo.retry import KazooRetry
from process import free_port
from writers import VALUES_PER_LANE

SEQUENCE, READ_ONLY = 2, 1  # libzookeeper flags
RECIPES = "create", "contested create", "sequential create", "counter", "locked counter"
starting, lasting = threading.Lock(), contextlib.ExitStack()


@contextlib.contextmanager
def session(hosts, read_only=False):
    client = KazooClient(
        hosts,
        timeout=4,
        read_only=read_only,
        connection_retry=KazooRetry(max_tries=-1, max_delay=0.3),
    )
    client.start(60)
    try:
        yield client
    finally:
        client.stop()
        client.close()


@functools.cache
def shared_session(hosts):
    """Returns the client shared by all of a writer's lanes.

    The client automatically reconnects and replaces an expired session.
    """
    return lasting.enter_context(session(hosts))


@contextlib.contextmanager
def kazoo(hosts, read_only=False, multi=False):
    """Connects with kazoo.

    With `read_only`, each connection opens a new session, because a read-only server accepts only
    new sessions.
    """

    def write(value):
        if not multi:
            return client.create_async(f"/soak/{value}-", sequence=True).get(timeout=5)
        transaction = client.transaction()
        transaction.create(f"/soak/{value}-", sequence=True)
        (result,) = transaction.commit_async().get(timeout=5)
        if isinstance(result, Exception):
            raise result

    with starting:
        opened = (
            session(hosts, True) if read_only else contextlib.nullcontext(shared_session(hosts))
        )
    with opened as client:
        yield write


@contextlib.contextmanager
def libzookeeper(hosts, read_only):
    library = ctypes.CDLL("libzookeeper_mt.so.2")
    library.zoo_set_debug_level(0)
    library.zookeeper_init.restype = ctypes.c_void_p
    handle = ctypes.c_void_p(
        library.zookeeper_init(
            hosts.encode(), None, 4000, None, None, READ_ONLY if read_only else 0
        )
    )
    acl = ctypes.byref(ctypes.c_int.in_dll(library, "ZOO_OPEN_ACL_UNSAFE"))

    def write(value):
        if status := library.zoo_create(
            handle, f"/soak/{value}-".encode(), b"", 0, acl, SEQUENCE, None, 0
        ):
            raise Failed(derrno.from_error("zookeeper", status))

    yield write
    library.zookeeper_close(handle)


@contextlib.contextmanager
def recipe(hosts, name):
    client = KazooClient(
        hosts,
        connection_retry={"max_tries": -1, "max_delay": 1},  # as the guide advises
        # Only `Lock` uses this setting. The recipes' calls are sent once.
        command_retry=KazooRetry(max_tries=-1, max_delay=0.3),
    )
    zk = derrno.ZooKeeper(client, "/receipts")

    def create(value):
        zk.create(f"/soak/{value}")

    def contested(value):
        # The lanes compete for the same paths.
        zk.create(f"/created/{value % VALUES_PER_LANE}", b"%d" % value)

    def sequential(value):
        zk.create(f"/soak/{value}-", sequence=True)

    def counter(value):
        shared = zk.Counter("/counter")
        shared += 1

    def locked(value):
        """A write by a former lock holder would lose an increment."""
        lock = client.Lock("/lock")
        lock.acquire()
        try:
            count = int(zk.get("/locked")[0] or 0)
            zk.with_lock(lock).set("/locked", b"%d" % (count + 1))
        finally:
            # kazoo does not retry a throttled release, whose error would replace the outcome.
            derrno.retry(None, "idempotent", new_session=True)(lock.release)()

    client.start()
    try:
        yield dict(zip(RECIPES, (create, contested, sequential, counter, locked)))[name]
    finally:
        client.stop()
        client.close()


def connect(client, **settings):
    return {"kazoo": kazoo, "libzookeeper": libzookeeper, "recipe": recipe}[client](**settings)


class Cluster(Driver):
    name = "ZooKeeper"
    faults = (
        *Driver.faults,
        *NETWORK_FAULTS,
        "lose_quorum",
        "long_partition",
        *3 * ["freeze", "partition", "delay_requests", "drop_replies"],
        *2 * ["delay_replies", "reject"],
    )
    slow_faults = ("lose_quorum", "long_partition", "disconnect", "restart", "fill_disk")
    faults_per_round = len(faults)
    duration = (0.2, 2)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.settings = {
            "zookeeper.request_throttle_max_requests": random.choice([0, 24]),
            "zookeeper.throttled_op_wait_time": random.choice([300, 600]),
            "zookeeper.request_stale_latency_check": random.choice(["true", "false"]),
            "readonlymode.enabled": "true",
            "zookeeper.preAllocSize": 1024,
            "zookeeper.snapCount": random.choice([1000, 100_000]),
        }
        properties = [f"-D{name}={value}" for name, value in self.settings.items()]
        configuration = (
            "tickTime=250\ninitLimit=40\n"
            "localSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true\n"  # for read-only mode
        )
        ports = [free_port() for _ in range(9)]
        self.ensemble = Ensemble(directory, ports, configuration, properties, self.peer_relay)
        self.ensemble.settled()
        self.nodes = list(self.ensemble.servers.values())
        self.version = ask(self.ensemble.leader(), b"srvr").split()[2].partition("-")[0]
        with session(self.ensemble.names) as client:
            retry = KazooRetry(max_tries=10)
            for path in "/soak", "/created", "/counter", "/locked":
                retry(client.ensure_path, path)

    def writers(self):
        direct, relayed = (
            self.ensemble.names,
            ",".join(f"127.0.0.1:{self.relay(port)}" for port in self.ensemble.servers),
        )
        shared = [
            Writer("kazoo", dict(client="kazoo", hosts=relayed), lanes=4, pace=0.3),
            Writer(
                "kazoo, multi", dict(client="kazoo", hosts=direct, multi=True), lanes=4, pace=0.3
            ),
        ]
        shared += [
            Writer(
                name,
                dict(client="recipe", hosts=relayed, name=name),
                lanes=3,
                pace=0.2,
                patience=math.inf,  # losing a race for a path is not a reason to reconnect
                recipe=name,
                counter=name.endswith("counter"),
            )
            for name in RECIPES
        ]
        # Each of these writers is configured with a single server, so it stays connected when that
        # server becomes read-only.
        options = dict(
            lanes=2, pace=0.3, pace_after_failure=0.05, patience=100, stays_after=("read_only",)
        )
        return shared + [
            Writer(
                f"{client} on {port}",
                dict(client=client, hosts=f"127.0.0.1:{port}", read_only=True),
                **options,
            )
            for client, port in zip(
                ["libzookeeper", "kazoo", "libzookeeper"], self.ensemble.servers
            )
        ]

    def read(self):
        with session(self.ensemble.names) as client:
            client.sync("/soak")
            reads = [
                client.get_async(f"/created/{name}") for name in client.get_children("/created")
            ]
            values = [int(name.partition("-")[0]) for name in client.get_children("/soak")]
            return values + [int(read.get(timeout=30)[0]) for read in reads]

    def counters(self):
        with session(self.ensemble.names) as client:
            client.sync("/counter")
            return {
                "counter": int(client.get("/counter")[0] or 0),
                "locked counter": int(client.get("/locked")[0] or 0),
            }

    def needs_no_fault(self, code):
        return code.kind in ("conflict", "already_exists")

    def leader(self):
        return self.ensemble.servers[self.ensemble.leader()]

    def settle(self):
        super().settle()
        self.ensemble.settled()

    @contextlib.contextmanager
    def lose_quorum(self, aim):
        """Freezes two servers long enough for the third to detect the loss of quorum and, two
        seconds later, become read-only.
        """
        with frozen_by(aim, self.pids(self.random.sample(self.nodes, 2))):
            time.sleep(7)
            yield
