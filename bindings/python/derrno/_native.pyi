"""The extension module. Applications should import its contents from `derrno`."""

import os
from typing import Final, final

from ._facts import Doubt, Facts
from ._words import Advice, Effect, Family, Kind, Lost, Operation, Origin, Severity, StopReason

__version__: Final[str]

@final
class Cause:
    """A common cause of an error."""

    @property
    def summary(self) -> str:
        """A short description that distinguishes this cause from the others."""
    @property
    def check(self) -> str:
        """A command or check that can confirm the cause, or "" if none is needed."""
    @property
    def fix(self) -> str:
        """How to fix the problem, such as which setting to change."""
    @property
    def source(self) -> str:
        """The URL of the document that describes the cause."""
    @property
    def conclusive(self) -> bool:
        """Whether a match by `Status.cause_in` is conclusive evidence of this cause, rather than a
        hint.
        """

@final
class Code:
    """The identity of an error: a domain and a native number. It equals every `Status` that has it.

    A code lacks the context and the facts of a call, so it has no verdict.
    """

    def __new__(cls, domain: str | int, native: int | str) -> Code:
        """Creates a code, from the same arguments as `Status`."""
    @property
    def domain(self) -> str:
        """The domain's name, a number such as "0x0081" for an unnamed custom domain, or "" if the
        domain is unknown.
        """
    @property
    def native(self) -> int:
        """The system's error number. Symbolic codes are numbered from 1, and 0 means an unknown
        name.
        """
    @property
    def name(self) -> str:
        """The system's own name for the code, or "" for an unlisted code."""
    def __lt__(self, other: Code | Status, /) -> bool: ...
    def __le__(self, other: Code | Status, /) -> bool: ...
    def __gt__(self, other: Code | Status, /) -> bool: ...
    def __ge__(self, other: Code | Status, /) -> bool: ...
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...

@final
class Status:
    """The result of a call, and its classification. A status consists of a `Code`, a context, and
    facts about the call.

    Statuses and codes are equal if they have the same code, so the result of `from_error()` can be
    compared with `Code("zookeeper", "NONODE")`. Equal statuses can still differ in their context
    and facts, and therefore in their verdicts. `str(status)` shows every part, as in
    "errno:111@1+not_sent ECONNREFUSED".
    """

    def __new__(
        cls, domain: str | int, native: int | str, context: int | str = 0, *, note: str = ""
    ) -> Status:
        """Creates a status without facts. Each argument may be a name or a number.

        A native number that is not in the table produces an unlisted code. Raises ValueError for an
        unknown domain, name or context, and TypeError if the native number exceeds 32 bits.
        """

    @classmethod
    def parse(cls, text: str) -> Status:
        """Parses a code such as "zookeeper:-101", "zookeeper:NONODE+read", "fauna:time_out@503" or
        "zookeeper:-101 NONODE".

        Raises ValueError for any other text.
        """

    def with_facts(self, facts: Facts) -> Status:
        """Returns a copy of the status with these facts added to the ones that it has."""
    def with_context(self, context: str | int) -> Status:
        """Returns a copy of the status in another context, with the same facts.

        `context` is the name of one of the domain's contexts, the `context` of another status of
        the domain, or an HTTP status for Fauna and JetStream. Raises ValueError for a context that
        the domain cannot have.
        """
    def _with(self, facts: int) -> Status: ...
    @property
    def _facts(self) -> int: ...
    @property
    def _risk(self) -> int: ...
    @property
    def code(self) -> Code:
        """The identity of the error, without the context and the facts."""
    @property
    def in_doubt(self) -> bool:
        """Whether a failed write may have been applied, that is, whether `effect` is
        "maybe_applied".
        """
    @property
    def facts(self) -> Facts:
        """What is known about the call."""
    @property
    def doubt(self) -> Doubt:
        """Why the write may have been applied. It is empty unless `effect` is "maybe_applied"."""
    @property
    def reason(self) -> str:
        """One sentence that states the `doubt`, or "" if there is none."""
    @property
    def domain(self) -> str:
        """The same as `code.domain`."""
    @property
    def table_domain(self) -> str:
        """The domain to pass to the constructor, together with `native` and `context`, to get this
        status again. It differs from `domain` where dqlite reports one of SQLite's numbers.
        """
    @property
    def native(self) -> int:
        """The system's error number. Symbolic codes are numbered from 1, and 0 means an unknown
        name.
        """
    @property
    def context(self) -> int:
        """The context that refines the code, such as Fauna's HTTP status, or 0 if there is none."""
    @property
    def note(self) -> str:
        """Explains why `from_error()` could not identify the error, or names the earlier exception
        that leaves it in doubt. Otherwise, it is "".
        """
    @property
    def name(self) -> str:
        """The system's own name for the code, or "" for an unlisted code."""
    @property
    def message(self) -> str:
        """What happened and what to do. An unlisted code has a generic message.
        It describes the code, and not the outcome of a request.
        """
    @property
    def evidence(self) -> str:
        """The evidence level for `effect`: "inferred", "reviewed" or "tested" ("inferred" if
        unlisted).
        """
    @property
    def caveat(self) -> str | None:
        """Describes when the verdict is wrong (for example, in certain releases). None if there is
        no caveat.
        """
    @property
    def causes(self) -> list[Cause]:
        """The known causes of the error, most common first. The list may be empty."""
    def cause_in(self, text: str) -> Cause | None:
        """Returns the cause that best matches an error message, or None if no cause matches."""
    @property
    def text(self) -> str:
        """The system's own error message for the code, or "" if there is none."""
    @property
    def aliases(self) -> list[str]:
        """Alternative names for the code."""
    @property
    def verdict(self) -> int:
        """The 32-bit verdict, which packs the kind, advice, effect, severity, origin, lost and
        unlisted fields.
        """
    @property
    def kind(self) -> Kind:
        """What happened."""
    @property
    def family(self) -> Family:
        """The family that the kind belongs to, or "none" for the "ok" and "unknown" kinds."""
    @property
    def advice(self) -> Advice:
        """What to do."""
    @property
    def effect(self) -> Effect:
        """Whether a write that failed with this code was applied."""
    @property
    def severity(self) -> Severity:
        """How severe the error is."""
    @property
    def origin(self) -> Origin:
        """Which component reported the error."""
    @property
    def lost(self) -> Lost:
        """The largest resource invalidated by the error. It must be replaced before the next
        attempt.
        """
    @property
    def unlisted(self) -> bool:
        """Whether the code is missing from the table. The verdict is then the domain's fallback."""
    @property
    def ok(self) -> bool:
        """Whether the code is a success."""
    @property
    def closes(self) -> bool:
        """Whether the peer closes the connection after this error."""
    @property
    def retired(self) -> bool:
        """Whether the code is obsolete: no current release sends it."""
    @property
    def http_status(self) -> int:
        """The HTTP-like status that accompanies the code, or 0 if there is none."""
    @property
    def errno(self) -> str:
        """The name of the closest errno, "EIO" if that could hide a write, or "OK" on success."""
    @property
    def grpc(self) -> str:
        """The name of the closest gRPC status, or "UNKNOWN" if that could hide a write."""
    @property
    def http(self) -> int:
        """The closest HTTP status, or 500 if that could hide a write."""
    @property
    def parents(self) -> list[Status]:
        """The direct base classes of an exception class. There are at most two."""
    @property
    def raised_as(self) -> Status | None:
        """The exception class that the system's client raises for this code, or None."""
    def is_a(self, ancestor: Code | Status) -> bool:
        """Whether this code, or the exception class raised for it, is `ancestor` or a subclass of
        `ancestor`. Always False for an unlisted code.
        """
    def may_retry(
        self,
        operation: Operation,
        *,
        transaction: bool = False,
        rereads: bool = False,
        new_session: bool = False,
    ) -> bool:
        """Whether `retry`, given the same arguments, would make another attempt if the first one
        failed with this code.

        Pass `new_session=True` only if a lost session is replaced, and the request does not depend
        on the old one, as it would on a lock. Raises ValueError for contradictory arguments.
        """
    def __lt__(self, other: Code | Status, /) -> bool: ...
    def __le__(self, other: Code | Status, /) -> bool: ...
    def __gt__(self, other: Code | Status, /) -> bool: ...
    def __ge__(self, other: Code | Status, /) -> bool: ...
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...

def domains() -> list[str]:
    """Returns the names of all domains."""

def load_table(path: str | os.PathLike[str]) -> list[str]:
    """Loads custom codes from a CSV file, as `derrno --table` does, and returns the names of its
    domains.

    The codes then work like built-in ones: `from_error("pump", 7)`, `from_error("pump:NO_ANSWER")`.
    A table cannot be unloaded, but loading the same file again is harmless.

    Raises ValueError, with the file name and line number, if the file is invalid.
    """

def rows(domain: str | int) -> list[Status]:
    """Returns every code in a domain, including variants. The list is empty for an unknown domain
    number.

    Raises ValueError for an unknown domain name.
    """

def by_text(domain: str | int, native: int | None, text: bytes) -> Status | None: ...
def from_fluss(error_code: int, text: bytes) -> Status: ...
def from_sqlstate(characters: str, severity: str, text: str) -> Status: ...
def context_names() -> list[str]: ...
def status_domains() -> list[str]: ...
def doubt_message(doubt: int) -> str: ...
def vocabulary() -> list[tuple[str, list[str]]]: ...
def now() -> int: ...

@final
class Budget:
    """Stops retries while a server fails more than about one request in ten, as gRPC's retry
    throttle does. It also makes requests give up during an outage, so use one only if the server
    has many clients and can be overloaded. This class is thread-safe.
    """

    def __new__(cls) -> Budget: ...

@final
class Options:
    def __new__(
        cls,
        timeout: float,
        operation: Operation,
        transaction: bool,
        rereads: bool,
        new_session: bool,
        facts: int,
        can_verify: bool,
        min_pause: float,
        max_pause: float | None,
        dedup_window: float | None,
        resumed: bool,
        key_age: float | None,
    ) -> Options: ...
    def record_success(self, budget: Budget) -> None: ...

@final
class Request:
    def __new__(cls, options: Options, budget: Budget | None, aged: float, now: int) -> Request: ...
    @property
    def attempts(self) -> int: ...
    @property
    def doubt(self) -> int: ...
    @property
    def stop_reason(self) -> tuple[StopReason, str] | None: ...
    @property
    def lost(self) -> Lost: ...
    @property
    def lost_leader(self) -> bool: ...
    @property
    def missing_facts(self) -> str: ...
    def poll(self, now: int) -> tuple[str, int]: ...
    def report_success(self) -> None: ...
    def report_failure(
        self, code: Status, unsent: bool, retry_after: float, now: int, random: int
    ) -> Status: ...
    def report_not_applied(self, now: int) -> None: ...
    def report_verification(self, answer: str | Status, now: int, random: int) -> None: ...
    def cancel(self) -> None: ...
    def cancel_unsent(self, now: int) -> None: ...

@final
class Decoded:
    """The result of a decoder."""

    @property
    def result(self) -> str:
        """Either "not_an_error" or "failed" for a complete message, "incomplete" if more bytes are
        needed, or "malformed" if the input is invalid.
        """
    @property
    def length(self) -> int:
        """The length of a complete message, the minimum number of missing bytes if "incomplete", or
        the offset of the first invalid byte if "malformed".
        """
    @property
    def status(self) -> Status | None:
        """If "failed", the status of the error."""
    @property
    def closes(self) -> bool:
        """If "failed", whether the peer closes the connection after this error."""
    @property
    def message(self) -> bytes:
        """If "failed", the peer's error message as raw bytes, which may not be valid UTF-8."""
    @property
    def detail(self) -> bytes:
        """If "failed", any additional data: the rows before a mis-framed FAILURE, the results of a
        multi request, header lines, a service's error code, or the JSON error object.
        """

def fluss(part: str, data: bytes) -> Decoded:
    """Decodes a Fluss response.

    `part` is "frame" for a complete frame, or "item_1", "item_2" or "item_3" for the protobuf
    message of an item whose code is in that field. Any other value raises ValueError.
    """

def dqlite(data: bytes) -> Decoded:
    """Decodes a dqlite response."""

def zookeeper(part: str, data: bytes) -> Decoded:
    """Decodes a ZooKeeper reply.

    `part` is "reply", "connect", "multi" or "multi_read". Any other value raises ValueError.
    """

def zookeeper_results(part: str, detail: bytes) -> list[Status]:
    """Returns the code for each operation in the `detail` of a failed multi request.

    `part` is "multi" or "multi_read". Any other value raises ValueError.
    """

def nats(part: str, data: bytes) -> Decoded:
    """Decodes data from a NATS server.

    `part` is "line" for a control line, "headers" for the header block of a message, or "jetstream"
    for the JSON body of a JetStream reply. Any other value raises ValueError.
    """

def http(data: bytes) -> Decoded:
    """Decodes the head of an HTTP/1 response."""

def mqtt(version: int, data: bytes) -> Decoded:
    """Decodes one packet from an MQTT broker. `version` is 5, or 4 for MQTT 3.1.1.

    Negative acknowledgements, and DISCONNECT packets with an error reason code, are treated as
    errors.
    """

def fauna(status: int, data: bytes) -> Decoded:
    """Decodes the HTTP status and complete body of a Fauna response, or one line of an event stream
    if `status` is 0.
    """
