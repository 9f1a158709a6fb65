"""The retry loop, as a decorator and as an iterator, for blocking code and for asyncio."""

from __future__ import annotations

import asyncio
import contextlib
import copy
import functools
import inspect
import logging
import os
import threading
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Generator, Iterator
from types import TracebackType
from typing import Any, Final, Generic, NoReturn, ParamSpec, TypeAlias, TypeVar, cast

from ._facts import NO_FACTS, Doubt, Fact, checked
from ._from_error import from_error
from ._native import Code, Request, Throttle, doubt_message
from ._native import now as _now
from ._words import Lost, Outcome, StopReason

P = ParamSpec("P")
R = TypeVar("R")
T_co = TypeVar("T_co", covariant=True)

_log = logging.getLogger("derrno")
_CANCEL_CHECK = 0.1  # how often a sleeping loop checks `cancel_on`, in seconds


class Applied(Generic[T_co]):
    """Returned by `verify` if the request was applied. The decorated call then returns `result`."""

    __slots__ = ("result",)

    def __init__(self, result: T_co = cast(Any, None)) -> None:
        self.result = result

    def __repr__(self) -> str:
        return f"Applied({self.result!r})"


class NotApplied:
    """The type of `NOT_APPLIED`, which `verify` returns if no part of the request was applied."""

    __slots__ = ()

    def __repr__(self) -> str:
        return "NOT_APPLIED"


NOT_APPLIED: Final = NotApplied()

Verification: TypeAlias = Applied[Any] | NotApplied | None


class RetryError(Exception):
    """Raised when a request stops without succeeding. The last attempt's exception, if there is
    one, is the `__cause__`.

    `outcome` is "failed" or "in_doubt", `reason` says why the loop stopped, `attempts` is the
    number of attempts made, and `code` is the code of the last error. If the request is in doubt
    only for known reasons, the message ends with a sentence that states them.
    """

    def __init__(
        self, message: str, outcome: Outcome, reason: StopReason, attempts: int, code: Code | None
    ) -> None:
        super().__init__(message, outcome, reason, attempts, code)
        self.outcome, self.reason, self.attempts, self.code = outcome, reason, attempts, code

    @property
    def in_doubt(self) -> bool:
        """Whether the request may have been applied, regardless of the last error's effect."""
        return self.outcome == "in_doubt"

    def __str__(self) -> str:
        return str(self.args[0])


class Attempt:
    """One attempt. Put the request in a `with attempt:` block, which catches any exception that the
    request raises.

    `number` starts at 1. After a failure, `code` is the code of the error and `delay` is the
    expected wait in seconds.
    """

    code: Code | None = None
    delay: float = 0.0

    def __init__(self, run: _Run) -> None:
        self._run = run
        self._entered = self._reported = False
        self.number: int = run.request.attempts

    @property
    def remaining(self) -> float | None:
        """The number of seconds until the deadline, or None if there is no deadline. Use it as the
        request's own timeout.
        """
        return self._run.request.remaining(self._run.now())

    def __enter__(self) -> Attempt:
        if self._entered:
            raise RuntimeError("an attempt can be used only once; take the next one from the loop")
        self._entered = True
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, _: TracebackType | None
    ) -> bool:
        if error is None:
            self._run.request.report_success(self._run.now())
        elif isinstance(error, Exception):
            self._run.report_failure(error, self)
        else:  # a cancelled task or KeyboardInterrupt
            self._run.request.cancel()
            return False
        self._reported = True
        return True


class retry:
    """Retries a request as long as retrying is safe and could succeed. Use it as a decorator or as
    a loop.

    ```
    @derrno.retry(30, idempotent=True)
    def read(path): return client.get(path)

    for attempt in derrno.retry(30, guarded=True, verify=read_back):
        with attempt:
            client.create(path, data)
    ```

    With asyncio, decorate an `async def` or use `async for`. `verify`, `reconnect` and `sleep` may
    then be coroutine functions.

    No retry is started once `timeout` seconds have passed. A timeout of zero or less allows a
    single attempt, and None means no deadline. The timeout does not interrupt an attempt, so give
    each attempt a timeout of its own.

    By default, a request is retried only if it is known not to have been applied. The following
    flags describe the request:

    - `idempotent`: applying the request several times has the same effect as applying it once.
      Reads are idempotent.
    - `guarded`: the server rejects a duplicate, as with a create, an expected version or a unique
      key.
    - `dedup`: the request has an ID that the server uses to discard duplicates for at least two
      minutes.
    - `non_atomic`: the request has several separate steps, so any failure is in doubt. It cannot
      be combined with `verify`, because checking one step says nothing about the others.
    - `in_transaction`: the request is one statement of an open transaction.
    - `can_redo`: each attempt runs a whole transaction, or rereads the data that the request
      depends on.
    - `can_wait`: keep retrying while an operator fixes the problem, such as a full queue or a
      missing permission.

    The other options are:

    - `facts`: what you know about every call, such as `Fact.UNREPLICATED`. They are added to the
      code of each failed attempt. Use `with_facts` to add more for one call.
    - `verify`: checks whether an in-doubt request was applied. It returns `Applied(result)` or
      `NOT_APPLIED`; None or an exception means unknown. It receives the arguments of the decorated
      call, or no arguments when `retry` is used as a loop.
    - `reconnect`: called with the lost resource, such as "link" or "session", before the next
      attempt or verification. Without this callback, a lost session or handle stops the request. An
      exception from the callback counts as an unsent attempt.
    - `throttle`: a `Throttle` to share with other requests to the same server. By default, all
      calls made through this object share one throttle.
    - `on_retry`: called with the `Attempt` after each failure that will be followed by a retry or a
      verification. The "derrno" logger reports the same events at level INFO.
    - `cancel_on`: an event that stops the loop. It is checked before each step and every 0.1 s
      while waiting.
    - `reraise`: raises the client's last exception instead of `RetryError`, with an added
      `in_doubt` attribute.
    - `retry_after`: maps an exception to the server's requested delay in seconds: 0 for no delay,
      or `math.inf` for no retry.
    - `classify_with`: maps an exception to its code. The default is `from_error`.
    - `sleep`: replaces `time.sleep` or `asyncio.sleep`, and may raise an exception to stop the
      request. The delay is considered to have elapsed when the function returns, so a test can pass
      `sleep=lambda seconds: None`.

    Unless an earlier attempt is in doubt, two kinds of exception propagate unchanged: unknown
    exceptions, and non-retryable errors after which the request is known not to have been applied.
    Any other failure raises `RetryError`. If the request turns out to have been applied, the call
    returns the result from `verify`, or None if the error itself showed that the request was
    applied.

    `KeyboardInterrupt` and task cancellation propagate immediately; treat the request as in doubt.
    """

    def __init__(
        self,
        timeout: float | None = 30.0,
        *,
        idempotent: bool = False,
        guarded: bool = False,
        dedup: bool = False,
        non_atomic: bool = False,
        in_transaction: bool = False,
        can_redo: bool = False,
        can_wait: bool = False,
        facts: Fact = NO_FACTS,
        verify: Callable[..., Verification | Awaitable[Verification]] | None = None,
        reconnect: Callable[[Lost], Any] | None = None,
        throttle: Throttle | None = None,
        on_retry: Callable[[Attempt], Any] | None = None,
        cancel_on: threading.Event | asyncio.Event | None = None,
        reraise: bool = False,
        retry_after: Callable[[Exception], float] | None = None,
        classify_with: Callable[[Exception], Code] = from_error,
        sleep: Callable[[float], Any] | None = None,
    ) -> None:
        if non_atomic and verify is not None:
            raise ValueError("a non_atomic request cannot be verified; retry each step on its own")
        self._facts = checked(facts)
        self._timeout, self._reraise, self._sleep = timeout, reraise, sleep
        self._throttle = Throttle() if throttle is None else throttle
        self._verify, self._reconnect = verify, reconnect
        self._on_retry, self._cancel_on = on_retry, cancel_on
        self._retry_after, self._classify = retry_after, classify_with
        self._flags = {
            "idempotent": idempotent,
            "in_transaction": in_transaction,
            "guarded": guarded,
            "dedup": dedup,
            "non_atomic": non_atomic,
            "can_redo": can_redo,
            "can_wait": can_wait,
            "can_renew": reconnect is not None,
            "can_verify": verify is not None,
        }

    def with_facts(self, facts: Fact) -> retry:
        """Returns a copy that also states `facts`. It shares this object's throttle."""
        other = copy.copy(self)
        other._facts = self._facts | checked(facts)
        return other

    def __call__(self, function: Callable[P, R]) -> Callable[P, R]:
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise TypeError("a generator is not one request; decorate the function that sends it")
        if inspect.iscoroutinefunction(function):

            @functools.wraps(function)
            async def call_async(*args: P.args, **kwargs: P.kwargs) -> Any:
                run = _Run(self, args, kwargs)
                async for attempt in run.attempts_async():
                    with attempt:
                        run.result = await function(*args, **kwargs)
                return run.result

            return cast(Callable[P, R], call_async)

        @functools.wraps(function)
        def call(*args: P.args, **kwargs: P.kwargs) -> R:
            run = _Run(self, args, kwargs)
            for attempt in run.attempts():
                with attempt:
                    run.result = function(*args, **kwargs)
                    if inspect.isawaitable(run.result):
                        if inspect.iscoroutine(run.result):
                            run.result.close()
                        raise TypeError(
                            "the function returned an awaitable; decorate a coroutine function"
                        )
            return cast(R, run.result)

        return call

    def __iter__(self) -> Iterator[Attempt]:
        return _Run(self).attempts()

    def __aiter__(self) -> AsyncIterator[Attempt]:
        return _Run(self).attempts_async()


# A step is an attempt to run, a number of seconds to sleep, or a callback whose result is sent back
# to the generator.
_Step: TypeAlias = Attempt | float | Callable[[], Any]


class _Raised:
    """The result of a callback that raised an exception."""

    def __init__(self, error: Exception) -> None:
        self.error = error


class _Run:
    """One request, from its first attempt to its outcome."""

    def __init__(
        self, options: retry, args: tuple[Any, ...] = (), kwargs: dict[str, Any] | None = None
    ) -> None:
        self.options, self.args, self.kwargs = options, args, kwargs or {}
        self.skipped_ms = 0  # the waiting time that a custom `sleep` skipped
        self.request = Request(self.now(), options._timeout, options._throttle, **options._flags)
        self.error: Exception | None = None
        self.code: Code | None = None
        self.earlier_doubt = False  # whether the request was in doubt before the latest attempt
        self.doubt = Doubt(0)  # the reasons of all attempts that are still in doubt
        self.note = ""
        self.result: Any = None

    def now(self) -> int:
        return (_now() + self.skipped_ms) & 0xFFFFFFFF

    def report_failure(self, error: Exception, attempt: Attempt, unsent: bool = False) -> None:
        options, request = self.options, self.request
        self.error = error
        # The facts describe the request, not the `reconnect` callback.
        facts = NO_FACTS if unsent else options._facts
        code = options._classify(error)
        if options._classify is from_error and Fact.READ in code.facts:
            # The traceback shows only that the last call was a read. The body may have written
            # before it, so only the caller can state that the whole request writes nothing.
            plain = Code(code.domain or 0, code.native, code.context, note=code.note)
            code = plain.with_facts(code.facts & ~Fact.READ)
        self.code = attempt.code = code = code.with_facts(facts)
        retry_after = options._retry_after(error) if options._retry_after else 0.0
        # A nested loop sets this attribute, because its last error may look harmless.
        in_doubt = getattr(error, "in_doubt", None) is True
        if not self.earlier_doubt:
            self.doubt = Doubt(0)
        if not unsent:
            is_explained = not (in_doubt or options._flags["non_atomic"])
            self.doubt |= code.doubt if is_explained else Doubt.UNKNOWN
        request.report_failure(
            code, retry_after, self.now(), _random(), unsent=unsent, in_doubt=in_doubt
        )
        if request.planned != "finished" and code.advice != "continue":
            attempt.delay = request.delay(self.now())
            _log.info(
                "attempt %d: %s; next: %s in %.1f s",
                attempt.number,
                code,
                request.planned,
                attempt.delay,
            )
            if options._on_retry:
                options._on_retry(attempt)

    def report_verification(self, result: object) -> None:
        applied = None
        if isinstance(result, Applied):
            self.result, applied = result.result, True
        elif isinstance(result, NotApplied):
            applied = False
        elif isinstance(result, _Raised):
            self.note = f"the last verification raised {result.error!r}"
        else:
            self.note = f"the last verification returned {result!r}"
        self.request.report_verification(applied, self.now(), _random())

    def steps(self) -> Generator[_Step, Any, None]:
        """Runs the retry loop without doing any I/O. The request's throttle slot is released no
        matter how the loop exits.
        """
        options, request = self.options, self.request
        to_replace: Lost = "nothing"
        try:
            while True:
                if options._cancel_on is not None and options._cancel_on.is_set():
                    request.cancel()
                in_doubt = request.outcome == "in_doubt"
                step, seconds = request.poll(self.now())
                if step == "finished":
                    return self.finish()
                if step == "wait":
                    seconds, began = (
                        seconds if options._cancel_on is None else min(seconds, _CANCEL_CHECK),
                        self.now(),
                    )
                    yield seconds
                    self.skipped_ms += max(
                        0, round(seconds * 1000) - ((self.now() - began) & 0xFFFFFFFF)
                    )
                    continue
                if step != "verify":
                    self.earlier_doubt = in_doubt
                if request.lost != "nothing":
                    to_replace = request.lost
                if options._reconnect and to_replace != "nothing":
                    result = yield functools.partial(options._reconnect, to_replace)
                    if isinstance(result, _Raised):
                        if step == "verify":
                            self.report_verification(None)
                        else:
                            self.report_failure(result.error, Attempt(self), unsent=True)
                        self.note = f"the last reconnect raised {result.error!r}"
                        continue
                    to_replace = "nothing"
                if step == "verify" and options._verify:
                    self.report_verification(
                        (yield functools.partial(options._verify, *self.args, **self.kwargs))
                    )
                    continue
                attempt = Attempt(self)
                yield attempt
                if not attempt._reported:
                    raise RuntimeError(
                        "put the request in a `with attempt:` block; it may have been applied"
                    )
        finally:
            request.cancel()

    def finish(self) -> None:
        """Raises an exception unless the request succeeded."""
        stop_reason = self.request.stop_reason
        if stop_reason is not None:
            self.fail(*stop_reason)

    def fail(self, reason: StopReason, description: str) -> NoReturn:
        outcome, attempts = self.request.outcome, self.request.attempts
        self_explanatory = reason == "unlisted" or (reason, outcome) == ("not_retryable", "failed")
        if self.error is not None and (
            self.options._reraise or self_explanatory and not self.earlier_doubt
        ):
            with contextlib.suppress(AttributeError):  # the exception has slots, or is a RetryError
                self.error.in_doubt = outcome == "in_doubt"  # type: ignore[attr-defined]
            raise self.error
        count = f"{attempts} attempt{'s' * (attempts != 1)}"
        message = f"{outcome.replace('_', ' ')} after {count} ({description})"
        if self.code is not None:
            message += f": {self.code}: {self.code.message}"
        if self.note:
            message += f"; {self.note}"
        if outcome == "in_doubt" and self.doubt and Doubt.UNKNOWN not in self.doubt:
            message += f". {doubt_message(self.doubt.value)}"
        raise RetryError(message, outcome, reason, attempts, self.code) from self.error

    def attempts(self) -> Iterator[Attempt]:
        with contextlib.closing(self.steps()) as steps:
            result = None
            while (step := _resume(steps, result)) is not None:
                result = None
                if isinstance(step, Attempt):
                    yield step
                elif isinstance(step, float):
                    (self.options._sleep or time.sleep)(step)
                else:
                    try:
                        result = step()
                    except Exception as error:
                        result = _Raised(error)

    async def attempts_async(self) -> AsyncIterator[Attempt]:
        with contextlib.closing(self.steps()) as steps:
            result = None
            while (step := _resume(steps, result)) is not None:
                result = None
                if isinstance(step, Attempt):
                    yield step
                elif isinstance(step, float):
                    sleeping = (self.options._sleep or asyncio.sleep)(step)
                    if inspect.isawaitable(sleeping):
                        await sleeping
                else:
                    try:
                        result = step()
                        if inspect.isawaitable(result):
                            result = await result
                    except Exception as error:
                        result = _Raised(error)


def _resume(steps: Generator[_Step, Any, None], result: Any) -> _Step | None:
    try:
        return steps.send(result)
    except StopIteration:
        return None


def _random() -> int:
    """Avoids the `random` module, because processes that seed it identically would all retry at the
    same moment.
    """
    return int.from_bytes(os.urandom(4), "little")
