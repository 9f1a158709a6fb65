"""Ends a lock holder's session during an idempotent write, and checks that neither the loop nor
the predicate in docs/PYTHON.md overwrites the next holder's data. Argument: the server's port.
"""

import logging
import sys

import derrno
import tenacity
from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import SessionExpiredError
from process import TIMEOUT, until

logging.disable()


def connect(**options):
    client = KazooClient(f"127.0.0.1:{sys.argv[1]}", timeout=TIMEOUT, **options)
    client.start(TIMEOUT)
    return client


def owner_after(loop):
    """Returns the data that remains after the old holder has run its write in `loop`."""
    old, new, writes = connect(), connect(), []
    old.ensure_path("/owner")
    assert old.Lock("/lock").acquire(timeout=TIMEOUT)
    session = old.client_id

    @old.add_listener
    def write_as_the_session_ends(state):  # kazoo opens a new session once this returns
        if state == KazooState.LOST and not writes:
            writes.append(old.set_async("/owner", b"old"))

    def end_session():  # The old holder may take its session back before it is closed.
        connect(client_id=session).stop()
        return writes

    def write():
        if writes:
            return old.set_async("/owner", b"old").get(timeout=TIMEOUT)
        until("the session ends", end_session)
        assert new.Lock("/lock").acquire(timeout=TIMEOUT)
        new.set("/owner", b"new")
        until("kazoo opens a new session", lambda: old.connected)
        return writes[0].get(timeout=TIMEOUT)

    try:
        loop(write)()
    except (SessionExpiredError, derrno.InDoubt) as error:
        assert isinstance(error.__cause__ or error, SessionExpiredError), error
    data, _ = new.get("/owner")
    old.stop()
    new.stop()
    return data


def again(error):
    return derrno.from_error(error).may_retry("idempotent")


stop = tenacity.stop_after_attempt(2)
assert owner_after(tenacity.retry(retry=tenacity.retry_if_exception(again), stop=stop)) == b"new"
assert owner_after(derrno.retry(TIMEOUT, "idempotent")) == b"new"
# This option is wrong for a lock holder, which shows that the scenario detects a retry.
assert owner_after(derrno.retry(TIMEOUT, "idempotent", new_session=True)) == b"old"
