"""Reads the code from a client's exception.

Error messages quote user data, so no function here searches one. A message can select a code only
if it begins with the fixed words of the client or server.
"""

from __future__ import annotations

import errno
import functools
import re
import sys
from collections.abc import Callable
from typing import Any

from ._facts import NO_FACTS, NOT_SENT, RESENT, SENT_ONCE, SEVERAL_STEPS, SINGLE_STEP, Doubt, Facts
from ._foreign import ASYNCPG_LOGIN, CLIENT_CONNECT, SOCKET_CONNECT
from ._native import Status, by_text, from_fluss, from_sqlstate
from ._values import cached

Reader = Callable[[Any, type, int], Status | None]

ERROR_STATUSES = range(400, 600)


def unknown(note: str, native: int = 0) -> Status:
    return Status(0, native, note=note)


def read(error: BaseException, marks: int, facts: int) -> Status | None:
    """Returns the status of the exception itself, or None if it is not recognized."""
    name = type(error).__qualname__
    if (own := getattr(error, "derrno_status", None)) is not None:
        is_valid = isinstance(own, Status) and not own.ok
        return own if is_valid else unknown(f"{name}.derrno_status is not the Status of a failure")
    for reader, kind in _readers(type(error)):
        status = reader(error, kind, marks)
        if status is None:
            continue
        # Some exceptions are events rather than failures, such as kazoo's RWServerAvailable.
        if status.ok and status.name != kind.__name__:
            note = f"{name} is a failure, but carries the success code {status}"
            return unknown(note, status.native)
        assumed = _assumed_facts(error, marks, status, facts)
        return status._with(assumed) if assumed else status
    return None


@cached
def _readers(kind: type) -> list[tuple[Reader, type]]:
    bases = ((base, base.__module__.partition(".")[0]) for base in kind.__mro__)
    return [(reader, base) for base, package in bases for reader in _READERS.get(package, ())]


def _is(error: object, module: str, name: str) -> bool:
    """Like `isinstance`, but does not import the module, which may be slow or missing."""
    return isinstance(error, getattr(sys.modules.get(module), name, ()))


def _assumed_facts(error: Any, marks: int, status: Status, known: int) -> int:
    """Returns the doubt that the exception cannot rule out, unless the `known` facts do."""
    domain = status.domain
    if domain == "sqlite" and status.kind == "busy":
        # sqlite3 opens a transaction implicitly, and a busy commit leaves it open. Running its
        # statements again would repeat them.
        return 0 if known & SINGLE_STEP else SEVERAL_STEPS
    is_login = domain == "sqlstate" and marks & ASYNCPG_LOGIN
    if (domain in ("errno", "gai", "x509") or is_login) and status.effect == "not_applied":
        # A library may have been connecting in order to resend, as xmlrpc.client does.
        is_file = getattr(error, "filename", None) is not None
        return 0 if is_file or known & (SENT_ONCE | NOT_SENT) else RESENT
    return 0


def _status(status: object) -> int:
    """Returns an HTTP status as a context, or 0 if it is not an error status."""
    return status if isinstance(status, int) and status in ERROR_STATUSES else 0


# Each client has one reader function, which returns None for an exception that it does not
# recognize.


@functools.lru_cache(256)
def _class(domain: str, kind: Any) -> Status | None:
    for name in (f"{kind.__module__}.{kind.__qualname__}", kind.__qualname__):
        try:
            return Status(domain, name)
        except ValueError:
            pass
    return None


def _kazoo(error: Any, kind: type, marks: int) -> Status | None:
    """Classifies by exception class, because ConnectionClosedError has the same number as an
    expired session.
    """
    return _class("kazoo", kind)


_NO_RESPONDERS = 503
_NATS_PREFIX = "nats: "


def _nats(error: Any, kind: type, marks: int) -> Status | None:
    """Classifies by the JetStream error code and description, falling back to the status and then
    to the exception class.
    """
    # nats-jetstream calls the number `error_code`, and nats-core stores the status as a string.
    number = getattr(error, "err_code", None) or getattr(error, "error_code", None)
    status = int(error.status) if kind.__name__ == "StatusError" else getattr(error, "code", None)
    text = _bytes(getattr(error, "description", None) or "")
    if isinstance(number, int) and number:
        variant = by_text("jetstream", number, text)
        return (
            variant if variant and variant.context else Status("jetstream", number, _status(status))
        )
    if isinstance(status, int) and status:
        known = by_text("nats_status", status, text) or Status("nats_status", status)
        # "No responders" has no description. A 503 with a description is a JetStream error, such as
        # "raft: not leader".
        if known.context or status != _NO_RESPONDERS or not text:
            return known
    elif kind.__name__ == "ServiceUnavailableError":
        if _is(error.__context__, "nats.errors", "NoRespondersError"):
            return Status("nats_status", _NO_RESPONDERS)
    elif type(error) is getattr(sys.modules.get("nats.errors"), "Error", None):
        # nats-py raises the text of the server's `-ERR` as its base class.
        line = str(error).removeprefix(_NATS_PREFIX).strip("'")
        if reported := by_text("nats_err", None, _bytes(line)):
            return reported
    return _class("nats_client", kind)


def _bytes(text: object) -> bytes:
    return str(text).encode(errors="replace")


def _dqlitepy(error: Any, kind: type, marks: int) -> Status | None:
    """Classifies by exception class, because dqlitepy's numbers differ from those in dqlite.h."""
    return _class("dqlitepy", kind)


def _fluss(error: Any, kind: type, marks: int) -> Status | None:
    """Classifies by error number and message. FlussError's module is `builtins`."""
    number = getattr(error, "error_code", None)
    is_client_error = kind is getattr(sys.modules.get("fluss"), "FlussError", None)
    return (
        from_fluss(number, _bytes(error.message))
        if is_client_error and isinstance(number, int)
        else None
    )


def _fauna(error: Any, kind: type, marks: int) -> Status | None:
    """Classifies by Fauna's error code and HTTP status if present, and otherwise by the driver's
    exception class.
    """
    name, status = getattr(error, "code", None), getattr(error, "status_code", None)
    if isinstance(status, int) and isinstance(name, str):
        try:
            return Status("fauna", name).with_context(_status(status))
        except ValueError:  # an unknown name is classified by its HTTP status
            return Status("fauna", 0, _status(status))
    code = _class("fauna_driver", kind)
    # The driver wraps the exceptions of httpx. It resends only queries that were throttled.
    cause = error.__cause__
    if code and type(cause).__module__ == "httpx" and type(cause).__name__ in _HTTPX_UNSENT:
        return code.with_facts(Facts.NOT_SENT)
    return code


_HTTPX_UNSENT = ("ConnectError", "ConnectTimeout", "PoolTimeout")


def _sqlite3(error: Any, kind: type, marks: int) -> Status | None:
    number = getattr(error, "sqlite_errorcode", None)
    if isinstance(number, int):
        return by_text("sqlite", number, _bytes(error)) or Status("sqlite", number)
    if _is(error, "sqlite3", "Error"):
        return unknown(
            "this sqlite3 exception has no code; only database errors have one, "
            "and only in Python 3.11 or later"
        )
    return None


def _sqlstate(error: Any, kind: type, marks: int) -> Status | None:
    """Reads the fields of the server's response from psycopg, psycopg2 or asyncpg."""
    state = getattr(error, "sqlstate", None) or getattr(error, "pgcode", None)
    if not isinstance(state, str):
        return None
    if diag := getattr(error, "diag", None):
        severity, message = diag.severity_nonlocalized, diag.message_primary
    else:
        severity, message = error.severity_en, error.message
    status = from_sqlstate(state, severity or "", message or "")
    if severity not in ("FATAL", "PANIC") or marks & ASYNCPG_LOGIN:
        return status
    # The code says why the session ended, which can happen after a commit. It is kept only if it
    # already describes a lost connection.
    is_kept = status.advice == "reconnect" and status.doubt & (Doubt.COMMIT | Doubt.UNKNOWN)
    return status if is_kept or status.effect == "applied" else Status("sqlstate", "08006")


def _libpq(error: Any, kind: type, marks: int) -> Status | None:
    """Classifies the errors of psycopg that have no SQLSTATE, which include a failed login."""
    text = str(error)
    if kind.__name__ == "OperationalError" and marks & CLIENT_CONNECT:
        # The traceback proves that nothing was sent. The server's reason can only stop a retry.
        reason = text.partition("FATAL:  ")[2]
        states = (state for state, words in _LOGIN_ERRORS.items() if re.match(words, reason))
        return from_sqlstate(next(states, "08001"), "FATAL", "")
    if re.fullmatch(_CLOSED, text):
        return Status("sqlstate", "08003").with_facts(Facts.NOT_SENT)
    return Status("sqlstate", "08006") if re.match(_LIBPQ_BROKEN, text) else None


_LOGIN_ERRORS = {
    "28P01": "password authentication failed for user ",
    "28000": r'no pg_hba\.conf entry |pg_hba\.conf rejects |role "|\w+ authentication failed for ',
    "3D000": 'database ".*" does not exist',
    "42501": "permission denied for database ",
    "53300": "sorry, too many clients|remaining connection slots |too many connections for ",
    "57P03": "the database system is ",
}
_CLOSED = r"the connection is closed|(sending [a-z ]+ failed: )?no connection to the server\n?"
_LIBPQ_CALLS = "close|consuming|describe|executing|flush|preparing|receiving|sending|setting"
_LIBPQ_BROKEN = (
    f"(({_LIBPQ_CALLS})[a-z ]* failed: )?"
    "(server closed the connection unexpectedly|could not (receive data from|send data to) server"
    "|SSL (SYSCALL )?error: |SSL connection has been closed unexpectedly"
    "|no connection to the server"
    "|terminating connection |the connection is (lost|closed)|connection socket closed)"
    # psycopg 3.3 discards the error that ends a session just after the result of a COMMIT.
    r"|received \d+ results from command 'COMMIT'"
)


def _timeout(error: Any, kind: type, marks: int) -> Status | None:
    """Recognizes the caller's own timer, which has no errno and leaves the connection open. In
    Python 3.10, asyncio and concurrent.futures have their own classes.
    """
    if kind.__name__ != "TimeoutError" or getattr(error, "errno", None):
        return None
    return None if marks & SOCKET_CONNECT else Status("errno", "CALLER_TIMEOUT")


def _os(error: Any, kind: type, marks: int) -> Status | None:
    """Looks up an errno by its name, which is portable. SSL and resolver errors whose number is not
    an errno are skipped.
    """
    if _is(error, "ssl", "SSLCertVerificationError"):
        return Status("x509", error.verify_code)
    if not isinstance(error, OSError):
        return None
    if _is(error, "ssl", "SSLError") or _is(error, "socket", "herror"):
        return None
    try:
        if _is(error, "socket", "gaierror"):
            socket = sys.modules["socket"]
            known = {getattr(socket, name): name for name in dir(socket) if name.startswith("EAI_")}
            return Status("gai", known.get(error.errno, ""))
        name = errno.errorcode.get(error.errno or 0, "") or _NAMES.get(kind, "")
        if marks & SOCKET_CONNECT:
            # asyncio reports no number if several addresses failed.
            return Status("errno", name or "ENOTCONN", "CONNECT").with_facts(Facts.NOT_SENT)
        is_refused_locally = error.filename is not None and name in _FILE_REFUSALS
        return Status("errno", name).with_facts(Facts.NOT_SENT if is_refused_locally else NO_FACTS)
    except ValueError:
        return None


# These numbers are in doubt only because `recv` can return them, and `recv` has no file name.
_FILE_REFUSALS = ("EACCES", "EINVAL", "ENODEV", "ENOTSUP", "EOPNOTSUPP", "EPERM")


def _grpc(error: Any, kind: type, marks: int) -> Status | None:
    """Classifies by grpcio's status, refined by its message. For etcd, the message alone identifies
    the code.

    A failed connect stays in doubt. Only the message shows it, a server can forward that message,
    and grpcio does not report whether a retryPolicy made earlier attempts.
    """
    status = getattr(error, "code", None)
    number = status().value[0] if callable(status) and status() is not None else None
    if not isinstance(number, int):
        return None
    text = _bytes(error.details() or "")
    return by_text("etcd", None, text) or by_text("grpc", number, text) or Status("grpc", number)


_NAMES: dict[type, str] = {  # asyncio and others raise these without a number
    BrokenPipeError: "EPIPE",
    ConnectionAbortedError: "ECONNABORTED",
    ConnectionRefusedError: "ECONNREFUSED",
    ConnectionResetError: "ECONNRESET",
    TimeoutError: "ETIMEDOUT",
}

_READERS: dict[str, tuple[Reader, ...]] = {
    # The clients of the fault matrix.
    "builtins": (_fluss, _timeout, _os),
    "dqlitepy": (_dqlitepy,),
    "fauna": (_fauna,),
    "kazoo": (_kazoo,),
    "nats": (_nats,),
    "psycopg": (_sqlstate, _libpq),
    # These do not resend, and only their code is read.
    "asyncio": (_timeout,),
    "asyncpg": (_sqlstate,),
    "concurrent": (_timeout,),
    "grpc": (_grpc,),
    "psycopg2": (_sqlstate,),
    "sqlite3": (_sqlite3,),
}
