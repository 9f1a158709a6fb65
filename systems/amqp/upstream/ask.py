"""Asks the upstream libraries for their codes and texts; see tests/upstream/upstream.py."""

from upstream import main, texts, writer


def librabbitmq_texts():
    said = texts("librabbitmq.so.4", "amqp_error_string2")
    for number in range(-1, -0x300, -1):
        if said(number) != "(unknown error)":
            writer.writerow(["librabbitmq", number, said(number)])


main(globals())
