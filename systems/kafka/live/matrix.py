"""The fault matrix's Kafka cluster: two brokers, and two topics that all cells share."""

from clients import elect_preferred_leaders, java, prefer
from cluster import Kafka
from model import NO_COMMIT, NO_SESSION, Backend
from process import until

TOPICS = "plain", "recipe"
# On a busy machine, only `change_leader` may change the leader or the in-sync set.
SETTINGS = {"replica.lag.time.max.ms": 600_000, "broker.session.timeout.ms": 600_000}


class Servers(Backend):
    framing = "zookeeper"  # a four-byte length
    absent = NO_COMMIT | NO_SESSION | {"repeated": "Kafka drops only the producer's own resends"}

    def __init__(self, directory):
        self.kafka = Kafka(directory, SETTINGS, brokers=2)
        self.title = f"Kafka {java('.common.utils.internals.AppInfoParser').getVersion()}"
        self.ports = [broker.port for broker in self.kafka.brokers]
        for topic in TOPICS:
            self.kafka.stored(self.kafka.create(name=topic))

    def close(self):
        self.kafka.close()

    def rewrite(self, cell, response):
        for relay in cell.relays:
            old, new = (b"127.0.0.1" + port.to_bytes(4) for port in (relay.target, relay.port))
            response = response.replace(old, new)
        return response

    def count(self, cell, key):
        return self.kafka.stored(cell.kind)[key]

    def change_leader(self, cells):
        old = self.kafka.leader(TOPICS[0])
        (new,) = set(self.kafka.brokers) - {old}
        for topic in TOPICS:
            prefer(self.kafka, topic, [new.number, old.number])
        elect_preferred_leaders(self.kafka)
        until("both topics have moved", lambda: set(map(self.kafka.leader, TOPICS)) == {new})
