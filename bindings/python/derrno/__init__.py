"""errno for distributed systems: classifies exceptions and error numbers, and retries requests
safely.

`from_error` returns the `Status` for an error, which says what happened and what to do. `retry`
retries a request as long as retrying is safe and could succeed. The `wire` module decodes errors
from received bytes.
"""

from . import wire
from ._native import Budget, Code, Status, __version__, domains, load_table, rows
from ._facts import Doubt, Facts
from ._from_error import from_error, no_response
from ._retry import (
    NOT_FOUND,
    RULED_OUT,
    Attempt,
    Cancelled,
    Found,
    InDoubt,
    Verification,
    resumed,
    retry,
)
from ._transaction import transaction
from ._words import Advice, Effect, Family, Kind, Lost, Operation, Origin, Severity, StopReason

__all__ = [
    "NOT_FOUND",
    "RULED_OUT",
    "Advice",
    "Attempt",
    "Budget",
    "Cancelled",
    "Code",
    "Doubt",
    "Effect",
    "Facts",
    "Family",
    "Found",
    "InDoubt",
    "Kind",
    "Lost",
    "Operation",
    "Origin",
    "Severity",
    "Status",
    "StopReason",
    "Verification",
    "__version__",
    "domains",
    "from_error",
    "load_table",
    "no_response",
    "resumed",
    "retry",
    "rows",
    "transaction",
    "wire",
]
