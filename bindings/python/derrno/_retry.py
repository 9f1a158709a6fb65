"""The retry loop, as a decorator and as an iterator, for blocking code and for asyncio."""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import enum
import functools
import inspect
import logging
import math
import os
import sys
import threading
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from typing import Any, Final, Generic, ParamSpec, TypeAlias, TypeVar, cast

from ._facts import NO_FACTS, Doubt, Facts, checked
from ._from_error import LoopInDoubt, from_error, keep_doubt, known_doubt, wraps_doubt
from ._native import Budget, Status, Options, Request, doubt_message
from ._native import now as _now
from ._traceback import contexts, hidden_by_cleanup
from ._transaction import commits
from ._values import finished, is_consumed_by_use, not_awaitable
from ._words import Lost, Operation, StopReason

P = ParamSpec("P")
R = TypeVar("R")
T_co = TypeVar("T_co", covariant=True)

_log = logging.getLogger("derrno")
_CANCEL_CHECK_MS = 100  # how often a sleeping loop checks `cancel_on`
_CLOCK_MASK = 0xFFFFFFFF
_resumed = contextvars.ContextVar("derrno.resumed", default=False)


class Found(Generic[T_co]):
    """Returned by `verify` if this request's write is there. The call then returns `result`."""

    def __init__(self, result: T_co = cast(Any, None)) -> None:
        self.result = result


class _Absent(enum.Enum):
    NOT_FOUND = "not_found"
    RULED_OUT = "ruled_out"


NOT_FOUND: Final = _Absent.NOT_FOUND
RULED_OUT: Final = _Absent.RULED_OUT
Verification: TypeAlias = Found[Any] | _Absent


class InDoubt(LoopInDoubt):
    """Raised if a request may have been applied, or may still be.

    `__cause__` is the last exception, and `status` is that of the last attempt. `reason` says why
    the loop stopped, and `doubt` says why one of the `attempts` may have been applied.
    """

    def __init__(
        self, message: str, reason: StopReason, attempts: int, status: Status, doubt: Doubt
    ) -> None:
        super().__init__(message, reason, attempts, status, doubt)
        self.reason, self.attempts, self.status, self.doubt = reason, attempts, status, doubt

    def __str__(self) -> str:
        return str(self.args[0])


class Cancelled(Exception):
    """Raised if `cancel_on` was set before the first attempt. Nothing was sent."""


@contextlib.contextmanager
def resumed() -> Iterator[None]:
    """Adds `Facts.RESENT` to every retry loop that starts in this block.

    Use it to repeat a "unique" or "idempotent" call that ended in doubt, with the same key. The
    call is then not reported as failed just because it cannot connect. It does not make any other
    write safe to repeat. Like any context variable, it does not reach other threads.
    """
    token = _resumed.set(True)
    try:
        yield
    finally:
        _resumed.reset(token)


class Attempt:
    """One attempt. Put the request in a `with attempt:` block, which catches its exception.

    `number` starts at 1. After a failure, `status` is that of the error. If `verify` ends the
    loop with `Found(result)`, the last attempt has that `result`.
    """

    status: Status | None = None
    result: Any = None
    _error: Exception | None = None
    _entered = False
    _outer: BaseException | None = None  # what the caller was handling before the attempt

    def __init__(self, run: _Run) -> None:
        self._run = run
        self._commits: list[object] = []
        self.number: int = run.request.attempts

    @property
    def remaining(self) -> float | None:
        """The number of seconds until the deadline, or None if there is no deadline."""
        return self._run.request.remaining(self._run.now())

    @property
    def lost(self) -> Lost:
        """What the last failure invalidated, such as "link" or "session", or else "nothing"."""
        return self._run.request.lost

    @property
    def lost_leader(self) -> bool:
        """Whether to look up the leader, because the server is not the leader or is silent."""
        return self._run.request.lost_leader

    def __enter__(self) -> Attempt:
        if self._entered:
            raise RuntimeError("an attempt can be used only once; take the next one from the loop")
        self._entered, self._outer = True, sys.exc_info()[1]
        self._token = commits.set((*commits.get(), self._commits))
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> bool:
        with contextlib.suppress(ValueError):  # a generator can end the block in another context
            commits.reset(self._token)
        if error is None:
            self._run.request.report_success()
        elif isinstance(error, Exception):  # not a cancelled task or KeyboardInterrupt
            self._error = error
        return self._error is not None


class retry:
    """Retries a request as long as retrying is safe and could succeed.

    ```
    @derrno.retry(30, "read")
    def read(path): return client.get(path)

    for attempt in derrno.retry(30, "unique", verify=read_back):
        with attempt:
            client.create(path, data)
    ```

    A request that may have been applied raises `InDoubt`. Any other `Exception` means that it was
    not applied. `KeyboardInterrupt` and task cancellation propagate at once, and leave a write in
    doubt. With asyncio, decorate an `async def` or use `async for`; `verify`, `reconnect`,
    `on_retry` and `sleep` may then be coroutine functions.

    No retry starts after `timeout` seconds. Zero allows one attempt, and None means no deadline.
    The timeout does not interrupt an attempt, so give each attempt a timeout of its own.

    `operation` says what a second copy of the request would do:

    - "read": it changes nothing, so the request is never in doubt.
    - "write": it would be applied again, so the request is resent only if it was not applied.
    - "idempotent": it is harmless, even if it arrives after later writes.
    - "unique": the server rejects or drops it, because of a key chosen before the first attempt.
    - "several_steps": it would repeat earlier steps. Any failure leaves the request in doubt.

    The other options are listed below. Contradictory options raise ValueError.

    - `transaction`, `rereads`: each attempt runs a whole transaction, or reads the current version
      before it writes. Either one makes the loop retry conflicts too. A transaction whose error has
      `Facts.BEFORE_COMMIT`, which `derrno.transaction` adds, was not applied.
    - `new_session`: the request may continue in a new session. Do not set this if the request
      relies on a lock, an ephemeral node or a transaction that the old session held.
    - `verify`: checks a request that is in doubt, at least once even after the deadline, and a
      "unique" one whose key was rejected. It receives the arguments of the decorated call. It
      returns `Found(result)` if this request's write is there, `RULED_OUT` if it can never be
      applied, and otherwise `NOT_FOUND`, or raises the client's "not found" error. After a
      retryable exception, it is called again until the deadline. Anything else leaves the doubt.
    - `not_applied`: your own exception classes, which the body raises only if the attempt changed
      nothing. They are not retried. Any other unknown exception leaves a write in doubt.
    - `facts`: what you know about every attempt, such as `Facts.UNREPLICATED`.
    - `reconnect`: called with the `Attempt` before an attempt or a verification, if `lost` or
      `lost_leader` is set. An exception from it counts as a failure that sent nothing.
    - `dedup_window`: how many seconds the server remembers a unique key: `math.inf` for a primary
      key or a path. The timeout must not exceed half of it, or 60 if it is not set.
    - `budget`: a `Budget` for all requests to one server. There is none by default.
    - `min_pause`, `max_pause`: the shortest and longest pause before a retry, in seconds.
    - `retry_after`: maps an exception to the delay that the server asked for, in seconds: 0 for
      none, or `math.inf` for no retry. It overrides `max_pause`.
    - `on_retry`: called with the `Attempt` after each failure that does not end the request. The
      "derrno" logger reports the same events at level INFO.
    - `cancel_on`: an event that stops the loop. It is checked before each step and every 0.1 s.
    - `classify_with`: maps an exception to its status, or to None to leave it to `from_error`.
      `Facts.READ` is ignored, because the body may have written before the call that failed.
    - `sleep`: replaces `time.sleep` or `asyncio.sleep`. The delay counts as elapsed when it
      returns, so a test can pass `lambda seconds: None`.

    Neither `not_applied` nor `classify_with` clears the doubt of a recognized exception, even one
    that was caught and replaced. Only facts do.

    An exception from `retry_after`, `on_retry`, `classify_with` or `sleep` cancels the request.
    """

    def __init__(
        self,
        timeout: float | None = 30,
        operation: Operation = "write",
        *,
        transaction: bool = False,
        rereads: bool = False,
        new_session: bool = False,
        verify: Callable[..., Verification | Awaitable[Verification]] | None = None,
        not_applied: type[Exception] | tuple[type[Exception], ...] = (),
        facts: Facts = NO_FACTS,
        reconnect: Callable[[Attempt], Any] | None = None,
        dedup_window: float | None = None,
        budget: Budget | None = None,
        min_pause: float = 0,
        max_pause: float | None = None,
        retry_after: Callable[[Exception], float] | None = None,
        on_retry: Callable[[Attempt], Any] | None = None,
        cancel_on: threading.Event | asyncio.Event | None = None,
        classify_with: Callable[[Exception], Status | None] | None = None,
        sleep: Callable[[float], Any] | None = None,
    ) -> None:
        if not isinstance(timeout, int | float | None) or not isinstance(operation, str):
            raise TypeError('pass a timeout in seconds and then the operation: retry(30, "read")')
        _check_seconds(timeout=timeout, dedup_window=dedup_window)
        _check_seconds(min_pause=min_pause, max_pause=max_pause)
        _check_callable(verify=verify, reconnect=reconnect, on_retry=on_retry, sleep=sleep)
        _check_callable(retry_after=retry_after, classify_with=classify_with)
        classes = not_applied if isinstance(not_applied, tuple) else (not_applied,)
        if not all(isinstance(each, type) and issubclass(each, Exception) for each in classes):
            raise TypeError("not_applied must be an exception class, or a tuple of them")
        if not isinstance(budget, Budget | None):
            raise TypeError(f"budget must be a derrno.Budget(), not {budget!r}")
        if cancel_on is not None and not hasattr(cancel_on, "is_set"):
            raise TypeError(f"cancel_on must be an Event, not {cancel_on!r}")
        self._options = Options(
            math.inf if timeout is None else timeout,
            operation,
            transaction,
            rereads,
            new_session,
            checked(facts).value,
            verify is not None,
            min_pause,
            max_pause,
            dedup_window,
        )
        self._facts = facts
        self._budget, self._not_applied, self._sleep = budget, classes, sleep
        self._verify, self._reconnect, self._on_retry = verify, reconnect, on_retry
        self._cancel_on, self._retry_after, self._classify = cancel_on, retry_after, classify_with

    def __call__(self, function: Callable[P, R]) -> Callable[P, R]:
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise TypeError("a generator is not one request; decorate the function that sends it")

        async def call_async(*args: P.args, **kwargs: P.kwargs) -> Any:
            async for attempt in _Run(self, args, kwargs):
                with attempt:
                    attempt.result = finished(await cast(Awaitable[Any], function(*args, **kwargs)))
            return attempt.result

        def call(*args: P.args, **kwargs: P.kwargs) -> Any:
            for attempt in _Run(self, args, kwargs):
                with attempt:
                    attempt.result = finished(not_awaitable(function(*args, **kwargs)))
            return attempt.result

        wrapper = call_async if inspect.iscoroutinefunction(function) else call
        return cast(Callable[P, R], functools.wraps(function)(wrapper))

    def __iter__(self) -> Iterator[Attempt]:
        return iter(_Run(self, (), {}))

    def __aiter__(self) -> AsyncIterator[Attempt]:
        return aiter(_Run(self, (), {}))


class _Run:
    """One request. There is a single implementation, which is async; the blocking loop polls it."""

    is_async = False
    attempt: Attempt | None = None  # the latest attempt that was handed to the caller
    error: Exception | None = None
    status = Status(0, 0)
    note = ""
    inner_doubt = False  # a nested loop ended in doubt, which the engine ignores for a read
    skipped_ms = 0  # the waiting time that a custom `sleep` skipped

    def __init__(self, options: retry, args: tuple[Any, ...], kwargs: dict[str, Any]) -> None:
        for argument in (*args, *kwargs.values()):
            if is_consumed_by_use(argument):
                kind = type(argument).__name__
                raise TypeError(f"a retry would find this {kind} empty; pass a list or bytes")
        self.options, self.args, self.kwargs = options, args, kwargs
        self.request = Request(options._options, options._budget, _resumed.get(), self.now())

    def now(self) -> int:
        return (_now() + self.skipped_ms) & _CLOCK_MASK

    def __iter__(self) -> Iterator[Attempt]:
        while True:
            try:
                self.next().send(None)  # never suspends
            except StopIteration as stop:
                attempt = stop.value
            if attempt is None:
                return self.finish()
            try:
                yield attempt
            except GeneratorExit:
                return self.abandon()

    async def __aiter__(self) -> AsyncIterator[Attempt]:
        self.is_async = True
        while attempt := await self.next():
            try:
                yield attempt
            except GeneratorExit:
                self.abandon()
                return
        self.finish()

    def abandon(self) -> None:
        """Logs a failure that the caller would otherwise never see. It is too late to raise it."""
        if self.attempt and (error := self.attempt._error) is not None:
            message = "the loop was left after a failure; put `break` or `return` inside the `with`"
            _log.error(message, exc_info=error)

    async def call(self, function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        result = function(*args, **kwargs)
        if self.is_async and inspect.isawaitable(result):
            return await result
        return not_awaitable(result)

    async def next(self) -> Attempt | None:
        """Returns the next attempt, or None if the request has finished."""
        options, request = self.options, self.request
        try:
            if self.attempt and not self.attempt._entered:
                raise RuntimeError("put the request in a `with attempt:` block")
            if self.attempt and self.attempt._error is not None:
                await self.report(self.attempt, self.attempt._error, unsent=False)
            while True:
                if options._cancel_on is not None and options._cancel_on.is_set():
                    request.cancel()
                step, ms = request.poll(self.now())
                if step == "finished":
                    return None
                if step == "wait":
                    await self.sleep(min(ms, _CANCEL_CHECK_MS) if options._cancel_on else ms)
                elif step == "verify":
                    request.report_verification(await self.verify(), self.now(), _random())
                else:
                    attempt = Attempt(self)
                    try:
                        await self.reconnect(attempt)
                    except Exception as error:
                        await self.report(attempt, error, unsent=True)
                    else:
                        self.attempt = attempt
                        return attempt
        except Exception as error:  # It must not hide the doubt, so it goes through `finish`.
            request.cancel()
            self.error, self.note = error, f"the loop was interrupted by {error!r}"
            return None

    async def sleep(self, ms: int) -> None:
        began, default = self.now(), asyncio.sleep if self.is_async else time.sleep
        await self.call(self.options._sleep or default, ms / 1000)
        self.skipped_ms += max(0, ms - ((self.now() - began) & _CLOCK_MASK))

    async def reconnect(self, attempt: Attempt) -> None:
        if self.options._reconnect and (attempt.lost != "nothing" or attempt.lost_leader):
            await self.call(self.options._reconnect, attempt)

    def classify(self, error: Exception) -> Status:
        # A nested loop's doubt is an unknown error, whatever a custom classifier would say.
        custom = None if wraps_doubt(error) else self.options._classify
        status = custom(error) if custom else None
        if status is None:
            return from_error(error, facts=self.options._facts)
        return keep_doubt(status, error, self.options._facts)

    async def report(self, attempt: Attempt, error: Exception, unsent: bool) -> None:
        options, request = self.options, self.request
        self.error, self.note = error, ""
        self.inner_doubt = not unsent and any(map(wraps_doubt, contexts(error, attempt._outer)))
        if self.inner_doubt or isinstance(error, options._not_applied):
            status = self.status = attempt.status = Status(0, 0)
            doubt = known_doubt(error, options._facts, attempt._outer)
            if not (doubt or self.inner_doubt or attempt._commits):
                return request.report_not_applied(self.now())
        else:
            status = self.classify(error)
        if attempt._commits:
            status = status.with_facts(Facts.SEVERAL_STEPS)
        delay = options._retry_after and options._retry_after(error)
        for hidden in hidden_by_cleanup(error, attempt._outer):
            earlier = self.classify(hidden)
            if earlier.domain and earlier.effect != "not_applied":
                status = status.with_facts(Facts.SEVERAL_STEPS)
        status = request.report_failure(status, unsent, delay or 0, self.now(), _random())
        self.status = attempt.status = status
        if request.stop_reason is None and status.advice != "continue":
            _log.info("attempt %d failed: %s", attempt.number, status)
            if options._on_retry:
                await self.call(options._on_retry, attempt)

    async def verify(self) -> str | Status:
        assert self.attempt and self.options._verify
        try:
            await self.reconnect(self.attempt)
            answer = await self.call(self.options._verify, *self.args, **self.kwargs)
        except Exception as error:
            self.note = f"the last verification raised {error!r}"
            return self.classify(error)
        if isinstance(answer, Found):
            self.attempt.result = answer.result
            return "found"
        if not isinstance(answer, _Absent):
            self.note = (
                f"verify returned a value of type {type(answer).__name__}, "
                "but must return derrno.Found(result), derrno.NOT_FOUND or derrno.RULED_OUT"
            )
            return Status(0, 0)
        self.note, self.inner_doubt = f"verify returned {answer.name}", False
        return answer.value

    def finish(self) -> None:
        """Raises an exception unless the request succeeded."""
        if (stop_reason := self.request.stop_reason) is None:
            return
        if self.error is None:
            raise Cancelled("the request was cancelled before its first attempt")
        attempts, doubt = self.request.attempts, Doubt(self.request.doubt)
        doubt = Doubt.UNKNOWN if self.inner_doubt else doubt
        summary = f"after {attempts} attempt{'s' * (attempts != 1)} ({stop_reason[1]})"
        note = f"; {self.note}" if self.note else ""
        if not doubt:
            with contextlib.suppress(AttributeError):  # Python 3.10, or a frozen exception
                cast(Any, self.error).add_note(f"derrno: stopped {summary}{note}")
            raise self.error
        status = self.status
        what = f"{status}: {status.message}" if status.domain else repr(self.error)
        why = "" if Doubt.UNKNOWN in doubt else f". {doubt_message(doubt.value)}"
        message = f"in doubt {summary}: {what}{note}{why}"
        raise InDoubt(message, stop_reason[0], attempts, self.status, doubt) from self.error


def _check_seconds(**options: object) -> None:
    for name, value in options.items():
        if isinstance(value, bool) or not isinstance(value, int | float | None):
            raise TypeError(f"{name} must be a number of seconds, not {value!r}")
        if value is not None and not value >= 0:
            raise ValueError(f"{name} must be zero or more seconds, or math.inf, not {value!r}")


def _check_callable(**options: Callable[..., object] | None) -> None:
    for name, value in options.items():
        if not (value is None or callable(value)):
            raise TypeError(f"{name} must be a function, not {value!r}")


def _random() -> int:
    """Avoids the `random` module, because processes with the same seed would retry in step."""
    return int.from_bytes(os.urandom(4), "little")
