"""The scenarios and events for NATS JetStream."""

import asyncio
import dataclasses
import itertools
import json
import math
import time
import typing

import process
import schedule
from schedule import DONE, UNKNOWN

ID, EXPECTED = "Nats-Msg-Id", "Nats-Expected-Last-Subject-Sequence"
OPERATION, MARKER = "KV-Operation", "Nats-Marker-Reason"
WRONG_REVISION, ID_IN_PROGRESS, WRITE_IN_PROGRESS = 10071, 10158, 10164
NANOSECONDS = 10**9
LONG_TTL = 3600 * NANOSECONDS
HISTORY = 64  # a stale read needs a key's earlier messages
# What part of the TTL or window has passed after the events `half` and `expire`.
OVER_HALF, OVER_ALL = 0.53, 1.1
SHORTEST_AGE = 0.05  # seconds; well above the resolution of a client's clock

NETWORK = "drop", "lose", "hold"
RIVALS = "put", "replace", "delete"
EXPIRY = "expire", "expire+marker"
TIME = "half", "half_soon"
UNCOMMITTED = "pending", "zero"
FORMER_LEADER = "busy", "busy+stored", "deposed", "deposed+stored"
CLUSTER = "drop", "lose", "stale", "put", "replace", *UNCOMMITTED, *FORMER_LEADER


@dataclasses.dataclass(frozen=True)
class Scenario(schedule.Scenario):
    start: tuple = ()  # the actions that precede the call
    has_ttl: bool = False  # such a bucket also has no direct get, so that both reads are used
    is_replicated: bool = False

    def applies(self, client):
        return self.write == "recipe" or "create" in client.writes


PRESENT = ("put",)
SCENARIOS = [
    Scenario("publish", "recipe", (*NETWORK, *UNCOMMITTED, *TIME), is_replicated=True),
    Scenario("publish_resumed", "recipe", (*NETWORK, *TIME), resumes=True),
    Scenario("create", "create", (*NETWORK, *RIVALS, "wipe")),
    Scenario("create_ttl", "create", (*NETWORK, "replace", *EXPIRY, *TIME), has_ttl=True),
    Scenario("create_deleted", "create", CLUSTER, start=("put", "delete"), is_replicated=True),
    Scenario(
        *("create_expired", "create", ("drop", "lose", "replace", *EXPIRY)),
        start=("put", "expire+marker"),
        has_ttl=True,
    ),
    Scenario(
        *("create_taken", "create", ("drop", "lose", "stale", "delete")),
        start=("put", "delete", "replace"),
        is_replicated=True,
    ),
    Scenario(
        *("create_resumed", "create", ("lose", "replace", "delete", "expire", *TIME)),
        resumes=True,
        has_ttl=True,
    ),
    Scenario("update", "update", (*NETWORK, *RIVALS, "wipe"), start=PRESENT),
    Scenario("update_ttl", "update", ("lose", "replace", *EXPIRY), start=PRESENT, has_ttl=True),
    Scenario("update_replicated", "update", CLUSTER, start=PRESENT, is_replicated=True),
    Scenario("update_resumed", "update", ("lose", *RIVALS), resumes=True, start=PRESENT),
    Scenario("delete", "delete", (*NETWORK, *RIVALS), start=PRESENT),
    Scenario("delete_ttl", "delete", ("lose", *EXPIRY), start=PRESENT, has_ttl=True),
]


class Message(typing.NamedTuple):
    subject: str
    reply: str = ""
    head: bytes = b""  # the encoded headers
    body: bytes = b""

    def header(self, name):
        fields = (line.partition(":") for line in self.head.decode().split("\r\n"))
        return next((value.strip() for field, _, value in fields if field == name), None)

    def encode(self):
        size = len(self.head) + len(self.body)
        verb, sizes = ("HPUB", f"{len(self.head)} {size}") if self.head else ("PUB", size)
        line = f"{verb} {self.subject} {self.reply} {sizes}\r\n"
        return line.encode() + self.head + self.body + b"\r\n"


async def read_operation(reader):
    """Returns the bytes of the next operation, and its message if it has one."""
    line = await reader.readuntil(b"\r\n")
    verb, *words = line.decode().split()
    if verb not in ("PUB", "HPUB", "MSG", "HMSG"):
        return line, None
    data = await reader.readexactly(int(words.pop()) + len(b"\r\n"))
    head_size = int(words.pop()) if verb.startswith("H") else 0
    reply = words[1] if verb.endswith("PUB") and len(words) > 1 else ""
    return line + data, Message(words[0], reply, data[:head_size], data[head_size:-2])


def as_json(value):
    return json.dumps(value, separators=(",", ":")).encode()


def rejection(code, description):
    return {"error": {"code": 400, "err_code": code, "description": description}, "seq": 0}


class Server:
    """One nats-server, and the explorer's own connection to it."""

    def __init__(self, directory):
        self.port, log = process.free_port(), directory / "log"
        options = "-a", "127.0.0.1", "-p", str(self.port), "-js", "-sd", directory
        command = [*process.nats_server(), *options]
        process.Server(command, log, lambda: "Server is ready" in log.read_text()).up()
        self.inboxes, self.waiting = itertools.count(), {}

    async def connect(self):
        reader, self.writer = await asyncio.open_connection("127.0.0.1", self.port)
        options = as_json(dict(verbose=False, headers=True, no_responders=True))
        self.writer.write(b"CONNECT " + options + b"\r\nSUB explorer.* 1\r\n")
        self.receiver = asyncio.create_task(self.receive(reader))

    async def receive(self, reader):
        while True:
            data, message = await read_operation(reader)
            if message:
                self.waiting.pop(message.subject).set_result(message)
            elif data == b"PING\r\n":
                self.writer.write(b"PONG\r\n")

    async def request(self, message):
        inbox = f"explorer.{next(self.inboxes)}"
        reply = self.waiting[inbox] = asyncio.Future()
        self.writer.write(message._replace(reply=inbox).encode())
        async with asyncio.timeout(process.TIMEOUT):
            return await asyncio.shield(reply)

    async def must(self, subject, body=b"", headers=None):
        fields = "".join(f"{name}: {value}\r\n" for name, value in (headers or {}).items())
        head = f"NATS/1.0\r\n{fields}\r\n".encode() if fields else b""
        reply = json.loads((await self.request(Message(subject, "", head, body))).body)
        assert "error" not in reply, reply
        return reply


class Run(schedule.Run):
    """The relay makes each request of the call on the explorer's connection, and then publishes the
    reply to the client's inbox. Every run has its own streams, so sequences are reproducible.
    """

    async def prepare(self):
        self.bucket = f"KV_{self.name}"
        self.streams = {
            self.bucket: dict(
                subjects=[f"$KV.{self.name}.>"],
                max_msgs_per_subject=HISTORY,
                max_age=LONG_TTL if self.scenario.has_ttl else 0,
                allow_direct=not self.scenario.has_ttl,
                allow_rollup_hdrs=True,
                deny_delete=True,
                discard="new",
            )
        }
        self.stream, self.subject = self.bucket, f"$KV.{self.name}.{self.key}"
        if self.scenario.write == "recipe":
            self.stream, self.subject = self.name, f"{self.name}.{self.key}"
            self.streams[self.name] = dict(subjects=[f"{self.name}.>"])
        for name, config in self.streams.items():
            config = as_json(config | dict(name=name, storage="memory"))
            await self.server.must(f"$JS.API.STREAM.CREATE.{name}", config)
        self.revisions, self.has_value = [0], False  # the key's history; 0 if it has no message
        self.stored_ids = {}
        self.last_write = self.first_arrival = None
        self.window = None  # in seconds, once an event has shortened the TTL or the window
        self.is_late = False  # half of it has passed
        self.is_nearly_late = False  # half of it passes during the next write
        self.earliest_start = None  # of the client's next request
        self.earliest_timeout = math.inf  # of its latest request, unless that would be harmless
        self.may_have_timed_out = False
        for action in self.scenario.start:
            await self.act(action)

    async def connect(self, program):
        await self.open(program, program.addresses[0], self.timeout)
        is_conditional = self.scenario.write in ("update", "delete")
        return f" revision {self.revisions[-1]}" if is_conditional else ""

    async def clean_up(self):
        for name in self.streams:
            await self.server.must(f"$JS.API.STREAM.DELETE.{name}")

    # Actions.

    def depends_on_time(self):
        """Returns whether the write is safe to resend only for a time. A revision never recurs, but
        an absent key does.
        """
        return bool(self.last_write) and self.last_write.header(EXPECTED) in (None, "0")

    async def actions(self, request):
        expiry = EXPIRY if self.revisions[-1] else ()
        if request in ("names", "info"):
            return (*expiry, *TIME) if request == "info" and self.may_shorten_window() else ()
        if self.depends_on_time():
            expiry = ()  # the call has been told a TTL that has not passed
        removals = ("delete",) * self.has_value + ("wipe",) * bool(self.revisions[-1])
        return "put", "replace", *removals, *expiry

    def may_shorten_window(self):
        return self.depends_on_time() and self.window is None

    async def act(self, action):
        value = self.key.encode()  # every rival reuses the caller's value
        if action == "put":
            await self.store(value, {})
        elif action == "replace":
            # With another key's message in between, only the header shows what was replaced.
            await self.server.must(f"$KV.{self.name}.other")
            headers = {EXPECTED: self.revisions[-1], ID: f"rival{len(self.revisions)}"}
            await self.store(value, headers)
        elif action == "delete":
            await self.store(b"", {OPERATION: "DEL"})
        elif action == "half":
            self.window, self.is_late = await self.age() / OVER_HALF, True
        elif action == "half_soon":  # half of the window ends in the middle of the next attempt
            self.window, self.is_nearly_late = 2 * await self.age() + self.timeout, True
        else:
            purge = as_json({"filter": self.subject})
            await self.server.must(f"$JS.API.STREAM.PURGE.{self.stream}", purge)
            self.record(0, has_value=False)
            if action == "expire+marker":
                await self.store(b"", {MARKER: "MaxAge"})
            if action in EXPIRY and self.may_shorten_window():
                self.window, self.is_late = await self.age() / OVER_ALL, True

    async def store(self, value, headers):
        self.record((await self.server.must(self.subject, value, headers))["seq"], bool(value))

    def record(self, revision, has_value):
        self.revisions.append(revision)
        self.has_value = has_value

    async def age(self):
        """Returns the seconds since the first write arrived. The call began that write earlier, so
        at least this much has passed on its own clock, however slow the machine is.
        """
        await asyncio.sleep(self.first_arrival + SHORTEST_AGE - time.monotonic())
        return time.monotonic() - self.first_arrival

    # Requests.

    async def relay(self, reader, writer):
        from_server, to_server = await asyncio.open_connection("127.0.0.1", self.server.port)

        async def copy_responses():
            while data := await from_server.read(2**16):
                writer.write(data)

        copier = asyncio.create_task(copy_responses())
        try:
            while True:
                data, message = await read_operation(reader)
                async with self.turn:
                    if message and self.is_calling:
                        await self.handle(message, to_server)
                    else:
                        to_server.write(data)
        finally:
            copier.cancel()
            to_server.close()

    async def call(self, program, command):
        self.earliest_start = time.monotonic()
        await super().call(program, command)
        self.hear_from_client()

    def hear_from_client(self):
        """A client that continues before its request could time out has received the reply."""
        self.may_have_timed_out |= time.monotonic() >= self.earliest_timeout
        self.earliest_timeout = math.inf

    async def handle(self, message, to_server):
        self.hear_from_client()
        if message.subject == self.subject:
            reply = await self.write(message)
        elif ".GET." in message.subject:
            reply = await self.read(message)
        else:
            reply = await self.look_up(message)
        if reply:
            self.note(f"reply {reply.head + reply.body[:100]}")
            # On any other connection, the reply could overtake the subscription to its inbox.
            to_server.write(reply._replace(subject=message.reply).encode())
            if not self.poll:  # a read that times out is only repeated
                self.earliest_timeout = self.earliest_start + self.timeout
            self.earliest_start = time.monotonic()
        else:
            self.note(f"no reply to {message.subject}")
            self.earliest_start += self.timeout

    async def look_up(self, message):
        request = message.subject.removeprefix("$JS.API.STREAM.").partition(".")[0].lower()
        if await self.arrive(request, ("drop",)):
            return None
        reply = await self.server.request(message)
        info = json.loads(reply.body)
        if "config" in info and self.scenario.is_replicated:
            info["config"]["num_replicas"] = 3
        if "config" in info and self.window:
            setting = "max_age" if self.stream == self.bucket else "duplicate_window"
            info["config"][setting] = round(self.window * NANOSECONDS)
        return reply._replace(body=as_json(info))

    async def read(self, message):
        fault = await self.arrive("read", ("drop", "stale"), is_read=True)
        if "drop" in fault:
            return None
        if "stale" in fault:
            api = "DIRECT.GET" if ".DIRECT." in message.subject else "STREAM.MSG.GET"
            revision = self.revisions[-2:][0]
            query = {"seq": revision} if revision else {"last_by_subj": f"{self.subject}.absent"}
            message = Message(f"$JS.API.{api}.{self.stream}", body=as_json(query))
        return await self.server.request(message)

    async def write(self, message):
        self.first_arrival = self.first_arrival or time.monotonic()
        has_new_id = self.last_write and self.last_write.header(ID) != message.header(ID)
        expected = int(message.header(EXPECTED) or 0)
        faults = [*NETWORK, *UNCOMMITTED, *(FORMER_LEADER if expected else ())]
        if self.is_late:
            self.violations.append("resent after half of the window")
        fault = await self.arrive("write", () if self.is_nearly_late else faults)
        self.last_write = message
        if has_new_id:
            self.requests[-1] += "(new ID)"
        if self.is_nearly_late:
            self.is_nearly_late, fault = False, ["drop"]

        if not fault or "lose" in fault or "stored" in fault:
            ack = await self.apply(message)
        if "hold" in fault or "pending" in fault:
            self.held.append(lambda: self.apply(message))
        match fault[:1]:
            case ["drop" | "lose" | "hold"]:
                return None
            case ["pending"]:
                ack = rejection(ID_IN_PROGRESS, "duplicate message id is in process")
                ack["error"]["code"] = 409
            case ["zero"]:
                ack = {"seq": 0, "duplicate": True}
            case ["busy"]:
                ack = rejection(WRITE_IN_PROGRESS, "wrong last sequence")
            case ["deposed"]:
                ack = rejection(WRONG_REVISION, f"wrong last sequence: {expected - 1}")
        return Message("", body=as_json(ack | {"stream": self.stream}))

    async def apply(self, message):
        """Gives a write to the server, and returns its acknowledgment."""
        id = message.header(ID)
        if self.scenario.is_replicated and id and id in self.stored_ids:
            # A cluster checks the ID before the revision, unlike a single server.
            return {"seq": self.stored_ids[id], "duplicate": True}
        ack = json.loads((await self.server.request(message)).body)
        if "error" not in ack and not ack.get("duplicate"):
            self.note(f"applied as {ack['seq']}")
            self.applied.append(str(ack["seq"]))
            self.stored_ids[id] = ack["seq"]
            self.record(ack["seq"], has_value=message.header(OPERATION) is None)
            if self.has_value == (self.scenario.write == "delete"):
                self.violations.append("wrong operation")
        return ack

    # The oracle.

    async def check(self):
        if (DONE, UNKNOWN) in self.answers and self.scenario.write != "delete":
            self.violations.append("no result")

    def is_complete(self):
        return super().is_complete() and not self.is_nearly_late

    def was_prompt(self):
        return not self.may_have_timed_out
