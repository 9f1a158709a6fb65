"""The retry engine as a decorator, a loop, and both for asyncio."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import inspect
import logging
import os
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Generator, Iterator
from types import TracebackType
from typing import Any, Final, Generic, NoReturn, ParamSpec, TypeAlias, TypeVar, cast

from ._native import Code, Request, Server, Step
from ._native import now as _now
from ._from_error import from_error as _of

P = ParamSpec("P")
R = TypeVar("R")
T_co = TypeVar("T_co", covariant=True)

_log = logging.getLogger("derrno")


class There(Generic[T_co]):
    """What a look found: it is applied. `result` is what the call would have returned."""

    __slots__ = ("result",)

    def __init__(self, result: T_co = cast(Any, None)) -> None:
        self.result = result

    def __repr__(self) -> str:
        return f"There({self.result!r})"


class Absent:
    """What a look found: it is not there. Use `ABSENT`."""

    __slots__ = ()

    def __repr__(self) -> str:
        return "ABSENT"


ABSENT: Final = Absent()

Found: TypeAlias = There[Any] | Absent


class GaveUp(Exception):
    """The request was given up. The error of the last try, if there was one, is the `__cause__`.

    `doubt` is what to tell the user: whether it may have been applied, whatever the last error said.
    """

    def __init__(self, step: Step, code: Code | None, sends: int, note: str = "") -> None:
        super().__init__(step, code, sends, note)
        self.step, self.code, self.sends, self.note = step, code, sends, note

    @property
    def doubt(self) -> bool:
        return self.step.doubt

    def __str__(self) -> str:
        said = [f"{self.step} (sent {self.sends} times)"]
        if self.code is not None:
            said.append(f"{self.code}: {self.code.message}")
        return "; ".join(said + [self.note] * bool(self.note))


class Attempt:
    """One try of a loop: `with attempt:` around the request. An error of the request ends the block.

    After a failure, and for the hook `each`: `code` is that of the error, `step` what follows, and `wait` in about how many
    seconds.
    """

    code: Code | None = None
    step: Step | None = None
    wait: float = 0.0

    def __init__(self, run: _Run) -> None:
        self._run = run
        self._state = "fresh"

    @property
    def left(self) -> float | None:
        """The seconds to the deadline, for the timeout of the request; None without a deadline."""
        return self._run.request.left(self._run.now())

    @property
    def sends(self) -> int:
        """How often the request was sent, this time included."""
        return self._run.request.sends

    def __enter__(self) -> Attempt:
        if self._state != "fresh":
            raise RuntimeError("an attempt is one try: take the next one of the loop")
        self._state = "out"
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, _: TracebackType | None) -> bool:
        self._state = "told"
        if error is None:
            self._run.succeeded()
        elif isinstance(error, Exception):
            self._run.failed(error, self)
        else:  # cancelled, interrupted: nobody knows what became of it
            return False
        return True


class retry:
    """How requests are repeated: a decorator of functions and coroutine functions, and a loop.

    ```
    @derrno.retry(30, idempotent=True)
    def read(path): return client.get(path)

    for attempt in derrno.retry(30, guarded=True, look=is_there):
        with attempt:
            client.create(path, data)
    ```

    In a coroutine: `@derrno.retry(...)` above `async def`, or `async for attempt in derrno.retry(...)`.

    `deadline`: seconds for all tries and waits together; None: no limit. It does not cut a try short: give the request a
    timeout, such as `attempt.left`.

    What you say of the request; without any of it, it is sent again only when it surely was not applied:

    - `idempotent`: any number of runs equals one. Reads too.
    - `guarded`: a second run cannot take effect twice: a create, an expected version, a unique key.
    - `dedup`: it carries an id that the server remembers for 2 minutes at least.
    - `look`: finds out whether it is applied: gives `There(result)` or `ABSENT`; an exception means that this
      cannot be told now. Takes the arguments of the call; none in a loop. A coroutine function is awaited.
    - `in_transaction`: it is part of an open transaction.
    - `can_wait`: others will put it right: a full queue is emptied, a right is given.
    - `can_redo`: the function, or the body of the loop, is a whole transaction, or reads again what the request depends on.

    And, where you want it:

    - `server`: a `Server` that requests of several functions share. Without it, this object has its own, shared between
      its calls and threads.
    - `prepare`: called with the step before the next try or look, when something was lost: replace what `step.lost` names.
      Without it, a lost session or handle ends the request. What it raises is a failed try, of which nothing was sent.
    - `each`: called after each failure with the attempt: `attempt.code`, `attempt.sends`, `attempt.step`, `attempt.wait`.
      The logger "derrno" says the same at the level INFO.
    - `reraise`: raise the client's own last exception instead of `GaveUp`; its attribute `doubt` says whether the request
      may have been applied.
    - `hint`: gives the seconds that the server asked to wait, of an exception; 0: none, math.inf: do not come again.
    - `of`: from an exception to its code; for exceptions of your own, or another code.
    - `sleep`: instead of `time.sleep` or `asyncio.sleep`. It may raise to end the request. A wait is over when it comes
      back, so that a test need not wait: `sleep=lambda seconds: None`.

    An exception that derrno does not know, and an error that surely was not applied and cannot be repeated, are
    raised as they are, unless an earlier try is in doubt. All other ends raise `GaveUp` from the last error. A request
    that turns out to be applied is a success: the call returns what `look` found, or None where only the error said so.

    An exception that is no `Exception` (a cancelled task, KeyboardInterrupt) is passed on at once.
    """

    def __init__(
        self,
        deadline: float | None = 30.0,
        *,
        idempotent: bool = False,
        guarded: bool = False,
        dedup: bool = False,
        in_transaction: bool = False,
        can_redo: bool = False,
        can_wait: bool = False,
        look: Callable[..., Found | Awaitable[Found]] | None = None,
        prepare: Callable[[Step], Any] | None = None,
        server: Server | None = None,
        each: Callable[[Attempt], Any] | None = None,
        reraise: bool = False,
        hint: Callable[[Exception], float] | None = None,
        of: Callable[[Exception], Code] = _of,
        sleep: Callable[[float], Any] | None = None,
    ) -> None:
        self._deadline, self._reraise, self._sleep = deadline, reraise, sleep
        self._server = Server() if server is None else server
        self._look, self._prepare, self._each, self._hint, self._of = look, prepare, each, hint, of
        self._said = {
            "idempotent": idempotent,
            "in_transaction": in_transaction,
            "guarded": guarded,
            "dedup": dedup,
            "can_look": look is not None,
            "can_redo": can_redo,
            "can_wait": can_wait,
            "can_renew": prepare is not None,
        }

    def __call__(self, function: Callable[P, R]) -> Callable[P, R]:
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise TypeError("a generator is not one request; decorate the function that sends it")
        if inspect.iscoroutinefunction(function):

            @functools.wraps(function)
            async def repeat(*args: P.args, **kwargs: P.kwargs) -> Any:
                run = _Run(self, args, kwargs)
                async for attempt in run.alternate():
                    with attempt:
                        run.result = await function(*args, **kwargs)
                return run.result

            return cast(Callable[P, R], repeat)

        @functools.wraps(function)
        def call(*args: P.args, **kwargs: P.kwargs) -> R:
            run = _Run(self, args, kwargs)
            for attempt in run.iterate():
                with attempt:
                    run.result = function(*args, **kwargs)
                    if inspect.isawaitable(run.result):
                        if inspect.iscoroutine(run.result):
                            run.result.close()
                        raise TypeError("what the function gives is to be awaited; decorate a coroutine function")
            return cast(R, run.result)

        return call

    def __iter__(self) -> Iterator[Attempt]:
        return _Run(self).iterate()

    def __aiter__(self) -> AsyncIterator[Attempt]:
        return _Run(self).alternate()


# What to do: try, wait that many seconds, or call and send in what it gave.
_Steps: TypeAlias = Generator[Attempt | float | Callable[[], Any], Any, None]


class _Run:
    """One request from its first try to its end."""

    def __init__(self, how: retry, args: tuple[Any, ...] = (), kwargs: dict[str, Any] = {}) -> None:
        self.how, self.args, self.kwargs = how, args, kwargs
        self.skipped = 0
        self.request = Request(self.now(), how._deadline, how._server, **how._said)
        self.told = False
        self.owed: Step | None = None  # what was lost and is not replaced yet
        self.error: Exception | None = None
        self.code: Code | None = None
        self.sure = True  # no try before the last one is in doubt
        self.note = ""
        self.result: Any = None

    def now(self) -> int:
        """The clock, and the time that a `sleep` of the caller's did not wait."""
        return _now() + self.skipped & 0xFFFFFFFF

    def succeeded(self) -> None:
        self.told = True
        self.request.got(None, 0.0, False, self.now(), _chance())

    def failed(self, error: Exception, attempt: Attempt, unsent: bool = False) -> None:
        self.told, self.sure, self.error = True, not self.request.doubt, error
        self.code = attempt.code = self.how._of(error)
        hint = self.how._hint(error) if self.how._hint else 0.0
        self.request.got(self.code, hint, unsent, self.now(), _chance())
        attempt.step, attempt.wait = self.request.step, self.request.wait(self.now())
        _log.info("try %d: %s; next: %s in %.1f s", attempt.sends, self.code, attempt.step, attempt.wait)
        if self.how._each:
            self.how._each(attempt)

    def steps(self) -> _Steps:
        while True:
            step = self.request.next(self.now(), _chance())
            if step.act == "done":
                return
            if step.act == "failed" or step.act == "in_doubt":
                self.give_up(step)
            if step.act == "wait":
                began = self.now()
                yield step.wait
                self.skipped += max(0, round(step.wait * 1000) - (self.now() - began & 0xFFFFFFFF))
                continue
            attempt, prepare = Attempt(self), self.how._prepare
            try:
                self.told = False
                self.owed = step if step.lost != "nothing" else self.owed
                if prepare and self.owed:
                    owed = self.owed
                    failed = yield lambda: prepare(owed)
                    if not isinstance(failed, _Failed):
                        self.owed = None
                    else:
                        self.note = f"the last `prepare` failed: {failed.error!r}"
                        if step.act == "look":
                            self.looked(failed)
                        else:
                            self.failed(failed.error, attempt, unsent=True)
                        continue
                if step.act == "look":
                    self.looked((yield self.look))
                    continue
                yield attempt
                if not self.told:
                    raise RuntimeError("the request of a loop belongs in `with attempt:`; it may have been sent")
            finally:
                if not self.told:
                    self.request.dropped()

    def look(self) -> Any:
        assert self.how._look is not None  # otherwise the engine asks for no look
        return self.how._look(*self.args, **self.kwargs)

    def looked(self, found: object) -> None:
        there = None
        if isinstance(found, There):
            self.result, there = found.result, True
        elif isinstance(found, Absent):
            there = False
        else:
            error = f"failed: {found.error!r}" if isinstance(found, _Failed) else f"gave {found!r}"
            self.note = f"the last look {error}"
        self.told = True
        self.request.looked(there, self.now(), _chance())

    def give_up(self, step: Step) -> NoReturn:
        as_it_is = step.why == "unlisted" or step.why == "answer" and not step.doubt
        if self.error is not None and (self.how._reraise or self.sure and as_it_is):
            with contextlib.suppress(AttributeError):  # an exception with slots
                self.error.doubt = step.doubt  # type: ignore[attr-defined]
            raise self.error
        raise GaveUp(step, self.code, self.request.sends, self.note) from self.error

    def iterate(self) -> Iterator[Attempt]:
        with contextlib.closing(self.steps()) as steps:
            answer = None
            for step in iter(lambda: _next(steps, answer), None):
                answer = None
                if isinstance(step, Attempt):
                    yield step
                elif isinstance(step, float):
                    (self.how._sleep or time.sleep)(step)
                else:
                    try:
                        answer = step()
                    except Exception as error:
                        answer = _Failed(error)

    async def alternate(self) -> AsyncIterator[Attempt]:
        with contextlib.closing(self.steps()) as steps:
            answer = None
            for step in iter(lambda: _next(steps, answer), None):
                answer = None
                if isinstance(step, Attempt):
                    yield step
                elif isinstance(step, float):
                    slept = (self.how._sleep or asyncio.sleep)(step)
                    if inspect.isawaitable(slept):
                        await slept
                else:
                    try:
                        answer = step()
                        if inspect.isawaitable(answer):
                            answer = await answer
                    except Exception as error:
                        answer = _Failed(error)


class _Failed:
    """What a function of the caller's raised."""

    def __init__(self, error: Exception) -> None:
        self.error = error


def _next(steps: _Steps, answer: Any) -> Attempt | float | Callable[[], Any] | None:
    try:
        return steps.send(answer)
    except StopIteration:
        return None


def _chance() -> int:
    """Not of `random`: a program that seeds it, or forks, would have all its processes come back at once."""
    return int.from_bytes(os.urandom(4), "little")

