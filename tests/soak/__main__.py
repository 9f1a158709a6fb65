"""Writes to a real system under random faults, and checks derrno's verdicts against what was
stored. See README.md.
"""

import argparse
import collections
import itertools
import os
import pathlib
import random
import shutil
import sys
import tempfile
import time

os.environ.setdefault("DERRNO_SERVERS", "current")  # before `process` reads it
sys.path.insert(1, str(pathlib.Path(__file__).resolve().parents[1] / "python"))

import check
import derrno
import driver
import process
from writers import WINDOW, Writers

RECOVERY_TIMEOUT = 90  # seconds
VIOLATION = 3  # the exit status if a violation was found


def await_recovery(cluster, writers, after):
    """Waits until every writer succeeds again.

    If the cluster does not recover, which is not derrno's fault, all nodes are restarted once.
    """
    since = time.monotonic()

    def recovers():
        return process.within(
            RECOVERY_TIMEOUT, lambda: cluster.revive() or not writers.stalled(since)
        )

    if not recovers():
        print(
            f"restarting all nodes, because {writers.stalled(since)} cannot write after {after}",
            flush=True,
        )
        for node in cluster.nodes:
            node.end()
        if not recovers():
            sys.exit(f"{writers.stalled(since)} still cannot write")
    cluster.settle()


def inject(cluster, writers, kind, lead, duration):
    fault = check.Fault(kind)

    def aim():
        writers.burst(lead)
        fault.aimed = time.monotonic()

    with getattr(cluster, kind)(aim):
        fault.injected = min(time.monotonic(), fault.aimed + WINDOW)
        time.sleep(duration)
        fault.healed = time.monotonic()
    return fault


def read_back(cluster, writes):
    """Counts the stored values. A replica may lag, so this polls until every acknowledged write is
    present, or times out.
    """
    acknowledged, end = (
        {write.value for write in writes if write.code is None},
        time.monotonic() + process.TIMEOUT,
    )
    while True:
        try:
            cluster.revive()
            stored = collections.Counter(cluster.read())
            if acknowledged <= stored.keys() or time.monotonic() > end:
                return stored
        except Exception:
            if time.monotonic() > end:
                raise
        time.sleep(0.5)


def run_round(module, options, seed):
    """Starts a cluster, injects faults, and checks the history. Keeps the working directory if
    anything goes wrong.
    """
    directory = pathlib.Path(tempfile.mkdtemp(prefix=f"derrno-soak-{options.system}-"))
    print(f"seed {seed}: logs are in {directory}", flush=True)
    schedule = random.Random(f"schedule {seed}")
    cluster = module.Cluster(directory, random.Random(seed))
    server = f"{cluster.name} {cluster.version}"
    print(f"seed {seed}: {server} with {cluster.settings}", flush=True)
    kinds = options.fault or (
        list(dict.fromkeys(cluster.faults)) if options.short else cluster.faults
    )
    shuffled = (kind for _ in itertools.count() for kind in schedule.sample(kinds, len(kinds)))
    writers, faults = Writers(options.system, cluster.writers(), directory), []
    try:
        await_recovery(cluster, writers, "the start")
        with open(directory / "faults.log", "w", buffering=1) as log:
            for kind in itertools.islice(
                shuffled, len(kinds) if options.short else cluster.faults_per_round
            ):
                faults.append(
                    inject(
                        cluster,
                        writers,
                        kind,
                        schedule.uniform(0, 0.02),
                        schedule.uniform(*cluster.duration),
                    )
                )
                print(time.strftime("%T"), faults[-1], file=log)
                await_recovery(cluster, writers, kind)
        writers.stop(timeout=15)
        writes = writers.history()
        counts, violations = check.check(
            cluster, writes, faults, read_back(cluster, writes), options.not_applied
        )
    finally:
        writers.stop(timeout=0)
        cluster.close()
    if not violations and not options.keep:
        shutil.rmtree(directory)
    return server, counts, violations


def soak(options):
    module, result = driver.load(options.system), {}
    for seed in itertools.count(options.seed):
        server, counts, violations = run_round(module, options, seed)
        if options.resume and not result:
            result = check.recorded(options.system).get(server, {})
        total = collections.Counter(check.add(result, counts)["total"])
        print(
            f"seed {seed}: so far",
            ", ".join(f"{total[column]} {column}" for column in check.COLUMNS),
            flush=True,
        )
        if options.record:
            check.record(options.system, server, result)
        if (
            violations
            or options.short
            or (total["failed"] >= options.failures and total["hits"] >= options.hits)
        ):
            break
    print(check.details(result), *violations[:20], sep="\n")
    if violations:
        process.exit_now(VIOLATION)
    if not total["hits"]:
        sys.exit("no fault hit a write in flight, so the run proves nothing")


def main():
    parser = argparse.ArgumentParser(prog="tests/soak", description=__doc__)
    parser.add_argument(
        "system",
        choices=[*check.systems(), "table"],
        help="`table` rewrites RESULTS.md from the recorded results",
    )
    parser.add_argument(
        "--seed", type=int, default=1, help="the seed of the first round; each further round adds 1"
    )
    parser.add_argument(
        "--short", action="store_true", help="run one round that injects each kind of fault once"
    )
    parser.add_argument(
        "--failures",
        type=int,
        default=5000,
        help="run until this many definite failures were checked",
    )
    parser.add_argument(
        "--hits", type=int, default=50, help="and until this many faults have hit a write in flight"
    )
    parser.add_argument(
        "--fault", action="append", help="inject only this kind of fault; may be repeated"
    )
    parser.add_argument(
        "--not-applied",
        action="append",
        default=[],
        type=derrno.Code.parse,
        metavar="CODE",
        help="override a code's effect",
    )
    parser.add_argument(
        "--record",
        action="store_true",
        help="write the result to the system's soak.json after each round",
    )
    parser.add_argument(
        "--resume",
        action="store_true",
        help="add to the recorded result; specify a seed that it has not used",
    )
    parser.add_argument(
        "--keep", action="store_true", help="keep the logs and histories of rounds that pass"
    )
    options = parser.parse_args()
    if options.system == "table":
        check.TABLE.write_text(check.table())
    else:
        soak(options)
        process.exit_now()


if __name__ == "__main__":
    main()
