"""Checks how many everyday errors leave a write in doubt when the server is healthy.

The errors are those on the error handling pages of nats-py, kazoo and pyfluss.
"""

import derrno
import scenario

# The number of errors that each system provokes, and how many of them may be in doubt: 6 of 56.
LIMITS = {"nats": (29, 0), "zookeeper": (15, 4), "fluss": (12, 2)}


def provoke(system, facts, state, reads, others, run=lambda call: call()):
    """Makes calls that must fail, and checks that none of them changes the result of `state`.

    `reads` and `others` map descriptions to functions, which are passed to `run`. `facts` is true
    of every call to the server.
    """
    in_doubt = []
    for calls, known in (reads, facts | derrno.Fact.READ), (others, facts):
        for what, call in calls.items():
            before = state()
            try:
                run(call)
            except Exception as error:
                code = derrno.from_error(error, facts=known)
            else:
                raise AssertionError(f"{what}: no error")
            assert not code.unlisted, f"{what}: {code.note}"
            assert state() == before, f"{what}: {code}, but the data changed"
            scenario.show(f"everyday: {what}", code)
            if code.effect != "not_applied":
                in_doubt.append(what)
    total, limit = LIMITS[system]
    assert len(reads) + len(others) == total
    assert len(in_doubt) <= limit, f"more than {limit} errors are in doubt: {in_doubt}"
