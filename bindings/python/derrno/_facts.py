"""Facts about a call, and the reasons for doubt that they clear."""

import enum
from typing import TypeVar

E = TypeVar("E", bound=BaseException)


class Facts(enum.Flag):
    """Something that is known about a call. Facts combine with `|`.

    A fact changes only a code's `effect`, `doubt` and `reason`. If two facts contradict each other,
    the more cautious one wins, except that `READ` always clears all doubt.

    - `SENT_ONCE`: no client library, retransmission, proxy or redirect sent the request more than
      once, and no proxy responded in the server's place.
    - `SINGLE_STEP`: the request is one command or statement, not a script, batch, pipeline,
      procedure or multi-statement query.
    - `UNREPLICATED`: only one server and one stream can receive the request. It is false if a
      second stream, such as one behind a leaf node, captures the subject.
    - `BEFORE_COMMIT`: the request is a statement inside an open transaction, and does not commit
      it, explicitly or implicitly.
    - `RESENT`: the client resends by itself, so it may have sent the request before.
    - `SEVERAL_STEPS`: the request has several steps, and an earlier one may have been applied.
    - `NOT_SENT`: the attempt that failed sent nothing.
    - `READ`: the request writes nothing.
    """

    SENT_ONCE = 1
    SINGLE_STEP = 2
    UNREPLICATED = 4
    BEFORE_COMMIT = 8
    RESENT = 16
    SEVERAL_STEPS = 32
    NOT_SENT = 64
    READ = 128


class Doubt(enum.Flag):
    """The reasons why a failed write may have been applied. It is empty if there is no doubt.

    - `EARLIER_COPY`: you, your client or a proxy may already have sent the request. See
      `Facts.SENT_ONCE`.
    - `EARLIER_STEP`: an earlier step of the request may have been applied. See `Facts.SINGLE_STEP`.
    - `OTHER_REPLICA`: another replica may have applied the request. See `Facts.UNREPLICATED`.
    - `COMMIT`: the request may have included a commit. See `Facts.BEFORE_COMMIT`.
    - `UNKNOWN`: any other reason, such as a missing response. Only `Facts.NOT_SENT` and
      `Facts.READ` clear it, and it is never combined with another reason.
    """

    EARLIER_COPY = 1
    EARLIER_STEP = 2
    OTHER_REPLICA = 4
    COMMIT = 8
    UNKNOWN = 16


NO_FACTS = Facts(0)

# Each operation on an `enum.Flag` is a call to Python code, so classification uses their bits.
SENT_ONCE, SINGLE_STEP = Facts.SENT_ONCE.value, Facts.SINGLE_STEP.value
RESENT, SEVERAL_STEPS = Facts.RESENT.value, Facts.SEVERAL_STEPS.value
NOT_SENT, READ = Facts.NOT_SENT.value, Facts.READ.value
EARLIER_STEP, UNKNOWN = Doubt.EARLIER_STEP.value, Doubt.UNKNOWN.value


def checked(facts: object) -> Facts:
    """Returns an argument named `facts`, or raises TypeError if it has the wrong type."""
    if not isinstance(facts, Facts):
        raise TypeError(f"facts must be a derrno.Facts, such as Facts.READ, not {facts!r}")
    return facts


def attach(error: E, facts: Facts) -> E:
    """Records facts on an exception, where `from_error` finds them."""
    vars(error)["_derrno_facts"] = attached(error) | facts.value
    return error


def attached(error: BaseException) -> int:
    return int(vars(error).get("_derrno_facts", 0))
