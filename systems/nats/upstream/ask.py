"""Asks the upstream libraries for their codes and texts; see tests/upstream/upstream.py."""

import inspect

from upstream import asked, displayed, library_texts, main, path, raised, say, texts, tree, writer


def nats_py():
    from nats.js.errors import APIError

    tree("nats_py", "nats")
    for line in asked("jetstream"):
        number, status = line.split(" ")
        error = {"code": int(status), "err_code": int(number), "description": "d"}
        say("jetstream", number, "raises", path(type(raised(lambda: APIError.from_error(error)))))


def nats_py_texts():
    import nats.errors
    import nats.js.errors

    for module in (nats.errors, nats.js.errors):
        for name, cls in inspect.getmembers(module, inspect.isclass):
            # Classes that only pass on what a server said have no text of their own.
            if cls.__module__ != module.__name__ or "__str__" not in vars(cls):
                continue
            try:
                text = str(cls())
            except TypeError:  # it wants to be told more
                continue
            if text.startswith("nats: ") and "None" not in text:
                writer.writerow(["nats-py", name, text])


def nats_rs_texts(folder):
    for text in displayed(folder):
        writer.writerow(["nats.rs", "", text])


def library(last):
    """natsStatus_GetText reads out of bounds above the last status."""
    text, valid = texts("libnats.so", "natsStatus_GetText"), range(int(last) + 1)
    library_texts("nats", lambda number: number in valid and text(number), valid)


main(globals())
