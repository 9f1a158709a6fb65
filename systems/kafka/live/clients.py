"""A common interface to the Kafka clients, which classifies their errors as an application would.

A producer's `send` queues a record. It returns a function that waits for the result, which is a
`Failure` or None.
"""

import collections
import functools
import queue
import socket
import subprocess
import threading

import confluent_kafka
import derrno
import jvm
import scenario
from cluster import LOGGING, PLAIN_LOGIN
from process import TIMEOUT, child

NO_RETRIES = {"retries": 0, "enable.idempotence": False}

Failure = collections.namedtuple("Failure", "code text")

_load, _loading = functools.cache(lambda: jvm.load("kafka", LOGGING)), threading.Lock()

# Exceptions that the Java client raises by itself, and which are therefore not in Kafka's table.
CLIENT_EXCEPTIONS = {
    "IllegalStateException": -172,
    "NoOffsetForPartitionException": -140,
    "RecordDeserializationException": -159,
    "CommitFailedException": 25,
    "consumer.OffsetOutOfRangeException": 1,
}


def sent_once(code):
    return code.with_facts(derrno.Facts.SENT_ONCE)


def as_texts(settings):
    return {
        name: str(value).lower() if isinstance(value, bool) else str(value)
        for name, value in settings.items()
    }


@functools.cache
def java(name):
    """Returns a Java class. A name that starts with a dot is relative to `org.apache.kafka`."""
    import jpype

    with _loading:
        _load()
    return jpype.JClass(f"org.apache.kafka{name}" if name.startswith(".") else name)


def properties(settings):
    """Converts settings for the Java client, which expects credentials in a different format than
    librdkafka does.
    """
    settings = as_texts(settings)
    if user := settings.pop("sasl.username", None):
        settings["sasl.jaas.config"] = (
            f'{PLAIN_LOGIN} username="{user}" password="{settings.pop("sasl.password")}";'
        )
    return java("java.util.HashMap")(settings)


def java_failure(call, once=False):
    """Runs a Java call and classifies its exception, using the messages of the whole cause chain.

    Returns None on success.
    """
    try:
        call()
    except java("java.lang.Exception") as error:
        lines = []
        while error is not None:
            lines.append(error.toString())
            error = error.getCause()
        text = "\nCaused by: ".join(lines)
        named = (code for name, code in CLIENT_EXCEPTIONS.items() if name in lines[0])
        native = next(named, None)
        code = scenario.recognize(text) if native is None else derrno.Status("kafka", native)
        return Failure(sent_once(code) if once else code, text)
    return None


def confluent_status(error):
    return derrno.from_error("kafka", error.code())


def confluent_failure(call):
    """Runs a confluent-kafka call and classifies its exception. Returns None on success."""
    try:
        call()
    except confluent_kafka.KafkaException as error:
        return Failure(confluent_status(error.args[0]), str(error))
    return None


def message(name, /, **fields):
    """Builds one of the Java client's generated protocol messages.

    Keyword arguments map to setters, such as `group_id` to `setGroupId`.
    """
    data = java(f".common.message.{name}")()
    for field, value in fields.items():
        name = field.title().replace("_", "")
        if isinstance(value, list):  # some lists have their own collection type
            setter = next(
                method
                for method in data.getClass().getMethods()
                if method.getName() == f"set{name}"
            )
            kind = setter.getParameterTypes()[0]
            items, value = (
                value,
                java("java.util.ArrayList" if kind.isInterface() else kind.getName())(),
            )
            for item in items:
                value.add(item)
        getattr(data, f"set{name}")(value)
    return data


def call(node, version, data):
    """Sends one request on a new connection, and returns the response."""
    header = java(".common.requests.RequestHeader")(
        java(".common.protocol.ApiKeys").forId(data.apiKey()), version, "raw", 1
    )
    request = java(".common.requests.RequestUtils").serialize(
        header.data(), header.headerVersion(), data, version
    )
    request = bytes(java(".common.utils.Utils").toArray(request))
    with (
        socket.create_connection(("127.0.0.1", node.port), TIMEOUT) as connection,
        connection.makefile("rb") as responses,
    ):
        connection.sendall(len(request).to_bytes(4) + request)
        response = responses.read(int.from_bytes(responses.read(4)))
    return java(".common.requests.AbstractResponse").parseResponse(
        java("java.nio.ByteBuffer").wrap(response), header
    )


def error_of(response):
    return max(int(error.code()) for error in response.errorCounts().keySet())


def prefer(kafka, topic, replicas):
    """Reorders the replicas of a topic, so that the first replica becomes the preferred leader."""
    replicas = list(map(java("java.lang.Integer"), replicas))
    data = message(
        "AlterPartitionReassignmentsRequestData$ReassignablePartition", replicas=replicas
    )
    data = message(
        "AlterPartitionReassignmentsRequestData$ReassignableTopic", name=topic, partitions=[data]
    )
    assert (
        error_of(
            call(
                kafka.controller,
                0,
                message("AlterPartitionReassignmentsRequestData", topics=[data]),
            )
        )
        == 0
    )


def elect_preferred_leaders(kafka):
    """Sends the election request directly to the controller, because an admin client might pick a
    frozen broker.
    """
    call(kafka.controller, 2, message("ElectLeadersRequestData", topic_partitions=None))


class Java:
    """The Java client's producer."""

    def __init__(self, settings):
        self.once = settings.get("retries") == 0
        self.name = "Java, single attempt" if self.once else "Java"
        serializer = java(".common.serialization.StringSerializer")
        self.producer = java(".clients.producer.KafkaProducer")(
            properties({"linger.ms": 0, **settings}), serializer(), serializer()
        )

    def send(self, topic, value, partition=0, timestamp=0):
        timestamp = java("java.lang.Long")(timestamp) if timestamp else None
        record = java(".clients.producer.ProducerRecord")(
            topic, java("java.lang.Integer")(partition), timestamp, None, value
        )
        futures = []
        failure = java_failure(lambda: futures.append(self.producer.send(record)), self.once)
        return lambda: failure or java_failure(futures[0].get, self.once)

    def close(self):
        self.producer.close(java("java.time.Duration").ZERO)


class Confluent:
    """confluent-kafka's producer, which bundles a recent librdkafka."""

    name = "confluent-kafka"

    def __init__(self, settings):
        self.producer = confluent_kafka.Producer({"linger.ms": 0, **settings})

    def send(self, topic, value, partition=0, timestamp=0):
        report = queue.SimpleQueue()
        options = dict(
            partition=partition, timestamp=timestamp, on_delivery=lambda error, _: report.put(error)
        )
        failure = confluent_failure(lambda: self.producer.produce(topic, value, **options))

        def wait():
            while report.empty():
                self.producer.poll(0.05)
            error = report.get()
            return error and Failure(confluent_status(error), str(error))

        return (
            (lambda: failure._replace(code=failure.code.with_facts(derrno.Facts.NOT_SENT)))
            if failure
            else wait
        )

    def close(self):
        self.producer.purge()
        confluent_failure(self.producer.close)  # close() re-raises any earlier fatal error


class C:
    """Runs producer.c, which uses the system's librdkafka and sends one record at a time."""

    name = "librdkafka"

    def __init__(self, program, settings):
        arguments = [
            word for pair in as_texts({"linger.ms": 0, **settings}).items() for word in pair
        ]
        self.process = child(
            [program, *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )

    def send(self, topic, value, partition=0, timestamp=0):
        print(topic, partition, timestamp, value, file=self.process.stdin, flush=True)

        def wait():
            line = self.process.stdout.readline()
            code = derrno.Status.parse(line.split()[0])
            return Failure(code, line) if code.native else None

        return wait

    def close(self):
        self.process.kill()
        self.process.communicate()
