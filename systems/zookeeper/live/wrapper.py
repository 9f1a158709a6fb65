"""Tests what the explorer does not of `derrno.ZooKeeper`. Argument: the port of a server."""

import asyncio
import contextlib
import itertools
import logging
import pickle
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import derrno
from derrno import InDoubt
from kazoo import exceptions
from kazoo.client import KazooClient
from kazoo.retry import KazooRetry
from kazoo.security import OPEN_ACL_UNSAFE, READ_ACL_UNSAFE, make_acl
from process import TIMEOUT, until
from relay import REQUESTS, Relay

PORT = int(sys.argv.pop())
MAX_BUFFER = 0xFFFFF
NAMES = itertools.count()
logging.disable()


def connect(port, chroot=""):
    retry = KazooRetry(max_tries=-1, max_delay=0.2)
    client = KazooClient(f"127.0.0.1:{port}{chroot}", TIMEOUT, connection_retry=retry)
    client.start(TIMEOUT)
    return client


relay = Relay(PORT, "zookeeper")
client, observer = connect(relay.port), connect(PORT)


def wrapper(client=client, receipts="/receipts", **options):
    options = {"timeout": TIMEOUT, "attempt_timeout": TIMEOUT} | options
    return derrno.ZooKeeper(client, receipts, **options)


class Wrapper(unittest.TestCase):
    def setUp(self):
        self.zk, self.path = wrapper(), f"/test{next(NAMES)}"
        self.zk.sync("/")  # waits for the connection

    @contextlib.contextmanager
    def losing_response(self, marker):
        relay.lose_once("response", marker)
        yield
        self.assertEqual(relay.remaining, 0)

    def test_the_size_limit_is_the_servers(self):
        lock = client.Lock(f"{self.path}-lock")
        lock.acquire()
        observer.create(self.path)
        for write in (
            lambda zk, data: zk.create(f"{self.path}/é{next(NAMES):04}", data),
            lambda zk, data: zk.set(self.path, data),
            lambda zk, data: zk.with_lock(lock).set(self.path, data),
        ):
            with self.assertRaisesRegex(ValueError, r"has \d+ bytes") as caught:
                write(self.zk, bytes(MAX_BUFFER))
            largest = 2 * MAX_BUFFER - int(str(caught.exception).split()[3])
            self.assertRaises(ValueError, write, self.zk, bytes(largest + 1))
            write(self.zk, bytes(largest))
            unlimited = wrapper(timeout=0, max_request_size=2 * MAX_BUFFER)
            # The server closes the connection. The call may still get to cancel its attempt.
            with self.assertRaises((InDoubt, exceptions.ConnectionLoss)):
                write(unlimited, bytes(largest + 1))
            self.zk.sync("/")

    def test_a_chroot_contains_the_nodes_and_the_receipts(self):
        observer.create(f"{self.path}/app", makepath=True)
        rooted = connect(relay.port, self.path)
        self.addCleanup(rooted.stop)
        zk = wrapper(rooted, "/app/receipts")
        self.assertEqual(zk.create("a", None), "/a")
        with self.losing_response(b"lost"):
            self.assertEqual(zk.create("/a//b", b"lost"), "/a/b")
        self.assertEqual(zk.create("/a/", sequence=True), "/a/0000000001")
        with (lock := rooted.Lock("/lock")):
            self.assertEqual(zk.with_lock(lock).set("/", b"root").version, 1)
        self.assertEqual(observer.get(f"{self.path}/a")[0], None)
        until("no receipt is left", lambda: not observer.get_children(f"{self.path}/app/receipts"))

    def test_acls_versions_and_watches_reach_the_server(self):
        acl, events = [make_acl("world", "anyone", read=True, create=True, delete=True)], []
        self.zk.create(f"{self.path}/given", acl=acl, makepath=True)
        with self.zk.transaction() as transaction:
            transaction.create(f"{self.path}/joint", acl=acl)
        with mock.patch.object(client, "default_acl", acl):
            node = self.zk.create(f"{self.path}/default")
        for name in "", "/given", "/joint", "/default":
            self.assertEqual(observer.get_acls(self.path + name)[0], acl)
        self.assertRaises(exceptions.BadVersionError, self.zk.set, "/", b"", 99)
        self.assertRaises(exceptions.BadVersionError, self.zk.delete, node, 1)
        with self.assertRaises(exceptions.BadVersionError), self.zk.transaction() as transaction:
            transaction.delete(node, 1)
        self.zk.get(node, events.append)
        self.zk.delete(node, 0)
        until("the watch fires", lambda: events)

    def test_a_forbidden_directory_fails_the_call_and_is_named(self):
        observer.create(self.path, acl=READ_ACL_UNSAFE)
        for directory in self.path, f"{self.path}/receipts":
            with self.assertRaisesRegex(exceptions.NoAuthError, directory):
                wrapper(receipts=directory).create(f"{self.path}-node")
        self.assertIsNone(observer.exists(f"{self.path}-node"))

    def test_a_doubt_is_settled_by_another_process(self):
        def lose_the_server():  # as soon as the write has been stored
            until("the write is stored", lambda: observer.exists(root + self.path))
            relay.close()
            relay.cut()

        root = f"{self.path}-root"
        for directory in "/receipts", f"{root}/receipts":
            observer.ensure_path(directory)
        with Relay(PORT, "zookeeper") as relay, ThreadPoolExecutor(1) as pool:
            zk = wrapper(isolated := connect(relay.port, root), timeout=0)
            self.addCleanup(isolated.stop)
            with relay.delaying(), self.assertRaises(InDoubt) as caught:
                pool.submit(lose_the_server)
                zk.create(self.path)
        receipt = pickle.loads(pickle.dumps(caught.exception)).receipt
        self.assertRaises(InDoubt, self.zk.settle, receipt)  # its `/receipts` is another directory
        self.addCleanup((rooted := connect(PORT, root)).stop)
        for zk in wrapper(rooted), wrapper(receipts=f"{root}/receipts"):
            self.assertIs(zk.settle(receipt), True)
            for invalid in None, self.path, f"/elsewhere{receipt}", f"{receipt}0":
                self.assertRaises(InDoubt, zk.settle, invalid)

    def test_only_the_directory_is_created_and_without_the_acl_of_the_write(self):
        zk = wrapper(receipts=(directory := f"{self.path}/receipts"))
        with self.assertRaisesRegex(ValueError, rf"^[\w ]+{directory}"):
            zk.create(f"{self.path}/node", makepath=True)
        self.assertIsNone(observer.exists(self.path))
        observer.create(self.path)
        zk.create(f"{self.path}/node", acl=READ_ACL_UNSAFE)
        self.assertEqual(observer.get_acls(directory)[0], OPEN_ACL_UNSAFE)

    def test_a_call_that_begins_while_disconnected_spares_a_successor(self):
        def has_begun(_attempt):
            waiting.add(threading.current_thread())

        def check_and_create():
            with zk.transaction() as transaction:
                transaction.check(self.path, 0)
                transaction.create(f"{self.path}-checked")

        zk, waiting = wrapper(on_retry=has_begun), set()
        writes = (
            lambda: zk.create(f"{self.path}-created"),
            lambda: zk.set(self.path, b"former", 0),
            lambda: zk.delete(self.path, 0),
            lambda: zk.delete(self.path, recursive=True),
            check_and_create,
        )
        self.zk.create(self.path, ephemeral=True)
        twin = KazooClient(f"127.0.0.1:{PORT}", TIMEOUT, client_id=client.client_id)
        with ThreadPoolExecutor(len(writes)) as pool, relay.rejecting():
            until("kazoo notices", lambda: not client.connected)
            creation, *others = map(pool.submit, writes)
            until("every call has begun", lambda: len(waiting) == len(writes))
            twin.start(TIMEOUT)
            twin.stop()  # ends the session
            observer.create(self.path, b"successor", ephemeral=True)
        creation.result()
        for error in (each.exception() for each in others):
            self.assertIs(type(error), exceptions.SessionExpiredError)
            self.assertEqual(derrno.stop_reason(error), "session_lost")
            self.assertFalse(derrno.from_error(error).in_doubt)
        self.assertEqual(observer.get(self.path)[0], b"successor")
        zk.delete(self.path)  # a new call belongs to the new session

    def test_a_call_that_begins_between_two_sessions_is_not_sent_in_the_second(self):
        def connect_if_allowed(*args, **options):
            if not own._session_id:
                is_between.set()
                may_connect.wait(TIMEOUT)
            return create_connection(*args, **options)

        is_between, may_connect = threading.Event(), threading.Event()
        own = KazooClient(f"127.0.0.1:{relay.port}", TIMEOUT)
        create_connection = own.handler.create_connection
        own.handler.create_connection = connect_if_allowed
        self.addCleanup(own.stop)
        self.addCleanup(may_connect.set)
        zk = wrapper(own, on_retry=lambda _: may_connect.set())
        observer.create(self.path)
        own.start_async()
        until("kazoo opens its first session", is_between.is_set)
        zk.set(self.path, b"")  # belongs to that session
        is_between.clear()
        may_connect.clear()
        twin = KazooClient(f"127.0.0.1:{PORT}", TIMEOUT, client_id=own.client_id)
        with relay.rejecting():
            twin.start(TIMEOUT)
            twin.stop()  # ends the session
        until("kazoo opens its second session", is_between.is_set)
        self.assertRaises(exceptions.SessionExpiredError, zk.delete, self.path)
        self.assertTrue(observer.exists(self.path))
        may_connect.set()
        own.stop()
        self.assertRaises(exceptions.ConnectionClosedError, zk.delete, self.path)

    def test_a_saved_session_that_has_expired_fails_as_in_kazoo(self):
        earlier = connect(PORT)
        saved = earlier.client_id
        earlier.stop()
        retry = KazooRetry(max_tries=-1, delay=TIMEOUT)
        own = KazooClient(f"127.0.0.1:{PORT}", TIMEOUT, client_id=saved, connection_retry=retry)
        self.addCleanup(own.stop)
        own.start_async()
        until("kazoo discards the session", lambda: not own._session_id)
        for zk in own, wrapper(own, timeout=0):
            self.assertRaises(exceptions.SessionExpiredError, zk.delete, self.path)

    def test_a_directory_that_is_deleted_again_does_not_look_like_a_missing_node(self):
        def create_and_lose(path):
            observer.create(path)
            return observer.delete_async(path)

        zk = wrapper(receipts=self.path)
        with mock.patch.object(client, "create_async", create_and_lose):
            with self.assertRaisesRegex(ValueError, self.path) as caught:
                zk.set("/", b"")
        self.assertFalse(derrno.from_error(caught.exception).in_doubt)

    def test_an_old_kazoo_is_refused(self):
        with mock.patch("kazoo.version.__version__", "2.6.1"):
            self.assertRaises(ValueError, wrapper)

    def test_a_canceled_write_is_not_in_doubt(self):
        def give_up(attempt):
            raise attempt.error

        relay.lose_once("request", b"dropped")
        with self.assertRaises(exceptions.ConnectionLoss) as caught:
            wrapper(on_retry=give_up).create(self.path, b"dropped")
        self.assertFalse(derrno.from_error(caught.exception).in_doubt)

    def test_a_lock_guards_every_write_until_it_is_released(self):
        observer.create(f"{self.path}/leaf", makepath=True)
        with (lock := client.Lock(f"{self.path}-lock")):
            locked = self.zk.with_lock(lock)
            counter = locked.Counter(f"{self.path}/counter")
            counter += 1
        self.assertRaises(ValueError, self.zk.with_lock, lock)
        with lock:  # a new acquisition does not revive the wrapper
            for write in (
                lambda: counter + 1,
                lambda: locked.create(f"{self.path}/a/b", makepath=True),
                lambda: locked.ensure_path(f"{self.path}/a"),
                lambda: locked.delete(self.path, recursive=True),
            ):
                with self.assertRaises(derrno.LockLost) as caught:
                    with contextlib.suppress(exceptions.NoNodeError):
                        write()
                status = derrno.from_error(caught.exception)
                self.assertEqual((status.kind, status.in_doubt), ("fenced", False))
        self.assertEqual(sorted(observer.get_children(self.path)), ["counter", "leaf"])
        self.assertEqual(counter.value, 1)

    def test_makepath_outlasts_a_lost_response_to_a_parent(self):
        with self.losing_response(b"/a/b\0\0\0\0\0\0\0\1"):  # no data, and an ACL
            created = self.zk.create(f"{self.path}/a/b/", b"job", sequence=True, makepath=True)
        self.assertEqual(observer.get(created)[0], b"job")
        self.assertIs(self.zk.ensure_path(f"{self.path}/a"), True)

    def test_a_recursive_delete_that_stops_midway_is_in_doubt(self):
        observer.create(f"{self.path}/kept/child/leaf", makepath=True)
        observer.set_acls(f"{self.path}/kept", READ_ACL_UNSAFE)
        self.assertEqual(self.zk.get_acls(f"{self.path}/kept")[0], READ_ACL_UNSAFE)
        with self.assertRaises(InDoubt) as caught:
            self.zk.delete(self.path, recursive=True)
        print("logged:", caught.exception)
        self.assertRaises(exceptions.NoAuthError, self.zk.delete, self.path, recursive=True)
        observer.create(f"{self.path}/gone/leaf", makepath=True)
        with self.losing_response(b"/leaf\xff\xff\xff\xff"):  # any version
            self.zk.delete(f"{self.path}/gone", recursive=True)
        self.assertEqual(observer.get_children(self.path), ["kept"])
        self.assertRaises(ValueError, self.zk.delete, "/", recursive=True)  # has the receipts

    def test_a_transaction_raises_its_error(self):
        with self.assertRaises(exceptions.BadVersionError), self.zk.transaction() as transaction:
            transaction.create(self.path)
            transaction.check("/", 7)
            transaction.delete(self.path)
        self.assertIsNone(self.zk.exists(self.path))

    def test_the_decorator_raises_the_error_of_kazoos_own_transaction(self):
        def commit(versions):
            transaction = observer.transaction()
            transaction.create(self.path)
            transaction.check("/", versions.pop(0))
            transaction.check("/", -1)
            return transaction.commit()

        async def commit_async(versions):
            return commit(versions)

        once = derrno.retry(TIMEOUT, "single_write")
        self.assertRaises(exceptions.BadVersionError, once(commit), [7])
        self.assertRaises(exceptions.BadVersionError, asyncio.run, once(commit_async)([7]))
        rereading = derrno.retry(TIMEOUT, "single_write", rereads=True)
        self.assertEqual(rereading(commit)([7, 7, -1]), [self.path, True, True])
        for results in [], [KeyError()], [exceptions.NoNodeError(), b"gathered"]:
            self.assertIs(once(lambda results: results)(results), results)

    def test_a_late_mistake_of_kazoo_is_not_in_doubt(self):
        self.assertRaises(ValueError, self.zk.create, "/a/../b")
        self.assertRaises(TypeError, self.zk.set, "/a", "text")
        self.assertRaises(TypeError, self.zk.create, "/a", acl="all")
        self.assertRaises(ValueError, self.zk.delete, "/a", 2**31)

    def test_an_attempt_is_bounded(self):
        zk = wrapper(timeout=0.2, attempt_timeout=0.1)
        with relay.delaying():
            self.assertRaises(InDoubt, zk.create, self.path)
        relay.inject("close", REQUESTS, b"never sent")
        with relay.rejecting():
            until("kazoo notices", lambda: not client.connected)
            self.assertRaises(exceptions.ConnectionLoss, zk.set, self.path, b"never sent")
        self.zk.sync("/")
        self.assertEqual(relay.remaining, 1)

    def test_a_stopped_client_fails_at_once(self):
        with self.assertRaises(exceptions.ConnectionClosedError) as caught:
            wrapper(KazooClient()).create(self.path)
        self.assertEqual(derrno.attempts(caught.exception), 1)

    def test_a_counter_repeats_conflicts(self):
        def count(_):
            counter = self.zk.Counter(self.path)
            for _ in range(10):
                counter += 1

        with ThreadPoolExecutor(4) as pool:
            list(pool.map(count, range(4)))
        self.assertEqual(self.zk.get(self.path)[0], b"40")


unittest.main(verbosity=0)
