"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import csv
import functools
import inspect
import json
import pathlib
import re
import socket
import tempfile

import jvm
import process
from upstream import (
    displayed,
    go_errors,
    input_codes,
    library_texts,
    main,
    path,
    print_fact,
    raised,
    read_source,
    texts,
    tree,
    writer,
)

STRING = r'"((?:[^"\\\n]|\\.)*)"'  # a Go string literal


def source(directory):
    """Extracts the JetStream errors, status headers and -ERR lines from the nats-server source."""
    for error in json.loads(read_source(directory, "server/errors.json")):
        number = str(error["error_code"])
        print_fact("jetstream", number, "name", error["constant"])
        if number in rows("jetstream", "native"):
            print_fact("jetstream", number, "status", error["code"])
            # A placeholder description does not identify the error, so the corresponding row has no
            # text.
            print_fact("jetstream", number, "sends", re.sub(r"^{\w+}$", "", error["description"]))
    code = read_source(directory, "server/*.go")

    def template(text):
        return re.sub("%[sdv]", "{}", text.replace("%q", '"{}"').replace('\\"', '"'))

    statuses = re.findall(r'"NATS/1\.0 (\d+) ([^"\\]+)\\r', code) + re.findall(
        rf"sendErr\((\d+), (?:fmt\.Sprintf\()?{STRING}", code
    )
    for number, text in statuses:
        print_fact("nats_status", "", "template", f"{number} {template(text)}")
    variables = dict(re.findall(rf"(Err\w+) = errors\.New\({STRING}", code))
    send = r"\.sendErr(?:And\w+)?\("
    sent = re.findall(rf'{send}(?:fmt\.Sprintf\()?(?!"%s ){STRING}', code)
    sent += re.findall(rf"errTxt :?= fmt\.Sprintf\({STRING}.*\n(?:.*\n){{0,4}}.*{send}errTxt", code)
    sent += [variables[name] for name in re.findall(rf"{send}(Err\w+)\.Error", code)]
    # Other messages are passed to sendErr in variables, so this only checks that they occur in the
    # source.
    present = [
        name
        for name in rows("nats_err", "name")
        if all(part.strip() in code for part in re.split('"?{.*?}"?', name))
    ]
    for text in [*map(template, sent), *present]:
        print_fact("nats_err", "", "template", text)


@functools.cache
def rows(domain, column):
    with open(pathlib.Path(__file__).parents[1] / "codes.csv") as file:
        return {row[column] for row in csv.DictReader(file) if row["domain"] == domain}


def nats_go_texts():
    for _, text in go_errors(
        ["github.com/nats-io/nats.go", "github.com/nats-io/nats.go/jetstream"]
    ):
        # Skip API errors, which are identified by the numeric codes that precede the description.
        if "err_code=" not in text:
            writer.writerow(["nats.go", "", text])


def nats_java_texts():
    """Prints the client's constant messages, and the messages of errors that are provoked on a real
    server.
    """
    jvm.load("nats")
    from java.time import Duration
    from jpype import JClass  # `import io.nats` would find Python's `io`

    names = (
        "Nats",
        "Options",
        "JetStreamOptions",
        "support.NatsJetStreamClientError",
        "support.Status",
    )
    Nats, Options, JetStreamOptions, NatsJetStreamClientError, Status = (
        JClass(f"io.nats.client.{name}") for name in names
    )

    for field in NatsJetStreamClientError.class_.getFields():
        if field.getType() == NatsJetStreamClientError.class_:
            writer.writerow(["nats.java", "", field.get(None).message()])
    for text in Status.NO_RESPONDERS_TEXT, Status.TIMEOUT_OR_NO_MESSAGES.getMessage():
        writer.writerow(["nats.java", "", text])

    def provoke(call, variable=None):
        text = raised(call).getMessage()
        writer.writerow(
            ["nats.java", "", f"{text.partition(': ')[0]}: {{{variable}}}" if variable else text]
        )

    def connect(login="me:secret"):
        return Nats.connect(
            Options.builder()
            .server(f"nats://{login}@127.0.0.1:{port}")
            .connectionTimeout(patience)
            .build()
        )

    port, patience = process.free_port(), Duration.ofSeconds(process.TIMEOUT)
    provoke(connect, "servers")
    command = [
        process.go_program("nats-server"),
        "-a",
        "127.0.0.1",
        "-p",
        str(port),
        "--user",
        "me",
        "--pass",
        "secret",
    ]
    with tempfile.NamedTemporaryFile() as log:
        server = process.Server(
            command, log.name, lambda: socket.create_connection(("127.0.0.1", port))
        )
        server.up()
        provoke(lambda: connect("me:wrong"), "text")
        connection = connect()
        connection.subscribe("silent")
        stream = connection.jetStream(
            JetStreamOptions.builder().requestTimeout(Duration.ofMillis(10)).build()
        )
        provoke(lambda: stream.publish("silent", b""))
        connection.publish("silent", b"")
        connection.drain(
            patience
        )  # the drain cannot finish, because the subscription has unread messages
        provoke(lambda: connection.subscribe("other"))
        closed = connect()
        closed.close()
        provoke(lambda: closed.publish("other", b""))
        server.end()


def nats_py():
    from nats.js.errors import APIError

    tree("nats_client", "nats")
    for line in input_codes("jetstream"):
        number, status = line.split(" ")
        error = {"code": int(status), "err_code": int(number), "description": "d"}
        print_fact(
            "jetstream", number, "raises", path(type(raised(lambda: APIError.from_error(error))))
        )


def nats_client_texts():
    import nats.errors
    import nats.js.errors

    for module in (nats.errors, nats.js.errors):
        for name, cls in inspect.getmembers(module, inspect.isclass):
            # Classes that only forward the server's message have no text of their own.
            if cls.__module__ != module.__name__ or "__str__" not in vars(cls):
                continue
            try:
                text = str(cls())
            except TypeError:  # the constructor requires arguments
                continue
            if text.startswith("nats: ") and "None" not in text:
                writer.writerow(["nats-py", name, text])


def nats_rs_texts(directory):
    for text in displayed(directory):
        writer.writerow(["nats.rs", "", text])


def library(last):
    """Prints libnats's messages up to the status `last`. For higher values, natsStatus_GetText
    reads out of bounds.
    """
    text, valid = texts("libnats.so", "natsStatus_GetText"), range(int(last) + 1)
    library_texts("nats", lambda number: number in valid and text(number), valid)


main(globals())
