"""What a client and a system contribute to the matrix; see README.md."""

import dataclasses
import typing

PLAIN, RECIPE, LOCKED = "plain", "recipe", "locked"

# Common entries of `Backend.absent`.
NO_COMMIT = dict.fromkeys(
    ("commit_fails", "commit_conflict", "before_commit"), "a write has no separate commit"
)
NO_SESSION = dict.fromkeys(
    ("session_expires", "session_replaced", "reply_expires"), "no session outlives its connection"
)
# These faults exist only if the backend defines a method. Otherwise, the reason applies.
#   end_window(cell) makes the server forget the keys that it has seen.
#   refusing(cell) is a context in which the server refuses every write with a retryable error. It
#       yields bytes that identify the error.
OPTIONAL = {
    "window_ends": ("end_window", "the recipe states no deduplication window"),
    "resumed_late": ("end_window", "the recipe states no deduplication window"),
    "slow_refusal": ("refusing", "the test server cannot refuse a write on demand"),
    "reply_fatal": ("fatal_error", "specific to PostgreSQL"),
    "reply_misframed": ("misframed_failure", "specific to dqlite"),
    "reply_foreign": ("answer_as_stranger", "only the server can reply"),
}


@dataclasses.dataclass
class Setting:
    """A required setting. If safety requires it, name a cell that is always unsafe without it."""

    text: str  # Markdown
    write: str = ""
    fault: str = ""


@dataclasses.dataclass(eq=False)
class Client:
    name: str  # unique, without spaces
    language: str
    system: str  # a directory of systems/
    version: str  # preferably read from the file that pins it
    # Receives a scratch directory (a Path that the clients of one language share), builds the
    # program, and returns its command line. Both run in the repository's root.
    command: typing.Callable
    writes: dict  # the kind of each write, by name
    environment: dict = dataclasses.field(default_factory=dict)
    # The writes that send COMMIT only after the statement's response, and use the option
    # `transaction`. They must end done if the connection breaks before the commit.
    transactions: tuple = ()
    # The faults, of "down" and "idle_close", in which a plain write may end in doubt because the
    # client cannot reveal that nothing was sent.
    hides_unsent: tuple = ()
    # False if the client waits forever on a silent connection. The relay then ends the connection,
    # as TCP keepalive would.
    has_timeout: bool = True
    requires: Setting | None = None
    schema: str = ""  # SQL that replaces the default tables; keep the column that is counted
    note: str = ""  # Markdown for the table


class Backend:
    """The servers of one system. Each system runs in its own process, with its `live` directory on
    the module path. Cells call these methods from several threads.

    A `cell` has `client`, `write`, `kind`, `fault`, `key` (a string), `relays` (one for each of
    `ports`), and a unique `name`.
    """

    title = ""  # for the table, with the version: "ZooKeeper 3.9.6"
    is_documented = True  # False for another build than the one in the table
    ports = ()  # the ports that clients connect to
    framing = None  # a key of relay.FRAMINGS
    # Whether a connection remains usable after one message is lost. Otherwise it stays silent.
    independent_messages = False
    # Whether clients notice a closed connection and reconnect without waiting for a request.
    reconnects_when_idle = False
    short_timeout_ms = 2000
    # The faults that a client only notices through its timeout. All others get a long timeout.
    needs_timeout = ("long_outage", "request_lost", "request_late", "reply_lost")
    processes = 3  # for each client
    absent = {}  # the reason for each fault that does not exist, as a clause

    def __init__(self, directory):
        """Starts the servers, and waits until they accept writes."""

    def close(self):
        """Stops whatever does not end with this process."""

    def prepare(self, cell):
        """Creates what the cell writes to, and returns the NAME for `open`."""
        return cell.name

    def addresses(self, cell):
        """Returns the ADDRESSES for `open`."""
        return ",".join(f"127.0.0.1:{relay.port}" for relay in cell.relays)

    def rewrite(self, cell, response):
        """Replaces the servers' addresses in a response with those of the cell's relays."""
        return response

    def translate(self, cell, connection, direction, data):
        """Imitates another release of the server. Returns the bytes that replace `data`."""
        return data

    def is_write(self, cell, request):
        """Returns whether a request carries `cell.key`."""
        return cell.key.encode() in request

    def commits(self, cell, sent):
        """Returns whether the server commits after `sent`, which is all that a connection has sent
        since the start of the write, including the request that carries the key.
        """
        return True

    def is_reply(self, cell, response):
        """Returns whether a response may answer a write, as opposed to a ping."""
        return True

    def count(self, cell, key):
        """Returns how many copies of a key are stored, from an up-to-date read."""
        raise NotImplementedError

    def change_leader(self, cells):
        """Moves the leader, and checks that it moved. This is called once, after all other cells
        have ended, while the relays hold the write of each of `cells`.
        """
        raise NotImplementedError

    # A system without elections defines `demote(cell)` instead. It makes the next connection that
    # writes read-only, and returns bytes that identify the resulting error.
    demote = None

    def close_idle(self, cell):
        """Closes the cell's connections as the server would."""
        cell.cut()

    def fail_commit(self, cell, once):
        """Makes the commit of `cell.key` fail, either always or once with a conflict. Returns bytes
        that identify the error.
        """
        raise NotImplementedError

    def expire_session(self, cell):
        """Ends the client's session, and gives its lock to a successor."""
        raise NotImplementedError

    def sessions(self, cell):
        """Returns the distinct sessions that the client has had."""
        raise NotImplementedError

    def holds_lock(self, cell):
        """Returns whether the client's lock still exists."""
        raise NotImplementedError
