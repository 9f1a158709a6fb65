"""The scenarios and events for ZooKeeper."""

import asyncio
import contextlib
import dataclasses
import itertools
import re
import struct
import typing

import process
import raw
import schedule
from ensemble import Ensemble
from schedule import DONE, DOUBT, UNKNOWN

EXISTS, CHILDREN, CREATE2 = 3, 8, 15
NO_NODE, FAILED_OPERATION = -101, -1
EPHEMERAL, SEQUENTIAL = 1, 2
INT = struct.Struct(">i")
REQUEST = struct.Struct(">ii")  # the ID and the operation
REPLY = struct.Struct(">iqi")  # the ID, the zxid and the error
STAT = struct.Struct(">32xi16xi")  # the version and the length of the data
CONNECT = struct.Struct(">16xq4x16s")  # the session and its password
CONNECTED = struct.Struct(">8xq4x16s")
NO_PASSWORD = bytes(16)
OWN_IDS = 10**9  # the explorer's request IDs start above those of any client
SESSION_TIMEOUT = 30  # seconds; no schedule waits for it
SHORTEST_CLIENT_TIMEOUT = 10  # seconds
SETTINGS = "forceSync=no\nmaxClientCnxns=0\n"

ONLY_CREATES = "create", "sequential", "ephemeral"  # these writes may continue in a new session
GUARDING_CLIENT, GUARD_SUFFIX = "go-zookeeper", "-guard"
LOSSES = "drop", "lose"
EXPIRY = "drop+expire", "lose+expire"
FAULTS = {
    "write": (*LOSSES, "hold", *EXPIRY, "lose+abandon"),
    "cancel": (*LOSSES, "hold", *EXPIRY),
    "exists": ("drop", "drop+expire", "stale"),
    "mkdir": (*LOSSES, "drop+expire"),
    "guard": (*LOSSES, "hold", *EXPIRY),
    "cleanup": ("drop",),
}


@dataclasses.dataclass(frozen=True)
class Scenario(schedule.Scenario):
    has_directory: bool = True  # for receipts
    options: str = ""
    # Limits the scenario to the clients that create a guard, or to the others. Unless it is true,
    # that request meets no event and is not listed, so that all clients have the same endings.
    has_guard: bool | None = None

    def applies(self, client):
        return self.has_guard in (None, client.name == GUARDING_CLIENT)


SCENARIOS = [
    Scenario("create", "create", (*LOSSES, "create", "delete", "stale")),
    Scenario("sequential", "sequential", (*LOSSES, "hold", "drop+expire", "delete", "sweep")),
    Scenario("no_directory", "sequential", (*LOSSES, "mkdir"), has_directory=False),
    Scenario("ephemeral", "ephemeral", (*LOSSES, *EXPIRY, "lose+abandon", "create")),
    Scenario("update", "update", (*LOSSES, "drop+expire", "set"), options=" revision 0"),
    Scenario("delete", "delete", (*LOSSES, *EXPIRY, "create", "delete")),
    Scenario(
        "no_directory_delete", "delete", ("drop+expire",), has_directory=False, has_guard=False
    ),
    Scenario("guard", "delete", (*LOSSES, "hold", "lose+expire", "unguard"), has_guard=True),
    Scenario(
        "no_directory_guard", "delete", ("lose", "drop+expire"), has_directory=False, has_guard=True
    ),
    Scenario("transaction", "transaction", (*LOSSES, "lose+expire", "set")),
    Scenario("mixed", "mixed", (*LOSSES, *EXPIRY, "lose+abandon")),
    Scenario("locked", "locked", (*LOSSES, *EXPIRY, "steal")),
    Scenario("resumed", "transaction", (*LOSSES, "drop+expire", "sweep"), resumes=True),
    Scenario("ephemeral_resumed", "ephemeral", ("drop+expire",), resumes=True),
    Scenario("no_directory_resumed", "create", ("lose",), resumes=True, has_directory=False),
]


class Session(typing.NamedTuple):
    id: int
    password: bytes


async def read_frame(reader):
    return await reader.readexactly(INT.unpack(await reader.readexactly(INT.size))[0])


def has_succeeded(operation, reply):
    if REPLY.unpack_from(reply)[2]:
        return False
    return operation != raw.MULTI or INT.unpack_from(reply, REPLY.size)[0] != FAILED_OPERATION


class Link:
    """A connection to the server. The frames that answer no `exchange` go to `forward`."""

    ids = itertools.count(OWN_IDS)
    receivers = set()  # asyncio does not keep the task of a discarded link alive until it ends

    async def open(self, port, handshake, forward=lambda frame: None):
        """Returns the server's answer to the handshake."""
        reader, self.writer = await asyncio.open_connection("127.0.0.1", port)
        self.send(handshake)
        answer, self.waiting = await read_frame(reader), {}
        self.receiver = asyncio.create_task(self.receive(reader, forward))
        self.receivers.add(self.receiver)
        self.receiver.add_done_callback(self.receivers.discard)
        return answer

    async def join(self, port, session=Session(0, NO_PASSWORD)):
        """Connects to a session of a client, or else to a new one."""
        handshake = struct.pack(">iqiq", 0, 0, 1000 * process.TIMEOUT, session.id)
        await self.open(port, handshake + raw.text(session.password))
        return self

    async def receive(self, reader, forward):
        with contextlib.suppress(EOFError, ConnectionError):
            while frame := await read_frame(reader):
                reply = self.waiting.pop(frame[: INT.size], None)
                reply.set_result(frame) if reply else forward(frame)
        for reply in self.waiting.values():
            reply.set_exception(ConnectionError("the server has closed the connection"))

    def send(self, frame):
        self.writer.write(raw.text(frame))

    def is_open(self):
        return not (self.writer.is_closing() or self.receiver.done())

    async def exchange(self, frame):
        if not self.is_open():
            raise ConnectionError("the connection is closed")
        reply = self.waiting[frame[: INT.size]] = asyncio.Future()
        self.send(frame)
        return await asyncio.shield(reply)

    async def ask(self, operation, body=b""):
        """Returns the body of the reply, or None if the request failed."""
        reply = await self.exchange(REQUEST.pack(next(self.ids), operation) + body)
        return reply[REPLY.size :] if has_succeeded(operation, reply) else None


class Server:
    """One ZooKeeper server, and the explorer's own session."""

    def __init__(self, directory):
        ports = [process.free_port() for _ in range(3)]
        Ensemble(directory, ports, SETTINGS, ["-Xmx256m"])
        self.port = ports[0]

    async def connect(self):
        self.link = await Link().join(self.port)
        self.pinger = asyncio.create_task(self.keep_alive())

    async def keep_alive(self):
        while True:
            await asyncio.sleep(process.TIMEOUT / 10)
            await self.link.ask(EXISTS, raw.get("/"))

    async def must(self, operation, body):
        assert await self.link.ask(operation, body) is not None, (operation, body)

    async def children(self, path):
        """Returns the paths of a node's children, or None if it does not exist."""
        body = await self.link.ask(CHILDREN, raw.get(path))
        return body and [f"{path}/{name}" for name in texts(body[INT.size :])]

    async def stat(self, path):
        """Returns a node's version and the length of its data, or None if it does not exist."""
        body = await self.link.ask(EXISTS, raw.get(path))
        return body and STAT.unpack_from(body)


def texts(data):
    while data:
        end = INT.size + INT.unpack_from(data)[0]
        yield data[INT.size : end].decode()
        data = data[end:]


class Run(schedule.Run):
    """A lost request or reply also ends its connection, as it would on a real network."""

    async def prepare(self):
        self.root, self.directory = f"/{self.name}", f"/{self.name}-receipts"
        self.node, self.data = f"{self.root}/{self.key}", f"{self.root}/data"
        self.lock = f"{self.root}/lock"
        paths = [self.root, self.data, self.lock]
        paths += [self.directory] * self.scenario.has_directory
        paths += [self.node] * (self.scenario.write == "delete")
        await self.server.must(raw.MULTI, raw.multi(*((raw.CREATE, raw.create(p)) for p in paths)))
        self.links = {}  # the latest connection of each session
        self.first_session = None  # that of the call's first request
        self.writer = None  # the session in which the write was applied
        self.ended = set()  # the sessions that have ended, as far as the client knows
        self.abandoned = None  # one of those that the server still keeps
        self.has_lost_lock = False
        self.cleaned = asyncio.Event()

    async def connect(self, program):
        await self.open(program, ",".join(program.addresses), SESSION_TIMEOUT)
        if self.scenario.write == "locked":
            if await self.ask(program, "lock") != "ok":
                raise ConnectionError("the program cannot acquire its lock")
            (self.holder,) = await self.server.children(self.lock)
        return self.scenario.options

    # Actions.

    async def nodes(self):
        """Returns the nodes whose names start with the key."""
        return [path for path in await self.server.children(self.root) if self.key in path]

    async def live_receipts(self):
        receipts = await self.server.children(self.directory) or []
        return [path for path in receipts if await self.server.stat(path) == (0, 0)]

    async def guards(self):
        paths = await self.server.children(self.directory) or []
        return [path for path in paths if path.endswith(GUARD_SUFFIX)]

    async def actions(self, request):
        if request == "cleanup":
            return []
        events, actions = self.scenario.events, ["set"]
        if "create" in events or "delete" in events:
            actions.append("delete" if await self.nodes() else "create")
        if "mkdir" in events and not await self.server.stat(self.directory):
            actions.append("mkdir")
        if "sweep" in events and request != "end" and await self.live_receipts():
            actions.append("sweep")
        if "unguard" in events and await self.guards():
            actions.append("unguard")
        return actions + ["steal"] * (not self.has_lost_lock)

    async def act(self, action):
        value = self.key.encode()  # every rival reuses the caller's data
        if action == "create":
            await self.server.must(raw.CREATE, raw.create(self.node, value))
        elif action == "set":
            await self.server.must(raw.SET, raw.put(self.data, value))
        elif action == "mkdir":
            await self.server.must(raw.CREATE, raw.create(self.directory))
        elif action == "steal":
            await self.take_lock(reuses_name=False)
        else:
            find = {"delete": self.nodes, "sweep": self.live_receipts, "unguard": self.guards}
            for path in await find[action]():
                await self.server.must(raw.DELETE, raw.delete(path))

    async def take_lock(self, reuses_name):
        """Gives the lock to a successor. If its directory is created again, as a container is, the
        successor's node differs from the former holder's only in the client's random ID, if any.
        """
        self.has_lost_lock = True
        for path in await self.server.children(self.lock):
            await self.server.must(raw.DELETE, raw.delete(path))
        if reuses_name:
            await self.server.must(raw.DELETE, raw.delete(self.lock))
            await self.server.must(raw.CREATE, raw.create(self.lock))
        prefix = re.sub("[0-9a-f-]{16,}", "successor", re.sub(r"\d{10}$", "", self.holder))
        await self.server.must(raw.CREATE, raw.create(prefix, flags=EPHEMERAL | SEQUENTIAL))

    async def end_session(self, session):
        link = await Link().join(self.server.port, session)
        await link.ask(raw.CLOSE)
        link.writer.close()
        self.note("the server has ended the session")
        if self.scenario.write == "ephemeral" and session == self.writer:
            self.applied.clear()  # nothing is left of that copy
        if self.scenario.write == "locked":
            await self.take_lock(reuses_name=True)

    async def end_abandoned_session(self):
        if session := self.abandoned:
            self.abandoned = None
            await self.end_session(session)

    # Requests.

    async def relay(self, reader, writer):
        def forward(frame):
            if not writer.is_closing():
                writer.write(raw.text(frame))

        handshake, link = await read_frame(reader), Link()
        async with self.turn:  # a handshake closes the session's other connection
            if self.is_out:
                return
            if Session(*CONNECT.unpack_from(handshake)) in self.ended:
                # The server answers a wrong password as it answers an expired session.
                start = CONNECT.size - len(NO_PASSWORD)
                handshake = handshake[:start] + NO_PASSWORD + handshake[CONNECT.size :]
            answer = await link.open(self.server.port, handshake, forward)
        try:
            forward(answer)
            link.receiver.add_done_callback(lambda _: writer.close())
            session = Session(*CONNECTED.unpack_from(answer))
            self.links[session] = link
            while True:
                frame = await read_frame(reader)
                if not (self.is_calling and self.root.encode() in frame):
                    link.send(frame)
                elif reply := await self.handle(session, frame):
                    forward(reply)
                else:
                    return
        finally:
            link.writer.close()

    def classify(self, frame):
        operation, path = REQUEST.unpack_from(frame)[1], frame[REQUEST.size + INT.size :]
        is_create = operation in (raw.CREATE, CREATE2)
        if operation == raw.MULTI or not path.startswith(self.directory.encode()):
            is_write = is_create or operation in (raw.MULTI, raw.SET, raw.DELETE)
            return "write" if is_write else "read"
        if is_create and GUARD_SUFFIX.encode() in path:
            return "guard"
        if is_create:
            return "cancel" if path.startswith(f"{self.directory}/".encode()) else "mkdir"
        return {EXISTS: "exists", raw.DELETE: "cleanup"}.get(operation, "read")

    async def handle(self, session, frame):
        """Returns the reply to a request of the call, or None to end the connection."""
        request = self.classify(frame)
        if request == "cleanup":
            await self.answered.wait()  # the call must not wait for it
        async with self.turn:
            self.first_session = self.first_session or session
            if request == "guard" and not self.scenario.has_guard:
                return await self.apply(session, frame)
            is_bound = request == "write" and self.scenario.write not in ONLY_CREATES
            if is_bound and session != self.first_session:
                self.violations.append("sent in a later session")
            fault = await self.arrive(request, FAULTS.get(request, ("drop",)))
            if "stale" in fault:
                return REPLY.pack(INT.unpack_from(frame)[0], 0, NO_NODE)
            if "hold" in fault:
                self.held.append(lambda: self.deliver(session, frame))
            elif "drop" not in fault:
                reply = await self.apply(session, frame)
            if "expire" in fault:
                self.ended.add(session)
                await self.end_session(session)
            elif "abandon" in fault:
                await self.end_abandoned_session()
                self.ended.add(session)
                self.abandoned = session
            elif request == "exists" and not fault:
                await self.end_abandoned_session()
            return None if fault else reply

    async def deliver(self, session, frame):
        """Delivers a request late, on its session's current connection."""
        if session not in self.ended and self.links[session].is_open():
            await self.apply(session, INT.pack(next(Link.ids)) + frame[INT.size :])

    async def apply(self, session, frame):
        request, reply = self.classify(frame), await self.links[session].exchange(frame)
        succeeded = has_succeeded(REQUEST.unpack_from(frame)[1], reply)
        self.note(f"{request} {'succeeded' if succeeded else 'was rejected'}")
        if request == "cleanup":
            self.cleaned.set()
        if request == "write" and succeeded:
            self.applied.append(await self.result())
            self.writer = session
            if self.has_lost_lock:
                self.violations.append("a former holder wrote")
        return reply

    # The oracle.

    async def result(self):
        """Reads back the result of the write that has just been applied."""
        if self.scenario.write in ("create", "ephemeral"):
            return self.node
        if self.scenario.write == "sequential":
            return max(await self.nodes(), default=UNKNOWN)
        if self.scenario.write == "delete":
            return UNKNOWN
        return str((await self.server.stat(self.data))[0])

    async def check(self):
        outcome = self.answers[-1].outcome
        has_lost_node = self.scenario.write in ("ephemeral", "mixed") and self.writer in self.ended
        if outcome == DONE and has_lost_node:
            self.violations.append("done after its session ended")
        if outcome == DOUBT and not (has_lost_node and self.scenario.write == "mixed"):
            self.violations.append("needless doubt")
        if self.answers[0].outcome == DONE and not await self.deletes_receipt():
            self.violations.append("left its receipt")

    async def deletes_receipt(self):
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(SESSION_TIMEOUT):
                while await self.live_receipts():
                    await self.cleaned.wait()
                    self.cleaned.clear()
                return True
        return False

    async def clean_up(self):
        await self.end_abandoned_session()

    def was_prompt(self):
        return self.duration < SHORTEST_CLIENT_TIMEOUT

    def describe(self, answer):
        return f"{DONE} {UNKNOWN}" if answer == (DONE, UNKNOWN) else super().describe(answer)
