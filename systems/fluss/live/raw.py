"""Sends requests that the official clients never send, and parses the responses with derrno's wire
decoder.
"""

import struct

import protocol
import scenario
from clients import as_reported, sent_once
from process import until
from protocol import body, checksummed, fields, message, request

ALL = -1  # the acks setting


def failure(what, part, data, refine=as_reported):
    """Decodes a frame or an item that is expected to contain an error."""
    decoded = scenario.decode("fluss", part, data)
    assert decoded.status == "failed" and decoded.length == len(data) and not decoded.closes, (
        what,
        data,
    )
    code = refine(decoded.code)
    scenario.show(what, code)
    return code


def first_item(what, frame, refine=sent_once):
    """Decodes a write's error, which is reported for the whole frame or for its only bucket."""
    return (
        failure(what, "item_3", body(frame)[1], refine)
        if frame[4] == protocol.OK
        else failure(what, "frame", frame, refine)
    )


def fetch(port, table_id, offset, projection=None):
    """Sends a fetch request, and returns the response item for the first bucket."""
    table = message(
        table_id, int(projection is not None), projection, message(None, 0, offset, 1 << 20)
    )
    return fields(body(request(port, protocol.FETCH_LOG, message(-1, 1 << 20, table, 0, 0)))[1])[2]


def produce(port, table_id, batch, timeout_ms=60_000):
    return request(
        port, protocol.PRODUCE_LOG, message(ALL, table_id, timeout_ms, message(None, 0, batch))
    )


def new_batch(stage):
    """Returns a new value and a batch that contains it.

    The batch is obtained by writing the value to a scratch table with pyfluss and fetching it.
    """
    value = next(stage.values)
    stage.register(table := f"fluss.batch{value}", 1, "table.replication.factor", "2")
    stage.python.do("main", "append", table, value)
    leader = stage.fluss.tablets[stage.fluss.bucket(table)["leader"]]
    batch = fields(fetch(leader.port, stage.fluss.table_id(table), 0))[8]
    stage.python.do("main", "drop_table", table)
    return value, batch


def log_table(stage):
    leader, *_ = stage.create(table := "fluss.raw")
    table_id, (value, batch) = stage.fluss.table_id(table), new_batch(stage)
    stage.read(table)
    stage.fluss.replicas(table)
    codes = [
        first_item(
            "a batch with a wrong checksum",
            produce(leader.port, table_id, batch[:-1] + bytes([batch[-1] ^ 1])),
        ),
        first_item(
            "a batch with a gap in its sequence",
            produce(
                leader.port,
                table_id,
                batch[:21] + checksummed(batch[25:40] + struct.pack("<i", 5) + batch[44:]),
            ),
        ),
        first_item("a write before authentication", produce(leader.secure_port, table_id, batch)),
    ]
    stored = stage.read(table)
    for code in codes:
        scenario.effect_seen(code, value in stored)
    stage.fluss.replicas(table)
    produce(leader.port, table_id, batch)
    assert stage.read(table)[value] == 1, "the unmodified batch is valid"

    failure("fetch beyond the end of the log", "item_3", fetch(leader.port, table_id, 1000))
    failure(
        "project a missing column", "item_3", fetch(leader.port, table_id, 0, projection=bytes([9]))
    )
    frame = protocol.exchange(leader.port, struct.pack(">i", -1) + bytes(8))
    closing = scenario.decode("fluss", "frame", frame)
    assert closing.closes and closing.length == len(frame), frame
    scenario.show("a frame with a negative length", closing.code)


def delete_key_1(stage, table, schema=1, columns=None):
    # The key length and the key. Omitting the row means a delete.
    record = struct.pack("<i", 2) + b"\x01\x01"
    batch = b"\0" + checksummed(struct.pack("<hbqii", schema, 0, -1, -1, 1) + record)
    bucket = message(None, 0, struct.pack("<i", len(batch)) + batch)
    leader, *_ = stage.fluss.replicas(table)
    return request(
        leader.port,
        protocol.PUT_KV,
        message(ALL, stage.fluss.table_id(table), 60_000, columns, bucket),
    )


def primary_key_table(stage):
    stage.create(table := "fluss.keys", 1, "table.replication.factor", "3", ["v"])
    stage.python.do("main", "upsert", table, 1, "kept")
    for what, change in (
        ("a write with a future schema", {"schema": 9}),
        ("a partial update without the key", {"columns": bytes([1])}),
    ):
        code = first_item(what, delete_key_1(stage, table, **change))
        scenario.effect_seen(code, stage.python.do("main", "lookup", table, 1) is None)
    delete_key_1(stage, table)
    assert stage.python.do("main", "lookup", table, 1) is None, "the unmodified request is valid"


def in_sync_set(stage):
    """Sends invalid AdjustIsr requests. A leader normally uses this request to change the in-sync
    set.
    """
    table = "fluss.raw"
    stage.fluss.replicas(table)
    before = stage.fluss.bucket(table)
    for what, change in [
        ("an outdated bucket epoch", {"bucket_epoch": -1}),
        ("a future leader epoch", {"leader_epoch": 99}),
        ("an outdated leader epoch", {"leader_epoch": -1}),
        ("a replica that is not running", {"isr": [before["leader"], 9]}),
    ]:
        state = before | {"isr": [before["leader"]]} | change
        bucket = message(
            None,
            0,
            state["leader_epoch"],
            bytes(state["isr"]),
            state["coordinator_epoch"],
            state["bucket_epoch"],
        )
        frame = request(
            stage.fluss.coordinator.port,
            protocol.ADJUST_ISR,
            message(before["leader"], message(stage.fluss.table_id(table), bucket)),
        )
        code = failure(f"change the in-sync set with {what}", "item_3", fields(body(frame)[1])[2])
        scenario.effect_seen(code, stage.fluss.bucket(table) != before)


def lake(stage):
    """Provokes lake storage errors. Enabling the lake changes the key encoding of all tables
    created afterwards.
    """
    for client in stage.clients:
        client.connect("main", stage.fluss.bootstrap)
    stage.java.do("main", "configure", "datalake.format", "paimon")
    tiered = "fluss.tiered", 1, "table.datalake.enabled", "true"
    stage.create(*tiered)
    heartbeat = message(message(stage.fluss.table_id("fluss.tiered"), 0, 99))

    def rejection():
        response = request(stage.fluss.coordinator.port, protocol.LAKE_TIERING_HEARTBEAT, heartbeat)
        item = fields(body(response)[3])[2]
        return scenario.decode("fluss", "item_1", item).code.name != "TABLE_NOT_EXIST" and item

    # The coordinator elects a table's leaders before it registers the table for tiering.
    item = until("the table is registered for tiering", rejection)
    failure("a heartbeat of a superseded tiering job", "item_1", item)
    stage.python.do("main", "drop_table", "fluss.tiered")
    stage.refused("create a table that remains in the lake", "create_table", *tiered)

    stage.create(
        table := "fluss.encoded",
        1,
        "table.replication.factor",
        "3",
        ["v", "t"],
        {"bucket_keys": ["v"]},
    )
    stage.java.do("main", "upsert", table, 1, "kept")
    first_item(
        "an old API version on a table with the new key encoding", delete_key_1(stage, table)
    )
