"""Provokes producer errors, and checks whether the failed records were stored."""

import collections
import contextlib
import functools
import sys

from clients import NO_RETRIES, C, Confluent, Java, elect_preferred_leaders, prefer
from process import NotYet, frozen, refusing, until, within
from scenario import check_effect, effect_seen, show

PROGRAMS = sys.argv[1:]  # producer.c, built against each provider
ANY_REPLICA = {
    "min.insync.replicas": 1
}  # prevents a lagging follower on a busy machine from causing another error

Sent = collections.namedtuple("Sent", "client value wait")


def guest(kafka, password="guest"):
    """Returns the settings of a user who has no permissions."""
    credentials = {"sasl.mechanism": "PLAIN", "sasl.username": "guest", "sasl.password": password}
    return {"bootstrap.servers": kafka.sasl, "security.protocol": "SASL_PLAINTEXT", **credentials}


@contextlib.contextmanager
def producers(kafka, settings=(), *, java=({}, NO_RETRIES), rdkafka=({},)):
    """Yields a Java producer for each set of settings in `java`, and one of each kind of librdkafka
    producer for each set in `rdkafka`.
    """
    settings = {
        "bootstrap.servers": f"127.0.0.1:{kafka.brokers[0].relay.port}",
        "acks": "all",
        **dict(settings),
    }
    kinds = [Confluent, *(functools.partial(C, program) for program in PROGRAMS)]
    clients = [Java(settings | extra) for extra in java]
    clients += [kind(settings | {"log_level": 0} | extra) for extra in rdkafka for kind in kinds]
    try:
        yield clients
    finally:
        for client in clients:
            client.close()


def connect(clients, topic):
    """Waits until each client has written to a topic, so that its next record is sent without
    delay.
    """
    for client in clients:
        until(f"{client.name} can write", lambda: not client.send(topic, "first")())


def send(kafka, clients, topic, size=0, **options):
    """Sends a unique value from each client."""
    values = [f"{kafka.unique('value')}.".ljust(size, ".") for _ in clients]
    return [
        Sent(client, value, functools.cache(client.send(topic, value, **options)))
        for client, value in zip(clients, values)
    ]


def finished(sent):
    """Waits until each record has a result."""
    for each in sent:
        each.wait()
    return sent


def appended(broker, topic, sent):
    return all(broker.has_appended(topic, each.value) for each in sent)


def racing(scenario):
    """Repeats a scenario until its `require` passes, because it races against timers."""
    return lambda kafka: until(f"{scenario.__name__} occurs", lambda: scenario(kafka) or True)


def require(kafka, topic, sent, wanted):
    """Checks the effect of each result. Then raises `NotYet`, unless each record has the wanted
    error number, context and presence in the topic.
    """
    values, found = kafka.stored(topic), []
    for _, value, wait in sent:
        if failure := wait():
            check_effect(failure.code, value in values)
            found.append((failure.code.native, failure.code.context, value in values))
    if found != wanted:
        raise NotYet(found)


def results(what, sent):
    """Waits for the records to fail, and prints their codes. Returns each value with its code."""
    codes, failed = {}, []
    for client, value, wait in sent:
        failure = wait()
        assert failure, f"{what}: {client.name} succeeded"
        assert failure.code.domain == "kafka", f"{what}: {failure}"
        if client.name not in codes:
            show(f"{what} ({client.name})", codes.setdefault(client.name, failure.code))
        assert codes[client.name] == failure.code, (
            f"{what}: {client.name} reported {codes[client.name]} and {failure}"
        )
        failed.append((value, failure.code))
    return failed


def read_back(kafka, topic, *, stored=(), absent=()):
    """Checks that the values in `stored` are in the topic, that the values in `absent` are not, and
    that each error code's effect is consistent with the outcome.
    """
    values = kafka.stored(topic)
    for expected, failed in (True, stored), (False, absent):
        for value, code in failed:
            assert bool(values[value]) == expected, (
                f"{value:.20} failed with {code} and is stored {values[value]} times"
            )
            effect_seen(code, expected)


def invalid_records(kafka):
    limits = {"max.message.bytes": 5000, "message.timestamp.before.max.ms": 3_600_000}
    topic, compacted = (
        kafka.create(ANY_REPLICA | limits),
        kafka.create(ANY_REPLICA | {"cleanup.policy": "compact"}),
    )
    segmented = kafka.create(ANY_REPLICA | {"segment.bytes": 1 << 20, "max.message.bytes": 1 << 21})
    large = {"max.request.size": 1_500_000}
    with producers(
        kafka, java=[large, large | NO_RETRIES], rdkafka=[{"message.max.bytes": 1_500_000}]
    ) as clients:
        connect(clients, topic)
        connect(clients, segmented)
        failed = results(
            "a record above the topic's limit", send(kafka, clients, topic, size=10_000)
        )
        failed += results(
            "a record above the client's limit", send(kafka, clients, topic, size=1_600_000)
        )
        failed += results("an old timestamp", send(kafka, clients, topic, timestamp=1))
        failed += results("a missing partition", send(kafka, clients[2:], topic, partition=9))
        read_back(kafka, topic, absent=failed)
        read_back(
            kafka,
            segmented,
            absent=results(
                "a record above the segment size", send(kafka, clients, segmented, size=1_100_000)
            ),
        )
        kafka.stored(compacted)
        read_back(
            kafka,
            compacted,
            absent=results("no key in a compacted topic", send(kafka, clients, compacted)),
        )
        results("an invalid topic name", send(kafka, clients, "a/b"))
    with producers(kafka, {"acks": 2}, java=()) as clients:
        read_back(kafka, topic, absent=results("acks=2", send(kafka, clients, topic)))


def unsent_records(kafka):
    """Provokes errors that the clients raise locally.

    The clients stay open while the topic is read back, to detect a late send.
    """
    topic, missing = kafka.create(ANY_REPLICA), kafka.unique("topic")
    with producers(
        kafka, java=[{"max.block.ms": 1000}], rdkafka=[{"topic.metadata.propagation.max.ms": 100}]
    ) as clients:
        connect(clients, topic)

        def java_knows_the_cause():  # only if the metadata arrives within `max.block.ms`
            sent = send(kafka, clients[:1], missing)
            return sent[0].wait().code.name != "REQUEST_TIMED_OUT" and sent

        sent = until("the Java client has the metadata", java_knows_the_cause)
        failed = results("a missing topic", sent + send(kafka, clients[1:], missing))
        failed += results("the same topic again", send(kafka, clients[1:], missing))
        read_back(kafka, kafka.create(ANY_REPLICA, missing), absent=failed)
    with producers(kafka, java=(), rdkafka=[{"queue.buffering.max.kbytes": 1}]) as clients:
        # confluent-kafka raises BufferError, which has no code.
        read_back(
            kafka, topic, absent=results("a full queue", send(kafka, clients[1:], topic, size=2000))
        )
    with producers(kafka, {"linger.ms": 200_000}, java=()) as [client, *_]:
        sent = send(kafka, [client], topic)
        client.producer.purge()
        read_back(kafka, topic, absent=results("purged from the queue", sent))
    with refusing() as port:
        settings = {"bootstrap.servers": f"127.0.0.1:{port}"}
        with producers(
            kafka, settings, java=[{"max.block.ms": 1000}], rdkafka=[{"message.timeout.ms": 500}]
        ) as clients:
            read_back(kafka, topic, absent=results("no broker", send(kafka, clients, topic)))


def permissions(kafka):
    topic = kafka.create(ANY_REPLICA)
    with producers(kafka, guest(kafka) | {"enable.idempotence": False}) as clients:
        read_back(kafka, topic, absent=results("no permission", send(kafka, clients, topic)))
    with producers(kafka, guest(kafka, password="wrong"), java=[{}], rdkafka=()) as clients:
        read_back(kafka, topic, absent=results("a wrong password", send(kafka, clients, topic)))


def lost_messages(kafka):
    """The connection breaks, or a response arrives late.

    The client reports the same code whether or not the record was stored.
    """
    topic, leader, failed = (
        kafka.create(ANY_REPLICA),
        kafka.brokers[0],
        {"request": [], "response": []},
    )
    with producers(kafka, java=[NO_RETRIES], rdkafka=[{"retries": 0}]) as clients:
        for lost in failed:
            sent = []
            for client in clients:
                connect([client], topic)
                leader.relay.lose_once(lost, b"value-")
                sent += finished(send(kafka, [client], topic))
            failed[lost] = results(f"a lost {lost}", sent)
        connect(clients[1:2], topic)
        with leader.relay.delaying():
            sent = send(kafka, clients[1:2], topic)
            until("the leader has the record", lambda: appended(leader, topic, sent))
            clients[1].producer.purge()
            failed["response"] += results("purged in flight", sent)
    with producers(
        kafka, {"request.timeout.ms": 3000, "delivery.timeout.ms": 4000}, java=[{}]
    ) as clients:
        connect(clients, topic)
        with leader.relay.delaying():
            failed["response"] += results("a late response", send(kafka, clients, topic))
    read_back(kafka, topic, stored=failed["response"], absent=failed["request"])


@racing
def refused_after_a_stored_attempt(kafka):
    """The leader appends a record but has no followers to replicate it to. It then rejects the
    client's retry with error 19.
    """
    topic, [_, *followers] = kafka.create(), kafka.brokers
    plain, idempotent = ({"retries": 4, "enable.idempotence": choice} for choice in (False, True))
    with producers(
        kafka,
        {"request.timeout.ms": 4000},
        java=[NO_RETRIES, plain, idempotent],
        rdkafka=[plain, idempotent],
    ) as clients:
        connect(clients, topic)
        kafka.await_in_sync(topic)
        with frozen(*(follower.pid for follower in followers)):
            during = finished(send(kafka, clients, topic))
            # After timing out, the first client may wait for metadata from a frozen broker.
            until(
                "the first client reconnects",
                lambda: clients[0].send(topic, "probe")().code.native == 19,
            )
            after = finished(send(kafka, clients[:2], topic))
        wanted = [(7, 0, True)] + [(19, 0, True)] * len(during[1:]) + [(19, 0, False)] * len(after)
        require(kafka, topic, during + after, wanted)
        stored = results("the followers stall during a write", during)
        absent = results("the followers stalled before a write", after)
        read_back(kafka, topic, stored=stored, absent=absent)


@racing
def timed_out_after_a_stored_attempt(kafka):
    """The leader steps down after an append and responds with error 6. The clients cannot reach the
    new leader to retry.

    librdkafka reports the status "not persisted", which maps to the context NOT_PERSISTED.
    """
    topic, [_, successor, straggler] = kafka.create({"min.insync.replicas": 3}), kafka.brokers
    prefer(kafka, topic, [2, 1, 3])
    timeouts = {"request.timeout.ms": 12_000, "delivery.timeout.ms": 12_000}
    with successor.relay.losing(), straggler.relay.losing(), producers(kafka, timeouts) as clients:
        connect(clients, topic)
        kafka.await_in_sync(topic)
        with frozen(straggler.pid):
            sent = send(kafka, clients, topic)
            within(10, lambda: appended(successor, topic, sent))
            elect_preferred_leaders(kafka)
            finished(sent)
    wanted = [(7, 0, True), (6, 0, True), (-192, 0, True)] + [(-192, 3, True)] * len(PROGRAMS)
    require(kafka, topic, sent, wanted)
    read_back(kafka, topic, stored=results("the leader steps down during a write", sent))
