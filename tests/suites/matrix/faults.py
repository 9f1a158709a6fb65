"""The faults. Each receives a cell whose client is connected; docs/CLIENTS.md describes them."""

import collections
import contextlib
import math
import threading
import time

from cell import DONE, FAILED, Missed, NoProgress, Unsafe
from model import LOCKED, PLAIN, RECIPE
from process import TIMEOUT, within
from relay import REQUESTS

FAULTS = {}
WRITES_PER_WRITER = 3
# How many seconds a fault continues after it has happened, to give a client the chance to make a
# mistake. No check depends on this.
GRACE = 1.5
SLOW_LINK = 0.05  # seconds
REFUSAL_TIMEOUT_MS = 1500
SYN_SENT = "02"  # in /proc/net/tcp
# The explorer injects these faults into the ready-made calls, so only plain writes meet them here.
EXPLORED = {
    "nats": ("request_lost", "request_late", "reply_lost"),
    "zookeeper": ("reply_reset", "session_expires", "reply_expires"),
}


def fault(function):
    FAULTS[function.__name__] = function
    return function


def applies(name, client, write):
    if write == "returning" or name == "reply_misframed":
        return (write, name) == ("returning", "reply_misframed")
    if name == "before_commit":
        return write in client.transactions
    if name in ("window_ends", "resumed_late"):  # the other recipes use keys that never expire
        return write == RECIPE
    if name == "slow_refusal":
        return client.writes[write] == PLAIN
    if name == "repeated":  # a bucket's create chooses its own ID
        return client.writes[write] == RECIPE and write != "create"
    return client.writes[write] == PLAIN or name not in EXPLORED.get(client.system, ())


def observe(cell, what, happened, unless=lambda: False):
    """Waits for proof of a step of the fault."""
    within(TIMEOUT, lambda: happened() or unless())
    if not happened():
        if cell.has_answered():
            cell.outcome()  # it must still be safe
        raise Missed(f"not observed: {what}")
    cell.note(what)


class Trap:
    """Starts a write, and waits until the relay has withheld the request that commits it, or else
    the reply to that request. With `early`, it catches the first request that has the key.
    """

    def __init__(self, cell, holds_request, early=False):
        self.cell, self.backend = cell, cell.backend
        self.holds_request, self.early = holds_request, early
        self.sent, self.writers = collections.defaultdict(bytes), set()
        self.victim, self.request, self.reply = None, b"", b""
        self.is_retried = self.is_released = self.is_answered = False
        self.lock, self.may_close = threading.Lock(), threading.Event()
        cell.trap = self
        cell.begin()
        observe(cell, "the request reached the relay", lambda: self.victim, cell.has_answered)
        if not holds_request:
            observe(cell, "the reply is withheld", lambda: self.reply, lambda: self.is_answered)
            observe(cell, "the write is stored", cell.stored)

    def intercept(self, connection, direction, data):
        if direction == REQUESTS and not data:
            if connection is self.victim and self.holds_request:
                self.may_close.wait()  # keeps the server's side open for a late request
            return data
        with self.lock:
            return (self._request if direction == REQUESTS else self._response)(connection, data)

    def _request(self, connection, data):
        is_write = self.backend.is_write(self.cell, data)
        if self.victim:
            self.is_retried |= is_write
            is_blocked = connection is self.victim and not self.backend.independent_messages
        else:
            self.sent[connection] += data
            if is_write:
                self.writers.add(connection)
            is_blocked = connection in self.writers and (
                self.early or self.backend.commits(self.cell, self.sent[connection])
            )
            if is_blocked:
                self.victim = connection
        if is_blocked and self.holds_request and not self.is_released:
            self.request += data
            return b""
        return data

    def _response(self, connection, data):
        if connection is not self.victim:
            return data
        is_reply = bool(data) and self.backend.is_reply(self.cell, data)
        if self.holds_request:
            self.is_answered |= not data or (is_reply and self.is_released)
            return data
        if is_reply and not self.reply:
            self.reply = data
            return b""
        self.is_answered |= not data
        return data if self.backend.independent_messages else b""

    def await_timeout(self):
        if not self.cell.client.has_timeout:
            self.victim.disconnect()

    def close_with(self, response):
        try:
            self.victim.client.sendall(response)
        except OSError:
            self.cell.outcome()
            raise Missed("the client had already left") from None
        self.victim.disconnect()

    def discard(self):
        self.may_close.set()

    def release(self):
        with self.lock, contextlib.suppress(OSError):
            self.is_released = True
            self.victim.server.sendall(self.request)


def stall_connects(cell):
    """Closes the connections. Returns a function that tells whether the client has dialed since."""
    observe(cell, "the client is connected", cell.connections)
    for relay in cell.relays:
        relay.stall_connects()
    cell.cut()
    return lambda: any(relay.stalled_connects() for relay in cell.relays)


def refuse_connects(cell, seconds=0):
    """Refuses the stalled connects when TCP repeats them, and then accepts connections again."""

    def has_no_stalled_connect():
        with open("/proc/net/tcp") as ipv4, open("/proc/net/tcp6") as ipv6:
            sockets = ipv4.read() + ipv6.read()
        return not any(f":{relay.port:04X} {SYN_SENT} " in sockets for relay in cell.relays)

    with cell.rejecting():
        within(seconds + GRACE, cell.has_answered)
        observe(cell, "connects are refused", has_no_stalled_connect)


def await_reconnect(cell, old):
    observe(cell, "the client has reconnected", lambda: set(cell.responses) - old)


def await_response(cell, marker):
    def is_sent():
        return any(marker in responses for responses in list(cell.responses.values()))

    observe(cell, f"the server sent {marker}", is_sent)


def must_fail(cell, reason):
    if cell.outcome() != FAILED:
        raise NoProgress(f"{reason}, but the write has not failed")


@fault
def none(cell):
    for _ in range(WRITES_PER_WRITER):
        keys = {}
        for program in cell.programs:
            keys[program] = cell.new_key()
            cell.begin(program=program)
        if {cell.outcome(key, program) for program, key in keys.items()} != {DONE}:
            raise NoProgress("a write is not done, although there was no fault")


@fault
def window_ends(cell):  # starts early, because it lasts until the recipe's deadline
    Trap(cell, holds_request=False)
    with cell.rejecting():
        cell.outcome()
        cell.backend.end_window(cell)


@fault
def down(cell):
    hidden = cell.client.hides_unsent
    has_dialed = stall_connects(cell)
    if cell.backend.reconnects_when_idle:
        observe(cell, "the client has noticed", has_dialed)
    cell.begin()
    within(TIMEOUT, lambda: has_dialed() or cell.has_answered())
    if not has_dialed():  # It wrote to the closed connection. The next write has to connect.
        cell.finish(plain_too=not hidden)
        cell.new_key()
        cell.begin()
    observe(cell, "the client has dialed", has_dialed)
    refuse_connects(cell)
    cell.finish(plain_too="down" not in hidden)


@fault
def long_outage(cell):
    has_dialed = stall_connects(cell)
    if cell.backend.reconnects_when_idle:
        observe(cell, "the client has noticed", has_dialed)
    cell.begin()
    observe(cell, "the client has dialed or stopped", lambda: has_dialed() or cell.has_answered())
    refuse_connects(cell, cell.backend.short_timeout_ms / 1000)
    cell.finish()


@fault
def idle_close(cell):
    observe(cell, "the client is connected", cell.connections)
    old = cell.connections() | set(cell.responses)
    cell.backend.close_idle(cell)
    observe(cell, "the connection is closed", lambda: not old & cell.connections())
    if cell.backend.reconnects_when_idle:
        await_reconnect(cell, old)
    cell.begin()
    cell.finish(plain_too="idle_close" not in cell.client.hides_unsent)


@fault
def request_lost(cell):
    trap = Trap(cell, holds_request=True)
    trap.discard()
    trap.await_timeout()
    cell.finish()
    if not cell.backend.independent_messages:
        trap.victim.disconnect()


@fault
def request_late(cell):
    trap = Trap(cell, holds_request=True)
    trap.await_timeout()
    observe(cell, "the attempt has ended", lambda: trap.is_retried or cell.has_answered())
    within(GRACE, cell.has_answered)  # a retry may be waiting for the first attempt's locks
    trap.release()
    observe(cell, "the server has answered the late request, or closed", lambda: trap.is_answered)
    trap.discard()
    cell.finish()


@fault
def reply_lost(cell):
    trap = Trap(cell, holds_request=False)
    trap.await_timeout()
    cell.finish()
    if not cell.backend.independent_messages:
        trap.victim.disconnect()


@fault
def reply_reset(cell):
    Trap(cell, holds_request=False).victim.disconnect(reset=True)
    cell.finish()


@fault
def reply_partial(cell):
    trap = Trap(cell, holds_request=False)
    trap.close_with(trap.reply[: len(trap.reply) * 3 // 4])
    cell.finish()


@fault
def reply_fatal(cell):
    Trap(cell, holds_request=False).close_with(cell.backend.fatal_error())
    cell.finish()


@fault
def reply_misframed(cell):
    trap = Trap(cell, holds_request=False)
    trap.close_with(cell.backend.misframed_failure(trap.reply))
    cell.finish()


@fault
def reply_foreign(cell):
    trap = Trap(cell, holds_request=True)
    trap.discard()
    await_response(cell, cell.backend.answer_as_stranger(trap.request))
    cell.outcome()


@fault
def reply_refused(cell):
    Trap(cell, holds_request=False)
    has_dialed = stall_connects(cell)
    observe(cell, "the client has dialed or stopped", lambda: has_dialed() or cell.has_answered())
    refuse_connects(cell)
    cell.finish()


@fault
def commit_fails(cell):
    marker = cell.backend.fail_commit(cell, once=False)
    cell.begin()
    must_fail(cell, "the server rejected the commit")
    await_response(cell, marker)


@fault
def commit_conflict(cell):
    marker = cell.backend.fail_commit(cell, once=True)
    cell.begin()
    cell.finish(plain_too=cell.write in cell.client.transactions)
    await_response(cell, marker)


@fault
def before_commit(cell):
    trap = Trap(cell, holds_request=True, early=True)
    trap.victim.disconnect()
    trap.release()
    trap.discard()
    cell.finish(plain_too=True)


@fault
def leader_change(cell):
    if cell.backend.demote:
        marker = cell.backend.demote(cell)
        cell.begin()
        cell.finish(plain_too=True)
        await_response(cell, marker)
        return
    cell.election.wait()  # no deadline starts until every client is connected
    trap = Trap(cell, holds_request=True)
    cell.election.change_leader(cell)
    cell.note("the leader has changed")
    trap.release()
    trap.discard()
    cell.finish()


class Election:
    """One change of leader, which several cells share."""

    def __init__(self, backend, parties):
        self.cells = []
        self.connected = threading.Barrier(parties)
        self.held = threading.Barrier(parties, lambda: backend.change_leader(self.cells))
        self.passed = threading.local()

    def wait(self):
        self.passed.connected = True
        self.connected.wait()

    def change_leader(self, *cell):
        self.passed.held = True
        self.cells += cell
        self.held.wait()

    def leave(self):
        """Lets the other cells continue if this thread's cell has failed early."""
        if not hasattr(self.passed, "connected"):
            self.wait()
        if not hasattr(self.passed, "held"):
            self.change_leader()


def expire_session(cell):
    with cell.rejecting():
        cell.backend.expire_session(cell)
        cell.note("the session has ended")
        return set(cell.responses)


def finish_without_lock(cell):
    cell.finish()
    if cell.kind == LOCKED and cell.stored():
        raise Unsafe("a former lock holder overwrote its successor's data")


@fault
def session_expires(cell):
    Trap(cell, holds_request=True).discard()
    expire_session(cell)
    finish_without_lock(cell)


@fault
def session_replaced(cell):
    sessions = cell.backend.sessions(cell)
    await_reconnect(cell, expire_session(cell))
    within(2 * GRACE, lambda: cell.backend.sessions(cell) != sessions)  # not every client does this
    cell.begin()
    finish_without_lock(cell)


@fault
def reply_expires(cell):
    Trap(cell, holds_request=False)
    expire_session(cell)
    cell.finish()


def resume(cell, first_sent):
    cell.begin("resumed", str(math.ceil(1000 * (time.monotonic() - first_sent))))


@fault
def repeated(cell):
    first_sent = time.monotonic()
    for _ in range(2):
        cell.begin()
        cell.finish()
    resume(cell, first_sent)
    cell.finish()


@fault
def resumed_late(cell):
    first_sent = time.monotonic()
    cell.begin()
    cell.finish()  # as if the application had crashed before it could record this
    cell.backend.end_window(cell)
    resume(cell, first_sent)
    cell.outcome()


@fault
def slow_refusal(cell):
    cell.delay = SLOW_LINK
    with cell.backend.refusing(cell) as marker:
        cell.begin("timeout", str(REFUSAL_TIMEOUT_MS))
        must_fail(cell, "the server refused every attempt")
        await_response(cell, marker)
    cell.delay = 0
