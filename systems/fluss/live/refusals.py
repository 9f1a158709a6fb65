"""Sends requests that are rejected by a healthy cluster or by the client library."""

import os
import time

import jvm
import scenario
from clients import sent_once, sent_once_to_leader
from process import TIMEOUT, child, is_listening, refusing, until

REPLICATED = "table.replication.factor", "3"


def connecting(stage):
    with refusing() as port:
        stage.fails(
            "connection refused",
            "connect",
            f"127.0.0.1:{port}",
            0,
            "false",
            "all",
            "",
            connection="refused",
        )
    unresolved = "connect", "coordinator.invalid:9123", 0, "false", "all", ""
    stage.fails("unknown host", *unresolved, connection="refused", by=[stage.python, stage.rust])
    secure = f"127.0.0.1:{stage.fluss.coordinator.secure_port}"
    stage.fails(
        "wrong password", "connect", secure, 0, "false", "all", "wrong", connection="refused"
    )
    stage.fails("no credentials", "connect", secure, 0, "false", "all", "", connection="refused")


def databases_and_tables(stage):
    stage.python.do("main", "create_database", "shop")
    stage.create("shop.log")
    stage.refused("drop a missing database", "drop_database", "missing")
    stage.refused("drop a database that has tables", "drop_database", "shop")
    stage.refused("create an existing database", "create_database", "shop")
    stage.refused("an invalid database name", "create_database", "a/b")
    stage.refused(
        "create a table in a missing database", "create_table", "missing.log", 1, *REPLICATED
    )
    stage.refused("create an existing table", "create_table", "shop.log", 1, *REPLICATED)
    stage.refused("an invalid table name", "create_table", "shop.a/b", 1, *REPLICATED)
    stage.refused(
        "more replicas than servers", "create_table", "shop.new", 1, "table.replication.factor", "4"
    )
    stage.refused("too many buckets", "create_table", "shop.new", 5, *REPLICATED)
    stage.refused("an invalid table option", "create_table", "shop.new", 1, "table.log.ttl", "soon")
    stage.refused("drop a missing table", "drop_table", "shop.missing")
    stage.fails("open a missing table", "open", "shop.missing", by=[stage.python, stage.rust])
    stage.refused(
        "alter a fixed option",
        "alter_table",
        "shop.log",
        "table.log.format",
        "INDEXED",
        by=[stage.java],
    )


def partitions(stage):
    stage.register("shop.regions", 1, *REPLICATED, None, {"partition_keys": ["t"]})
    stage.python.do("main", "create_partition", "shop.regions", "t", "north")
    stage.refused("drop a missing partition", "drop_partition", "shop.regions", "t", "south")
    stage.refused("create an existing partition", "create_partition", "shop.regions", "t", "north")
    stage.refused(
        "a partition with the wrong key", "create_partition", "shop.regions", "city", "south"
    )
    stage.refused("too many partitions", "create_partition", "shop.regions", "t", "south")
    stage.refused(
        "a partition of an unpartitioned table", "create_partition", "shop.log", "t", "south"
    )


def administration(stage):
    """Provokes errors in administrative operations. Only the Java client supports all of these
    operations.
    """
    java, only = stage.java, {"by": [stage.java]}
    stage.refused("tag a missing server", "add_tag", "TEMPORARY_OFFLINE", 0, 9, **only)
    java.do("main", "add_tag", "TEMPORARY_OFFLINE", 1, 2)
    stage.refused("add a second tag", "add_tag", "PERMANENT_OFFLINE", 0, 1, **only)
    java.do("main", "add_tag", "PERMANENT_OFFLINE", 0)
    stage.refused(
        "remove a tag that one of the servers lacks",
        "remove_tag",
        "TEMPORARY_OFFLINE",
        1,
        0,
        **only,
    )
    stage.refused("rebalance with all servers offline", "rebalance", **only)
    java.do("main", "remove_tag", "TEMPORARY_OFFLINE", 1, 2)
    java.do("main", "remove_tag", "PERMANENT_OFFLINE", 0)
    java.do("main", "rebalance")
    until(
        "the rebalance ends",
        lambda: stage.fluss.read("/cluster/rebalance")["rebalance_status"] == 3,
    )
    stage.refused("cancel another rebalance", "cancel_rebalance", "other", **only)
    stage.refused("an invalid producer ID", "register_offsets", "a/b", **only)
    stage.refused("change a fixed server setting", "configure", "data.dir", "/", **only)


def reads(stage):
    stage.read("shop.log")
    stage.create("shop.keys", 1, "table.delete.behavior", "disable", ["v"])
    stage.fails("read beyond the end of the log", "scan", "shop.log", 1000)
    stage.fails(
        "the offset of a future time", "offset_at", "shop.log", int(time.time() + 3600) * 1000
    )
    stage.fails("a missing lake snapshot", "lake_snapshot", "shop.log")
    stage.fails("a missing schema", "schema", "shop.log", 9, by=[stage.java])
    stage.fails(
        "the key-value snapshots of a log table", "kv_snapshots", "shop.log", by=[stage.java]
    )
    stage.fails("a missing key-value snapshot", "kv_snapshot", "shop.keys", 9, by=[stage.java])


def writes(stage):
    value = next(stage.values)
    results = {
        client: (value, client.call("main", "append", "shop.log", value, "extra"))
        for client in (stage.python, stage.rust)
    }
    stage.written("a row with too many fields", "shop.log", results)
    stage.written(
        "a row with an unknown field",
        "shop.log",
        {
            stage.python: (
                value,
                stage.python.call("main", "append", "shop.log", {"v": value, "x": 1}),
            )
        },
    )
    stage.written(
        "a value of the wrong type",
        "shop.log",
        {stage.python: (value, stage.python.call("main", "append", "shop.log", str(value)))},
    )
    stage.fails("a row without its key", "upsert", "shop.keys", {"t": "text"}, by=[stage.python])

    for client in stage.clients:
        client.connect("acks", stage.fluss.bootstrap, retries=0, idempotent=False, acks="2")
    stage.written("acks=2", "shop.log", stage.append("acks", "shop.log")())

    stage.python.do("main", "upsert", "shop.keys", 1, "kept")
    stage.fluss.replicas("shop.keys")
    for client in stage.clients:
        client.connect("once", stage.fluss.bootstrap, retries=0, idempotent=False)
    by = stage.python, stage.java
    for code in stage.fails(
        "delete where deletes are disabled",
        "delete",
        "shop.keys",
        1,
        by=by,
        connection="once",
        refine=sent_once,
    ):
        scenario.effect_seen(code, stage.python.do("main", "lookup", "shop.keys", 1) is None)

    stage.python.connect("closed", stage.fluss.bootstrap)
    stage.python.do("closed", "append", "shop.log", 0)
    stage.written(
        "write after close",
        "shop.log",
        {stage.python: (value, stage.python.call("closed", "close_and_append", "shop.log", value))},
    )


def permissions(stage):
    """The guest can see the table, but can neither write to it nor drop it."""
    stage.java.do("main", "grant", "shop.log", "DESCRIBE")
    for client in stage.clients:
        client.connect(
            "guest",
            f"127.0.0.1:{stage.fluss.coordinator.secure_port}",
            retries=0,
            idempotent=False,
            password="secret",
        )
        client.do("guest", "open", "shop.log")
    stage.refused("drop a table without permission", "drop_table", "shop.log", connection="guest")
    stage.written(
        "write without permission", "shop.log", stage.append("guest", "shop.log")(), sent_once
    )


def recreated_table(stage):
    stage.create("shop.replaced")
    stage.writer("replaced", "shop.replaced", retries=0, idempotent=False, acks="1")
    old = stage.fluss.table_id("shop.replaced")
    stage.python.do("main", "drop_table", "shop.replaced")
    until(
        "the replicas are deleted",
        lambda: not stage.fluss.zookeeper.exists(f"/tabletservers/tables/{old}"),
    )
    stage.create("shop.replaced")
    stage.read("shop.replaced")
    stage.written(
        "write to a table that was recreated",
        "shop.replaced",
        stage.append("replaced", "shop.replaced")(),
        sent_once_to_leader,
    )


def corrupt_log(stage):
    leader, *_ = stage.create(table := "fluss.corrupt")
    stage.read(table)
    (segment,) = stage.fluss.segments(leader, table)
    with open(segment, "r+b") as file:
        file.seek(-1, os.SEEK_END)
        file.write(b"x")
    stage.fails("read a batch that is corrupt on disk", "scan", table, 0, by=[stage.java])


def broken_servers(stage):
    """Crashes one tablet server and restarts it as the only server with a rack setting.

    The coordinator is then restarted without an authorizer.
    """
    stage.register(table := "fluss.unreplicated", 1, "table.replication.factor", "1")
    node = stage.fluss.tablets[
        until(f"{table} has a leader", lambda: stage.fluss.bucket(table))["leader"]
    ]
    node.crash()
    until(f"{table} has no leader", lambda: stage.fluss.bucket(table)["leader"] == -1)

    def sees_no_leader():
        for client in stage.clients:
            client.connect("main", stage.fluss.bootstrap)
        results = (client.call("main", "offset_at", table, 0) for client in stage.clients)
        return all(
            result.code is not None and result.code.kind == "no_leader" for result in results
        )

    until("the tablet servers know that the leader is gone", sees_no_leader)
    stage.fails("read a bucket that has no leader", "offset_at", table, 0, by=[stage.java])
    native = [stage.python, stage.rust]
    stage.fails("read a bucket that has no leader", "offset_at", table, 0, by=native)

    # A coordinator listens, but is not ready, while its predecessor is still registered.
    coordinator = stage.fluss.coordinator
    coordinator.end()
    node.restart("tablet-server.rack=one")
    for client in native:
        client.connect("main", f"127.0.0.1:{node.port}")
    stage.fails("open a table through a starting server", "open", "shop.log", by=native)
    stage.fails("list offsets through a starting server", "offset_at", "shop.log", 0, by=native)
    stage.fails("drop a table through a starting server", "drop_table", "shop.log", by=native)
    coordinator.command.append("-Dauthorizer.enabled=false")
    coordinator.start()
    until("the coordinator listens", lambda: is_listening(coordinator.port))
    connect = "connect", stage.fluss.bootstrap, 0, "false", "all", ""
    stage.fails("the coordinator is starting", *connect, connection="refused")
    java = child(jvm.program("fluss-client", "FlussDriver", "starting", stage.fluss.bootstrap))
    assert java.wait(TIMEOUT) == 0, "the Java library does not wait for the coordinator"
    stage.fluss.zookeeper.delete(coordinator.registration)
    coordinator.up()
    stage.java.connect("main", stage.fluss.bootstrap)
    stage.java.do("main", "create_database", "ready")
    stage.refused(
        "create a table when only some servers have a rack",
        "create_table",
        "shop.new",
        1,
        *REPLICATED,
        by=[stage.java],
    )
    stage.refused(
        "grant a permission without an authorizer", "grant", "shop.log", "WRITE", by=[stage.java]
    )
