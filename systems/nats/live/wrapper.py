"""Tests what the explorer does not of derrno's wrappers for nats-py.

See servers.py for the arguments.
"""

import asyncio
import contextlib
import itertools
import json
import logging
import pickle
import sys
import time
import unittest
from unittest import mock

import derrno
import nats
import servers
from derrno import InDoubt
from nats.js.errors import KeyWrongLastSequenceError
from process import TIMEOUT, free_port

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


async def swallow_cancellation():
    """Leaves a cancellation pending, as nats-py does in a flush, and anyio 3 when it connects."""
    asyncio.current_task().cancel()
    with contextlib.suppress(asyncio.CancelledError):
        await asyncio.Future()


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

    async def test_a_stalled_publish_is_retried_unless_its_task_was_cancelled(self):
        async def publish(timeout=None):
            is_stalled.set()
            async with asyncio.timeout(timeout if not blocker.done() else None):
                ack = await js.publish_async(self.name)
            await ack

        async def loop(timeout=None):
            async for attempt in retry:
                with attempt:
                    await publish(timeout)

        async def clean_up_with(call):
            try:
                is_stalled.set()
                await asyncio.Future()
            except asyncio.CancelledError:
                await call(timeout=0)

        async def cancelled(call):
            is_stalled.clear()
            task = asyncio.create_task(call)
            await is_stalled.wait()
            task.cancel()
            await task

        js, is_stalled = self.nc.jetstream(publish_async_max_pending=1), asyncio.Event()
        retry = derrno.retry(TIMEOUT, "single_write", on_retry=lambda _: blocker.cancel())
        await self.nc.subscribe("silent")
        for call in retry(publish), loop:
            blocker, before = await js.publish_async("silent"), await self.stored()
            error = await self.raised(nats.js.errors.TooManyStalledMsgsError, cancelled(call()))
            self.assertEqual(derrno.stop_reason(error), "cancelled")
            await call(timeout=0)
            blocker = await js.publish_async("silent")
            await cancelled(clean_up_with(call))
            self.assertEqual(await self.stored(), before + 2)

    async def test_a_swallowed_cancellation_ends_the_call(self):
        after_next(self.js.client, "publish", swallow_cancellation, delivers=False)
        doubt = await self.raised(InDoubt, asyncio.create_task(self.js.publish(self.name)))
        self.assertEqual((doubt.stop_reason, await self.stored()), ("cancelled", 0))

    async def test_a_callback_that_cancels_its_own_task_does_not_end_the_call(self):
        async def on_retry(attempt):
            await swallow_cancellation()
            if attempt.number == 1:
                after_next(js.client, "publish", delivers=False)

        js = self.wrapper(on_retry=on_retry)
        after_next(js.client, "publish", delivers=False)
        await asyncio.create_task(js.publish(self.name))
        self.assertEqual(await self.stored(), 1)

    async def test_a_failed_task_group_is_not_a_cancellation(self):
        after_next(self.rival, "status")
        async for attempt in derrno.retry(TIMEOUT, "read"):
            with attempt:
                async with asyncio.TaskGroup() as tasks:
                    tasks.create_task(self.rival.status())
        self.assertEqual(attempt.number, 2)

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

    async def test_concurrent_calls_share_one_lookup(self):
        async def lose_first_reply(subject, *arguments):
            ack = await publish(subject, *arguments)
            if ack.duplicate:
                return ack
            await all_stored.wait()
            raise nats.errors.TimeoutError

        calls, publish = 200, self.js.client.publish
        all_stored, self.js.client.publish = asyncio.Barrier(calls), lose_first_reply
        await self.js.add_stream(name="many", subjects=["many.*.>"])
        for _ in range(2):  # a later call does not rely on an earlier lookup
            before = self.nc.stats["out_msgs"]
            await asyncio.gather(*(self.js.publish(f"many.{n}.a.b") for n in range(calls)))
            self.assertEqual(self.nc.stats["out_msgs"] - before, 2 * calls + 2)

    async def test_nothing_is_resent_without_a_window(self):
        after_next(self.js.client, "publish", lambda: self.js.client.delete_stream(self.name))
        doubt = await self.raised(InDoubt, self.js.publish(self.name))
        self.assertEqual(doubt.stop_reason, "dedup_window")
        self.assertRegex(str(doubt), "dedup_window.*STREAM.INFO")
        print("logged:", doubt)
        await self.raised(InDoubt, self.js.publish(self.name, resume=doubt.resume))

    async def test_a_message_has_its_headers_and_one_id(self):
        headers = {"Trace": "1", "Nats-Msg-Id": "a"}
        await self.raised(ValueError, self.js.publish(self.name, headers=headers, id="b"))
        ack = await self.js.publish(self.name, b"data", stream=self.name, headers=headers)
        stored = await self.js.get_msg(self.name, ack.seq)
        self.assertEqual((stored.data, stored.headers["Trace"]), (b"data", "1"))
        self.assertEqual(len(headers), 2)

    async def test_a_header_that_mentions_the_id_does_not_hide_it(self):
        after_next(self.js.client, "publish")
        await self.js.publish(self.name, headers={"Original-Nats-Msg-Id": "a"})
        self.assertEqual(await self.stored(), 1)

    async def test_the_headers_count_towards_the_size_limit(self):
        payload = bytes(self.nc.max_payload - len("NATS/1.0\r\nNats-Msg-Id: a\r\n\r\n"))
        await self.js.publish(self.name, payload, id="a")
        await self.raised(nats.errors.MaxPayloadError, self.js.publish(self.name, payload, id="ab"))

    async def test_a_single_server_settles_a_rejection(self):
        js = self.wrapper(facts=derrno.Facts.UNREPLICATED)
        for call in js.add_stream(name=self.name, max_msgs=1), js.publish(self.name, stream="no"):
            error = await self.raised(nats.js.errors.BadRequestError, call)
            self.assertFalse(derrno.from_error(error).in_doubt)

    async def test_a_conflict_is_the_clients_own_and_not_in_doubt(self):
        first = await self.kv.create("a", b"")
        await self.rival.put("a", b"")
        for call in self.kv.create("a", b""), self.kv.update("a", b"", first):
            error = await self.raised(KeyWrongLastSequenceError, call)
            self.assertFalse(derrno.from_error(error).in_doubt)
        for kv in self.kv, self.rival:
            error = await self.raised(nats.js.errors.BadRequestError, kv.delete("a", first))
            self.assertEqual(error.err_code, 10071)

    async def test_a_write_is_resumed_from_json_with_its_own_revision(self):
        kv = await (js := self.wrapper(timeout=0)).key_value(self.name)
        revision = await kv.put("a", b"old")
        after_next(js.client, "publish", delivers=False)
        doubt = await self.raised(InDoubt, kv.update("a", b"new", revision))
        resume = json.loads(json.dumps(doubt.resume))
        await self.raised(InDoubt, self.kv.update("a", b"new", revision + 1, resume=resume))
        await self.raised(InDoubt, self.kv.delete("a", resume=resume))
        await self.raised(InDoubt, self.js.publish(self.name, resume=resume))
        for _ in range(2):
            self.assertEqual(await self.kv.update("a", b"new", revision, resume=resume), 2)

    async def test_a_bucket_stores_the_values_and_ttls_that_it_is_given(self):
        config = dict(subjects=["$KV.ttl.>"], max_msgs_per_subject=5, allow_msg_ttl=True)
        # The oldest nats-py lacks that setting, and 2.9 ignores it.
        servers.ask("STREAM.CREATE.KV_ttl", dict(name="KV_ttl", **config))
        kv = await self.js.key_value("ttl")
        created = await kv.create("a", b"first", msg_ttl=3600)
        updated = await kv.update("a", b"second", created)
        await kv.delete("a", updated)
        await self.js.publish("$KV.ttl.b", msg_ttl=7200)
        values = [(await kv.get("a", revision)).value for revision in (created, updated)]
        self.assertEqual(values, [b"first", b"second"])
        for sequence, name, value in (
            (created, "Nats-TTL", "3600"),
            (updated + 1, "KV-Operation", "DEL"),
            (updated + 2, "Nats-TTL", "7200"),
        ):
            self.assertEqual((await self.js.get_msg("KV_ttl", sequence)).headers[name], value)

    async def test_a_longer_id_is_not_the_callers(self):
        await self.kv.create("a", b"", resume=derrno.Resume("job-12", time.time(), 0))
        call = self.kv.create("a", b"", resume=derrno.Resume("job-1", time.time(), 0))
        await self.raised(KeyWrongLastSequenceError, call)

    async def test_the_ttl_of_a_key_is_a_window(self):
        doubt = derrno.Resume("id", time.time() - 40, 0)
        error = await self.raised(InDoubt, self.kv.create("a", b"", msg_ttl=60, resume=doubt))
        self.assertEqual(error.stop_reason, "dedup_window")
        await self.kv.create("a", b"", resume=doubt)

    async def test_a_mirror_does_not_show_the_ttl_of_its_origin(self):
        await self.js.add_stream(name="origin", subjects=["$KV.mirror.>"], max_age=60)
        mirror = nats.js.api.StreamSource("origin")
        await self.js.add_stream(name="KV_mirror", mirror=mirror, max_msgs_per_subject=1)
        kv, late = await self.js.key_value("mirror"), derrno.Resume("id", time.time() - 40, 0)
        error = await self.raised(InDoubt, kv.create("a", b"", resume=late))
        self.assertEqual(error.stop_reason, "dedup_window")

    async def test_only_an_idempotent_request_is_resent(self):
        await self.nc.subscribe("service", cb=respond)
        core = derrno.Nats(self.nc)
        after_next(self.nc, "request")
        await self.raised(InDoubt, core.request("service", timeout=TIMEOUT))
        after_next(self.nc, "request")
        reply = await core.request("service", b"ab", TIMEOUT, headers={"A": "1"}, idempotent=True)
        self.assertEqual((reply.data, reply.headers), (b"ab", {"A": "1"}))
        after_next(self.js.client, "publish")
        await self.raised(InDoubt, self.kv.put("a", b""))

    async def test_a_replicated_bucket_needs_a_server_whose_replicas_agree(self):
        """The settings are made up here. releases.py uses real clusters."""

        async def replicated(*arguments):
            info = await stream_info(*arguments)
            metadata = {"_nats.ver": reported} if reported else None
            vars(info.config).update({"num_replicas": 3, "metadata": metadata} | settings)
            return info

        stream_info, self.js.client.stream_info = self.js.client.stream_info, replicated
        for connected, reported, settings, needed in (
            ("2.9.10", None, {}, "2.10"),
            ("2.9.10", None, {"max_age": 9}, "2.12"),
            ("2.9.10", None, {"max_age": 9, "num_replicas": 1}, None),
            ("2.10.29", None, {}, None),
            ("2.15.3", None, {"max_age": 9}, "2.12"),
            ("2.15.3", "2.11.17", {"subject_delete_marker_ttl": 9}, "2.12"),
            ("2.10.29", "2.12.0-RC.1", {"max_age": 9}, None),
            ("2.11.17", "2.11.17", {}, None),
        ):
            self.nc._server_info["version"] = connected
            kv, key = await self.js.key_value(self.name), f"key{next(NAMES)}"
            last, before = await kv.put("a", b""), self.nc.stats["out_msgs"]
            for call in kv.create(key, b""), kv.update("a", b"", last), kv.delete("a", last + 2):
                if needed:
                    self.assertIn(needed, str(await self.raised(ValueError, call)))
                else:
                    await call
            self.assertEqual(self.nc.stats["out_msgs"] - before, 0 if needed else 4)
        await self.raised(ValueError, kv.create("b", b"", msg_ttl=9))
        resume = derrno.Resume("id", time.time(), 0)
        await self.raised(InDoubt, kv.create("b", b"", msg_ttl=9, resume=resume))

    async def test_a_write_reaches_the_bucket_of_its_domain(self):
        address, port = f"127.0.0.1:{free_port()}", free_port()
        for arguments in (
            (free_port(), "domain: hub", f'leafnodes {{listen: "{address}"}}'),
            (port, "domain: leaf", f'leafnodes {{remotes: [{{url: "nats://{address}"}}]}}'),
        ):
            self.addCleanup(servers.server(sys.argv[1], *arguments).end)
        self.nc = await asyncio.wait_for(servers.connect(servers=f"127.0.0.1:{port}"), TIMEOUT)
        self.addAsyncCleanup(self.nc.close)
        for domain in "leaf", "hub":
            kv = await self.wrapper(domain=domain).create_key_value(bucket="both")
            await kv.delete(domain, await kv.update(domain, b"", await kv.create(domain, b"")))
            self.assertEqual(await kv.put(domain, b""), 4)
            await kv.delete(domain)
            await self.raised(nats.js.errors.KeyNotFoundError, kv.get(domain))

    async def test_the_text_of_a_servers_error_is_classified(self):
        user = '{user: u, password: p, permissions: {publish: "allowed"}}'
        port, errors = free_port(), asyncio.Queue()
        server = servers.server(sys.argv[1], port, settings=f"authorization {{users: [{user}]}}")
        self.addCleanup(server.end)
        options = dict(servers=f"127.0.0.1:{port}", user="u", error_cb=errors.put)
        nc = await asyncio.wait_for(servers.connect(**options, password="p"), TIMEOUT)
        self.addAsyncCleanup(nc.close)
        while not errors.empty():  # the server was still starting
            errors.get_nowait()
        await nc.publish("denied")
        denied = await asyncio.wait_for(errors.get(), TIMEOUT)
        self.assertEqual(derrno.from_error(denied).kind, "permission_denied")
        options.update(password="wrong", allow_reconnect=False, connect_timeout=TIMEOUT)
        refused = await self.raised(nats.errors.Error, servers.connect(**options))
        self.assertEqual(derrno.from_error(refused).kind, "unauthenticated")
        quoted = nats.errors.Error("nats: no such bucket: maximum payload violation")
        self.assertEqual(derrno.from_error(quoted).kind, "unknown")

    async def test_an_old_nats_py_is_refused(self):
        with mock.patch("nats.aio.client.__version__", "2.2.0"):
            self.assertRaises(ValueError, self.wrapper)

    async def test_a_closed_connection_fails_at_once(self):
        await self.nc.close()
        for call in self.js.publish(self.name), self.kv.create("a", b"ours"), self.kv.get("a"):
            error = await self.raised(nats.errors.ConnectionClosedError, call)
            self.assertEqual(derrno.attempts(error), 1)


async def respond(message):
    await message.respond(message.data)  # with the request's headers


servers.start(*sys.argv[1:])
unittest.main(argv=sys.argv[:1], verbosity=0)
