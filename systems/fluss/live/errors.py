"""Runs all scenarios on one cluster. The arguments are an empty directory and the program built
from bindings/rust/examples/fluss.rs.
"""

import pathlib
import re
import sys
import traceback

import derrno
import everyday
import failures
import process
import raw
import refusals
import scenario
from stage import Stage

SCENARIOS = [
    refusals.connecting,
    refusals.databases_and_tables,
    refusals.partitions,
    refusals.administration,
    refusals.reads,
    refusals.writes,
    refusals.permissions,
    refusals.recreated_table,
    everyday.errors,
    raw.log_table,
    raw.primary_key_table,
    raw.in_sync_set,
    failures.frozen_followers,
    failures.demoted_leader,
    failures.killed_leader,
    failures.example,
    failures.full_buffer,
    raw.lake,
    refusals.corrupt_log,
    refusals.broken_servers,
]
LOG_FRAGMENTS = [
    "Failed to initialize fluss client connection to bootstrap servers",
    "Failed to establish connection to server",
    "have no authorization to operate",
    "The fetching offset .* is out of range",
    "retrying .* Error: REQUEST_TIME_OUT",
    "fail. Error: NOT_ENOUGH_REPLICAS_EXCEPTION",
    "fail. Error: NOT_LEADER_OR_FOLLOWER",
    "fail. Error: UNKNOWN_TABLE_OR_BUCKET_EXCEPTION",
]


def error_texts(stage):
    """Checks that the text of each error, as an application would log it, is classified with the
    same effect as the error's code.

    The kind may be unknown, because some texts contain several codes.
    """
    for what, client, code, text in stage.errors:
        # A log line does not show which call failed, so it has no facts, and a failed connection
        # may belong to a writer's later attempt.
        context = 0 if code.name == "NETWORK_EXCEPTION" else code.context
        code, found = derrno.Status(code.domain, code.native, context), scenario.recognize(text)
        assert found.effect == code.effect and found.kind in (code.kind, "unknown"), (
            f"{what}: {client.name} reports {code}, but its text is {found}:\n{text}"
        )


def java_log(stage):
    """Checks how derrno classifies the Java client's log lines and exception messages."""
    lines = stage.java_log.read_text().splitlines() + [
        line
        for _, client, _, text in stage.errors
        if client is stage.java
        for line in text.splitlines()
    ]
    for fragment in LOG_FRAGMENTS:
        matching = [line for line in lines if re.search(fragment, line)]
        assert matching, f"the Java client did not print {fragment!r}"
        scenario.show(f"the Java client prints `{fragment}`", scenario.recognize(matching[0]))


def main():
    stage = Stage(pathlib.Path(sys.argv[1]), sys.argv[2])
    for run in *SCENARIOS, error_texts, java_log:
        run(stage)
    stage.fluss.close()


if __name__ == "__main__":
    try:
        main()
    except BaseException:  # including SystemExit; a failed run must not finalize pyfluss either
        traceback.print_exc()
        process.exit_now(1)
    process.exit_now()
