"""Checks that a request can be applied by one server even though another server rejects it.

Arguments: a directory, then eight ports.
"""

import itertools
import sys

import process
import scenario
import servers
from link import Link, api, must_succeed

DIRECTORY, HUB, LEAF, *CLUSTER = sys.argv[1], *map(int, sys.argv[2:])
numbers = itertools.count()


def rejected_but_applied(what, native, send, is_applied):
    """Repeats a request with new names until the error `native` wins the race against the response
    of the server that applies the request.
    """

    def attempt():
        name = f"n{next(numbers)}"
        response = send(name)
        is_rejected = response.status == "failed" and response.code.native == native
        # Most rejected requests are not applied, so a short wait leaves time for more attempts.
        return is_rejected and process.within(1, lambda: is_applied(name)) and [response.code]

    [code] = process.until(what, attempt)
    scenario.show(what, code)
    scenario.effect_seen(code, True)


def two_streams():
    """A hub and a leaf node each have a stream for the same subjects. Each stream has a single
    copy, so this shows why `unreplicated` also requires that only one stream receives the request.
    """
    address = f"127.0.0.1:{process.free_port()}"
    hub = servers.server(DIRECTORY, HUB, "domain: hub", f'leafnodes {{listen: "{address}"}}')
    hub.up()
    remote = f'leafnodes {{remotes: [{{url: "nats://{address}"}}]}}'
    leaf = servers.server(DIRECTORY, LEAF, "domain: leaf", remote)
    leaf.up()
    near, far = Link(LEAF, {}), Link(HUB, {})
    must_succeed(far, "STREAM.CREATE.hub", {"name": "hub", "subjects": ["both.*"]})
    config = {"name": "leaf", "subjects": ["both.*"], "max_msg_size": 100}
    must_succeed(near, "STREAM.CREATE.leaf", config)

    def is_stored(name):
        last = {"last_by_subj": f"both.{name}"}
        return api(far, "STREAM.MSG.GET.hub", last).status == "not_an_error"

    for what, native, body, headers in [
        ("the message expects the hub's stream", 10060, b"", {"Nats-Expected-Stream": "hub"}),
        ("the message is too large for the leaf's stream", 10054, bytes(101), {}),
    ]:
        rejected_but_applied(
            what, native, lambda name: Link(LEAF, {}).ask(f"both.{name}", body, headers), is_stored
        )
    leaf.end()
    hub.end()


def odd_member():
    """One member of a cluster has stricter settings than the others."""
    lenient, strict = ("strict: false", "strict: true") if process.CURRENT else ("", "")
    settings = [f"{strict}\nlimits {{max_ack_pending: 10}}", lenient, lenient]
    servers.start(DIRECTORY, *CLUSTER, jetstream=settings)
    odd, other, _ = servers.PORTS
    servers.make("orders")

    def create(name, **config):
        request = {"stream_name": "orders", "config": {"durable_name": name} | config}
        return api(Link(odd, {}, timeout=5), f"CONSUMER.DURABLE.CREATE.orders.{name}", request)

    def exists(name):
        info = api(Link(other, {}, timeout=0.5), f"CONSUMER.INFO.orders.{name}")
        return info.status == "not_an_error"

    # The metadata leader checks a request before it commits it, so another server has to lead.
    servers.SERVERS[odd].end()
    servers.ask("INFO")  # only a metadata leader answers
    servers.SERVERS[odd].start()
    servers.SERVERS[odd].up()
    rejected_but_applied(
        "one member has a lower limit",
        10121,
        lambda name: create(name, ack_policy="explicit", max_ack_pending=11),
        exists,
    )
    if process.CURRENT:  # 2.9 has no strict mode
        rejected_but_applied(
            "one member rejects unknown fields", 10025, lambda name: create(name, unknown=1), exists
        )


two_streams()
odd_member()
