"""Times the Python package beside its peers, and prints PYTHON.md. Run it with `make bench-python`.

The cases of a table take turns in each round, so that a change in the machine's load affects all of
them. Each ratio is taken within one round.
"""

import asyncio
import functools
import itertools
import logging
import os
import pathlib
import platform
import socket
import statistics
import sys
import tempfile
import threading
import time
import types
from unittest import mock

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(ROOT / "tests/programs/python"), str(ROOT / "systems/nats/live")]

import backoff
import derrno
import kazoo.exceptions
import nats
import process
import servers
import tenacity
from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

ROUNDS = 21
CALLS, REQUESTS = 2000, 100  # in each round
NUMBERS = itertools.count()
wait = asyncio.new_event_loop().run_until_complete


def timer(call, count=CALLS, clock=time.thread_time):
    """Returns a function that measures the seconds for each call."""

    def measure():
        began = clock()
        for _ in range(count):
            call()
        return (clock() - began) / count

    return measure


def async_timer(call, count=CALLS, clock=time.thread_time):
    async def measure():
        began = clock()
        for _ in range(count):
            await call()
        return (clock() - began) / count

    return lambda: wait(measure())


def table(title, cases):
    """Prints the median of each case, and its ratio to the first case with the quartiles."""
    rounds = [[measure() for measure in cases.values()] for _ in range(ROUNDS + 1)][1:]
    print(f"\n| {title} | µs | ratio | quartiles |\n| --- | --- | --- | --- |")
    for column, name in enumerate(cases):
        cost = statistics.median(times[column] for times in rounds) * 1e6
        low, ratio, high = statistics.quantiles(times[column] / times[0] for times in rounds)
        spread = f"{low:.2f} to {high:.2f}" if column else ""
        print(f"| {name} | {cost:.1f} | {ratio:.2f} | {spread} |", flush=True)


def succeed():
    pass


async def succeed_async(*_):
    pass


async def acknowledge(*_, ack=nats.js.api.PubAck("orders", 1)):
    return ack


def successes():
    def loop():
        for attempt in derrno.retry(5, "idempotent"):
            with attempt:
                succeed()

    by_backoff = backoff.on_exception(backoff.expo, OSError, max_time=5)
    by_tenacity = tenacity.retry(stop=tenacity.stop_after_delay(5))
    by_derrno, by_kazoo = derrno.retry(5, "idempotent"), KazooRetry(max_tries=3)

    # These clients answer at once, which leaves the cost of the wrapper and its checks.
    response = types.SimpleNamespace(wait=lambda _: None, ready=lambda: True, get=succeed)
    client, connection = KazooClient(), nats.NATS()
    client.get_async = lambda *_: response
    zk, js = derrno.ZooKeeper(client, "/receipts"), derrno.JetStream(connection)
    js.client.publish = acknowledge
    with mock.patch.object(KazooClient, "client_id", (1, b"")):
        cases = {
            "`@backoff.on_exception`": by_backoff(succeed),
            "`@derrno.retry`": by_derrno(succeed),
            "`ZooKeeper.get`": lambda: zk.get("/a"),
            "`KazooRetry`": lambda: by_kazoo.copy()(succeed),
            "`for attempt in derrno.retry(...)`": loop,
            "`@tenacity.retry`": by_tenacity(succeed),
        }
        table("a call that succeeds", {name: timer(call) for name, call in cases.items()})
    with mock.patch.object(nats.NATS, "is_connected", True):
        cases = {
            "`@backoff.on_exception`": by_backoff(succeed_async),
            "`@derrno.retry`": by_derrno(succeed_async),
            "`JetStream.publish`": lambda: js.publish("orders.new", b"tea"),
            "`@tenacity.retry`": by_tenacity(succeed_async),
        }
        table("the same with asyncio", {name: async_timer(call) for name, call in cases.items()})


def raised(error, frames):
    def descend(depth):
        if depth:
            descend(depth - 1)
        raise error

    try:
        descend(frames - 2)
    except Exception:
        return error


def classification():
    missing = raised(kazoo.exceptions.NoNodeError(), 4)
    lost = raised(kazoo.exceptions.ConnectionLoss(), 32)
    conflict = raised(nats.js.errors.APIError(400, "wrong last sequence: 3", 10071), 4)
    cases = {
        "for scale: raising and catching one, 4 frames": lambda: raised(KeyError(), 4),
        '`from_error("zookeeper", -4)`': lambda: derrno.from_error("zookeeper", -4),
        "kazoo's `NoNodeError`, 4 frames": lambda: derrno.from_error(missing),
        "kazoo's `ConnectionLoss`, 32 frames": lambda: derrno.from_error(lost),
        "nats-py's `APIError`, 4 frames": lambda: derrno.from_error(conflict),
    }
    table("classifying an exception", {name: timer(call) for name, call in cases.items()})


def against(name, bare, wrapped, make_timer, traffic):
    """Prints one row. `traffic` returns how many requests were sent, and how many were awaited."""
    timers = [make_timer(each, REQUESTS, time.perf_counter) for each in (bare, wrapped)]
    rounds = [[measure() for measure in timers] for _ in range(ROUNDS + 1)][1:]
    low, ratio, high = statistics.quantiles(ours / theirs for theirs, ours in rounds)
    costs = [f"{statistics.median(times) * 1e6:.0f}" for times in zip(*rounds)]
    counts = []
    for measure in timers:
        before = traffic()
        measure()
        sent, awaited = ((now - then) / REQUESTS for now, then in zip(traffic(), before))
        more = f", and {sent - awaited:.0f} in the background" * (round(sent - awaited) > 0)
        counts.append(f"{awaited:.0f}{more}")
    cells = f"`{name}`", *costs, f"{ratio:.2f}", f"{low:.2f} to {high:.2f}", *counts
    print(f"| {' | '.join(cells)} |", flush=True)


def on_nats(home):
    servers.start(home, process.free_port(), process.free_port())
    connection = wait(servers.connect())
    js = derrno.JetStream(connection)
    wait(js.add_stream(name="orders"))
    kv = wait(js.create_key_value(bucket="owners"))
    revision = wait(kv.put("key", b""))

    def publish(client):
        return lambda: client.publish("orders", b"tea")

    def create(client):
        return lambda: client.create(f"k{next(NUMBERS)}", b"me")

    def update(client):
        async def call():
            nonlocal revision
            revision = await client.update("key", b"tea", revision)

        return call

    def delete(client):
        async def call():  # a marker is the key's next revision
            nonlocal revision
            await client.delete("key", revision)
            revision += 1

        return call

    def traffic():
        return connection.stats["out_msgs"], connection.stats["out_msgs"]

    for wrapper, call in (js, publish), (kv, update), (kv, delete), (kv, create):
        name = f"{type(wrapper).__name__}.{call.__name__}"
        against(name, call(wrapper.client), call(wrapper), async_timer, traffic)
    wait(connection.close())


def on_zookeeper(home):
    port, config = process.free_port(), pathlib.Path(home, "zoo.cfg")
    config.write_text(
        f"dataDir={home}\nclientPort={port}\nclientPortAddress=127.0.0.1\n"
        "admin.enableServer=false\nforceSync=no\n"
    )
    command = [ROOT / "systems/zookeeper/live/server", config]

    def serves():  # a connection that is made too early never gets a response
        with socket.create_connection(("127.0.0.1", port), timeout=1) as link:
            link.sendall(b"srvr")
            return link.recv(100).startswith(b"Zookeeper version")

    server = process.Server(command, f"{home}/log", serves)
    server.up()
    client = KazooClient(f"127.0.0.1:{port}", process.TIMEOUT)
    client.start(process.TIMEOUT)
    zk, created = derrno.ZooKeeper(client, "/receipts"), []
    sent, awaited = itertools.count(), itertools.count()

    def counted(function, counter):
        def call(*arguments, **options):
            if threading.current_thread() is threading.main_thread():  # not kazoo's callbacks
                next(counter)
            return function(*arguments, **options)

        return call

    result = type(client.handler.async_result())
    client._call, result.get = counted(client._call, sent), counted(result.get, awaited)

    def create(zk):
        created.append(zk.create(f"/{next(NUMBERS)}", b"tea"))

    def transaction(zk):
        with zk.transaction() as both:
            both.set_data("/", b"tea")
            both.create("/job-", sequence=True)

    calls = {
        "get": lambda zk: zk.get("/"),
        "set": lambda zk: zk.set("/", b"tea"),
        "create": create,
        "delete": lambda zk: zk.delete(created.pop()),
        "transaction": transaction,
    }
    for name, call in calls.items():
        both = (functools.partial(call, each) for each in (client, zk))
        against(f"ZooKeeper.{name}", *both, timer, lambda: (next(sent), next(awaited)))
    client.stop()
    server.end()


logging.disable()
print(f"""# The costs of the Python package

`make bench-python` writes this page, with [python.py](python.py) and a release wheel. This run used
Python {platform.python_version()} on {os.cpu_count()} cores, at a load average of \
{os.getloadavg()[0]:.0f}.

The cases of a table take turns for {ROUNDS} rounds. The time is their median, and the ratio
compares a case with the first of its table in the same round. The first three tables count CPU
time, and their wrappers have a client that answers at once. The last counts elapsed time, with one
server on loopback. A `create` in a bucket reads the key first, and a write to ZooKeeper then
deletes its receipt.""")
successes()
classification()
print("""
| on a healthy server | bare client, µs | derrno, µs | ratio | quartiles | \
bare client's round trips | derrno's round trips |
| --- | --- | --- | --- | --- | --- | --- |""")
with tempfile.TemporaryDirectory() as directory:
    on_nats(directory)
    on_zookeeper(directory)
    for each in servers.SERVERS.values():
        each.end()
