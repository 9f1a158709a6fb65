"""The wrapper for kazoo."""

from __future__ import annotations

import contextlib
import math
import re
import types
from collections.abc import Callable, Sequence
from typing import Any, Literal, cast, overload

# kazoo has no type hints.
from kazoo import exceptions  # type: ignore[import-untyped]
from kazoo.client import KazooClient  # type: ignore[import-untyped]
from kazoo.handlers.threading import KazooTimeoutError  # type: ignore[import-untyped]
from kazoo.protocol.paths import normpath  # type: ignore[import-untyped]
from kazoo.protocol.states import KeeperState, ZnodeStat  # type: ignore[import-untyped]
from kazoo.recipe.counter import Counter  # type: ignore[import-untyped]
from kazoo.retry import KazooRetry  # type: ignore[import-untyped]
from kazoo.security import ACL, OPEN_ACL_UNSAFE  # type: ignore[import-untyped]

from ._facts import NO_FACTS, Doubt, Facts, attach
from ._from_error import from_error
from ._retry import (
    NOT_FOUND,
    RULED_OUT,
    Attempt,
    Found,
    InDoubt,
    Verification,
    attempts,
    refusal,
    retry,
    stop_reason,
)
from ._wrapper import (
    DEFAULT_TIMEOUT,
    Loops,
    check_bytes,
    check_identifies,
    check_wait,
    checked_id,
    resumable,
)

Watch = Callable[[Any], object] | None

_JUTE_MAXBUFFER = 0xFFFFF
_ATTEMPT_TIMEOUT = 10  # seconds; kazoo's default session timeout
# Sizes on the wire, in bytes. A string or a buffer starts with its length.
_INT, _REQUEST_HEADER, _MULTI_HEADER = 4, 8, 9
_VERSIONS = range(-1, 2**31)
_is_node = re.compile(r"(?:/(?!\.\.?(?:/|\Z))[^/\x00-\x1f\x7f-\x9f]+)+").fullmatch


class ZooKeeper:
    """Wraps a `KazooClient`. Each method retries its own request, and never your code.

    A method returns what kazoo returns. It raises `InDoubt` if a write may have been applied, and
    otherwise kazoo's own exception. An invalid argument raises `TypeError` or `ValueError` before
    anything is sent, or `InDoubt` if the call is `resumed`. The wrapper is thread-safe. Use
    `client` for anything that it lacks, such as locks.

    No retry starts after `timeout` seconds, and an attempt waits `attempt_timeout` seconds for its
    response. Nothing is queued while kazoo reconnects. A request continues in a new session if the
    old one expires, so use `set_locked` for a write that relies on a lock. On a client that is
    stopped or has not been started, a call fails at once.

    `facts` and `on_retry` are as for `derrno.retry`. `max_request_size` is the servers'
    `jute.maxbuffer`. It limits a whole request, including its path and ACL, because a server
    responds to a larger one by closing the connection.
    """

    def __init__(
        self,
        client: KazooClient,
        timeout: float | None = DEFAULT_TIMEOUT,
        *,
        attempt_timeout: float = _ATTEMPT_TIMEOUT,
        facts: Facts = NO_FACTS,
        on_retry: Callable[[Attempt], Any] | None = None,
        max_request_size: int = _JUTE_MAXBUFFER,
    ) -> None:
        if not isinstance(client, KazooClient):
            raise TypeError(f"expected a KazooClient, not {type(client).__name__}")
        if not isinstance(max_request_size, int) or max_request_size <= 0:
            raise ValueError(f"max_request_size must be positive, not {max_request_size!r}")
        check_wait("attempt_timeout", attempt_timeout)
        self.client, self._attempt_timeout = client, attempt_timeout
        self._max_request_size = max_request_size
        self._loops = Loops(timeout, facts, on_retry, self._is_closed, new_session=True)
        self._creating = self._unique(resumed=False)

    # The writes that are applied exactly once.

    def create_once(self, path: str, data: bytes = b"", *, resumed: bool = False) -> str:
        """Creates a persistent node exactly once, and returns its path.

        If the node exists with the same data, the call succeeds. If it has other data, the call
        raises `NodeExistsError`. To repeat a call that ended in doubt, pass `resumed=True`.

        Telling the two apart requires the permission to read the node. If a response is lost and
        the node has been changed by then, the call ends in doubt. If it has been deleted, it is
        created again; use `create_sequential_once` for nodes that a consumer deletes.
        """
        return self._create_once(path, data, False, resumed, check_bytes)

    def claim(
        self, path: str, data: bytes, ephemeral: bool = False, *, resumed: bool = False
    ) -> str:
        """Creates a node for which clients compete, or raises `NodeExistsError` if a rival has it.

        `data` must identify the caller, and must not be empty. An ephemeral node counts as the
        caller's only if the current session owns it. The limits of `create_once` apply.
        """
        return self._create_once(path, data, bool(ephemeral), resumed, check_identifies)

    def create_sequential_once(
        self, parent: str, data: bytes = b"", id: str | None = None, *, resumed: bool = False
    ) -> str | None:
        """Creates the sequential node `parent/id-0000000001` exactly once, even if a consumer
        deletes it at once. Returns its path, or None if an earlier copy created it and it can no
        longer be found.

        `id` consists of visible ASCII characters other than "/", and is random by default. To
        repeat a call that ended in doubt, pass `id=error.resume.id` and `resumed=True`.

        The same transaction creates the node `parent-tokens/id`, which makes the server reject a
        second copy. Delete these tokens once no call can be repeated. `parent` must exist.
        """
        try:
            if resumed and id is None:
                raise ValueError("a resumed call needs the ID of the earlier one")
            id = checked_id(id)
            if "/" in id:
                raise ValueError(f"the ID must not contain a slash: {id!r}")
            _check_node(parent)
            _check_node(token := f"{parent}-tokens/{id}")
            check_bytes(data)
            steps = self.client.transaction()
            steps.create(token)
            steps.create(f"{parent}/{id}-", data, sequence=True)
            self._check_transaction(steps)
        except (TypeError, ValueError) as mistake:
            raise refusal(mistake, resumed)
        try:
            created = self._idempotent(resumed)._send(self._create_with_token, parent, steps)
        except InDoubt as doubt:
            raise resumable(doubt, id)
        return created or self._find_sequential(parent, id)

    def set_locked(self, lock: Any, path: str, data: bytes, *, resumed: bool = False) -> ZnodeStat:
        """Sets a node's data only while `lock`, a kazoo `Lock`, is held. Returns the node's stat.

        The server checks the lock's node in the same transaction. If the lock has been lost, or
        `path` does not exist, the call raises `NoNodeError`. It raises `ValueError` if the lock was
        never acquired, or has been released.

        The write may be applied more than once, but only under the lock, so make one call at a time
        for each path. If a response is lost and the session then expires, the call ends in doubt.
        """
        try:
            _check_node(path)
            check_bytes(data)
            if not hasattr(lock, "is_acquired") or not hasattr(lock, "node"):
                raise TypeError(f"expected a kazoo Lock, not {type(lock).__name__}")
            if not lock.is_acquired:  # a contender that is still waiting has a node too
                raise ValueError("the lock has not been acquired")
            steps = self.client.transaction()
            steps.check(f"{lock.path}/{lock.node}", 0)
            steps.set_data(path, data)
            self._check_transaction(steps)
        except (TypeError, ValueError) as mistake:
            raise refusal(mistake, resumed)
        return self._idempotent(resumed)._send(self._commit, steps)[-1]

    # kazoo's reads, which are retried after any temporary error.

    def get(self, path: str, watch: Watch = None) -> tuple[bytes, ZnodeStat]:
        """Returns a node's data and stat."""
        found = self._loops.read._send(self._ask, self.client.get_async, path, watch)
        return cast("tuple[bytes, ZnodeStat]", found)

    def exists(self, path: str, watch: Watch = None) -> ZnodeStat | None:
        """Returns a node's stat, or None if it does not exist."""
        return self._loops.read._send(self._ask, self.client.exists_async, path, watch)

    @overload
    def get_children(
        self, path: str, watch: Watch = None, include_data: Literal[False] = False
    ) -> list[str]: ...
    @overload
    def get_children(
        self, path: str, watch: Watch = None, *, include_data: Literal[True]
    ) -> tuple[list[str], ZnodeStat]: ...
    def get_children(self, path: str, watch: Watch = None, include_data: bool = False) -> Any:
        """Returns the names of a node's children, and with `include_data` also its stat."""
        ask = self.client.get_children_async
        return self._loops.read._send(self._ask, ask, path, watch, include_data)

    def get_acls(self, path: str) -> tuple[list[ACL], ZnodeStat]:
        """Returns a node's ACL and stat."""
        found = self._loops.read._send(self._ask, self.client.get_acls_async, path)
        return cast("tuple[list[ACL], ZnodeStat]", found)

    def sync(self, path: str) -> str:
        """Makes the server catch up with the leader."""
        return cast(str, self._loops.read._send(self._ask, self.client.sync_async, path))

    # kazoo's writes. One that may have been applied is not resent, and raises `InDoubt`.

    @overload
    def create(
        self,
        path: str,
        value: bytes | None = b"",
        acl: Sequence[ACL] | None = None,
        ephemeral: bool = False,
        sequence: bool = False,
        makepath: bool = False,
        include_data: Literal[False] = False,
    ) -> str: ...
    @overload
    def create(
        self,
        path: str,
        value: bytes | None = b"",
        acl: Sequence[ACL] | None = None,
        ephemeral: bool = False,
        sequence: bool = False,
        makepath: bool = False,
        *,
        include_data: Literal[True],
    ) -> tuple[str, ZnodeStat]: ...
    def create(
        self,
        path: str,
        value: bytes | None = b"",
        acl: Sequence[ACL] | None = None,
        ephemeral: bool = False,
        sequence: bool = False,
        makepath: bool = False,
        include_data: bool = False,
    ) -> Any:
        """Creates a node. A lost response raises `InDoubt`; `create_once` would go on.

        `makepath` calls `ensure_path` for a missing parent, which remains even if the call fails.
        """
        acl = acl or self.client.default_acl
        self._check_write(path, value, acl or OPEN_ACL_UNSAFE)
        flags = bool(ephemeral), bool(sequence), False, bool(include_data)
        request = self.client.create_async, path, value, acl, *flags
        try:
            return self._loops.single_write._send(self._ask, *request)
        except exceptions.NoNodeError:
            if not makepath:
                raise
        self.ensure_path(normpath(path, trailing=bool(sequence)).rpartition("/")[0], acl)
        return self._loops.single_write._send(self._ask, *request)

    def ensure_path(self, path: str, acl: Sequence[ACL] | None = None) -> str | bool:
        """Creates a node and its missing ancestors. Returns the path, or True if it exists.

        Each request has its own timeout. If one fails, the ancestors that were created remain.
        """
        acl = acl or self.client.default_acl
        self._check_write(path, b"", acl or OPEN_ACL_UNSAFE)
        if self.exists(path):
            return True
        parent, _, name = normpath(path).rpartition("/")
        if name:
            self.ensure_path(parent, acl)
        return self._loops.idempotent._send(self._create_if_missing, path, acl)

    def set(self, path: str, value: bytes | None, version: int = -1) -> ZnodeStat:
        """Sets a node's data. A lost response raises `InDoubt`."""
        self._check_write(path, value, None, version)
        request = self.client.set_async, path, value, version
        return self._loops.single_write._send(self._ask, *request)

    def set_acls(self, path: str, acls: Sequence[ACL], version: int = -1) -> ZnodeStat:
        """Sets a node's ACL. A lost response raises `InDoubt`."""
        self._check_size(self._size(path) + _acl_size(acls) + _version_size(version))
        request = self.client.set_acls_async, path, acls, version
        return self._loops.single_write._send(self._ask, *request)

    def delete(self, path: str, version: int = -1, recursive: bool = False) -> bool:
        """Deletes a node, and returns True. A lost response raises `InDoubt`.

        With `recursive`, each node is deleted by a request with its own timeout, and a missing node
        is not an error. These requests are resent, so a node that another client creates during the
        call may be deleted too. A failure after the first deletion raises `InDoubt`. kazoo ignores
        `version` in a recursive delete, so the combination raises `ValueError`.
        """
        self._check_size(self._size(path) + _version_size(version))
        if not recursive:
            self._loops.single_write._send(self._ask, self.client.delete_async, path, version)
            return True
        if version != -1:
            raise ValueError("a recursive delete cannot check a version")
        deleted: list[str] = []
        try:
            self._delete_tree(path, deleted)
        except Exception as error:
            if not deleted or isinstance(error, InDoubt):
                raise
            message = f"in doubt: {len(deleted)} nodes were deleted before {error!r}"
            ending = stop_reason(error) or "not_retryable", attempts(error)
            raise InDoubt(message, *ending, from_error(error), Doubt.EARLIER_STEP) from error
        return True

    def transaction(self) -> Transaction:
        """Starts a transaction, whose `commit` raises its error instead of returning it."""
        return Transaction(self)

    def Counter(self, path: str, default: float = 0, support_curator: bool = False) -> Counter:
        """Returns kazoo's counter. A change is repeated after a conflict, for up to `timeout`
        seconds. A lost response raises `InDoubt`, where kazoo would count twice.
        """

        def repeat(function: Callable[..., object], *args: object) -> object:
            # This resends nothing in doubt, because it does not catch `InDoubt`.
            delays = dict(delay=0.01, max_delay=1, deadline=self._loops.timeout)
            return KazooRetry(max_tries=-1, **delays)(function, *args)

        calls = dict(ensure_path=self.ensure_path, get=self.get, set=self.set, retry=repeat)
        return Counter(types.SimpleNamespace(**calls), path, default, support_curator)

    # The bodies of the attempts.

    def _is_closed(self) -> bool:
        return self.client.client_state in (KeeperState.CLOSED, KeeperState.AUTH_FAILED)

    def _ask(self, start: Callable[..., Any], *args: object) -> Any:
        """Sends one request, and waits for its response."""
        if not self.client.connected:  # kazoo would queue the request for as long as that lasts
            raise attach(self._disconnection(), Facts.NOT_SENT)
        response = start(*args)
        response.wait(self._attempt_timeout)  # the timeout of gevent's `get` is not an Exception
        if not response.ready():
            raise KazooTimeoutError(f"no response within {self._attempt_timeout} s")
        return response.get()

    def _disconnection(self) -> Any:
        if self.client.client_state == KeeperState.AUTH_FAILED:
            return exceptions.AuthFailedError()
        if self.client.client_state == KeeperState.CLOSED:
            return exceptions.ConnectionClosedError("Connection has been closed")
        return exceptions.ConnectionLoss("the client is reconnecting")

    def _results(self, steps: Any) -> list[Any]:
        transaction = self.client.transaction()  # each one can be committed only once
        transaction.operations = steps.operations
        return cast("list[Any]", self._ask(transaction.commit_async))

    def _commit(self, steps: Any) -> list[Any]:
        return _raising(self._results(steps))

    def _create_if_missing(self, path: str, acl: Sequence[ACL] | None = None) -> str | bool:
        try:
            return cast(str, self._ask(self.client.create_async, path, b"", acl))
        except exceptions.NodeExistsError:
            return True

    def _delete_if_present(self, path: str) -> None:
        with contextlib.suppress(exceptions.NoNodeError):
            self._ask(self.client.delete_async, path)

    def _delete_tree(self, path: str, deleted: list[str]) -> None:
        try:
            children = self.get_children(path)
        except exceptions.NoNodeError:
            return
        for child in children:
            self._delete_tree(f"{path.rstrip('/')}/{child}", deleted)
        self._loops.idempotent._send(self._delete_if_present, path)
        deleted.append(path)

    def _idempotent(self, resumed: bool) -> retry:
        return self._loops.make("idempotent", resumed=True) if resumed else self._loops.idempotent

    def _unique(self, resumed: bool) -> retry:
        return self._loops.make("unique", dedup_window=math.inf, verify=self._find, resumed=resumed)

    def _create_once(
        self, path: str, data: bytes, ephemeral: bool, resumed: bool, check: Callable[[bytes], None]
    ) -> str:
        try:
            _check_node(path)
            check(data)
            self._check_write(path, data, self.client.default_acl or OPEN_ACL_UNSAFE)
        except (TypeError, ValueError) as mistake:
            raise refusal(mistake, resumed)
        loop = self._unique(resumed) if resumed else self._creating
        created: str = loop._send(self._ask, self.client.create_async, path, data, None, ephemeral)
        return created

    def _find(
        self, _start: object, path: str, data: bytes, _acl: None, ephemeral: bool
    ) -> Verification:
        """Verifies a create. It receives the arguments of `_ask`."""
        self._ask(self.client.sync_async, path)  # this server may be behind the leader
        stored, stat = self._ask(self.client.get_async, path)
        if (stored or b"") != data:
            return NOT_FOUND if stat.version else RULED_OUT  # a change hides the node's creator
        session = self.client.client_id if ephemeral else (0,)
        if session is None:
            raise self._disconnection()
        return Found(path) if stat.ephemeralOwner == session[0] else NOT_FOUND

    def _create_with_token(self, parent: str, steps: Any) -> str | None:
        results = self._results(steps)
        if isinstance(results[0], exceptions.NoNodeError):
            self._create_if_missing(f"{parent}-tokens")
            results = self._results(steps)
        if isinstance(results[0], exceptions.NodeExistsError):  # an earlier copy created the token
            return None
        return cast(str, _raising(results)[1])

    def _find_sequential(self, parent: str, id: str) -> str | None:
        is_ours = re.compile(re.escape(id) + r"--?\d{9,10}").fullmatch  # the counter can overflow
        try:
            self._ask(self.client.sync_async, parent)
            names = self._ask(self.client.get_children_async, parent)
        except Exception:  # The node was created, so the call must not fail.
            return None
        return next((f"{parent}/{name}" for name in names if is_ours(name)), None)

    # The checks of arguments. kazoo makes some of them too late to show that nothing was sent.

    def _size(self, path: str) -> int:
        if not isinstance(path, str):
            raise TypeError(f"the path must be a str, not {type(path).__name__}")
        if "." in path:
            normpath(path)  # raises ValueError for a relative step
        return _text_size(self.client.chroot + path) + (path[:1] != "/")

    def _check_write(
        self, path: str, value: bytes | None, acl: Sequence[ACL] | None, version: int = -1
    ) -> None:
        if value is not None:
            check_bytes(value)
        size = self._size(path) + _INT + len(value or b"") + _version_size(version)  # or the flags
        if acl is not None:
            size += _OPEN_ACL_SIZE if acl is OPEN_ACL_UNSAFE else _acl_size(acl)
        self._check_size(size)

    def _check_transaction(self, steps: Any) -> None:
        sizes = (_MULTI_HEADER + len(step.serialize()) for step in steps.operations)
        self._check_size(sum(sizes) + _MULTI_HEADER)

    def _check_size(self, body: int) -> None:
        if (size := _REQUEST_HEADER + body) > self._max_request_size:
            limit = self._max_request_size
            raise ValueError(f"the request has {size} bytes, but max_request_size is {limit}")


class Transaction:
    """The operations of one transaction, with kazoo's names and arguments. A `with` block commits
    it unless the block raises an exception.
    """

    def __init__(self, zk: ZooKeeper) -> None:
        self._zk, self._steps = zk, zk.client.transaction()

    def create(
        self,
        path: str,
        value: bytes = b"",
        acl: Sequence[ACL] | None = None,
        ephemeral: bool = False,
        sequence: bool = False,
    ) -> None:
        """Adds the creation of a node."""
        self._steps.create(path, value, acl, ephemeral, sequence)

    def delete(self, path: str, version: int = -1) -> None:
        """Adds the deletion of a node."""
        self._steps.delete(path, version)

    def set_data(self, path: str, value: bytes, version: int = -1) -> None:
        """Adds a change of a node's data."""
        self._steps.set_data(path, value, version)

    def check(self, path: str, version: int) -> None:
        """Adds the condition that a node has this version."""
        self._steps.check(path, version)

    def commit(self) -> list[Any]:
        """Returns the result of each operation, or raises the error of the one that failed, in
        which case none was applied. A lost response raises `InDoubt`.
        """
        if self._steps.committed:
            raise ValueError("Transaction already committed")
        self._zk._check_transaction(self._steps)
        self._steps.committed = True
        return self._zk._loops.single_write._send(self._zk._commit, self._steps)

    def __enter__(self) -> Transaction:
        return self

    def __exit__(self, kind: object, error: object, traceback: object) -> None:
        if kind is None:
            self.commit()


def _raising(results: list[Any]) -> list[Any]:
    for result in results:  # The operations before the one that failed are rolled back.
        if isinstance(result, Exception) and not isinstance(result, exceptions.RolledBackError):
            raise result
    return results


def _check_node(path: str) -> None:
    if not isinstance(path, str):
        raise TypeError(f"the path must be a str, not {type(path).__name__}")
    if not _is_node(path):
        raise ValueError(f"the path must be absolute, without an empty or relative name: {path!r}")


def _text_size(text: str) -> int:
    return _INT + len(text.encode())


def _version_size(version: int) -> int:
    if not isinstance(version, int) or version not in _VERSIONS:
        raise ValueError(f"the version must be -1 or a node's version, not {version!r}")
    return _INT


def _acl_size(acl: Sequence[ACL]) -> int:
    if not isinstance(acl, (list, tuple)) or not all(isinstance(each, ACL) for each in acl):
        raise TypeError("the ACL must be a list of kazoo.security.ACL")
    return _INT + sum(_INT + _text_size(each.id.scheme) + _text_size(each.id.id) for each in acl)


_OPEN_ACL_SIZE = _acl_size(OPEN_ACL_UNSAFE)
