"""Runs all scenarios on one cluster. The arguments are the executables built from producer.c."""

import pathlib
import shutil
import tempfile

import coordinators
import jvm
import raw
import records
from clients import java
from cluster import Kafka


def java_library(kafka):
    kafka.create({"max.message.bytes": 5000}, name="everyday")
    jvm.everyday("kafka", "KafkaDriver", kafka.direct)


def main():
    directory = pathlib.Path(tempfile.mkdtemp(prefix="derrno-kafka-"))  # kept if a scenario fails
    # A frozen follower leaves the in-sync set but is never fenced, so the leader does not change.
    kafka = Kafka(
        directory, {"replica.lag.time.max.ms": 5000, "broker.session.timeout.ms": 600_000}
    )
    java("java.lang.System").setErr(java("java.io.PrintStream")(str(directory / "client.log")))
    for scenario in (
        records.invalid_records,
        records.unsent_records,
        java_library,
        records.permissions,
        records.lost_messages,
        raw.produce_requests,
        raw.commit_requests,
        raw.handshake,
        coordinators.transactions,
        coordinators.offsets,
        coordinators.topics,
        records.refused_after_a_stored_attempt,
        records.timed_out_after_a_stored_attempt,
    ):
        scenario(kafka)
    kafka.close()
    shutil.rmtree(directory)


if __name__ == "__main__":
    main()
