"""Finds what the traceback of a failed call reveals.

Only the names of library functions are read, so a verdict does not depend on how the caller's line
is written. If a client renames one of them, the mark is missed; the tests use the real clients.

A traceback may add doubt. It removes doubt only for the clients and calls of the fault matrix.
"""

from __future__ import annotations

import sys
from types import FrameType
from typing import Final, cast

# The marks of a traceback, as bits.
CLIENT_CONNECT: Final = 1  # the matrix shows that this connect is not made in order to resend
SOCKET_CONNECT: Final = 2  # any library can call this, also after it has delivered a first copy
ASYNCPG_LOGIN: Final = 4
RESENDS: Final = 8
LATER_STEP: Final = 16
KEY_CREATION: Final = 32  # nats-py reads, and may write again, after a conflict
RAISED_BY_CLIENT: Final = 64  # a client of the matrix, whose exceptions account for their causes

_MARKS = {  # by function and module
    "connect": {
        "asyncpg.connection": ASYNCPG_LOGIN,
        "psycopg.connection": CLIENT_CONNECT,
        "psycopg.connection_async": CLIENT_CONNECT,
    },
    "create": {"nats.js.kv": KEY_CREATION},
    "create_connection": {"asyncio.base_events": SOCKET_CONNECT, "socket": SOCKET_CONNECT},
    "create_unix_connection": {"asyncio.unix_events": SOCKET_CONNECT},
    "sock_connect": {
        "asyncio.proactor_events": SOCKET_CONNECT,
        "asyncio.selector_events": SOCKET_CONNECT,
    },
    "_real_connect": {"ssl": SOCKET_CONNECT},
    "__call__": {"kazoo.retry": RESENDS},
    "_delete_recursive": {"kazoo.client": LATER_STEP},
    # A commit expires an object's attributes, so reading one afterwards sends a hidden query.
    "_fire_loader_callables": {"sqlalchemy.orm.attributes": LATER_STEP},
    "refresh": {"sqlalchemy.orm.session": LATER_STEP},
}
_PURGE_AFTER_WRITING = ("nats.js.kv", "nats.js.object_store")
_MATRIX_CLIENTS = ("fauna", "kazoo", "nats", "psycopg")


def _module(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__"))


def _package(frame: FrameType) -> str:
    return _module(frame).partition(".")[0]


def marks_of(error: BaseException) -> int:
    """Returns the marks of an exception's traceback."""
    marks, entry, caller = 0, error.__traceback__, None
    while entry is not None:
        frame = entry.tb_frame
        function = frame.f_code.co_name
        if function in _MARKS:
            marks |= _MARKS[function].get(_module(frame), 0)
        elif function == "purge_stream" and caller and _module(caller) in _PURGE_AFTER_WRITING:
            marks |= LATER_STEP
        entry, caller = entry.tb_next, frame
    return marks | RAISED_BY_CLIENT if caller and _package(caller) in _MATRIX_CLIENTS else marks


def is_from_another_process(error: BaseException) -> bool:
    """Returns whether a process pool has copied the exception, without its traceback and causes."""
    return type(error.__cause__).__name__ in ("RemoteTraceback", "_RemoteTraceback")


def being_handled(error: BaseException) -> BaseException | None:
    """Returns the exception that the failed call was handling when it raised `error`, even with
    `from None`. One that an outer caller was already handling has nothing to do with the call.
    """
    caught, entry = getattr(error.__context__, "__traceback__", None), error.__traceback__
    while caught and entry:
        if entry.tb_frame is caught.tb_frame:
            return error.__context__
        entry = entry.tb_next
    return None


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
        catcher = _package(earlier.__traceback__.tb_frame) if earlier.__traceback__ else ""
        is_library = catcher in libraries or catcher in sys.stdlib_module_names
        if isinstance(earlier, Exception) and not (later.__suppress_context__ or is_library):
            hidden.append(earlier)
    return hidden
