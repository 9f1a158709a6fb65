"""Input for mypy, which must report exactly the lines marked `wrong`. This file is never run."""

import sqlite3

import derrno
from derrno import NOT_FOUND, Found, InDoubt, Status, Verification, retry, wire

code: Status = derrno.from_error(ValueError())
if code.kind == "not_found" and code.advice == "backoff" or code.lost == "session":
    number: int = code.native
if code.kind == "not_fuond":  # wrong
    pass
derrno.from_error("zookeeper", -4, context="IN_MULTI").may_retry("unique", new_session=False)
sentence: str = code.with_facts(code.facts | derrno.Facts.READ).reason
derrno.from_error(code, facts=code.doubt)  # wrong
code.may_retry("raed")  # wrong
code.native = 5  # wrong


def found(path: str) -> Verification:
    return Found(5) if path else NOT_FOUND


def hit(path: str) -> bool:
    return bool(path)


@retry(5, "unique", verify=found, budget=derrno.Budget(), not_applied=(KeyError, ValueError))
def create(path: str) -> int:
    return len(path)


@retry(5, "single_write", verify=hit)  # wrong
def make(path: str) -> int:
    return len(path)


retry("read", "read")  # wrong
retry(5)  # wrong


@retry(5, "read", facts=derrno.Facts.SENT_ONCE, on_retry=lambda attempt: attempt.number)
async def read(path: str) -> bytes:
    return path.encode()


async def use() -> bytes:
    async for attempt in retry(None, "read", retry_after=lambda error: 1.0):
        with attempt:
            failure: Exception | None = attempt.error
    for attempt in retry(5, "read", reconnect=lambda each: each.lost_leader or each.lost.upper()):
        with attempt as same:
            count: int = same.number
    create(5)  # wrong
    text: str = create("x")  # wrong
    read("x").upper()  # wrong
    return await read("x")


try:
    create("x")
except InDoubt as error:
    doubt: derrno.Doubt = error.doubt
    why: str = error.stop_reason
except sqlite3.Error as error:
    pass
derrno.Zookeeper  # wrong


async def wrappers(js: derrno.JetStream, zk: derrno.ZooKeeper) -> int:
    names: list[str] = zk.get_children(zk.create("/a", makepath=True))
    zk.create("/a", "text")  # wrong
    zk.set("/a", b"").version  # wrong
    zk.create("/a", sequence=True).upper()  # wrong
    zk.reconfig  # wrong
    await js.publish("a", "text")  # wrong
    ack = await js.publish("a", resume=derrno.Resume("id", 0))
    return ack.seq + await (await js.key_value("b")).create("key", b"me")


for decoded in wire.zookeeper("reply", b""), wire.fauna(503, b"{}"):
    if decoded.status is not None:
        decoded.status.name.upper()
    decoded.status.name  # wrong
