"""Writes to a real system under random faults, and checks derrno's verdicts and the outcomes of
its recipes against what was stored. See README.md.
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
import traceback

os.environ.setdefault("DERRNO_SERVERS", "current")  # before `process` reads it
sys.path.insert(1, str(pathlib.Path(__file__).resolve().parents[2] / "programs/python"))

import check
import derrno
import driver
import process
import results
from writers import WINDOW, Writers

RECOVERY_TIMEOUT = 90  # seconds
MAX_ROUNDS = 50
# Exit statuses.
VIOLATION = 3
UNRESOLVED = 4  # a write ended in doubt although the cluster recovered before its deadline


def await_recovery(cluster, writers, fault):
    """Waits until every writer succeeds again, and returns whether that happened."""
    since = time.monotonic()

    def has_recovered():
        cluster.revive()
        if writers.any_succeeded(since):
            fault.recovered = min(fault.recovered, time.monotonic())
        return not writers.stalled(since)

    if not process.within(RECOVERY_TIMEOUT, has_recovered):
        print(f"{writers.stalled(since)} cannot write after {fault.kind}", flush=True)
        return False
    cluster.settle()
    return True


def inject(cluster, writers, fault, lead, duration):
    def aim():
        writers.burst(lead)
        fault.aimed = time.monotonic()

    with getattr(cluster, fault.kind)(aim):
        fault.injected = min(time.monotonic(), fault.aimed + WINDOW)
        time.sleep(duration)
        fault.healed = time.monotonic()


def inject_all(cluster, writers, kinds, schedule, faults):
    """Injects one fault of each kind, appends it to `faults`, and returns whether the cluster
    recovered from all of them.
    """
    try:
        with open(cluster.directory / "faults.log", "w", buffering=1) as log:
            for kind in kinds:
                faults.append(fault := check.Fault(kind))
                lead, duration = schedule.uniform(0, 0.02), schedule.uniform(*cluster.duration)
                inject(cluster, writers, fault, lead, duration)
                recovered = await_recovery(cluster, writers, fault)
                print(time.strftime("%T"), fault, file=log)
                if not recovered:
                    return False
    except (OSError, EOFError, process.NotYet, SystemExit):  # `process.until` exits on a timeout
        traceback.print_exc()
        return False
    return True


def read_back(cluster, writes):
    """Returns the number of copies of each value and the counters, or None if they cannot be read.
    A replica may lag, so this polls until every acknowledged write is present, or times out.
    """
    done = [write for write in writes if write.code is None]
    values = {write.value for write in done if not write.writer.counter}
    counts = collections.Counter(write.writer.recipe for write in done if write.writer.counter)
    end, result = time.monotonic() + process.TIMEOUT, None
    while time.monotonic() < end:
        try:
            cluster.revive()
            result = stored, counters = collections.Counter(cluster.read()), cluster.counters()
            if values <= stored.keys() and all(counters[name] >= counts[name] for name in counts):
                break
        except (Exception, SystemExit) as error:
            print(f"cannot read the data yet: {error!r}", flush=True)
        time.sleep(0.5)
    return result


def schedule_of(cluster, options, schedule):
    """Returns the kinds of the faults in one round."""
    if options.short:
        kinds = [kind for kind in dict.fromkeys(cluster.faults) if kind not in cluster.slow_faults]
        kinds = options.fault or kinds
        return schedule.sample(kinds, len(kinds))
    kinds = options.fault or cluster.faults
    shuffled = (kind for _ in itertools.count() for kind in schedule.sample(kinds, len(kinds)))
    return list(itertools.islice(shuffled, cluster.faults_per_round))


def run_round(module, options, seed):
    """Starts a cluster, injects faults, and checks the history, even if the cluster did not
    recover. Keeps the working directory if anything goes wrong.
    """
    directory = pathlib.Path(tempfile.mkdtemp(prefix=f"derrno-soak-{options.system}-"))
    schedule = random.Random(f"schedule {seed}")
    cluster = module.Cluster(directory, random.Random(seed))
    server = f"{cluster.name} {cluster.version}"
    print(f"seed {seed}: {server} with {cluster.settings}; logs are in {directory}", flush=True)
    selected = cluster.wrong_writers() if options.wrong else cluster.writers()
    writers, faults = Writers(options.system, selected, directory), []
    try:
        kinds = schedule_of(cluster, options, schedule)
        recovered = await_recovery(cluster, writers, check.Fault("the start"))
        recovered = recovered and inject_all(cluster, writers, kinds, schedule, faults)
        if not recovered:
            # The writes that this interrupts cannot be expected to resolve their doubt.
            faults.append(check.Fault("final_restart", aimed=time.monotonic()))
            cluster.reset()
        writers.stop(timeout=max(writer.deadline if writer.recipe else 15 for writer in selected))
        writes = writers.history()
        data = read_back(cluster, writes)
    finally:
        writers.stop(timeout=0)
        cluster.close()
    if data is None:
        writes, faults, data = [], [], (collections.Counter(), {})
    counts, violations, unresolved = check.check(
        cluster, writes, faults, *data, options.not_applied
    )
    counts["total"].update(rounds=1, unrecovered=int(not recovered), unreadable=int(not writes))
    if recovered and writes and not (violations or unresolved or options.keep):
        shutil.rmtree(directory)
    return server, counts, violations, unresolved


def soak(options):
    """Runs rounds until there is enough evidence, and returns the exit status."""
    module, result, all_unresolved = driver.load(options.system), {}, []
    for seed in range(options.seed, options.seed + (1 if options.short else MAX_ROUNDS)):
        server, counts, violations, unresolved = run_round(module, options, seed)
        if options.resume and not result:
            result = results.recorded(options.system).get(server, {})
        results.add(result, counts)
        all_unresolved += unresolved
        parts = result["recipes"] or {"verdicts": result["total"]}
        hits = {name: part["hits"] for name, part in parts.items()}
        print(f"seed {seed}: {server}: hits so far: {hits}", *unresolved, sep="\n", flush=True)
        if options.record:
            results.record(options.system, server, result)
        if violations or min(hits.values()) >= options.hits:
            break
    print(results.summary({server: result}), results.details(result), *violations[:20], sep="\n")
    if violations:
        return VIOLATION
    # The short run shares its machine with other tests, so only safety is checked.
    if options.short:
        return 0 if result["total"]["faults"] else 1
    if min(hits.values()) < options.hits:
        print(f"too few faults hit a write in flight in {MAX_ROUNDS} rounds")
        return 1
    return UNRESOLVED if all_unresolved else 0


def main():
    parser = argparse.ArgumentParser(prog="tests/suites/soak", description=__doc__)
    parser.add_argument(
        "system",
        choices=[*results.systems(), "table"],
        help="`table` rewrites RESULTS.md from the recorded results",
    )
    parser.add_argument(
        "--seed", type=int, default=1, help="the seed of the first round; each further round adds 1"
    )
    parser.add_argument(
        "--short", action="store_true", help="run one round that injects each kind of fault once"
    )
    parser.add_argument(
        "--hits",
        type=int,
        default=100,
        help="run until this many faults have hit a write in flight, for each recipe",
    )
    parser.add_argument(
        "--wrong", action="store_true", help="run the driver's deliberately wrong recipes instead"
    )
    parser.add_argument(
        "--fault", action="append", help="inject only this kind of fault; may be repeated"
    )
    parser.add_argument(
        "--not-applied",
        action="append",
        default=[],
        type=derrno.Status.parse,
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
        results.TABLE.write_text(results.table())
    else:
        process.exit_now(soak(options))


if __name__ == "__main__":
    main()
