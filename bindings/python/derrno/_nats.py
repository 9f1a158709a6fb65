"""The wrappers for nats-py's connection and its JetStream API."""

from __future__ import annotations

import asyncio
import math
import re
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from nats.aio.client import Client
from nats.aio.msg import Msg
from nats.js import JetStreamContext, api

from ._analysis import Call
from ._bucket import KeyValue
from ._facts import NO_FACTS, Facts, attach
from ._from_error import from_error
from ._link import (
    HEADER_SIZE,
    HEADERS_SIZE,
    MESSAGE_ID,
    MISTAKES,
    Copies,
    Link,
    checked_resume,
    ttl_header,
)
from ._retry import Attempt, InDoubt, Resume, Stop, check_seconds, refusal
from ._wrapper import DEFAULT_TIMEOUT, check_bytes, check_wait, checked_id

_ATTEMPT_TIMEOUT = 5  # seconds; nats-py's default for JetStream
_EXPECTED_STREAM = "Nats-Expected-Stream"
_ID_HEADER_SIZE = HEADERS_SIZE + HEADER_SIZE + len(MESSAGE_ID)

_TOKEN = r"(?![*>](?:\.|\Z))[^.\x00-\x20\x7f\ud800-\udfff]+"
_is_subject = re.compile(rf"{_TOKEN}(?:\.{_TOKEN})*").fullmatch


class Nats:
    """Wraps a nats-py connection for core requests. The arguments and outcomes are those of
    `JetStream`. Use `client` to subscribe, and to publish without an acknowledgment.
    """

    def __init__(
        self,
        connection: Client,
        timeout: float | None = DEFAULT_TIMEOUT,
        *,
        facts: Facts = NO_FACTS,
        on_retry: Callable[[Attempt], Any] | None = None,
    ) -> None:
        self.client = connection
        self._link = Link(connection, timeout, facts, on_retry)

    async def request(
        self,
        subject: str,
        payload: bytes = b"",
        timeout: float = 0.5,
        *,
        headers: dict[str, str] | None = None,
        idempotent: bool = False,
    ) -> Msg:
        """Sends a request, and returns the reply. An attempt waits for `timeout` seconds.

        The request is retried while there is no responder or no connection. If a reply is missing,
        the call raises `InDoubt`, unless the request is `idempotent`: a second copy is harmless,
        even if it arrives late. A reply that reports a service's error is returned like any other.
        """
        _check_subject(subject)
        self._link.check_message(payload, headers)
        check_wait("timeout", timeout)
        send = self._link.idempotent if idempotent else self._link.write
        return await send(self.client.request, subject, payload, timeout, False, headers)


class JetStream:
    """Wraps the JetStream API of a nats-py connection. Each method retries its own request, and
    never your code.

    A method returns what nats-py returns. It raises `InDoubt` if a write may have been applied, and
    otherwise nats-py's own exception. An invalid argument raises `TypeError` or `ValueError` before
    anything is sent, or `InDoubt` if the call is resumed. Tasks can share the wrapper. `client` is
    the `JetStreamContext`, for anything that the wrapper lacks, such as consumers.

    No retry starts after `timeout` seconds, and an attempt waits `attempt_timeout` seconds for its
    reply. Nothing is queued while the client reconnects. Once the connection is closed, a call
    fails at once. `domain` is the JetStream domain, and `on_retry` is as for `derrno.retry`.

    In a cluster, a former leader can reject a write that its successor stores, so most rejections
    are in doubt, except for a conflict in a bucket. If only one server and one stream can receive a
    write, pass `facts=Facts.UNREPLICATED`. If the connected server belongs to a cluster,
    `add_stream` and `create_key_value` ignore that fact, because a stream's metadata is always
    replicated there.

    `dedup_window` is the shortest `duplicate_window` of the streams that you publish to, in
    seconds. Without it, `publish` reads the window from the stream before it resends a message.
    """

    def __init__(
        self,
        connection: Client,
        timeout: float | None = DEFAULT_TIMEOUT,
        *,
        attempt_timeout: float = _ATTEMPT_TIMEOUT,
        facts: Facts = NO_FACTS,
        on_retry: Callable[[Attempt], Any] | None = None,
        dedup_window: float | None = None,
        domain: str | None = None,
    ) -> None:
        link = self._link = Link(connection, timeout, facts, on_retry)
        check_wait("attempt_timeout", attempt_timeout)
        self.client = connection.jetstream(timeout=attempt_timeout, domain=domain)
        self._domain = domain
        check_seconds(dedup_window=dedup_window)
        self._windows = _Windows(link, self.client, dedup_window)
        self._publishing = link.loops.make("unique", dedup_window=math.inf)

    async def publish(
        self,
        subject: str,
        payload: bytes = b"",
        timeout: float | None = None,
        stream: str | None = None,
        headers: Mapping[str, str] | None = None,
        msg_ttl: float | None = None,
        *,
        id: str | None = None,
        resume: Resume | Sequence[Any] | None = None,
    ) -> api.PubAck:
        """Stores a message exactly once, and returns the stream's acknowledgment. The positional
        arguments are nats-py's, and `timeout` replaces `attempt_timeout`.

        `id` consists of visible ASCII characters without spaces. It defaults to the header
        `Nats-Msg-Id`, or else is random. Two different IDs are an error. The stream drops a message
        whose ID it has seen within its window.

        A message is resent for at most half of the window. If the call ends in doubt, repeat it
        with `resume=error.resume`. Nothing is sent if that is too late, or if the window cannot be
        read, which requires access to `$JS.API.STREAM.NAMES` and `$JS.API.STREAM.INFO`.

        There are two limits. A restarted server has forgotten the IDs of removed messages, so a
        publish to a work queue or an interest stream is not exactly-once. And a copy that was
        written just as the connection broke can wait in the network or in the client's buffer. If
        a partition delivers it after the window, and another copy was stored, there are two.
        """
        resumed = None
        try:
            _check_subject(subject)
            check_bytes(payload)
            if resume is not None:
                resumed = checked_resume(resume, has_revision=False)
                id = _agreed(id, resumed.id)
            if headers and MESSAGE_ID in headers:
                id = _agreed(id, headers[MESSAGE_ID])
            id = checked_id(id)
            # The ID goes first, because 2.10 misses it if an earlier header contains its name.
            all_headers = {MESSAGE_ID: id, **headers} if headers else {MESSAGE_ID: id}
            if stream is not None:
                all_headers[_EXPECTED_STREAM] = stream
            if msg_ttl is not None:
                all_headers |= ttl_header(msg_ttl)
            size = len(payload) + len(id) + _ID_HEADER_SIZE
            if len(all_headers) > 1 or size > self._link.connection.max_payload:
                self._link.check_message(payload, all_headers)
            if timeout is not None:
                check_wait("timeout", timeout)
        except MISTAKES as mistake:
            raise refusal(mistake, resume is not None)
        call, loop = _Publication(self._link, self.client, resumed), self._publishing
        if resumed:
            loop = self._link.loops.make("unique", dedup_window=math.inf, resumed=True)
        try:
            request = self._windows, subject, payload, timeout, all_headers
            return await loop._send_async(call.send, *request)
        except InDoubt as doubt:
            doubt.resume = call.resume(id)
            if isinstance(doubt.__cause__, _UnknownWindow):
                doubt.stop_reason = "dedup_window"
                message = f"in doubt: {doubt.__cause__}"
                doubt.args = message, doubt.stop_reason, *doubt.args[2:]
            raise

    async def key_value(self, bucket: str) -> KeyValue:
        """Opens a bucket."""
        return await self._link.read(self._open, bucket, self.client.key_value, bucket)

    async def create_key_value(
        self, config: api.KeyValueConfig | None = None, **params: Any
    ) -> KeyValue:
        """Creates and opens a bucket, as `add_stream` creates a stream. Like `key_value`, it
        requires access to `$JS.API.STREAM.INFO`.
        """
        config = (config or api.KeyValueConfig(bucket=params["bucket"])).evolve(**params)
        create = self.client.create_key_value
        return await self._link.manage(self._open, config.bucket, create, config)

    async def _open(self, bucket: str, call: Callable[[Any], Any], argument: object) -> KeyValue:
        """nats-py discards the configuration that it receives, so it is read again."""
        client = await call(argument)
        try:
            config = (await client.status()).stream_info.config
        except Exception as error:  # The first request may have created the bucket.
            raise attach(error, Facts.SEVERAL_STEPS)
        return KeyValue(self._link, self.client, bucket, client, config, self._domain)

    async def add_stream(
        self, config: api.StreamConfig | None = None, **params: Any
    ) -> api.StreamInfo:
        """Creates a stream, unless it exists with the same configuration. The request is resent, so
        a stream that is deleted during the call may be created again.
        """
        config = (config or api.StreamConfig()).evolve(**params)
        if not config.name or re.search(r"[>*./\\\s]", config.name):
            raise ValueError(f"invalid stream name {config.name!r}")
        return await self._link.manage(self.client.add_stream, config)

    async def stream_info(self, name: str, subjects_filter: str | None = None) -> api.StreamInfo:
        """Returns a stream's configuration and state."""
        return await self._link.read(self.client.stream_info, name, subjects_filter)

    async def consumer_info(self, stream: str, consumer: str) -> api.ConsumerInfo:
        """Returns a consumer's configuration and state."""
        info: api.ConsumerInfo = await self._link.read(self.client.consumer_info, stream, consumer)
        return info

    async def get_msg(
        self,
        stream_name: str,
        seq: int | None = None,
        subject: str | None = None,
        direct: bool = False,
        next: bool = False,
    ) -> api.RawStreamMsg:
        """Returns a stored message."""
        return await self._link.read(self.client.get_msg, stream_name, seq, subject, direct, next)


class _Publication(Copies):
    """One call of `JetStream.publish`."""

    window: float | None = None

    async def send(
        self,
        windows: _Windows,
        subject: str,
        payload: bytes,
        timeout: float | None,
        headers: dict[str, str],
    ) -> api.PubAck:
        if self.doubt_began is not None:  # A healthy publish does not need the window.
            self.link.check_connected()
            if self.window is None:
                self.window = await windows.find(subject, self.began)
            if self.have_used_half_of(self.window):
                raise Stop("dedup_window", "the stream may have forgotten the message's ID")
        return await self.publish(subject, payload, timeout, headers)


class _UnknownWindow(Exception):
    """A failed lookup. Each call that shared it raises an exception of its own."""

    def __init__(self, failure: Exception) -> None:
        super().__init__(
            f"the message was not resent ({failure!r}): the stream's window could not be read; "
            "the server may be down; if it was up, set `dedup_window`, or, unless the subject is "
            "mapped, permit $JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*"
        )
        self.derrno_status = Call(Facts.NOT_SENT.value, is_ready_made=True).status(failure)


class _Window(NamedTuple):
    seconds: float
    subjects: Sequence[str]
    read_at: float


class _Windows:
    """Reads the deduplication windows of streams, with one lookup at a time. When many replies are
    lost at once, the server is in trouble, and must not get two more requests for each of them.
    """

    def __init__(self, link: Link, context: JetStreamContext, stated: float | None) -> None:
        self._link, self._context, self._stated = link, context, stated
        self._by_stream: dict[str, _Window] = {}
        self._lookup: asyncio.Task[float | Exception] | None = None
        self._subject = ""  # that of the lookup

    async def find(self, subject: str, since: float) -> float:
        """Returns a window that was read after `since`, so that a change is not missed."""
        while self._stated is None:
            for window in self._by_stream.values():
                if window.read_at >= since and any(_matches(s, subject) for s in window.subjects):
                    return window.seconds
            if not self._lookup or self._lookup.done():
                self._lookup, self._subject = asyncio.create_task(self._read(subject)), subject
            is_ours, result = self._subject == subject, await asyncio.shield(self._lookup)
            if isinstance(result, Exception):
                if is_ours or from_error(result).kind != "not_found":
                    raise _UnknownWindow(result)
            elif is_ours:
                return result
        return self._stated

    async def _read(self, subject: str) -> float | Exception:
        try:
            name = await self._link.ask(self._context.find_stream_name_by_subject, subject)
            config = (await self._link.ask(self._context.stream_info, name)).config
        except Exception as error:
            return error
        window = _Window(config.duplicate_window or 0, config.subjects or (), time.monotonic())
        self._by_stream[name] = window
        return window.seconds


def _matches(pattern: str, subject: str) -> bool:
    expected, tokens = pattern.split("."), subject.split(".")
    if expected[-1] == ">":
        expected[-1], tokens = "*", tokens[: len(expected)]
    return len(expected) == len(tokens) and all(e in ("*", t) for e, t in zip(expected, tokens))


def _check_subject(subject: str) -> None:
    if not _is_subject(subject):  # raises TypeError for anything but a str
        raise ValueError(f"the subject has an empty token, a wildcard or a space: {subject!r}")


def _agreed(one: str | None, other: str) -> str:
    if one not in (None, other):
        raise ValueError(f"the message has two IDs: {one!r} and {other!r}")
    return other
