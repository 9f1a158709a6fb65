"""Prints the lines that are compared with a live scenario's expected output."""

from derrno import wire


class Answer:
    """A decoded response together with its raw bytes."""

    def __init__(self, decoded, data):
        self.decoded, self.data = decoded, data

    def __getattr__(self, name):
        return getattr(self.decoded, name)


def decode(system, part, data):
    """Decodes `data` with a system's wire decoder. For Fauna, `part` is the HTTP status."""
    return Answer(getattr(wire, system)(part, data), data)


def show(what, code):
    """Prints the classification of a provoked error."""
    print(f"{what} | {code} | {code.kind} | {code.effect}", flush=True)


def lost(code, seen, proof):
    """Asserts that `code.lost` matches the observed loss, and prints the evidence."""
    assert code.lost == seen, f"{code}: lost is {code.lost}, but the observed loss is {seen}"
    print(f"lost | {code} | {code.lost} | {proof}", flush=True)


_seen = set()


def effect_seen(code, applied):
    """Asserts that `code.effect` is consistent with whether the write was applied, and prints each
    distinct result once.
    """
    reported = code.effect
    assert reported in ("maybe_applied", "applied" if applied else "not_applied"), (
        f"{code}: {reported}, but applied is {applied}"
    )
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
