"""The soak driver for JetStream, using nats-py."""

import contextlib
import subprocess

import servers
from driver import Driver, Writer
from link import Link, api
from process import free_port, nats_server


@contextlib.asynccontextmanager
async def connect(ports, header=None, timeout=1, **options):
    connection = await servers.connect(
        servers=[f"nats://127.0.0.1:{port}" for port in ports], connect_timeout=1, **options
    )
    stream = connection.jetstream(timeout=timeout)

    async def write(value):
        headers = header and {header: str(value) if header == "Nats-Msg-Id" else "0"}
        await stream.publish(f"soak.{value}", b"", headers=headers)

    try:
        yield write
    finally:
        await connection.close()


class Cluster(Driver):
    name = "nats-server"
    faults = (*Driver.faults, "kill", "transfer", "transfer")
    faults_per_round = 18
    duration = (0.2, 3)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.version = (
            subprocess.check_output([*nats_server(), "-v"], text=True).split("v")[-1].strip()
        )
        # Compression is left disabled. With it enabled, a 2.15.3 server on two occasions took more
        # than a minute to restore the stream.
        self.settings = {
            "duplicate_window": random.choice([120, 5]) * 10**9,
            "allow_direct": random.choice([False, True]),
        }
        servers.start(
            directory, *(free_port() for _ in range(6)), jetstream="sync_interval: always"
        )
        self.nodes = list(servers.SERVERS.values())
        servers.make("soak", **self.settings)

    def writers(self):
        direct, relayed = list(servers.PORTS), [self.relay(port) for port in servers.PORTS]
        return [
            Writer("plain", dict(ports=relayed)),
            Writer("message ID, long timeout", dict(ports=direct, header="Nats-Msg-Id", timeout=4)),
            Writer("guarded", dict(ports=relayed, header="Nats-Expected-Last-Subject-Sequence")),
            Writer(
                "no reconnects", dict(ports=direct, allow_reconnect=False, max_reconnect_attempts=1)
            ),
        ]

    def read(self):
        return [
            int(subject.removeprefix("soak."))
            for subject in servers.stored_subjects("soak").elements()
        ]

    def leader(self):
        return servers.SERVERS[servers.leader("soak")]

    @contextlib.contextmanager
    def transfer(self, aim):
        link = Link(servers.leader("soak"), {}, timeout=2)
        aim()
        with contextlib.suppress(OSError, EOFError):
            api(link, "STREAM.LEADER.STEPDOWN.soak")
        yield
