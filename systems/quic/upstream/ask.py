"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import pathlib
import re

from upstream import main, writer


def quinn_texts(directory):
    source = pathlib.Path(directory, "src/transport_error.rs").read_text()
    for number, text in re.findall(r'^    [A-Z_]+\(0x([0-9A-F]+)\) "([^"]+)";$', source, re.M):
        writer.writerow(["quinn", int(number, 16), text])
    handshake = re.search(r'"(the cryptographic handshake failed: error ){}"', source)
    writer.writerow(["quinn", 0x100, handshake[1] + "{alert}"])


main(globals())
