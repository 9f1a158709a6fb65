"""Compares derrno's retry engine with the retry loops from the clients' documentation while faults
are injected.

DERRNO_FAULTS is the number of faults. DERRNO_ONCE and DERRNO_ONCE_C are the paths of the Rust and C
clients.
"""

import functools
import os
import subprocess
import sys

import derrno
from history import DOUBT, REFUSED, History
from process import child

FAULTS = int(os.environ["DERRNO_FAULTS"])
RUST, C = os.environ["DERRNO_ONCE"], os.environ["DERRNO_ONCE_C"]
WRITES = 10  # writes per client between consecutive faults
COLUMNS = "faults", "writes", "lost", "duplicated", "misreported", "in doubt"


class Program:
    """A client subprocess that performs one write per input line and prints `NAME: outcome`.

    Any other output line, including `NAME: goes on`, counts as a failed attempt.
    """

    def __init__(self, *command, line):
        self.process = child(
            list(map(str, command)),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            bufsize=1,
        )
        self.line, self.failures, self.said = line, 0, {}

    def __call__(self, name):
        line, lines = self.line(name), self.said.setdefault(name, [])
        print(line, file=self.process.stdin, flush=True)
        for said in self.process.stdout:
            what, _, how = said.rstrip().partition(": ")
            lines.append(said.rstrip())
            if what == line.split()[0] and not how.startswith("goes on"):
                return (
                    DOUBT
                    if how.startswith(("perhaps", "in doubt"))
                    else REFUSED
                    if how.startswith(("not", "failed"))
                    else None
                )
            self.failures += 1
        raise AssertionError(f"{self.process.args} exited with {self.process.wait()}")


def engine(write, *, failure, run=lambda done: done, **said):
    """Returns a client that calls `write` under derrno.retry.

    `run` runs a coroutine to completion, and `failure` is the client library's exception class.
    """

    def failed(error):
        client.failures += 1
        return derrno.from_error(error)

    repeated = derrno.retry(30, classify_with=failed, **said)(write)

    def client(name):
        try:
            run(repeated(name))
        except derrno.RetryError as error:
            return DOUBT if error.in_doubt else REFUSED
        except failure as error:
            return derrno.from_error(error)

    client.failures = 0
    return client


def run_faults(scenario, clients, faults, read_stored, pace=0.01, settled=lambda: None):
    """Injects the faults in turn while the clients write, then checks every outcome.

    `clients` is a list of (description, write function) pairs. `read_stored` returns how many times
    each name was stored. `settled` is called with writes paused and must wait until the servers
    have recovered.
    """
    writes = History([write for _, write in clients], pace)
    writes.await_writes("no fault yet", WRITES)
    for number in range(FAULTS):
        writes.inject_for_all(*faults[number % len(faults)], WRITES)
        with writes.quiet():
            settled()
    writes.end()
    present = writes.present(read_stored)
    failed = False
    for kind in dict.fromkeys(kind for kind, _ in clients):
        of_kind = [at for at, (each, _) in enumerate(clients) if each == kind]
        anomalies = [
            sum(each, []) for each in zip(*(writes.anomalies(at, present) for at in of_kind))
        ]
        figures = [FAULTS, sum(len(writes.outcomes[at]) for at in of_kind), *map(len, anomalies)]
        print(
            "|",
            " | ".join(
                [scenario, kind, *(f"{count} {what}" for count, what in zip(figures, COLUMNS))]
            ),
            "|",
            flush=True,
        )
        *wrong, doubt = anomalies
        # Reporting every write as in doubt would be correct but useless, so allow only one in-doubt
        # write per client per fault. Plain writes are exempt because they have no way to resolve
        # the doubt.
        if kind.startswith("derrno") and (
            any(wrong) or len(doubt) > FAULTS * len(of_kind) and not kind.endswith("plain")
        ):
            failed = True
            for name in sum(anomalies, []):
                said = getattr(clients[int(name.split("-")[0])][1], "said", {}).get(name, [])
                print(
                    f"{kind}: {name}, stored {present[name]} times",
                    *said,
                    sep="\n  ",
                    file=sys.stderr,
                )
    if failed:
        sys.exit(
            f"{scenario}: a write was lost, duplicated or misreported, or too many are in doubt"
        )
