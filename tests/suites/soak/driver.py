"""The interface between the soak test and a system, and the faults that all systems share.

A system's driver is `systems/<system>/live/soak.py`. It defines:

- `Cluster`, a subclass of `Driver`.
- `connect(**settings)`, a context manager that yields a function `write(value)`. It runs in a
  writer process. If `connect` is an asynchronous context manager, `write` must be a coroutine
  function.

`write` stores an integer in one of two ways:

- With a single client call. The soak test passes any exception to `derrno.from_error`, and checks
  the verdict.
- With a recipe from examples/recipes, if the `Writer` names one. The soak test checks the loop's
  outcome: done if `write` returns, in doubt if it raises `derrno.InDoubt`, and otherwise failed.
"""

import contextlib
import dataclasses
import functools
import importlib.util
import os
import resource
import signal
import sys
import threading
import time

import process
from relay import Relay

# Faults that a driver can add to `Driver.faults`. `partition` needs `peer_relay`.
NETWORK_FAULTS = ("delay_requests", "reject", "disconnect")


def load(system):
    """Imports a system's driver."""
    # Otherwise every writer process would compile its client library from source.
    sys.dont_write_bytecode, sys.pycache_prefix = False, str(process.SERVERS.parent / "pycache")
    directory = process.ROOT / "systems" / system / "live"
    sys.path += [str(directory), str(process.ROOT / "examples")]
    spec = importlib.util.spec_from_file_location("soak", directory / "soak.py")
    module = sys.modules["soak"] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


class Failed(Exception):
    """Carries a code produced by a decoder or by a program in another language:
    `raise Failed(code, text)`.
    """


@dataclasses.dataclass
class Writer:
    """One client configuration. It runs in its own process, so a client that hangs does not block
    the others.
    """

    name: str
    settings: dict  # the arguments of `connect`
    lanes: int = 4  # the number of concurrent write sequences (lanes); each lane calls `connect`
    pace: float = 0.1  # mean interval between a lane's writes, in seconds
    pace_after_failure: float = 0.02
    # A lane reconnects after this many consecutive failures, or when the verdict requires it.
    patience: int = 50
    # The error kinds after which a lane ignores `lost`, like a client without derrno.
    stays_after: tuple = ()
    # The client resends without deduplication, so a duplicate is not derrno's fault.
    may_duplicate: bool = False
    recipe: str = ""  # the name in RESULTS.md; writers with the same name are counted together
    counter: bool = False  # the recipe adds 1 to a counter instead of storing the value
    deadline: float = 30  # the recipe's timeout, in seconds
    doubt_after: tuple = ()  # the error kinds after which the recipe cannot resolve its doubt


class Driver:
    """A cluster that exists for one round. The constructor starts it, with settings drawn from
    `self.random`.

    A fault is a context manager method. The method selects its target and calls `aim()`, which
    returns when many writes are in flight. The method then immediately injects the fault and
    yields. It heals the fault on exit.
    """

    name = ""  # shown in RESULTS.md
    version = ""
    faults = ("kill", "restart", "freeze", "delay_replies", "drop_replies", "fill_disk")
    slow_faults = ()  # left out of the short run
    faults_per_round = 40
    long_outage = 6  # seconds; longer than the request and election timeouts
    duration = (0.2, 1.5)  # the minimum and maximum duration of a fault, in seconds

    def __init__(self, directory, random):
        self.directory, self.random = directory, random
        self.nodes = []  # instances of process.Server
        self.relays = []  # between clients and nodes
        self.peer_relays = {}  # between nodes; maps each relay to the index of its target node
        self.settings = {}  # printed with the seed

    def writers(self):
        """Returns a list of `Writer`."""
        raise NotImplementedError

    def wrong_writers(self):
        """Returns writers whose recipes are wrong, to show that the check can fail."""
        raise NotImplementedError

    def read(self):
        """Returns all stored values, including duplicates. The call is retried if it raises an
        exception. Values below 1 are ignored.
        """
        raise NotImplementedError

    def counters(self):
        """Returns the value of each counter, which starts at 0, keyed by `Writer.recipe`."""
        return {}

    def leader(self):
        """Returns the node that accepts writes, or None if it is not known."""
        return self.nodes[0]

    def needs_no_fault(self, code):
        """Returns whether the writers get this code even without a fault. Such a failure is checked
        but not counted.
        """
        return False

    def relay(self, port):
        """Returns the port of a relay to `port`, which can delay and drop replies."""
        self.relays.append(Relay(port))
        return self.relays[-1].port

    def peer_relay(self, index, port):
        """Returns the port of a relay to `port` of `self.nodes[index]`, for the other nodes."""
        relay = Relay(port)
        self.peer_relays[relay] = index
        return relay.port

    def revive(self):
        """Starts every node that has exited. This is called repeatedly while waiting for writes to
        succeed.
        """
        for node in self.nodes:
            if node.process.poll() is not None:
                node.start()

    def settle(self):
        """Waits until the cluster is ready for the next fault. Writes are already succeeding by the
        time this is called.
        """
        for node in self.nodes:
            if not process.within(process.TIMEOUT, lambda: self.revive() or node.ready()):
                print(f"restarting a node that hangs ({node.log})", flush=True)
                node.end()
                process.until(
                    f"a node is ready ({node.log})", lambda: self.revive() or node.ready()
                )

    def reset(self):
        """Restarts every node of a cluster that did not recover, so that its data can be read."""
        for node in self.nodes:
            node.end()
        self.revive()

    def close(self):
        for node in self.nodes:
            node.end()
        for relay in *self.relays, *self.peer_relays:
            relay.close()

    def victims(self):
        """Selects the leader, one follower, all followers, the leader and one follower, or all
        nodes.
        """
        choice, other = self.random.randrange(7), self.random.randrange(len(self.nodes))
        leader = self.leader() or self.nodes[0]
        followers = [node for node in self.nodes if node is not leader]
        if not followers:
            return [leader]
        follower = followers[other % len(followers)]
        return [
            [leader],
            [leader],
            [follower],
            followers,
            followers,
            [leader, follower],
            self.nodes,
        ][choice]

    def pids(self, nodes):
        """Returns the processes that make up the nodes."""
        return [node.pid for node in nodes if node.process.poll() is None]

    @contextlib.contextmanager
    def _ended(self, aim, how):
        victims = self.victims()
        aim()
        for node in victims:
            node.process.send_signal(how)
        yield
        process.within(10, lambda: all(node.process.poll() is not None for node in victims))
        for node in victims:
            node.end()  # a graceful shutdown can wait forever for a quorum
        self.revive()

    def kill(self, aim):
        return self._ended(aim, signal.SIGKILL)

    def restart(self, aim):
        return self._ended(aim, signal.SIGTERM)

    def freeze(self, aim):
        return frozen_by(aim, self.pids(self.victims()))

    @contextlib.contextmanager
    def _on_relays(self, aim, fault):
        with contextlib.ExitStack() as stack:
            aim()
            for relay in self.relays:
                stack.enter_context(fault(relay))
            yield

    def delay_replies(self, aim):
        return self._on_relays(aim, Relay.delaying)

    def drop_replies(self, aim):
        return self._on_relays(aim, Relay.losing)

    def delay_requests(self, aim):
        """Delivers requests late. In most cases the client has already given up and retried."""
        disconnect = self.random.random() < 0.75
        return self._on_relays(aim, lambda relay: relay.delaying_requests(disconnect))

    def reject(self, aim):
        return self._on_relays(aim, Relay.rejecting)

    @contextlib.contextmanager
    def disconnect(self, aim):
        """Keeps the clients away for so long that requests time out in their reconnect buffers."""
        with self.reject(aim):
            time.sleep(self.long_outage)
            yield

    @contextlib.contextmanager
    def partition(self, aim):
        """Separates one node, usually the leader, from the others, but not from the clients."""
        node = self.random.choice([*3 * [self.leader() or self.nodes[0]], *self.nodes])
        is_from_node = functools.cache(functools.partial(owns_port, self.pids([node])))
        with contextlib.ExitStack() as stack:
            aim()
            for relay, index in self.peer_relays.items():
                is_to_node = self.nodes[index] is node
                stack.enter_context(
                    relay.partitioned((lambda _: True) if is_to_node else is_from_node)
                )
            yield

    @contextlib.contextmanager
    def long_partition(self, aim):
        """Lasts long enough for the other nodes to elect a new leader."""
        with self.partition(aim):
            time.sleep(self.long_outage)
            yield

    @contextlib.contextmanager
    def fill_disk(self, aim):
        """Makes file writes fail by setting a file size limit, which does not require privileges.
        The error is EFBIG, not ENOSPC.

        The nodes are restarted afterwards, because many servers do not recover from a failed write
        by themselves.
        """
        victims = self.victims()
        pids = self.pids(victims)
        aim()
        limit_file_size(pids, 0)
        yield
        for node in victims:
            node.end()
        self.revive()


@contextlib.contextmanager
def frozen_by(aim, pids):
    """A fault that freezes processes."""
    aim()
    send(pids, signal.SIGSTOP)
    try:
        yield
    finally:
        send(pids, signal.SIGCONT)


@contextlib.contextmanager
def repeating(aim, inject):
    """A fault that calls `inject` every 10 ms."""
    healed = threading.Event()

    def repeat():
        while not healed.wait(0.01):
            inject()

    thread = threading.Thread(target=repeat, daemon=True)
    aim()
    inject()
    thread.start()
    yield
    healed.set()
    thread.join()


def owns_port(pids, port):
    """Returns whether one of the processes has a TCP socket with this local port."""
    sockets = set()
    for table in "/proc/net/tcp", "/proc/net/tcp6":
        with open(table) as lines:
            rows = map(str.split, lines)
            sockets |= {f"socket:[{row[9]}]" for row in rows if row[1].endswith(f":{port:04X}")}
    for pid in pids:
        with contextlib.suppress(FileNotFoundError):
            for descriptor in os.listdir(f"/proc/{pid}/fd"):
                with contextlib.suppress(FileNotFoundError):
                    if os.readlink(f"/proc/{pid}/fd/{descriptor}") in sockets:
                        return True
    return False


def send(pids, how):
    """Sends a signal to each process that still exists."""
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, how)


def limit_file_size(pids, size):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            resource.prlimit(pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))
