"""Provokes errors between a grpcio client and server, and checks whether each write was applied.

The server stores a version number for each key. A handler can be paused before or after its write,
so that the connection breaks, the deadline expires or the call is cancelled at that point.
"""

import itertools
import threading
from concurrent import futures

import derrno
import grpc
import scenario
from process import TIMEOUT, until, wait
from relay import Relay

NOT_SENT, SENT_ONCE = derrno.Facts.NOT_SENT, derrno.Facts.SENT_ONCE
STATUS = grpc.StatusCode
# A service config that makes clients retry on UNAVAILABLE.
RETRY_CONFIG = """{"methodConfig": [{"name": [{}], "retryPolicy": {
    "maxAttempts": 4, "initialBackoff": "0.01s", "maxBackoff": "0.1s", "backoffMultiplier": 1,
    "retryableStatusCodes": ["UNAVAILABLE"]}}]}"""


class Hold:
    """Pauses the handler for one key at a chosen point, and signals when the handler reaches that
    point.
    """

    def __init__(self, where):
        self.where = where
        self.arrived, self.on, self.gone, self.done = (threading.Event() for _ in range(4))

    def at(self, where):
        if self.where == where and not self.arrived.is_set():  # pause only the first attempt
            self.arrived.set()
            wait("the handler is resumed", self.on)

    def resume(self, known=True):
        """Resumes the handler. If `known` is set, first waits until the server has noticed that the
        client has gone away.
        """
        if known:
            wait("the server knows that its caller is gone", self.gone)
        self.on.set()
        wait("the handler finishes", self.done)


def same(data):
    return data


def reject_bytes(data):
    raise ValueError("not these bytes")


class Service(grpc.GenericRpcHandler):
    """A service in which every method writes one key."""

    def __init__(self):
        self.versions, self.holds = {}, {}

    def service(self, details):
        method = details.method.rpartition("/")[2]
        write = getattr(self, method, None)
        if write is None:
            return None

        def handle(request, context):
            key = request.partition(b" ")[0].decode()
            hold = self.holds.get(key, Hold(""))
            context.add_callback(hold.gone.set)
            try:
                hold.at("before")
                if hold.where != "before" or context.is_active() or method == "stubborn":
                    write(key, context)
                hold.at("after")
                return b"x" * 4000 if method == "large" else b"done"
            finally:
                hold.done.set()

        reads = reject_bytes if method == "unread" else same
        return grpc.unary_unary_rpc_method_handler(
            handle, reads, reject_bytes if method == "unsent" else same
        )

    def create(self, key, context):
        if key in self.versions:
            context.abort(STATUS.ALREADY_EXISTS, "it is there")
        self.versions[key] = 1

    stubborn = large = unread = unsent = create

    def delete(self, key, context):
        if not self.versions.pop(key, 0):
            context.abort(STATUS.NOT_FOUND, "it is not there")

    def first_version(self, key, context):
        if self.versions.get(key, 0) != 0:
            context.abort(STATUS.ABORTED, "another version")
        self.versions[key] = 1

    def open(self, key, context):
        if self.versions.get(key) == 2:
            context.abort(STATUS.FAILED_PRECONDITION, "it is open")
        self.versions[key] = 2

    def throws_before(self, key, context):
        raise ValueError("no")

    def throws_after(self, key, context):
        self.versions[key] = 1
        raise ValueError("n\u00e4h, 100%")

    def refuses_before(self, key, context):
        context.abort(getattr(STATUS, key), "no")


def serve(**options):
    service = Service()
    server = grpc.server(futures.ThreadPoolExecutor(8), handlers=(service,), **options)
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    return service, server, port


def channel(port, **options):
    options = {"grpc.initial_reconnect_backoff_ms": 100, "grpc.enable_http_proxy": 0} | options
    return grpc.insecure_channel(f"127.0.0.1:{port}", options=list(options.items()))


SERVICE, SERVER, PORT = serve(options=[("grpc.max_receive_message_length", 3000)])
numbers = itertools.count()
CHANNEL = channel(
    PORT, **{"grpc.max_receive_message_length": 2000, "grpc.max_send_message_length": 9000}
)


def start(method, key, over=None, timeout=TIMEOUT, size=0, **options):
    call = (over or CHANNEL).unary_unary(f"/test/{method}", same, same)
    request = key.encode() + b" " * size
    return call.future(request, timeout=timeout, **options)


def end(what, call, facts=None):
    """Prints and returns the code of a finished call."""
    error = call.exception(TIMEOUT) if not call.cancelled() else None
    code = derrno.from_error(error) if error else derrno.Status("grpc", call.code().value[0])
    assert code.domain == "grpc" and code.native == call.code().value[0], f"{what}: {code}"
    if facts:
        code = code.with_facts(facts)
    scenario.show(what, code)
    return code


def read_back(code, key, version=1):
    scenario.effect_seen(code, SERVICE.versions.get(key, 0) == version)


def plain():
    """Provokes the errors that do not require pausing a handler."""
    call = start("throws_before", "a")
    read_back(end("handler that throws before its write", call), "a")
    call = start("throws_after", "b")
    read_back(end("handler that throws after its write", call), "b")
    call = start("create", "c", size=5000)
    read_back(end("request that is too large for the server", call), "c")
    call = start("large", "d")
    read_back(end("response that is too large for the client", call), "d")
    call = start("create", "e", size=9000)
    read_back(end("request that is too large to be sent", call, NOT_SENT), "e")
    call = start("unread", "f")
    read_back(end("request that the server cannot read", call), "f")
    call = start("unsent", "g")
    read_back(end("response that the server cannot write", call), "g")
    call = start("missing", "h")
    read_back(end("method that the server does not have", call), "h")
    call = start("create", "i", timeout=-1)
    read_back(end("deadline that has already passed", call, NOT_SENT), "i")
    for name in (
        "INVALID_ARGUMENT",
        "PERMISSION_DENIED",
        "OUT_OF_RANGE",
        "DATA_LOSS",
        "UNAUTHENTICATED",
        "UNAVAILABLE",
    ):
        read_back(end(f"handler that refuses with {name}", start("refuses_before", name)), name)
    unwritten = CHANNEL.unary_unary("/test/create", reject_bytes, same)
    try:
        unwritten(b"j", timeout=TIMEOUT)
        raise AssertionError("the request cannot be written")
    except grpc.RpcError as error:
        code = derrno.from_error(error, facts=NOT_SENT)
        scenario.show("request that the client cannot write", code)
        read_back(code, "j")


def unreachable():
    nowhere = channel(1)
    read_back(end("connection refused", start("create", "k", nowhere), NOT_SENT), "k")
    call = start("create", "l", nowhere, wait_for_ready=True)
    call.cancel()
    read_back(end("cancelled while there is no connection", call, NOT_SENT), "l")


def held(method, key, where, over=None):
    """Starts a call and waits until its handler is paused before or after the write."""
    hold = SERVICE.holds[key] = Hold(where)
    call = start(method, key, over)
    wait(f"the handler of {key} is paused {where} its write", hold.arrived)
    return call, hold


def held_in_time(method, key, where):
    """Like `held`, but with a deadline. Retries if the deadline expires before the handler is
    paused.
    """

    def attempt():
        name = f"{key}-{next(numbers)}"
        hold = SERVICE.holds[name] = Hold(where)
        call = start(method, name, timeout=1)
        until(
            f"the handler of {name} is paused {where} its write, or the deadline passes",
            lambda: hold.arrived.is_set() or call.done(),
        )
        return (call, hold, name) if hold.arrived.is_set() else None

    return until(f"a handler of {key} is paused {where} its write", attempt)


def abandoned():
    """A deadline or cancellation stops the client from waiting, but the handler may still perform
    the write.
    """
    for method, where in (("stubborn", "before"), ("create", "after"), ("create", "before")):
        key = f"deadline {method} {where}".replace(" ", "-")
        call, hold, name = held_in_time(method, key, where)
        code = end(f"deadline, {method} held {where} its write", call)
        hold.resume()
        read_back(code, name)
        key = key.replace("deadline", "cancel")
        call, hold = held(method, key, where)
        call.cancel()
        code = end(f"cancel, {method} held {where} its write", call)
        hold.resume()
        read_back(code, key)


def cut():
    for where in ("before", "after"):
        # Use a new channel each time, because a call fails if it starts before the channel detects
        # the broken connection.
        proxy = Relay(PORT)
        over = channel(proxy.port)
        key = f"cut-{where}"
        call, hold = held("create", key, where, over)
        proxy.cut()
        code = end(f"connection that breaks {where} the write", call)
        hold.resume()
        read_back(code, key)
    until(
        "the channel connects again",
        lambda: not start("create", str(next(numbers)), over, wait_for_ready=True).exception(),
    )
    scenario.lost(
        code, "link", "the same channel reconnects automatically and carries the next call"
    )


def retried():
    """The library retries a call that was already applied, as the service config allows, so the
    retry conflicts with the first attempt.
    """
    for method, before, after in (
        ("create", 0, 1),
        ("delete", 1, 0),
        ("first_version", 0, 1),
        ("open", 1, 2),
    ):
        proxy = Relay(PORT)
        over = channel(proxy.port, **{"grpc.service_config": RETRY_CONFIG})
        key = f"again-{method}"
        if before:
            SERVICE.versions[key] = before
        call, hold = held(method, key, "after", over)
        proxy.cut()
        hold.resume()
        code = end(f"{method}, retried by the library after the connection broke", call)
        read_back(code, key, after)
        # Without retries, the same error means that nothing changed.
        key = f"once-{method}"
        if before != 1 or method == "open":
            SERVICE.versions[key] = after
        call = start(method, key)
        code = end(f"{method}, refused at once", call, SENT_ONCE)
        scenario.effect_seen(code, SERVICE.versions.get(key, 0) != after)


def overloaded():
    service, server, port = serve(maximum_concurrent_rpcs=1)
    over = channel(port)
    hold = service.holds["m"] = Hold("before")
    first = start("create", "m", over)
    wait("the server is busy", hold.arrived)
    code = end("server at its concurrency limit", start("create", "n", over))
    scenario.effect_seen(code, "n" in service.versions)
    hold.resume(known=False)
    assert first.result(TIMEOUT) == b"done"
    server.stop(0).wait()


plain()
unreachable()
abandoned()
cut()
retried()
overloaded()
SERVER.stop(0).wait()
