"""The extension module. What a program needs of it, `derrno` has."""

import os
from typing import Final, final

from ._words import Advice, Effect, Family, Kind, Lost, Origin, Outcome, Severity, StopReason

__version__: Final[str]

@final
class Cause:
    """Why people meet a code."""

    @property
    def sign(self) -> str:
        """How one tells this cause from the others."""
    @property
    def check(self) -> str:
        """The command or the look that decides; "" where the sign does."""
    @property
    def fix(self) -> str:
        """What ends it: the name of the setting, and whose it is."""

@final
class Code:
    """A code: domain, native number, context; and what derrno knows of it.

    Two codes are equal when these three are. `str(code)` is such as "zookeeper:-101 NONODE".
    """

    def __new__(cls, domain: str | int, native: int | str, context: int = 0, *, why: str = "") -> Code:
        """A number or a name of a domain, which is its name or its number.

        ValueError for an unknown domain or name, TypeError or OverflowError for a number over 32 bits, or a context over
        16. A number that is not in the table makes a code: an unlisted one. `from_error()` takes the same and never raises.
        """

    @classmethod
    def parse(cls, text: str) -> Code:
        """The code of "zookeeper:-101", "zookeeper:NONODE", "fauna:time_out@503", "zookeeper:-101 NONODE".

        ValueError, which says what is wrong, for any other text.
        """

    @property
    def domain(self) -> str:
        """The name of the domain, "0x8001" for one of yours; "" where `from_error()` found no domain."""
    @property
    def native(self) -> int:
        """The number of the system itself; a domain of names numbers its names from 1, and 0 is an unknown one."""
    @property
    def context(self) -> int:
        """What else decides, such as the HTTP status of Fauna; 0 for none."""
    @property
    def why(self) -> str:
        """How `from_error()` came to this code, where it had to guess, or what it could not know; otherwise ""."""
    @property
    def name(self) -> str:
        """Upstream's name; "" for an unlisted code."""
    @property
    def message(self) -> str:
        """One sentence: what happened; what to do. For an unlisted code a sentence that says so."""
    @property
    def evidence(self) -> str:
        """What `effect` rests on: "inferred", "reviewed" or "tested". An unlisted code is "inferred"."""
    @property
    def caveat(self) -> str | None:
        """When the verdict does not hold, for example in which releases, or None."""
    @property
    def causes(self) -> list[Cause]:
        """Why people meet it, most frequent first; [] where derrno knows no cause."""
    def cause_in(self, text: str) -> Cause | None:
        """The cause that a text shows, or the most likely one that it hints at; None where it tells none."""
    @property
    def text(self) -> str:
        """What upstream prints for it; "" where it prints nothing of its own."""
    @property
    def aliases(self) -> list[str]:
        """Other names."""
    @property
    def verdict(self) -> int:
        """The 32-bit word that holds kind, advice, effect, severity, origin, lost and unlisted."""
    @property
    def kind(self) -> Kind:
        """What happened."""
    @property
    def family(self) -> Family:
        """The family of the kind; "none" for ok and unknown."""
    @property
    def advice(self) -> Advice:
        """What to do."""
    @property
    def effect(self) -> Effect:
        """Whether a write that failed so was applied."""
    @property
    def severity(self) -> Severity:
        """How bad it is."""
    @property
    def origin(self) -> Origin:
        """Who says so."""
    @property
    def lost(self) -> Lost:
        """The largest thing of the caller's that is gone and must be replaced before the next try."""
    @property
    def unlisted(self) -> bool:
        """Whether the code is not in the table: then the rest is the fallback of its domain."""
    @property
    def ok(self) -> bool:
        """Whether nothing failed."""
    @property
    def closes(self) -> bool:
        """Whether the peer closes the link after this error."""
    @property
    def retired(self) -> bool:
        """Whether upstream dropped it."""
    @property
    def status(self) -> int:
        """The HTTP status, or the like, that upstream sends with it; 0 for none."""
    @property
    def errno(self) -> str:
        """The name of the nearest errno, "OK" for none."""
    @property
    def grpc(self) -> str:
        """The name of the nearest status of gRPC."""
    @property
    def http(self) -> int:
        """The nearest status of HTTP."""
    @property
    def parents(self) -> list[Code]:
        """Of a class: those above it, at most two."""
    @property
    def raised_as(self) -> Code | None:
        """The class that the published client raises for it."""
    def is_a(self, ancestor: Code) -> bool:
        """Whether it is this class or below it, or is raised as such a class; False for an unlisted code."""
    def may_retry(
        self,
        *,
        idempotent: bool = False,
        guarded: bool = False,
        dedup: bool = False,
        in_transaction: bool = False,
        non_atomic: bool = False,
    ) -> bool:
        """Whether it is useful and safe to retry. False for an unlisted code. The flags are those of `retry`."""
    def may_redo(
        self,
        *,
        idempotent: bool = False,
        guarded: bool = False,
        dedup: bool = False,
        in_transaction: bool = False,
        non_atomic: bool = False,
    ) -> bool:
        """Whether the whole transaction may be run again from its start. False for an unlisted code."""
    def __lt__(self, other: Code, /) -> bool: ...
    def __le__(self, other: Code, /) -> bool: ...
    def __gt__(self, other: Code, /) -> bool: ...
    def __ge__(self, other: Code, /) -> bool: ...
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...

def domains() -> list[str]:
    """The names of all domains."""

def load_table(path: str | os.PathLike[str]) -> list[str]:
    """Makes the codes of a CSV file known, as `derrno --table` does; returns the names of its domains.

    After that they are codes like any other: `from_error("pump", 7)`, `from_error("pump:NO_ANSWER")`. ValueError, with file and line,
    for a file that is not as it must be. It cannot be undone; the same file may be loaded again. Lines of a log are
    searched for its codes when it was loaded before the first line.
    """

def rows(domain: str | int) -> list[Code]:
    """Every code of a domain, in all its contexts; empty for a number that derrno does not know.

    ValueError for an unknown name.
    """

def by_text(domain: str | int, native: int | None, text: bytes) -> Code | None: ...
def from_fluss(error_code: int, text: bytes) -> Code: ...
def from_mysql(number: int, state: str, text: str) -> Code: ...
def from_sqlstate(characters: str, severity: str, text: str) -> Code: ...
def recognise(text: bytes) -> list[tuple[Code | None, str, str, str]]: ...
def scan_column(ends: bytes, column: bytes) -> tuple[list[Code], bytes]: ...
def vocabulary() -> list[tuple[str, list[str]]]: ...
def now() -> int: ...
@final
class Throttle:
    """Coordinates the requests to one server, so that they back off together. It is thread-safe."""

    def __new__(cls) -> Throttle: ...
    @property
    def pause(self) -> float:
        """The rest of the current pause in seconds, or 0 if there is none."""

@final
class Request:
    def __new__(
        cls,
        now: int,
        timeout: float | None,
        throttle: Throttle,
        *,
        idempotent: bool,
        in_transaction: bool,
        guarded: bool,
        dedup: bool,
        non_atomic: bool,
        can_redo: bool,
        can_renew: bool,
        can_wait: bool,
        can_verify: bool,
    ) -> Request: ...
    @property
    def attempts(self) -> int: ...
    @property
    def outcome(self) -> Outcome: ...
    @property
    def stop_reason(self) -> tuple[StopReason, str] | None: ...
    @property
    def lost(self) -> Lost: ...
    @property
    def planned(self) -> str: ...
    def remaining(self, now: int) -> float | None: ...
    def delay(self, now: int) -> float: ...
    def poll(self, now: int) -> tuple[str, float]: ...
    def report_success(self, now: int) -> None: ...
    def report_failure(self, code: Code, retry_after: float, now: int, random: int, *, unsent: bool, in_doubt: bool) -> None: ...
    def report_verification(self, applied: bool | None, now: int, random: int) -> None: ...
    def cancel(self) -> None: ...

@final
class Decoded:
    """What received bytes are."""

    @property
    def answer(self) -> str:
        """"not_an_error": a whole message, no error. "failed": an error. "incomplete": bytes are missing. "malformed":
        this is not the format."""
    @property
    def length(self) -> int:
        """Of a whole message its length. Incomplete: how many bytes are missing, at least. Malformed:
        the offset of the first byte that does not fit."""
    @property
    def code(self) -> Code | None:
        """Failed: the code, with its context."""
    @property
    def closes(self) -> bool:
        """Failed: whether the peer closes the link after this error."""
    @property
    def message(self) -> bytes:
        """Failed: what the peer said, as it is: it may be no text."""
    @property
    def detail(self) -> bytes:
        """Failed: what else it sent: rows before a mis-framed FAILURE, the results of a multi, header lines, the
        code text of a service, the JSON error object."""

def fluss(part: str, data: bytes) -> Decoded:
    """A response of Fluss: "frame" is a whole frame; "item_1", "item_2", "item_3" the protobuf message of an item
    with its code in that field. ValueError for any other part."""

def dqlite(part: str, data: bytes) -> Decoded:
    """A response message of dqlite: "wire", or "legacy" for a server older than 1.6. ValueError otherwise."""

def zookeeper(part: str, data: bytes) -> Decoded:
    """A reply of ZooKeeper: "reply", "connect", "multi", "multi_read". ValueError for any other part."""

def zookeeper_results(part: str, detail: bytes) -> list[Code]:
    """The results in the `detail` of a failed "multi" or "multi_read". ValueError for any other part."""

def nats(part: str, data: bytes) -> Decoded:
    """What NATS sends: "line" is a control line, "headers" the header block of a message, "jetstream" the JSON body
    of a JetStream reply. ValueError for any other part."""

def grpc(part: str, data: bytes) -> Decoded:
    """The end of a gRPC call: "trailers" are lines `name: value`, "web" is a frame of gRPC-Web. ValueError for any other
    part."""

def http(data: bytes) -> Decoded:
    """The head of a response of HTTP/1."""
def sqlstate(part: str, data: bytes) -> Decoded:
    """A message of PostgreSQL: "message" any, "commit" the end of a COMMIT, where the tag ROLLBACK is a failure too.
    ValueError for any other part."""

def tls(data: bytes) -> Decoded:
    """One record of TLS: an alert in the clear is an error."""

def http2(stream: int, data: bytes) -> Decoded:
    """One frame of HTTP/2 for the request of a stream: its RST_STREAM and GOAWAY are errors. With stream 0 a frame of the
    connection."""

def mqtt(version: int, data: bytes) -> Decoded:
    """One packet of an MQTT broker that speaks this version, 5 or 4 (3.1.1): what it refuses, and its DISCONNECT."""

def quic(data: bytes) -> Decoded:
    """One decrypted frame of QUIC: CONNECTION_CLOSE, RESET_STREAM and STOP_SENDING are errors."""

def fauna(status: int, data: bytes) -> Decoded:
    """A response of Fauna: its HTTP status and whole body. With the status 0 an event of a stream, a line."""
