"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import pathlib
import re

from upstream import (
    c_enum,
    displayed,
    library_texts,
    main,
    path,
    print_fact,
    read_source,
    texts,
    tree,
    writer,
)


def dqlitepy():
    from dqlitepy.exceptions import DqliteError

    for cls in sorted(tree("dqlitepy", "dqlitepy"), key=path):
        if issubclass(cls, DqliteError):
            print_fact("dqlitepy", path(cls), "severity", cls.severity.value)
            if not cls.recoverable:  # a recoverable error is not necessarily safe to retry
                print_fact("dqlitepy", path(cls), "repeats", "no")


def rusqlite_texts(directory, bindings):
    """Prints libsqlite3-sys's message for each SQLite constant, and rusqlite's own messages."""
    source = pathlib.Path(bindings, "src/error.rs").read_text()
    for name, text in re.findall(
        r'^\s+(?:super::)?(SQLITE_\w+)\s*=>\s*(?:{\s*)?"([^"]+)"', source, re.M
    ):
        writer.writerow(["rusqlite", name, text])
    for text in displayed(directory, "src/error.rs"):
        writer.writerow(["rusqlite", "", text])


def sqlite():
    text = texts("libsqlite3.so", "sqlite3_errstr")
    # Skip the extended codes for which SQLite falls back to the primary code's message.
    library_texts(
        "sqlite", text, [n for n in range(1 << 16) if n < 256 or text(n) != text(n & 255)]
    )


def raft():
    library_texts("raft", texts("libraft.so", "raft_strerror"), range(257))


def source(directory):
    """Extracts codes from the dqlite source: public codes, internal codes that can appear in a
    FAILURE response, and raft codes.
    """
    public = read_source(directory, "include/dqlite.h")
    codes = [
        *c_enum(public, "DQLITE_OK"),
        *re.findall(r"#define (DQLITE_\w+) (10\d\d)\b", read_source(directory, "src/**/*.h")),
    ]
    codes += [
        (name, 10 | int(upper) << 8)
        for name, upper in re.findall(r"#define (\w+) +\(SQLITE_IOERR \| \((\d+) << 8", public)
    ]
    for name, number in codes:
        print_fact("dqlite", number, "name", name)
    for name, number in c_enum(read_source(directory, "src/raft.h"), "RAFT_OK"):
        print_fact("raft", number, "name", name)


main(globals())
