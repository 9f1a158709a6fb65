"""Reads and writes the pinned endings and totals."""

import hashlib
import pathlib

DIRECTORY = pathlib.Path(__file__).parent / "pinned"
LISTED_EVENTS = 2  # longer schedules are too many to list, so only their totals are pinned
TOTALS = "totals"
SEPARATOR = " | "
DIGEST_LENGTH = 12


def read(name):
    """Returns a file's lines as a dictionary, whose keys are their first columns."""
    lines = (DIRECTORY / f"{name}.txt").read_text().splitlines()
    return dict(line.split(SEPARATOR, 1) for line in lines)


def write(name, entries):
    lines = (f"{key}{SEPARATOR}{entries[key]}\n" for key in sorted(entries))
    (DIRECTORY / f"{name}.txt").write_text("".join(lines))


def counts(endings):
    """Counts schedules by their last answer, which for a resumed call is the one that matters."""
    answers = [ending.split(SEPARATOR)[1].split(", ")[-1] for ending in endings]
    in_doubt = sum(answer.startswith("doubt") for answer in answers)
    violations = sum("violation" in ending for ending in endings)
    return f"{len(answers)} schedules, {in_doubt} in doubt, {violations} allowed violations"


def total(endings):
    """Summarizes the endings of one scenario, by title."""
    digest = hashlib.sha256(repr(sorted(endings.items())).encode()).hexdigest()
    return counts(endings.values()) + SEPARATOR + digest[:DIGEST_LENGTH]
