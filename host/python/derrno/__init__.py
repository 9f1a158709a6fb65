"""errno for distributed systems: from an exception, a text or a number to what to do, and retry.

`from_error` finds the code, `Code` says what derrno knows of it, `retry` repeats requests by it; `wire` decodes bytes.
"""

from . import wire
from ._native import Code, Throttle, __version__, domains, load_table, rows
from ._from_error import from_error, no_response
from ._retry import NOT_APPLIED, Applied, Attempt, NotApplied, RetryError, retry
from ._scan import scan
from ._words import Advice, Effect, Family, Kind, Lost, Origin, Outcome, Severity, StopReason

__all__ = [
    "NOT_APPLIED",
    "Advice",
    "Applied",
    "Attempt",
    "Code",
    "Effect",
    "Family",
    "Kind",
    "Lost",
    "NotApplied",
    "Origin",
    "Outcome",
    "RetryError",
    "Severity",
    "StopReason",
    "Throttle",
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
