"""Provokes the everyday errors of pyfluss and the Java client on a healthy cluster."""

import asyncio

import healthy
import jvm
from clients import Connection
from derrno import Facts
from process import TIMEOUT, refusing

ONE_ATTEMPT = 0, "false", "all", ""  # no retries, no idempotence, acks from all, no password
PATIENCE = 2  # seconds; pyfluss waits indefinitely for a partition that does not exist
LOG, REGIONS = "everyday.log", "everyday.regions"


def errors(stage):
    def run(call):
        return asyncio.run_coroutine_threadsafe(call(), stage.python.loop).result(TIMEOUT)

    def state():
        return stage.fluss.state(), stage.read(LOG)

    stage.python.do("main", "create_database", "everyday")
    stage.create(LOG)
    stage.register(REGIONS, 1, "table.replication.factor", "3", None, {"partition_keys": ["t"]})
    stage.python.do("main", "create_partition", REGIONS, "t", "north")
    client = Connection()
    run(lambda: client.connect(stage.fluss.bootstrap, *ONE_ATTEMPT))
    run(lambda: client.open(REGIONS))
    with refusing() as nowhere:
        reads = {"open a missing table": lambda: client.open("everyday.none")}
        others = {
            "no server": lambda: Connection().connect(f"127.0.0.1:{nowhere}", *ONE_ATTEMPT),
            "missing database": lambda: client.create_table("none.log"),
            "database exists": lambda: client.create_database("everyday"),
            "drop a missing table": lambda: client.drop_table("everyday.none"),
            "table exists": lambda: client.create_table(LOG),
            "invalid table name": lambda: client.create_table("everyday.a b"),
            "drop a missing partition": lambda: client.drop_partition(REGIONS, "t", "south"),
            "partition exists": lambda: client.create_partition(REGIONS, "t", "north"),
            "invalid partition key": lambda: client.create_partition(REGIONS, "city", "south"),
            "row with the wrong columns": lambda: client.append(LOG, {"wrong": 1}),
            "append to a missing partition": lambda: asyncio.wait_for(
                client.append(REGIONS, 1, "south"), PATIENCE
            ),
        }
        healthy.provoke("fluss", Facts.SENT_ONCE, state, reads, others, run)
    # The schema exists before its table while another client is creating that table.
    zookeeper, tables = stage.fluss.zookeeper, "/metadata/databases/everyday/tables"
    schema, _ = zookeeper.get(f"{tables}/log/schemas/1")
    zookeeper.create(f"{tables}/raced/schemas/1", schema, makepath=True)
    create = "create_table", "everyday.raced", 1, "table.replication.factor", "3"
    stage.fails("create a table that is being created", *create)
    stage.fluss.prepare_table("everyday.claimed")
    jvm.everyday("fluss-client", "FlussDriver", stage.fluss.bootstrap)
    zookeeper.delete(f"{tables}/raced", recursive=True)  # or the coordinator cannot restart
    stage.fluss.replicas("everyday.claimed")  # so that it does not change in a later scenario
