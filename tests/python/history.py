"""Records each write's reported outcome under faults, and compares it with what was stored."""

import contextlib
import threading
import time

from process import TIMEOUT, NotYet, until

DOUBT = "in doubt, without a code"
REFUSED = "not applied, without a code"


class History:
    """Runs clients that write until they are stopped.

    A client is a function that writes a name and returns None on success, or a code, DOUBT or
    REFUSED on failure. A client that retries internally counts its failed attempts in its
    `failures` attribute.
    """

    def __init__(self, clients, pace=0.01):
        self.clients, self.pace = clients, pace
        self.outcomes, self.failures, self.written = (
            [{} for _ in clients],
            [0] * len(clients),
            [0] * len(clients),
        )
        self.error, self.stop, self.may_write = None, threading.Event(), threading.Event()
        self.may_write.set()
        self.threads = [
            threading.Thread(target=self.work, args=each, daemon=True)
            for each in enumerate(clients)
        ]
        for thread in self.threads:
            thread.start()

    def work(self, client, write):
        number = 0
        try:
            while not self.stop.wait(self.pace):  # pacing keeps the history short
                self.may_write.wait()
                name = f"{client}-{number}"
                self.outcomes[client][name] = DOUBT
                self.outcomes[client][name] = write(name)
                number += 1
                if self.outcomes[client][name] is None:
                    self.written[client] += 1
                else:
                    self.failures[client] += 1
        except BaseException as error:
            self.error = error

    def check(self):
        if self.error:
            raise self.error

    def failed(self):
        """Returns the number of failures each client has seen."""
        return [
            count + getattr(client, "failures", 0)
            for count, client in zip(self.failures, self.clients)
        ]

    def inject_for_all(self, what, fault, heal, writes):
        """Injects a fault and heals it once every client has either seen a failure or completed two
        writes. One write is not enough, because its response may already be in flight.

        Returns after every client has completed `writes` more writes.
        """
        failures = self.failed()
        fault()
        written = list(self.written)
        until(
            f"each client notices: {what}",
            lambda: (
                self.check()
                or all(
                    a > b or c > d + 1
                    for a, b, c, d in zip(self.failed(), failures, self.written, written)
                )
            ),
        )
        heal()
        self.await_writes(what, writes)

    @contextlib.contextmanager
    def quiet(self):
        """Pauses new writes so that followers, which always lag under load, can catch up."""
        self.may_write.clear()
        try:
            yield
        finally:
            self.may_write.set()

    def await_writes(self, what, writes=1):
        written = list(self.written)
        until(
            f"each client writes again: {what}",
            lambda: self.check() or all(a >= b + writes for a, b in zip(self.written, written)),
        )

    def end(self):
        self.stop.set()
        for thread in self.threads:
            thread.join(60)
            assert not thread.is_alive(), "a client hangs"
        self.check()

    def present(self, read_stored):
        """Polls `read_stored` until it includes every acknowledged write, since a server may lag.
        Returns the last result on timeout.
        """
        acknowledged = {
            name for outcomes in self.outcomes for name, how in outcomes.items() if how is None
        }
        end = time.monotonic() + TIMEOUT
        while True:
            try:
                present = read_stored()
                if acknowledged <= set(present) or time.monotonic() > end:
                    return present
            except (OSError, EOFError, NotYet):
                if time.monotonic() > end:
                    raise
            time.sleep(0.1)

    def anomalies(self, client, counts):
        """Returns a client's lost, duplicated, misreported and in-doubt writes.

        `counts` maps each name to the number of times it was stored.
        """
        outcomes = self.outcomes[client].items()
        lost = [name for name, how in outcomes if how is None and not counts[name]]
        duplicated = [name for name, _ in outcomes if counts[name] > 1]
        wrong = [name for name, how in outcomes if is_not_applied(how) and counts[name]]
        return (
            lost,
            duplicated,
            wrong,
            [name for name, how in outcomes if how is not None and not is_not_applied(how)],
        )


def is_not_applied(outcome):
    """Returns whether the reported outcome says that the write was not applied."""
    return outcome == REFUSED or outcome not in (None, DOUBT) and outcome.effect == "not_applied"
