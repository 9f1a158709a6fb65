"""`from_error`, which converts an exception, an error message or a number to a code."""

from __future__ import annotations

import errno
import re
import socket
import sqlite3
import ssl
import sys
import traceback
from collections.abc import Callable
from types import FrameType
from typing import Any

from ._native import Code, by_text, domains, from_fluss, from_mysql, recognise, from_sqlstate
from ._steps import had_several_steps

_CONFIDENT = {"sure", "likely"}


def from_error(
    x: object, code: int | str | None = None, /, *, context: int = 0, wrapped: bool = False
) -> Code:
    """Returns the code for an exception, an error message, or a domain plus an error number or
    name.

    This function never raises an exception, so it cannot mask the original error. For unrecognized
    input, it returns a code without a domain: the code is `unlisted`, its `may_retry()` method
    returns False, and its `note` explains what was missing.

    With `wrapped=True`, an unrecognized exception is unwrapped through `__cause__`, SQLAlchemy's
    `orig`, tenacity's last attempt, or the members of an exception group. For a group, the result
    is the code of the member that is least safe to retry.

    >>> from_error("zookeeper", -4).effect
    'maybe_applied'
    >>> from_error("zookeeper", "NONODE").kind, from_error("fauna", "time_out", context=503).effect
    ('not_found', 'maybe_applied')
    >>> from_error("exec: database is locked (code 517)")
    <derrno.Code sqlite:517 SQLITE_BUSY_SNAPSHOT>
    >>> import sqlite3
    >>> try:
    ...     sqlite3.connect(":memory:").execute("SELECT * FROM none")
    ... except sqlite3.Error as error:
    ...     from_error(error).kind
    'invalid_argument'
    >>> from_error(KeyError("x")).note
    'builtins.KeyError is not a known exception; to classify its text, use from_error(str(error))'
    >>> try:
    ...     raise RuntimeError("the order was not stored") from TimeoutError()
    ... except RuntimeError as error:
    ...     from_error(error).domain, from_error(error, wrapped=True).domain
    ('', 'errno')
    """
    try:
        if isinstance(x, Code):
            return x
        # confluent-kafka's KafkaError can be raised, but isinstance() does not consider it an
        # exception.
        if isinstance(x, BaseException) or type(x).__module__ == "confluent_kafka.cimpl":
            return _from_exception(x, wrapped)
        if code is not None:
            return _from_number(x, code, context)
        if isinstance(x, (str, bytes, bytearray)):
            return _from_text(x)
        if isinstance(x, int):
            return _unknown(
                f"{x!r} is ambiguous without a domain; specify one, as in from_error('zookeeper', {x!r})"
            )
        return _unknown(
            f"{type(x).__qualname__} is neither an exception nor a string; pass one of those, or a domain and a code"
        )
    except Exception as error:  # for example, a property or __str__ that raises
        return _unknown(f"{type(x).__qualname__} could not be read: {type(error).__qualname__}")


def no_response() -> Code:
    """Returns the code for "the request was sent, but no response arrived". It is never a success.

    >>> no_response().effect
    'maybe_applied'
    """
    return Code("errno", "NO_RESPONSE")


def _unknown(note: str, native: int = 0) -> Code:
    return Code(0, native, note=note)


def _from_number(domain: object, code: int | str, context: int) -> Code:
    try:
        if isinstance(domain, (str, int)) and isinstance(code, (int, str)):
            found = Code(domain, code, context)
            # errno is often 0 after a timeout.
            return no_response() if found.domain == "errno" and code == 0 else found
        note = "the domain and the code must each be a name or an integer"
    except (OverflowError, TypeError):
        note = f"{code} does not fit in 32 bits, or the context does not fit in 16 bits"
    except ValueError as error:
        note = str(error)
    fits = isinstance(code, int) and -(2**31) <= code < 2**31
    return _unknown(note, int(code) if fits else 0)


def _from_text(text: str | bytes | bytearray) -> Code:
    line = text.encode("utf-8", "replace") if isinstance(text, str) else bytes(text)
    if not line[:1].isdigit() or line.startswith(b"0x"):  # not "5:7", which may be a time
        try:
            return Code.parse(line.decode("utf-8", "replace"))
        except ValueError:
            pass
    found = recognise(line)
    if not found:
        return _unknown("the text contains no known code")
    best, note, evidence, confidence = found[0]
    if best is None:
        return _unknown(note)
    if confidence not in _CONFIDENT:
        return _unknown(
            f"the text may mean {best}, but other programs print the same text; specify the domain"
        )
    for other, *rank in found[1:]:
        if (
            other is not None
            and rank[1:] == [evidence, confidence]
            and other.verdict != best.verdict
        ):
            return _unknown(f"the text may mean {best} or {other}; specify the domain")
    return Code(
        _domain(best),
        best.native,
        best.context,
        note=f"recognized in a text (evidence: {evidence}, confidence: {confidence})",
    )


def _domain(code: Code) -> str | int:
    return code.domain or 0


# Each client has one reader function, which returns None for an exception that it does not
# recognize.


def _from_exception(error: Any, wrapped: bool) -> Code:
    for kind in type(error).__mro__:
        for reader in _READERS.get(kind.__module__.partition(".")[0], ()):
            code = reader(error, kind)
            if code is not None:
                # The traceback can reveal earlier attempts and steps. confluent-kafka's KafkaError
                # has no traceback.
                is_refusal = code.effect == "not_applied" and hasattr(error, "__traceback__")
                if is_refusal and (_client_retried(error) or _follows_http_request(error)):
                    note = f"the last attempt failed with {code}, but the client made an earlier attempt that may have been applied"
                    return Code("errno", "ECONNRESET", note=note)
                if is_refusal and had_several_steps(error, code):
                    return _unknown(
                        f"one step of the request failed with {code}, but others may have been applied",
                        code.native,
                    )
                # Some exceptions are events rather than failures: Kafka's _PARTITION_EOF, kazoo's
                # RWServerAvailable.
                is_event = code.name == kind.__name__ or (
                    code.domain == "kafka" and code.native != 0
                )
                if code.kind == "ok" and not is_event:
                    return _unknown(
                        f"{type(error).__qualname__} is a failure, but carries the success code {code}",
                        code.native,
                    )
                return code
    inner = _unwrap(error)
    if wrapped and inner:
        codes = [_from_exception(each, wrapped) for each in inner]
        return min(
            codes,
            key=lambda code: (code.may_retry(), code.may_retry(idempotent=True), code.may_redo()),
        )
    kind = type(error)
    hint = (
        "what it wraps, use from_error(error, wrapped=True)"
        if inner
        else "its text, use from_error(str(error))"
    )
    return _unknown(
        f"{kind.__module__}.{kind.__qualname__} is not a known exception; to classify {hint}"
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


def _client_retried(error: Any) -> bool:
    """Returns whether the traceback shows that the client's own retry loop had already sent the
    request.
    """
    is_connection_error = any(
        kind.__name__ in ("ConnectionError", "TimeoutError") for kind in type(error).__mro__
    )
    for each in (
        error,
        *getattr(error, "args", ())[:1],
    ):  # requests wraps urllib3; a KafkaError has no args
        opened = 0
        for frame, _ in traceback.walk_tb(getattr(each, "__traceback__", None)):
            module, function, local = (
                frame.f_globals.get("__name__"),
                frame.f_code.co_name,
                frame.f_locals,
            )
            if module in ("redis.cluster", "redis.asyncio.cluster") and is_connection_error:
                return True  # this client retries on other nodes without reporting the number of attempts
            if (
                module in ("redis.connection", "redis.asyncio.connection")
                and function == "get_connection"
            ):
                return False  # not connected yet, so nothing was sent
            if module in ("redis.retry", "redis.asyncio.retry") and "failures" in local:
                return bool(
                    local["failures"] > is_connection_error
                )  # the count already includes a connection error
            if module == "kazoo.retry" and getattr(local.get("self"), "_attempts", 0):
                return True
            if module == "botocore.endpoint" and local.get("attempts", 1) > 1:
                return True
            opened += (
                module == "urllib3.connectionpool" and function == "urlopen"
            )  # urlopen retries by recursion
        if opened > 1:
            return True
    return False


def _follows_http_request(error: Any) -> bool:
    """Returns whether an HTTP client followed a redirect or retried before it got this error."""
    response = getattr(error, "response", None)
    if isinstance(response, dict):  # botocore
        return bool(response.get("ResponseMetadata", {}).get("RetryAttempts"))
    if getattr(response, "history", None) or getattr(error, "history", None):
        return True
    return any(
        frame.f_code.co_name == "resolve_redirects"
        for frame, _ in traceback.walk_tb(error.__traceback__)
    )  # requests


def _class(domain: str, kind: type) -> Code | None:
    for name in (f"{kind.__module__}.{kind.__qualname__}", kind.__qualname__):
        try:
            return Code(domain, name)
        except ValueError:
            pass
    return None


def _derrno(error: Any, kind: type) -> Code:
    """Treats a RetryError as unknown, because the code of its last error could make an outer loop
    retry the whole request.
    """
    return _unknown(f"the retry loop has already stopped ({error}); its last code is in error.code")


def _kazoo(error: Any, kind: type) -> Code | None:
    """Classifies by exception class, because ConnectionClosedError has the same number as an
    expired session.
    """
    code = _class("kazoo", kind)
    is_recursive = any(
        frame.f_code.co_name == "_delete_recursive"
        for frame, _ in traceback.walk_tb(error.__traceback__)
    )
    if code is not None and code.effect == "not_applied" and is_recursive:
        return Code(
            "kazoo",
            "KazooException",
            note=f"a recursive delete failed with {code}, and may have deleted some nodes",
        )
    return code


_NATS_BEFORE_SENDING = {
    ("nats.aio.client", function) for function in ("publish", "subscribe", "_request_new_style")
}


def _nats(error: Any, kind: type) -> Code | None:
    """Classifies by the JetStream error code and description, falling back to the status and then
    to the exception class.
    """
    calls = [
        (frame.f_globals.get("__name__"), frame.f_code.co_name)
        for frame, _ in traceback.walk_tb(error.__traceback__)
    ]
    if any(
        module in ("nats.js.object_store", "nats.js.kv") and callee == "purge_stream"
        for (module, _), (_, callee) in zip(calls, calls[1:])
    ):
        return Code(
            "nats_client",
            "nats.js.errors.Error",
            note=f"the call failed while purging, and its earlier steps may have been applied: {error}",
        )
    number = getattr(error, "err_code", None) or getattr(
        error, "error_code", None
    )  # nats-py, nats-jetstream
    status = (
        int(error.status) if kind.__name__ == "StatusError" else getattr(error, "code", None)
    )  # nats-core
    text = str(getattr(error, "description", None) or "").encode()
    if isinstance(number, int) and number:
        variant = by_text("jetstream", number, text)
        if variant is not None and variant.context:
            return variant
        return Code(
            "jetstream", number, status if isinstance(status, int) and 0 <= status < 65536 else 0
        )
    if isinstance(status, int) and status:
        known = by_text("nats_status", status, text) or Code("nats_status", status)
        # "No responders" has no description. A 503 with a description is a JetStream error, such as
        # "raft: not leader".
        if known.context or status != 503 or not text:
            return known
    elif (
        calls[-1:] == [("nats.js.manager", "_api_request")]
        and kind.__name__ == "ServiceUnavailableError"
    ):
        return Code("nats_status", 503)
    if (
        kind.__name__ in ("ConnectionClosedError", "ConnectionDrainingError")
        and calls
        and calls[-1] in _NATS_BEFORE_SENDING
    ):
        return Code("nats_client", kind.__name__, 1)  # NOT_SENT
    return _class("nats_client", kind)


def _dqlitepy(error: Any, kind: type) -> Code | None:
    """Classifies by exception class only, because dqlitepy's numbers differ from those in dqlite.h."""
    return _class("dqlitepy", kind)


def _fluss(error: Any, kind: type) -> Code | None:
    """Classifies by error number, and by message for client-side errors. FlussError's module is
    `builtins`.
    """
    number = getattr(error, "error_code", None)
    is_client_error = kind is getattr(sys.modules.get("fluss"), "FlussError", None)
    return (
        from_fluss(number, str(error.message).encode())
        if is_client_error and isinstance(number, int)
        else None
    )


def _fauna(error: Any, kind: type) -> Code | None:
    """Classifies by Fauna's error code and HTTP status if present, and otherwise by the driver's
    exception class.
    """
    name, status = getattr(error, "code", None), getattr(error, "status_code", None)
    if isinstance(status, int) and isinstance(name, str):
        try:
            return Code("fauna", name, status)
        except ValueError:
            return Code("fauna", 0, status)  # classified by the status
    return _class("fauna_driver", kind)


def _kafka(error: Any, kind: type) -> Code | None:
    """Classifies by kafka-python's error number, or by exception class if there is none."""
    number = getattr(error, "errno", None)
    return Code("kafka", number) if isinstance(number, int) else _class("kafka", kind)


def _confluent_kafka(error: Any, kind: type) -> Code | None:
    """Classifies a KafkaError, which is not a Python exception, or a KafkaException that wraps one."""
    held = error.args[0] if isinstance(error, BaseException) and error.args else error
    is_client_error = (
        type(held).__module__ == "confluent_kafka.cimpl" and type(held).__name__ == "KafkaError"
    )
    return Code("kafka", held.code()) if is_client_error else None


def _sqlite3(error: Any, kind: type) -> Code | None:
    number = getattr(error, "sqlite_errorcode", None)
    if isinstance(number, int):
        return Code("sqlite", number)
    if issubclass(kind, sqlite3.Error):
        return _unknown(
            "this sqlite3 exception has no code; only database errors have one, and only in Python 3.11 or later"
        )
    return None


def _psycopg(error: Any, kind: type) -> Code | None:
    """Classifies by SQLSTATE. libpq's client-side errors have no SQLSTATE, so they are identified
    by their message.
    """
    state, diag = (
        getattr(error, "sqlstate", None) or getattr(error, "pgcode", None),
        getattr(error, "diag", None),
    )
    if isinstance(state, str):
        severity = getattr(diag, "severity_nonlocalized", None) or ""
        return from_sqlstate(state, severity, getattr(diag, "message_primary", None) or "")
    if _CLOSED.search(str(error)):
        return Code("sqlstate", "08003")
    line = f"psycopg.{kind.__qualname__}: {error}"  # as it appears in a traceback
    reported = (
        code
        for code, *_ in recognise(line.encode())
        if code is not None and code.domain == "sqlstate"
    )
    refused = Code("sqlstate", "08001") if _CONNECTING.search(str(error)) else None
    found = next(reported, None)
    # If the connection broke while it was being established, nothing was sent.
    return refused if refused and (found is None or found.effect != "not_applied") else found


_CLOSED = re.compile("connection (is|already) closed|no connection to the server")
_CONNECTING = re.compile(
    "connection to server .* failed: |could not translate host name|failed to resolve host|connection timeout expired"
)


def _asyncpg(error: Any, kind: type) -> Code | None:
    """Classifies by SQLSTATE. asyncpg reports 08003 even if the connection broke during a
    statement, so that case is converted to 08006.
    """
    state, text = getattr(error, "sqlstate", None), str(error)
    if isinstance(state, str):
        broken = state == "08003" and "in the middle of operation" in text
        return from_sqlstate(
            "08006" if broken else state, getattr(error, "severity_en", None) or "", text
        )
    return Code("sqlstate", "08003") if _CLOSED.search(text) else None


def _mysql(error: Any, kind: type) -> Code | None:
    """Classifies by number, SQLSTATE and message. A connection error during login gets the login
    context.
    """
    number, text = getattr(error, "errno", None), str(getattr(error, "msg", None) or error)
    if not isinstance(number, int):  # PyMySQL and mysqlclient
        number, text = error.args if len(error.args) == 2 else (-1, text)
    if not isinstance(number, int) or number < 1000:
        closed = (
            number == 0 or "not available" in text
        )  # already closed: nothing was sent, and the session is lost
        return Code("mysql", 2006, 1) if closed else None
    if kind.__name__ in ("ReadTimeoutError", "WriteTimeoutError"):
        number = 2013  # Connector/Python uses 3024, which is the server's code for a SELECT timeout
    code = from_mysql(number, getattr(error, "sqlstate", None) or "", str(text))
    frames = (frame for frame, _ in traceback.walk_tb(error.__traceback__))
    connecting = any(
        frame.f_code.co_name in ("connect", "_open_connection") and _driver(frame)
        for frame in frames
    )
    return (
        Code("mysql", code.native, 2) if connecting and code.native in _CONNECTION_ERRORS else code
    )


def _driver(frame: FrameType) -> bool:
    return str(frame.f_globals.get("__name__")).startswith(
        ("pymysql.connections", "aiomysql.connection", "asyncmy.connection", "mysql.connector")
    )


_CONNECTION_ERRORS = (2013, 2026, 2027, 2055)  # connection errors that have a login variant


def _http(error: Any, kind: type) -> Code | None:
    """Classifies by HTTP status, falling back to the exception class, which shows whether the
    request was sent.
    """
    response = getattr(error, "response", None)
    if isinstance(response, dict):  # botocore, whose services may report throttling as 400
        throttled = _THROTTLED.search(str(response.get("Error", {}).get("Code")))
        status = 429 if throttled else response.get("ResponseMetadata", {}).get("HTTPStatusCode")
    else:
        status = getattr(response, "status_code", None) or getattr(error, "status", None)
    if isinstance(status, int) and status:
        return Code("http", status)
    if "CERTIFICATE_VERIFY_FAILED" in str(error):
        return next(
            code
            for code, *_ in recognise(str(error).encode())
            if code is not None and code.domain == "x509"
        )
    if any(type(each).__name__ == "SSLError" for each in (error, getattr(error, "reason", None))):
        return Code("errno", "ECONNRESET", _CONNECT if _in_handshake(error) else 0)
    for inner in error.args[:1]:  # requests wraps urllib3
        inner = getattr(inner, "reason", inner)
        if isinstance(inner, BaseException) and type(inner).__name__ in _UNSENT:
            return Code("errno", _UNSENT[type(inner).__name__], _CONNECT)
    name = kind.__name__
    if name in _UNSENT:
        return Code("errno", _UNSENT[name], _CONNECT)
    return Code("errno", _BROKEN[name]) if name in _BROKEN else None


def _in_handshake(error: BaseException | None) -> bool:
    """Returns whether a TLS error occurred before anything was sent. The same exception can also be
    raised while reading a response.
    """
    while error is not None:
        if isinstance(error, ssl.SSLError):
            return any(
                frame.f_code.co_name == "do_handshake"
                for frame, _ in traceback.walk_tb(error.__traceback__)
            )
        error = error.__context__
    return False


_CONNECT = 1  # the errno context for "nothing was sent"
_THROTTLED = re.compile("Throttl|TooManyRequests|SlowDown|ThroughputExceeded|RequestLimitExceeded")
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


def _redis(error: Any, kind: type) -> Code | None:
    """Classifies by the server's error prefix or its exception class. A failure without a response
    maps to an errno.
    """
    name, text = kind.__name__, _PIPELINED.sub("", str(error))
    reported = _redis_reply(error, kind, text)
    if (
        reported is not None
    ):  # in a pipeline, other commands may have been applied, so use the base row
        return reported if text == str(error) else Code("redis", reported.native)
    if text in _POOL_EXHAUSTED:
        return Code("errno", "EAGAIN", _CONNECT)
    unsent = " connecting to " in text
    names = {
        "ConnectionError": "ECONNREFUSED" if unsent else "ECONNRESET",
        "DataError": "EINVAL",  # a value that the client cannot encode
        "InvalidResponse": "EPROTO",
        "TimeoutError": "ETIMEDOUT",
    }
    return Code("errno", names[name], _CONNECT if unsent else 0) if name in names else None


def _redis_reply(error: Any, kind: type, text: str) -> Code | None:
    """redis-py strips the prefix from some errors. Version 8 keeps it in `status_code`; for older
    versions, the prefix is inferred from the exception class and the message.
    """
    word = "NOAUTH" if text.startswith(_NOAUTH) else getattr(error, "status_code", None)
    if word:
        return by_text("redis", None, f"{word} {text}".encode()) or Code("redis", 0)
    if kind.__name__ in ("AuthenticationError", "ConnectionError", "ResponseError"):
        reported = by_text("redis", 1, f"ERR {text}".encode())
        if reported is not None and reported.context:
            return reported
    if kind.__name__ == "ResponseError":
        return by_text("redis", None, text.encode()) or Code("redis", "ERR")
    return _class("redis", kind)


_PIPELINED = re.compile(r"^Command # \d+ \(.*?\) of pipeline caused error: ", re.DOTALL)
_NOAUTH = ("Authentication required", "HELLO must be called with the client already authenticated")
_POOL_EXHAUSTED = ("No connection available.", "Too many connections")


def _os(error: Any, kind: type) -> Code | None:
    """Looks up an errno by its name, which is portable. SSL and resolver errors whose number is not
    an errno are skipped.
    """
    if isinstance(error, ssl.SSLCertVerificationError):
        return Code("x509", error.verify_code)
    if not isinstance(error, OSError) or isinstance(error, (ssl.SSLError, socket.herror)):
        return None
    if isinstance(error, socket.gaierror):
        known = {getattr(socket, name): name for name in dir(socket) if name.startswith("EAI_")}
        domain, name = "gai", known.get(error.errno or 0, "")
    else:
        domain, name = "errno", errno.errorcode.get(error.errno or 0, "") or _NAMES.get(kind, "")
    if domain not in domains():
        return _unknown(f"this release of derrno has no domain {domain}", error.errno or 0)
    try:
        return Code(domain, name)
    except ValueError:
        return None


_NOT_SENT = 1  # a gRPC context


def _grpc(error: Any, kind: type) -> Code | None:
    """Classifies by grpcio's status, refined by its message. For etcd, the message alone identifies
    the code.
    """
    status = getattr(error, "code", None)
    number = status().value[0] if callable(status) and status() is not None else None
    if not isinstance(number, int):
        return None
    text = str(error.details() or "").encode()
    variant = by_text("etcd", None, text) or by_text("grpc", number, text)
    # "Not sent" only describes the last attempt, and grpcio does not report whether a retryPolicy
    # made earlier attempts.
    return (
        Code("grpc", number)
        if variant is None or variant == Code("grpc", number, _NOT_SENT)
        else variant
    )


_NAMES: dict[type, str] = {  # asyncio and others raise these without a number
    BrokenPipeError: "EPIPE",
    ConnectionAbortedError: "ECONNABORTED",
    ConnectionRefusedError: "ECONNREFUSED",
    ConnectionResetError: "ECONNRESET",
    TimeoutError: "ETIMEDOUT",
}

_READERS: dict[str, tuple[Callable[[Any, type], Code | None], ...]] = {
    "MySQLdb": (_mysql,),
    "aiohttp": (_http,),
    "asyncmy": (_mysql,),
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
    "mariadb": (_mysql,),
    "mysql": (_mysql,),
    "nats": (_nats,),
    "psycopg": (_psycopg,),
    "psycopg2": (_psycopg,),
    "pymysql": (_mysql,),
    "redis": (_redis,),
    "requests": (_http,),
    "sqlite3": (_sqlite3,),
    "urllib3": (_http,),
}
