"""Provokes errors that etcd's election service returns after it has committed the candidate's key.

Arguments: a directory and four free ports.
"""

import base64
import concurrent.futures
import contextlib
import itertools
import pathlib
import sys

import process
import scenario
from derrno import Facts
from members import code_of, leads, metric, post, start

SETTINGS = {"unsafe-no-fsync": "true"}  # a slow disk would cause elections
MEMBERS = start(pathlib.Path(sys.argv[1]), [int(port) for port in sys.argv[2:]], SETTINGS)
PORT = next(iter(MEMBERS))
# A user must have access to every key of a lease, so the restricted users get their own leases.
SHARED_LEASE = 5
LEASES = {"token": 6, "denied": 7}
CANDIDATES = 8
WATCHERS = b"etcd_debugging_mvcc_watcher_total "
pool = concurrent.futures.ThreadPoolExecutor(CANDIDATES)
numbers = itertools.count()


def must(path, **body):
    """Retries a request until it succeeds, because it can fail during a leadership transfer."""

    def attempt():
        succeeded, response = post(PORT, path, **body)
        return succeeded and response

    return process.until(f"{path} succeeds", attempt)


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def campaign(election, port=PORT, **options):
    lease = LEASES.get(election, SHARED_LEASE)
    return post(port, "election/campaign", name=encoded(election), lease=lease, **options)[1]


def candidate_key(election):
    return f"{election}/{LEASES.get(election, SHARED_LEASE):x}"


def key_exists(key, token=None):
    return "kvs" in must("kv/range", key=key, token=token)


def check_stored(what, election, response, token=None):
    code = code_of(response)
    scenario.show(what, code)
    scenario.effect_seen(code, key_exists(candidate_key(election), token))


def during_transfers():
    """The read that follows the commit fails if the leader changes at that moment."""
    ids = {port: post(port, "maintenance/status")[1]["header"]["member_id"] for port in MEMBERS}
    failures = []
    running = True

    def keep_campaigning(port):
        while running:
            election = f"race{next(numbers)}"
            # A proposal that is forwarded during a transfer may be dropped without a response.
            with contextlib.suppress(TimeoutError):
                response = campaign(election, port, timeout=2)
                if "leader changed" in response.get("message", ""):
                    failures.append((election, response))

    def transfer():
        if leader := next(filter(leads, MEMBERS), None):
            (other,) = set(MEMBERS) - {leader}
            with contextlib.suppress(TimeoutError):
                post(leader, "maintenance/transfer-leadership", timeout=2, targetID=ids[other])
        return failures

    ports = itertools.islice(itertools.cycle(MEMBERS), CANDIDATES)
    candidates = [pool.submit(keep_campaigning, port) for port in ports]
    try:
        process.until("a campaign sees the leader change", transfer, 5 * process.TIMEOUT)
    finally:
        running = False
    for candidate in candidates:
        candidate.result()
    check_stored("a campaign during leadership transfers", *failures[0])


def log_in(user):
    return must("auth/authenticate", name=user, password=user)["token"]


def add_user(user, **permission):
    must("auth/user/add", name=user, password=user)
    must("auth/role/add", name=user)
    must("auth/user/grant", user=user, role=user)
    if permission:
        keys = {name: encoded(key) for name, key in permission.items()}
        must("auth/role/grant", name=user, perm={"permType": "READWRITE", **keys})


def waiting_campaign(election, token=None):
    """Starts a campaign that waits for an earlier candidate, whose key is `<election>/first`."""
    must("kv/put", key=f"{election}/first", token=token)
    process.until("earlier watches have ended", lambda: metric(PORT, WATCHERS) == 0)
    result = pool.submit(campaign, election, token=token)
    process.until("the campaign watches that key", lambda: metric(PORT, WATCHERS) == 1)
    return result


def with_authentication():
    add_user("root")
    add_user("wide", key="token/", range_end="token0")
    add_user("narrow", key=candidate_key("denied"))

    result = waiting_campaign("anonymous")
    must("auth/enable")
    root = log_in("root")
    must("kv/deleterange", key="anonymous/first", token=root)
    what = "authentication is enabled while a campaign waits"
    check_stored(what, "anonymous", result.result(), root)

    result = waiting_campaign("token", log_in("wide"))
    must("auth/user/changepw", name="wide", password="changed", token=root)
    must("kv/deleterange", key="token/first", token=root)
    check_stored("the token is revoked while a campaign waits", "token", result.result(), root)

    narrow = log_in("narrow")
    what = "a campaign by a user who may access only its own key"
    check_stored(what, "denied", campaign("denied", token=narrow), root)
    code = code_of(post(PORT, "kv/put", key="other", token=narrow)[1]).with_facts(Facts.SINGLE_STEP)
    scenario.show("a put by that user", code)
    scenario.effect_seen(code, key_exists("other", root))


for lease in SHARED_LEASE, *LEASES.values():
    must("lease/grant", ID=lease, TTL=3600)
during_transfers()
with_authentication()
