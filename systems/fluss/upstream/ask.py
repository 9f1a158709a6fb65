"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import pathlib
import re
import tomllib
import zipfile

import jvm
from process import ROOT
from upstream import input_codes, main, print_fact, read_source


def pyfluss():
    from fluss import ErrorCode, FlussError

    for name, number in vars(ErrorCode).items():
        if name.isupper() and isinstance(number, int):
            print_fact("fluss", number, "name", name)
    for number in input_codes("fluss"):
        print_fact(
            "fluss", number, "repeats", "yes" if FlussError("m", int(number)).is_retriable else "no"
        )


def source(directory):
    errors = read_source(
        directory, "fluss-rpc/src/main/java/org/apache/fluss/rpc/protocol/Errors.java"
    )
    for name, number in re.findall(r"^    ([A-Z_0-9]+)\(\s*(-?\d+),", errors, re.M):
        print_fact("fluss", number, "name", name)


def check_patterns():
    """Checks that the literal parts of each message in patterns.toml occur in a class file of the
    client or the server, or in pyfluss.
    """
    from fluss import _fluss

    code = pathlib.Path(_fluss.__file__).read_bytes()
    for name in "fluss-client", "fluss-server":
        with zipfile.ZipFile(next(jvm.jars(name).glob(f"{name}-*.jar"))) as jar:
            code += b"".join(
                jar.read(file)
                for file in jar.namelist()
                if re.match(r"org/apache/fluss/(?!shaded/).*\.class$", file)
            )
    messages = tomllib.loads((ROOT / "systems/fluss/patterns.toml").read_text())["fluss"]["message"]
    patterns = {pattern["match"] for message in messages for pattern in message["patterns"]}
    absent = {
        pattern
        for pattern in patterns
        if any(part.strip().encode() not in code for part in re.split(r"\{\w*\}|'fluss'", pattern))
    }
    assert not absent, absent


main(globals())
