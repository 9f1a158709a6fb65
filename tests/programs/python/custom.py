"""Tests lookup of custom codes by number and name, and the rejection of invalid tables."""

import pathlib
import sys

import derrno

path = pathlib.Path(sys.argv[1])
assert derrno.from_error(0x81, 2).unlisted and "pump" not in derrno.domains()
assert derrno.load_table(path) == ["pump"] == derrno.load_table(str(path))
assert "pump" in derrno.domains()
code = derrno.from_error("pump", 2)
assert (code.name, code.kind, code.effect, code.unlisted) == (
    "NO_ANSWER",
    "timeout",
    "maybe_applied",
    False,
)
assert derrno.from_error("pump", "NO_ANSWER") == code == derrno.from_error("pump:NO_ANSWER")
assert derrno.Status(0x81, 2) == code and derrno.Status.parse(str(code)) == code
assert [row.native for row in derrno.rows("pump")] == [1, 2]
assert derrno.from_error("pump", 8).unlisted
assert not derrno.from_error("pump", 8).may_retry("idempotent")

text = path.read_text()
for wrong, reported in [
    (
        text.replace("pump,0x81", "pomp,0x81"),
        ":2: cannot load `pomp` (0x81): the number or the name is taken by the domain `pump`",
    ),
    (text.replace("timeout", "tiemout"), ":3: unknown kind `tiemout`"),
]:
    other = path.with_name("other.csv")
    other.write_text(wrong)
    try:
        derrno.load_table(other)
    except ValueError as error:
        assert f"other.csv{reported}" in str(error), error
    else:
        raise AssertionError(reported)
try:
    derrno.load_table("none.csv")
except ValueError as error:
    assert str(error).startswith("none.csv: "), error
print(f"{code} is known")
