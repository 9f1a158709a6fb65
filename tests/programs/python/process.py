"""Helpers for starting, freezing and polling processes and sockets.

A multithreaded process keeps running for a moment after kill() returns, so each helper waits for
its signal to take effect. On timeout, the helper exits with an error message.
"""

import atexit
import collections
import contextlib
import ctypes
import os
import pathlib
import signal
import socket
import subprocess
import sys
import time

TIMEOUT = 60  # seconds
TRIES = 5  # `until` tries at least this often, so that one slow attempt cannot use up its timeout
ROOT = pathlib.Path(__file__).resolve().parents[3]
SERVERS = (
    ROOT / os.environ.get("CARGO_TARGET_DIR", "target") / "servers"
)  # where `make` unpacks Debian packages
CURRENT = os.environ.get("DERRNO_SERVERS") == "current"  # use current releases instead of Debian's


def server(program):
    """Returns the command prefix that runs an unpacked program, such as "usr/sbin/nginx"."""
    return [str(ROOT / "tests/setup/server"), program]


def go_program(name, directory="bin"):
    """Returns the path of a program that tests/setup/servers.mk builds with Go."""
    path = SERVERS.parent / "go" / directory / name
    if not path.exists():
        sys.exit(f"{path} is missing; run `make setup-verify`")
    return str(path)


def nginx(home, port, settings):
    """Starts nginx with `settings` in its `http` block, and waits until it listens on `port`."""
    kinds = "client_body", "proxy", "fastcgi", "uwsgi", "scgi"
    paths = "".join(f"{kind}_temp_path {home}/{kind};\n" for kind in kinds)
    config, log = home / "nginx.conf", home / "error.log"
    config.write_text(
        f"daemon off; master_process off; pid {home}/pid; error_log {log};\n"
        + ("user root;\n" if os.geteuid() == 0 else "")
        + f"events {{ worker_connections 64; }}\nhttp {{\n{paths}{settings}}}\n"
    )
    command = [*server("usr/sbin/nginx"), "-p", home, "-c", config, "-e", log]
    started = Server(command, log, lambda: is_listening(port))
    started.up()
    return started


def nats_server():
    """Returns the command prefix that runs Debian's nats-server, or the current release if CURRENT
    is set. DERRNO_NATS selects an older series, such as "2.10"; see tests/setup/servers.mk.
    """
    if older := os.environ.get("DERRNO_NATS"):
        return [go_program("nats-server", f"nats-{older}")]
    return [go_program("nats-server")] if CURRENT else server("usr/sbin/nats-server")


class NotYet(Exception):
    """An unexpected response. `until` and `within` keep polling when this is raised."""


def exit_now(status=0):
    """Exits without finalizing the interpreter, which can abort the process while pyfluss's threads
    are running.
    """
    atexit._run_exitfuncs()
    sys.stdout.flush()
    os._exit(status)


def until(what, found, seconds=TIMEOUT, tries=TRIES):
    """Polls `found` until it returns a true value, and returns that value. Ignores connection
    errors and exits on timeout.
    """
    errors = []
    if result := within(seconds, found, errors, tries):
        return result
    print(f"timed out after {seconds} s waiting until {what} ({errors[-1:]})", file=sys.stderr)
    sys.exit(1)


def within(seconds, found, errors=None, tries=1):
    """Like `until`, but returns None after `seconds`."""
    end = time.monotonic() + seconds
    while time.monotonic() < end or tries > 0:
        tries -= 1
        try:
            if result := found():
                return result
        except (OSError, EOFError, NotYet) as error:
            if errors is not None:
                errors[:] = [repr(error)]  # the exception would keep the attempt's sockets open
        waited = time.monotonic() - (end - seconds)
        time.sleep(min(max(0.01, waited / 10), 0.1))


def wait(what, event):
    """Waits for a `threading.Event`."""
    assert event.wait(TIMEOUT), f"timed out after {TIMEOUT} s waiting until {what}"


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def states(pid):
    """Counts the threads of a process by state. The result is empty if the process is gone."""
    count = collections.Counter()
    for thread in os.listdir(f"/proc/{pid}/task") if os.path.exists(f"/proc/{pid}/task") else ():
        with (
            contextlib.suppress(FileNotFoundError, ProcessLookupError),
            open(f"/proc/{pid}/task/{thread}/stat") as stat,
        ):
            count[stat.read().rsplit(")", 1)[1].split()[0]] += 1
    return count


def freeze(*pids):
    """Stops every thread of the given processes."""
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
    for pid in pids:
        until(f"process {pid} stops", lambda: set(states(pid)) == {"T"})


def thaw(*pids):
    """Resumes every thread of the given processes."""
    for pid in pids:
        os.kill(pid, signal.SIGCONT)
    for pid in pids:
        until(f"process {pid} resumes", lambda: (count := states(pid)) and "T" not in count)


@contextlib.contextmanager
def frozen(*pids):
    try:
        freeze(*pids)
        yield
    finally:
        thaw(*pids)


def unread(port, client=None):
    """Returns the number of bytes received on a port but not yet read, from all clients or only
    from `client`.
    """
    peer = f":{client.getsockname()[1]:04X}" if client else ""
    total = 0
    for table in "/proc/net/tcp", "/proc/net/tcp6":
        with open(table) as lines:
            for line in lines:
                _, local, remote, state, queues, *_ = line.split()
                if (
                    local.endswith(f":{port:04X}") and remote.endswith(peer) and state != "0A"
                ):  # skip listening sockets
                    total += int(queues.split(":")[1], 16)
    return total


@contextlib.contextmanager
def refusing():
    """Reserves a port that refuses connections."""
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        yield bound.getsockname()[1]


_CLAIMS = []


def free_port():
    """Reserves a loopback port until this program exits.

    The port is below the ephemeral range if possible. Binding the UDP port with the same number
    serves as a lock between test processes, and the kernel releases that lock on exit.
    """
    first = int(pathlib.Path("/proc/sys/net/ipv4/ip_local_port_range").read_text().split()[0])
    for port in range(10_000, first if first > 11_000 else 65_535):
        claim = socket.socket(type=socket.SOCK_DGRAM)
        try:
            claim.bind(("127.0.0.1", port))
            with socket.socket() as probe:
                probe.bind(("127.0.0.1", port))
        except OSError:
            claim.close()
            continue
        _CLAIMS.append(claim)
        return port
    sys.exit("no port is free")


def child(command, **options):
    """Starts a process that is killed when this program exits."""
    parent, prctl = os.getpid(), ctypes.CDLL(None).prctl  # loading is not safe after a fork

    def end_with_parent():
        signal.signal(
            signal.SIGXFSZ, signal.SIG_IGN
        )  # a write past the file size limit then fails, as on a full disk
        prctl(1, signal.SIGKILL)  # PR_SET_PDEATHSIG
        if os.getppid() != parent:
            os._exit(1)

    return subprocess.Popen(command, preexec_fn=end_with_parent, **options)


class Server:
    """A server that can be killed and restarted. It is killed when this program exits."""

    def __init__(self, command, log, ready):
        self.command, self.log, self.ready = command, log, ready
        self.start()

    def start(self):
        with open(self.log, "ab") as log:
            self.process = child(self.command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.pid = self.process.pid

    def up(self):
        """Waits until the server is ready. The timeout is longer than usual, because several
        servers may start at once.
        """
        return until(f"the server is ready ({self.log})", self.ready, 5 * TIMEOUT)

    def end(self, how=signal.SIGKILL):
        """Sends a signal and waits for the server to exit."""
        self.process.send_signal(how)
        self.process.wait(TIMEOUT)
