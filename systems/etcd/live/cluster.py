"""Provokes errors in a two-member etcd cluster through its HTTP gateway, including writes that fail
but are applied.

One member is frozen while the other has writes pending. Arguments: a directory and four free ports.
"""

import contextlib
import itertools
import pathlib
import sys
import threading

import derrno
import grpc
import process
import scenario
from members import code_of, leads, metric, post, start

HOME, PORTS = pathlib.Path(sys.argv[1]), [int(port) for port in sys.argv[2:]]
LARGE = "v" * 1_400_000  # the request size limit is 1.5 MiB
UNAVAILABLE = 14  # the gRPC status of timeouts and leader changes
numbers = itertools.count()


def answered(path, **body):
    """Like `post`, but repeats a request that an election interrupts."""

    def attempt():
        result = post(LEADER, path, **body)
        return result[1].get("code") != UNAVAILABLE and result

    return process.until(f"{path} is answered", attempt)


def failed(what, path, **body):
    succeeded, answer = answered(path, **body)
    assert not succeeded, f"{what}: {answer}"
    code = code_of(answer)
    scenario.show(what, code)
    return code


def key_exists(key):
    """Returns whether a key exists, retrying because reads can fail during an election."""
    read = process.until(
        "a read succeeds", lambda: (answer := post(LEADER, "kv/range", key=key))[0] and answer
    )
    return "kvs" in read[1]


def refused():
    failed("a put without a key", "kv/put", value="v")
    for what, more in (
        ("a put with an unknown lease", {"lease": 7}),
        ("a put that is too large", {"value": LARGE + LARGE[:200_000]}),
        ("a put with ignore_value on a missing key", {"ignore_value": True}),
    ):
        scenario.effect_seen(failed(what, "kv/put", key="refused", **more), key_exists("refused"))
    answered("lease/grant", ID=5, TTL=600)
    failed("an existing lease", "lease/grant", ID=5, TTL=600)
    failed("a future revision", "kv/range", key="a", revision=99)
    revision = answered("kv/put", key="a", value="v")[1]["header"]["revision"]
    answered("kv/compaction", revision=revision)
    failed("a revision that was compacted", "kv/range", key="a", revision=1)
    failed("a login while authentication is disabled", "auth/authenticate", name="me", password="x")
    failed("enabling authentication without a root user", "auth/enable")
    failed("a missing member", "cluster/member/remove", ID=5)
    with grpc.insecure_channel(f"127.0.0.1:{LEADER}") as channel:
        try:
            channel.unary_unary("/etcdserverpb.KV/Put")(b"", timeout=process.TIMEOUT)
        except grpc.RpcError as error:
            scenario.show("a put without a key, by grpcio", derrno.from_error(error))


def without_a_quorum():
    """The leader appends a write to its log without a quorum.

    The same member is then re-elected, because the other member lacks that entry.
    """
    leader = process.until("a member leads", lambda: next(filter(leads, MEMBERS), None))
    (other,) = set(MEMBERS) - {leader}
    key = f"late{next(numbers)}"
    with process.frozen(MEMBERS[other].pid):
        code = code_of(post(leader, "kv/put", key=key, value="v")[1])
    scenario.check_effect(code, applied := key_exists(key))
    if not applied or code.name != "ErrTimeout":
        return False  # an election came first
    scenario.show("a put while the other member is frozen", code)
    scenario.effect_seen(code, applied)
    return True


def during_a_transfer():
    """A leader drops all writes while it waits for the target of a leadership transfer to take
    over.
    """
    leader = process.until("a member leads", lambda: next(filter(leads, MEMBERS), None))
    (other,) = set(MEMBERS) - {leader}
    target = post(other, "maintenance/status")[1]["header"]["member_id"]
    key, logged = f"dropped{next(numbers)}", len(MEMBERS[leader].log.read_text())

    def transfer():
        with contextlib.suppress(
            TimeoutError
        ):  # the request never completes if the transfer is aborted
            post(leader, "maintenance/transfer-leadership", timeout=2, targetID=target)

    with process.frozen(MEMBERS[other].pid):
        thread = threading.Thread(target=transfer)
        thread.start()
        process.within(
            2, lambda: "starts to transfer leadership" in MEMBERS[leader].log.read_text()[logged:]
        )
        _, answer = post(leader, "kv/put", key=key, value="v")
    thread.join()
    code = code_of(answer)
    if code.name != "ErrProposalDropped":
        return False  # the write arrived before or after the transfer
    scenario.show("a put during a leadership transfer", code)
    process.until("a later write succeeds", lambda: post(leader, "kv/put", key="a", value="v")[0])
    scenario.effect_seen(code, key_exists(key))
    return True


def over_the_quota():
    """Four writes pass the quota check and are applied, but the writes that exceed the quota return
    an error.
    """
    answers = {}

    def put(key):
        answers[key] = post(LEADER, "kv/put", key=key, value=LARGE)

    received_puts = b'grpc_server_msg_received_total{grpc_method="Put"'
    before = metric(LEADER, received_puts)
    puts = [threading.Thread(target=put, args=(f"quota{n}",)) for n in range(4)]
    with process.frozen(FOLLOWER):
        for each in puts:
            each.start()
        process.until(
            "the member has all writes", lambda: metric(LEADER, received_puts) == before + 4
        )
    for each in puts:
        each.join()
    refused = {
        key: code_of(answer) for key, (succeeded, answer) in answers.items() if not succeeded
    }
    codes = {code for key, code in refused.items() if code.name == "ErrNoSpace" and key_exists(key)}
    if not codes:
        return False  # on a busy machine the writes may time out first
    (code,) = codes
    scenario.show("a put that goes over the quota", code)
    scenario.effect_seen(code, True)
    code = failed("a put after it", "kv/put", key="quota", value="v")
    scenario.effect_seen(code, key_exists("quota"))
    return True


def cluster(name):
    """Starts a cluster. Returns the members by port, the leader's port and the follower's process
    ID.
    """
    home = HOME / name
    home.mkdir()
    # Commit each write immediately, so that it counts towards the quota.
    members = start(
        home,
        PORTS,
        {"quota-backend-bytes": 4_000_000, "backend-batch-limit": 1, "log-level": "info"},
    )
    leader = process.until("a member leads", lambda: next(filter(leads, members), None))
    return (
        members,
        leader,
        next(server.pid for client, server in members.items() if client != leader),
    )


MEMBERS, LEADER, FOLLOWER = cluster("first")
refused()
process.until("a write is dropped", during_a_transfer)
process.until("a write that timed out is applied", without_a_quorum)
for n in range(20):
    if over_the_quota():
        break
    for each in MEMBERS.values():
        each.end()
    MEMBERS, LEADER, FOLLOWER = cluster(f"again{n}")
