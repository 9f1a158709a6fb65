"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

from upstream import main, texts, writer


def librabbitmq_texts():
    describe = texts("librabbitmq.so.4", "amqp_error_string2")
    for number in range(-1, -0x300, -1):
        if describe(number) != "(unknown error)":
            writer.writerow(["librabbitmq", number, describe(number)])


main(globals())
