"""Starts an etcd cluster, and sends requests to its HTTP gateway."""

import base64
import json
import urllib.error
import urllib.request

import process
from derrno._native import by_text


def post(port, path, timeout=process.TIMEOUT, token=None, **body):
    """Sends a request and returns (succeeded, response)."""
    body = {
        name: base64.b64encode(each.encode()).decode() if name in ("key", "value") else each
        for name, each in body.items()
    }
    request = urllib.request.Request(
        f"http://127.0.0.1:{port}/v3/{path}",
        json.dumps(body).encode(),
        {"Authorization": token} if token else {},
    )
    try:
        with urllib.request.urlopen(request, timeout=timeout) as answer:
            return True, json.load(answer)
    except urllib.error.HTTPError as error:
        return False, json.load(error)


def code_of(response):
    """Returns the code for an error response."""
    code = by_text("etcd", None, response["message"].encode())
    assert code is not None, response
    return code


def metric(client, name):
    with urllib.request.urlopen(f"http://127.0.0.1:{client}/metrics") as metrics:
        return sum(int(line.rpartition(b" ")[2]) for line in metrics if line.startswith(name))


def leads(client):
    status = post(client, "maintenance/status")[1]
    return "header" in status and status.get("leader") == status["header"]["member_id"]


def member(home, client, peer, settings):
    own = {
        "name": f"m{peer}",
        "data-dir": home / str(peer),
        "log-level": "error",
        "logger": "zap",
    } | settings
    own |= {f"{who}-client-urls": f"http://127.0.0.1:{client}" for who in ("listen", "advertise")}
    own |= {
        f"{who}-peer-urls": f"http://127.0.0.1:{peer}" for who in ("listen", "initial-advertise")
    }
    command = [process.go_program("etcd"), *(f"--{name}={value}" for name, value in own.items())]
    return process.Server(
        command, home / f"log{peer}", lambda: post(client, "kv/range", key="x")[0]
    )


def start(home, ports, settings):
    """Starts a member for each pair of client and peer ports, and returns them by client port."""
    settings = settings | {
        "initial-cluster": ",".join(f"m{peer}=http://127.0.0.1:{peer}" for peer in ports[1::2])
    }
    members = {
        client: member(home, client, peer, settings)
        for client, peer in zip(ports[::2], ports[1::2])
    }
    for each in members.values():
        each.up()
    return members
