"""The Rust clients, which share the program bindings/rust/examples/matrix.rs."""

import os
import re
import subprocess

from model import LOCKED, PLAIN, RECIPE, Client, Setting
from process import ROOT, SERVERS

CRATE, TARGET = ROOT / "bindings/rust", SERVERS.parent / "clients"
# Removed as in tests/src/cargo.rs, so that no crate is recompiled.
CALLER = ("CARGO_PKG_", "CARGO_MANIFEST_", "OUT_DIR")


def build():
    variables = {name: value for name, value in os.environ.items() if not name.startswith(CALLER)}
    command = ["cargo", "build", "-q", "--locked", "--all-features", "--example=matrix"]
    subprocess.run(command, cwd=CRATE, env=variables | {"CARGO_TARGET_DIR": TARGET}, check=True)
    return TARGET / "debug/examples/matrix"


def client(name, system, writes, **fields):
    return Client(
        name=name,
        language="Rust",
        system=system,
        version=re.search(f'"{name}"\nversion = "(.*)"', (CRATE / "Cargo.lock").read_text())[1],
        command=lambda _: [build(), system],
        writes={PLAIN: PLAIN} | writes,
        **fields,
    )


CLIENTS = [
    client("async-nats", "nats", {RECIPE: RECIPE, "create": RECIPE}),
    client(
        "zookeeper-client", "zookeeper", {"create": RECIPE, "sequential": RECIPE, LOCKED: LOCKED}
    ),
    # A record that is queued when the connection closes can stall until the caller's timeout.
    client(
        "fluss-rs",
        "fluss",
        {RECIPE: RECIPE},
        requires=Setting("`writer_buffer_wait_timeout_ms`"),
        has_timeout=False,
        hides_unsent=("down", "idle_close"),
    ),
]
