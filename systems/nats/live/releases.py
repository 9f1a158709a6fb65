"""Checks the ready-made calls on a cluster of three servers, and reads back what they stored.

It drives the client programs of the fault matrix. DERRNO_NATS selects an older series of the
server, such as "2.10"; see tests/setup/servers.mk.
"""

import argparse
import asyncio
import base64
import collections
import concurrent.futures
import itertools
import os
import pathlib
import re
import runpy
import signal
import subprocess
import sys
import tempfile
import threading
import time

ROOT = pathlib.Path(__file__).resolve().parents[3]
MATRIX = ROOT / "tests/suites/matrix"
os.environ.setdefault("DERRNO_SERVERS", "current")  # before `process` reads it
sys.path[1:1] = str(ROOT / "tests/programs/python"), str(MATRIX)
sys.dont_write_bytecode = True

import derrno
import process
import servers
from cell import ANSWER_TIMEOUT, DONE, DOUBT, FAILED, Program
from link import Link, api

WORKERS = 6  # on each key
CALM_ROUNDS, FAULT_ROUNDS = 150, 2
LONG_TIMEOUT_MS, SHORT_TIMEOUT_MS = 20_000, 2000
STUCK_SECONDS, MAX_RESTARTS = 20, 4
COUNTER, LOCK = "100000001", "100000002"
KEYS = itertools.count(200_000_001)
VERSION = subprocess.check_output([*process.nats_server(), "-v"], text=True).split("v")[-1].strip()
# This series keeps the ID of a rejected message, which looks like a copy that is being stored.
KEEPS_REJECTED_IDS = VERSION.startswith("2.11.")
DIVERGES_ON_EXPIRY = VERSION.startswith(("2.10.", "2.11."))
# Later series do not answer while a server of a new cluster has yet to start.
REPORTS_NO_PEERS = VERSION.startswith(("2.10.", "2.11."))
LEASES, LEASE_SECONDS = 30, 2

Call = collections.namedtuple("Call", "language write key revision outcome result")
Message = collections.namedtuple("Message", "sequence key expected is_deletion")


class Worker:
    """A client program that is connected to one server."""

    def __init__(self, client, command, port, name, timeout_ms):
        self.client, self.program = client, Program(command, client.environment)
        self.name, self.calls = name, []
        opening = f"open 127.0.0.1:{port} {name} {timeout_ms}"
        process.until("the client connects", lambda: self.ask(opening) == "ok")

    def ask(self, line):
        self.program.process.stdin.write(line.encode() + b"\n")
        return self.program.answers.get(timeout=ANSWER_TIMEOUT)

    def write(self, write, key, revision=None, options=""):
        options += f" revision {revision}" if revision else ""
        outcome, _, rest = (answer := self.ask(f"write {write} {key}{options}")).partition(" ")
        assert outcome in (DONE, FAILED, DOUBT), (answer, self.program.take_errors())
        result = int(rest) if outcome == DONE and rest.isdigit() else None
        self.calls.append(Call(self.client.language, write, key, revision, outcome, result))
        return outcome

    def round(self):
        self.write("recipe", str(next(KEYS)))
        if "create" not in self.client.writes:
            return
        self.write("update", COUNTER, latest(self.name, COUNTER).sequence)
        if (lock := latest(self.name, LOCK)).is_deletion:
            self.write("create", LOCK)
        else:
            self.write("delete", LOCK, lock.sequence)


def read(bucket, query):
    message = servers.ask(f"STREAM.MSG.GET.KV_{bucket}", query)["message"]
    headers = base64.b64decode(message.get("hdrs", "")).decode()
    expected = re.search(r"Nats-Expected-Last-Subject-Sequence: ?(\d+)", headers)
    key = message["subject"].rpartition(".")[2]
    return Message(message["seq"], key, expected and int(expected[1]), "KV-Operation" in headers)


def latest(bucket, key):
    return read(bucket, {"last_by_subj": f"$KV.{bucket}.{key}"})


def prepare(name, **limits):
    """Creates a stream, and a bucket that keeps every revision."""
    servers.make(name, **limits)
    bucket = dict(max_msgs_per_subject=10**6, discard="new", allow_direct=True)
    servers.make(f"KV_{name}", subjects=[f"$KV.{name}.>"], **bucket)


def store(subject):
    link = Link(next(iter(servers.PORTS)), {})
    process.until(f"{subject} is stored", lambda: link.ask(subject).status == "not_an_error")


def await_with_restarts(what, found, ports):
    """Like `process.until`, but restarts the servers on `ports` while they seem to be stuck.

    Under load, a 2.10 server that has just started sometimes opens its routes, but never joins the
    cluster. No client is involved in that.
    """
    for _ in range(MAX_RESTARTS):
        if process.within(STUCK_SECONDS, found):
            return
        print(f"{VERSION} restarting servers to wait until {what}", flush=True)
        for port in ports:
            servers.SERVERS[port].end()
            servers.SERVERS[port].start()
    process.until(what, found)


def await_cluster():
    def can_write(port):
        link = Link(port, {}, timeout=2)
        stream = {"name": "health", "num_replicas": len(servers.PORTS)}
        created = api(link, "STREAM.CREATE.health", stream)
        return created.status == link.ask("health").status == "not_an_error"

    def is_healthy():
        if not all(map(can_write, servers.PORTS)):
            return False
        replicas = servers.ask("STREAM.INFO.health")["cluster"].get("replicas", [])
        return replicas and all(replica["current"] for replica in replicas)

    await_with_restarts("every server has joined the cluster", is_healthy, servers.PORTS)


def form_cluster(stream, expects_no_peers):
    """Creates a stream with three replicas while one server has yet to start."""

    async def create():
        nc = await servers.connect()
        js = derrno.JetStream(nc, patience, on_retry=lambda failed: seen.add(failed.status.name))
        await js.add_stream(name=stream, num_replicas=len(servers.PORTS))
        await nc.close()

    def was_refused():
        return creation.done() or (
            "JSClusterNoPeersErrF" in seen if expects_no_peers else bool(seen)
        )

    *early, late = servers.PORTS
    seen, patience = set(), 2 * (MAX_RESTARTS * STUCK_SECONDS + process.TIMEOUT)
    servers.SERVERS[late].end()
    with concurrent.futures.ThreadPoolExecutor() as threads:
        creation = threads.submit(asyncio.run, create())
        await_with_restarts("two servers refuse the stream", was_refused, early)
        servers.SERVERS[late].start()
        await_cluster()
        creation.result()
    print(f"{VERSION} created a stream after {sorted(seen)}")


def violations(name, calls):
    """Yields each outcome that contradicts what the streams have."""
    copies = servers.stored_subjects(name)
    for call in (call for call in calls if call.write == "recipe"):
        allowed = {DONE: (1,), FAILED: (0,), DOUBT: (0, 1)}[call.outcome]
        if copies[f"{name}.{call.key}"] not in allowed:
            yield f"{copies[f'{name}.{call.key}']} copies: {call}"
    last = servers.ask(f"STREAM.INFO.KV_{name}")["state"]["last_seq"]
    messages = [read(name, {"seq": sequence}) for sequence in range(1, last + 1)]
    revisions = collections.defaultdict(int)
    for message in messages:
        if message.expected not in (None, revisions[message.key]):
            yield f"stored over the revision {revisions[message.key]}: {message}"
        revisions[message.key] = message.sequence
    unclaimed = [message for message in messages if message.expected is not None]
    writes = [call for call in calls if call.write != "recipe"]
    # Each call that is done claims its message, and then each call in doubt may claim one.
    for call in (call for outcome in (DONE, DOUBT) for call in writes if call.outcome == outcome):
        candidates = (
            message
            for message in unclaimed
            if (message.key, message.is_deletion) == (call.key, call.write == "delete")
            if call.revision in (None, message.expected) and call.result in (None, message.sequence)
        )
        if message := next(candidates, None):
            unclaimed.remove(message)
        elif call.outcome == DONE:
            yield f"done but not stored: {call}"
    yield from (f"stored, but no call may have done that: {message}" for message in unclaimed)


def contend(name, commands, timeout_ms, is_finished, meanwhile=lambda workers: None):
    """Runs the workers on the same two keys, and returns their calls."""
    prepare(name)
    store(f"$KV.{name}.{COUNTER}")
    store(f"$KV.{name}.{LOCK}")
    with_buckets = itertools.cycle(client for client in commands if "create" in client.writes)
    clients = [*itertools.islice(with_buckets, WORKERS)]
    clients += [client for client in commands if client not in clients]
    ports = itertools.cycle(servers.PORTS)
    workers = [Worker(each, commands[each], next(ports), name, timeout_ms) for each in clients]

    def work(worker):
        for rounds in itertools.count():
            if is_finished(rounds):
                return worker.program.stop()
            worker.round()

    with concurrent.futures.ThreadPoolExecutor(len(workers)) as threads:
        running = [threads.submit(work, worker) for worker in workers]
        meanwhile(workers)
        for each in running:
            each.result()
    for stream in name, f"KV_{name}":
        servers.current(stream)
    calls = [call for worker in workers for call in worker.calls]
    for write in "recipe", "create", "update", "delete":
        counts = collections.Counter(call.outcome for call in calls if call.write == write)
        print(f"{VERSION} {name} {write}: {dict(sorted(counts.items()))}", flush=True)
        assert counts[DONE], f"no {write} was done"
    assert not (found := list(violations(name, calls))), "\n".join(found)
    return calls


def calm(commands):
    """Conflicts alone leave nothing in doubt."""
    calls = contend("calm", commands, LONG_TIMEOUT_MS, lambda rounds: rounds == CALM_ROUNDS)
    assert any(call.outcome == FAILED for call in calls), "there was no conflict"
    doubts = [call for call in calls if call.outcome == DOUBT]
    assert not [call for call in doubts if call.write == "recipe" or not KEEPS_REJECTED_IDS], doubts


def faults(commands):
    """No outcome is wrong while the leaders step down, freeze, die and lose their followers."""
    finished = threading.Event()

    def await_successor(stream, old):
        others = set(servers.PORTS) - {old}

        def has_moved():
            for port in others:
                info = api(Link(port, {}, timeout=2), f"STREAM.INFO.{stream}").data
                if leader := re.search(rb'"leader": ?"(\d+)"', info or b""):
                    return int(leader[1]) != old

        await_with_restarts(f"{stream} has another leader", has_moved, others)

    def step_down(stream, _leader):
        servers.ask(f"STREAM.LEADER.STEPDOWN.{stream}")

    def freeze(stream, leader):
        with process.frozen(servers.SERVERS[leader].pid):
            await_successor(stream, leader)

    def kill(stream, leader):
        servers.SERVERS[leader].end()
        await_successor(stream, leader)
        servers.SERVERS[leader].start()

    def lose_quorum(stream, leader):
        followers = [servers.SERVERS[port] for port in set(servers.PORTS) - {leader}]
        for follower in followers:
            follower.end()
        link = Link(leader, {}, timeout=2 * SHORT_TIMEOUT_MS / 1000)
        process.within(0, lambda: link.ask("faults.probe"), tries=1)  # The calls time out too.
        servers.SERVERS[leader].end()
        for follower in followers:
            follower.start()
        await_successor(stream, leader)
        servers.SERVERS[leader].start()

    def inject(workers):
        streams = itertools.cycle(["faults", "KV_faults"])
        try:
            for fault in step_down, freeze, kill, lose_quorum:
                for stream in itertools.islice(streams, FAULT_ROUNDS):
                    before = [len(worker.calls) for worker in workers]
                    process.until(
                        "every worker makes progress",
                        lambda: all(
                            any(call.outcome == DONE for call in worker.calls[start:])
                            for worker, start in zip(workers, before)
                        ),
                        ANSWER_TIMEOUT,
                    )
                    fault(stream, servers.leader(stream))
                    await_cluster()
        finally:
            finished.set()

    contend("faults", commands, SHORT_TIMEOUT_MS, lambda rounds: finished.is_set(), inject)


def rejected(commands):
    """A replicated stream of 2.10 keeps the ID of a message that it had no room for, and then
    acknowledges a resend as a duplicate with the sequence 0.
    """
    for client, command in commands.items():
        name, key = f"full{client.language}", str(next(KEYS))
        prepare(name, max_msgs=1, discard="new")
        store(f"{name}.first")
        worker = Worker(client, command, next(iter(servers.PORTS)), name, LONG_TIMEOUT_MS)
        began, hurry = time.monotonic(), f" timeout {SHORT_TIMEOUT_MS}"
        assert worker.write("recipe", key, options=hurry) != DONE
        servers.ask(f"STREAM.PURGE.{name}")
        age_ms = round(1000 * (time.monotonic() - began)) + 1
        outcome = worker.write("recipe", key, options=f"{hurry} resumed {age_ms}")
        worker.program.stop()
        print(f"{VERSION} rejected, and then resumed in {client.language}: {outcome}", flush=True)
        assert not (found := list(violations(name, worker.calls[-1:]))), found


def lease(commands):
    """A lease has one holder at a time during rolling restarts, or else it is refused."""
    finished, terms = threading.Event(), collections.defaultdict(list)
    keys = [str(next(KEYS)) for _ in range(LEASES)]
    settings = dict(max_msgs_per_subject=1, discard="new", allow_direct=True)
    servers.make("KV_lease", subjects=["$KV.lease.>"], max_age=LEASE_SECONDS * 10**9, **settings)
    clients = [client for client in commands if "create" in client.writes]
    workers = [
        Worker(client, commands[client], port, "lease", SHORT_TIMEOUT_MS)
        for client, port in zip(clients, itertools.cycle(servers.PORTS))
    ]

    def compete(worker):
        for key in itertools.takewhile(lambda _: not finished.is_set(), itertools.cycle(keys)):
            began = time.monotonic()
            if worker.write("create", key, options=f" timeout {SHORT_TIMEOUT_MS}") == DONE:
                terms[key].append((time.monotonic(), began + LEASE_SECONDS))

    def await_handovers():
        needed = sum(len(terms[key]) for key in keys) + 2 * LEASES
        process.until("the leases change hands", lambda: sum(len(terms[k]) for k in keys) >= needed)

    if DIVERGES_ON_EXPIRY:
        for worker in workers:
            for write, revision in ("create", None), ("update", 1), ("delete", 1):
                assert worker.write(write, keys[0], revision) == FAILED, worker.calls[-1]
        assert servers.ask("STREAM.INFO.KV_lease")["state"]["last_seq"] == 0
    else:
        with concurrent.futures.ThreadPoolExecutor(len(workers)) as threads:
            running = [threads.submit(compete, worker) for worker in workers]
            try:
                for server in servers.SERVERS.values():
                    await_handovers()
                    server.end(signal.SIGTERM)
                    server.start()
                    await_cluster()
                await_handovers()
            finally:
                finished.set()
        for each in running:
            each.result()
    for worker in workers:
        worker.program.stop()
    held = ([(start, end) for start, end in sorted(each) if start < end] for each in terms.values())
    overlaps = [start < end for each in held for (_, end), (start, _) in itertools.pairwise(each)]
    print(f"{VERSION} lease: two holders in {sum(overlaps)} of {len(overlaps)} handovers")
    assert not any(overlaps)


def main():
    checks = {check.__name__: check for check in (rejected, calm, faults, lease)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("check", nargs="?", default="all", choices=["all", *checks])
    parser.add_argument("language", nargs="?", default="all")
    options = parser.parse_args()
    os.chdir(ROOT)
    languages = [runpy.run_path(str(path)) for path in sorted(MATRIX.glob("clients/*.py"))]
    with tempfile.TemporaryDirectory(prefix="derrno-releases-") as home:
        commands = {
            client: client.command(pathlib.Path(tempfile.mkdtemp(dir=home)))
            for language in languages
            for client in language["CLIENTS"]
            if client.system == "nats" and options.language in ("all", client.language)
        }
        assert commands, f"no client is written in {options.language}"
        servers.launch(home, *(process.free_port() for _ in range(6)))
        try:
            form_cluster("first_start", expects_no_peers=REPORTS_NO_PEERS)
            for server in servers.SERVERS.values():
                server.end()
            for server in list(servers.SERVERS.values())[:-1]:  # the last one is late
                server.start()
            form_cluster("restart", expects_no_peers=True)
            for name, check in checks.items():
                if options.check in ("all", name):
                    check(commands)
        finally:
            for server in servers.SERVERS.values():
                server.end()


main()
