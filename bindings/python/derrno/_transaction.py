"""A psycopg transaction block that knows whether its commit was sent."""

from __future__ import annotations

import contextlib
import contextvars
from collections.abc import Iterator
from typing import Any

from ._facts import Facts, attach
from ._traceback import contexts, is_caught_by

_DISCONNECTED = "UNKNOWN"  # the names are those of libpq's PQtransactionStatus()
_FAILED = ("INERROR", _DISCONNECTED)

# For each attempt in progress, the transactions that it has committed.
commits: contextvars.ContextVar[tuple[list[object], ...]]
commits = contextvars.ContextVar("derrno.commits", default=())


class transaction:
    """Runs a `with` or `async with` block as one transaction of a psycopg 3 connection.

    If the transaction fails before its commit is sent, the exception has `Facts.BEFORE_COMMIT`, so
    `retry(30, "transaction", new_session=True)` reruns it even after a lost connection. Once it
    has committed, any failure of the same attempt is in doubt. `psycopg.Rollback` propagates like
    any other exception, so that the loop does not report a success.

    Raises TypeError for any other connection. Raises RuntimeError if the connection is already in
    a transaction, if the block ends the transaction with an SQL statement, or if it catches an
    error that aborted the transaction. psycopg's own block would then return without committing.
    It cannot detect a statement that also begins a new transaction, such as `COMMIT AND CHAIN`.
    """

    def __init__(self, connection: Any) -> None:
        if not hasattr(connection, "pgconn"):
            raise TypeError(f"expected a psycopg 3 connection, not {type(connection).__name__}")
        self._connection = connection

    def __enter__(self) -> None:
        self._stack: Any = contextlib.ExitStack()
        with self._beginning():
            self._stack.enter_context(self._connection.transaction())
        self._stack.enter_context(self._running())

    def __exit__(self, *error: object) -> None:
        self._stack.__exit__(*error)
        self._record(error[1])

    async def __aenter__(self) -> None:
        self._stack = contextlib.AsyncExitStack()
        with self._beginning():
            await self._stack.enter_async_context(self._connection.transaction())
        self._stack.enter_context(self._running())

    async def __aexit__(self, *error: object) -> None:
        await self._stack.__aexit__(*error)
        self._record(error[1])

    def _record(self, error: object) -> None:
        if error is None:
            for attempt in commits.get():
                attempt.append(self)

    def _state(self) -> str:
        return str(self._connection.info.transaction_status.name)

    @contextlib.contextmanager
    def _beginning(self) -> Iterator[None]:
        if self._state() not in ("IDLE", _DISCONNECTED):
            raise RuntimeError("the connection is already in a transaction; commit or roll it back")
        try:
            yield
        except Exception as error:
            attach(error, Facts.BEFORE_COMMIT)
            raise

    @contextlib.contextmanager
    def _running(self) -> Iterator[None]:
        try:
            yield
        except Exception as error:
            # If the transaction is intact, the error may be that of a write to another server.
            if self._state() in _FAILED:
                _mark_uncommitted(error)
            elif self._state() == "IDLE":
                attach(error, Facts.SEVERAL_STEPS)
            raise
        if self._state() in _FAILED:
            raise RuntimeError("the block caught an error that aborted its transaction")
        if self._state() == "IDLE":
            raise RuntimeError("the block must not run COMMIT or ROLLBACK")


def _mark_uncommitted(error: Exception) -> None:
    """Also marks the errors that psycopg's own cleanup replaced, as at the end of `executemany`."""
    attach(error, Facts.BEFORE_COMMIT)
    for earlier in contexts(error, None)[1:]:
        if not is_caught_by(earlier, "psycopg"):
            break
        attach(earlier, Facts.BEFORE_COMMIT)
