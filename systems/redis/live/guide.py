"""Runs examples/event-loop.c against Redis. Arguments: the server's port and the
compiled program.
"""

import socket
import subprocess
import sys

from process import TIMEOUT
from relay import Relay

port, program = int(sys.argv[1]), sys.argv[2]
relay = Relay(port)


def ask(command):
    with socket.create_connection(("127.0.0.1", port)) as link:
        link.sendall(f"{command}\r\nQUIT\r\n".encode())
        return link.makefile().read().split()


def push(job, lose):
    relay.lose_once(lose, b"RPUSH")
    done = subprocess.run(
        [program, str(relay.port), job],
        stdout=subprocess.PIPE,
        text=True,
        timeout=TIMEOUT,
        check=False,
    )
    outcome = done.stdout.strip().partition(" (")[0]
    print(f"{job}, {lose} lost: {outcome}, {ask('LRANGE jobs 0 -1').count(job)} stored")


push("first", "nothing")
push("second", "request")
push("third", "response")
ask("SET jobs not-a-list")
push("fourth", "nothing")
