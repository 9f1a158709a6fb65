"""errno for distributed systems: from an exception, a text or a number to what to do, and retry.

`from_error` finds the code, `Code` says what derrno knows of it, `retry` repeats requests by it; `wire` decodes bytes.
"""

from . import wire
from ._native import Code, Server, Step, __version__, domains, load_table, rows
from ._from_error import from_error, no_response
from ._retry import ABSENT, Absent, Attempt, GaveUp, There, retry
from ._scan import scan
from ._words import Act, Advice, Effect, Family, Kind, Lost, Origin, Severity, Why

__all__ = [
    "ABSENT",
    "Absent",
    "Act",
    "Advice",
    "Attempt",
    "Code",
    "Effect",
    "Family",
    "GaveUp",
    "Kind",
    "Lost",
    "Origin",
    "Server",
    "Severity",
    "Step",
    "There",
    "Why",
    "__version__",
    "domains",
    "from_error",
    "load_table",
    "no_response",
    "retry",
    "rows",
    "scan",
    "wire",
]
