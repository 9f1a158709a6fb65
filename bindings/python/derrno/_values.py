"""Recognizes the arguments and results with which a retry loop would report a wrong outcome.

Every decorated call asks these questions, so the answers are cached by type.
"""

import functools
import io
import sys
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Iterator
from typing import Any, TypeVar, cast

R = TypeVar("R")


def cached(function: Callable[[type], R]) -> Callable[[type], R]:
    """Caches a function of a class. mypy does not know that a class is hashable."""
    return functools.lru_cache(256)(function)


@cached
def may_be_consumed(kind: type) -> bool:
    if issubclass(kind, io.IOBase):
        return True
    if hasattr(kind, "fetchone") and not hasattr(kind, "execute"):
        return True  # the result of a query
    # A database cursor is an iterator too, but it can be used again.
    is_plain = kind.__module__ in ("builtins", "itertools", "_csv")
    return is_plain and issubclass(kind, Iterator | AsyncIterator)


def check_reusable(argument: object) -> None:
    """Raises TypeError if one attempt would use up the argument."""
    if isinstance(argument, io.IOBase) and (argument.closed or not argument.readable()):
        return
    if may_be_consumed(kind := type(argument)):
        raise TypeError(f"a retry would find this {kind.__name__} empty; pass a list or bytes")


def not_awaitable(result: R) -> R:
    if isinstance(result, Coroutine):
        result.close()
    if isinstance(result, Awaitable):
        raise TypeError("a blocking loop cannot await; decorate an `async def`, or use `async for`")
    return result


def _is_future(kind: type) -> bool:
    return (
        hasattr(kind, "add_done_callback")  # asyncio, concurrent.futures and grpcio
        or hasattr(kind, "rawlink")  # kazoo and gevent
        or kind.__name__ == "WriteResultHandle"  # pyfluss
    )


@cached
def may_be_unfinished(kind: type) -> bool:
    return issubclass(kind, Awaitable) or _is_future(kind)


def check_committed(results: list[Any]) -> None:
    """Raises the error of a failed kazoo transaction, whose `commit` returns an exception for every
    operation. Those before the one that failed are `RolledBackError`s.
    """
    if results and isinstance(results[0], Exception):
        kazoo = sys.modules.get("kazoo.exceptions")
        if kazoo and all(isinstance(each, kazoo.ZookeeperError) for each in results):
            causes = (each for each in results if not isinstance(each, kazoo.RolledBackError))
            raise next(causes, results[0])


def finished(result: R) -> R:
    """Raises TypeError if the result is the handle of a request that may still fail, and the
    request's error if the result reports one.
    """
    kind = type(result)
    if kind is list:
        check_committed(cast("list[Any]", result))
    if isinstance(result, Coroutine):
        result.close()
    elif not _is_future(kind):
        return result
    raise TypeError(f"the attempt returned a {kind.__name__}; wait for its result in the attempt")
