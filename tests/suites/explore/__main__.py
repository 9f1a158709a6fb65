"""Runs the ready-made calls through every schedule of faults and rival actions. See README.md."""

import argparse
import asyncio
import collections
import os
import pathlib
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[3]
os.environ.setdefault("DERRNO_SERVERS", "current")  # before `process` reads it
SHARED = "tests/programs/python", "tests/suites/matrix", "systems/zookeeper/live"
sys.path[1:1] = [str(ROOT / directory) for directory in SHARED]
sys.dont_write_bytecode = True

import jetstream
import pins
import registry
import zookeeper
from program import Program
from schedule import Event, title

SYSTEMS = {"nats": jetstream, "zookeeper": zookeeper}
# The timeout of one request, in seconds, for each try of a schedule that may have been disturbed.
TIMEOUTS = 0.3, 0.6, 1.5, 4, 4
# A program mostly waits, for a timeout or to reconnect, so there are many more than cores.
PROGRAMS, LEAST_PROGRAMS_PER_CLIENT = 24, 6
MOST_FAILURES = 5  # a client's exploration then ends


class Exploration:
    """The schedules of one client."""

    def __init__(self, client, command, server, expected, options):
        self.client, self.command, self.server, self.options = client, command, server, options
        self.system = SYSTEMS[client.system]
        self.expected = expected  # the endings that are pinned, or that another client has shown
        self.endings = collections.defaultdict(dict)  # by scenario and title
        self.queue = asyncio.Queue()
        self.failures = self.repeats = 0

    async def settle(self, program, scenario, schedule):
        """Plays a schedule until the machine's speed cannot explain its ending. Returns the last
        run, and what is wrong with it, if anything.
        """
        previous = None
        for timeout in TIMEOUTS:
            run = self.system.Run(self.server, scenario, schedule, timeout)
            has_ended = await program.play(run)
            if run.is_wrong():
                return run, "no limit explains this violation"
            if not has_ended:
                problem = "the program did not follow the protocol"
                if run.is_calling:
                    break
            else:
                expected, ending = self.expected.get(title(scenario, schedule)), run.ending()
                is_sure = run.is_complete() and run.was_prompt()
                has_recurred, previous = is_sure and ending == previous, ending
                # The timeout of the whole call could also have come early.
                has_outage = run.has("outage")
                if expected and ending != expected:
                    problem = f"expected {expected}"
                elif not run.is_complete():
                    problem = "an event did not happen"
                elif expected or (has_recurred if has_outage else is_sure):
                    return run, None
                else:
                    problem = "every run may have been disturbed"
                if has_recurred and not has_outage:
                    break
            self.repeats += 1
        return run, problem

    async def visit(self, program, scenario, schedule):
        run, problem = await self.settle(program, scenario, schedule)
        name = title(scenario, schedule)
        if problem or self.options.verbose:
            heading = f"{'FAILED' if problem else 'ok'} {self.client.name} {name}: {run.ending()}"
            details = *filter(None, [problem]), *run.log, program.recent_errors()
            print(heading, *details, sep="\n  ", flush=True)
        if problem:
            self.failures += 1
            return
        self.endings[scenario.name][name] = self.expected[name] = run.ending()
        if self.options.schedule is None:
            for longer in run.extensions(self.options.events):
                self.queue.put_nowait((scenario, longer))

    async def work(self):
        program = Program(self.command, self.client.environment)
        try:
            while True:
                scenario, schedule = await self.queue.get()
                if self.failures < self.options.failures:
                    await self.visit(program, scenario, schedule)
                self.queue.task_done()
        finally:
            await program.stop()

    async def run(self, programs):
        started = time.monotonic()
        for scenario in scenarios(self.client, self.options):
            self.queue.put_nowait((scenario, self.options.schedule or ()))
        async with asyncio.TaskGroup() as tasks:
            workers = [tasks.create_task(self.work()) for _ in range(programs)]
            await self.queue.join()
            for worker in workers:
                worker.cancel()
        endings = [ending for each in self.endings.values() for ending in each.values()]
        effort = f"{self.repeats} repeats, {time.monotonic() - started:.0f} s"
        print(f"{self.client.name}: {pins.counts(endings)}; {self.failures} failed", end=" ")
        print(f"({effort})", flush=True)

    def totals(self):
        return {
            f"{self.options.events} events, {self.client.system} {scenario}": pins.total(endings)
            for scenario, endings in self.endings.items()
        }


def scenarios(client, options):
    known = SYSTEMS[client.system].SCENARIOS if client.system in SYSTEMS else ()
    return [s for s in known if options.scenario in ("all", s.name) and s.applies(client)]


async def explore(commands, servers, options):
    for server in servers.values():
        await server.connect()
    is_listing = options.record and options.events == pins.LISTED_EVENTS
    expected = {name: {} if is_listing else pins.read(name) for name in servers}
    explorations = [
        Exploration(client, command, servers[client.system], expected[client.system], options)
        for client, command in commands.items()
    ]
    programs = options.programs or max(LEAST_PROGRAMS_PER_CLIENT, PROGRAMS // len(commands))
    await asyncio.gather(*(each.run(programs) for each in explorations))
    return explorations


def matches_totals(exploration):
    pinned = pins.read(pins.TOTALS)
    stale = {key: total for key, total in exploration.totals().items() if pinned.get(key) != total}
    for key, total in stale.items():
        print(f"FAILED {exploration.client.name} {key}: {total}\n  expected {pinned.get(key)}")
    return not stale


def record(exploration):
    pins.write(pins.TOTALS, pins.read(pins.TOTALS) | exploration.totals())
    if exploration.options.events == pins.LISTED_EVENTS:
        system, endings = exploration.client.system, exploration.endings
        entries = {k: v for k, v in pins.read(system).items() if k.split()[0] not in endings}
        for each in endings.values():
            entries |= each
        pins.write(system, entries)


def event(text):
    place, name = text.split(":")
    return Event(int(place), name)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("client", nargs="?", default="all", help="a client, language or system")
    add("scenario", nargs="?", default="all")
    add("schedule", nargs="*", type=event, metavar="PLACE:EVENT", help="show only this schedule")
    add("--events", type=int, choices=range(4), default=2, help="the most in one schedule")
    add("--programs", type=int, help="how many to run at once for each client")
    add("--failures", type=int, default=MOST_FAILURES, help="stop a client after this many")
    add("--record", action="store_true", help="rewrite the pinned files")
    add("-v", "--verbose", action="store_true", help="show every run")
    options = parser.parse_args()
    options.schedule = tuple(options.schedule) or None
    options.verbose |= bool(options.schedule)
    options.has_totals = not options.schedule and options.events >= pins.LISTED_EVENTS
    if options.record and not options.has_totals:
        parser.error(f"--record needs all schedules of at least {pins.LISTED_EVENTS} events")
    options.clients = [c for c in registry.clients(options.client) if scenarios(c, options)]
    if not options.clients:
        choices = (
            f"\n  {', '.join(client.name for client in registry.clients(name))}:"
            f"\n    {', '.join(scenario.name for scenario in system.SCENARIOS)}"
            for name, system in SYSTEMS.items()
        )
        parser.error(f"no such client or scenario; choose from:{''.join(choices)}")
    return options


def main():
    os.chdir(ROOT)
    options = parse_options()
    with tempfile.TemporaryDirectory(prefix="derrno-explore-", ignore_cleanup_errors=True) as home:
        commands, servers = registry.build(options.clients, home), {}
        for name in sorted({client.system for client in commands}):
            directory = pathlib.Path(home, name)
            directory.mkdir()
            servers[name] = SYSTEMS[name].Server(directory)
        explorations = asyncio.run(explore(commands, servers, options))
    for each in explorations:
        if options.record and not each.failures:
            record(each)
    failed = [
        each.client.name
        for each in explorations
        if each.failures or options.has_totals and not matches_totals(each)
    ]
    sys.exit(f"the explorer failed: {', '.join(failed)}" if failed else 0)


if __name__ == "__main__":
    main()
