"""The soak driver for JetStream, using nats-py."""

import asyncio
import base64
import contextlib
import subprocess

import derrno
import nats
import servers
from driver import NETWORK_FAULTS, Driver, Writer
from link import Link, api
from process import free_port, nats_server, until
from recipes import nats as recipes

STREAMS = "soak", "KV_soak"
DUPLICATE_WINDOW = 120  # seconds; the server's default


@contextlib.asynccontextmanager
async def single_call(urls, header=None, timeout=1, **options):
    connection = await servers.connect(servers=urls, connect_timeout=1, **options)
    stream = connection.jetstream(timeout=timeout)

    async def write(value):
        headers = header and {header: str(value) if header == "Nats-Msg-Id" else "0"}
        await stream.publish(f"soak.{value}", b"", headers=headers)

    try:
        yield write
    finally:
        await connection.close()


@contextlib.asynccontextmanager
async def with_recipe(urls, recipe, **timeout):
    connection = await nats.connect(urls, error_cb=servers.ignore)
    try:
        js = connection.jetstream(**timeout)
        kv = await js.key_value("soak")
        wrapper = derrno.JetStream(connection, DUPLICATE_WINDOW / 2)
        bucket = await wrapper.key_value("soak")

        async def publish(value):
            await wrapper.publish(f"soak.{value}")

        async def counter(value):
            await recipes.increment(bucket, "counter")

        @derrno.retry(30, "idempotent")
        async def publish_without_id(value):
            await js.publish(f"soak.{value}", b"")

        @derrno.retry(30, "idempotent", rereads=True)
        async def counter_without_id(value):
            entry = await kv.get("counter")
            await kv.update("counter", b"%d" % (int(entry.value) + 1), entry.revision)

        writes = publish, counter, publish_without_id, counter_without_id
        yield next(write for write in writes if write.__name__ == recipe)
    finally:
        await connection.close()


@contextlib.asynccontextmanager
async def connect(ports, **settings):
    urls = [f"nats://127.0.0.1:{port}" for port in ports]
    async with (with_recipe if "recipe" in settings else single_call)(urls, **settings) as write:
        yield write


async def create_counter(direct):
    connection = await servers.connect()

    @derrno.retry(60, "idempotent")
    async def create():
        kv = await connection.jetstream().create_key_value(bucket="soak", replicas=3, direct=direct)
        await kv.put("counter", b"0")

    await create()
    await connection.close()


class Cluster(Driver):
    name = "nats-server"
    faults = (
        *Driver.faults,
        *NETWORK_FAULTS,
        *2 * ["partition", "transfer", "delay_requests", "delay_replies", "freeze"],
        "drop_replies",
        "long_partition",
    )
    slow_faults = ("disconnect", "long_partition", "restart", "reject")
    faults_per_round = len(faults)
    duration = (0.2, 2)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.version = (
            subprocess.check_output([*nats_server(), "-v"], text=True).split("v")[-1].strip()
        )
        # Compression is left disabled. With it enabled, a 2.15.3 server on two occasions took more
        # than a minute to restore the stream.
        self.settings = {"allow_direct": random.choice([False, True])}
        ports = (free_port() for _ in range(6))
        servers.start(directory, *ports, jetstream="sync_interval: always", relay=self.peer_relay)
        self.nodes = list(servers.SERVERS.values())
        servers.make("soak", **self.settings)
        asyncio.run(create_counter(self.settings["allow_direct"]))
        self.relayed = [self.relay(port) for port in servers.PORTS]

    def writers(self):
        direct, relayed, options = list(servers.PORTS), self.relayed, dict(lanes=3, pace=0.3)
        guard = "Nats-Expected-Last-Subject-Sequence"
        once = dict(allow_reconnect=False, max_reconnect_attempts=1)
        calls = {
            "plain": dict(ports=relayed),
            "message ID": dict(ports=direct, header="Nats-Msg-Id", timeout=4),
            "guarded": dict(ports=relayed, header=guard),
            "no reconnects": dict(ports=direct, **once),
        }
        publish = dict(ports=relayed, recipe="publish")
        return [
            Writer("publish", publish, 4, 0.2, recipe="publish", deadline=DUPLICATE_WINDOW / 2),
            self.counter(recipe="counter"),
            *(
                Writer(name, call, **options, pace_after_failure=0.1)
                for name, call in calls.items()
            ),
        ]

    def counter(self, lanes=3, **settings):
        settings = dict(ports=self.relayed, **settings)
        # Later writes of the other lanes can hide the outcome of a write whose reply was lost.
        options = dict(recipe="key-value counter", counter=True, doubt_after=("conflict",))
        return Writer("counter", settings, lanes, 0.2, **options)

    def wrong_writers(self):
        publish = dict(ports=self.relayed, recipe="publish_without_id", timeout=1)
        return [
            Writer("publish", publish, recipe="publish"),
            self.counter(lanes=1, recipe="counter_without_id", timeout=1),
        ]

    def counters(self):
        reply = servers.ask("STREAM.MSG.GET.KV_soak", {"last_by_subj": "$KV.soak.counter"})
        return {"key-value counter": int(base64.b64decode(reply["message"]["data"]))}

    def needs_no_fault(self, code):
        return code.kind == "conflict"

    def read(self):
        return [
            int(subject.removeprefix("soak."))
            for subject in servers.stored_subjects("soak").elements()
        ]

    def leader(self):
        return servers.SERVERS[servers.leader(self.random.choice(STREAMS))]

    @contextlib.contextmanager
    def transfer(self, aim):
        links = {stream: Link(servers.leader(stream), {}, timeout=2) for stream in STREAMS}
        aim()
        for stream, link in links.items():
            with contextlib.suppress(OSError, EOFError):
                api(link, f"STREAM.LEADER.STEPDOWN.{stream}")
        yield

    @contextlib.contextmanager
    def drop_acks(self, aim):
        """Drops the reply to one publish and to one update, which exposes each wrong recipe."""
        aim()
        for marker in b"PUB soak.", b"PUB $KV.soak.counter":
            for relay in self.relays:
                relay.lose_once("response", marker)
            until("a reply is dropped", lambda: any(not each.remaining for each in self.relays))
        yield
