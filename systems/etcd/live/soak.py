"""The soak driver for etcd, using grpcio. A key's version counts how many times it was written."""

import base64
import contextlib

import grpc
from driver import Driver, Writer, frozen_by
from members import leads, post, start
from process import free_port, until


def field(number, data):
    """Encodes a protobuf field that is up to 127 bytes long."""
    return bytes([number << 3 | 2, len(data)]) + data


@contextlib.contextmanager
def connect(port, transaction=False, require_leader=False, timeout=1):
    options = [(f"grpc.{name}_reconnect_backoff_ms", 200) for name in ("initial", "max")]
    with grpc.insecure_channel(f"127.0.0.1:{port}", options) as channel:
        call = channel.unary_unary("/etcdserverpb.KV/" + ("Txn" if transaction else "Put"))

        def write(value):
            put = field(1, f"soak/{value}".encode())
            call(
                field(2, field(2, put)) if transaction else put,
                timeout=timeout,
                metadata=[("hasleader", "true")] * require_leader,
            )

        grpc.channel_ready_future(channel).result(2)
        yield write


class Cluster(Driver):
    name = "etcd"
    faults = (*Driver.faults, "transfer", *5 * ["transfer_to_frozen"])

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.settings = {
            "heartbeat-interval": 100,
            "election-timeout": random.choice([1000, 1500]),
            "pre-vote": random.choice(["true", "false"]),
            "snapshot-count": random.choice([500, 10_000]),
        }
        self.members = start(directory, [free_port() for _ in range(6)], self.settings)
        self.nodes = list(self.members.values())
        self.version = post(self.leader_port(), "maintenance/status")[1]["version"]

    def writers(self):
        styles = [{}, dict(transaction=True, timeout=3), dict(require_leader=True)]
        direct = [
            Writer(f"member {port}, {style}", dict(port=port, **style), lanes=6, pace=0.25)
            for port, style in zip(self.members, styles)
        ]
        return [*direct, Writer("relayed", dict(port=self.relay(min(self.members))), pace=0.25)]

    def read(self):
        keys = post(
            self.leader_port(),
            "kv/range",
            key="soak/",
            range_end=base64.b64encode(b"soak0").decode(),
        )[1]["kvs"]
        return [
            int(base64.b64decode(each["key"])[5:])
            for each in keys
            for _ in range(int(each["version"]))
        ]

    def leader_port(self):
        return until("a member leads", lambda: next(filter(leads, self.members), None))

    def leader(self):
        return self.members[self.leader_port()]

    @contextlib.contextmanager
    def transfer(self, aim, frozen=False):
        leader = self.leader_port()
        target = self.random.choice([port for port in self.members if port != leader])
        member = post(target, "maintenance/status")[1]["header"]["member_id"]
        with frozen_by(aim, [self.members[target].pid] if frozen else []):
            with contextlib.suppress(OSError):
                post(leader, "maintenance/transfer-leadership", timeout=0.3, targetID=member)
            yield

    def transfer_to_frozen(self, aim):
        """The leader drops proposals until it abandons the transfer."""
        return self.transfer(aim, frozen=True)
