"""Finds the status of an exception, and the doubt of those that it replaced, in one pass."""

from __future__ import annotations

from typing import NamedTuple

from ._clients import read, unknown
from ._facts import (
    EARLIER_STEP,
    NOT_SENT,
    READ,
    RESENT,
    SENT_ONCE,
    SEVERAL_STEPS,
    SINGLE_STEP,
    UNKNOWN,
    attached,
)
from ._foreign import CLIENT_CONNECT, KEY_CREATION, LATER_STEP, RAISED_BY_CLIENT, RESENDS
from ._native import Status
from ._traceback import Trace, causes_of, contexts

UNRECOGNIZED = Status(0, 0)
_FACTS_OF_MARKS = (CLIENT_CONNECT, NOT_SENT), (RESENDS, RESENT), (LATER_STEP, SEVERAL_STEPS)


class LoopInDoubt(Exception):
    """The base of `InDoubt`, whose cause describes only the last attempt of a request."""


class Analysis(NamedTuple):
    status: Status
    # The doubt of the recognized exceptions, among this one and those that it replaced.
    doubt: int


# A cycle counts as doubt, because raising an exception again has overwritten its earlier context.
_CYCLE = Analysis(unknown("the exception is among its own causes"), UNKNOWN)
_Memo = dict[tuple[int, int, bool], Analysis]


def analyze(
    error: BaseException,
    facts: int,
    outer: BaseException | None = None,
    is_labeled: bool = False,
    memo: _Memo | None = None,
) -> Analysis:
    """Analyzes an exception, given the bits of some `facts`.

    `outer` was being handled before the call began, and is ignored. `is_labeled` says that an
    exception with a `derrno_status` has replaced this one, so that it counts as doubt even if it is
    not recognized. `memo` has the results of the current walk, so that it ends on a cycle.
    """
    memo = {} if memo is None else memo
    key = id(error), facts, is_labeled
    if key not in memo:
        memo[key] = _CYCLE
        memo[key] = _analyze(error, facts, outer, is_labeled, memo)
    return memo[key]


def _analyze(
    error: BaseException, facts: int, outer: BaseException | None, is_labeled: bool, memo: _Memo
) -> Analysis:
    if wraps_doubt(error):
        return Analysis(unknown(f"a retry loop has already stopped in doubt ({error})"), UNKNOWN)
    trace = Trace(error)
    facts |= _revealed(trace, facts)
    status = read(error, trace.marks, facts)
    if status is not None and status.domain:
        status = status._with(facts)
        hidden = _hidden_doubt(trace, status, facts, outer, memo)
        return Analysis(_keeping(status, hidden), status._risk | hidden)

    # An exception that is not recognized stands for its causes.
    doubt = UNRECOGNIZED._with(facts)._risk if is_labeled and not trace.causes else 0
    if trace.is_group:  # other tasks may have written
        facts, doubt = facts | SEVERAL_STEPS, EARLIER_STEP
    if getattr(getattr(error, "last_attempt", None), "attempt_number", 1) > 1:  # tenacity
        facts |= RESENT
    inner = [analyze(e, facts, outer, is_labeled, memo) for e in trace.replaced if e is not outer]
    for each in inner:
        doubt |= each.doubt
    if status is None and trace.causes and inner:
        status = min((each.status for each in inner), key=_safety)
    if status is None:
        name = f"{type(error).__module__}.{type(error).__qualname__}"
        status = unknown(f"{name} is not a known exception")._with(attached(error) & NOT_SENT)
    return Analysis(status, doubt)


def reclassified(error: BaseException, status: Status, facts: int) -> Status:
    """Returns the status that a classifier chose for `error`, with the doubt that it would hide."""
    if status.advice == "continue" and (own := analyze(error, facts).status) == status:
        return own
    status = status._with(facts)
    return _keeping(status, analyze(error, facts | status._facts & ~READ).doubt)


def wraps_doubt(error: BaseException) -> bool:
    """Returns whether the exception is an `InDoubt`, or is caused by one."""
    pending, seen = [error], set()
    while pending:
        if isinstance(error := pending.pop(), LoopInDoubt):
            return True
        if id(error) not in seen:
            seen.add(id(error))
            pending += causes_of(error)
    return False


def _revealed(trace: Trace, known: int) -> int:
    """Returns the facts that the exception reveals."""
    facts = attached(trace.error)
    for mark, fact in _FACTS_OF_MARKS:
        facts |= fact if trace.marks & mark else 0
    if trace.is_pool_copy:
        facts |= 0 if known & SENT_ONCE else RESENT
        facts |= 0 if known & SINGLE_STEP else SEVERAL_STEPS
    return facts


def _hidden_doubt(
    trace: Trace, status: Status, facts: int, outer: BaseException | None, memo: _Memo
) -> int:
    """Returns the doubt of the exceptions that a recognized one has replaced."""
    is_label = hasattr(trace.error, "derrno_status")
    doubt = EARLIER_STEP if trace.is_group else 0
    if trace.marks & KEY_CREATION:
        for earlier in contexts(trace.error, outer)[1:]:
            if type(earlier).__name__ == "KeyWrongLastSequenceError":
                doubt |= analyze(earlier, facts, outer, False, memo).doubt
    if is_label or not trace.marks & RAISED_BY_CLIENT:
        for earlier in trace.replaced:
            if earlier is not outer:
                doubt |= analyze(
                    earlier, facts | status._facts & ~READ, outer, is_label, memo
                ).doubt
    return doubt


def _keeping(status: Status, doubt: int) -> Status:
    if doubt and status.advice == "continue":  # the loop would call again in spite of the doubt
        return unknown(f"{status} cannot continue a call that ended in doubt")
    is_hidden = doubt & ~status._risk and not status._risk & UNKNOWN
    return status._with(SEVERAL_STEPS) if is_hidden else status


def _safety(status: Status) -> tuple[bool, ...]:
    return (
        status.may_retry("idempotent", transaction=True, new_session=True),
        status.may_retry("idempotent"),
        not status._risk & UNKNOWN,
    )
