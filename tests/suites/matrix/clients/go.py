"""The Go clients, whose programs are in tests/programs/go."""

import os
import re
import subprocess
import tempfile
from pathlib import Path

from model import LOCKED, PLAIN, RECIPE, Client, Setting
from process import ROOT, SERVERS

PINS, PROGRAMS, PACKAGE = ROOT / "tests/setup/go", ROOT / "tests/programs/go", ROOT / "bindings/go"
MODULE = (PACKAGE / "go.mod").read_text().split()[1]
ENVIRONMENT = {  # as in tests/src/go.rs, so that no package is recompiled
    "GOMODCACHE": SERVERS.parent / "go/modules",
    "GOCACHE": SERVERS.parent / "go/cache",
    "GOFLAGS": "-gcflags=all=-dwarf=false -buildvcs=false",
    "GOPROXY": "off",
    "CGO_ENABLED": "0",
}


def build(home, *arguments, **variables):
    command = ["go", "build", "-ldflags=-s -w", "-o", home / "client", *arguments]
    subprocess.run(command, cwd=PROGRAMS, env=os.environ | ENVIRONMENT | variables, check=True)
    return [home / "client"]


def build_with_modules(directory):
    home = Path(tempfile.mkdtemp(dir=directory))
    pins = (PINS / "go.mod").read_text().replace("derrno/tests", "live")
    version = pinned(r"bindings/go (v\S+)", PACKAGE / "derrnozk/go.mod")
    for part in "", "/derrnonats", "/derrnozk":
        pins += f'require {MODULE}{part} {version}\nreplace {MODULE}{part} => "{PACKAGE}{part}"\n'
    (home / "go.mod").write_text(pins)
    (home / "go.sum").write_text((PINS / "go.sum").read_text())
    return build(home, f"-modfile={home}/go.mod", "./matrix")


def build_dqlite(directory):
    """go-dqlite comes from Debian, whose Go packages form a GOPATH instead of modules."""
    home = Path(tempfile.mkdtemp(dir=directory))
    (home / "src" / MODULE).parent.mkdir(parents=True)
    (home / "src" / MODULE).symlink_to(PACKAGE)
    (home / "src/live").symlink_to(PROGRAMS)
    path = f"{home}:{SERVERS}/usr/share/gocode"
    return build(home, "live/dqlite", GO111MODULE="off", GOPATH=path)


def pinned(pattern, file=PINS / "go.mod"):
    return re.search(pattern, file.read_text())[1]


CLIENTS = [
    Client(
        name="nats.go",
        language="Go",
        system="nats",
        version=pinned(r"/nats\.go v(\S+)"),
        command=lambda directory: [*build_with_modules(directory), "nats"],
        writes={"plain": PLAIN, "recipe": RECIPE, "create": RECIPE},
    ),
    Client(
        name="go-zookeeper",
        language="Go",
        system="zookeeper",
        version=pinned(r"/zk v(\S+)"),
        command=lambda directory: [*build_with_modules(directory), "zookeeper"],
        writes={"plain": PLAIN, "create": RECIPE, "sequential": RECIPE, "locked": LOCKED},
    ),
    Client(
        name="go-dqlite",
        language="Go",
        system="dqlite",
        version=pinned(r"(\S+) +\S+-go-dqlite-dev", ROOT / "tests/setup/packages.txt"),
        command=build_dqlite,
        writes={"plain": PLAIN, "returning": PLAIN, "transaction": PLAIN, "recipe": RECIPE},
        transactions=("transaction", "recipe"),
        hides_unsent=("idle_close",),
        requires=Setting("a `sql.Conn` instead of `DB.Exec`", write="plain", fault="reply_reset"),
    ),
]
