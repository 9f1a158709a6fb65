"""The wrappers for nats-py."""

from __future__ import annotations

import functools
import math
import re
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, TypeVar

import nats.errors
import nats.js.errors
import nats.js.kv
from nats.aio.client import Client
from nats.aio.msg import Msg
from nats.js import api

from ._facts import NO_FACTS, Doubt, Facts, attach
from ._from_error import UNRECOGNIZED, from_error
from ._retry import (
    NOT_FOUND,
    RULED_OUT,
    Attempt,
    Found,
    InDoubt,
    Resume,
    Verification,
    _Run,
    check_seconds,
    refusal,
)
from ._wrapper import (
    DEFAULT_TIMEOUT,
    Loops,
    check_bytes,
    check_identifies,
    check_wait,
    checked_id,
    resumable,
)

R = TypeVar("R")

_ATTEMPT_TIMEOUT = 5  # seconds; nats-py's default for JetStream
_MESSAGE_ID = "Nats-Msg-Id"
_EXPECTED_STREAM = "Nats-Expected-Stream"
_EXPECTED_REVISION = "Nats-Expected-Last-Subject-Sequence"
_KV_OPERATION = "KV-Operation"  # marks a key as deleted or purged
_LONGEST_REVISION = {_EXPECTED_REVISION: str(2**64)}
_NO_MESSAGE_FOUND = 10037
_HEADERS_SIZE, _HEADER_SIZE = len("NATS/1.0\r\n\r\n"), len(": \r\n")
_ID_HEADER_SIZE = _HEADERS_SIZE + _HEADER_SIZE + len(_MESSAGE_ID)
_CLOCK_RESOLUTION = max(time.get_clock_info("time").resolution, 0.001)

_TOKEN = r"(?![*>](?:\.|\Z))[^.\x00-\x20\x7f\ud800-\udfff]+"
_is_subject = re.compile(rf"{_TOKEN}(?:\.{_TOKEN})*").fullmatch
_is_key = re.compile(r"[-/_=a-zA-Z0-9]+(?:\.[-/_=a-zA-Z0-9]+)*").fullmatch


class _Link:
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
        self.connection, self.facts = connection, facts
        self.loops = Loops(timeout, facts, on_retry, self.is_closed, new_session=False)

    def is_closed(self) -> bool:
        return self.connection.is_closed or self.connection.is_draining_pubs

    def ask(self, call: Callable[..., Awaitable[R]], *args: object) -> Awaitable[R]:
        """Makes one call, unless its request would wait in the reconnect buffer. From there, it
        could reach the server at any later time, such as after the deduplication window.
        """
        connection = self.connection
        if connection.is_connected and not connection.is_draining_pubs:
            return call(*args)
        if connection.is_closed:
            raise attach(nats.errors.ConnectionClosedError(), Facts.NOT_SENT)
        if connection.is_draining_pubs:
            raise attach(nats.errors.ConnectionDrainingError(), Facts.NOT_SENT)
        raise attach(nats.errors.ConnectionReconnectingError(), Facts.NOT_SENT)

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
        facts, server = self.facts, getattr(self.connection, "_server_info", None)
        if not server or server.get("cluster"):  # nats-py has no public accessor
            facts &= ~Facts.UNREPLICATED
        return self.loops.make("idempotent", facts=facts)._send_async(self.ask, call, *args)

    def check_message(self, payload: bytes, headers: Mapping[str, str] | None) -> None:
        """nats-py does not count the headers, and the server would close the connection."""
        check_bytes(payload)
        size = len(payload)
        if headers is not None:
            size += _HEADERS_SIZE
            for name, value in headers.items():
                if not isinstance(name, str) or not isinstance(value, str):
                    raise TypeError(f"a header's name and value must be str: {name!r}: {value!r}")
                size += _HEADER_SIZE + len((name + value).encode())
        if size > self.connection.max_payload:
            raise nats.errors.MaxPayloadError


_MISTAKES = TypeError, ValueError, nats.errors.MaxPayloadError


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
        self._link = _Link(connection, timeout, facts, on_retry)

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
    are in doubt. If only one server and one stream can receive a write, pass
    `facts=Facts.UNREPLICATED`. If the connected server belongs to a cluster, `add_stream` and
    `create_key_value` ignore that fact, because a stream's metadata is always replicated there.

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
        link = self._link = _Link(connection, timeout, facts, on_retry)
        check_wait("attempt_timeout", attempt_timeout)
        self.client = connection.jetstream(timeout=attempt_timeout, domain=domain)
        self._window = dedup_window
        # Until the window is known, a message that may have been stored cannot be resent.
        self._publishing = link.loops.single_write
        if dedup_window is not None:
            self._publishing = link.loops.make("unique", dedup_window=dedup_window)

    async def publish(
        self,
        subject: str,
        payload: bytes = b"",
        timeout: float | None = None,
        stream: str | None = None,
        headers: Mapping[str, str] | None = None,
        *,
        id: str | None = None,
        resume: Resume | Sequence[Any] | None = None,
    ) -> api.PubAck:
        """Stores a message exactly once, and returns the stream's acknowledgment.

        `id` consists of visible ASCII characters without spaces. It defaults to the header
        `Nats-Msg-Id`, or else is random. The stream drops a message whose ID it has seen within its
        window. `timeout` replaces `attempt_timeout`.

        A message is resent for at most half of the window. If the call ends in doubt, repeat it
        with `resume=error.resume`. Nothing is sent if that is too late, or if the window cannot be
        read, which requires access to `$JS.API.STREAM.NAMES` and `$JS.API.STREAM.INFO`.

        There are two limits. A restarted server has forgotten the IDs of removed messages, so a
        publish to a work queue or an interest stream is not exactly-once. And a copy that was
        written just as the connection broke can wait in the network or in the client's buffer. If
        a partition delivers it after the window, and another copy was stored, there are two.
        """
        try:
            _check_subject(subject)
            check_bytes(payload)
            if resume is not None:
                resume = Resume(*resume)
                _check_resume(resume)
                id = _agreed(id, resume.id)
            if headers and _MESSAGE_ID in headers:
                id = _agreed(id, headers[_MESSAGE_ID])
            id = checked_id(id)
            all_headers = {**headers, _MESSAGE_ID: id} if headers else {_MESSAGE_ID: id}
            if stream is not None:
                all_headers[_EXPECTED_STREAM] = stream
            size = len(payload) + len(id) + _ID_HEADER_SIZE
            if len(all_headers) > 1 or size > self._link.connection.max_payload:
                self._link.check_message(payload, all_headers)
            if timeout is not None:
                check_wait("timeout", timeout)
        except _MISTAKES as mistake:
            raise refusal(mistake, resume is not None)
        request = self.client.publish, subject, payload, timeout, None, all_headers
        if resume is not None:
            return await self._resume(request, subject, stream, resume, None)
        try:
            return await self._publishing._send_async(self._link.ask, *request)
        except InDoubt as error:
            doubt = resumable(error, id)
            if self._window is not None or doubt.stop_reason != "not_idempotent":
                raise
        assert doubt.resume
        return await self._resume(request, subject, stream, doubt.resume, doubt)

    async def _resume(
        self,
        request: tuple[Any, ...],
        subject: str,
        stream: str | None,
        resume: Resume,
        doubt: InDoubt | None,
    ) -> api.PubAck:
        """Resends a message that is in doubt, either from this call or from an earlier one."""
        loops, earlier = self._link.loops, doubt._run if doubt else None
        spent = earlier.since(earlier.began) if earlier else 0
        deadline = time.monotonic() + loops.timeout - spent
        if doubt and spent >= loops.timeout:
            raise _ended(doubt, "deadline", "the timeout has passed")
        window = self._window
        if window is None:
            lookup = loops.make("read", timeout=loops.timeout - spent, on_retry=None)
            try:
                window = await lookup._send_async(self._read_window, subject, stream)
            except Exception as error:
                if not doubt:
                    what = "in doubt: an earlier call may have stored the message"
                    doubt = InDoubt(what, "dedup_window", 0, UNRECOGNIZED, Doubt.UNKNOWN)
                    doubt.resume, doubt.__cause__ = resume, error
                why = f"the stream's window could not be read ({error!r})"
                raise _ended(doubt, "dedup_window", why) from doubt.__cause__
        left = max(0, deadline - time.monotonic())
        if doubt and not left:
            raise _ended(doubt, "deadline", "the timeout has passed")
        age = earlier.key_age() if earlier else _age(resume.first_sent)
        loop = loops.make("unique", timeout=left, dedup_window=window, key_age=age)
        send = functools.partial(self._link.ask, *request)
        try:
            ack: api.PubAck = await _Run(loop, (), {}).continuing(earlier).run_async(send)
        except InDoubt as error:
            error.resume = resume
            raise
        return ack

    async def _read_window(self, subject: str, stream: str | None) -> float:
        name = stream or await self._link.ask(self.client.find_stream_name_by_subject, subject)
        return (await self._link.ask(self.client.stream_info, name)).config.duplicate_window or 0

    async def key_value(self, bucket: str) -> KeyValue:
        """Opens a bucket."""
        return KeyValue(self, bucket, await self._link.read(self.client.key_value, bucket))

    async def create_key_value(
        self, config: api.KeyValueConfig | None = None, **params: Any
    ) -> KeyValue:
        """Creates and opens a bucket, as `add_stream` creates a stream."""
        config = (config or api.KeyValueConfig(bucket=params["bucket"])).evolve(**params)
        created = await self._link.manage(self.client.create_key_value, config)
        return KeyValue(self, config.bucket, created)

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


class _Creation:
    """The state of one call of `KeyValue.create`."""

    def __init__(self, key: str, value: bytes, resumed: bool) -> None:
        self.key, self.value = key, value
        # Every copy expects the same revision of the key, so at most one can be stored. The marker
        # of a deletion may hide an earlier call's write, so a resumed call must not replace it.
        self.revision = 0 if resumed else None
        # When the first attempt in doubt began. An earlier call may have begun at any time.
        self.first_sent = -math.inf if resumed else None


class KeyValue:
    """Wraps a bucket; see `JetStream.key_value`. The outcomes are those of `JetStream`. `client` is
    nats-py's bucket, for anything that the wrapper lacks, such as watches.
    """

    def __init__(self, js: JetStream, bucket: str, client: nats.js.kv.KeyValue) -> None:
        self.client = client
        self._context, self._link, self._bucket = js.client, js._link, bucket
        # `_create` checks the TTL, which a healthy call does not read.
        self._unique = self._link.loops.make("unique", dedup_window=math.inf, verify=self._find)

    async def create(self, key: str, value: bytes, *, resumed: bool = False) -> int:
        """Creates a key exactly once, and returns its revision. If a rival holds the key, the call
        raises `KeyWrongLastSequenceError`, even in a cluster and after a lost reply.

        `value` must identify the caller, and must not be empty: if the key already has this value,
        the call succeeds. To repeat a call that ended in doubt, pass `resumed=True`.

        The key is first read from the stream's leader, which requires access to
        `$JS.API.STREAM.MSG.GET`. A deleted key can be created again, but not by a resumed call. If
        the key is updated or deleted after the write was sent and before its outcome is known, the
        call ends in doubt. A key that is removed without a marker, as by a purge of the stream,
        looks as if it had never been created.

        A write in doubt reads the bucket's TTL from `$JS.API.STREAM.INFO`. Once half of the TTL has
        passed, nothing is resent, and the call stays in doubt unless it finds its value. In a
        bucket with a TTL, that is true of a resumed call from the start.
        """
        try:
            _check_key(key)
            check_identifies(value)
            self._link.check_message(value, _LONGEST_REVISION)
        except _MISTAKES as mistake:
            raise refusal(mistake, resumed)
        loop = self._unique
        if resumed:
            options = dict(dedup_window=math.inf, verify=self._find, resumed=True)
            loop = self._link.loops.make("unique", **options)
        return await loop._send_async(self._create, _Creation(key, value, resumed))

    async def get(self, key: str, revision: int | None = None) -> nats.js.kv.KeyValue.Entry:
        """Returns a key's entry, or raises `KeyNotFoundError`."""
        _check_key(key)
        return await self._link.read(self.client.get, key, revision)

    async def put(self, key: str, value: bytes) -> int:
        """Sets a key, and returns its revision. A lost reply raises `InDoubt`."""
        _check_key(key)
        self._link.check_message(value, None)
        return await self._link.write(self.client.put, key, value)

    async def update(self, key: str, value: bytes, last: int | None = None) -> int:
        """Sets a key if its revision is `last`, and returns the new revision. A lost reply raises
        `InDoubt`, and so does a conflict unless `Facts.UNREPLICATED` is stated.
        """
        _check_key(key)
        self._link.check_message(value, _LONGEST_REVISION)
        return await self._link.write(self.client.update, key, value, last)

    async def delete(self, key: str, last: int | None = None) -> bool:
        """Deletes a key. A lost reply raises `InDoubt`."""
        _check_key(key)
        return await self._link.write(self.client.delete, key, last)

    async def _latest(self, key: str) -> api.RawStreamMsg | None:
        """Reads from the leader, where the bucket's own `get` may ask a replica that is behind."""
        place = f"KV_{self._bucket}", None, f"$KV.{self._bucket}.{key}"
        try:
            return await self._link.ask(self._context.get_msg, *place)
        except nats.js.errors.NotFoundError as error:
            if error.err_code == _NO_MESSAGE_FOUND:
                return None
            raise

    async def _create(self, creation: _Creation) -> int:
        if creation.revision is None:
            # Reading first proves that a rival's key is not ours, whatever happens to it later.
            try:
                latest = await self._latest(creation.key)
            except Exception as error:
                raise attach(error, Facts.NOT_SENT)
            if latest and not _is_deletion(latest):
                if latest.data == creation.value:
                    return latest.seq or 0
                text = f"wrong last sequence: {latest.seq}"
                raise attach(nats.js.errors.KeyWrongLastSequenceError(text), Facts.NOT_SENT)
            creation.revision = latest and latest.seq or 0
        try:
            if await self._may_have_expired(creation):
                raise RuntimeError("the key is not created again: an earlier copy may have expired")
        except Exception as error:
            raise attach(error, Facts.NOT_SENT)
        update, began = self.client.update, time.monotonic()
        try:
            return await self._link.ask(update, creation.key, creation.value, creation.revision)
        except Exception as error:
            if creation.first_sent is None and from_error(error, facts=self._link.facts).in_doubt:
                creation.first_sent = began
            raise

    async def _may_have_expired(self, creation: _Creation) -> bool:
        """Treats the bucket's TTL as a deduplication window, of which a write in doubt may use the
        first half.
        """
        if creation.first_sent is None:
            return False
        ttl = (await self._link.ask(self.client.status)).ttl or 0
        return ttl > 0 and time.monotonic() - creation.first_sent >= ttl / 2

    async def _find(self, creation: _Creation) -> Verification:
        if creation.revision is None:  # nothing has been written
            return RULED_OUT
        latest = await self._latest(creation.key)
        if latest is None or _is_deletion(latest):
            return NOT_FOUND
        if latest.data == creation.value:
            return Found(latest.seq)
        # A message keeps its headers. If it replaced the revision that ours expects, ours cannot.
        replaced = (latest.headers or {}).get(_EXPECTED_REVISION)
        if replaced != str(creation.revision):
            return NOT_FOUND
        # But a rival can also create the key after our value has expired.
        return NOT_FOUND if await self._may_have_expired(creation) else RULED_OUT


def _is_deletion(message: api.RawStreamMsg) -> bool:
    headers = message.headers or {}
    return _KV_OPERATION in headers or "Nats-Marker-Reason" in headers  # the latter: it expired


def _check_subject(subject: str) -> None:
    if not _is_subject(subject):  # raises TypeError for anything but a str
        raise ValueError(f"the subject has an empty token, a wildcard or a space: {subject!r}")


def _check_key(key: str) -> None:
    if not _is_key(key):
        raise ValueError(f"a key consists of letters, digits and -/_=, joined by dots: {key!r}")


def _check_resume(resume: Resume) -> None:
    if resume.id is None or resume.first_sent is None:
        raise TypeError(f"expected the `resume` of an InDoubt, not {resume!r}")
    check_seconds(first_sent=resume.first_sent)


def _agreed(one: str | None, other: str) -> str:
    if one not in (None, other):
        raise ValueError(f"the message has two IDs: {one!r} and {other!r}")
    return other


def _age(first_sent: float) -> float:
    """Returns a key's age. If the clock has been set back, the key may have any age."""
    age = time.time() - first_sent + _CLOCK_RESOLUTION
    return age if age >= 0 else math.inf


def _ended(doubt: InDoubt, reason: Any, why: str) -> InDoubt:
    doubt.stop_reason = reason
    doubt.args = (f"the message is not resent, because {why}; it is {doubt}", *doubt.args[1:])
    return doubt
