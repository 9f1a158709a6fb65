"""`from_error`, which converts an exception or a number to a status."""

from __future__ import annotations

from typing import Any

from ._clients import ERROR_STATUSES, read, unknown
from ._facts import (
    EARLIER_STEP,
    NO_FACTS,
    NOT_SENT,
    READ,
    RESENT,
    SENT_ONCE,
    SEVERAL_STEPS,
    SINGLE_STEP,
    UNKNOWN,
    Facts,
    attached,
    checked,
)
from ._native import Code, Status, context_names, status_domains
from ._traceback import (
    CLIENT_CONNECT,
    KEY_CREATION,
    LATER_STEP,
    RAISED_BY_CLIENT,
    RESENDS,
    being_handled,
    contexts,
    is_from_another_process,
    marks_of,
)
from ._values import cached

UNRECOGNIZED = Status(0, 0)


def from_error(
    error: object,
    code: int | str | None = None,
    /,
    *,
    facts: Facts = NO_FACTS,
    context: str | int | None = None,
) -> Status:
    """Returns the status for an exception, for a domain name plus an error number or name, or for
    the text form of a status. Error messages are not classified; use `derrno explain` for those.

    An error that is not recognized never raises an exception, so the original error is not masked.
    The result is then a status without a domain: it is `unlisted`, its `may_retry()` method returns
    False, and its `note` explains what was missing. An invalid argument is a programming error, and
    raises TypeError or ValueError.

    `facts` states what you know about the call. They are added to the facts that the exception
    reveals, such as a failed connect or a retry by the client.

    `context` is the name of one of the domain's contexts, such as "FSYNC", or the HTTP status (400
    to 599) that accompanied a Fauna or JetStream code. It replaces any context that the status has.

    Do not pass the number from a dqlite response, which may be the column count of a write that
    was stored. Pass the response's bytes to `derrno.wire.dqlite`.

    To classify an exception of your own, give it a `derrno_status` attribute that holds a `Status`.
    If it replaces an unrecognized or doubtful exception, it gets `SEVERAL_STEPS` to stay in doubt.
    An unrecognized exception has the status of its `__cause__`. An exception group has that of the
    member that is least safe to retry, plus `SEVERAL_STEPS`, because other tasks may have written.

    Pass the exception itself. A copy made by `pickle` has lost its traceback and its causes, which
    can show that an earlier request was applied. The copy that a process pool raises is recognized,
    and gets `RESENT` and `SEVERAL_STEPS` unless `SENT_ONCE` and `SINGLE_STEP` are stated.

    >>> from_error("zookeeper", -4).effect
    'maybe_applied'
    >>> from_error("zookeeper", -4, facts=Facts.READ).effect
    'not_applied'
    >>> from_error("zookeeper", "NONODE").kind, from_error("fauna", "time_out", context=503).effect
    ('not_found', 'maybe_applied')
    >>> from_error("sqlite:517")
    <derrno.Status sqlite:517 SQLITE_BUSY_SNAPSHOT>
    >>> from_error(KeyError("x")).note
    'builtins.KeyError is not a known exception'
    >>> try:
    ...     raise RuntimeError("the order was not stored") from TimeoutError()
    ... except RuntimeError as error:
    ...     from_error(error).kind
    'timeout'
    """
    bits = 0 if facts is NO_FACTS else checked(facts).value
    if isinstance(error, Code):
        raise TypeError("a Code lacks the facts of the call; pass the Status that it came from")
    if context is not None:
        _check_context(context)
    if code is not None:
        found = _from_number(error, code)
    else:
        try:
            found = _from_object(error, bits)
        except Exception as failure:  # for example, a property or __str__ that raises
            names = type(error).__qualname__, type(failure).__qualname__
            found = unknown("{} could not be read: {}".format(*names))
    if context is not None and found.domain:
        if isinstance(context, int) and found.domain not in status_domains():
            raise ValueError(f"the codes of {found.domain} do not have an HTTP status")
        found = found.with_context(context)
    return found._with(bits) if bits else found


def no_response() -> Status:
    """Returns the code for "the request was sent, but no response arrived". It is never a success.

    >>> no_response().effect
    'maybe_applied'
    """
    return Status("errno", "NO_RESPONSE")


def _check_context(context: object) -> None:
    """Rejects a context that is wrong for every error, so that it cannot go unnoticed."""
    if isinstance(context, bool) or not isinstance(context, (str, int)):
        raise TypeError(f"context must be a context's name or an HTTP status, not {context!r}")
    if context not in (context_names() if isinstance(context, str) else ERROR_STATUSES):
        raise ValueError(
            f"{context!r} is neither a context's name nor an HTTP status from 400 to 599; "
            "to describe the call, use facts="
        )


def _from_number(domain: object, code: object) -> Status:
    """The domain comes from the programmer, but the code may come from a server."""
    if not isinstance(domain, (str, int)) or not isinstance(code, (str, int)):
        raise TypeError("the domain and the code must each be a name or an integer")
    if not isinstance(domain, str) and domain not in range(2**16):
        raise ValueError(f"the domain number {domain} does not fit in 16 bits")
    unnamed = Status(domain, 0)  # raises ValueError for an unknown domain
    if isinstance(code, int) and not -(2**31) <= code < 2**31:
        return unknown(f"{code} does not fit in 32 bits")
    if unnamed.domain == "errno" and code == 0:  # errno is often 0 after a timeout
        return no_response()
    try:
        return Status(domain, code)
    except ValueError as error:
        # Fauna classifies an unknown name by its HTTP status.
        return unnamed if unnamed.domain == "fauna" else unknown(str(error))


def _from_object(error: object, facts: int) -> Status:
    if isinstance(error, Status):
        return error
    if isinstance(error, BaseException):
        return _from_exception(error, facts)
    if isinstance(error, (bytes, bytearray)):
        error = error.decode(errors="replace")
    if isinstance(error, str):
        return _from_text(error)
    if isinstance(error, int):
        return unknown(f"{error} is ambiguous without a domain, as in from_error('errno', 5)")
    return unknown(f"{type(error).__qualname__} is neither an exception nor a code")


def _from_text(text: str) -> Status:
    if not text[:1].isdigit() or text.startswith("0x"):  # not "5:7", which may be a time
        try:
            return Status.parse(text)
        except ValueError:
            pass
    return unknown(
        "the text is not a code such as 'zookeeper:-4'; pass the exception itself, "
        "or use `derrno explain` for a log line"
    )


class LoopInDoubt(Exception):
    """The base of `InDoubt`, whose cause describes only the last attempt of a request."""


def wraps_doubt(error: BaseException, seen: tuple[int, ...] = ()) -> bool:
    """Returns whether the exception is an `InDoubt`, or wraps one."""
    if isinstance(error, LoopInDoubt):
        return True
    for inner in () if id(error) in seen else _unwrap(error):
        if wraps_doubt(inner, (*seen, id(error))):
            return True
    return False


def _revealed(error: BaseException, marks: int, known: int) -> int:
    """Returns the `known` facts together with those that the exception reveals."""
    facts = known | attached(error)
    if marks & CLIENT_CONNECT:
        facts |= NOT_SENT
    if marks & RESENDS:
        facts |= RESENT
    if marks & LATER_STEP:
        facts |= SEVERAL_STEPS
    if is_from_another_process(error):
        facts |= 0 if known & SENT_ONCE else RESENT
        facts |= 0 if known & SINGLE_STEP else SEVERAL_STEPS
    return facts


def known_doubt(
    error: BaseException, facts: int, outer: BaseException | None = None, is_labeled: bool = False
) -> int:
    """Returns the doubt of the recognized exceptions among `error` and those that it replaced,
    other than `outer`. An unrecognized one counts too if an exception with a `derrno_status` has
    replaced it, which is what `is_labeled` says of `error`.
    """
    if isinstance(error, LoopInDoubt):
        return UNKNOWN
    marks = marks_of(error)
    facts = _revealed(error, marks, facts)
    status = read(error, facts)
    if status is not None and status.domain:
        status = status._with(facts)
        return status._risk | _doubt_beneath(error, marks, status, facts, outer)
    doubt = EARLIER_STEP if _members(error) else 0
    if is_labeled and not _unwrap(error):
        doubt = UNRECOGNIZED._with(facts)._risk
    return doubt | _doubt_of_replaced(error, facts, outer, is_labeled)


def _doubt_beneath(
    error: BaseException, marks: int, status: Status, facts: int, outer: BaseException | None
) -> int:
    """Returns the doubt that a recognized exception hides, if its status is `status`."""
    is_label = hasattr(error, "derrno_status")
    doubt = EARLIER_STEP if _members(error) else 0
    if marks & KEY_CREATION:
        for earlier in contexts(error, outer)[1:]:
            if type(earlier).__name__ == "KeyWrongLastSequenceError":
                doubt |= known_doubt(earlier, facts, outer)
    if marks & RAISED_BY_CLIENT and not is_label:
        return doubt
    return doubt | _doubt_of_replaced(error, facts | status._facts & ~READ, outer, is_label)


def _doubt_of_replaced(
    error: BaseException, facts: int, outer: BaseException | None, is_labeled: bool
) -> int:
    doubt = 0
    for inner in _unwrap(error) or (being_handled(error),):
        if inner is not None and inner is not outer:
            doubt |= known_doubt(inner, facts, outer, is_labeled)
    return doubt


def reclassified(error: BaseException, status: Status, facts: int) -> Status:
    """Returns the status that a classifier chose for `error`, with the doubt that it would hide."""
    if status.advice == "continue" and (own := _from_exception(error, facts)) == status:
        return own
    status = status._with(facts)
    return _keeping(status, known_doubt(error, facts | status._facts & ~READ))


def _keeping(status: Status, doubt: int) -> Status:
    if doubt and status.advice == "continue":  # the loop would call again in spite of the doubt
        return unknown(f"{status} cannot continue a call that ended in doubt")
    is_hidden = doubt & ~status._risk and not status._risk & UNKNOWN
    return status._with(SEVERAL_STEPS) if is_hidden else status


def _from_exception(error: BaseException, facts: int) -> Status:
    if wraps_doubt(error):
        return unknown(f"a retry loop has already stopped in doubt ({error})")
    marks = marks_of(error)
    facts = _revealed(error, marks, facts)
    status = read(error, facts)
    if status is not None:
        if not status.domain:
            return status
        status = status._with(facts)
        return _keeping(status, _doubt_beneath(error, marks, status, facts, None))
    if _members(error):
        facts |= SEVERAL_STEPS
    if getattr(getattr(error, "last_attempt", None), "attempt_number", 1) > 1:  # tenacity
        facts |= RESENT
    if inner := _unwrap(error):
        return min((_from_exception(each, facts) for each in inner), key=_safety)
    name = f"{type(error).__module__}.{type(error).__qualname__}"
    return unknown(f"{name} is not a known exception")._with(attached(error) & NOT_SENT)


def _safety(status: Status) -> tuple[bool, ...]:
    return (
        status.may_retry("idempotent", transaction=True, new_session=True),
        status.may_retry("idempotent"),
        not status._risk & UNKNOWN,
    )


@cached
def _is_group(kind: type) -> bool:
    """Python 3.10 has exception groups only as a backport."""
    return any(base.__name__ == "BaseExceptionGroup" for base in kind.__mro__)


def _members(error: Any) -> list[BaseException]:
    return list(error.exceptions) if _is_group(type(error)) else []


def _unwrap(error: BaseException) -> list[BaseException]:
    return _members(error) or ([] if error.__cause__ is None else [error.__cause__])
