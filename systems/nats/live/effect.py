"""Checks the effect of each code by provoking it with a publish and then reading the stream.

Each code is provoked several times. A not_applied message must never be stored. A maybe_applied
code is provoked both when the message reaches the server and when it does not.

Arguments: a server's port, process ID and configuration file, and the port of a server with a short
ping interval.
"""

import asyncio
import functools
import itertools
import os
import signal
import sys

import derrno
import nats
import nats.micro
import scenario
from link import NARROW, READER, STORE, Link, refused, relay_to, until
from nats.js.errors import NotFoundError
from nats.micro.request import ServiceError
from process import TIMEOUT
from relay import REQUESTS, RESPONSES
from servers import ignore

PORT, PID, CONFIG, IMPATIENT = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3], int(sys.argv[4])
TIMES = 5
SLOW = (
    OSError,
    EOFError,
    nats.errors.Error,
)  # raised if a slow machine drops the connection during setup
numbers = itertools.count()
one_at_a_time = asyncio.Lock()


async def connect(login=STORE, port=PORT, **options):
    return await nats.connect(
        f"nats://127.0.0.1:{port}",
        user=login["user"],
        password=login["pass"],
        **{"error_cb": ignore, "connect_timeout": TIMEOUT} | options,
    )


async def caught(awaitable):
    """Returns the code of the exception that `awaitable` raises."""
    try:
        await awaitable
    except Exception as error:
        return derrno.from_error(error)
    raise AssertionError("no exception")


async def stored(reader, subject):
    """Returns whether the message is stored."""

    async def asked():
        try:
            return await reader.get_last_msg(subject.split(".")[0], subject)
        except NotFoundError:
            return "absent"
        except nats.errors.Error:  # the server is reloading, or the client is reconnecting
            return None

    return await until("the server reports whether the message is stored", asked) != "absent"


async def effect(port, stream, applied, provoke, *arguments):
    """Provokes an error with TIMES concurrent publishes and reads them back. Retries if the machine
    was too slow.
    """
    if not asyncio.iscoroutinefunction(provoke):
        provoke = functools.partial(asyncio.to_thread, provoke)
    code = await until(
        f"{provoke} {arguments}, applied: {applied}",
        lambda: provoked(port, stream, applied, provoke, *arguments),
    )
    scenario.effect_seen(code, applied)


async def provoked(port, stream, applied, provoke, *arguments):
    """Returns the error code if all publishes failed with the same code and had the expected
    effect.

    Otherwise returns None.
    """
    subjects = [f"{stream}.{next(numbers)}" for _ in range(TIMES)]
    codes = await asyncio.gather(
        *(provoke(subject, *arguments) for subject in subjects), return_exceptions=True
    )
    nc = await connect(READER, port)
    reader = nc.jetstream(timeout=TIMEOUT)
    if stream == "late":
        await reader.add_stream(name=stream, subjects=["late.>"], storage="memory")

    async def read_back():
        return [await stored(reader, subject) for subject in subjects]

    seen = await read_back()
    for _ in range(100 if applied else 0):  # a message in flight may appear a moment later
        if any(seen):
            break
        await asyncio.sleep(0.02)
        seen = await read_back()
    if stream == "late":
        await reader.delete_stream(stream)
    await nc.close()
    for error in codes:
        if isinstance(error, BaseException) and not isinstance(error, SLOW):
            raise error
    for code, is_stored in zip(codes, seen):
        assert not is_stored or isinstance(code, BaseException) or code.effect != "not_applied", (
            f"{code}, but the message was stored"
        )
    return (
        codes[0]
        if len(set(map(str, codes))) == 1
        and not isinstance(codes[0], BaseException)
        and any(seen) == applied
        else None
    )


# --- Connections that break during a publish ---


async def reply_lost(subject, way):
    """Drops traffic in one direction, so that either the publish or its reply is lost."""
    with relay_to(PORT) as relay:
        nc = await connect(port=relay.port)
        relay.discarding = {way}
        code = await caught(nc.jetstream().publish(subject, timeout=0.3))
        await nc.close()
        return code


async def flush_lost(subject, way):
    with relay_to(PORT) as relay:
        nc = await connect(port=relay.port)
        relay.discarding = {way}
        await nc.publish(subject)
        code = await caught(nc.flush(0.3))
        await nc.close()
        return code


async def link_cut(subject, way):
    """Closes the connection after the published message or its acknowledgement has been dropped."""
    with relay_to(PORT) as relay:
        heard = asyncio.Queue()
        nc = await connect(port=relay.port, error_cb=heard.put, allow_reconnect=False)
        relay.discarding = {way}
        publish = asyncio.create_task(nc.jetstream().publish(subject))
        marker = {RESPONSES: b'"seq"', REQUESTS: subject.encode()}[way]
        await until("the publish or its answer is lost", lambda: marker in relay.discarded[way])
        relay.cut()
        code = derrno.from_error(await heard.get())
        publish.cancel()
        return code


async def silent(subject, port, ways, before, options):
    """Drops traffic before or after a publish until either side closes the connection."""
    with relay_to(port) as relay:
        nc = await connect(
            port=relay.port, allow_reconnect=False, max_outstanding_pings=10**6, **options
        )
        if before:
            await nc.publish(subject)
            await nc.flush()
        relay.discarding = set(ways)
        if not before:
            await nc.publish(subject)
        nc.options["max_outstanding_pings"] = 1  # nats-py rereads this option on every ping
        await until("the connection is dropped", lambda: nc.is_closed)
        return derrno.from_error(nc.last_error)


# Returns a PUB line without its payload.
def half(subject):
    return f"PUB {subject} 9"


def no_pong(subject, line=lambda subject: f"PUB {subject} 0\r\n"):
    return closing_error(Link(IMPATIENT, STORE, mute=True), line(subject))


def revoke_password():
    """Changes the user's password and reloads the server, which disconnects the user's open
    connections.
    """
    before = f"password: {STORE['pass']}}}"
    STORE["pass"] += "x"
    with open(CONFIG) as file:
        text = file.read().replace(before, f"password: {STORE['pass']}}}")
    with open(CONFIG, "w") as file:
        file.write(text)
    os.kill(PID, signal.SIGHUP)


async def password_revoked(subject, whole):
    async with one_at_a_time:
        link = Link(PORT, STORE)
        assert link.alive()
        link.send(f"PUB {subject} 0\r\n" if whole else half(subject))
        assert not whole or link.alive()
        revoke_password()
        return await asyncio.to_thread(closing_error, link)


async def client_password_revoked(subject, up):
    async with one_at_a_time:
        with relay_to(PORT) as relay:
            nc = await connect(port=relay.port, allow_reconnect=False)
            relay.discarding = set() if up else {REQUESTS}
            await nc.publish(subject)
            if up:
                await nc.flush()
            revoke_password()
            await until("the credentials are revoked", lambda: nc.is_closed)
            return derrno.from_error(nc.last_error)


async def fail(request):
    """A service handler that optionally publishes and then fails."""
    subject, publishes, code = request.data.decode().split()
    if publishes == "True":
        await request._msg._client.publish(subject)
    raise RuntimeError("crash") if code == "500" else ServiceError(code, "said so")


def handler_fails(subject, publishes, code):
    return refused(Link(PORT, STORE).ask("crash", f"{subject} {publishes} {code}".encode()))


# --- Rejected publishes ---


def closing_error(link, *sent):
    if sent:
        link.send(*sent)
    operation, response = link.until("-ERR")
    assert operation, "the connection closed without an error"
    return refused(response)


def denied(subject):
    return closing_error(Link(PORT, NARROW), f"PUB {subject} 0", b"")


def reply_denied(subject):
    return closing_error(Link(PORT, STORE), f"PUB {subject} _R_.x 0", b"")


def too_large(subject):
    return closing_error(Link(PORT, STORE), f"PUB {subject} 9000")


def line_too_long(subject):
    return closing_error(Link(PORT, STORE), f"PUB {subject} {'r' * 520} 0")


def refused_login(subject, options):
    """Publishes before the server has rejected the CONNECT message."""
    link = Link(PORT, STORE | options)
    return closing_error(link, f"PUB {subject} 0", b"")


def malformed(subject):
    return closing_error(Link(PORT, STORE), f"PUBLISH {subject} 0")


def answered(subject, headers, body=b""):
    return refused(Link(PORT, STORE).ask(subject, body, headers))


async def from_client(subject, publish):
    nc = await connect()
    code = await caught(publish(nc, subject))
    await nc.close()
    return code


async def closed(nc, subject):
    await nc.close()
    await nc.publish(subject)


async def draining(subject):
    """Publishes on a connection that is in the last stage of draining."""
    with relay_to(PORT) as relay:
        nc = await connect(port=relay.port)
        relay.discarding = {RESPONSES}
        drain = asyncio.create_task(nc.drain())
        await until("the connection drains", lambda: nc.is_draining_pubs)
        code = await caught(nc.publish(subject))
        drain.cancel()
        return code


async def buffer_full(subject):
    """Overflows the reconnect buffer, then lets the client reconnect."""
    with relay_to(PORT) as relay:
        nc = await connect(
            port=relay.port, reconnect_time_wait=0.1, pending_size=100, max_reconnect_attempts=-1
        )
        with relay.rejecting():
            await until("the connection is lost", lambda: not nc.is_connected)
            code = await caught(nc.publish(subject, b"x" * 200))
        await until("the client reconnects", lambda: nc.is_connected)
        await nc.flush()
        await nc.close()
        return code


async def main():
    nc = await connect(READER, IMPATIENT)
    await nc.jetstream(timeout=TIMEOUT).add_stream(
        name="plain", subjects=["plain.>"], storage="memory"
    )
    await nc.close()
    nc = await connect(READER)
    reader = nc.jetstream(timeout=TIMEOUT)
    await reader.add_stream(name="plain", subjects=["plain.>"], max_msg_size=1000, storage="memory")
    await reader.add_stream(
        name="full", subjects=["full.>"], max_msgs=1, discard="new", storage="memory"
    )
    await reader.publish("full.first")
    await reader.add_stream(name="sealed", subjects=["sealed.>"], storage="memory")
    await reader.update_stream(name="sealed", subjects=["sealed.>"], storage="memory", sealed=True)
    service = await nats.micro.add_service(nc, name="service", version="1.0.0")
    await service.add_endpoint(name="crash", handler=fail)
    await nc.flush()
    ways = (True, RESPONSES), (False, REQUESTS)
    for applied, provoke, *arguments in [
        *(
            (applied, provoke, way)
            for provoke in (reply_lost, flush_lost, link_cut)
            for applied, way in ways
        ),
        (True, silent, PORT, [RESPONSES], True, {"ping_interval": 0.1}),
        (False, silent, PORT, [REQUESTS, RESPONSES], False, {"ping_interval": 0.1}),
        (True, silent, IMPATIENT, [REQUESTS], True, {}),
        (False, silent, IMPATIENT, [REQUESTS], False, {}),
        (True, no_pong),
        (False, no_pong, half),
        *(
            (whole, provoke, whole)
            for provoke in (password_revoked, client_password_revoked)
            for whole in (True, False)
        ),
        *(
            (publishes, handler_fails, publishes, code)
            for code in ("500", "404", "503", "OUT_OF_TEA")
            for publishes in (True, False)
        ),
    ]:
        port = IMPATIENT if provoke is no_pong or IMPATIENT in arguments else PORT
        await effect(port, "plain", applied, provoke, *arguments)
    for provoke, *arguments in [
        (denied,),
        (reply_denied,),
        (too_large,),
        (line_too_long,),
        (malformed,),
        (refused_login, {"pass": "wrong"}),
        (refused_login, {"protocol": 7}),
        (refused_login, {"headers": False}),
        (answered, {}, b"x" * 1001),
        (answered, {"Nats-Expected-Stream": "T"}),
        (answered, {"Nats-Expected-Last-Msg-Id": "m"}),
        (answered, {"Nats-Expected-Last-Sequence": "9999"}),
        (answered, {"Nats-Rollup": "all"}),
        (from_client, lambda nc, subject: nc.publish(subject, b"x" * 9000)),
        (from_client, lambda nc, subject: nc.publish(subject, headers={"k k": "v"})),
        (
            from_client,
            lambda nc, subject: nc.jetstream(publish_async_max_pending=0).publish_async(
                subject, wait_stall=0.01
            ),
        ),
        (from_client, closed),
        (draining,),
        (buffer_full,),
    ]:
        await effect(PORT, "plain", False, provoke, *arguments)
    await effect(PORT, "sealed", False, answered, {})
    await effect(PORT, "full", False, answered, {})
    await effect(PORT, "late", False, answered, {})
    await effect(
        PORT, "late", False, from_client, lambda nc, to: nc.jetstream(timeout=TIMEOUT).publish(to)
    )
    await nc.close()


asyncio.run(main())
