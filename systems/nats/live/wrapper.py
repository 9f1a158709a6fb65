"""Tests what the fault matrix does not of derrno's wrappers for nats-py.

See servers.py for the arguments.
"""

import asyncio
import itertools
import json
import logging
import pickle
import sys
import time
import unittest

import derrno
import nats
import servers
from derrno import InDoubt
from link import until
from nats.js.errors import KeyWrongLastSequenceError
from process import TIMEOUT

NAMES = itertools.count()
logging.disable()  # asyncio's warnings about a slow machine


def after_next(client, method, then=None, delivers=True):
    """Makes the next call of a method time out, after it has been delivered and `then` has run."""
    original = getattr(client, method)

    async def call(*arguments):
        if not vars(client).pop(method, None):
            return await original(*arguments)
        if delivers:
            await original(*arguments)
        if then:
            await then()
        raise nats.errors.TimeoutError

    setattr(client, method, call)


class Wrappers(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self):
        self.nc, self.name = await servers.connect(), f"test{next(NAMES)}"
        self.addAsyncCleanup(self.nc.close)
        self.js = self.wrapper()
        await self.js.add_stream(name=self.name)
        self.kv = await self.js.create_key_value(bucket=self.name)
        self.rival = await self.nc.jetstream(timeout=TIMEOUT).key_value(self.name)

    def wrapper(self, timeout=TIMEOUT, **options):
        return derrno.JetStream(self.nc, timeout, attempt_timeout=TIMEOUT, **options)

    async def stored(self):
        return (await self.js.stream_info(self.name)).state.messages

    async def raised(self, kind, call):
        with self.assertRaises(kind) as caught:
            await call
        return caught.exception

    async def test_the_window_is_read_only_before_a_resend(self):
        for options, requests in ({}, 4), ({"dedup_window": 120}, 2):
            seen = []
            js = self.wrapper(on_retry=seen.append, **options)
            before = self.nc.stats["out_msgs"]
            await js.publish(self.name)
            self.assertEqual(self.nc.stats["out_msgs"] - before, 1)
            after_next(js.client, "publish")
            self.assertTrue((await js.publish(self.name)).duplicate)
            self.assertEqual(self.nc.stats["out_msgs"] - before, 1 + requests)
            self.assertEqual([attempt.number for attempt in seen], [1])
        self.assertEqual(await self.stored(), 4)

    async def test_a_publish_is_resumed_from_json(self):
        async def note_time():
            delivered.append(time.time())

        js, began, delivered = self.wrapper(timeout=0), time.time(), []
        after_next(js.client, "publish", note_time)
        doubt = pickle.loads(pickle.dumps(await self.raised(InDoubt, js.publish(self.name))))
        self.assertLess(doubt.resume.first_sent, delivered[0])
        await self.js.publish(self.name, resume=json.loads(json.dumps(doubt.resume)))
        for first_sent in began - 60, began + 3600:
            late = derrno.Resume("late", first_sent)
            doubt = await self.raised(InDoubt, self.js.publish(self.name, resume=late))
            self.assertEqual((doubt.stop_reason, doubt.resume), ("dedup_window", late))
        self.assertEqual(await self.stored(), 1)

    async def test_a_short_window_ends_the_resends(self):
        async def forget():  # waits until the stream has forgotten a later ID
            probe = {"Nats-Msg-Id": "probe"}
            await self.js.publish("probe", headers=probe)
            while (await self.js.publish("probe", headers=probe)).duplicate:
                await asyncio.sleep(0.01)

        await self.js.add_stream(name="short", subjects=["short", "probe"], duplicate_window=0.1)
        after_next(self.js.client, "publish", forget)
        doubt = await self.raised(InDoubt, self.js.publish("short"))
        self.assertEqual((doubt.stop_reason, doubt.attempts), ("dedup_window", 1))

    async def test_nothing_is_resent_without_a_window(self):
        after_next(self.js.client, "publish", lambda: self.js.client.delete_stream(self.name))
        doubt = await self.raised(InDoubt, self.js.publish(self.name))
        self.assertEqual((doubt.stop_reason, doubt.attempts), ("dedup_window", 1))
        await self.raised(InDoubt, self.js.publish(self.name, resume=doubt.resume))

    async def test_the_headers_count_towards_the_size_limit(self):
        payload = bytes(self.nc.max_payload - len("NATS/1.0\r\nNats-Msg-Id: a\r\n\r\n"))
        await self.js.publish(self.name, payload, id="a")
        await self.raised(nats.errors.MaxPayloadError, self.js.publish(self.name, payload, id="ab"))

    async def test_a_single_server_settles_a_rejected_stream(self):
        js = self.wrapper(facts=derrno.Facts.UNREPLICATED)
        await self.raised(nats.js.errors.BadRequestError, js.add_stream(name=self.name, max_msgs=1))

    async def test_a_rival_that_wins_the_race_is_a_failure(self):
        after_next(self.kv.client, "update", lambda: self.rival.create("a", b"rival"), False)
        await self.raised(KeyWrongLastSequenceError, self.kv.create("a", b"ours"))
        await self.rival.put("a", b"renewed")
        await self.raised(KeyWrongLastSequenceError, self.kv.create("a", b"ours"))

    async def test_a_key_that_changes_after_a_lost_reply_is_in_doubt(self):
        changes = {"a": lambda: self.rival.put("a", b"new"), "b": lambda: self.rival.delete("b")}
        for key, change in changes.items():
            after_next(self.kv.client, "update", change)
            await self.raised(InDoubt, self.kv.create(key, b"ours"))
        await self.raised(InDoubt, self.kv.create("b", b"ours", resumed=True))
        await self.raised(nats.js.errors.KeyNotFoundError, self.kv.get("b"))

    async def test_a_deleted_key_is_created_again(self):
        await self.kv.update("a", b"1", await self.kv.put("a", b"0"))
        await self.kv.delete("a")
        after_next(self.kv.client, "update")
        self.assertEqual(await self.kv.create("a", b"ours"), (await self.kv.get("a")).revision)

    async def test_a_create_is_settled_early_in_the_ttl(self):
        kv = await self.js.create_key_value(bucket="lasting", ttl=3600)
        before = self.nc.stats["out_msgs"]
        await kv.create("healthy", b"ours")
        self.assertEqual(self.nc.stats["out_msgs"] - before, 2)  # the TTL is not read
        after_next(kv.client, "update", delivers=False)
        await kv.create("resent", b"ours")
        after_next(kv.client, "update", lambda: kv.client.create("lost", b"rival"), False)
        await self.raised(KeyWrongLastSequenceError, kv.create("lost", b"ours"))

    async def test_a_key_that_may_have_expired_is_in_doubt(self):
        async def is_empty():
            return not (await kv.client.status()).values

        async def expire():
            await until("the key expires", is_empty)

        async def take_over():
            await expire()
            await kv.client.create("taken", b"rival")

        kv = await self.wrapper(timeout=0.8).create_key_value(bucket="brief", ttl=0.1)
        for key, then in ("expired", expire), ("taken", take_over):
            after_next(kv.client, "update", then)
            await self.raised(InDoubt, kv.create(key, b"ours"))
        hasty = await self.wrapper(timeout=0).key_value("brief")
        await self.raised(InDoubt, hasty.create("expired", b"ours", resumed=True))
        self.assertEqual((await kv.client.status()).stream_info.state.last_seq, 3)

    async def test_only_an_idempotent_request_is_resent(self):
        await self.nc.subscribe("service", cb=respond)
        core = derrno.Nats(self.nc)
        after_next(self.nc, "request")
        await self.raised(InDoubt, core.request("service", timeout=TIMEOUT))
        after_next(self.nc, "request")
        await core.request("service", timeout=TIMEOUT, idempotent=True)

    async def test_a_closed_connection_fails_at_once(self):
        await self.nc.close()
        for call in self.js.publish(self.name), self.kv.create("a", b"ours"), self.kv.get("a"):
            error = await self.raised(nats.errors.ConnectionClosedError, call)
            self.assertEqual(derrno.attempts(error), 1)


async def respond(message):
    await message.respond(b"")


servers.start(*sys.argv[1:])
unittest.main(argv=sys.argv[:1], verbosity=0)
