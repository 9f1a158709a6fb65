"""The fault matrix's backend for JetStream: three servers, of which clients see the first."""

import contextlib
import subprocess
import types

import servers
from link import Link
from model import NO_COMMIT, NO_SESSION, Backend
from process import free_port, nats_server, until

# Only the cells that change the leader use replicas, so that the others cannot meet an election.
SINGLE, REPLICATED = "single", "replicated"
SHORTEST_WINDOW_NS = 100_000_000


def stream_of(cell):
    if cell.fault in ("window_ends", "resumed_late"):
        return cell.name
    return REPLICATED if cell.fault == "leader_change" else SINGLE


def create(name, replicas):
    # A bucket keeps a history, so that a second copy can be counted.
    bucket = dict(max_msgs_per_subject=64, discard="new", allow_rollup_hdrs=True)
    for stream, subject, more in (name, name, {}), (f"KV_{name}", f"$KV.{name}", bucket):
        config = dict(name=stream, subjects=[f"{subject}.>"], num_replicas=replicas)
        servers.ask(f"STREAM.CREATE.{stream}", config | more)
        servers.leader(stream)


class Servers(Backend):
    framing = "nats"
    independent_messages = reconnects_when_idle = True
    # A request keeps waiting for its reply while the client reconnects.
    needs_timeout = (
        *Backend.needs_timeout,
        *("reply_reset", "reply_partial", "reply_refused", "leader_change"),
    )
    absent = NO_COMMIT | NO_SESSION

    def __init__(self, directory):
        version = subprocess.check_output([*nats_server(), "-v"], text=True).split("v")[-1]
        self.title = f"NATS JetStream {version.strip()}"
        # With `relay`, the servers do not advertise addresses that would bypass a cell's relay.
        servers.start(directory, *(free_port() for _ in range(6)), relay=lambda _, port: port)
        self.ports = list(servers.PORTS)[:1]
        create(SINGLE, replicas=1)
        create(REPLICATED, replicas=3)

    def prepare(self, cell):
        if stream_of(cell) == cell.name:
            create(cell.name, replicas=1)
        return stream_of(cell)

    def subjects(self, cell, key):
        name = stream_of(cell)
        return {name: f"{name}.{key}", f"KV_{name}": f"$KV.{name}.{key}"}

    def is_write(self, cell, request):
        """A request that only mentions the subject, such as a stream lookup, is not the write."""
        subjects = self.subjects(cell, cell.key).values()
        return any(f"PUB {subject} ".encode() in request for subject in subjects)

    def is_reply(self, cell, response):
        return response.startswith((b"MSG", b"HMSG"))

    def count(self, cell, key):
        def from_leader(stream, subject):
            info = servers.ask(f"STREAM.INFO.{stream}", {"subjects_filter": subject})
            return info["cluster"].get("leader") and info["state"]

        states = (
            until("the leader answers", lambda: from_leader(stream, subject))
            for stream, subject in self.subjects(cell, key).items()
        )
        return sum(sum(state.get("subjects", {}).values()) for state in states)

    def end_window(self, cell):
        """Shortens the window instead of waiting for it, until a later ID is forgotten."""
        link = Link(self.ports[0], {})

        def stores_probe():
            ack = link.ask(f"{cell.name}.probe", headers={"Nats-Msg-Id": "probe"})
            return ack.status == "not_an_error" and b"duplicate" not in ack.data

        until("the probe is stored", stores_probe)
        config = servers.ask(f"STREAM.INFO.{cell.name}")["config"]
        # The purge that an update starts can still see the previous window, so there are two.
        for window in 2 * SHORTEST_WINDOW_NS, SHORTEST_WINDOW_NS:
            servers.ask(f"STREAM.UPDATE.{cell.name}", config | {"duplicate_window": window})
        until("the stream has forgotten its IDs", stores_probe)

    @contextlib.contextmanager
    def refusing(self, cell):
        """Sends each publish to a subject without a stream, which is how an election looks."""

        def misdirect(_connection, _direction, data):
            is_write = self.is_write(cell, data)
            return data.replace(b"PUB ", b"PUB nobody.", 1) if is_write else data

        cell.trap = types.SimpleNamespace(intercept=misdirect)
        yield b"NATS/1.0 503"
        cell.trap = None

    def answer_as_stranger(self, request):
        """Replies as a subscriber that is not a stream, and returns the reply."""
        link, inbox, reply = Link(self.ports[0], {}), request.split()[2].decode(), b'{"ok":true}'
        link.send(f"PUB {inbox} {len(reply)}", reply)
        assert link.alive()
        return reply

    def change_leader(self, cells):
        for stream in REPLICATED, f"KV_{REPLICATED}":
            old = servers.leader(stream)

            def has_moved():
                servers.ask(f"STREAM.LEADER.STEPDOWN.{stream}")
                return servers.leader(stream) != old

            until(f"{stream} has another leader", has_moved)
