"""A TCP relay that delays or drops requests and responses, and rejects connections.

It is the only fault proxy of the tests. Rust and Go use it through remote.py.
"""

import collections
import contextlib
import ctypes
import socket
import struct
import threading

from process import free_port

LINGER = 0.5  # how long a connection stays open after its delayed requests, in seconds
REQUESTS, RESPONSES = "requests", "responses"
RESET_ON_CLOSE = struct.pack("ii", 1, 0)  # SO_LINGER with a timeout of zero
SO_ATTACH_FILTER, SO_MEMINFO = 26, 55
MEMINFO_DROPS = struct.Struct("32xI")
# Classic BPF: load the TCP flags; if SYN is set, drop the packet; otherwise keep all of it.
DROP_SYN = (0x30, 0, 0, 13), (0x45, 0, 1, 0x02), (0x06, 0, 0, 0), (0x06, 0, 0, 0xFFFFFFFF)

Fault = collections.namedtuple("Fault", "action direction marker after")


def _chunk(stream):
    return stream.read1(65536)


def _nats_message(stream):
    line = stream.readline()
    words = line.split()
    has_payload = words and words[0] in (b"PUB", b"HPUB", b"MSG", b"HMSG")
    return line + (stream.read(int(words[-1]) + len(b"\r\n")) if has_payload else b"")


def _zookeeper_message(stream):
    length = stream.read(4)
    return length + stream.read(int.from_bytes(length, "big"))


FRAMINGS = {None: _chunk, "nats": _nats_message, "zookeeper": _zookeeper_message}


class Connection:
    def __init__(self, client):
        self.client, self.source_port = client, client.getpeername()[1]
        self.server = None
        self.late = None  # the state of `delaying_requests`
        self.armed = None  # the fault whose `after` marker this connection has sent
        self.resets = False

    def disconnect(self, reset=False):
        """Ends the client's side of the connection."""
        self.resets = reset
        if reset:
            # Closing sends the reset. Shutting down the sending side would send a FIN first.
            with contextlib.suppress(OSError):
                self.client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, RESET_ON_CLOSE)
        _shut_down(self.client, socket.SHUT_RD if reset else socket.SHUT_RDWR)


class Relay:
    """Forwards connections from `self.port` to the loopback port `target`.

    With a `framing`, faults apply to whole messages of that protocol, so a connection remains
    usable after a message is dropped. With `half_close`, a client only ever sees EOF, and never a
    reset, even if it is still sending.

    All traffic in the directions that are in the set `discarding` goes to `discarded` instead.

    `intercept(connection, direction, data)` returns the bytes to deliver instead of a message, and
    may block. It is also called with no data when a direction ends.
    """

    def __init__(self, target, framing=None, half_close=False, intercept=None):
        self.intercept = intercept or (lambda connection, direction, data: data)
        self.target, self.port = target, free_port()
        self.read, self.half_close = FRAMINGS[framing], half_close
        self.flowing, self.dropping = threading.Event(), False
        self.flowing.set()
        self.connections, self.partition = set(), None
        self.discarding, self.discarded = set(), {REQUESTS: b"", RESPONSES: b""}
        self.lock, self.fault, self.remaining, self.injected = threading.Lock(), None, 0, 0
        self._listen()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()
        self.cut()

    def close(self):
        _shut_down(self.listener)
        self.listener.close()

    def cut(self):
        """Closes the open connections."""
        for connection in list(self.connections):
            _shut_down(self.half_close and connection.server or connection.client)

    @contextlib.contextmanager
    def delaying(self):
        """Holds back all responses, and delivers them when the context exits."""
        self.flowing.clear()
        try:
            yield
        finally:
            self.flowing.set()

    @contextlib.contextmanager
    def delaying_requests(self, disconnect):
        """Holds back the requests on the open connections, and delivers them when the context
        exits, even if the client has left. New connections work, so a retry can overtake the
        original. With `disconnect`, a client is disconnected as soon as its request is held.
        """
        released = threading.Event()
        for connection in list(self.connections):
            connection.late = released, disconnect
        try:
            yield
        finally:
            released.set()

    @contextlib.contextmanager
    def losing(self):
        """Closes each connection instead of delivering its next response."""
        self.dropping = True
        try:
            yield
        finally:
            self.dropping = False

    @contextlib.contextmanager
    def rejecting(self):
        """Closes the open connections, and refuses new ones."""
        _shut_down(self.listener)
        self.acceptor.join()
        self.listener.close()
        self.cut()
        try:
            yield
        finally:
            self._listen()

    def stall_connects(self):
        """Leaves new connects unanswered until `rejecting` refuses them. Unlike a refused connect,
        a stalled one can be observed, with `stalled_connects`.
        """
        code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *op) for op in DROP_SYN))
        program = struct.pack("HP", len(DROP_SYN), ctypes.addressof(code))
        self.listener.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, program)

    def stalled_connects(self):
        counters = self.listener.getsockopt(socket.SOL_SOCKET, SO_MEMINFO, MEMINFO_DROPS.size)
        return MEMINFO_DROPS.unpack(counters)[0]

    @contextlib.contextmanager
    def partitioned(self, is_cut_off):
        """Holds back both directions of each connection whose source port satisfies `is_cut_off`.
        Like TCP after a partition, the relay delivers the data when the context exits.
        """
        healed = threading.Event()
        self.partition = is_cut_off, healed
        try:
            yield
        finally:
            self.partition = None
            healed.set()

    def inject(self, action, direction, marker, count=1, after=None):
        """Replaces the next `count` messages that contain `marker` with an action: "drop" keeps the
        connection open, "close" closes it, and "reset" closes it with a TCP reset. With `after`,
        only a connection that has sent a request with those bytes is affected.

        `remaining` counts down from `count`, and `injected` counts the faults of all calls.
        """
        with self.lock:
            self.fault, self.remaining = Fault(action, direction, marker, after), count

    def lose_once(self, what, marker):
        """Closes the next connection that sends `marker`, dropping the "request", its "response",
        or "nothing", according to `what`.
        """
        if what == "response":
            self.inject("close", RESPONSES, b"", after=marker)
        else:
            self.inject("close", REQUESTS, marker, count=int(what == "request"))

    def _listen(self):
        self.listener = socket.create_server(("127.0.0.1", self.port))
        self.acceptor = _spawn(self._accept, self.listener)

    def _accept(self, listener):
        with contextlib.suppress(OSError):
            while True:
                client = listener.accept()[0]
                with contextlib.suppress(OSError):  # the client has already left
                    connection = Connection(client)
                    self.connections.add(connection)
                    _spawn(self._serve, connection)

    def _action(self, connection, direction, data):
        """Returns what to do instead of delivering a message, or None."""
        with self.lock:
            if direction in self.discarding:
                self.discarded[direction] += data
                return "drop"
            if direction == RESPONSES and self.dropping:
                return "close"
            if not self.remaining:
                return None
            fault = self.fault
            if direction == REQUESTS and fault.after is not None and fault.after in data:
                connection.armed = fault
            is_armed = fault.after is None or connection.armed is fault
            if not (is_armed and direction == fault.direction and fault.marker in data):
                return None
            self.remaining, self.injected = self.remaining - 1, self.injected + 1
            return fault.action

    def _hold(self, connection, direction):
        """Waits for as long as a message is to be delayed."""
        if (partition := self.partition) and partition[0](connection.source_port):
            partition[1].wait()
        if direction == RESPONSES:
            self.flowing.wait()
        elif connection.late and not connection.late[0].is_set():
            released, disconnect = connection.late
            if disconnect:
                _shut_down(connection.client)
            released.wait()

    def _copy(self, connection, direction, source, sink):
        with contextlib.suppress(OSError), source.makefile("rb") as stream:
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := self.read(stream):
                self._hold(connection, direction)
                action = self._action(connection, direction, data)
                if action is None:
                    if data := self.intercept(connection, direction, data):
                        sink.sendall(data)
                elif action != "drop":
                    connection.resets = action == "reset"
                    break
        self.intercept(connection, direction, b"")

    def _serve(self, connection):
        client = connection.client

        def disconnect_client():
            if connection.resets:
                connection.disconnect(reset=True)
            else:
                _shut_down(client, socket.SHUT_WR if self.half_close else socket.SHUT_RDWR)

        def copy_responses():
            self._copy(connection, RESPONSES, server, client)
            disconnect_client()  # the server's side stays open for requests that are held back

        with (
            contextlib.suppress(OSError),
            client,
            socket.create_connection(("127.0.0.1", self.target)) as server,
        ):
            connection.server = server
            responses = _spawn(copy_responses)
            self._copy(connection, REQUESTS, client, server)
            if connection.late:
                # Some servers discard the requests of a client that has already left.
                responses.join(LINGER)
            _shut_down(server)
            disconnect_client()
            responses.join()
            while self.half_close and client.recv(65536):
                pass  # unread data would turn the close into a reset
        self.connections.discard(connection)


def _spawn(function, *arguments):
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread


def _shut_down(end, how=socket.SHUT_RDWR):
    with contextlib.suppress(OSError):
        end.shutdown(how)
