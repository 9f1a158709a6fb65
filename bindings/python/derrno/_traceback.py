"""Finds the facts about a failed call that its traceback reveals.

A traceback is evidence that the data in a request cannot forge, unlike an error message. If a
client renames a function that is listed here, the fact is missed; the tests use the real clients.
"""

from __future__ import annotations

import asyncio
import dis
import re
import sys
import traceback
from typing import Any, NamedTuple, cast

from ._facts import NO_FACTS, Facts
from ._native import Status


class Call(NamedTuple):
    """One frame of a traceback."""

    module: str
    function: str
    variables: dict[str, Any]

    @property
    def package(self) -> str:
        return self.module.partition(".")[0]

    def is_in(self, functions: dict[str, set[str]]) -> bool:
        return self.function in functions.get(self.module, ())


def calls_of(error: object) -> list[Call]:
    """Returns the frames of an exception's traceback, outermost first."""
    # confluent-kafka's KafkaError has no traceback.
    frames = traceback.walk_tb(getattr(error, "__traceback__", None))
    return [
        Call(str(frame.f_globals.get("__name__")), frame.f_code.co_name, frame.f_locals)
        for frame, _ in frames
    ]


def hidden_by_cleanup(error: BaseException, outer: BaseException | None) -> list[Exception]:
    """Returns the exceptions that the application was handling when `error` was raised, as when a
    rollback fails after a commit. `outer` was being handled before the attempt began.

    Exceptions that a client or the standard library caught are left out, because the error that it
    raised already describes them.
    """
    chain = [error]
    while (context := chain[-1].__context__) not in (None, outer, *chain):
        chain.append(cast(BaseException, context))
    hidden = []
    for later, earlier in zip(chain, chain[1:]):
        libraries = {type(each).__module__.partition(".")[0] for each in (later, earlier)}
        catcher = next((call.package for call in calls_of(earlier)), "")
        is_translated = later.__suppress_context__ or catcher in libraries | sys.stdlib_module_names
        if isinstance(earlier, Exception) and not is_translated:
            hidden.append(earlier)
    return hidden


def visible_facts(error: Any, code: Status) -> Facts:
    """Returns the facts that the traceback shows, given the code of the error."""
    calls, facts = calls_of(error), NO_FACTS
    # confluent-kafka's `produce` raises an exception only if it did not queue the message.
    if is_connecting(error) or (code.domain == "kafka" and _native_method(error)[1] == "produce"):
        facts |= Facts.NOT_SENT
    if _is_read(error, calls, code):
        facts |= Facts.READ
    if _was_resent(error, calls):
        facts |= Facts.RESENT
    # A busy COMMIT leaves SQLite's transaction open, so running its statements again repeats them.
    is_left_open = code.domain == "sqlite" and _native_method(error)[1] == "commit"
    is_batch = code.domain == "fluss" and _native_method(error)[1] in _FLUSS_BATCHES
    if _had_several_steps(calls, code) or is_batch or (is_left_open and code.kind == "busy"):
        facts |= Facts.SEVERAL_STEPS
    elif code.domain == "redis" and _is_single_redis_command(calls):
        facts |= Facts.SINGLE_STEP
    return facts


# These pyfluss methods queue rows in parts. If one is rejected, the earlier ones are still sent.
_FLUSS_BATCHES = {"write_arrow", "write_arrow_batch", "write_pandas"}

# The functions that open a connection and log in. None of them sends the caller's request.
_CONNECTS = {
    "asyncio.base_events": {"create_connection"},
    "asyncio.proactor_events": {"sock_connect"},
    "asyncio.selector_events": {"sock_connect"},
    "asyncio.streams": {"open_connection", "open_unix_connection"},
    "asyncio.unix_events": {"create_unix_connection"},
    "asyncmy.connection": {"connect"},
    "asyncpg.connection": {"connect"},
    "kazoo.client": {"start"},
    "nats.aio.client": {"connect"},
    "psycopg": {"connect"},
    "psycopg.connection": {"connect"},
    "psycopg.connection_async": {"connect"},
    "psycopg2": {"connect"},
    "redis.asyncio.connection": {"connect", "connect_check_health"},
    "redis.connection": {"connect", "connect_check_health"},
    "socket": {"create_connection"},
    "ssl": {"_real_connect"},
}


def is_connecting(error: Any) -> bool:
    """Returns whether the error was raised while a connection was being opened."""
    if any(call.is_in(_CONNECTS) for call in calls_of(error)):
        return True
    cause = getattr(error, "__cause__", None)
    if isinstance(cause, asyncio.CancelledError):
        # `wait_for` cancelled a connect. Inside other code, the connect could be part of a retry.
        calls = calls_of(cause)
        return all(call.package == "asyncio" for call in calls) and is_connecting(cause)
    if type(error).__name__ == "FlussError":
        return _native_method(error) == ("FlussConnection", "create")
    return isinstance(error, OSError) and _native_method(error)[1] == "connect"


# The functions that write nothing.
_READS = {
    "kazoo.client": {"exists", "get", "get_acls", "get_children"},
    "nats.js.client": {"consumer_info", "key_value", "object_store"},
    "nats.js.kv": {"get", "status"},
    "nats.js.manager": {
        "account_info",
        "consumer_info",
        "consumers_info",
        "find_stream_name_by_subject",
        "get_last_msg",
        "get_msg",
        "stream_info",
        "streams_info",
        "streams_info_iterator",
    },
    "nats.js.object_store": {"get_info", "status"},
}
# These functions do all of their reads before they create a consumer.
_READS_FIRST = {"nats.js.client": {"pull_subscribe", "subscribe"}}
_FLUSS_READS = {
    "database_exists",
    "get_database_info",
    "get_table",
    "get_table_info",
    "list_databases",
    "list_offsets",
    "list_partition_infos",
    "list_partition_offsets",
    "list_tables",
    "table_exists",
}


def _is_read(error: Any, calls: list[Call], code: Status) -> bool:
    """Returns whether the client function that the application called is a read. A read inside
    another function proves nothing: nats-py's `create`, for example, reads after it has written.
    """
    if code.domain == "fluss":
        return _native_method(error)[1] in _FLUSS_READS
    for call in calls:
        if call.package in ("kazoo", "nats") and not call.is_in(_READS_FIRST):
            return call.is_in(_READS)
    return False


_CALL_OPCODES = ("CALL", "CALL_KW", "CALL_METHOD")
_AWAIT_OPCODES = {
    *("GET_AWAITABLE", "JUMP_BACKWARD_NO_INTERRUPT", "LOAD_CONST", "RESUME", "SEND"),
    *("YIELD_FROM", "YIELD_VALUE"),
}


def _native_method(error: Any) -> tuple[str, str]:
    """Returns the names `owner` and `method` if the innermost frame failed in `owner.method(...)`
    or in `await owner.method(...)`. A name is "" if the bytecode has any other form.

    A method that is written in C or Rust, such as `socket.connect`, has no frame of its own.
    """
    last = getattr(error, "__traceback__", None)
    if last is None:
        return "", ""
    while last.tb_next:
        last = last.tb_next
    instructions = list(dis.get_instructions(last.tb_frame.f_code))
    at = sum(each.offset <= last.tb_lasti for each in instructions) - 1
    if instructions[at].opname == "PRECALL":  # Python 3.11 can make the call from here
        at += 1
    while at > 0 and instructions[at].opname in _AWAIT_OPCODES:
        at -= 1
    if instructions[at].opname not in _CALL_OPCODES:
        return "", ""
    # Walk back over the arguments, adding up the stack effects. Without its arguments, a call
    # takes two slots (the callable and `self`) and leaves one, so the sum is then -1.
    height = 0
    while at > 1 and (height != -1 or instructions[at].opname in ("PRECALL", "PUSH_NULL")):
        instruction = instructions[at]
        if instruction.is_jump_target:  # the sum cannot be followed across a branch
            return "", ""
        if height != -1 or instruction.opname == "PRECALL":
            height += dis.stack_effect(instruction.opcode, instruction.arg)
        at -= 1
    if height == -1 and instructions[at].opname in ("LOAD_ATTR", "LOAD_METHOD"):
        return str(instructions[at - 1].argval), instructions[at].argval
    return "", ""


def _was_resent(error: Any, calls: list[Call]) -> bool:
    """Returns whether the client retried the request or followed a redirect."""
    # requests wraps urllib3's exception.
    wrapped = [call for inner in getattr(error, "args", ())[:1] for call in calls_of(inner)]
    return (
        _redis_retried(error, calls)
        or _http_retried(error, calls + wrapped)
        or any(
            call.module == "kazoo.retry"
            and getattr(call.variables.get("self"), "_attempts", 0)
            or call.module == "fauna.client.retryable"
            and call.variables.get("attempt", 1) > 1
            for call in calls
        )
    )


def _redis_retried(error: Any, calls: list[Call]) -> bool:
    is_connection_error = any(
        kind.__name__ in ("ConnectionError", "TimeoutError") for kind in type(error).__mro__
    )
    for call in calls:
        if call.module in _REDIS_CLUSTER and is_connection_error:
            return True  # this client retries on other nodes without counting the attempts
        if call.package == "redis" and call.function == "get_connection":
            return False  # any retries so far were attempts to connect
        if call.module in ("redis.retry", "redis.asyncio.retry") and "failures" in call.variables:
            # The count includes the last error only if that is a connection error.
            return bool(call.variables["failures"] > is_connection_error)
    return False


_URLLIB3_UNSENT = ("ConnectTimeoutError", "NameResolutionError", "NewConnectionError")
_REDIRECTS = {"aiohttp.client": {"_request"}, "httpx._client": {"_send_handling_redirects"}}


def _http_retried(error: Any, calls: list[Call]) -> bool:
    response = getattr(error, "response", None)
    if isinstance(response, dict) and response.get("ResponseMetadata", {}).get("RetryAttempts"):
        return True  # botocore
    if getattr(response, "history", None) or getattr(error, "history", None):
        return True
    retries = getattr(getattr(response, "raw", None), "retries", None)
    for call in calls:
        variables = call.variables
        if (call.module, call.function) == ("urllib3.connectionpool", "urlopen"):
            retries = variables.get("retries")  # it recurses, so the last frame has every attempt
        elif (
            (call.module, call.function) == ("requests.sessions", "resolve_redirects")
            or (call.module == "botocore.endpoint" and variables.get("attempts", 1) > 1)
            or (call.is_in(_REDIRECTS) and variables.get("history"))
            or (call.module == "aiohttp.client" and _aiohttp_retried(variables))
        ):
            return True
    history = getattr(retries, "history", ())
    return any(type(each.error).__name__ not in _URLLIB3_UNSENT for each in history)


def _aiohttp_retried(variables: dict[str, Any]) -> bool:
    """aiohttp resends a PUT or DELETE once if the connection closes, and then clears this flag."""
    return (
        variables.get("retry_persistent_connection") is False
        and variables.get("method") in ("DELETE", "PUT")
        and bool(getattr(variables.get("self"), "_retry_connection", True))
    )


# These patterns search text that a user can influence, but a match only adds doubt.
_START = r"^(?:\s|/\*(?:(?!\*/).)*\*/|--[^\n]*\n)*"  # white space and comments
_COMMIT = r"(?:\bcommit|(?:^|;)\s*end)(?:\s+(?:work|transaction|and|no|chain))*"
_NON_ATOMIC_SQL = re.compile(_START + rf"call\b|{_COMMIT}\s*;\s*\S|\bconcurrently\b", re.I | re.S)
_SQL_DRIVERS = {"asyncpg", "psycopg"}


def _had_several_steps(calls: list[Call], code: Status) -> bool:
    """Returns whether an earlier step of the request may have been applied; see rule 2 in
    docs/EVIDENCE.md.
    """
    for call, callee in zip(calls, [*(call.function for call in calls[1:]), ""]):
        if call.package in _SQL_DRIVERS and code.domain == "sqlstate":
            sql = call.variables.get("query")
            if call.function in ("callproc", "nextset"):
                return True
            if _NON_ATOMIC_SQL.search(_text(sql)):
                return True
        elif call.package == "redis" and code.domain == "redis":
            if call.function in ("_execute_pipeline", "raise_first_error", "_raise_first_error"):
                return True
            if _redis_command(call) in _REDIS_SCRIPTS and not _precedes_script(code):
                return True
        elif (call.module, call.function) == ("kazoo.client", "_delete_recursive"):
            return True
        elif call.module in ("nats.js.kv", "nats.js.object_store") and callee == "purge_stream":
            return True
    return False


_ORM_RELOADS = {
    "sqlalchemy.orm.attributes": {"_fire_loader_callables"},
    "sqlalchemy.orm.session": {"refresh"},
}


def is_reloading(error: BaseException) -> bool:
    """Returns whether SQLAlchemy was loading an object's attributes. A commit expires them, so
    reading one afterwards sends a query that does not appear in the application's code.
    """
    return any(call.is_in(_ORM_RELOADS) for call in calls_of(error))


def _text(value: object) -> str:
    if isinstance(value, bytes):
        return value.decode(errors="replace")
    return value if isinstance(value, str) else ""


_REDIS_CLUSTER = ("redis.cluster", "redis.asyncio.cluster")
_REDIS_SCRIPTS = {"EVAL", "EVALSHA", "FCALL"}
_REDIS_COMPOUND = {*_REDIS_SCRIPTS, "EXEC", "MIGRATE", "TFCALL", "TFCALLASYNC"}
# The errors that the server sends instead of running a script, or at the script's first write.
_BEFORE_SCRIPT = {
    *("ASK", "BUSY", "CLUSTERDOWN", "CROSSSLOT", "DENIED", "LOADING", "MASTERDOWN", "MOVED"),
    *("NOAUTH", "NOREPLICAS", "NOSCRIPT", "READONLY", "REDIRECT", "TRYAGAIN", "WRONGPASS"),
}
_ERR_TOO_MANY_CLIENTS, _ERR_KILLED_BEFORE_WRITE = 16, 37  # contexts in systems/redis/codes.csv


def _precedes_script(code: Status) -> bool:
    if code.name == "ERR":
        return code.context in (_ERR_TOO_MANY_CLIENTS, _ERR_KILLED_BEFORE_WRITE)
    return code.name in _BEFORE_SCRIPT


def _redis_command(call: Call) -> str:
    """Returns the name of the command that a redis-py frame is executing, or ""."""
    arguments = call.variables.get("args") if call.function == "execute_command" else None
    words = _text(arguments[0]).upper().split() if arguments else []
    return words[0] if words else ""


def _is_single_redis_command(calls: list[Call]) -> bool:
    """A module's command, whose name contains a dot, may run a script. The cluster client splits
    some commands between nodes.
    """
    ours = [call for call in calls if call.package == "redis"]
    command = next(filter(None, map(_redis_command, ours)), "")
    is_simple = command.isalpha() and command not in _REDIS_COMPOUND
    return is_simple and not any(call.module in _REDIS_CLUSTER for call in ours)
