"""Runs enqueue.c of docs/C.md against PostgreSQL. Arguments: a free port, the program."""

import sys

import lossy
from postgres import OWNER, Postgres

port, program = int(sys.argv[1]), sys.argv[2]
link = Postgres(port).link()
link.do("CREATE TABLE jobs (id text PRIMARY KEY)")


def enqueue(job, lose):
    def command(proxy):
        return [program, f"host=127.0.0.1 port={proxy} user={OWNER} dbname=postgres sslmode=disable", job]

    outcome = lossy.run(command, port, b"INSERT", lose).partition(":")[0]
    stored = link.value(f"SELECT count(*) FROM jobs WHERE id = '{job}'")
    print(f"{job}, {lose} lost: {outcome}, {stored} stored")


enqueue("a", "nothing")
enqueue("b", "request")
enqueue("c", "response")
enqueue("a", "nothing")
