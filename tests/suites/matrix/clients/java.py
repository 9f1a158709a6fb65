"""The Java clients, whose programs are in tests/programs/java."""

import os
import re

import jvm
from model import LOCKED, PLAIN, RECIPE, Client, Setting
from process import ROOT

PINS = (ROOT / "tests/setup/java/pom.xml").read_text()
OTHER_JARS = os.environ.get("DERRNO_JARS")  # `make release-check` runs the oldest clients


def client(name, system, artifact, jars, driver, writes, **fields):
    return Client(
        name=name,
        language="Java",
        system=system,
        version=re.search(rf">{artifact}</artifactId><version>([\d.]+)", PINS)[1],
        command=lambda directory: jvm.program(OTHER_JARS or jars, driver),
        writes={"plain": PLAIN, **writes},
        **fields,
    )


CLIENTS = [
    client(
        *("ZooKeeper-Java", "zookeeper", "zookeeper", "zookeeper", "ZooKeeperDriver"),
        writes={"create": RECIPE, "sequential": RECIPE, "locked": LOCKED},
        hides_unsent=("down",),
    ),
    client(
        *("Curator", "zookeeper", "curator-recipes", "curator", "CuratorDriver"),
        writes={"background": PLAIN, "create": RECIPE, "sequential": RECIPE, "locked": LOCKED},
        hides_unsent=("down",),
        requires=Setting("`RetryingCurator.policy`, for plain writes", "plain", "reply_reset"),
    ),
    client(
        *("jnats", "nats", "jnats", "nats", "NatsDriver"),
        writes={"recipe": RECIPE, "async": PLAIN, "create": RECIPE},
    ),
    client(
        *("fluss-client", "fluss", "fluss-client", "fluss-client", "FlussDriver"),
        writes={"recipe": RECIPE},
        requires=Setting("`client.writer.buffer.wait-timeout`"),
        has_timeout=False,
    ),
    client("kafka-clients", "kafka", "kafka_2.13", "kafka", "KafkaDriver", {"recipe": RECIPE}),
]
