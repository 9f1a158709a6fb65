#!/usr/bin/env python3
"""Gives the Rust and Go tests access to process.py and relay.py.

Each line of standard input is a Python expression, and its value is printed as one line. The
servers, relays and ports that it creates are released at the end of the input.
"""

import sys

import process
from relay import Relay

names = {**vars(process), "Relay": Relay, "arguments": sys.argv[1:]}
for line in sys.stdin:
    print(eval(line, names), flush=True)
