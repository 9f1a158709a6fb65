"""Runs the writers, each in its own process, and records when each write began and how it ended."""

import asyncio
import contextlib
import contextvars
import ctypes
import dataclasses
import inspect
import itertools
import json
import multiprocessing
import os
import random
import signal
import threading
import time

import derrno
import driver

SPAWN = multiprocessing.get_context("spawn")  # client libraries with threads do not survive a fork
WINDOW = 0.05  # a fault must be injected within this many seconds after `aim` returns
VALUES_PER_LANE = 1_000_000
# The values of `lost` that require a new connection.
NEW_CONNECTION = ("link", "session", "handle", "node")
# Records a failed attempt of the write that is running in this thread or task.
RECORD_ERROR = contextvars.ContextVar("RECORD_ERROR", default=lambda code: None)


@dataclasses.dataclass
class Write:
    value: int
    writer: driver.Writer
    began: float
    ended: float = float("inf")
    outcome: str = "in doubt"  # according to the loop; meaningful only for a recipe
    # The last error, or None if the write was acknowledged.
    code: derrno.Status | None = dataclasses.field(default_factory=derrno.no_response)
    text: str = "the call did not return"
    errors: list = dataclasses.field(default_factory=list)  # the time and code of each failure


def saved(code):
    return [code.table_domain or 0, code.native, code.context, code.facts.value]


def restored(domain, native, context, facts):
    return derrno.Status(domain, native, context).with_facts(derrno.Facts(facts))


class Shared:
    """The state that the main process shares with the writer processes."""

    def __init__(self, lanes):
        self.stop = SPAWN.RawValue("b")
        # The start and end of the period in which lanes write without pausing.
        self.burst = SPAWN.RawArray("d", 2)
        self.busy = SPAWN.RawArray("b", lanes)
        # When each lane began its last write, and its last successful write.
        self.began, self.succeeded = SPAWN.RawArray("d", lanes), SPAWN.RawArray("d", lanes)


class Lane:
    """A sequence of writes on one connection at a time."""

    def __init__(self, number, writer, shared, log):
        self.number, self.writer, self.shared, self.log = number, writer, shared, log
        self.values, self.failures, self.must_reconnect = (
            itertools.count(number * VALUES_PER_LANE + 1),
            0,
            False,
        )

    def record(self, *fields):
        os.write(self.log, json.dumps(fields).encode() + b"\n")

    def pauses(self):
        """Yields the pause before each write, until the lane must reconnect or stop."""
        self.failures, self.must_reconnect = 0, False
        while not (
            self.shared.stop.value or self.must_reconnect or self.failures >= self.writer.patience
        ):
            now, (start, end) = time.monotonic(), self.shared.burst
            if self.failures:
                yield self.writer.pace_after_failure * random.uniform(0.5, 1.5)
            elif now > end:
                yield self.writer.pace * random.uniform(0.5, 1.5)
            else:
                yield max(0, start - now)

    @contextlib.contextmanager
    def attempt(self):
        value, began = next(self.values), time.monotonic()
        self.record("began", value, began)
        self.shared.began[self.number], self.shared.busy[self.number] = began, True
        RECORD_ERROR.set(lambda code: self.record("error", value, time.monotonic(), saved(code)))
        try:
            yield value
        except Exception as error:
            in_doubt = isinstance(error, derrno.InDoubt)
            cause = error.__cause__ or error if in_doubt else error
            code = cause.args[0] if isinstance(cause, driver.Failed) else derrno.from_error(cause)
            outcome, text = "in doubt" if in_doubt else "failed", f"{error!r:.300} {code.note}"
            self.record("ended", value, time.monotonic(), outcome, saved(code), text)
            self.failures += 1
            self.must_reconnect = code.closes or (
                code.lost in NEW_CONNECTION and code.kind not in self.writer.stays_after
            )
        else:
            self.record("ended", value, time.monotonic(), "done", None, "")
            self.failures, self.shared.succeeded[self.number] = 0, began
        self.shared.busy[self.number] = False

    @contextlib.contextmanager
    def connecting(self):
        """Logs a connection failure. This does not count as a failed write, because no value was
        passed to the client.
        """
        try:
            yield
        except Exception as error:
            self.record("not connected", None, time.monotonic(), f"{error!r:.300}")

    def run(self, connect):
        while not self.shared.stop.value:
            with self.connecting(), connect(**self.writer.settings) as write:
                for pause in self.pauses():
                    time.sleep(pause)
                    with self.attempt() as value:
                        write(value)
            time.sleep(self.writer.pace)

    async def run_async(self, connect):
        while not self.shared.stop.value:
            with self.connecting():
                async with connect(**self.writer.settings) as write:
                    for pause in self.pauses():
                        await asyncio.sleep(pause)
                        with self.attempt() as value:
                            await write(value)
            await asyncio.sleep(self.writer.pace)


def observe_retries():
    """Gives every loop an `on_retry` that records the error, so that recipes run unchanged."""
    original = derrno.retry.__init__

    def observed(self, *arguments, **options):
        options["on_retry"] = lambda attempt: RECORD_ERROR.get()(attempt.status)
        original(self, *arguments, **options)

    derrno.retry.__init__ = observed


def work(system, writer, numbers, shared, path):
    """The main function of a writer's process."""
    ctypes.CDLL(None).prctl(1, signal.SIGKILL)  # PR_SET_PDEATHSIG
    os.dup2(os.open(path.with_suffix(".log"), os.O_WRONLY | os.O_CREAT), 2)
    observe_retries()
    connect, log = driver.load(system).connect, os.open(path, os.O_WRONLY | os.O_APPEND)
    lanes = [Lane(number, writer, shared, log) for number in numbers]

    async def run_all():
        await asyncio.gather(*(lane.run_async(connect) for lane in lanes))

    if inspect.isasyncgenfunction(inspect.unwrap(connect)):
        asyncio.run(run_all())
    else:
        threads = [threading.Thread(target=lane.run, args=(connect,)) for lane in lanes]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
    os._exit(0)  # a client's background threads must not delay the exit


class Writers:
    """The running writers of one round."""

    def __init__(self, system, writers, directory):
        self.writers, self.shared = writers, Shared(sum(writer.lanes for writer in writers))
        self.paths = [directory / f"writer-{number}.jsonl" for number in range(len(writers))]
        numbers = itertools.count()
        self.lanes = [list(itertools.islice(numbers, writer.lanes)) for writer in writers]
        self.processes = []
        for writer, lanes, path in zip(writers, self.lanes, self.paths):
            path.touch()
            self.processes.append(
                SPAWN.Process(
                    target=work, args=(system, writer, lanes, self.shared, path), daemon=True
                )
            )
            self.processes[-1].start()

    def stalled(self, since):
        """Returns the names of the writers that have not had a successful write since the given
        time, or whose recipe is still working on an earlier write.
        """
        for writer, each in zip(self.writers, self.processes):
            assert each.is_alive(), f"the writer '{writer.name}' exited with {each.exitcode}"
        return [
            w.name
            for w, lanes in zip(self.writers, self.lanes)
            if all(self.shared.succeeded[n] < since for n in lanes)
            or (
                w.recipe
                and any(self.shared.busy[n] and self.shared.began[n] < since for n in lanes)
            )
        ]

    def any_succeeded(self, since):
        return max(self.shared.succeeded) >= since

    def burst(self, lead):
        """Makes all lanes write concurrently without pausing. Returns `lead` seconds into the
        burst, once half of the lanes are busy.
        """
        start = time.monotonic() + 1.5 * max(writer.pace for writer in self.writers)
        self.shared.burst[:] = start, start + lead + 2 * WINDOW
        time.sleep(max(0, start + lead - time.monotonic()))
        while (
            2 * sum(self.shared.busy) < len(self.shared.busy)
            and time.monotonic() < start + lead + WINDOW
        ):
            time.sleep(0.0005)
        self.shared.burst[1] = time.monotonic() + WINDOW

    def stop(self, timeout):
        """Stops the writers. A write that does not return within `timeout` seconds remains in
        doubt.
        """
        self.shared.stop.value, end = True, time.monotonic() + timeout
        for each in self.processes:
            each.join(max(0, end - time.monotonic()))
            each.kill()
            each.join()

    def history(self):
        """Returns every `Write`."""
        writes = {}
        for writer, path in zip(self.writers, self.paths):
            for event, value, when, *more in map(json.loads, path.read_text().split("\n")[:-1]):
                if event == "began":
                    writes[value] = Write(value, writer, when)
                elif event == "error":
                    writes[value].errors.append((when, restored(*more[0])))
                elif event == "ended":
                    write = writes[value]
                    write.outcome, code, write.text = more
                    write.ended, write.code = when, code and restored(*code)
                    if code:
                        write.errors.append((when, write.code))
        return list(writes.values())
