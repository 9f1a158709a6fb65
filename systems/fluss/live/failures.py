"""Writes with all three clients while tablet servers are frozen, demoted and killed."""

import signal
import sys
from subprocess import PIPE

import raw
import scenario
from clients import as_reported, sent_once, sent_once_to_leader
from cluster import HERE
from process import ROOT, TIMEOUT, child, frozen, until

ONCE = {"retries": 0, "idempotent": False}


def log_size(stage, node, table):
    """Returns the size of a replica's log in bytes, including uncommitted records."""
    return sum(path.stat().st_size for path in stage.fluss.segments(node, table))


def until_replicated(stage, table, leader, successor, size):
    """Waits until the leader's log has grown beyond `size` and the successor has all of it.

    Growth of the successor's log alone is not enough, because it may still be fetching an earlier
    write.
    """
    until(
        f"a write to {table} is replicated",
        lambda: size < log_size(stage, successor, table) == log_size(stage, leader, table),
    )


def append_until_replicated(stage, connection, table, leader, successor):
    """Like `Stage.append`, but returns only after each write has reached the successor's log."""
    writes = {}
    for client in stage.clients:
        size, value = log_size(stage, leader, table), next(stage.values)
        writes[client] = value, client.start(connection, "append", table, value)
        until_replicated(stage, table, leader, successor, size)
    return lambda: {
        client: (value, future.result(TIMEOUT)) for client, (value, future) in writes.items()
    }


def frozen_followers(stage):
    """The leader appends the write and removes the followers from the in-sync set. The request
    times out after 30 s.

    A client that retries then gets error 29 and reports only that error, although its first attempt
    was stored.
    """
    leader, *followers = stage.create(table := "fluss.stalled")
    value, batch = raw.new_batch(stage)
    writers = {
        "once": ONCE,
        "3 retries": {"retries": 3, "idempotent": False},
        "3 retries, idempotent": {"retries": 3},
    }
    for name, settings in writers.items():
        stage.writer(name, table, **settings)
    stage.fluss.replicas(table)
    with frozen(*(node.pid for node in followers)):
        pending = {name: stage.append(name, table) for name in writers}
        timeout = raw.first_item(
            "the followers do not respond in time",
            raw.produce(leader.port, stage.fluss.table_id(table), batch, 100),
        )
        results = {name: wait() for name, wait in pending.items()}
        refused = stage.append("once", table)()
    stage.fluss.replicas(table)
    stored = stage.read(table)
    scenario.effect_seen(timeout, value in stored)
    assert all(stored[each] == 1 for writes in results.values() for each, _ in writes.values()), (
        results,
        stored,
    )
    for name, writes in results.items():
        stage.written(
            f"both followers freeze during a write, {name}",
            table,
            writes,
            sent_once if name == "once" else as_reported,
        )
    stage.written("write while both followers are out of sync, once", table, refused, sent_once)


def demoted_leader(stage):
    """The leader loses its registration while it waits for a frozen follower, as if its ZooKeeper
    session had expired.
    """
    leader, successor, straggler = stage.create(table := "fluss.demoted")
    stage.writer("once", table, **ONCE)
    stage.writer("acks=1", table, acks="1", **ONCE)
    stage.fluss.replicas(table)
    with frozen(straggler.pid):
        wait = append_until_replicated(stage, "once", table, leader, successor)
        registration, _ = stage.fluss.zookeeper.get(leader.registration)
        stage.fluss.zookeeper.delete(leader.registration)
        until(
            "the successor is elected",
            lambda: stage.fluss.bucket(table)["leader"] == stage.fluss.tablets.index(successor),
        )
        stage.fluss.zookeeper.create(leader.registration, registration)
        writes = wait()
    stage.written("the leader steps down during a write, once", table, writes, sent_once)
    stage.written(
        "write to the former leader with acks=1, once",
        table,
        stage.append("acks=1", table)(),
        sent_once_to_leader,
    )


def killed_leader(stage):
    """The leader dies while it waits for a frozen follower. The other follower has the writes and
    takes over.
    """
    leader, successor, straggler = stage.create(table := "fluss.killed")
    stage.writer("once", table, **ONCE)
    stage.fluss.replicas(table)
    with frozen(straggler.pid):
        wait = append_until_replicated(stage, "once", table, leader, successor)
        leader.crash()
    stage.written("the leader dies during a write, once", table, wait(), sent_once)
    leader.restart()


def example(stage):
    """Kills the leader when one of the example's writes has reached the successor but has not been
    acknowledged yet.
    """
    table, orders = "fluss.orders", range(1, 7)
    stage.fluss.prepare_table(table)
    command = [sys.executable, ROOT / "examples/fluss_orders.py", stage.fluss.bootstrap]
    program = child(command, stdin=PIPE, stdout=PIPE, text=True)
    print(*orders[:2], sep="\n", file=program.stdin, flush=True)
    assert "order 2: stored\n" in program.stdout
    leader, successor, straggler = stage.fluss.replicas(table)
    until_replicated(stage, table, leader, successor, 0)
    with frozen(straggler.pid):
        size = log_size(stage, leader, table)
        print(*orders[2:], sep="\n", file=program.stdin, flush=True)
        until_replicated(stage, table, leader, successor, size)
        leader.crash()
    program.stdin.close()
    output = program.stdout.read()
    stage.python.connect("main", stage.fluss.bootstrap)
    # pyfluss's threads occasionally abort the interpreter during shutdown.
    assert program.wait(TIMEOUT) in (0, -signal.SIGABRT) and "order 6: stored" in output, output
    changes = stage.python.do("main", "scan", table, 0, orders[-1], "id")
    assert changes == list(orders), changes
    output, _ = child(command, stdin=PIPE, stdout=PIPE, text=True).communicate("7", TIMEOUT)
    assert "order 7: stored" in output, "the example cannot start while a server is down"
    leader.restart()


def full_buffer(stage):
    table, options = "fluss.buffered", {"partition_keys": ["t"]}
    stage.register(table, 1, "table.merge-engine", "first_row", ["v", "t"], options)
    program = child([sys.executable, HERE / "full_buffer.py", stage.fluss.bootstrap, table])
    assert program.wait(TIMEOUT) == 0, "no write found the buffer full"
