"""Tests derrno.retry on a virtual clock, so that no test has to sleep."""

import asyncio
import itertools
import math
import pickle
import random
import threading
import types
import unittest
from unittest import mock

import derrno
from derrno import NOT_APPLIED, Applied, Fact, RetryError, _retry, retry


class Failed(Exception):
    """An exception that carries a ZooKeeper code."""

    def __init__(self, name):
        super().__init__(name)
        self.name = name


def classify(error):
    return (
        derrno.from_error("zookeeper", error.name)
        if isinstance(error, Failed)
        else derrno.from_error(error)
    )


# A test below asserts the verdicts of these codes, so a change to their rows is detected.
LOST, EXISTS, MISSING, BUSY, EXPIRED = (
    "CONNECTIONLOSS",
    "NODEEXISTS",
    "NONODE",
    "THROTTLEDOP",
    "SESSIONEXPIRED",
)
DENIED = "NOAUTH"


class Clock(unittest.TestCase):
    def setUp(self):
        self.ms, self.waits = 4_294_960_000, []  # about to wrap around

        def sleep(seconds):
            self.waits.append(seconds)
            self.ms += math.ceil(seconds * 1000)

        async def asleep(seconds):
            sleep(seconds)

        for name, fake in {
            "_now": lambda: self.ms & 0xFFFFFFFF,
            "_random": lambda: 1,
            "time": types.SimpleNamespace(sleep=sleep),
            "asyncio": types.SimpleNamespace(sleep=asleep),
        }.items():
            self.enterContext(mock.patch.object(_retry, name, fake))
        self.sent = 0

    def function(self, *ends, takes=0):
        """Returns a function that produces each outcome in turn, raising exceptions and returning
        other values.
        """

        def send(*args, **kwargs):
            self.sent += 1
            self.ms += takes
            end = ends[min(self.sent, len(ends)) - 1]
            if isinstance(end, BaseException):
                raise end
            return end

        return send

    def call(self, *ends, takes=0, **options):
        self.sent = 0
        return retry(**{"classify_with": classify} | options)(self.function(*ends, takes=takes))()

    def retry_error(self, *ends, **options):
        with self.assertRaises(RetryError) as caught:
            self.call(*ends, **options)
        return caught.exception


class Decisions(Clock):
    def test_the_example_codes_have_the_expected_verdicts(self):
        reported = [
            (code.effect, code.advice, code.lost)
            for code in (
                derrno.from_error("zookeeper", name) for name in (LOST, EXISTS, MISSING, BUSY)
            )
        ]
        self.assertEqual(
            reported,
            [
                ("maybe_applied", "reconnect", "link"),
                ("not_applied", "fix_request", "nothing"),
                ("not_applied", "fix_request", "nothing"),
                ("not_applied", "backoff", "nothing"),
            ],
        )
        self.assertEqual(derrno.from_error("zookeeper", EXPIRED).lost, "session")

    def test_a_rejected_request_is_retried(self):
        self.assertEqual(self.call(Failed(BUSY), Failed(BUSY), "done"), "done")
        self.assertEqual(self.sent, 3)

    def test_can_wait_retries_a_configuration_error(self):
        with self.assertRaises(Failed):
            self.call(Failed(DENIED), "done")
        self.assertEqual(self.call(Failed(DENIED), "done", can_wait=True), "done")

    def test_a_request_in_doubt_is_not_retried(self):
        error = self.retry_error(Failed(LOST), "done")
        self.assertEqual(
            (error.in_doubt, error.reason, error.attempts, self.sent),
            (True, "not_idempotent", 1, 1),
        )
        self.assertEqual(
            (str(error.code), error.__cause__.name), ("zookeeper:-4 CONNECTIONLOSS", LOST)
        )

    def test_an_idempotent_request_is_retried(self):
        self.assertEqual(self.call(Failed(LOST), "done", idempotent=True), "done")

    def test_a_later_rejection_does_not_clear_the_doubt(self):
        error = self.retry_error(Failed(LOST), Failed(EXISTS), guarded=True)
        self.assertEqual((error.code.effect, error.in_doubt), ("not_applied", True))

    def test_a_definite_rejection_is_raised_unchanged(self):
        for name in MISSING, EXISTS:
            with self.assertRaises(Failed) as caught:
                self.call(Failed(name))
            self.assertIsNone(caught.exception.__cause__)

    def test_an_unknown_exception_is_raised_unchanged_unless_an_attempt_is_in_doubt(self):
        with self.assertRaises(KeyError):
            self.call(KeyError("x"))
        error = self.retry_error(Failed(LOST), KeyError("x"), guarded=True)
        self.assertEqual(
            (error.in_doubt, error.reason, type(error.__cause__)), (True, "unlisted", KeyError)
        )

    def test_it_stops_instead_of_sleeping_past_the_deadline(self):
        start = self.ms
        error = self.retry_error(Failed(BUSY), timeout=2.0)
        self.assertEqual((error.reason, error.in_doubt), ("deadline", False))
        self.assertLessEqual(self.ms, start + 2000)
        self.assertEqual(sum(map(math.ceil, (wait * 1000 for wait in self.waits))), self.ms - start)

    def test_retry_after(self):
        self.call(Failed(BUSY), "done", retry_after=lambda error: 7.0)
        self.assertGreaterEqual(sum(self.waits), 7.0)
        self.assertEqual(
            self.retry_error(Failed(BUSY), retry_after=lambda error: math.inf).reason, "pushback"
        )
        self.assertEqual(
            self.retry_error(Failed(BUSY), timeout=60.0, retry_after=lambda error: 61.0).reason,
            "deadline",
        )

    def test_the_defaults_outlast_a_20_second_outage(self):
        """The server is unresponsive for 20 seconds, and each attempt takes one second."""
        start = self.ms

        def read():
            self.sent, self.ms = self.sent + 1, self.ms + 1000
            if self.ms < start + 20_000:
                raise TimeoutError
            return "done"

        self.assertEqual(retry(60, idempotent=True)(read)(), "done")
        self.assertLess(self.sent, 8)

    def test_functions_can_share_a_throttle(self):
        throttle = derrno.Throttle()
        with self.assertRaises(RetryError):
            retry(2, throttle=throttle, classify_with=classify, idempotent=True)(
                self.function(Failed(BUSY))
            )()
        self.sent = 0
        self.assertEqual(retry(throttle=throttle)(self.function("done"))(), "done")

    def test_the_hook_and_the_log_report_each_retry(self):
        seen = []
        hook = lambda attempt: seen.append((str(attempt.code), attempt.number))
        with self.assertLogs("derrno", "INFO") as logged:
            self.call(Failed(LOST), "done", idempotent=True, on_retry=hook)
        self.assertEqual(seen, [("zookeeper:-4 CONNECTIONLOSS", 1)])
        self.assertIn("attempt 1: zookeeper:-4 CONNECTIONLOSS; next: send", logged.output[0])

    def test_reraise(self):
        with self.assertRaises(Failed) as caught:
            self.call(Failed(LOST), reraise=True)
        self.assertTrue(caught.exception.in_doubt)

    def test_a_custom_sleep_can_stop_the_loop(self):
        def interrupted(seconds):
            raise InterruptedError

        with self.assertRaises(InterruptedError):
            self.call(Failed(BUSY), "done", sleep=interrupted)

    def test_a_wait_ends_when_the_custom_sleep_returns(self):
        waits = []
        self.assertEqual(
            self.retry_error(Failed(BUSY), timeout=5.0, sleep=waits.append).reason, "deadline"
        )
        self.assertTrue(2 < round(sum(waits), 3) <= 5 and len(waits) < 50, waits)


class Facts(Clock):
    REJECTED = derrno.Code("jetstream", 10071)  # in doubt only because of other replicas

    def test_facts_of_the_object_the_call_and_the_error_combine(self):
        known = derrno.Code("zookeeper", LOST).with_facts(Fact.SINGLE_STEP)
        seen = []
        server = retry(facts=Fact.SENT_ONCE, classify_with=lambda _: known, on_retry=seen.append)
        self.assertEqual(server.with_facts(Fact.READ)(self.function(OSError(), "done"))(), "done")
        self.assertEqual(seen[0].code.facts, Fact.SINGLE_STEP | Fact.SENT_ONCE | Fact.READ)
        with self.assertRaises(RetryError):  # `with_facts` did not change the original
            server(self.function(OSError()))()

    def test_a_fact_turns_doubt_into_a_redo(self):
        options = {"classify_with": lambda _: self.REJECTED, "can_redo": True}
        self.assertTrue(self.retry_error(OSError(), "done", **options).in_doubt)
        self.assertEqual(self.call(OSError(), "done", facts=Fact.UNREPLICATED, **options), "done")

    def test_the_error_states_a_known_reason(self):
        error = self.retry_error(OSError(), classify_with=lambda _: self.REJECTED)
        self.assertTrue(str(error).endswith(f". {self.REJECTED.reason}"), error)

    def test_the_error_states_no_reason_if_there_is_other_doubt(self):
        def rejected(error):
            return classify(error) if isinstance(error, Failed) else self.REJECTED

        for error in (
            self.retry_error(Failed(LOST), OSError(), classify_with=rejected, guarded=True),
            self.retry_error(OSError(), classify_with=rejected, non_atomic=True),
        ):
            self.assertEqual((error.in_doubt, error.code), (True, self.REJECTED))
            self.assertNotIn("Nothing was written", str(error))

    def test_invalid_arguments_are_rejected(self):
        self.assertRaises(TypeError, retry, facts="READ")
        self.assertRaises(TypeError, retry().with_facts, 128)
        self.assertRaises(ValueError, retry, non_atomic=True, verify=lambda: NOT_APPLIED)


class Predicates(Clock):
    def test_the_predicates_refuse_whatever_the_loop_refuses(self):
        names = "idempotent", "guarded", "dedup", "in_transaction", "non_atomic", "can_renew"
        codes = {row.verdict: row for domain in derrno.domains() for row in derrno.rows(domain)}
        for code, bits in itertools.product(codes.values(), range(2 ** len(names))):
            flags = {name: bool(bits >> at & 1) for at, name in enumerate(names)}
            for can_redo, predicate in (False, code.may_retry), (True, code.may_redo):
                if predicate(**flags):
                    options = flags | {"can_redo": can_redo, "classify_with": lambda _: code}
                    options["reconnect"] = (lambda lost: None) if options.pop("can_renew") else None
                    self.assertEqual(self.call(OSError(), "done", **options), "done", (code, flags))

    def test_a_reraised_error_keeps_the_doubt_of_an_earlier_attempt(self):
        rejected = type("NodeExistsError", (Exception,), {"__module__": "kazoo.exceptions"})
        with self.assertRaises(rejected) as caught:
            self.call(Failed(LOST), rejected(), guarded=True, reraise=True)
        self.assertEqual(derrno.from_error(caught.exception).effect, "maybe_applied")

    def test_a_lost_session_needs_can_renew(self):
        expired = derrno.Code("kazoo", "SessionExpiredError")
        self.assertFalse(expired.may_retry(idempotent=True))
        self.assertTrue(expired.may_retry(idempotent=True, can_renew=True))


class Verification(Clock):
    def test_a_request_is_retried_only_if_it_was_not_applied(self):
        def verify(*args, **kwargs):
            seen.append((args, kwargs, self.ms - start))
            return found.pop(0)

        start, seen, found = self.ms, [], [NOT_APPLIED, NOT_APPLIED, Applied("found")]
        function = self.function(Failed(LOST))
        decorated = retry(verify=verify, classify_with=classify)(function)
        self.assertEqual(decorated("a", b=1), "found")
        self.assertEqual((self.sent, [each[:2] for each in seen]), (2, [(("a",), {"b": 1})] * 3))
        self.assertLess(seen[0][2], 3000)  # a late request may still arrive
        self.assertGreaterEqual(seen[1][2], 3000)

    def test_a_guarded_write_that_conflicts_with_its_own_first_attempt_is_verified(self):
        self.assertEqual(
            self.call(Failed(LOST), Failed(EXISTS), guarded=True, verify=lambda: Applied("ours")),
            "ours",
        )
        with self.assertRaises(Failed):  # definitely created by another client
            self.call(Failed(LOST), Failed(EXISTS), guarded=True, verify=lambda: NOT_APPLIED)
        self.assertEqual(self.sent, 3)

    def test_a_verification_that_raises_is_retried(self):
        results = [OSError("down"), Applied("found")]

        def verify():
            found = results.pop(0)
            if isinstance(found, Exception):
                raise found
            return found

        self.assertEqual(self.call(Failed(LOST), verify=verify), "found")
        self.assertEqual(self.sent, 1)

    def test_a_boolean_from_verify_means_unknown(self):
        error = self.retry_error(Failed(LOST), verify=lambda: True)
        self.assertEqual((error.in_doubt, self.sent), (True, 1))
        self.assertIn("the last verification returned True", str(error))


class Termination(Clock):
    def test_a_base_exception_propagates_immediately(self):
        for end in KeyboardInterrupt(), asyncio.CancelledError(), SystemExit():
            with self.assertRaises(type(end)):
                self.call(Failed(LOST), end, idempotent=True)
            self.assertEqual(self.sent, 2)

    def test_an_attempt_must_be_entered_exactly_once(self):
        with self.assertRaisesRegex(RuntimeError, "with attempt"):
            for attempt in retry():
                self.sent += 1
        self.assertEqual(self.sent, 1)
        with self.assertRaisesRegex(RuntimeError, "only once"):
            for attempt in retry():
                with attempt:
                    pass
                with attempt:
                    pass

    def test_a_loop(self):
        ends = iter([Failed(BUSY), Failed(BUSY), None])
        left = []
        for attempt in retry(9.0, classify_with=classify):
            with attempt:
                left.append((attempt.remaining, attempt.number))
                if end := next(ends):
                    raise end
                result = "done"
        self.assertEqual((result, len(left), left[0], left[2][1]), ("done", 3, (9.0, 1), 3))
        self.assertLess(left[2][0], 9.0)
        for attempt in retry(timeout=None):
            with attempt:
                self.assertIsNone(attempt.remaining)
                break

    def test_a_generator_and_a_hidden_coroutine_are_refused(self):
        def generator():
            yield 1

        async def later():
            pass

        with self.assertRaises(TypeError):
            retry()(generator)
        with self.assertRaises(TypeError):
            retry()(lambda: later())()

    def test_an_outer_loop_does_not_retry_after_an_inner_one_gives_up(self):
        inner = retry(2, classify_with=classify)(self.function(Failed(BUSY)))
        with self.assertRaises(RetryError) as caught:
            retry(idempotent=True)(inner)()
        self.assertEqual(
            (caught.exception.reason, caught.exception.attempts), ("deadline", self.sent)
        )

    def test_retry_error_can_be_pickled(self):
        error = self.retry_error(Failed(LOST))
        again = pickle.loads(pickle.dumps(error))
        self.assertEqual(
            (str(again), again.reason, again.code), (str(error), error.reason, error.code)
        )


class Reconnecting(Clock):
    def test_reconnect_runs_before_the_next_attempt(self):
        replaced = []
        self.assertEqual(
            self.call(Failed(EXPIRED), "done", idempotent=True, reconnect=replaced.append), "done"
        )
        self.assertEqual(replaced, ["session"])

    def test_reconnect_also_runs_after_backoff_advice(self):
        code, replaced = derrno.from_error("dqlitepy", "ClusterQuorumLostError"), []
        self.assertEqual((code.advice, code.lost), ("backoff", "session"))
        self.call(
            Failed(BUSY),
            "done",
            classify_with=lambda error: code,
            idempotent=True,
            reconnect=replaced.append,
        )
        self.assertEqual(replaced, ["session"])

    def test_without_reconnect_the_original_error_is_reported(self):
        with self.assertRaises((Failed, RetryError)) as caught:
            self.call(Failed(EXPIRED), "done", idempotent=True)
        error = caught.exception
        self.assertEqual(getattr(error, "name", "") or error.__cause__.name, EXPIRED)
        self.assertEqual(self.sent, 1)

    def test_a_failing_reconnect_is_retried(self):
        ends = [Failed(BUSY), Failed(BUSY), None]

        def reconnect(lost):
            if end := ends.pop(0):
                raise end

        self.assertEqual(
            self.call(Failed(EXPIRED), "done", idempotent=True, reconnect=reconnect), "done"
        )
        self.assertEqual((ends, self.sent), ([], 2))

    def test_a_failing_reconnect_stops_at_the_deadline_or_at_a_bug(self):
        def reconnect(lost):
            raise error

        error, start = Failed(BUSY), self.ms
        ended = self.retry_error(
            Failed(EXPIRED), "done", idempotent=True, reconnect=reconnect, timeout=5.0
        )
        self.assertEqual((ended.reason, self.sent), ("deadline", 1))
        self.assertLessEqual(self.ms, start + 5000)
        error = TypeError("a defect")
        ended = self.retry_error(Failed(EXPIRED), "done", idempotent=True, reconnect=reconnect)
        self.assertIs(ended.__cause__, error)
        self.assertEqual(ended.outcome, "in_doubt")


class Coroutines(Clock):
    def run_async(self, coroutine):
        return asyncio.run(coroutine)

    def test_a_coroutine_function(self):
        send = self.function(Failed(LOST), Failed(BUSY), "done")

        @retry(classify_with=classify, guarded=True)
        async def write(name):
            return send(name)

        self.assertEqual(self.run_async(write("x")), "done")
        self.assertEqual(self.sent, 3)

    def test_verify_and_reconnect_may_be_coroutines(self):
        replaced = []

        async def verify(name):
            if not replaced:
                raise OSError("down")
            return Applied(name)

        async def reconnect(lost):
            replaced.append(lost)

        @retry(classify_with=classify, verify=verify, reconnect=reconnect)
        async def write(name):
            self.sent += 1
            raise Failed(LOST)

        self.assertEqual(self.run_async(write("x")), "x")
        self.assertEqual((self.sent, replaced[0]), (1, "link"))

    def test_a_loop(self):
        send = self.function(Failed(BUSY), "done")

        async def main():
            async for attempt in retry(classify_with=classify):
                with attempt:
                    return send()

        self.assertEqual(self.run_async(main()), "done")

    def test_a_cancelled_task_is_not_retried(self):
        async def main():
            @retry(idempotent=True)
            async def hang():
                self.sent += 1
                started.set()
                await asyncio.Event().wait()

            started = asyncio.Event()
            task = asyncio.create_task(hang())
            await started.wait()
            task.cancel()
            with self.assertRaises(asyncio.CancelledError):
                await task

        self.run_async(main())
        self.assertEqual(self.sent, 1)


class Misuse(Clock):
    """No matter how a loop is nested or exited, the throttle must not block requests to a healthy
    server.
    """

    def after_one_reset(self):
        """Returns a decorator whose throttle has room for one attempt."""
        decorator = retry(30, idempotent=True)
        decorator(self.function(ConnectionResetError(104, "reset"), "done"))()
        return decorator

    def assert_sent_within_a_second(self, decorator):
        start = self.ms
        self.assertLessEqual(decorator(lambda: self.ms)() - start, 1000)

    def test_recursive_calls(self):
        decorator = self.after_one_reset()

        @decorator
        def descend(depth, called_at):
            self.assertLessEqual(self.ms - called_at, 1000)
            return depth and descend(depth - 1, self.ms)

        descend(20, self.ms)
        start = self.ms
        descend(20, self.ms)
        self.assertEqual(self.ms, start, "the throttle has recovered")

    def test_a_nested_call_that_fails_once(self):
        decorator, start = retry(30, idempotent=True), self.ms
        inner = decorator(self.function(ConnectionResetError(104, "reset"), "done"))
        self.assertEqual(decorator(inner)(), "done")
        self.assertLessEqual(self.ms - start, 1000)

    def test_leaving_a_loop_frees_its_slot(self):
        def by_break():
            for attempt in decorator:
                break

        def by_exception():
            with self.assertRaises(KeyError):
                for attempt in decorator:
                    raise KeyError

        def by_interrupt():
            with self.assertRaises(KeyboardInterrupt):
                decorator(self.function(KeyboardInterrupt()))()

        for leave in by_break, by_exception, by_interrupt:
            decorator = self.after_one_reset()
            leave()
            start = self.ms
            self.assertEqual(decorator(lambda: self.ms)(), start, leave.__name__)

    def test_iterators_that_are_never_finished(self):
        decorator = self.after_one_reset()
        leaked = [iter(decorator) for _ in range(50)]
        for iterator in leaked:
            next(iterator)
            self.assert_sent_within_a_second(decorator)

    def test_an_outer_loop_keeps_the_doubt_of_an_inner_one(self):
        inner = retry(guarded=True, reraise=True, classify_with=classify)(
            self.function(Failed(LOST), Failed(DENIED))
        )
        with self.assertRaises(RetryError) as caught:
            retry(can_wait=True, classify_with=classify)(inner)()
        self.assertEqual((caught.exception.outcome, self.sent), ("in_doubt", 2))

    def test_any_failure_of_a_non_atomic_request_is_in_doubt(self):
        for name in BUSY, MISSING:
            self.assertEqual(
                (self.retry_error(Failed(name), "done", non_atomic=True).outcome, self.sent),
                ("in_doubt", 1),
            )
        self.assertFalse(classify(Failed(BUSY)).may_retry(non_atomic=True))

    def test_odd_timeouts(self):
        for timeout in 0, -1, math.inf:
            self.assertEqual(self.call("done", timeout=timeout), "done")
        with self.assertRaises(ValueError):
            self.call("done", timeout=math.nan)

    def test_cancel_on(self):
        event = threading.Event()
        error = self.retry_error(
            Failed(LOST), idempotent=True, cancel_on=event, on_retry=lambda attempt: event.set()
        )
        self.assertEqual((error.outcome, error.reason, self.sent), ("in_doubt", "cancelled", 1))

    def test_a_success_draws_no_random_number(self):
        with mock.patch.object(_retry, "_random", side_effect=AssertionError):
            self.assertEqual(self.call("done"), "done")


class Randomness(unittest.TestCase):
    def test_jitter_is_independent_of_the_global_random_seed(self):
        def samples():
            random.seed(0)
            return [_retry._random() for _ in range(4)]

        self.assertNotEqual(samples(), samples())


class Threads(unittest.TestCase):
    def test_many_threads_share_one_throttle(self):
        """No thread is starved, and no slot is leaked."""
        throttle, done = derrno.Throttle(), []

        @retry(throttle=throttle)
        def work():
            done.append(1)

        def many():
            for _ in range(500):
                work()

        threads = [threading.Thread(target=many) for _ in range(8)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual((len(done), throttle.pause), (4000, 0))


unittest.main(verbosity=0)
