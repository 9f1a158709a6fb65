"""Tests the facts that `derrno.from_error` finds, its arguments, and hostile error messages."""

import asyncio
import concurrent.futures
import contextlib
import copy
import importlib
import pathlib
import pickle
import socket
import sqlite3
import ssl
import tempfile
import threading
import unittest
import xmlrpc.client
from concurrent.futures import Future
from unittest import mock

import derrno
import fauna
import fauna.client
import fluss
import kazoo.client
import kazoo.exceptions
import nats
import nats.js
import psycopg
import tenacity
from derrno import Code, Doubt, Facts, InDoubt, Status, _foreign, from_error, retry
from process import exit_now, refusing

HOST = "127.0.0.1"


def raised(call):
    """Returns the exception that a function or a coroutine function raises."""
    try:
        result = call()
        if asyncio.iscoroutine(result):
            asyncio.run(result)
    except Exception as error:
        return error
    raise AssertionError("no exception")


def throw(error):
    raise error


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
        self.assertRaises(ValueError, Status, "jetstream", 10071, 99)
        self.assertRaises(TypeError, from_error, error, context=Facts.READ)
        self.assertRaises(TypeError, from_error, error, 5)
        self.assertRaises(TypeError, from_error, "zookeeper", -4.0)
        for facts in 128, "READ", Doubt.COMMIT, None:
            self.assertRaises(TypeError, from_error, error, facts=facts)
            self.assertRaises(TypeError, Status("errno", 5).with_facts, facts)

    def test_an_unrecognized_error_does_not_raise(self):
        for context in "FSYNC", 503:
            self.assertTrue(from_error(KeyError(), context=context).unlisted)


class Connects(unittest.TestCase):
    def setUp(self):
        self.port = self.enterContext(refusing())

    def test_the_standard_library_may_have_been_resending(self):
        address = HOST, self.port
        full = self.enterContext(socket.create_server((HOST, 0), backlog=0))
        self.enterContext(socket.create_connection(full.getsockname()))  # fills the backlog

        def by_tls():
            context = ssl.create_default_context()
            with context.wrap_socket(socket.socket(), server_hostname=HOST) as link:
                link.connect(address)

        async def two_addresses():
            with mock.patch("socket.getaddrinfo", return_value=[*found, *other]):
                await asyncio.open_connection("db", self.port)

        found, other = (
            socket.getaddrinfo(host, self.port, type=socket.SOCK_STREAM)
            for host in (HOST, "127.0.0.2")
        )
        for call in (
            by_tls,
            two_addresses,
            lambda: asyncio.open_connection(*address),
            lambda: socket.create_connection(address),
            lambda: socket.create_connection(full.getsockname(), timeout=0.1),
            lambda: socket.getaddrinfo("db", 1, flags=socket.AI_NUMERICHOST),
            lambda: self.enterContext(socket.socket(socket.AF_UNIX)).connect("/nowhere"),
        ):
            with self.subTest(error=(error := raised(call))):
                self.assertEqual(from_error(error).doubt, Doubt.EARLIER_COPY)
                self.assertFalse(from_error(error, facts=Facts.SENT_ONCE).in_doubt)
                write = retry(0, "single_write", facts=Facts.SENT_ONCE)(throw)
                self.assertRaises(OSError, write, error)

    def test_a_refused_resend_is_in_doubt(self):
        def apply_and_die():
            with server.accept()[0] as link, link.makefile("rb") as lines, server:
                applied.append(any(b"</methodCall>" in line for line in lines))

        server, applied = socket.create_server((HOST, 0)), []
        proxy = xmlrpc.client.ServerProxy(f"http://{HOST}:{server.getsockname()[1]}")
        threading.Thread(target=apply_and_die).start()
        error = raised(retry(1, "single_write")(lambda: proxy.charge(5)))
        self.assertEqual(
            (type(error), type(error.__cause__), applied), (InDoubt, ConnectionRefusedError, [True])
        )

    def test_a_client_of_the_matrix_sent_nothing(self):
        address = f"{HOST}:{self.port}"

        async def by_fluss():
            await fluss.FlussConnection.create(fluss.Config({"bootstrap.servers": address}))

        options = {"max_reconnect_attempts": 1, "reconnect_time_wait": 0}
        for call in (
            by_fluss,
            lambda: nats.connect(address, error_cb=mock.AsyncMock(), **options),
            lambda: fauna.client.Client(f"http://{address}", "secret").query(fauna.fql("1")),
            lambda: psycopg.connect(f"postgresql://{address}"),
            lambda: psycopg.AsyncConnection.connect(f"postgresql://{address}"),
        ):
            with self.subTest(error=(error := raised(call))):
                self.assertTrue(from_error(error).may_retry("single_write", new_session=True))


class Spelling(unittest.TestCase):
    def assert_same(self, *calls):
        statuses = {str(from_error(raised(call))) for call in calls}
        self.assertEqual(len(statuses), 1, statuses)
        self.assertTrue(Status.parse(statuses.pop()).in_doubt)

    def test_a_busy_commit(self):
        path = self.enterContext(tempfile.NamedTemporaryFile()).name
        db, reader = (sqlite3.connect(path, timeout=0) for _ in range(2))
        reader.executescript("CREATE TABLE t (x); BEGIN; SELECT * FROM t")
        db.execute("INSERT INTO t VALUES (1)")
        self.assert_same(db.commit, lambda: db.commit(), lambda: db.execute("COMMIT"))

    def test_a_refused_connect(self):
        address = HOST, self.enterContext(refusing())
        one, other = (self.enterContext(socket.socket()) for _ in range(2))
        self.assert_same(lambda: one.connect(address), lambda: other.connect(address or None))

    def test_a_read(self):
        client = kazoo.client.KazooClient()  # not started, so every call fails
        self.assert_same(lambda: client.get("/a"), lambda: client.get_async("/a").get())

    def test_neither_bytecode_nor_variables_are_read(self):
        for path in pathlib.Path(derrno.__file__).parent.glob("*.py"):
            self.assertNotRegex(path.read_text(), r"f_locals|_lasti|co_code|import dis\b")


class Own(Exception):
    derrno_status = Status("http", 429)


def wrap(error, kind=RuntimeError):
    outer = kind("the order was not stored")
    outer.__cause__ = error
    return outer


class Wrapping(unittest.TestCase):
    def test_a_cause_keeps_its_status(self):
        unsent = raised(lambda: psycopg.connect(host="/nowhere"))
        for error in Own(), kazoo.exceptions.NoNodeError(), unsent:
            self.assertFalse(from_error(error).in_doubt)
            self.assertEqual(str(from_error(wrap(wrap(error)))), str(from_error(error)))
        send = mock.Mock(side_effect=[wrap(Own()), "done"])
        loop = retry(9, "single_write", classify_with=lambda error: None)
        self.assertEqual(loop(lambda: send())(), "done")

    def test_only_facts_clear_the_doubt_of_a_replaced_exception(self):
        def replace(first, kind, style):
            calls.append(None)
            try:
                raise first()
            except Exception as error:
                if style == "context":
                    raise kind()
                raise kind() from (error if style == "cause" else None)

        lost, rejected = kazoo.exceptions.ConnectionLoss, kazoo.exceptions.NoNodeError
        doubt = raised(lambda: retry(0, "single_write")(throw)(lost()))
        for kind, options in [
            (Own, {}),
            (kazoo.exceptions.BadVersionError, {}),
            (KeyError, {"not_applied": KeyError}),
            (KeyError, {"classify_with": lambda error: Own.derrno_status}),
        ]:
            for style in "cause", "context", "none":
                with self.subTest(kind=kind, style=style, **options):
                    calls, options = [], options | {"sleep": lambda seconds: None}
                    write = retry(9, "single_write", **options)(replace)
                    read = retry(9, "read", **options)(replace)
                    self.assertRaises(InDoubt, write, lost, kind, style)
                    self.assertRaises(InDoubt, read, lambda: doubt, kind, style)
                    self.assertEqual(len(calls), 2)
                    self.assertTrue(from_error(raised(lambda: replace(lost, kind, style))).in_doubt)
                    self.assertRaises(kind, write, rejected, kind, style)
                    self.assertRaises(kind, read, lost, kind, style)
        status = Own.derrno_status.with_facts(Facts.NOT_SENT)
        unsent = retry(0, "single_write", classify_with=lambda error: status)
        self.assertRaises(KeyError, unsent(replace), lost, KeyError, "cause")
        try:
            raise doubt
        except InDoubt:  # this happened before the request
            self.assertRaises(Own, retry(0, "single_write")(throw), Own())

    def test_a_failed_read_does_not_hide_the_conflict_of_a_key_creation(self):
        js = mock.AsyncMock()
        js.publish.side_effect = nats.js.errors.BadRequestError(code=400, err_code=10071)
        js.get_msg.side_effect = nats.errors.NoRespondersError
        bucket = nats.js.kv.KeyValue("b", "KV_b", "$KV.b.", js, False)
        error = raised(lambda: bucket.create("key", b"value"))
        self.assertTrue(from_error(error).in_doubt)
        self.assertFalse(from_error(error, facts=Facts.UNREPLICATED).in_doubt)

    def test_a_future_is_not_a_success(self):
        async def start():
            return asyncio.get_running_loop().create_future()

        for future in concurrent.futures.Future, kazoo.client.KazooClient().handler.async_result:
            self.assertRaisesRegex(InDoubt, "wait for", retry(9, "single_write")(future))
        self.assertRaisesRegex(InDoubt, "wait for", asyncio.run, retry(9, "single_write")(start)())

    def test_an_own_status_must_be_a_failure(self):
        error = Own()
        for error.derrno_status in Status("http", 200), Code("http", 429), 429:
            self.assertIn("derrno_status", from_error(error).note)

    def test_the_other_tasks_of_a_group_may_have_written(self):
        status = from_error(ExceptionGroup("one", [Own()]))
        self.assertEqual((status, status.doubt), (Own.derrno_status, Doubt.EARLIER_STEP))
        self.assertTrue(from_error(ExceptionGroup("two", [Own(), KeyError()])).unlisted)

    def test_tenacity_reveals_its_resends(self):
        for attempts in 1, 2:
            loop = tenacity.Retrying(stop=tenacity.stop_after_attempt(attempts))
            self.assertEqual(from_error(raised(lambda: loop(throw, Own()))).in_doubt, attempts > 1)

    def test_no_wrapper_hides_the_doubt_of_a_loop(self):
        doubt = raised(lambda: retry(0, "several_steps")(throw)(Own()))
        for error in wrap(doubt), wrap(doubt, Own), ExceptionGroup("one", [doubt]):
            self.assertTrue(from_error(error).unlisted)
            write = retry(9, "single_write", not_applied=Exception)(throw)
            self.assertRaises(InDoubt, write, error)


def unwrap(*members):
    """Raises the first member of a group, which makes the group its context."""
    try:
        raise ExceptionGroup("tasks", members)
    except ExceptionGroup as group:
        raise group.exceptions[0]


def each_causes_the_other(error):
    error.__cause__ = wrap(error)
    return error


class Cycles(unittest.TestCase):
    def test_an_unwrapped_member_keeps_its_code_and_the_doubt_of_its_group(self):
        def send(kind):
            return next(replies) or unwrap(kind())

        for kind in TimeoutError, Own:
            status = from_error(raised(lambda: unwrap(kind())))
            self.assertEqual((status.kind, status.in_doubt), (from_error(kind()).kind, True))
            for options in {}, {"classify_with": lambda error: Own.derrno_status}:
                replies, options = iter([None, "done", None]), options | {"sleep": lambda _: None}
                self.assertEqual(retry(9, "read", **options)(send)(kind), "done")
                self.assertRaises(InDoubt, retry(9, "single_write", **options)(send), kind)

    def test_an_unknown_error_stays_unknown(self):
        member = KeyError()
        member.__cause__ = ExceptionGroup("tasks", [member, Own()])
        for error in each_causes_the_other(KeyError()), member:
            self.assertTrue(from_error(error).unlisted)
            self.assertRaises(InDoubt, retry(9, "single_write")(throw), error)
            status = from_error(wrap(error, Own))
            self.assertEqual((status, status.in_doubt), (Own.derrno_status, True))

    def test_an_unwrapped_cause_keeps_the_doubt_of_its_overwritten_context(self):
        def send():
            error = Own()
            error.__context__ = TimeoutError()
            try:
                raise wrap(error)
            except RuntimeError as wrapper:
                raise wrapper.__cause__

        doubt = raised(retry(0, "single_write")(send))
        self.assertEqual((type(doubt), doubt.status), (InDoubt, Own.derrno_status))

    def test_a_walk_does_not_try_every_path(self):
        members = [TimeoutError() for _ in range(30)]
        for member in members:
            member.__cause__ = ExceptionGroup("tasks", members)
        self.assertEqual(from_error(members[0]).kind, "timeout")

    def test_a_shared_member_is_not_a_cycle(self):
        self.assertEqual(from_error(ExceptionGroup("tasks", [Own()] * 2)), Own.derrno_status)

    def test_the_conflicts_of_a_key_creation(self):
        js = mock.AsyncMock()
        js.publish.side_effect = nats.js.errors.BadRequestError(code=400, err_code=10071)
        js.get_msg.return_value = nats.js.api.RawStreamMsg(subject="$KV.b.key", seq=1)
        bucket = nats.js.kv.KeyValue("b", "KV_b", "$KV.b.", js, False)
        first, second = (raised(lambda: bucket.create("key", b"value")) for _ in range(2))
        first.__context__, second.__context__ = second, first
        self.assertEqual((from_error(first).kind, from_error(first).in_doubt), ("conflict", True))


class Timers(unittest.TestCase):
    def test_a_timeout_loses_nothing(self):
        async def block():
            async with asyncio.timeout(0):
                await asyncio.Event().wait()

        async def wait_for():
            await asyncio.wait_for(asyncio.Event().wait(), 0)

        for call in block, wait_for, lambda: Future().result(0):
            status = from_error(raised(call))
            self.assertEqual((status.kind, status.lost), ("timeout", "nothing"))
            self.assertTrue(status.in_doubt and status.may_retry("read"))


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
    "connect: connection refused",
    'near "x": syntax error',
    "no such table: x",
]


def sqlite_error(text):
    with contextlib.closing(sqlite3.connect(":memory:")) as link:
        return raised(lambda: link.execute("SELECT json_extract('1', ?)", [text]))


# Each function returns an error that is in doubt, with a message that quotes the text.
QUOTING = [
    sqlite_error,
    lambda text: f"the order {text} failed",
    lambda text: fluss.FlussError(f"cannot convert {text}", -2),
    lambda text: nats.js.errors.ServerError(code=500, err_code=10077, description=f"open {text}"),
    lambda text: OSError(104, f"reset by {text}"),
    lambda text: psycopg.DataError(f"cannot parse the result {text}"),
    lambda text: psycopg.OperationalError(f"server closed the connection unexpectedly\n{text}"),
]


class ForeignNames(unittest.TestCase):
    def test_each_exists_in_the_installed_library(self):
        for module in _foreign.NATS_STORES:
            importlib.import_module(module)
        for module, name in *_foreign.NAMES, *_foreign.FAILED_LOOKUPS:
            with self.subTest(module=module, name=name):
                owner, _, last = name.rpartition(".")
                found = importlib.import_module(module)
                found = getattr(found, owner) if owner else found
                # An attribute of an instance is set by its constructor.
                self.assertTrue(last in vars(found) or last in found.__init__.__code__.co_names)

    def test_the_copy_of_another_librarys_pool_is_in_doubt(self):
        for name in "RemoteTraceback", "_RemoteTraceback":
            error = kazoo.exceptions.NodeExistsError()
            error.__cause__ = type(name, (Exception,), {})()
            self.assertTrue(from_error(error).in_doubt)


class HostileText(unittest.TestCase):
    def test_quoted_text_does_not_change_the_verdict(self):
        for number, quoting in enumerate(QUOTING):
            with self.subTest(number=number):
                harmless = from_error(quoting("x"))
                self.assertEqual(harmless.effect, "maybe_applied")
                for text in HOSTILE:
                    self.assertEqual(from_error(quoting(text)).verdict, harmless.verdict, text)

    def test_an_earlier_error_does_not_describe_a_later_request(self):
        error = RuntimeError("m")
        error.__context__ = Own()
        self.assertEqual(from_error(error).effect, "maybe_applied")


exit_now(0 if unittest.main(verbosity=0, exit=False).result.wasSuccessful() else 1)
