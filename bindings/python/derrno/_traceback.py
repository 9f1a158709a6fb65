"""Finds what the traceback of a failed call reveals.

Only the names of library functions are read, so a verdict does not depend on how the caller's line
is written.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from types import FrameType
from typing import Any

from ._foreign import LATER_STEP, MARKS, NATS_STORES, POOL_TRACEBACKS, RAISED_BY_CLIENT, STORE_PURGE
from ._values import cached

_MATRIX_CLIENTS = "fauna", "kazoo", "nats", "psycopg"


class Trace:
    """An exception, with all that its traceback shows. The traceback is read once, here.

    `marks` are those of the library functions that the exception passed through. `causes` are the
    members of a group, or else the explicit cause. `replaced` is the same, except that without a
    cause, it has the exception that the failed call was handling, even after `from None`.
    """

    __slots__ = "error", "marks", "is_group", "is_pool_copy", "causes", "replaced"

    def __init__(self, error: BaseException) -> None:
        self.error, self.is_group, cause = error, _is_group(type(error)), error.__cause__
        # A process pool's copy has lost its traceback and its causes.
        self.is_pool_copy = type(cause).__name__ in POOL_TRACEBACKS
        self.causes = self.replaced = causes_of(error)
        self.marks, module = 0, ""
        context, entry = error.__context__, error.__traceback__
        caught = getattr(context, "__traceback__", None)
        while entry is not None:
            frame = entry.tb_frame
            caller, module = module, _module(frame)
            mark = MARKS.get((module, frame.f_code.co_name), 0)
            self.marks |= LATER_STEP if mark == STORE_PURGE and caller in NATS_STORES else mark
            # One that an outer caller was already handling has nothing to do with the call.
            if caught and caught.tb_frame is frame and context is not None and not self.causes:
                self.replaced = [context]
            entry = entry.tb_next
        if _package(module) in _MATRIX_CLIENTS:
            self.marks |= RAISED_BY_CLIENT


def causes_of(error: Any) -> list[BaseException]:
    if _is_group(type(error)):
        return list(error.exceptions)
    return [] if error.__cause__ is None else [error.__cause__]


def contexts(error: BaseException, outer: BaseException | None) -> list[BaseException]:
    """Returns the exception and those that led to it, back to but excluding `outer`."""
    chain, seen = [error], {id(outer), id(error)}  # The `==` of nats-py's exceptions can raise.
    while (context := chain[-1].__context__) is not None and id(context) not in seen:
        chain.append(context)
        seen.add(id(context))
    return chain


def hidden_by_cleanup(chain: list[BaseException]) -> Iterator[Exception]:
    """Yields those of the `contexts` that the application was handling when the next was raised, as
    when a rollback fails after a commit.

    Exceptions that a client or the standard library caught are left out, because the error that it
    raised already describes them.
    """
    for later, earlier in zip(chain, chain[1:]):
        libraries = {_package(type(each).__module__) for each in (later, earlier)}
        caught = earlier.__traceback__
        catcher = _package(_module(caught.tb_frame)) if caught else ""
        is_library = catcher in libraries or catcher in sys.stdlib_module_names
        if isinstance(earlier, Exception) and not (later.__suppress_context__ or is_library):
            yield earlier


@cached
def _is_group(kind: type) -> bool:
    """Python 3.10 has exception groups only as a backport."""
    return any(base.__name__ == "BaseExceptionGroup" for base in kind.__mro__)


def _module(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__"))


def _package(module: str) -> str:
    return module.partition(".")[0]
