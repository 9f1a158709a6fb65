"""Prints the lines that are compared with a live scenario's expected output."""

import functools
import json
import os
import pathlib
import subprocess

from derrno import Facts, Status, from_error, wire

_TARGET = pathlib.Path(__file__).parents[3] / os.environ.get("CARGO_TARGET_DIR", "target")
_TOOL = os.environ.get("DERRNO_TOOL", _TARGET / "debug/derrno")


class Answer:
    """A decoded response together with its raw bytes. As throughout the scenarios, `status` says
    how the exchange ended, and `code` is the error.
    """

    def __init__(self, decoded, data):
        self.decoded, self.data = decoded, data
        self.status, self.code = decoded.result, decoded.status

    def __getattr__(self, name):
        return getattr(self.decoded, name)


def decode(system, *arguments):
    """Calls a system's wire decoder. The last argument is the data."""
    return Answer(getattr(wire, system)(*arguments), arguments[-1])


@functools.cache
def recognize(text):
    """Returns the code that `derrno explain` finds in a log line or a client's message, or an
    unknown code if it can only guess.
    """
    data = text.encode() if isinstance(text, str) else text
    tool = subprocess.run([_TOOL, "explain", "--json", "-"], input=data, capture_output=True)
    best = json.loads(tool.stdout)["found"][0] if tool.stdout else {"code": None}
    if best["code"] is None or best.get("confidence") == "possible":
        return Status(0, 0, note=f"derrno explain does not recognize {text!r}")
    code = Status.parse(best["code"])
    for name in (best["facts"] or "").split():
        code = code.with_facts(Facts[name.upper()])
    return code


def show(what, code):
    """Prints the classification of a provoked error."""
    print(f"{what} | {code} | {code.kind} | {code.effect}", flush=True)


def show_error(what, error):
    """Prints an exception's class and classification."""
    show(f"{what}: {type(error).__module__}.{type(error).__name__}", from_error(error))


def raised(what, call, *arguments, **options):
    """Makes a call that must fail, and prints its exception."""
    try:
        call(*arguments, **options)
    except Exception as error:
        return show_error(what, error)
    raise AssertionError(f"{what}: no exception")


def lost(code, seen, proof):
    """Asserts that `code.lost` matches the observed loss, and prints the evidence."""
    assert code.lost == seen, f"{code}: lost is {code.lost}, but the observed loss is {seen}"
    print(f"lost | {code} | {code.lost} | {proof}", flush=True)


_seen = set()


def check_effect(code, applied):
    """Asserts that `code.effect` is consistent with whether the write was applied."""
    assert code.effect in ("maybe_applied", "applied" if applied else "not_applied"), (
        f"{code}: {code.effect}, but applied is {applied}"
    )


def effect_seen(code, applied):
    """Like `check_effect`, but also prints each distinct result once."""
    check_effect(code, applied)
    reported = code.effect
    seen = (
        "seen applied"
        if applied
        else "never seen applied"
        if reported == "not_applied"
        else "seen not applied"
    )
    line = f"effect | {code} | {reported} | {seen}"
    if line not in _seen:
        _seen.add(line)
        print(line, flush=True)
