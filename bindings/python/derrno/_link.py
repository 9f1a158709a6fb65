"""What the wrappers for nats-py have in common."""

from __future__ import annotations

import math
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, TypeVar

import nats.aio.client
import nats.errors
import nats.js.errors
from nats.aio.client import Client
from nats.js import JetStreamContext, api

from ._analysis import Call
from ._facts import Facts, attach
from ._foreign import SERVER_INFO, attribute
from ._retry import Attempt, Resume, check_seconds
from ._wrapper import Loops, check_bytes, check_client

R = TypeVar("R")

MESSAGE_ID = "Nats-Msg-Id"
MESSAGE_TTL = "Nats-TTL"
ID_IN_PROGRESS = 10158
HEADERS_SIZE, HEADER_SIZE = len("NATS/1.0\r\n\r\n"), len(": \r\n")
MISTAKES = TypeError, ValueError, nats.errors.MaxPayloadError
_OLDEST_CLIENT = "2.8"
_CONFLICT = 409  # the status of ID_IN_PROGRESS
_CLOCK_RESOLUTION = max(time.get_clock_info("time").resolution, 0.001)


class Link:
    """A connection and its retry loops."""

    def __init__(
        self,
        connection: Client,
        timeout: float | None,
        facts: Facts,
        on_retry: Callable[[Attempt], Any] | None,
    ) -> None:
        if not isinstance(connection, Client):
            raise TypeError(f"expected the result of nats.connect, not {type(connection).__name__}")
        check_client("nats-py", nats.aio.client.__version__, _OLDEST_CLIENT)
        self.connection, self.facts = connection, facts
        self.loops = Loops(timeout, facts, on_retry, self.is_closed, new_session=False)

    def is_closed(self) -> bool:
        return self.connection.is_closed or self.connection.is_draining_pubs

    def check_connected(self) -> None:
        """A request that waited in the reconnect buffer could reach the server at any later time,
        such as after the deduplication window.
        """
        connection = self.connection
        if connection.is_connected and not connection.is_draining_pubs:
            return
        if connection.is_closed:
            raise attach(nats.errors.ConnectionClosedError(), Facts.NOT_SENT)
        if connection.is_draining_pubs:
            raise attach(nats.errors.ConnectionDrainingError(), Facts.NOT_SENT)
        raise attach(nats.errors.ConnectionReconnectingError(), Facts.NOT_SENT)

    def ask(self, call: Callable[..., Awaitable[R]], *args: object) -> Awaitable[R]:
        self.check_connected()
        return call(*args)

    def read(self, call: Callable[..., Awaitable[R]], *args: object) -> Awaitable[R]:
        return self.loops.read._send_async(self.ask, call, *args)

    def write(self, call: Callable[..., Awaitable[R]], *args: object) -> Awaitable[R]:
        return self.loops.single_write._send_async(self.ask, call, *args)

    def idempotent(self, call: Callable[..., Awaitable[R]], *args: object) -> Awaitable[R]:
        return self.loops.idempotent._send_async(self.ask, call, *args)

    def manage(self, call: Callable[..., Awaitable[R]], *args: object) -> Awaitable[R]:
        """Makes an idempotent change to a stream. A cluster replicates the metadata of every
        stream, even of one that has a single replica.
        """
        facts, server = self.facts, attribute(self.connection, SERVER_INFO)
        if not server or server.get("cluster"):
            facts &= ~Facts.UNREPLICATED
        return self.loops.make("idempotent", facts=facts)._send_async(self.ask, call, *args)

    def check_message(self, payload: bytes, headers: Mapping[str, str] | None) -> None:
        """nats-py does not count the headers, and the server would close the connection."""
        check_bytes(payload)
        size = len(payload)
        if headers is not None:
            size += HEADERS_SIZE
            for name, value in headers.items():
                if not isinstance(name, str) or not isinstance(value, str):
                    raise TypeError(f"a header's name and value must be str: {name!r}: {value!r}")
                size += HEADER_SIZE + len((name + value).encode())
        if size > self.connection.max_payload:
            raise nats.errors.MaxPayloadError


class Copies:
    """Publishes the copies of one message, and remembers since when one may have been stored."""

    def __init__(self, link: Link, context: JetStreamContext, resumed: Resume | None) -> None:
        self.link, self.context, self.resumed = link, context, resumed
        self.began = time.monotonic()
        self.doubt_began = self.began - _age(resumed.first_sent) if resumed else None

    async def publish(
        self, subject: str, payload: bytes, timeout: float | None, headers: dict[str, str]
    ) -> api.PubAck:
        self.link.check_connected()
        began = time.monotonic()
        try:
            ack = await self.context.publish(subject, payload, timeout, None, headers)
            if not ack.seq:  # Before 2.11, this acknowledges an ID whose message is not stored.
                text = "duplicate message id is in process"
                raise nats.js.errors.APIError(_CONFLICT, text, ID_IN_PROGRESS)
        except Exception as error:
            if self.doubt_began is None and self.may_be_stored(error):
                self.doubt_began = began
            raise
        return ack

    def may_be_stored(self, error: Exception) -> bool:
        return Call(self.link.facts.value, is_ready_made=True).status(error).in_doubt

    def have_used_half_of(self, window: float) -> bool:
        """Returns whether it is too late for another copy, if the server forgets the first one
        after `window` seconds.
        """
        if self.doubt_began is None or window == math.inf:
            return False
        return time.monotonic() - self.doubt_began >= window / 2

    def resume(self, id: str, revision: int | None = None) -> Resume:
        if self.resumed:
            return self.resumed
        began = self.began if self.doubt_began is None else self.doubt_began
        # The time is read before the age, so that a delay between the two makes the write older.
        return Resume(id, time.time() - (time.monotonic() - began), revision)


def checked_resume(value: Resume | Sequence[Any], has_revision: bool) -> Resume:
    resume = Resume(*value)
    if None in resume[:2] or isinstance(resume.revision, int) != has_revision:
        raise TypeError(f"expected the `resume` of the same call's InDoubt, not {resume!r}")
    check_seconds(first_sent=resume.first_sent)
    return resume


def ttl_header(seconds: float) -> dict[str, str]:
    """Returns the header that nats-py sends for `msg_ttl`."""
    check_seconds(msg_ttl=seconds)
    if seconds == math.inf:
        raise ValueError("msg_ttl must be finite")
    return {MESSAGE_TTL: str(int(seconds))}


def _age(first_sent: float) -> float:
    """Returns a write's age. If the clock has been set back, it may have any age."""
    age = time.time() - first_sent + _CLOCK_RESOLUTION
    return age if age >= 0 else math.inf
