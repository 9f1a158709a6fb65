"""Searches for each cause's and notice's texts and settings in the packages listed in its
`printed_by` field.

Usage: printers.py [--checkouts DIRECTORY] [FILE...]

Packages that are pinned to a commit are searched only if DIRECTORY is given. That directory must
contain a clone of each repository, named OWNER+NAME. By default, every system's causes.toml and
notices.toml are checked.
"""

import argparse
import re
import string
import sys
import tomllib
from collections import Counter, defaultdict
from pathlib import Path

from ahocorasick_rs import BytesAhoCorasick
from packages import PACKAGES, ROOT, contents

# The search ignores case, spaces and quotes, so it also finds a string that the source splits over
# several lines. For message texts, the search ignores all other punctuation too.
LOWER_CASE = bytes(range(256)).lower()
JOINERS = b"_.-"
IGNORED = bytes(set(range(256)) - set((string.ascii_letters + string.digits).encode() + JOINERS))
# A shorter literal would occur in every package by chance.
MIN_LENGTH = 4

# Placeholders, numbers, and the colon that separates a message from the message it wraps.
VARIABLE = re.compile(r"\{[^{}]*\}|\.\.\.|\b(?:0x[0-9a-f]+|\d+)\b|: ")
# `name`, `name()` or `name=value`, alone or after a command that sets it.
SETTING = re.compile(
    r"(?:(?:CONFIG [GS]ET|SET(?: GLOBAL)?|SHOW|PRAGMA|sysctl(?: -w)?) )?"
    r"(?:--?D?)?([A-Za-z][\w.-]*)(?:\(\)| ?[=:].*)?"
)
COMPOUND = re.compile(r"\w[_.-]\w|[a-z][A-Z]")
FILE_NAME = re.compile(r"\.(conf|cnf|cfg|ya?ml|json|xml|h|csv|ini|log|properties|pem|db|sh|py)$")
SYSCTL = re.compile(r"^(net|fs|vm|kernel)\.(\w+\.)*")


def normalize(kind, text):
    return text.encode().translate(LOWER_CASE, IGNORED + JOINERS if kind == "text" else IGNORED)


def literal_parts(pattern):
    parts = pattern.get("fragments", VARIABLE.split(pattern.get("pattern") or pattern["match"]))
    return [part for part in parts if len(normalize("text", part)) >= MIN_LENGTH]


def settings(entry):
    """Returns the names in backticks that look like a setting, an option or a function."""
    if "settings" in entry:
        return entry["settings"]
    prose = " ".join(entry.get(key, "") for key in ("message", "summary", "check", "fix"))
    names = [
        match[1] for span in re.findall("`([^`]+)`", prose) if (match := SETTING.fullmatch(span))
    ]
    # The manual pages write a sysctl name as a path, and Kconfig files omit the prefix.
    names = [
        SYSCTL.sub("", name).removeprefix("CONFIG_") for name in names if COMPOUND.search(name)
    ]
    return [name for name in names if not FILE_NAME.search(name)]


def is_value(pattern):
    """Returns whether a cause's pattern matches only a value in the message, such as a port or part
    of the user's SQL.
    """
    return "pattern" in pattern and pattern.get("fragments") == []


def patterns(entry):
    return entry.get("patterns") or entry.get("match", [])


def claims(entry):
    texts = [("text", part) for pattern in patterns(entry) for part in literal_parts(pattern)]
    return texts + [("setting", name) for name in settings(entry)]


def entries(path):
    file = tomllib.loads(path.read_text())
    return file.get("notice", []) + [
        cause for group in file.get("group", []) for cause in group.get("cause", [])
    ]


def printed_by(entry):
    names = entry.get("printed_by", [])
    return [names] if isinstance(names, str) else names


def search(corpus, wanted):
    """Returns the wanted (kind, text) pairs that occur in a corpus."""
    found = set()
    for kind, haystack in ("setting", corpus), ("text", corpus.translate(None, JOINERS)):
        group = [claim for claim in wanted if claim[0] == kind]
        if group:
            automaton = BytesAhoCorasick([normalize(*claim) for claim in group])
            found.update(
                group[match[0]]
                for match in automaton.find_matches_as_indexes(haystack, overlapping=True)
            )
    return found


def is_commit(package):
    return any(source.startswith("github:") for source in PACKAGES[package])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checkouts", type=Path)
    parser.add_argument("files", type=Path, nargs="*")
    arguments = parser.parse_args()
    files = arguments.files or sorted(
        [*ROOT.glob("systems/*/causes.toml"), *ROOT.glob("systems/*/notices.toml")]
    )
    checked = [
        (path, entry)
        for path in files
        for entry in entries(path)
        if patterns(entry) or settings(entry)
    ]

    wanted = defaultdict(set)
    for _, entry in checked:
        for package in printed_by(entry):
            wanted[package].update(claims(entry))
    found = {}
    for package in wanted:
        if arguments.checkouts or not is_commit(package):
            data = (
                file
                for source in PACKAGES[package]
                for file in contents(source, arguments.checkouts)
            )
            found[package] = search(
                b"\n".join(file.translate(LOWER_CASE, IGNORED) for file in data), wanted[package]
            )

    problems = (
        []
        if arguments.files
        else [f"no entry names the package {name}" for name in PACKAGES.keys() - wanted]
    )
    counts = Counter()
    for path, entry in checked:
        names = printed_by(entry)
        missing = [
            claim
            for claim in claims(entry)
            if not any(claim in found.get(name, ()) for name in names)
        ]
        texts = [pattern for pattern in patterns(entry) if not is_value(pattern)]
        errors = [
            f"{pattern['example']!r} has no literal part"
            for pattern in texts
            if not literal_parts(pattern)
        ]
        if missing and not all(name in found for name in names):
            counts["unchecked"] += 1
        else:
            errors += [
                f"the {kind} {text!r} is not in `printed_by` {names}" for kind, text in missing
            ]
            counts["traced" if claims(entry) else "values"] += not errors
        problems += [f"{path}: {error}" for error in errors]
    summary = (
        "causes and notices: {traced} traced, {unchecked} not checked without --checkouts, "
        "{values} match only values"
    )
    print(summary.format_map(counts))
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    main()
