"""Finds the facts about a failed call that its traceback reveals.

Only the names of library functions are read, so a verdict does not depend on how the caller's line
is written. If a client renames one of them, the fact is missed; the tests use the real clients.
"""

from __future__ import annotations

import sys
import traceback
from typing import NamedTuple, cast

from ._facts import NO_FACTS, Facts


class Call(NamedTuple):
    """One frame of a traceback."""

    module: str
    function: str

    @property
    def package(self) -> str:
        return self.module.partition(".")[0]

    def is_in(self, functions: dict[str, set[str]]) -> bool:
        return self.function in functions.get(self.module, ())


def calls_of(error: BaseException) -> list[Call]:
    """Returns the frames of an exception's traceback, outermost first."""
    frames = traceback.walk_tb(error.__traceback__)
    return [Call(str(frame.f_globals.get("__name__")), frame.f_code.co_name) for frame, _ in frames]


def being_handled(error: BaseException) -> BaseException | None:
    """Returns the exception that the failed call was handling when it raised `error`, even with
    `from None`. One that an outer caller was already handling has nothing to do with the call.
    """
    caught = getattr(error.__context__, "__traceback__", None)
    frames = (frame for frame, _ in traceback.walk_tb(error.__traceback__))
    return error.__context__ if caught and caught.tb_frame in frames else None


def contexts(error: BaseException, outer: BaseException | None) -> list[BaseException]:
    """Returns the exception and those that led to it, back to but excluding `outer`."""
    chain = [error]
    while (context := chain[-1].__context__) not in (None, outer, *chain):
        chain.append(cast(BaseException, context))
    return chain


def hidden_by_cleanup(error: BaseException, outer: BaseException | None) -> list[Exception]:
    """Returns the exceptions that the application was handling when `error` was raised, as when a
    rollback fails after a commit. `outer` was being handled before the attempt began.

    Exceptions that a client or the standard library caught are left out, because the error that it
    raised already describes them.
    """
    chain, hidden = contexts(error, outer), []
    for later, earlier in zip(chain, chain[1:]):
        libraries = {type(each).__module__.partition(".")[0] for each in (later, earlier)}
        catcher = next((call.package for call in calls_of(earlier)), "")
        is_translated = later.__suppress_context__ or catcher in libraries | sys.stdlib_module_names
        if isinstance(earlier, Exception) and not is_translated:
            hidden.append(earlier)
    return hidden


def passed_through(error: BaseException, functions: dict[str, set[str]]) -> bool:
    """Returns whether the traceback includes one of the functions, which are listed by module."""
    return any(call.is_in(functions) for call in calls_of(error))


# The fault matrix shows that these clients do not connect in order to resend a request.
CLIENT_CONNECTS = {
    "kazoo.client": {"start"},
    "nats.aio.client": {"connect"},
    "psycopg.connection": {"connect"},
    "psycopg.connection_async": {"connect"},
}
# Any library can call these, also after it has delivered a first copy.
SOCKET_CONNECTS = {
    "asyncio.base_events": {"create_connection"},
    "asyncio.proactor_events": {"sock_connect"},
    "asyncio.selector_events": {"sock_connect"},
    "asyncio.unix_events": {"create_unix_connection"},
    "socket": {"create_connection"},
    "ssl": {"_real_connect"},
}
_RESENDS = {"kazoo.retry": {"__call__"}}
_LATER_STEPS = {
    "kazoo.client": {"_delete_recursive"},
    # A commit expires an object's attributes, so reading one afterwards sends a hidden query.
    "sqlalchemy.orm.attributes": {"_fire_loader_callables"},
    "sqlalchemy.orm.session": {"refresh"},
}


def visible_facts(error: BaseException) -> Facts:
    """Returns the facts that the traceback shows."""
    calls, facts = calls_of(error), NO_FACTS
    if passed_through(error, CLIENT_CONNECTS):
        facts |= Facts.NOT_SENT
    if passed_through(error, _RESENDS):
        facts |= Facts.RESENT
    if passed_through(error, _LATER_STEPS) or any(
        call.module in ("nats.js.kv", "nats.js.object_store") and callee.function == "purge_stream"
        for call, callee in zip(calls, calls[1:])
    ):
        facts |= Facts.SEVERAL_STEPS
    return facts
