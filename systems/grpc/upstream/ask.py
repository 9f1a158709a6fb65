"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import pathlib
import re

from upstream import block, main, print_fact, writer


def grpcio():
    import grpc

    for status in grpc.StatusCode:
        print_fact("grpc", status.value[0], "name", status.name)


def tonic_texts(directory):
    source = pathlib.Path(directory, "src/status.rs").read_text()
    numbers = dict(re.findall(r"^    (\w+) = (\d+),$", source, re.M))
    body = block(source, re.search(r"fn description[^{]*{", source).end())
    for name, text in re.findall(r'Code::(\w+) =>\s*(?:{\s*)?"([^"]+)"', body):
        writer.writerow(["tonic", numbers[name], text])


main(globals())
