"""From what a program holds in its hands to a code: `from_error`."""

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

_SURE = {"sure", "likely"}


def from_error(x: object, code: int | str | None = None, /, *, context: int = 0, wrapped: bool = False) -> Code:
    """What derrno knows of an exception, a text, or a number or name of a domain.

    Never raises, so that it hides no first error: what it cannot know is a code without a domain, which is
    `unlisted`, answers no to `may_retry()`, and says in `why` what was missing.

    With `wrapped=True` an exception that says nothing is looked into: its `__cause__`, SQLAlchemy's `orig`, the last
    attempt of tenacity, the members of a group, of which the one decides that allows the least.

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
    >>> from_error(KeyError("x")).why
    'derrno knows no exception of builtins.KeyError; of its text, from_error(str(error)) may know more'
    >>> try:
    ...     raise RuntimeError("the order was not stored") from TimeoutError()
    ... except RuntimeError as error:
    ...     from_error(error).domain, from_error(error, wrapped=True).domain
    ('', 'errno')
    """
    try:
        if isinstance(x, Code):
            return x
        # A KafkaError of confluent-kafka can be raised, and says that it is no exception.
        if isinstance(x, BaseException) or type(x).__module__ == "confluent_kafka.cimpl":
            return _of_exception(x, wrapped)
        if code is not None:
            return _of_number(x, code, context)
        if isinstance(x, (str, bytes, bytearray)):
            return _of_text(x)
        if isinstance(x, int):
            return _unknown(f"{x!r} without a domain can mean anything; write from_error('zookeeper', {x!r})")
        return _unknown(f"{type(x).__qualname__} is neither an exception, a text nor a domain with its code")
    except Exception as error:  # an attribute that raises, a __str__ that fails
        return _unknown(f"{type(x).__qualname__} could not be read: {type(error).__qualname__}")


def no_response() -> Code:
    """Returns the code for "the request was sent, but no response arrived". It is never a success.

    >>> no_response().effect
    'maybe_applied'
    """
    return Code("errno", "NO_RESPONSE")


def _unknown(why: str, native: int = 0) -> Code:
    return Code(0, native, why=why)


def _of_number(domain: object, code: int | str, context: int) -> Code:
    try:
        if isinstance(domain, (str, int)) and isinstance(code, (int, str)):
            found = Code(domain, code, context)
            # errno is often 0 after a timeout.
            return no_response() if found.domain == "errno" and code == 0 else found
        why = "a domain is its name, a code its number or name"
    except (OverflowError, TypeError):
        why = f"{code} does not fit in 32 bits, or the context not in 16"
    except ValueError as error:
        why = str(error)
    fits = isinstance(code, int) and -(2**31) <= code < 2**31
    return _unknown(why, int(code) if fits else 0)


def _of_text(text: str | bytes | bytearray) -> Code:
    line = text.encode("utf-8", "replace") if isinstance(text, str) else bytes(text)
    if not line[:1].isdigit() or line.startswith(b"0x"):  # not "5:7", which may be a time
        try:
            return Code.parse(line.decode("utf-8", "replace"))
        except ValueError:
            pass
    found = recognise(line)
    if not found:
        return _unknown("the text speaks of no code that derrno knows")
    best, why, evidence, confidence = found[0]
    if best is None:
        return _unknown(why)
    if confidence not in _SURE:
        return _unknown(f"the text may mean {best}, but other programs print the same; name the domain")
    for other, *rank in found[1:]:
        if other is not None and rank[1:] == [evidence, confidence] and other.verdict != best.verdict:
            return _unknown(f"the text may mean {best} or {other}; name the domain")
    return Code(_domain(best), best.native, best.context, why=f"read from a text, by its {evidence}: {confidence}")


def _domain(code: Code) -> str | int:
    return code.domain or 0


# From an exception. Each client has one function, which gives None for an exception that says nothing to it.


def _of_exception(error: Any, wrapped: bool) -> Code:
    for kind in type(error).__mro__:
        for reader in _READERS.get(kind.__module__.partition(".")[0], ()):
            code = reader(error, kind)
            if code is not None:
                # The traceback can show earlier attempts and steps. confluent-kafka's KafkaError has none.
                is_refusal = code.effect == "not_applied" and hasattr(error, "__traceback__")
                if is_refusal and (_repeated(error) or _follows_http_request(error)):
                    why = f"the last try gave {code}, but the client had sent it before by itself, and that may have been applied"
                    return Code("errno", "ECONNRESET", why=why)
                if is_refusal and had_several_steps(error, code):
                    return _unknown(f"one step of the request failed with {code}, but others may have been applied", code.native)
                # Some exceptions are events rather than failures: Kafka's _PARTITION_EOF, kazoo's RWServerAvailable.
                is_event = code.name == kind.__name__ or (code.domain == "kafka" and code.native != 0)
                if code.kind == "ok" and not is_event:
                    return _unknown(f"{type(error).__qualname__} is a failure, but carries the code of a success, {code}", code.native)
                return code
    inner = _inside(error)
    if wrapped and inner:
        codes = [_of_exception(each, wrapped) for each in inner]
        return min(codes, key=lambda code: (code.may_retry(), code.may_retry(idempotent=True), code.may_redo()))
    kind = type(error)
    hint = "what it wraps, from_error(error, wrapped=True)" if inner else "its text, from_error(str(error))"
    return _unknown(f"derrno knows no exception of {kind.__module__}.{kind.__qualname__}; of {hint} may know more")


def _inside(error: Any) -> list[BaseException]:
    """What an exception wraps: the members of a group, or the one that it was made of."""
    members = getattr(error, "exceptions", None)
    last = getattr(error, "last_attempt", None)  # a Future of tenacity
    inner = list(members) if isinstance(members, tuple) else [getattr(error, "orig", None), last and last.exception(), error.__cause__]
    found = [each for each in inner if isinstance(each, BaseException)]
    return found if isinstance(members, tuple) else found[:1]


def _repeated(error: Any) -> bool:
    """Whether the client had sent the request before by itself: its loop is in the traceback, and has counted."""
    link = any(kind.__name__ in ("ConnectionError", "TimeoutError") for kind in type(error).__mro__)
    for each in (error, *getattr(error, "args", ())[:1]):  # requests wraps urllib3; a KafkaError has no args
        opened = 0
        for frame, _ in traceback.walk_tb(getattr(each, "__traceback__", None)):
            module, function, local = frame.f_globals.get("__name__"), frame.f_code.co_name, frame.f_locals
            if module in ("redis.cluster", "redis.asyncio.cluster") and link:
                return True  # it repeats from node to node, and does not say how often
            if module in ("redis.connection", "redis.asyncio.connection") and function == "get_connection":
                return False  # no link yet, so nothing was sent
            if module in ("redis.retry", "redis.asyncio.retry") and "failures" in local:
                return bool(local["failures"] > link)  # this one is counted already, if it is one of the link
            if module == "kazoo.retry" and getattr(local.get("self"), "_attempts", 0):
                return True
            if module == "botocore.endpoint" and local.get("attempts", 1) > 1:
                return True
            opened += module == "urllib3.connectionpool" and function == "urlopen"  # it calls itself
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
    return any(frame.f_code.co_name == "resolve_redirects" for frame, _ in traceback.walk_tb(error.__traceback__))  # requests


def _class(domain: str, kind: type) -> Code | None:
    for name in (f"{kind.__module__}.{kind.__qualname__}", kind.__qualname__):
        try:
            return Code(domain, name)
        except ValueError:
            pass
    return None


def _derrno(error: Any, kind: type) -> Code:
    """A request that was given up is over: what its last code says would have a loop outside repeat it all."""
    return _unknown(f"it was given up ({error}); its own last code is error.code")


def _kazoo(error: Any, kind: type) -> Code | None:
    """The class, which is surer than the number: ConnectionClosedError has that of an expired session."""
    code = _class("kazoo", kind)
    is_recursive = any(frame.f_code.co_name == "_delete_recursive" for frame, _ in traceback.walk_tb(error.__traceback__))
    if code is not None and code.effect == "not_applied" and is_recursive:
        return Code("kazoo", "KazooException", why=f"a recursive delete failed with {code}, and may have deleted some nodes")
    return code


_NATS_BEFORE_SENDING = {("nats.aio.client", function) for function in ("publish", "subscribe", "_request_new_style")}


def _nats(error: Any, kind: type) -> Code | None:
    """Uses the JetStream error code and its text, then the status of a response without one, then the class."""
    calls = [(frame.f_globals.get("__name__"), frame.f_code.co_name) for frame, _ in traceback.walk_tb(error.__traceback__)]
    if any(module in ("nats.js.object_store", "nats.js.kv") and callee == "purge_stream" for (module, _), (_, callee) in zip(calls, calls[1:])):
        return Code("nats_py", "nats.js.errors.Error", why=f"the call failed while purging, and its earlier steps may have been applied: {error}")
    number = getattr(error, "err_code", None) or getattr(error, "error_code", None)  # nats-py, nats-jetstream
    status = int(error.status) if kind.__name__ == "StatusError" else getattr(error, "code", None)  # nats-core
    text = str(getattr(error, "description", None) or "").encode()
    if isinstance(number, int) and number:
        variant = by_text("jetstream", number, text)
        if variant is not None and variant.context:
            return variant
        return Code("jetstream", number, status if isinstance(status, int) and 0 <= status < 65536 else 0)
    if isinstance(status, int) and status:
        known = by_text("nats_status", status, text) or Code("nats_status", status)
        # "No responders" has no description. A 503 with one is a JetStream error, such as "raft: not leader".
        if known.context or status != 503 or not text:
            return known
    elif calls[-1:] == [("nats.js.manager", "_api_request")] and kind.__name__ == "ServiceUnavailableError":
        return Code("nats_status", 503)
    if kind.__name__ in ("ConnectionClosedError", "ConnectionDrainingError") and calls and calls[-1] in _NATS_BEFORE_SENDING:
        return Code("nats_py", kind.__name__, 1)  # NOT_SENT
    return _class("nats_py", kind)


def _dqlitepy(error: Any, kind: type) -> Code | None:
    """The class alone: the numbers beside it are not those of dqlite.h."""
    return _class("dqlitepy", kind)


def _fluss(error: Any, kind: type) -> Code | None:
    """Its number, and the text that tells the failures of the client apart. The class says it is a builtin."""
    number = getattr(error, "error_code", None)
    ours = kind is getattr(sys.modules.get("fluss"), "FlussError", None)
    return from_fluss(number, str(error.message).encode()) if ours and isinstance(number, int) else None


def _fauna(error: Any, kind: type) -> Code | None:
    """The code with its HTTP status, where the service sent one; otherwise the class of the driver."""
    name, status = getattr(error, "code", None), getattr(error, "status_code", None)
    if isinstance(status, int) and isinstance(name, str):
        try:
            return Code("fauna", name, status)
        except ValueError:
            return Code("fauna", 0, status)  # the class of the status
    return _class("fauna_driver", kind)


def _kafka(error: Any, kind: type) -> Code | None:
    """The number of kafka-python; its exceptions without one by the class."""
    number = getattr(error, "errno", None)
    return Code("kafka", number) if isinstance(number, int) else _class("kafka", kind)


def _confluent_kafka(error: Any, kind: type) -> Code | None:
    """A KafkaError, which is no exception of Python, or the KafkaException that holds one."""
    held = error.args[0] if isinstance(error, BaseException) and error.args else error
    ours = type(held).__module__ == "confluent_kafka.cimpl" and type(held).__name__ == "KafkaError"
    return Code("kafka", held.code()) if ours else None


def _sqlite3(error: Any, kind: type) -> Code | None:
    number = getattr(error, "sqlite_errorcode", None)
    if isinstance(number, int):
        return Code("sqlite", number)
    if issubclass(kind, sqlite3.Error):
        return _unknown("sqlite3 gives this exception no code; Python gives one from 3.11 on, to errors of the database")
    return None


def _psycopg(error: Any, kind: type) -> Code | None:
    """What the server said. libpq has no code for its own failures: there its text tells what broke."""
    state, diag = getattr(error, "sqlstate", None) or getattr(error, "pgcode", None), getattr(error, "diag", None)
    if isinstance(state, str):
        severity = getattr(diag, "severity_nonlocalized", None) or ""
        return from_sqlstate(state, severity, getattr(diag, "message_primary", None) or "")
    if _CLOSED.search(str(error)):
        return Code("sqlstate", "08003")
    line = f"psycopg.{kind.__qualname__}: {error}"  # as a traceback has it
    said = (code for code, *_ in recognise(line.encode()) if code is not None and code.domain == "sqlstate")
    refused = Code("sqlstate", "08001") if _CONNECTING.search(str(error)) else None
    found = next(said, None)
    # A link that breaks while it is made has sent nothing.
    return refused if refused and (found is None or found.effect != "not_applied") else found


_CLOSED = re.compile("connection (is|already) closed|no connection to the server")
_CONNECTING = re.compile(
    "connection to server .* failed: |could not translate host name|failed to resolve host|connection timeout expired"
)


def _asyncpg(error: Any, kind: type) -> Code | None:
    """What the server said. A link that broke with a statement under way has the code of one that was never open."""
    state, text = getattr(error, "sqlstate", None), str(error)
    if isinstance(state, str):
        broken = state == "08003" and "in the middle of operation" in text
        return from_sqlstate("08006" if broken else state, getattr(error, "severity_en", None) or "", text)
    return Code("sqlstate", "08003") if _CLOSED.search(text) else None


def _mysql(error: Any, kind: type) -> Code | None:
    """The number, with what SQLSTATE and text add. Of a link that broke, whether the login was done."""
    number, text = getattr(error, "errno", None), str(getattr(error, "msg", None) or error)
    if not isinstance(number, int):  # PyMySQL and mysqlclient
        number, text = error.args if len(error.args) == 2 else (-1, text)
    if not isinstance(number, int) or number < 1000:
        closed = number == 0 or "not available" in text  # since before: nothing was sent, and the session is gone
        return Code("mysql", 2006, 1) if closed else None
    if kind.__name__ in ("ReadTimeoutError", "WriteTimeoutError"):
        number = 2013  # Connector/Python gives them 3024, which is the server's, of a SELECT
    code = from_mysql(number, getattr(error, "sqlstate", None) or "", str(text))
    frames = (frame for frame, _ in traceback.walk_tb(error.__traceback__))
    connecting = any(frame.f_code.co_name in ("connect", "_open_connection") and _driver(frame) for frame in frames)
    return Code("mysql", code.native, 2) if connecting and code.native in _LINK else code


def _driver(frame: FrameType) -> bool:
    return str(frame.f_globals.get("__name__")).startswith(("pymysql.connections", "aiomysql.connection", "asyncmy.connection", "mysql.connector"))


_LINK = (2013, 2026, 2027, 2055)  # they have a context for the login


def _http(error: Any, kind: type) -> Code | None:
    """The status of the answer; without one the class, which says whether the request was sent."""
    answer = getattr(error, "response", None)
    if isinstance(answer, dict):  # of botocore, where a server that is overloaded may say 400
        throttled = _THROTTLED.search(str(answer.get("Error", {}).get("Code")))
        status = 429 if throttled else answer.get("ResponseMetadata", {}).get("HTTPStatusCode")
    else:
        status = getattr(answer, "status_code", None) or getattr(error, "status", None)
    if isinstance(status, int) and status:
        return Code("http", status)
    if "CERTIFICATE_VERIFY_FAILED" in str(error):
        return next(code for code, *_ in recognise(str(error).encode()) if code is not None and code.domain == "x509")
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
    """Returns whether a TLS error occurred before anything was sent. The same exception is raised while reading a response."""
    while error is not None:
        if isinstance(error, ssl.SSLError):
            return any(frame.f_code.co_name == "do_handshake" for frame, _ in traceback.walk_tb(error.__traceback__))
        error = error.__context__
    return False


_CONNECT = 1  # a context of errno: nothing was sent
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
    """What the server said, by its word or the class that stands for it; without an answer what broke, as an errno."""
    name, text = kind.__name__, _PIPELINED.sub("", str(error))
    said = _redis_said(error, kind, text)
    if said is not None:  # what stands beside it in a pipeline may have been applied: the row without a context says so
        return said if text == str(error) else Code("redis", said.native)
    if text in _NO_LINK_FREE:
        return Code("errno", "EAGAIN", _CONNECT)
    unsent = " connecting to " in text
    names = {
        "ConnectionError": "ECONNREFUSED" if unsent else "ECONNRESET",
        "DataError": "EINVAL",  # a value that it cannot send
        "InvalidResponse": "EPROTO",
        "TimeoutError": "ETIMEDOUT",
    }
    return Code("errno", names[name], _CONNECT if unsent else 0) if name in names else None


def _redis_said(error: Any, kind: type, text: str) -> Code | None:
    """redis-py takes the word off some lines. Release 8 keeps it as `status_code`; before, the class and the text tell."""
    word = "NOAUTH" if text.startswith(_NOAUTH) else getattr(error, "status_code", None)
    if word:
        return by_text("redis", None, f"{word} {text}".encode()) or Code("redis", 0)
    if kind.__name__ in ("AuthenticationError", "ConnectionError", "ResponseError"):
        said = by_text("redis", 1, f"ERR {text}".encode())
        if said is not None and said.context:
            return said
    if kind.__name__ == "ResponseError":
        return by_text("redis", None, text.encode()) or Code("redis", "ERR")
    return _class("redis", kind)


_PIPELINED = re.compile(r"^Command # \d+ \(.*?\) of pipeline caused error: ", re.DOTALL)
_NOAUTH = ("Authentication required", "HELLO must be called with the client already authenticated")
_NO_LINK_FREE = ("No connection available.", "Too many connections")


def _os(error: Any, kind: type) -> Code | None:
    """errno by its name, which is the same on all systems. What only looks like an errno is left alone."""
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


_NOT_SENT = 1  # a context of gRPC


def _grpc(error: Any, kind: type) -> Code | None:
    """The status of grpcio, with the variant that its text tells; of etcd the text is the code."""
    said = getattr(error, "code", None)
    number = said().value[0] if callable(said) and said() is not None else None
    if not isinstance(number, int):
        return None
    text = str(error.details() or "").encode()
    told = by_text("etcd", None, text) or by_text("grpc", number, text)
    # "Not sent" speaks of the last try alone, and grpcio does not tell whether a retryPolicy has made others.
    return Code("grpc", number) if told is None or told == Code("grpc", number, _NOT_SENT) else told


_NAMES: dict[type, str] = {  # raised without a number, by asyncio and others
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
