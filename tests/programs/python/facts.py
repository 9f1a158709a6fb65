"""Tests the facts that `derrno.from_error` finds, its arguments, and hostile error messages."""

import asyncio
import contextlib
import copy
import http.server
import pickle
import socket
import sqlite3
import ssl
import threading
import unittest
from unittest import mock

import aiohttp
import asyncpg
import botocore.exceptions
import fauna
import fauna.client
import fluss
import httpx
import kazoo.client
import kazoo.exceptions
import nats
import nats.js
import nats.js.kv
import psycopg
import redis
import requests
import urllib3
from derrno import Code, Doubt, Facts, InDoubt, Status, from_error, retry
from process import refusing
from redis._parsers.base import BaseParser
from redis.backoff import NoBackoff
from redis.retry import Retry

HOST = "127.0.0.1"
NONE = Facts(0)


def raised(call):
    """Returns the exception that a function or a coroutine function raises."""
    try:
        result = call()
        if asyncio.iscoroutine(result):
            asyncio.run(result)
    except Exception as error:
        return error
    raise AssertionError("no exception")


class Codes(unittest.TestCase):
    def test_a_fact_clears_its_reason(self):
        code = Status("jetstream", 10071)
        self.assertEqual((code.effect, code.doubt), ("maybe_applied", Doubt.OTHER_REPLICA))
        self.assertRegex(code.reason, "^Nothing was written, unless another replica")
        self.assertEqual(code.with_facts(Facts.SENT_ONCE).effect, "maybe_applied")
        clear = code.with_facts(Facts.UNREPLICATED)
        self.assertEqual((clear.effect, clear.doubt, clear.reason), ("not_applied", Doubt(0), ""))

    def test_facts_accumulate_and_the_cautious_one_wins(self):
        code = from_error(kazoo.exceptions.NoNodeError(), facts=Facts.RESENT)
        code = from_error(code, facts=Facts.SENT_ONCE)
        self.assertEqual(
            (code.facts, code.doubt), (Facts.RESENT | Facts.SENT_ONCE, Doubt.EARLIER_COPY)
        )

    def test_an_unknown_error_never_permits_a_retry(self):
        code = from_error(KeyError(), facts=Facts.READ)
        self.assertEqual((code.effect, code.may_retry("idempotent")), ("not_applied", False))
        self.assertIn("KeyError", code.note)

    def test_each_fact_has_the_bit_that_its_name_has_in_rust(self):
        for fact in Facts:
            self.assertEqual(Status.parse(f"errno:5+{fact.name.lower()}").facts, fact)

    def test_copies_keep_the_context_and_the_facts(self):
        code = from_error("fauna", "time_out", context=503, facts=Facts.READ | Facts.SENT_ONCE)
        self.assertEqual(str(code), "fauna:time_out@503+sent_once+read")
        copies = pickle.loads(pickle.dumps(code)), copy.copy(code), from_error(str(code))
        self.assertEqual([str(each) for each in copies], [str(code)] * 3)

    def test_a_result_equals_the_plain_code(self):
        error = nats.js.errors.BadRequestError(code=400, err_code=10071)
        code, plain = from_error(error, facts=Facts.UNREPLICATED), Status("jetstream", 10071)
        self.assertTrue(code == plain and code in {plain} and code <= plain and code >= plain)
        self.assertTrue(code != Status("jetstream", 10070) and code != Status("errno", 10071))

    def test_equality_is_transitive_across_statuses_and_codes(self):
        busy = Status("dqlite", 517, "WIRE")
        same = [busy, busy.with_facts(Facts.RESENT), Status("sqlite", 517), Code("sqlite", 517)]
        for one in same:
            self.assertTrue(all(one == other and hash(one) == hash(other) for other in same))
            self.assertTrue(one != Code("dqlite", 517) and one != 517)
        self.assertEqual((busy.domain, busy.table_domain), ("sqlite", "dqlite"))

    def test_only_a_status_has_a_verdict(self):
        status = from_error("zookeeper", -4)
        self.assertTrue(status.in_doubt and not status.with_facts(Facts.READ).in_doubt)
        self.assertFalse(hasattr(status.code, "effect") or hasattr(status.code, "may_retry"))
        self.assertRaises(TypeError, from_error, status.code)


class Arguments(unittest.TestCase):
    def test_a_context_applies_to_every_form_of_error(self):
        for error in [OSError(5, "m")], ["errno", "EIO"], ["errno:5"], [Status("errno", 5)]:
            code = from_error(*error, context="FSYNC", facts=Facts.SENT_ONCE)
            self.assertEqual(str(code), "errno:5@3+sent_once EIO")
        self.assertEqual(from_error("fauna", "a_new_code", context=401).kind, "unauthenticated")

    def test_an_invalid_argument_raises(self):
        error = kazoo.exceptions.NoNodeError()
        for context in 99, 0, 200, 503, "SINGLE_REPLICA", "FSYNC":
            self.assertRaises(ValueError, from_error, error, context=context)
        self.assertRaises(ValueError, from_error, KeyError(), context=99)
        self.assertRaises(ValueError, from_error, "zookeper", -4)
        self.assertRaises(ValueError, Status, "errno", 5, 99)
        self.assertRaises(TypeError, from_error, error, context=Facts.READ)
        self.assertRaises(TypeError, from_error, error, 5)
        self.assertRaises(TypeError, from_error, "zookeeper", -4.0)
        self.assertRaises(TypeError, from_error, "zookeeper", -4, wrapped=True)
        for facts in 128, "READ", Doubt.COMMIT, None:
            self.assertRaises(TypeError, from_error, error, facts=facts)
            self.assertRaises(TypeError, Status("errno", 5).with_facts, facts)

    def test_an_unrecognized_error_does_not_raise(self):
        for context in "FSYNC", 503:
            self.assertTrue(from_error(KeyError(), context=context).unlisted)


class Connects(unittest.TestCase):
    def setUp(self):
        self.port = self.enterContext(refusing())

    def assert_unsent(self, call):
        error = raised(call)
        code = from_error(error)
        self.assertEqual((code.facts, code.effect), (Facts.NOT_SENT, "not_applied"), repr(error))
        self.assertTrue(code.may_retry(new_session=True), code)

    def test_the_standard_library(self):
        address = HOST, self.port

        def connect(context=None):
            with socket.socket() as plain:
                with context.wrap_socket(plain, server_hostname=HOST) if context else plain as link:
                    link.connect((HOST, int(str(self.port))))

        async def sock_connect():
            with socket.socket() as link:
                link.setblocking(False)
                await asyncio.get_running_loop().sock_connect(link, address)

        async def two_addresses():
            with mock.patch("socket.getaddrinfo", return_value=[*found, *other]):
                await asyncio.open_connection("db", self.port)

        found, other = (
            socket.getaddrinfo(host, self.port, type=socket.SOCK_STREAM)
            for host in (HOST, "127.0.0.2")
        )
        for _ in range(100):  # the interpreter specializes the bytecode after a few calls
            self.assert_unsent(connect)
        self.assert_unsent(lambda: connect(ssl.create_default_context()))
        self.assert_unsent(lambda: socket.create_connection(address))
        self.assert_unsent(lambda: asyncio.open_connection(*address))
        self.assert_unsent(sock_connect)
        self.assert_unsent(two_addresses)

    def test_a_connect_that_times_out(self):
        full = self.enterContext(socket.create_server((HOST, 0), backlog=0))
        self.enterContext(socket.create_connection(full.getsockname()))  # fills the backlog
        address = full.getsockname()
        self.assert_unsent(lambda: socket.create_connection(address, timeout=0.1))
        self.assert_unsent(lambda: asyncio.wait_for(asyncio.open_connection(*address), 0.1))

    def test_a_refusal_from_another_call_is_in_doubt(self):
        def after_sending(receive):
            with socket.socket(type=socket.SOCK_DGRAM) as link:
                link.settimeout(60)
                link.connect((HOST, self.port))
                link.send(b"request")
                receive(link)

        def on_the_same_line(link):
            link.connect((HOST, self.port)) or link.recv(1)

        def in_an_argument(link):
            link.connect(link.recv(1))

        def after_an_argument(link):
            link.recv(link.connect((HOST, self.port)) or 1)

        def from_a_list(link):
            [link.connect, link.recv][1](1)

        for receive in from_a_list, on_the_same_line, in_an_argument, after_an_argument:
            code = from_error(raised(lambda: after_sending(receive)))
            self.assertEqual((str(code), code.effect), ("errno:111 ECONNREFUSED", "maybe_applied"))

    def test_the_clients(self):
        port, url = self.port, f"http://{HOST}:{self.port}"

        async def by_aiohttp():
            async with aiohttp.ClientSession() as session:
                await session.post(url)

        async def by_fluss():
            config = fluss.Config({"bootstrap.servers": f"{HOST}:{port}"})
            await fluss.FlussConnection.create(config)

        async def by_nats():
            options = {"max_reconnect_attempts": 1, "reconnect_time_wait": 0}
            await nats.connect(f"{HOST}:{port}", error_cb=mock.AsyncMock(), **options)

        for call in (
            by_aiohttp,
            by_fluss,
            by_nats,
            lambda: asyncpg.connect(host=HOST, port=port),
            lambda: fauna.client.Client(endpoint=url, secret="s").query(fauna.fql("1")),
            lambda: httpx.post(url),
            lambda: kazoo.client.KazooClient(f"{HOST}:{port}", logger=mock.Mock()).start(0.1),
            lambda: psycopg.connect(host=HOST, port=port),
            lambda: redis.Redis(HOST, port, retry=Retry(NoBackoff(), 2)).incr("key"),
            lambda: requests.post(url),
            lambda: urllib3.request("POST", url),  # retries the connect three times
        ):
            with self.subTest(line=call.__code__.co_firstlineno):
                self.assert_unsent(call)

    def test_a_refusal_after_a_redirect_keeps_its_code_and_is_in_doubt(self):
        port = self.port

        class Redirect(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.send_response_only(303)
                self.send_header("Location", f"http://{HOST}:{port}")
                self.send_header("Content-Length", "0")
                self.end_headers()

        async def by_aiohttp():
            async with aiohttp.ClientSession() as session:
                await session.post(url)

        server = self.enterContext(http.server.HTTPServer((HOST, 0), Redirect))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        url = f"http://{HOST}:{server.server_port}"
        for call in (
            by_aiohttp,
            lambda: httpx.post(url, follow_redirects=True),
            lambda: requests.post(url),
            lambda: urllib3.request("POST", url),
        ):
            code = from_error(raised(call), facts=Facts.SENT_ONCE)
            self.assertEqual((code.name, code.doubt), ("ECONNREFUSED", Doubt.EARLIER_COPY), code)


class Reads(unittest.TestCase):
    def test_nats(self):
        connection = mock.Mock(request=mock.AsyncMock(side_effect=nats.errors.TimeoutError))
        js = nats.js.JetStreamContext(connection)
        kv = nats.js.kv.KeyValue("b", "KV_b", "$KV.b.", js, direct=False)
        for call in lambda: js.stream_info("s"), lambda: js.subscribe("a"), lambda: kv.get("k"):
            self.assertEqual(from_error(raised(call)).facts, Facts.READ)
        for call in lambda: js.delete_stream("s"), lambda: kv.put("k", b""):
            self.assertEqual(from_error(raised(call)).facts, NONE)
        # `create` reads the key after a rejection that is itself in doubt.
        rejection = mock.Mock(data=b'{"error": {"code": 400, "err_code": 10071}}')
        connection.request.side_effect = [rejection, nats.errors.TimeoutError]
        code = from_error(raised(lambda: kv.create("k", b"")))
        self.assertEqual((code.name, code.effect), ("TimeoutError", "maybe_applied"))

    def test_a_failed_read_does_not_repeat_an_earlier_write_of_the_same_attempt(self):
        connection = mock.Mock(request=mock.AsyncMock(side_effect=nats.errors.TimeoutError))
        writes = []

        @retry(5)
        async def write_and_read():
            writes.append("stored")
            await nats.js.JetStreamContext(connection).stream_info("s")

        with self.assertRaises(InDoubt):
            asyncio.run(write_and_read())
        self.assertEqual(writes, ["stored"])

    def test_kazoo(self):
        client = kazoo.client.KazooClient()  # not started, so every call fails
        self.assertEqual(from_error(raised(lambda: client.get("/a"))).facts, Facts.READ)
        self.assertEqual(from_error(raised(lambda: client.set("/a", b""))).facts, NONE)
        self.assertNotIn(
            Facts.READ, from_error(raised(lambda: client.delete("/a", recursive=True))).facts
        )

    def test_fluss(self):
        class Admin:
            """Like pyfluss, returns futures that fail without a Python frame."""

            def list_tables(self, database):
                future = asyncio.get_running_loop().create_future()
                future.set_exception(fluss.FlussError("m", -1))
                return future

            drop_database = write_arrow_batch = list_tables

        async def read():
            await Admin().list_tables("d")

        async def write():
            await Admin().drop_database("d")

        async def batch():
            await Admin().write_arrow_batch("d")

        self.assertEqual(from_error(raised(read)).facts, Facts.READ)
        self.assertEqual(from_error(raised(write)).facts, NONE)
        self.assertEqual(from_error(raised(batch)).facts, Facts.SEVERAL_STEPS)


def replying(line):
    """Returns a redis-py client whose server sends this error."""

    def execute(*args, **options):
        raise BaseParser.parse_error(line)

    client = redis.Redis()
    client._execute_command = execute
    return client


class Steps(unittest.TestCase):
    def test_only_a_single_redis_command_clears_the_doubt(self):
        client = replying("OOM command not allowed when used memory > 'maxmemory'.")
        self.assertEqual(from_error(raised(lambda: client.set("k", 1))).effect, "not_applied")
        for command in "EVAL", b"evalsha", "FCALL f":
            code = from_error(
                raised(lambda: client.execute_command(command)), facts=Facts.SINGLE_STEP
            )
            self.assertEqual((code.name, code.doubt), ("OOM", Doubt.EARLIER_STEP))
        for command in "EXEC", "MIGRATE", "RG.PYEXECUTE":
            self.assertEqual(
                from_error(raised(lambda: client.execute_command(command))).facts, NONE
            )

    def test_a_script_that_did_not_start_is_not_in_doubt(self):
        client = replying("LOADING Redis is loading the dataset in memory")
        self.assertEqual(from_error(raised(lambda: client.eval("", 0))).effect, "not_applied")


# Each of these once changed a verdict, or is the wording of an error that proves that nothing was
# written.
HOSTILE = [
    "bad size 1213486160",
    "Error 111 connecting to db:6379. Connection refused.",
    "the connection is closed",
    "no connection to the server",
    'connection to server at "db", port 5432 failed: FATAL:  the database system is starting up',
    "could not translate host name",
    "ERROR: could not serialize access due to concurrent update (SQLSTATE 40001)",
    "[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: self-signed certificate",
    "ThrottlingException",
    "Too many connections",
    "Authentication required",
    "x) of pipeline caused error: LOADING Redis is loading the dataset in memory",
    "LOADING Redis is loading the dataset in memory",
    "connect: connection refused",
    'near "x": syntax error',
    "no such table: x",
]


def aws_error(text):
    response = {"Error": {"Code": f"Bad{text}"}, "ResponseMetadata": {"HTTPStatusCode": 500}}
    return botocore.exceptions.ClientError(response, "PutObject")


def sqlite_error(text):
    with contextlib.closing(sqlite3.connect(":memory:")) as link:
        return raised(lambda: link.execute("SELECT json_extract('1', ?)", [text]))


# Each function returns an error that is in doubt, with a message that quotes the text.
QUOTING = [
    aws_error,
    sqlite_error,
    lambda text: asyncpg.InterfaceError(f"cannot decode the result {text}"),
    lambda text: BaseParser.parse_error(f"ERR user_script:1: {text}"),
    lambda text: f"the order {text} failed",
    lambda text: fluss.FlussError(f"cannot convert {text}", -2),
    lambda text: httpx.ReadTimeout(f"no response from /{text}"),
    lambda text: nats.js.errors.ServerError(code=500, err_code=10077, description=f"open {text}"),
    lambda text: OSError(104, f"reset by {text}"),
    lambda text: psycopg.DataError(f"cannot parse the result {text}"),
    lambda text: psycopg.OperationalError(f"server closed the connection unexpectedly\n{text}"),
    lambda text: redis.ConnectionError(f"Error while reading from {text}"),
    lambda text: redis.ResponseError(f"Command # 2 (SET {text}) of pipeline caused error: oops"),
    lambda text: redis.TimeoutError(f"Timeout reading from {text}"),
    lambda text: requests.ConnectionError(f"Connection aborted with url: /{text}"),
]


class HostileText(unittest.TestCase):
    def test_quoted_text_does_not_change_the_verdict(self):
        for number, quoting in enumerate(QUOTING):
            with self.subTest(number=number):
                harmless = from_error(quoting("x"))
                self.assertEqual(harmless.effect, "maybe_applied")
                for text in HOSTILE:
                    self.assertEqual(from_error(quoting(text)).verdict, harmless.verdict, text)

    def test_an_earlier_certificate_error_does_not_describe_a_later_request(self):
        error = httpx.ReadTimeout("m")
        error.__context__ = ssl.SSLCertVerificationError()
        self.assertEqual(from_error(error).effect, "maybe_applied")


unittest.main(verbosity=0)
