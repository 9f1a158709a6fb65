"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import ctypes
import inspect

import jvm
from upstream import library_texts, main, path, print_fact, writer


def kafka_python():
    """Prints which errors are retriable. kafka_texts() compares the names of the classes that have
    an error number.
    """
    import kafka.errors

    for name, cls in vars(kafka.errors).items():
        if not (isinstance(cls, type) and issubclass(cls, kafka.errors.KafkaError)):
            continue
        number = getattr(cls, "errno", None)
        if number != 0:
            print_fact(
                "kafka",
                path(cls) if number is None else number,
                "repeats",
                "yes" if cls.retriable else "no",
            )


def confluent_kafka():
    from confluent_kafka import KafkaError

    for name, number in vars(KafkaError).items():
        if isinstance(number, int) and name.upper() == name:
            print_fact("kafka", number, "name", name)


def java_errors():
    """Returns the constants of the Java client's `Errors` enum."""
    jvm.load("kafka")
    from org.apache.kafka.common.protocol import Errors

    return Errors.values()


def java_client():
    errors = java_errors()
    from org.apache.kafka.common.errors import RetriableException

    for error in errors:
        print_fact("kafka", error.code(), "name", error.name())
        if error.code():
            print_fact(
                "kafka",
                error.code(),
                "repeats",
                "yes" if isinstance(error.exception(), RetriableException) else "no",
            )


def java_version():
    print(next(jvm.jars("kafka").glob("kafka-clients-*.jar")).stem.rpartition("-")[2])


def kafka_texts():
    """Prints the class names and error messages of the Java and Python clients, except for code 0
    (success).
    """
    import confluent_kafka
    import kafka.errors

    for error in java_errors():
        if error.code():
            writer.writerow(["Kafka", error.code(), error.message()])
            writer.writerow(
                ["Kafka class", error.code(), error.exception().getClass().getSimpleName()]
            )
    for name, cls in vars(kafka.errors).items():
        if inspect.isclass(cls) and getattr(cls, "errno", None):
            writer.writerow(["kafka-python", cls.errno, name])
    for name, number in vars(confluent_kafka.KafkaError).items():
        if name.upper() == name and isinstance(number, int) and number:
            writer.writerow(["librdkafka", number, confluent_kafka.KafkaError(number).str()])


def librdkafka():
    class Description(ctypes.Structure):
        _fields_ = [("code", ctypes.c_int), ("name", ctypes.c_char_p), ("text", ctypes.c_char_p)]

    descriptions, count = ctypes.POINTER(Description)(), ctypes.c_size_t()
    ctypes.CDLL("librdkafka.so").rd_kafka_get_err_descs(
        ctypes.byref(descriptions), ctypes.byref(count)
    )
    known = {each.code: each for each in descriptions[: count.value] if each.name}
    for code, each in known.items():
        print_fact("kafka", code, "name", each.name.decode())
    library_texts("kafka", lambda code: code in known and (known[code].text or b"").decode(), known)


main(globals())
