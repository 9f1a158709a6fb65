"""Runs the enqueue.c example from docs/C.md against PostgreSQL. Arguments: a free port and the
compiled program.
"""

import subprocess
import sys

from postgres import OWNER, Postgres
from process import TIMEOUT
from relay import Relay

port, program = int(sys.argv[1]), sys.argv[2]
link, relay = Postgres(port).link(), Relay(port)
link.do("CREATE TABLE jobs (id text PRIMARY KEY)")


def enqueue(job, lose):
    relay.lose_once(lose, b"INSERT")
    command = [
        program,
        f"host=127.0.0.1 port={relay.port} user={OWNER} dbname=postgres sslmode=disable",
        job,
    ]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT, check=False)
    outcome = done.stdout.strip().partition(" (")[0]
    stored = link.value(f"SELECT count(*) FROM jobs WHERE id = '{job}'")
    print(f"{job}, {lose} lost: {outcome}, {stored} stored")


enqueue("a", "nothing")
enqueue("b", "request")
enqueue("c", "response")
enqueue("a", "nothing")
