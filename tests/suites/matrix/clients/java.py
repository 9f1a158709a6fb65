"""The Java clients, whose programs are in tests/programs/java."""

import re

import jvm
from model import LOCKED, PLAIN, RECIPE, Client, Setting
from process import ROOT

PINS = (ROOT / "tests/setup/java/pom.xml").read_text()


def client(name, system, artifact, jars, driver, writes=(), **fields):
    return Client(
        name=name,
        language="Java",
        system=system,
        version=re.search(rf">{artifact}</artifactId><version>([\d.]+)", PINS)[1],
        command=lambda directory: jvm.program(jars, driver),
        writes={"plain": PLAIN, "recipe": RECIPE, **dict(writes)},
        **fields,
    )


CLIENTS = [
    client(
        *("ZooKeeper-Java", "zookeeper", "zookeeper", "zookeeper", "ZooKeeperDriver"),
        writes={"locked": LOCKED},
        hides_unsent=("down",),
    ),
    client(
        *("Curator", "zookeeper", "curator-recipes", "curator", "CuratorDriver"),
        writes={"background": PLAIN, "locked": LOCKED},
        hides_unsent=("down",),
        requires=Setting("`new RetryNTimes(0, 0)`", write="plain", fault="reply_reset"),
    ),
    client(
        *("jnats", "nats", "jnats", "nats", "NatsDriver"),
        writes={"async": PLAIN, "create": RECIPE},
        note="The publish recipe refuses a connection without `reconnectBufferSize(0)`.",
    ),
    client(
        "fluss-client", "fluss", "fluss-client", "fluss-client", "FlussDriver", has_timeout=False
    ),
    client("kafka-clients", "kafka", "kafka_2.13", "kafka", "KafkaDriver"),
]
