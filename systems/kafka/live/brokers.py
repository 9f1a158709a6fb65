"""Runs all scenarios on one cluster. The arguments are the executables built from producer.c."""

import pathlib
import shutil
import tempfile

import coordinators
import raw
import records
from clients import java
from cluster import Kafka
from scenario import recognize, show

# Substrings of the lines that the Java client logs during the scenarios.
LOGGED = [
    "=INVALID_TOPIC_EXCEPTION}",
    "=UNKNOWN_TOPIC_OR_PARTITION}",
    "could not be established",
    "Bootstrap broker",
    "Rebootstrapping with",
    "Topic authorization failed",
    "failed authentication due to",
    "Node 1 disconnected",
    "Cancelled in-flight PRODUCE request",
    "Disconnecting from node 1 due to request timeout",
    "NetworkException: Disconnected from node",
    "attempts left). Error: REQUEST_TIMED_OUT",
    "attempts left). Error: NOT_ENOUGH_REPLICAS",
    "attempts left). Error: NOT_LEADER_OR_FOLLOWER",
    "is out of range for partition",
    "The metadata field of the offset request",
    "The coordinator is not aware of this member",
]


def java_log(path):
    """Classifies the Java client's log lines."""
    lines = path.read_text().splitlines()
    for part in LOGGED:
        codes = {recognize(line) for line in lines if part in line}
        assert len(codes) == 1, f"the lines with '{part}' in {path} are classified as {codes}"
        show(f"the Java client logs '{part}'", *codes)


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
    java_log(directory / "client.log")
    kafka.close()
    shutil.rmtree(directory)


if __name__ == "__main__":
    main()
