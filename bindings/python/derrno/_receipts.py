"""Commits a ZooKeeper transaction exactly once, by creating a receipt in the same transaction."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Callable, Sequence
from typing import Any, cast

# kazoo has no type hints.
from kazoo import exceptions  # type: ignore[import-untyped]
from kazoo.client import KazooClient  # type: ignore[import-untyped]
from kazoo.handlers.threading import KazooTimeoutError  # type: ignore[import-untyped]
from kazoo.protocol import serialization  # type: ignore[import-untyped]
from kazoo.protocol.states import KeeperState  # type: ignore[import-untyped]
from kazoo.security import READ_ACL_UNSAFE  # type: ignore[import-untyped]

from ._facts import NO_FACTS, Facts, attach
from ._foreign import CONNECTION_HANDLER, LAST_SESSION, SESSION_MODE, attribute
from ._from_error import from_error
from ._native import Status
from ._retry import NOT_FOUND, RULED_OUT, Attempt, Found, InDoubt, Stop, Verification, refusal
from ._wrapper import Loops, random_id

_CANCELED = b"canceled"
EPHEMERAL, SEQUENTIAL = 1, 2  # the flags of a create
_is_random_id = re.compile("[0-9a-f]{32}").fullmatch


class LockLost(exceptions.KazooException):  # type: ignore[misc]
    """Raised if a write was not applied because its lock has been released or lost."""

    derrno_status = Status("zookeeper", "NONODE", "LOCK_CHECK")


class Connection:
    """A kazoo client and its retry loops."""

    def __init__(
        self,
        client: KazooClient,
        timeout: float | None,
        attempt_timeout: float,
        on_retry: Callable[[Attempt], Any] | None,
    ) -> None:
        self.client, self._attempt_timeout = client, attempt_timeout
        self.loops = Loops(timeout, NO_FACTS, on_retry, self.is_closed, new_session=True)

    def is_closed(self) -> bool:
        return self.client.client_state in (KeeperState.CLOSED, KeeperState.AUTH_FAILED)

    def session(self) -> int:
        """Returns the ID of the current session, or raises an error if there is no connection."""
        if current := self.client.client_id:
            return cast(int, current[0])
        if self.client.client_state == KeeperState.AUTH_FAILED:
            error = exceptions.AuthFailedError()
        elif self.client.client_state == KeeperState.CLOSED:
            error = exceptions.ConnectionClosedError("Connection has been closed")
        else:
            error = exceptions.ConnectionLoss("the client is reconnecting")
        raise attach(error, Facts.NOT_SENT)

    def ask(self, start: Callable[..., Any], *args: object) -> Any:
        """Sends one request, and waits for its response."""
        self.session()  # kazoo would queue the request for as long as it is disconnected
        response = start(*args)
        response.wait(self._attempt_timeout)  # the timeout of gevent's `get` is not an Exception
        if not response.ready():
            raise KazooTimeoutError(f"no response within {self._attempt_timeout} s")
        return response.get()

    def multi(self, operations: Sequence[Any]) -> list[Any]:
        """Sends one transaction. Returns kazoo's results, which are exceptions if it failed."""
        transaction = self.client.transaction()
        transaction.operations = operations
        return cast("list[Any]", self.ask(transaction.commit_async))


class FirstSession:
    """The session in which a call began. In a later one, the caller's ephemeral nodes and locks may
    belong to a successor, even with the same paths and versions.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        # While kazoo replaces an expired session, its state and ID are as before its first one.
        handler = attribute(connection.client, CONNECTION_HANDLER)
        had_session = attribute(handler, SESSION_MODE) is not False
        self._id: int | None = attribute(connection.client, LAST_SESSION)
        self._has_expired = connection.client.client_state == KeeperState.EXPIRED_SESSION or (
            had_session and not self._id and not connection.is_closed()
        )

    def check(self) -> None:
        """Stops the call if that session has ended."""
        if not self._has_expired:
            current = self._connection.session()
            self._id = self._id or current  # the call may have begun before there was a session
            if current == self._id:
                return
        reason = "the session in which the call began has expired"
        raise Stop("session_lost", reason) from exceptions.SessionExpiredError(reason)


def _raising(results: list[Any]) -> list[Any]:
    """Returns the results of a transaction, or raises the error of the operation that failed."""
    for result in results:  # The operations before that one are rolled back.
        if isinstance(result, Exception) and not isinstance(result, exceptions.RolledBackError):
            raise result
    return results


def after_locks(locks: Sequence[Any], results: list[Any]) -> list[Any]:
    """Returns the results that follow the checks of the locks."""
    for check, result in zip(locks, results):
        if isinstance(result, exceptions.NoNodeError):
            raise LockLost(f"the lock {check.path} has been lost")
    return _raising(results)[len(locks) :]


class Receipts:
    """A directory of receipts. An empty receipt shows that its attempt was applied. One that has
    data was created alone, which prevents its attempt from ever being applied.
    """

    def __init__(self, connection: Connection, directory: str) -> None:
        self.connection, self.directory = connection, directory
        loops = connection.loops
        self._writing = loops.make("single_write", verify=_Write.verify)
        self._deleting = loops.make("idempotent", on_retry=None)
        self.size = len(self.creation(self.choose(), False).serialize())

    def commit(self, locks: Sequence[Any], operations: Sequence[Any]) -> list[Any] | None:
        """Returns the result of each operation, or None if the results were lost."""
        write = _Write(self, locks, operations)
        try:
            return self._writing._send(_Write.send, write)
        except InDoubt as doubt:
            doubt.receipt = write.receipt and self.connection.client.chroot + write.receipt
            raise

    def settle(self, receipt: str | None) -> bool:
        try:
            directory, _, name = str(receipt).rpartition("/")
            on_server = self.connection.client.chroot + self.directory
            if directory != on_server or not _is_random_id(name):
                mistake = ValueError(f"{receipt!r} is not a receipt in {on_server}")
                raise refusal(mistake, resumed=True)
            loop = self.connection.loops.make("idempotent", resumed=True)
            return loop._send(self._must_settle, f"{self.directory}/{name}")
        except InDoubt as doubt:
            doubt.receipt = receipt
            raise

    def _must_settle(self, receipt: str) -> bool:
        if (was_applied := self.cancel(receipt, is_ephemeral=False)) is None:
            raise exceptions.OperationTimeoutError("the receipt was removed while it was read")
        return was_applied

    def choose(self) -> str:
        return f"{self.directory}/{random_id()}"

    def creation(self, receipt: str, is_ephemeral: bool) -> Any:
        """Returns the operation that creates a receipt. Nobody may change it, and anybody may read
        it, so that settling does not depend on the application's ACLs.
        """
        path, flags = self.connection.client.chroot + receipt, EPHEMERAL * is_ephemeral
        return serialization.Create(path, b"", READ_ACL_UNSAFE, flags)

    def cancel(self, receipt: str, is_ephemeral: bool) -> bool | None:
        """Cancels an attempt, unless it has been applied. Returns whether it has, or None if its
        receipt disappeared between the two requests.
        """
        connection, client = self.connection, self.connection.client
        request = client.create_async, receipt, _CANCELED, READ_ACL_UNSAFE, is_ephemeral
        with contextlib.suppress(exceptions.NodeExistsError):
            with contextlib.suppress(exceptions.NoNodeError):
                connection.ask(*request)
                return False
            self.create_directory()
            connection.ask(*request)
            return False
        # A receipt never changes, so even a server that lags cannot give a wrong answer.
        if (stat := connection.ask(client.exists_async, receipt)) is None:
            return None
        if stat.dataLength:
            return False
        if stat.ephemeralOwner not in (0, connection.session()):
            raise exceptions.OperationTimeoutError("the session that made the write has not ended")
        return True

    def create_directory(self) -> None:
        """Does not create the parents, whose data and ACLs are for the application to choose."""
        try:
            with contextlib.suppress(exceptions.NodeExistsError):
                self.connection.ask(self.connection.client.create_async, self.directory)
            return
        except Exception as error:
            failure = error
        raise attach(self.explained(failure), Facts.NOT_SENT)

    def explained(self, error: Exception) -> Exception:
        """kazoo's errors do not name a node, so this one would seem to be about the caller's."""
        if isinstance(error, exceptions.NoNodeError):  # A handler for that must not catch it.
            missing = ValueError("the directory is missing; create its parent first")
            error = attach(missing, Facts.NOT_SENT)
        reason = str(error) or type(error).__name__
        error.args = (f"cannot create a receipt in {self.directory}: {reason}",)
        return error

    def delete(self, receipt: str) -> None:
        """Starts to delete a receipt, and repeats that in the background if it is lost."""
        client = self.connection.client

        def check(response: Any) -> None:
            error = response.exception
            if error and from_error(error).may_retry("idempotent", new_session=True):
                client.handler.spawn(repeat)

        def repeat() -> None:
            with contextlib.suppress(Exception):  # A leftover is harmless.
                self._deleting._send(self.connection.ask, client.delete_async, receipt)

        with contextlib.suppress(Exception):  # The write is done, whatever happens here.
            client.delete_async(receipt).rawlink(check)


class _Write:
    """One transaction, with the receipt and the session of its latest attempt."""

    receipt: str | None = None
    session: int | None = None

    def __init__(self, receipts: Receipts, locks: Sequence[Any], operations: Sequence[Any]) -> None:
        self.receipts, self.connection = receipts, receipts.connection
        self.locks, self.operations = locks, operations
        only_creates = all(isinstance(each, serialization.Create) for each in operations)
        self.first_session = None if only_creates else FirstSession(self.connection)
        changes = [each for each in operations if not isinstance(each, serialization.CheckVersion)]
        ephemeral = [getattr(each, "flags", 0) & EPHEMERAL for each in changes]
        self.has_ephemeral = any(ephemeral)
        # The end of the session undoes such a write. Its receipt goes too, so it is repeated.
        self.is_ephemeral = self.has_ephemeral and all(ephemeral)

    def send(self) -> list[Any]:
        receipt, *results = self._multi()
        if isinstance(receipt, exceptions.NoNodeError):
            self.receipts.create_directory()
            receipt, *results = self._multi()
        if isinstance(receipt, Exception) and not isinstance(receipt, exceptions.RolledBackError):
            raise self.receipts.explained(receipt)
        results = after_locks(self.locks, results)
        self.receipts.delete(cast(str, self.receipt))
        return results

    def _multi(self) -> list[Any]:
        if self.first_session:
            self.first_session.check()
        self.session, self.receipt = self.connection.session(), self.receipts.choose()
        creation = self.receipts.creation(self.receipt, self.is_ephemeral)
        return self.connection.multi([creation, *self.locks, *self.operations])

    def verify(self) -> Verification:
        assert self.receipt
        # The server rejects the requests of a session that has ended, so a cancellation has to last
        # only as long as the session that sent the attempt.
        was_applied = self.receipts.cancel(self.receipt, self.connection.session() == self.session)
        if not was_applied:
            return NOT_FOUND if was_applied is None else RULED_OUT
        if self.has_ephemeral and self.connection.session() != self.session:
            if self.is_ephemeral:  # the receipt is about to go
                return NOT_FOUND
            raise Stop("session_lost", "the write was applied, but its ephemeral node is gone")
        self.receipts.delete(self.receipt)
        return Found(None)
