"""The soak driver for Kafka, using the Java client and confluent-kafka.

All writers use acks=all, and the topic requires two in-sync replicas, so Kafka must not lose an
acknowledged record.
"""

import contextlib
import itertools
import threading
import time

from clients import NO_RETRIES, Confluent, Java, elect_preferred_leaders, java, prefer
from cluster import START_TIMEOUT, Kafka
from driver import Driver, Failed, Writer, frozen_by
from process import within

TOPIC = "log"
CLIENTS = {"java": Java, "confluent-kafka": Confluent}
_producers, _creating, _lanes = [], threading.Lock(), itertools.count()


@contextlib.contextmanager
def connect(client, configurations):
    """The lanes of a writer share one producer per configuration, so that batches contain several
    records.
    """
    with _creating:
        _producers[:] = _producers or map(CLIENTS[client], configurations)
    producer = _producers[next(_lanes) % len(_producers)]

    def write(value):
        if failure := producer.send(TOPIC, str(value))():
            raise Failed(*failure)

    yield write


class Cluster(Driver):
    name = "Kafka"
    faults = (
        "kill",
        "restart",
        "fill_disk",
        "delay_replies",
        "drop_replies",
        *["transfer"] * 2,
        *["freeze"] * 4,
        *["stall"] * 3,
    )
    slow_faults = ("restart", "fill_disk")  # the JVM is slow to start
    faults_per_round = 28
    duration = (0.5, 7)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.settings = {
            "replica.lag.time.max.ms": random.choice([1500, 3000]),
            "broker.session.timeout.ms": random.choice([4000, 9000]),
            "log.flush.interval.messages": random.choice([1, 1_000_000]),
        }
        self.kafka = Kafka(directory, self.settings)
        self.version = java(".common.utils.internals.AppInfoParser").getVersion()
        self.nodes, self.relays = (
            self.kafka.brokers,
            [broker.relay for broker in self.kafka.brokers],
        )
        self.kafka.create(name=TOPIC)

    def writers(self):
        def writer(name, client, *variants, **options):
            configurations = [self.producer_settings() | variant for variant in variants]
            return Writer(
                name, dict(client=client, configurations=configurations), pace=0.8, **options
            )

        def some_retries(idempotent):
            return {"retries": self.random.randint(1, 4), "enable.idempotence": idempotent}

        def timeout(milliseconds):
            return {"delivery.timeout.ms": milliseconds}

        return [
            writer("Java", "java", NO_RETRIES, NO_RETRIES, some_retries(True), lanes=24),
            writer(
                "librdkafka",
                "confluent-kafka",
                some_retries(False) | timeout(15_000),
                may_duplicate=True,
                pace_after_failure=0.5,
            ),
            writer(
                "librdkafka, idempotent",
                "confluent-kafka",
                {"enable.idempotence": True} | timeout(4000),
                # When a record times out, librdkafka bumps its epoch and resends the other pending
                # records, which the broker then cannot recognize: confluentinc/librdkafka#4953.
                may_duplicate=True,
                pace_after_failure=0.5,
            ),
        ]

    def producer_settings(self):
        return {
            "bootstrap.servers": self.random.choice([self.kafka.direct, self.kafka.relayed]),
            "acks": "all",
            "request.timeout.ms": self.random.choice([1000, 2000, 3000]),
            "retry.backoff.ms": self.random.choice([20, 100]),
            "reconnect.backoff.max.ms": 500,
        }

    def read(self):
        return map(int, self.kafka.stored(TOPIC).elements())

    def leader(self):
        number = within(10, lambda: max(0, self.kafka.partition(TOPIC).leader))
        return number and self.nodes[number - 1]

    def settle(self):
        def is_settled():
            self.revive()
            return all(node.ready() for node in self.nodes) and len(
                self.kafka.partition(TOPIC).isrs
            ) == len(self.nodes)

        assert within(START_TIMEOUT, is_settled), "a broker did not rejoin the in-sync replicas"

    def close(self):
        super().close()
        self.kafka.close()

    @contextlib.contextmanager
    def transfer(self, aim):
        """Makes another replica the preferred leader, and triggers an election."""
        leader = self.leader()
        order = sorted(self.nodes, key=lambda node: (node is leader, self.random.random()))
        prefer(self.kafka, TOPIC, [node.number for node in order])
        aim()
        elect_preferred_leaders(self.kafka)
        yield

    @contextlib.contextmanager
    def stall(self, aim):
        """Freezes all followers long enough for the leader to remove them from the in-sync set."""
        leader = self.leader()
        with frozen_by(aim, self.pids(node for node in self.nodes if node is not leader)):
            time.sleep(1.5 * self.settings["replica.lag.time.max.ms"] / 1000)
            yield
