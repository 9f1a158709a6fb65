"""Tests `derrno.from_error` with exceptions and invalid input. Prints the number of client
exception classes that are recognized.

The live scenarios cover exceptions caused by real servers.
"""

import ast
import asyncio
import csv
import importlib
import json
import pathlib
import pkgutil
import socket
import sqlite3
import ssl

import derrno
import dqlitepy.exceptions
import fauna.errors
import fluss
import grpc
import kazoo.client
import kazoo.exceptions
import kazoo.retry
import nats.errors
import nats.js.errors
import nats.js.object_store
import psycopg
from derrno import from_error

SYSTEMS = pathlib.Path(__file__).parents[3] / "systems"


def classes(package):
    """Returns every exception class that a package defines."""
    found = set()
    for module in pkgutil.walk_packages(package.__path__, package.__name__ + "."):
        if ".tests" in module.name or ".testing" in module.name:
            continue
        try:
            names = vars(importlib.import_module(module.name)).values()
        except ImportError:  # needs an optional dependency, such as gevent
            continue
        found |= {
            each for each in names if isinstance(each, type) and issubclass(each, BaseException)
        }
    return {each for each in found if each.__module__.partition(".")[0] == package.__name__}


def names(domain):
    """Returns the primary name of every code in a domain."""
    files = (path.read_text(encoding="utf-8").splitlines() for path in SYSTEMS.glob("*/codes.csv"))
    rows = (row for lines in files for row in csv.DictReader(lines) if row["domain"] == domain)
    return {derrno.Status(domain, row["name"]).name for row in rows}


def unknown(x, note, native=0):
    code = from_error(x) if not isinstance(x, tuple) else from_error(*x)
    assert (code.domain, code.native, code.unlisted) == ("", native, True), (x, code)
    assert note in code.note, code.note
    assert (
        not code.may_retry("idempotent")
        and code.effect == "maybe_applied"
        and str(code) == "unknown"
    )


def known(x, text, effect):
    code = from_error(x)
    assert (str(code), code.effect) == (text, effect), (x, code, code.effect, code.note)


count = 0
for package, domain, absent in [
    # Of the two missing classes, one comes from a handler whose library is not installed, and the
    # other is a name from the C client.
    (kazoo, "kazoo", {"TimeoutError", "SequentialGeventHandler.timeout_exception"}),
    # These classes belong to a newer version of nats-py or to the other nats.py packages.
    (nats, "nats_client", {row.name for row in derrno.rows("nats_client") if row.native > 80}),
    (dqlitepy, "dqlitepy", set()),
]:
    met = set()
    for each in classes(package):
        code = from_error(each.__new__(each))
        if code.domain:
            path = f"{each.__module__}.{each.__qualname__}"
            assert code.domain == domain and {path, each.__qualname__} & {
                code.name,
                *code.aliases,
            }, (each, code)
            met.add(code.name)
            count += 1
    assert names(domain) - met == absent, (domain, names(domain) - met ^ absent)
driver = {
    from_error(each.__new__(each)).name
    for each in classes(fauna)
    if each.__module__.startswith("fauna.errors")
}
assert (
    {"NetworkError", "ClientError", "ThrottlingError"} <= driver <= names("fauna_driver") | {""}
), driver
count += len(driver)

# kazoo: the class takes precedence over the number, which here means an expired session.
known(kazoo.exceptions.ConnectionClosedError(), "kazoo:ConnectionClosedError", "maybe_applied")
known(kazoo.exceptions.NoNodeError(), "kazoo:NoNodeError", "not_applied")


def kazoo_effect(call, *errors):
    """Returns the `effect` for the exception that `call` raises when its requests fail with
    `errors` in turn.
    """
    remaining = list(errors)

    def request(*args):
        if error := remaining.pop(0):
            raise error

    try:
        call(request)
    except kazoo.exceptions.KazooException as error:
        return from_error(error).effect


def delete_tree(request):
    client = kazoo.client.KazooClient()
    client.get_children, client.delete = lambda path: ["child"] * (path == "/a"), request
    kazoo.client.KazooClient.delete(client, "/a", recursive=True)


# Even if the last request was rejected, an earlier attempt by KazooRetry or an earlier step of a
# recursive delete may have been applied.
kazoo_retry = kazoo.retry.KazooRetry(max_tries=3, delay=0)
assert (
    kazoo_effect(kazoo_retry, kazoo.exceptions.ConnectionLoss, kazoo.exceptions.NodeExistsError)
    == "maybe_applied"
)
assert kazoo_effect(delete_tree, None, kazoo.exceptions.NotEmptyError) == "maybe_applied"
# nats-py: the code is selected by err_code, then by the status, and then by the class.
api = nats.js.errors.BadRequestError(code=400, err_code=10071, description="wrong last sequence")
known(api, "jetstream:10071@400 JSStreamWrongLastSequenceErrF", "maybe_applied")
full = nats.js.errors.ServiceUnavailableError(
    code=503, err_code=10077, description="maximum messages exceeded"
)
known(
    full, "jetstream:10077@1 JSStreamStoreFailedF", "maybe_applied"
)  # the text is more specific than the status
known(
    nats.js.errors.APIError(code=408, description="Requests Pending"),
    "nats_status:408@2 Request Timeout",
    "not_applied",
)
known(
    nats.js.errors.ServiceUnavailableError(code=503, description="raft: not leader"),
    "nats_client:ServiceUnavailableError",
    "maybe_applied",
)
known(nats.errors.ConnectionClosedError(), "nats_client:ConnectionClosedError", "maybe_applied")
# nats-jetstream calls the code `error_code`, and nats-core stores the status as a string.
jetstream_error = type(
    "JetStreamError",
    (Exception,),
    {"__module__": "nats.jetstream.errors", "code": 503, "error_code": 10008},
)
known(jetstream_error(), "jetstream:10008@503 JSClusterNotAvailErr", "maybe_applied")
status_error = type(
    "StatusError",
    (Exception,),
    {"__module__": "nats.client.errors", "status": "404", "description": "No Results"},
)
known(status_error(), "nats_status:404@3 Not Found", "not_applied")


class FailingPurge(nats.js.JetStreamContext):
    """A JetStream context that stores every message and cannot purge."""

    async def publish(self, *_, **__):
        pass

    async def _api_request(self, *_, **__):
        raise nats.errors.OutboundBufferLimitError


async def delete_object():
    async def info(name):
        return nats.js.api.ObjectInfo(name=name, bucket="b", nuid="n")

    store = nats.js.object_store.ObjectStore("b", "OBJ_b", FailingPurge(nats.NATS()))
    store.get_info = info
    try:
        await store.delete("o")
    except nats.errors.Error as error:
        return error


known(
    asyncio.run(delete_object()),
    "nats_client:OutboundBufferLimitError+several_steps",
    "maybe_applied",
)
known(
    nats.errors.TimeoutError(), "nats_client:TimeoutError", "maybe_applied"
)  # also a subclass of the built-in TimeoutError


# grpcio: the status selects the code, and the text selects the variant. A manually constructed
# error has neither.
class Call(grpc.RpcError, grpc.Call):
    def __init__(self, status, text):
        self.status, self.text = status, text

    def code(self):
        return self.status

    def details(self):
        return self.text


Call.__abstractmethods__ = frozenset()
known(Call(grpc.StatusCode.UNAVAILABLE, "Socket closed"), "grpc:14 UNAVAILABLE", "maybe_applied")
known(
    Call(grpc.StatusCode.RESOURCE_EXHAUSTED, "CLIENT: Received message larger than max (5 vs. 4)"),
    "grpc:8@16 RESOURCE_EXHAUSTED",
    "maybe_applied",
)
known(
    Call(grpc.StatusCode.UNAVAILABLE, "failed to connect to all addresses"),
    "grpc:14 UNAVAILABLE",
    "maybe_applied",
)
assert derrno.from_error(Call(None, None)).unlisted and derrno.from_error(grpc.RpcError()).unlisted

# psycopg: the SQLSTATE selects the code. libpq reports a broken connection only in the message.
known(
    psycopg.errors.SerializationFailure("m"), "sqlstate:40001 serialization_failure", "not_applied"
)
known(
    psycopg.errors.InFailedSqlTransaction("m"),
    "sqlstate:25P02 in_failed_sql_transaction",
    "not_applied",
)
known(
    psycopg.errors.TransactionResolutionUnknown("m"),
    "sqlstate:08007 transaction_resolution_unknown",
    "maybe_applied",
)
for error in (
    psycopg.OperationalError("consuming input failed: server closed the connection unexpectedly"),
    psycopg.OperationalError("flush request failed: server closed the connection unexpectedly"),
    psycopg.OperationalError("flush request failed: no connection to the server"),
    psycopg.OperationalError("flushing failed: the connection is closed"),
    psycopg.OperationalError("receiving copy data failed: SSL SYSCALL error: EOF detected"),
    psycopg.InternalError("received 2 results from command 'COMMIT'"),
):
    known(error, "sqlstate:08006 connection_failure", "maybe_applied")
# If the database is unreachable, psycopg raises an exception without a SQLSTATE.
full = socket.create_server(
    ("127.0.0.1", 0), backlog=0
)  # never accepts, so one connection fills the backlog
waiting = socket.create_connection(full.getsockname())
nowhere = f"host=127.0.0.1 port={full.getsockname()[1]} connect_timeout=2"
for address in "host=nobody.invalid", "host=/nowhere", nowhere:
    try:
        psycopg.connect(address)
    except psycopg.OperationalError as error:
        known(
            error,
            "sqlstate:08001+not_sent sqlclient_unable_to_establish_sqlconnection",
            "not_applied",
        )
    else:
        raise AssertionError(address)
known(
    psycopg.OperationalError("the connection is closed"),
    "sqlstate:08003+not_sent connection_does_not_exist",
    "not_applied",
)
unknown(psycopg.InterfaceError("m"), "psycopg.InterfaceError is not a known exception")
assert (
    derrno.Status("sqlstate", "23999").kind == "constraint"
)  # unlisted, so it falls back to its class

# dqlitepy: its numbers differ from those in dqlite.h, so only the exception class is used.
known(dqlitepy.exceptions.NodeError(1, "dqlitepy_node_exec"), "dqlitepy:NodeError", "maybe_applied")
# fauna: the HTTP status determines the verdict.
known(fauna.errors.ServiceTimeoutError(503, "time_out", "m"), "fauna:time_out@503", "maybe_applied")
known(fauna.errors.ServiceError(503, "never_heard_of", "m"), "fauna:0@503", "maybe_applied")
known(fauna.errors.NetworkError("m"), "fauna_driver:NetworkError", "maybe_applied")
# pyfluss.
known(fluss.FlussError("m", 46), "fluss:46 AUTHENTICATE_EXCEPTION", "maybe_applied")
out_of_range = fluss.FlussError(
    "Fluss hitting unexpected error The fetching offset 7 is out of range: m: None", -2
)
known(out_of_range, "fluss:-2@25 CLIENT_ERROR", "not_applied")
assert (
    from_error(fluss.FlussError("Fluss writer closed: the writer is closed.", -2)).kind == "closed"
)


class Ours(kazoo.exceptions.NoNodeError):
    """A subclass, which is classified like its parent."""


class FlussError(Exception):
    """An unrelated class with the same name as the one in pyfluss."""

    error_code = 46


known(Ours(), "kazoo:NoNodeError", "not_applied")
unknown(FlussError("m"), "__main__.FlussError is not a known exception")


# sqlite3.
def sqlite(*statements):
    with sqlite3.connect("file::memory:", uri=True) as link:
        try:
            for each in statements:
                link.execute(each)
        except sqlite3.Error as error:
            return error
    raise AssertionError(statements)


known(
    sqlite("CREATE TABLE t (a UNIQUE)", "INSERT INTO t VALUES (1)", "INSERT INTO t VALUES (1)"),
    "sqlite:2067 SQLITE_CONSTRAINT_UNIQUE",
    "not_applied",
)
unknown(sqlite3.ProgrammingError("Cannot operate on a closed database."), "no code")

# OSError: the symbolic errno name selects the code.
known(ConnectionRefusedError(), "errno:111 ECONNREFUSED", "maybe_applied")
known(TimeoutError(110, "from recv"), "errno:110 ETIMEDOUT", "maybe_applied")
known(PermissionError(13, "from recv"), "errno:13 EACCES", "maybe_applied")
known(PermissionError(13, "from open", "/a"), "errno:13+not_sent EACCES", "not_applied")
assert not from_error(OSError("no number")).domain
assert from_error(socket.gaierror(socket.EAI_NONAME, "m")) == from_error("gai", "EAI_NONAME")
unknown(ssl.SSLError(1, "its number is not an errno"), "ssl.SSLError is not a known exception")

# Only the text form of a code is accepted, not an error message.
known(b"zookeeper:-4", "zookeeper:-4 CONNECTIONLOSS", "maybe_applied")
for text in "exec: database is locked (code 517)", "connect: connection refused", "5:7", "\udc80":
    unknown(text, "derrno explain")

# An error that is not recognized yields an unknown code with an explanation.
unknown(("zookeeper", "NOPE"), 'zookeeper has no code named "NOPE"')
unknown(("zookeeper", 2**40), "does not fit in 32 bits")
unknown(5, "without a domain")
unknown(None, "NoneType is neither")
unknown(KeyError("m"), "not a known exception")


# The docstrings shown by help() must match those in the stubs, which editors display.
def documented(ours, stub):
    for each in stub.body:
        reported = (
            ast.get_docstring(each) if isinstance(each, (ast.ClassDef, ast.FunctionDef)) else None
        )
        if reported and not each.name.startswith("__"):
            assert getattr(ours, each.name).__doc__.split() == reported.split(), each.name
        if isinstance(each, ast.ClassDef):
            documented(getattr(ours, each.name), each)


documented(
    derrno._native,
    ast.parse(pathlib.Path(derrno.__file__).with_name("_native.pyi").read_text(encoding="utf-8")),
)
assert len(derrno.Status.lost.__doc__) > 40
lost = from_error(kazoo.exceptions.ConnectionLoss())
text = json.dumps(lost, default=str)
assert derrno.Status.parse(json.loads(text)) == lost, text


class Broken(nats.js.errors.APIError):
    code = err_code = description = property(lambda self: 1 / 0)

    def __init__(self):
        pass


unknown(Broken(), "Broken could not be read: ZeroDivisionError")
assert (
    from_error("zookeeper", -9999).native == -9999 and from_error("zookeeper", -9999).unlisted
)  # the number is preserved

# No argument may cause a failure to be reported as a success, or an in-doubt request as having a
# definite outcome.
assert (
    from_error("errno", 0) == derrno.no_response()
    and from_error(BlockingIOError(11, "timed out")).effect == "maybe_applied"
)
done = sqlite3.OperationalError("no more rows available")
done.sqlite_errorcode = 101
unknown(done, "carries the success code", native=101)
print(count, "classes are known")
