"""Runs clients through faults against real servers, and checks their outcomes. See README.md."""

import argparse
import collections
import concurrent.futures
import functools
import importlib
import multiprocessing
import multiprocessing.connection
import os
import pathlib
import queue
import resource
import shutil
import sys
import tempfile
import time
import traceback

HERE = pathlib.Path(__file__).resolve().parent
os.environ.setdefault("DERRNO_SERVERS", "current")  # before `process` reads it
sys.path.insert(1, str(HERE.parents[1] / "programs/python"))
sys.dont_write_bytecode = True

import process
import registry
import table
from cell import Cell, Missed, NoProgress, Program, Unsafe
from faults import FAULTS, Election, applies
from model import LOCKED, OPTIONAL

CONCURRENT_SYSTEMS = 4
SLOWEST = ("fluss", "zookeeper", "kafka", "nats")  # these start first
TRIES = 3  # for a cell whose fault did not happen; no other failure is retried
SHOWN_DIALOG = 30  # lines


def concurrently(function, items):
    with concurrent.futures.ThreadPoolExecutor(max(len(items), 1)) as threads:
        return list(threads.map(function, items))


class System:
    """Runs the selected cells of one system."""

    def __init__(self, backend, commands, options):
        self.backend, self.commands, self.options = backend, commands, options
        self.programs, self.passed, self.failed = collections.defaultdict(list), [], []

    def selected(self, client):
        return [
            (write, fault)
            for fault in FAULTS
            for write in client.writes
            if self.options.write in ("all", write) and self.options.fault in ("all", fault)
            if fault not in self.backend.absent and applies(fault, client, write)
        ]

    def needs_election(self, fault):
        return fault == "leader_change" and not self.backend.demote

    def started(self, client, count):
        programs = self.programs[client]
        while len(programs) < count:
            programs.append(Program(self.commands[client], client.environment))
        return programs[:count]

    def attempt(self, client, write, fault, programs, is_last, election=None, defaults=False):
        """Runs a cell and reports it. Returns False if it must be run again."""
        cell, error = Cell(self.backend, client, write, fault, programs), None
        cell.election = election
        try:
            cell.run(FAULTS[fault])
        except (Unsafe, NoProgress, Missed) as failure:
            error = failure
        except (Exception, SystemExit) as failure:  # `process.until` exits
            error = failure
            cell.note(traceback.format_exc())
        if election:
            election.leave()
        title = f"{client.name} {write} {fault}" + (" with default settings" if defaults else "")
        has_passed = isinstance(error, Unsafe) if defaults else error is None
        is_final = is_last or not isinstance(error, Missed)
        errors = "".join(program.take_errors() for program in programs)
        if not has_passed or self.options.verbose:
            label = "ok" if has_passed else "FAILED" if is_final else "repeating"
            reason = f"{type(error).__name__}: {error}" if error else "safe"
            dialog = "\n".join(cell.dialog[:-1][:SHOWN_DIALOG] + cell.dialog[-1:])
            print(f"{label} {title}: {reason}\n{dialog}\n{errors}", flush=True)
        if is_final:
            (self.passed if has_passed else self.failed).append(title)
        if error:
            for program in programs:
                program.stop()
                program.start()
        return is_final

    def run_cell(self, *cell, **options):
        any(self.attempt(*cell, is_last=n == TRIES, **options) for n in range(1, TRIES + 1))

    def run_client(self, client):
        cells, size = self.selected(client), self.backend.processes
        for write, fault in cells:
            if fault == "none":
                writers = 1 if client.writes[write] == LOCKED else size
                self.run_cell(client, write, fault, self.started(client, writers))
        others = [cell for cell in cells if cell[1] != "none" and not self.needs_election(cell[1])]
        idle = queue.Queue()
        for program in self.started(client, min(size, len(others))):
            idle.put(program)

        def run(cell):
            program = idle.get()
            try:
                self.run_cell(client, *cell, [program])
            finally:
                idle.put(program)

        concurrently(run, others)
        setting = client.requires
        if (
            setting
            and setting.fault
            and (
                (setting.write, setting.fault) in cells
                or self.options.write == self.options.fault == "all"
            )
        ):
            program = Program(self.commands[client], client.environment | {"MATRIX_DEFAULTS": "1"})
            self.run_cell(client, setting.write, setting.fault, [program], defaults=True)
            program.stop()

    def run(self, clients):
        concurrently(self.run_client, clients)
        cells = []
        for client in clients:
            own = [cell for cell in self.selected(client) if self.needs_election(cell[1])]
            programs = self.started(client, len(own))
            cells += [(client, *cell, [program]) for cell, program in zip(own, programs)]
        for n in range(1, TRIES + 1):
            if cells:
                election = Election(self.backend, len(cells))
                attempt = functools.partial(self.attempt, is_last=n == TRIES, election=election)
                ended = concurrently(lambda cell: attempt(*cell), cells)
                cells = [cell for cell, has_ended in zip(cells, ended) if not has_ended]


def run_system(name, commands, directory, options):
    """Runs in its own process, because the systems' modules have the same names."""
    started = time.monotonic()
    sys.path.insert(1, str(process.ROOT / "systems" / name / "live"))
    directory.mkdir()
    backend = importlib.import_module("matrix").Servers(directory)
    backend.absent = backend.absent | {
        fault: reason for fault, (hook, reason) in OPTIONAL.items() if not hasattr(backend, hook)
    }
    clients = [client for client in commands if client.system == name]
    system = System(backend, commands, options)
    try:
        system.run(clients)
    finally:
        backend.close()
    counts = f"{len(system.passed)} cells passed, {len(system.failed)} failed"
    print(f"{name}: {counts} in {time.monotonic() - started:.0f} s", *system.failed, sep="\n  ")
    is_ok = system.passed and not system.failed
    if not backend.is_documented:
        print(f"{backend.title} is not the build in {table.PAGE.name}, so its table is not checked")
    elif is_ok and options.client in ("all", name) and options.write == options.fault == "all":
        is_ok = table.is_current(name, table.results(backend, clients), options.record)
    process.exit_now(0 if is_ok else 1)


def run_systems(commands, directory, options):
    names = sorted({client.system for client in commands}, key=lambda s: (s not in SLOWEST, s))
    children = []
    for name in names:
        while len(running := [c.sentinel for c in children if c.is_alive()]) >= CONCURRENT_SYSTEMS:
            multiprocessing.connection.wait(running)
        arguments = name, commands, directory / name, options
        children.append(multiprocessing.Process(target=run_system, args=arguments, name=name))
        children[-1].start()
    for child in children:
        child.join()
    return [child.name for child in children if child.exitcode]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("client", nargs="?", default="all", help="a client, language or system")
    parser.add_argument("write", nargs="?", default="all")
    parser.add_argument("fault", nargs="?", default="all", choices=["all", *FAULTS])
    parser.add_argument("-v", "--verbose", action="store_true", help="show every dialog")
    parser.add_argument("--record", action="store_true", help="rewrite docs/CLIENTS.md")
    options = parser.parse_args()
    os.chdir(process.ROOT)
    multiprocessing.set_start_method("fork")
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))

    clients = [c for c in registry.clients(options.client) if options.write in ("all", *c.writes)]
    if not clients:
        choices = (f"\n  {each.name}: {', '.join(each.writes)}" for each in registry.clients())
        parser.error(f"no such client or write; choose from:{''.join(choices)}")
    # A TemporaryDirectory would be deleted by the first forked process that exits.
    home = tempfile.mkdtemp(prefix="derrno-matrix-")
    try:
        failed = run_systems(registry.build(clients, home), pathlib.Path(home), options)
    finally:
        shutil.rmtree(home, ignore_errors=True)
    if options.client == "all" or options.record:
        if not table.is_current("code only", table.code_only(registry.languages()), options.record):
            failed.append("the table")
    sys.exit(f"the matrix failed: {', '.join(failed)}" if failed else 0)


main()
