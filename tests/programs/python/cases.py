"""Runs the cases in tests/data/cases, which every language shares."""

import asyncio
import csv
import inspect
import math
import pickle
import unittest
import urllib.parse
from concurrent.futures import ProcessPoolExecutor
from types import SimpleNamespace
from unittest import mock

import derrno
import nats
from derrno import Facts, InDoubt, Status, from_error
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, NodeExistsError, NoNodeError, ThrottledOpError
from kazoo.retry import KazooRetry
from process import ROOT

UNAVAILABLE = Status("nats_status", 503)
MAX_REQUEST_SIZE = 1000
NORMALIZED_BY_KAZOO = "", "/jobs/", "/jobs//a", "jobs/a"


def cases(name):
    with open(ROOT / "tests/data/cases" / name) as lines:
        return list(csv.DictReader(lines))


class Unavailable(Exception):
    derrno_status = UNAVAILABLE


def caused(outer, cause):
    outer.__cause__ = cause
    return outer


def with_advice(advice):
    """Python has no override, so the closest thing is a classifier that picks another code."""
    rows = (row for domain in derrno.domains() for row in derrno.rows(domain))
    status = UNAVAILABLE if advice == "backoff" else next(r for r in rows if r.advice == advice)
    return lambda error: None if from_error(error).unlisted else status


class Expired(Exception):
    derrno_status = Status.parse("zookeeper:SESSIONEXPIRED+not_sent")


def unchanged(error):
    return error


def wrapped(error):
    return caused(RuntimeError("the order was not stored"), error)


ERRORS = {
    "lost_reply": ConnectionLoss,
    "timeout": TimeoutError,
    "unknown": KeyError,
    "refused": ThrottledOpError,
    "rejected": NoNodeError,
    "expired_session": Expired,
    "success": lambda: None,
}
TREATMENTS = {  # what the application raises, and its classifier
    "none": (unchanged, None),
    "wrapper": (wrapped, None),
    "label": (lambda error: caused(Unavailable(), error), None),
    "classifier": (unchanged, lambda error: UNAVAILABLE),
    "classifier_of_wrapper": (wrapped, lambda error: UNAVAILABLE),
    "joined_before": (lambda error: ExceptionGroup("two", [error, ThrottledOpError()]), None),
    "joined_after": (lambda error: ExceptionGroup("two", [ThrottledOpError(), error]), None),
    "copy": (lambda error: pickle.loads(pickle.dumps(error)), None),
    "not_sent": (unchanged, lambda error: from_error(error, facts=Facts.NOT_SENT)),
    **{f"advice_{a}": (unchanged, with_advice(a)) for a in ("backoff", "continue", "none")},
}


def second_copy():
    send = mock.Mock(side_effect=[ConnectionLoss, NodeExistsError])
    KazooRetry(max_tries=3, delay=0)(send)


class KeepsDoubt(unittest.TestCase):
    def test_the_shared_cases(self):
        for case in cases("keeps-doubt.csv"):
            with self.subTest(**case):
                treat, classifier = TREATMENTS[case["treatment"]]
                error = ERRORS[case["error"]]()
                send = mock.Mock(side_effect=[error and treat(error), None])
                try:
                    derrno.retry(9, "single_write", classify_with=classifier)(lambda: send())()
                    outcome = "done"
                except InDoubt:
                    outcome = "in_doubt"
                expected = case["outcome"], int(case["attempts"])
                self.assertEqual((outcome, send.call_count), expected)

    def test_a_process_pool_keeps_the_doubt_of_kazoos_retry(self):
        with ProcessPoolExecutor(1) as pool:
            error = pool.submit(second_copy).exception()
        self.assertIsInstance(error, NodeExistsError)
        self.assertTrue(from_error(error).in_doubt)
        self.assertFalse(from_error(error, facts=Facts.SENT_ONCE | Facts.SINGLE_STEP).in_doubt)


class Settings(unittest.TestCase):
    def test_the_shared_cases(self):
        for case in cases("settings.csv"):
            options = {name: case[name] for name in ("operation", "resumed") if case[name]}
            for name in "timeout", "dedup_window", "key_age":
                if ms := case[f"{name}_ms"]:
                    options[name] = math.inf if ms == "forever" else int(ms) / 1000
            send = mock.Mock(side_effect=[ERRORS[case["error"]], None])
            try:
                derrno.retry(**options)(lambda: send())()
                ending = "done", ""
            except (TypeError, ValueError):
                ending = "failed", "invalid_options"
            except Exception as error:
                outcome = "in_doubt" if isinstance(error, InDoubt) else "failed"
                ending = outcome, derrno.stop_reason(error)
                self.assertEqual(derrno.attempts(error), send.call_count, case)
            expected = case["outcome"], case["stop_reason"], int(case["attempts"])
            self.assertEqual((*ending, send.call_count), expected, case)


class Sent(BaseException):
    """The call has passed its checks."""


def multi(receipts, path, data):
    zk = derrno.ZooKeeper(KazooClient(), receipts, max_request_size=MAX_REQUEST_SIZE)
    with zk.transaction() as transaction:
        transaction.create(path, data)


class BadInput(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.object(KazooClient, "_call", side_effect=Sent))
        self.enterContext(mock.patch.object(nats.NATS, "is_connected", True))
        self.enterContext(mock.patch.object(nats.NATS, "request", side_effect=Sent))
        self.enterContext(mock.patch.object(KazooClient, "client_id", (1, b"")))
        js = derrno.JetStream(nats.NATS())
        bucket = nats.js.kv.KeyValue("b", "KV_b", "$KV.b.", js.client, False)
        kv = derrno.KeyValue(js._link, js.client, "b", bucket, nats.js.api.StreamConfig())
        self.calls = {  # the arguments are in the order of the parameters
            "publish": (js.publish, {"subject": "orders.a", "data": b"", "id": "a"}),
            "create": (kv.create, {"key": "a", "data": b""}),
            "update": (kv.update, {"key": "a", "data": b"", "revision": 1}),
            "multi": (multi, {"receipts": "/receipts", "path": "/a", "data": b""}),
        }

    def call(self, name, changes, resumed=False):
        method, arguments = self.calls[name]
        arguments = arguments | changes
        options = {"id": arguments.pop("id")} if "id" in arguments else {}
        if resumed:
            options["resume"] = options.get("id", "a"), 0, None if name == "publish" else 1
        if inspect.iscoroutine(result := method(*arguments.values(), **options)):
            asyncio.run(result)

    def test_valid_arguments_are_sent(self):
        for name in self.calls:
            self.assertRaises(Sent, self.call, name, {})

    def test_the_shared_cases(self):
        for case in cases("bad-input.csv"):
            with self.subTest(**case):
                text = urllib.parse.unquote(case["value"])
                value = text.encode() if case["argument"] == "data" else text
                special = {"<over_limit>": bytes(MAX_REQUEST_SIZE + 1), "<wrong_type>": "text"}
                changes = {case["argument"]: special.get(text, value)}
                is_valid = case["argument"] == "path" and text in NORMALIZED_BY_KAZOO
                expected = Sent if is_valid else (TypeError, ValueError)
                self.assertRaises(expected, self.call, case["call"], changes)
                if case["call"] != "multi":
                    with self.assertRaises(InDoubt) as caught:
                        self.call(case["call"], changes, resumed=True)
                    print("logged:", caught.exception)

    def test_a_lock_must_be_held(self):
        waiting = SimpleNamespace(path="/lock", node="ours", is_acquired=False)
        self.assertRaises(ValueError, derrno.ZooKeeper(KazooClient(), "/r").with_lock, waiting)


if __name__ == "__main__":
    unittest.main(verbosity=0)
