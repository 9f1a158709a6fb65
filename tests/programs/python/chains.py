"""Tests the rule for chains of exceptions: which ones keep their doubt, and which cost no retry."""

import asyncio
import contextlib
import itertools
import os
import queue
import socket
import sys
import unittest
from unittest import mock

import derrno
import kazoo.client
import nats
import psycopg
from derrno import Facts, InDoubt, from_error, retry
from kazoo.exceptions import ConnectionLoss, NoNodeError

MAX_HANDLERS = 2
KAZOO = kazoo.client.KazooClient().handler


class Own(Exception):
    """Only `not_applied` identifies this one."""


class Refused(Exception):
    """Only `classify_with` identifies this one."""


class Busy(Exception):
    derrno_status = from_error("http", 429)


class Lost(LookupError):
    """A driver's lost response, which only `classify_with` identifies."""


class Unsent(Exception):
    __module__ = "pool"
    derrno_status = from_error("sqlstate", "08001", facts=Facts.NOT_SENT)


def throw(error):
    raise error


def raised(call, *arguments):
    try:
        call(*arguments)
    except Exception as error:
        return error
    raise AssertionError("no exception")


def fail_in_kazoo(error):
    response = KAZOO.async_result()
    response.set_exception(error)
    response.get()


def reconnect():
    psycopg.connect(host="/nowhere")


def fail_in_c():
    with socket.socket(socket.AF_UNIX) as link:
        link.connect("/nowhere")


class Exit(contextlib.AbstractContextManager):
    def __init__(self, kind):
        self.kind = kind

    def __exit__(self, kind, error, traceback):
        raise self.kind() from error


@contextlib.contextmanager
def reconnecting():
    try:
        yield
    finally:
        reconnect()


def classify(error):
    return {Refused: Unsent.derrno_status, Lost: from_error("sqlstate", "08006")}.get(type(error))


def handler(source):
    """Returns a function that runs `body` inside these statements."""
    names = {}
    exec("def handle(body):\n " + source.replace("\n", "\n "), globals(), names)
    return names["handle"]


CLEANUPS = "reconnect()", "fail_in_kazoo(NoNodeError())", "fail_in_c()", "throw(Refused())"
REPLACEMENTS = [
    *(f"{kind}(){link}" for kind in ("Own", "Busy") for link in ("", " from e", " from None")),
    "Busy() from Busy()",
    "KeyError() from e",
    "Unsent()",
    "e.__cause__ or e",
    "ExceptionGroup('tasks', [e])",
]
AFTER_FAILED_CLEANUP = "c from e", "c from None", "e", "e from c", "Own() from c"
CATCH = "try: body()\nexcept Exception as e:\n "
SOURCES = [
    *(f"try: body()\nfinally: {cleanup}" for cleanup in CLEANUPS),
    *(f"{CATCH}raise {each}" for each in REPLACEMENTS),
    *(
        f"{CATCH}try: reconnect()\n except Exception as c: raise {each}"
        for each in AFTER_FAILED_CLEANUP
    ),
    "with Exit(NoNodeError): body()",
    "with reconnecting(): body()",
    "with contextlib.ExitStack() as stack: stack.callback(reconnect); body()",
]
HANDLERS = {source: handler(source) for source in SOURCES}
LOOPS = {
    "the loop": retry(0, "single_write", facts=Facts.SENT_ONCE),
    "not_applied": retry(0, "single_write", facts=Facts.SENT_ONCE, not_applied=Own),
    "classify_with": retry(0, "single_write", facts=Facts.SENT_ONCE, classify_with=classify),
}


def write(first, sources):
    if sources:
        HANDLERS[sources[-1]](lambda: write(first, sources[:-1]))
    else:
        fail_in_kazoo(first)


def is_in_chain(wanted, error):
    pending, seen = [error], {id(None)}
    while pending:
        if id(error := pending.pop()) not in seen:
            seen.add(id(error))
            pending += error.__cause__, error.__context__, *getattr(error, "exceptions", ())
    return id(wanted) in seen


def entry_points_without_doubt(error):
    certain = [
        name for name, loop in LOOPS.items() if type(raised(loop(throw), error)) is not InDoubt
    ]
    return certain + ["from_error"] * (not from_error(error, facts=Facts.SENT_ONCE).in_doubt)


def while_handling(error, call):
    try:
        throw(error)
    except Exception:
        return call()


def busy_once():
    return mock.Mock(side_effect=[Busy(), "done"])


def single_write(**options):
    return retry(9, "single_write", sleep=lambda seconds: None, **options)


class Doubt(unittest.TestCase):
    def test_an_error_in_doubt_anywhere_in_the_chain_leaves_the_call_in_doubt(self):
        checked, wrong = 0, []
        for depth in range(1, MAX_HANDLERS + 1):
            for sources in itertools.product(SOURCES, repeat=depth):
                lost = ConnectionLoss()
                if is_in_chain(lost, error := raised(write, lost, sources)):
                    checked += 1
                    if names := entry_points_without_doubt(error):
                        wrong.append((names, *sources))
        self.assertEqual(wrong[:1], [], f"{len(wrong)} of {checked} chains lost their doubt")
        self.assertGreater(checked, len(SOURCES) ** MAX_HANDLERS / 2)

    def test_so_does_one_that_only_the_classifier_recognizes(self):
        loop = retry(0, "single_write", classify_with=classify, not_applied=Own)
        for source in SOURCES[: len(CLEANUPS) + len(REPLACEMENTS)]:
            self.assertIsInstance(raised(loop(write), Lost(), [source]), InDoubt, source)

    def test_a_read_between_a_write_and_its_cleanup_clears_nothing(self):
        def read_back():
            while_handling(Refused(), reconnect)

        read = from_error("sqlstate", "08006", facts=Facts.READ)
        loop = single_write(classify_with=lambda error: read if type(error) is Refused else None)
        self.assertRaises(InDoubt, loop(while_handling), ConnectionLoss(), read_back)

    def test_a_connect_that_times_out_does_not_translate_a_cancelled_write(self):
        def cancelled():
            try:
                raise asyncio.CancelledError
            finally:
                socket.create_connection(full.getsockname(), timeout=0.1)

        full = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=0))
        self.enterContext(socket.create_connection(full.getsockname()))  # fills the backlog
        self.assertEqual(entry_points_without_doubt(raised(cancelled)), [])

    def test_closing_a_connection_says_nothing_about_the_write_before_it(self):
        connection = nats.NATS()
        for connection._status in connection.RECONNECTING, connection.CLOSED:
            error = raised(asyncio.run, connection.drain())
            self.assertIsInstance(error, nats.errors.Error)
            self.assertEqual(entry_points_without_doubt(error), [])

    def test_a_label_does_not_excuse_a_response_that_lacks_a_field(self):
        error = raised(while_handling, KeyError("id"), lambda: throw(Busy()))
        self.assertEqual(entry_points_without_doubt(error), [])
        self.assertIn("KeyError", from_error(error).note)

    def test_the_replaced_exception_is_named(self):
        for kind in Busy, Own:
            send = single_write(not_applied=Own)(while_handling)
            self.assertRaisesRegex(InDoubt, "queue.Empty", send, queue.Empty(), lambda: throw(kind))
        status = from_error(raised(while_handling, queue.Empty(), reconnect))
        self.assertEqual((status, status.in_doubt), (from_error(raised(reconnect)), True))
        self.assertIn("queue.Empty", status.note)


class Retries(unittest.TestCase):
    def test_cleanup_after_a_rejection_adds_no_doubt(self):
        for source in SOURCES[: len(CLEANUPS)]:
            error = raised(LOOPS["classify_with"](write), NoNodeError(), [source])
            self.assertNotIsInstance(error, InDoubt, source)

    def test_a_write_after_a_failed_lookup(self):
        chained, suppressed = AttributeError(), raised(lambda: os.environ["?"])
        chained.__cause__ = KeyError()
        for error in NoNodeError(), KeyError(), chained, suppressed:
            send = mock.Mock(side_effect=[nats.errors.NoRespondersError(), "done"])
            self.assertEqual(single_write()(while_handling)(error, send), "done")
            self.assertFalse(from_error(raised(while_handling, error, reconnect)).in_doubt)

    def test_the_ways_out_of_needless_doubt(self):
        listed = single_write(not_applied=queue.Empty)(while_handling)
        self.assertEqual(listed(queue.Empty(), busy_once()), "done")
        self.assertEqual(while_handling(queue.Empty(), single_write()(busy_once())), "done")
        status = while_handling(queue.Empty(), lambda: from_error(raised(busy_once())))
        self.assertFalse(status.in_doubt)

    def test_a_classifier_that_expects_only_its_own_exceptions(self):
        loop = retry(9, "read", classify_with=lambda error: error.derrno_status)
        self.assertEqual(loop(while_handling)(ValueError(), busy_once()), "done")

    def test_a_timeout_only_translates_its_cancellation(self):
        async def connect():
            async with asyncio.timeout(0):
                await asyncio.Event().wait()

        error = Unsent()
        error.__cause__ = raised(asyncio.run, connect())
        self.assertFalse(from_error(error).in_doubt)

    def test_a_ready_made_call_ignores_what_another_thread_was_handling(self):
        """A client can raise one exception in several threads, and each sets its context."""
        doubt = raised(LOOPS["the loop"](throw), ConnectionLoss())
        for handled in queue.Empty(), doubt:
            shared = raised(while_handling, handled, lambda: throw(nats.errors.NoRespondersError))
            connection = nats.NATS()
            connection._status = connection.CONNECTED
            connection.request = mock.AsyncMock(side_effect=[shared, "done"])
            self.assertEqual(asyncio.run(derrno.Nats(connection).request("a", b"", 1)), "done")


async def in_thread(call):
    """Like Django's `sync_to_async`, which handles the caller's exception again in the thread."""
    await asyncio.sleep(0)  # yields, as an earlier step of the attempt would
    handled, future = sys.exc_info()[1], asyncio.Future()

    def work():
        try:
            future.set_result(while_handling(handled, call))
        except Exception as error:
            future.set_exception(error)

    # A real thread could finish before the `await`, and the future would then not throw.
    asyncio.get_running_loop().call_soon(work)
    return await future


class AsyncCaller(unittest.TestCase):
    """The loop runs in a coroutine whose caller is handling an unrelated exception."""

    async def decorated(self, send):
        return await single_write()(in_thread)(send)

    async def iterated(self, send):
        async for attempt in single_write():
            with attempt:
                return await in_thread(send)

    async def view(self, form, send):
        try:
            raise ValueError
        except ValueError:
            return await form(send)

    def test_its_exception_costs_no_retry(self):
        for form, failures in itertools.product((self.decorated, self.iterated), (1, 3)):
            with self.subTest(form=form.__name__, failures=failures):
                send = mock.Mock(side_effect=[Busy] * failures + ["done"])
                self.assertEqual(asyncio.run(self.view(form, send)), "done")

    def test_an_exception_of_the_attempt_keeps_its_doubt(self):
        def send():
            while_handling(ConnectionLoss(), busy)

        for form in self.decorated, self.iterated:
            busy = busy_once()
            self.assertRaises(InDoubt, asyncio.run, self.view(form, send))


unittest.main(verbosity=0)
