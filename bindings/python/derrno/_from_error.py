"""`from_error`, which converts an exception or a number to a code.

Error messages quote user data, so no function here searches one. A message can select a code only
if it begins with the fixed words of the client or server.
"""

from __future__ import annotations

import errno
import re
import socket
import sqlite3
import ssl
import sys
from collections.abc import Callable
from typing import Any

from ._facts import NO_FACTS, Doubt, Facts, checked
from ._native import (
    Code,
    Status,
    by_text,
    context_names,
    from_fluss,
    from_sqlstate,
    status_domains,
)
from ._traceback import calls_of, is_connecting, is_reloading, visible_facts

_ERROR_STATUSES = range(400, 600)


def from_error(
    error: object,
    code: int | str | None = None,
    /,
    *,
    facts: Facts = NO_FACTS,
    context: str | int | None = None,
    wrapped: bool = False,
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

    With `wrapped=True`, an unrecognized exception is unwrapped through `__cause__`, SQLAlchemy's
    `orig`, tenacity's last attempt, or the members of an exception group. For a group, the result
    is the status of the member that is least safe to retry.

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
    ...     from_error(error).domain, from_error(error, wrapped=True).domain
    ('', 'errno')
    """
    checked(facts)
    if isinstance(error, Code):
        raise TypeError("a Code lacks the facts of the call; pass the Status that it came from")
    if context is not None:
        _check_context(context)
    if code is not None:
        if wrapped:
            raise TypeError("wrapped=True applies to an exception, not to a domain and a code")
        found = _from_number(error, code)
    else:
        try:
            found = _from_object(error, facts, wrapped)
        except Exception as failure:  # for example, a property or __str__ that raises
            names = type(error).__qualname__, type(failure).__qualname__
            found = _unknown("{} could not be read: {}".format(*names))
    if context is not None and found.domain:
        if isinstance(context, int) and found.domain not in status_domains():
            raise ValueError(f"the codes of {found.domain} do not have an HTTP status")
        found = found.with_context(context)
    return found.with_facts(facts)


def no_response() -> Status:
    """Returns the code for "the request was sent, but no response arrived". It is never a success.

    >>> no_response().effect
    'maybe_applied'
    """
    return Status("errno", "NO_RESPONSE")


def _unknown(note: str, native: int = 0) -> Status:
    return Status(0, native, note=note)


def _check_context(context: object) -> None:
    """Rejects a context that is wrong for every error, so that it cannot go unnoticed."""
    if isinstance(context, bool) or not isinstance(context, (str, int)):
        raise TypeError(f"context must be a context's name or an HTTP status, not {context!r}")
    if context not in (context_names() if isinstance(context, str) else _ERROR_STATUSES):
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
        return _unknown(f"{code} does not fit in 32 bits")
    if unnamed.domain == "errno" and code == 0:  # errno is often 0 after a timeout
        return no_response()
    try:
        return Status(domain, code)
    except ValueError as error:
        # Fauna classifies an unknown name by its HTTP status.
        return unnamed if unnamed.domain == "fauna" else _unknown(str(error))


def _from_object(error: object, facts: Facts, wrapped: bool) -> Status:
    if isinstance(error, Status):
        return error
    # confluent-kafka's KafkaError can be raised, but isinstance() does not consider it an
    # exception.
    if isinstance(error, BaseException) or type(error).__module__ == "confluent_kafka.cimpl":
        return _from_exception(error, facts, wrapped)
    if isinstance(error, (bytes, bytearray)):
        error = error.decode(errors="replace")
    if isinstance(error, str):
        return _from_text(error)
    if isinstance(error, int):
        return _unknown(f"{error} is ambiguous without a domain, as in from_error('errno', 5)")
    return _unknown(f"{type(error).__qualname__} is neither an exception nor a code")


def _from_text(text: str) -> Status:
    if not text[:1].isdigit() or text.startswith("0x"):  # not "5:7", which may be a time
        try:
            return Status.parse(text)
        except ValueError:
            pass
    return _unknown(
        "the text is not a code such as 'zookeeper:-4'; pass the exception itself, "
        "or use `derrno explain` for a log line"
    )


def _from_exception(error: Any, facts: Facts, wrapped: bool) -> Status:
    for kind in type(error).__mro__:
        for reader in _READERS.get(kind.__module__.partition(".")[0], ()):
            code = reader(error, kind)
            if code is None:
                continue
            # Some exceptions are events rather than failures: Kafka's _PARTITION_EOF, kazoo's
            # RWServerAvailable.
            is_event = code.name == kind.__name__ or (code.domain == "kafka" and code.native != 0)
            if code.ok and not is_event:
                return _unknown(
                    f"{type(error).__qualname__} is a failure, but carries the success code {code}",
                    code.native,
                )
            return code.with_facts(visible_facts(error, code)) if code.domain else code
    inner = _unwrap(error)
    if wrapped and inner:
        if getattr(getattr(error, "last_attempt", None), "attempt_number", 1) > 1:  # tenacity
            facts |= Facts.RESENT
        if is_reloading(error):
            facts |= Facts.SEVERAL_STEPS
        # The facts are applied first, because they can change which member is the least safe.
        codes = [_from_exception(each, facts, wrapped).with_facts(facts) for each in inner]
        return min(codes, key=_safety)
    hint = "; to classify what it wraps, use from_error(error, wrapped=True)" if inner else ""
    kind = type(error)
    return _unknown(f"{kind.__module__}.{kind.__qualname__} is not a known exception{hint}")


def _safety(code: Status) -> tuple[bool, ...]:
    return (
        code.effect != "maybe_applied",
        Doubt.UNKNOWN not in code.doubt,
        code.effect != "applied",
        code.may_retry(),
        code.may_retry("idempotent"),
        code.may_retry(transaction=True),
    )


def _unwrap(error: Any) -> list[BaseException]:
    """Returns the members of an exception group, or the exception that this one wraps."""
    members = getattr(error, "exceptions", None)
    last = getattr(error, "last_attempt", None)  # tenacity's Future
    inner = (
        list(members)
        if isinstance(members, tuple)
        else [getattr(error, "orig", None), last and last.exception(), error.__cause__]
    )
    found = [each for each in inner if isinstance(each, BaseException)]
    return found if isinstance(members, tuple) else found[:1]


def _failed_connect(name: str) -> Status:
    return Status("errno", name, "CONNECT").with_facts(Facts.NOT_SENT)


def _status(status: object) -> int:
    """Returns an HTTP status as a context, or 0 if it is not an error status."""
    return status if isinstance(status, int) and status in _ERROR_STATUSES else 0


# Each client has one reader function, which returns None for an exception that it does not
# recognize.


def _class(domain: str, kind: type) -> Status | None:
    for name in (f"{kind.__module__}.{kind.__qualname__}", kind.__qualname__):
        try:
            return Status(domain, name)
        except ValueError:
            pass
    return None


def _derrno(error: Any, kind: type) -> Status:
    """Treats InDoubt as unknown, because the code of its last error could make an outer loop
    retry the whole request.
    """
    return _unknown(f"the retry loop has already stopped ({error})")


def _kazoo(error: Any, kind: type) -> Status | None:
    """Classifies by exception class, because ConnectionClosedError has the same number as an
    expired session.
    """
    return _class("kazoo", kind)


_NATS_BEFORE_SENDING = {"nats.aio.client": {"publish", "subscribe", "_request_new_style"}}
_NO_RESPONDERS = 503


def _nats(error: Any, kind: type) -> Status | None:
    """Classifies by the JetStream error code and description, falling back to the status and then
    to the exception class.
    """
    calls = calls_of(error)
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
        if calls and calls[-1].is_in({"nats.js.manager": {"_api_request"}}):
            return Status("nats_status", _NO_RESPONDERS)
    code = _class("nats_client", kind)
    is_closed = kind.__name__ in ("ConnectionClosedError", "ConnectionDrainingError")
    if code and is_closed and calls and calls[-1].is_in(_NATS_BEFORE_SENDING):
        return code.with_facts(Facts.NOT_SENT)
    return code


def _bytes(text: object) -> bytes:
    return str(text).encode(errors="replace")


def _dqlitepy(error: Any, kind: type) -> Status | None:
    """Classifies by exception class, because dqlitepy's numbers differ from those in dqlite.h."""
    return _class("dqlitepy", kind)


def _fluss(error: Any, kind: type) -> Status | None:
    """Classifies by error number, and by message for client-side errors. FlussError's module is
    `builtins`.
    """
    number = getattr(error, "error_code", None)
    is_client_error = kind is getattr(sys.modules.get("fluss"), "FlussError", None)
    return (
        from_fluss(number, _bytes(error.message))
        if is_client_error and isinstance(number, int)
        else None
    )


def _fauna(error: Any, kind: type) -> Status | None:
    """Classifies by Fauna's error code and HTTP status if present, and otherwise by the driver's
    exception class.
    """
    name, status = getattr(error, "code", None), getattr(error, "status_code", None)
    if isinstance(status, int) and isinstance(name, str):
        return _from_number("fauna", name).with_context(_status(status))
    code = _class("fauna_driver", kind)
    # The driver wraps the exceptions of httpx.
    cause = error.__cause__
    if code and type(cause).__module__ == "httpx" and type(cause).__name__ in _UNSENT:
        return code.with_facts(Facts.NOT_SENT | visible_facts(cause, code))
    return code


def _kafka(error: Any, kind: type) -> Status | None:
    """Classifies by kafka-python's error number, or by exception class if there is none."""
    number = getattr(error, "errno", None)
    code = Status("kafka", number) if isinstance(number, int) else _class("kafka", kind)
    is_unsent = kind.__name__ == "NoBrokersAvailable"
    return code.with_facts(Facts.NOT_SENT) if code and is_unsent else code


def _confluent_kafka(error: Any, kind: type) -> Status | None:
    """Classifies a KafkaError, which is not an exception, or a KafkaException that wraps one."""
    held = error.args[0] if isinstance(error, BaseException) and error.args else error
    is_client_error = (
        type(held).__module__ == "confluent_kafka.cimpl" and type(held).__name__ == "KafkaError"
    )
    return Status("kafka", held.code()) if is_client_error else None


def _sqlite3(error: Any, kind: type) -> Status | None:
    number = getattr(error, "sqlite_errorcode", None)
    if isinstance(number, int):
        return by_text("sqlite", number, _bytes(error)) or Status("sqlite", number)
    if issubclass(kind, sqlite3.Error):
        return _unknown(
            "this sqlite3 exception has no code; only database errors have one, "
            "and only in Python 3.11 or later"
        )
    return None


def _psycopg(error: Any, kind: type) -> Status | None:
    """Classifies by SQLSTATE. libpq's own errors, which include a failed login, have none."""
    state = getattr(error, "sqlstate", None) or getattr(error, "pgcode", None)
    diag, text = getattr(error, "diag", None), str(error)
    if isinstance(state, str):
        severity = getattr(diag, "severity_nonlocalized", None) or ""
        return from_sqlstate(state, severity, getattr(diag, "message_primary", None) or "")
    if kind.__name__ == "OperationalError" and is_connecting(error):
        # The traceback proves that nothing was sent. The server's reason can only stop a retry.
        reason = text.partition("FATAL:  ")[2]
        states = (state for state, words in _LOGIN_ERRORS.items() if re.match(words, reason))
        return from_sqlstate(next(states, "08001"), "FATAL", "")
    if _CLOSED.fullmatch(text):
        return Status("sqlstate", "08003").with_facts(Facts.NOT_SENT)
    return Status("sqlstate", "08006") if _LIBPQ_BROKEN.match(text) else None


def _psycopg_pool(error: Any, kind: type) -> Status | None:
    is_waiting = kind.__name__ in ("PoolTimeout", "TooManyRequests")
    return Status("sqlstate", "08001").with_facts(Facts.NOT_SENT) if is_waiting else None


_LOGIN_ERRORS = {
    "28P01": "password authentication failed for user ",
    "28000": r'no pg_hba\.conf entry |pg_hba\.conf rejects |role "|\w+ authentication failed for ',
    "3D000": 'database ".*" does not exist',
    "42501": "permission denied for database ",
    "53300": "sorry, too many clients|remaining connection slots |too many connections for ",
    "57P03": "the database system is ",
}
_CLOSED = re.compile(
    r"(the |cannot perform operation: )?connection (is|already) closed"
    r"|(sending [a-z ]+ failed: )?no connection to the server\n?"
    r"|cannot call \w+\.\w+\(\): the underlying connection is closed"
)
_LIBPQ_BROKEN = re.compile(
    "(consuming input failed: |sending [a-z ]+ failed: |flushing failed: )?"
    "(server closed the connection unexpectedly|could not (receive data from|send data to) server"
    "|SSL (SYSCALL )?error: |SSL connection has been closed unexpectedly"
    "|terminating connection |the connection is lost|connection socket closed)"
)


def _asyncpg(error: Any, kind: type) -> Status | None:
    """Classifies by SQLSTATE. asyncpg reports 08003 even if the connection broke during a
    statement, so that case is converted to 08006.
    """
    state, text = getattr(error, "sqlstate", None), str(error)
    if isinstance(state, str):
        broken = state == "08003" and text.startswith("connection was closed in the middle of")
        return from_sqlstate(
            "08006" if broken else state, getattr(error, "severity_en", None) or "", text
        )
    is_closed = _CLOSED.fullmatch(text)
    return Status("sqlstate", "08003").with_facts(Facts.NOT_SENT) if is_closed else None


_TOO_MANY_REQUESTS = 429


def _http(error: Any, kind: type) -> Status | None:
    """Classifies by HTTP status, falling back to the exception class, which shows whether the
    request was sent.
    """
    response = getattr(error, "response", None)
    if isinstance(response, dict):  # botocore, whose services may report throttling as 400
        if response.get("Error", {}).get("Code") in _THROTTLED:
            return Status("http", _TOO_MANY_REQUESTS)
        status = response.get("ResponseMetadata", {}).get("HTTPStatusCode")
    else:
        status = getattr(response, "status_code", None) or getattr(error, "status", None)
    if isinstance(status, int) and status:
        return Status("http", status)
    # requests wraps urllib3, whose MaxRetryError wraps the last error.
    wrapped = (getattr(each, "reason", each) for each in (error, *error.args[:1]))
    names = [kind.__name__, *(type(each).__name__ for each in wrapped)]
    unsent = next((_UNSENT[name] for name in names if name in _UNSENT), None)
    if unsent or "SSLError" in names or kind.__name__ == "ClientConnectorCertificateError":
        cause = _socket_error(error)
        if isinstance(cause, ssl.SSLCertVerificationError):
            return Status("x509", cause.verify_code).with_facts(Facts.NOT_SENT)
        # The same TLS error can also be raised while reading a response.
        if unsent or any(call.function == "do_handshake" for call in calls_of(cause)):
            return _failed_connect(unsent or "ECONNRESET")
        return Status("errno", "ECONNRESET")
    return Status("errno", _BROKEN[kind.__name__]) if kind.__name__ in _BROKEN else None


def _socket_error(error: BaseException | None) -> BaseException | None:
    """Returns the standard library's exception that an HTTP client wrapped. Any exceptions before
    it in the chain may belong to another request.
    """
    while error is not None:
        if isinstance(error, OSError) and type(error).__module__ in ("builtins", "socket", "ssl"):
            return error
        error = error.__cause__ or error.__context__
    return None


_THROTTLED = {
    "EC2ThrottledException",
    "ProvisionedThroughputExceededException",
    "RequestLimitExceeded",
    "RequestThrottled",
    "RequestThrottledException",
    "SlowDown",
    "ThrottledException",
    "Throttling",
    "ThrottlingException",
    "TooManyRequestsException",
}
_UNSENT = {
    "ClientConnectorError": "ECONNREFUSED",
    "ConnectError": "ECONNREFUSED",
    "ConnectTimeout": "ETIMEDOUT",
    "ConnectTimeoutError": "ETIMEDOUT",
    "ConnectionTimeoutError": "ETIMEDOUT",
    "EndpointConnectionError": "ECONNREFUSED",
    "NameResolutionError": "EHOSTUNREACH",
    "NewConnectionError": "ECONNREFUSED",
    "PoolTimeout": "ETIMEDOUT",
    "ProxyConnectionError": "ECONNREFUSED",
}
_BROKEN = {
    "ChunkedEncodingError": "ECONNRESET",
    "ClientOSError": "ECONNRESET",
    "ClientPayloadError": "ECONNRESET",
    "ConnectionClosedError": "ECONNRESET",
    "ConnectionError": "ECONNRESET",
    "ProtocolError": "ECONNRESET",
    "ReadError": "ECONNRESET",
    "ReadTimeout": "ETIMEDOUT",
    "ReadTimeoutError": "ETIMEDOUT",
    "RemoteProtocolError": "ECONNRESET",
    "ServerDisconnectedError": "ECONNRESET",
    "ServerTimeoutError": "ETIMEDOUT",
    "WriteError": "ECONNRESET",
    "WriteTimeout": "ETIMEDOUT",
}


def _redis(error: Any, kind: type) -> Status | None:
    """Classifies by the server's error prefix or its exception class. A failure without a response
    maps to an errno.
    """
    name, text = kind.__name__, str(error)
    is_pipelined = text.startswith("Command # ")
    if is_pipelined:
        # The message quotes the command's arguments, which can contain the separator too.
        parts = text.split(") of pipeline caused error: ")
        text = parts[1] if len(parts) == 2 else ""
    reported = _redis_reply(error, kind, text)
    if reported is not None:
        # A transaction raises an error from this function only if no command ran.
        is_aborted = [call.function for call in calls_of(error)[-1:]] == ["_execute_transaction"]
        is_partial = is_pipelined and not is_aborted
        return reported.with_facts(Facts.SEVERAL_STEPS) if is_partial else reported
    if text in _POOL_EXHAUSTED:
        return _failed_connect("EAGAIN")
    if name == "DataError":  # a value that the client cannot encode
        return Status("errno", "EINVAL").with_facts(Facts.NOT_SENT)
    if name in _REDIS_UNSENT and is_connecting(error):
        return _failed_connect(_REDIS_UNSENT[name])
    return Status("errno", _REDIS_ERRNOS[name]) if name in _REDIS_ERRNOS else None


def _redis_reply(error: Any, kind: type, text: str) -> Status | None:
    """redis-py strips the prefix from some errors. Version 8 keeps it in `status_code`; for older
    versions, the prefix is inferred from the exception class and the message.
    """
    is_noauth = kind.__name__ == "AuthenticationError" and text.startswith(_NOAUTH)
    word = "NOAUTH" if is_noauth else getattr(error, "status_code", None)
    if word:
        return by_text("redis", None, _bytes(f"{word} {text}")) or Status("redis", 0)
    if kind.__name__ in ("AuthenticationError", "ConnectionError", "ResponseError"):
        reported = by_text("redis", None, _bytes(f"ERR {text}"))
        if reported is not None and reported.context:
            return reported
    if kind.__name__ == "ResponseError":
        return by_text("redis", None, _bytes(text)) or Status("redis", "ERR")
    return _class("redis", kind)


_NOAUTH = ("Authentication required", "HELLO must be called with the client already authenticated")
_POOL_EXHAUSTED = ("No connection available.", "Too many connections")
_REDIS_UNSENT = {"ConnectionError": "ECONNREFUSED", "TimeoutError": "ETIMEDOUT"}
_REDIS_ERRNOS = {
    "ConnectionError": "ECONNRESET",
    "InvalidResponse": "EPROTO",
    "TimeoutError": "ETIMEDOUT",
}


def _os(error: Any, kind: type) -> Status | None:
    """Looks up an errno by its name, which is portable. SSL and resolver errors whose number is not
    an errno are skipped.
    """
    if isinstance(error, ssl.SSLCertVerificationError):
        return Status("x509", error.verify_code)
    if not isinstance(error, OSError) or isinstance(error, (ssl.SSLError, socket.herror)):
        return None
    try:
        if isinstance(error, socket.gaierror):
            known = {getattr(socket, name): name for name in dir(socket) if name.startswith("EAI_")}
            return Status("gai", known.get(error.errno, ""))
        name = errno.errorcode.get(error.errno or 0, "") or _NAMES.get(kind, "")
        if is_connecting(error):
            # asyncio reports no number if several addresses failed.
            return _failed_connect(name or "ENOTCONN")
        is_refused_locally = error.filename is not None and name in _FILE_REFUSALS
        return Status("errno", name).with_facts(Facts.NOT_SENT if is_refused_locally else NO_FACTS)
    except ValueError:
        return None


# These numbers are in doubt only because `recv` can return them, and `recv` has no file name.
_FILE_REFUSALS = ("EACCES", "EINVAL", "ENODEV", "ENOTSUP", "EOPNOTSUPP", "EPERM")


def _grpc(error: Any, kind: type) -> Status | None:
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

_READERS: dict[str, tuple[Callable[[Any, type], Status | None], ...]] = {
    "aiohttp": (_http,),
    "asyncpg": (_asyncpg,),
    "botocore": (_http,),
    "builtins": (_fluss, _os),
    "cimpl": (_confluent_kafka,),
    "confluent_kafka": (_confluent_kafka,),
    "derrno": (_derrno,),
    "dqlitepy": (_dqlitepy,),
    "fauna": (_fauna,),
    "grpc": (_grpc,),
    "httpx": (_http,),
    "kafka": (_kafka,),
    "kazoo": (_kazoo,),
    "nats": (_nats,),
    "psycopg": (_psycopg,),
    "psycopg2": (_psycopg,),
    "psycopg_pool": (_psycopg_pool,),
    "redis": (_redis,),
    "requests": (_http,),
    "sqlite3": (_sqlite3,),
    "urllib3": (_http,),
}
