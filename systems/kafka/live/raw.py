"""Sends raw requests, serialized with the Java client's classes, to provoke errors that clients
normally avoid or retry.
"""

import derrno
from clients import Confluent, call, error_of, java, message, sent_once
from coordinators import Transactional, committed
from process import until
from records import ANY_REPLICA, read_back
from scenario import effect_seen, show


def produce_requests(kafka):
    topic, [leader, follower, _] = kafka.create(ANY_REPLICA), kafka.brokers
    kafka.stored(topic)  # waits for the leader to be ready
    batches, none = (
        java(".common.record.internal.MemoryRecords"),
        java(".common.compress.Compression").NONE,
    )

    def batch(value, *producer, build=batches.withIdempotentRecords):
        record = java(".common.record.internal.SimpleRecord")(value.encode())
        return build(none, *producer, record) if producer else batches.withRecords(none, record)

    def produce(records, broker=leader, partition=0, **fields):
        data = message("ProduceRequestData$PartitionProduceData", index=partition, records=records)
        data = message("ProduceRequestData$TopicProduceData", name=topic, partition_data=[data])
        # Use request version 11, because starting with version 12, the broker adds the partition to
        # the transaction automatically.
        return error_of(
            call(
                broker,
                11,
                message("ProduceRequestData", acks=1, timeout_ms=1000, topic_data=[data], **fields),
            )
        )

    name = kafka.unique("producer")
    assert not Transactional(Confluent, kafka).init()  # waits for the coordinator to be ready
    coordinator = kafka.leader("__transaction_state")
    producer = call(
        coordinator,
        2,
        message("InitProducerIdRequestData", transactional_id=name, transaction_timeout_ms=60_000),
    ).data()
    outside = batch(
        "outside",
        producer.producerId(),
        producer.producerEpoch(),
        0,
        build=batches.withTransactionalRecords,
    )
    corrupt = batch("corrupt")
    corrupt.buffer().putInt(17, 0)  # overwrite the checksum
    # The numbers are the producer's ID, its epoch and the sequence number.
    assert produce(batch("first", 1_000_000, 1, 0)) == 0
    until("the follower replicates", lambda: follower.has_appended(topic, "first"))
    failed = []
    for what, value, native, context in [
        ("a wrong checksum", "corrupt", produce(corrupt), 0),
        ("a write to a follower", "follower", produce(batch("follower"), follower), "ACKS_LEADER"),
        (
            "a write to a missing partition",
            "missing",
            produce(batch("missing"), partition=9),
            "ACKS_LEADER",
        ),
        ("a gap in the sequence numbers", "gap", produce(batch("gap", 1_000_000, 1, 5)), 0),
        (
            "a partition outside the transaction",
            "outside",
            produce(outside, transactional_id=name),
            0,
        ),
        ("an old producer epoch", "old", produce(batch("old", 1_000_000, 0, 1)), 0),
    ]:
        failed.append((value, sent_once(derrno.Status("kafka", native, context))))
        show(what, failed[-1][1])
    read_back(kafka, topic, absent=failed)


def commit_requests(kafka):
    topic, classic, modern = kafka.create(ANY_REPLICA), kafka.unique("group"), kafka.unique("group")
    assert not committed(kafka, classic, topic)  # waits for the coordinator to be ready
    coordinator = kafka.leader("__consumer_offsets")

    def commit(what, group, member, generation):
        data = message("OffsetCommitRequestData$OffsetCommitRequestPartition", committed_offset=1)
        data = message(
            "OffsetCommitRequestData$OffsetCommitRequestTopic", name=topic, partitions=[data]
        )
        data = message(
            "OffsetCommitRequestData",
            group_id=group,
            member_id=member,
            generation_id_or_member_epoch=generation,
            topics=[data],
        )
        code = sent_once(derrno.Status("kafka", error_of(call(coordinator, 9, data))))
        show(what, code)
        effect_seen(code, committed(kafka, group, topic))

    protocol = message("JoinGroupRequestData$JoinGroupRequestProtocol", name="range")
    join = dict(
        session_timeout_ms=120_000,
        rebalance_timeout_ms=120_000,
        protocol_type="test",
        protocols=[protocol],
    )
    joined = call(coordinator, 3, message("JoinGroupRequestData", group_id=classic, **join)).data()
    commit("a commit during a rebalance", classic, joined.memberId(), joined.generationId())
    commit("a commit for another generation", classic, joined.memberId(), joined.generationId() + 1)
    commit("a commit by an unknown member", classic, "unknown", joined.generationId())

    join = dict(
        member_id="member",
        rebalance_timeout_ms=120_000,
        subscribed_topic_names=[topic],
        topic_partitions=[],
    )
    joined = call(
        coordinator, 1, message("ConsumerGroupHeartbeatRequestData", group_id=modern, **join)
    ).data()
    commit("a commit for another member epoch", modern, "member", joined.memberEpoch() + 1)


def handshake(kafka):
    client = dict(client_software_name="raw", client_software_version="1")
    response = call(
        kafka.brokers[0],
        5,
        message("ApiVersionsRequestData", **client, cluster_id="another", node_id=1),
    )
    show("a handshake that expects another cluster", derrno.Status("kafka", error_of(response)))
