"""Inserts rows with a primary key into a dqlite cluster while its leader is frozen and killed. See
nodes.py for the arguments.
"""

import collections
import sys
import time

import derrno
import scenario
from history import DOUBT
from nodes import *
from faults import *
from process import NotYet, freeze, thaw, until


class NoLeader(Exception):
    """There is no leader, or the node that received the request is not the leader."""


def documented_loop():
    """Returns a client that uses the NoLeaderError loop from dqlitepy's documentation.

    The client speaks the wire protocol directly, because the PyPI package does not include its
    native library.
    """
    link = None

    def insert(name):
        nonlocal link
        try:
            if link is None:
                port = leader(PORTS)
                if port is None:
                    raise NoLeader(derrno.Code("dqlite", NOT_LEADER))
                link = Link(port, 1, database="db")
            answer = scenario.decode(
                "dqlite", link.ask(EXEC_SQL, word(0), text(f"INSERT INTO once VALUES ('{name}')"))
            )
        except (OSError, EOFError, NotYet):
            link = None
            raise NoLeader(DOUBT)
        if answer.status == "failed":
            link = None
            raise (NoLeader if answer.code.native in (NOT_LEADER, LEADERSHIP_LOST) else NotYet)(
                answer.code
            )

    def write(name):
        max_retries = 5
        for attempt in range(max_retries):
            try:
                return insert(name)
            except (NoLeader, NotYet) as error:
                write.failures += 1
                told = error.args[0]
                if isinstance(error, NotYet) or attempt == max_retries - 1:
                    return told
                time.sleep(1)

    write.failures = 0
    return write


def settled():
    """Waits until all nodes agree on a leader that accepts requests."""
    until(
        "the nodes agree on a leader", lambda: len({leader([port]) for port in PORTS} | {None}) == 2
    )
    connect_to_leader()


def leader_frozen():
    global away
    away = NODES[connect_to_leader()[0]]
    freeze(away.pid)


def leader_killed():
    global away
    away = NODES[connect_to_leader()[0]]
    away.end()


def stored_rows():
    return collections.Counter(latest().string("SELECT group_concat(name, ' ') FROM once").split())


NOT_LEADER, LEADERSHIP_LOST = 10250, 10506
start(*sys.argv[1:])
connect_to_leader()[1].sql("CREATE TABLE once (name TEXT PRIMARY KEY)")
clients = [("NoLeaderError loop from the docs", documented_loop()) for _ in range(2)]
clients += [("derrno from C, inline", Program(C, *PORTS, line=str)) for _ in range(2)]
clients += [("derrno from Rust", Program(RUST, "dqlite", *PORTS, line=str)) for _ in range(2)]
faults = [
    ("the leader is frozen", leader_frozen, lambda: (thaw(away.pid), settled())),
    ("the leader is killed", leader_killed, lambda: (away.start(), away.up(), settled())),
]
run_faults("dqlite, three nodes", clients, faults, stored_rows, pace=0.05)
