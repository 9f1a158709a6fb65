"""Checks how many everyday errors the retry loop turns into `InDoubt` when the server is healthy.

The errors are those on the error handling pages of nats-py, kazoo and pyfluss.
"""

import derrno
import scenario

# The number of errors that each system provokes, and how many of them may be in doubt: 9 of 56.
LIMITS = {"nats": (29, 1), "zookeeper": (15, 5), "fluss": (12, 3)}


def provoke(system, facts, state, reads, others, run=lambda call: call()):
    """Makes calls that must fail, and checks that none of them changes the result of `state`.

    `reads` and `others` map descriptions to functions, which are passed to `run`. `facts` is true
    of every call to the server.
    """
    in_doubt = []
    for operation, calls in ("read", reads), ("single_write", others):
        known = facts | derrno.Facts.READ if operation == "read" else facts
        for what, call in calls.items():
            before = state()
            try:
                derrno.retry(0, operation, facts=facts)(run)(call)
            except derrno.InDoubt as error:
                assert operation == "single_write", f"{what}: {error}"
                code = derrno.from_error(error.__cause__, facts=known)
                in_doubt.append(what)
            except Exception as error:  # the client's own, so existing `except` clauses work
                code = derrno.from_error(error, facts=known)
                assert code.effect == "not_applied", f"{what}: {code}"
            else:
                raise AssertionError(f"{what}: no error")
            assert not code.unlisted, f"{what}: {code.note}"
            assert state() == before, f"{what}: {code}, but the data changed"
            scenario.show(f"everyday: {what}", code)
    total, limit = LIMITS[system]
    assert len(reads) + len(others) == total
    assert len(in_doubt) <= limit, f"more than {limit} errors are in doubt: {in_doubt}"
