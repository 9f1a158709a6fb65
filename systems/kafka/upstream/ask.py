"""Asks the upstream libraries for their codes and texts; see tests/upstream/upstream.py."""

import ctypes
import inspect

from upstream import library_texts, main, path, say, writer


def kafka_python():
    """The numbers and what is repeated; the classes with a number are compared as what the client prints."""
    import kafka.errors

    for name, cls in vars(kafka.errors).items():
        if not (isinstance(cls, type) and issubclass(cls, kafka.errors.KafkaError)):
            continue
        number = getattr(cls, "errno", None)
        if number != 0:
            say("kafka", path(cls) if number is None else number, "repeats", "yes" if cls.retriable else "no")


def confluent_kafka():
    from confluent_kafka import KafkaError

    for name, number in vars(KafkaError).items():
        if isinstance(number, int) and name.upper() == name:
            say("kafka", number, "name", name)


def kafka_texts():
    """The classes of kafka-python by their number, and the texts of the librdkafka in confluent-kafka. 0 is no error."""
    import confluent_kafka
    import kafka.errors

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
    ctypes.CDLL("librdkafka.so").rd_kafka_get_err_descs(ctypes.byref(descriptions), ctypes.byref(count))
    known = {each.code: each for each in descriptions[: count.value] if each.name}
    for code, each in known.items():
        say("kafka", code, "name", each.name.decode())
    library_texts("kafka", lambda code: code in known and (known[code].text or b"").decode(), known)


main(globals())
