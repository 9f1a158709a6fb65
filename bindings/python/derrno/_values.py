"""Recognizes the arguments and results with which a retry loop would report a wrong outcome."""

import inspect
import io
from collections.abc import AsyncIterator, Iterator
from typing import TypeVar

R = TypeVar("R")


def is_consumed_by_use(argument: object) -> bool:
    if isinstance(argument, io.IOBase):
        return not argument.closed and argument.readable()
    if hasattr(type(argument), "fetchone") and not hasattr(type(argument), "execute"):
        return True  # the result of a query
    # A database cursor is an iterator too, but it can be used again.
    is_plain = type(argument).__module__ in ("builtins", "itertools", "_csv")
    return is_plain and isinstance(argument, Iterator | AsyncIterator)


def not_awaitable(result: R) -> R:
    if inspect.iscoroutine(result):
        result.close()
    if inspect.isawaitable(result):
        raise TypeError("a blocking loop cannot await; decorate an `async def`, or use `async for`")
    return result


def finished(result: R) -> R:
    """Raises TypeError if the result is the handle of a request that may still fail."""
    kind = type(result)
    is_future = (
        hasattr(kind, "add_done_callback")  # asyncio, concurrent.futures and grpcio
        or hasattr(kind, "rawlink")  # kazoo and gevent
        or kind.__name__ == "WriteResultHandle"  # pyfluss
    )
    if inspect.iscoroutine(result):
        result.close()
    elif not is_future:
        return result
    raise TypeError(f"the attempt returned a {kind.__name__}; wait for its result in the attempt")
