"""Checks that each JetStream publish is stored exactly once despite faults. See servers.py for the
arguments.

With a single server, the faults are freezing it, killing it, and killing it while it is frozen. In
a cluster, the stream leader is killed.
"""

import asyncio
import sys

import derrno
from history import DOUBT
from faults import *
from process import freeze, thaw
from servers import *


async def retry_with_backoff(operation, max_retries=3, backoff_factor=2.0, exceptions=(Exception,)):
    """The retry loop from the "Error Handling" page of the nats-py documentation."""
    for attempt in range(max_retries + 1):
        try:
            return await operation()
        except exceptions as e:
            if attempt == max_retries:
                raise e
            await asyncio.sleep(backoff_factor**attempt)


def documented_loop():
    """Returns a client that uses the documented loop, with the exceptions and timeout from the
    documentation's example.
    """
    loop = asyncio.new_event_loop()
    stream = loop.run_until_complete(connect()).jetstream()

    def write(name):
        async def publish():
            try:
                await stream.publish(f"once.{name}", name.encode(), timeout=1.0)
            except nats.errors.Error:
                write.failures += 1
                raise

        try:
            loop.run_until_complete(
                retry_with_backoff(
                    publish,
                    exceptions=(nats.errors.TimeoutError, nats.errors.ConnectionClosedError),
                )
            )
        except nats.errors.Error as error:
            return nats_client(error) or DOUBT

    write.failures = 0
    return write


def derrno_client(with_id):
    """Returns a client that uses derrno.retry, with either a message ID or a precondition that the
    subject has no messages.
    """
    loop = asyncio.new_event_loop()
    stream = loop.run_until_complete(connect()).jetstream()

    async def publish(name):
        headers = {"Nats-Msg-Id": name} if with_id else {"Nats-Expected-Last-Subject-Sequence": "0"}
        await stream.publish(f"once.{name}", name.encode(), timeout=1.0, headers=headers)

    async def verify(name):
        try:
            await stream.get_last_msg("once", f"once.{name}")
        except nats.js.errors.NotFoundError:
            return derrno.NOT_APPLIED
        return derrno.Applied()

    return engine(
        publish,
        verify=verify,
        dedup=with_id,
        guarded=not with_id,
        run=loop.run_until_complete,
        failure=nats.errors.Error,
    )


def killed(server, first=lambda pid: None):
    """Returns two functions. The first calls `first` and kills the server, and the second restarts
    the server.
    """
    return lambda: (first(server.pid), server.end()), lambda: back(server)


def back(server):
    server.start()
    server.up()


def leader_killed():
    global away
    away = SERVERS[leader("once")]
    away.end()


start(*sys.argv[1:])
make("once")
URL = ",".join(f"nats://127.0.0.1:{port}" for port in PORTS)
with_id, without = (lambda name: f"once.{name} {name} {name}"), (lambda name: f"once.{name} {name}")
clients = [("retry_with_backoff from the docs, nats-py", documented_loop()) for _ in range(2)]
clients += [("derrno from Python, nats-py, with an id", derrno_client(True)) for _ in range(2)]
clients += [("derrno from Python, nats-py, guarded", derrno_client(False)) for _ in range(2)]
clients += [("derrno from C, nats.c, with an id", Program(C, URL, line=with_id)) for _ in range(2)]
clients += [
    ("derrno from Rust, with an id", Program(RUST, "nats", *PORTS, line=with_id)) for _ in range(2)
]
clients += [
    ("derrno from Rust, guarded", Program(RUST, "nats", *PORTS, line=without)) for _ in range(2)
]
only = next(iter(SERVERS.values()))
if len(SERVERS) == 1:
    # Single server only: in 2.9.10, a new leader may store an acknowledged message twice if it has
    # no ID or guard.
    clients += [("derrno from C, nats.c, plain", Program(C, URL, line=without))]
    faults = [
        ("the server is frozen", lambda: freeze(only.pid), lambda: thaw(only.pid)),
        ("the server is killed", *killed(only)),
        ("the server is killed while it is frozen", *killed(only, freeze)),
    ]
else:
    faults = [("the leader is killed", leader_killed, lambda: back(away))]
names = lambda: collections.Counter(
    {subject.removeprefix("once."): count for subject, count in stored_subjects("once").items()}
)
run_faults(
    "JetStream, one server" if len(SERVERS) == 1 else "JetStream, three servers",
    clients,
    faults,
    names,
    settled=lambda: current("once"),
)
