"""A TCP relay that delays or drops requests and responses, and rejects connections."""

import contextlib
import socket
import threading

from process import free_port

LINGER = 0.5  # how long a connection stays open after its delayed requests, in seconds


class Connection:
    def __init__(self, client):
        self.client, self.source_port = client, client.getpeername()[1]
        self.late = None  # the state of `delaying_requests`
        self.doomed = False


class Relay:
    """Forwards connections from `self.port` to the loopback port `target`."""

    def __init__(self, target):
        self.target, self.port = target, free_port()
        self.flowing, self.dropping, self.loss = threading.Event(), False, None
        self.flowing.set()
        self.connections, self.partition = set(), None
        self._listen()

    def close(self):
        _shut_down(self.listener)
        self.listener.close()

    def cut(self):
        """Closes the open connections."""
        for connection in list(self.connections):
            _shut_down(connection.client)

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

    def lose_once(self, what, marker):
        """Closes the next connection that sends `marker`, dropping the "request", its "response",
        or "nothing", according to `what`.
        """
        self.loss = None if what == "nothing" else (what, marker)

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

    def _serve(self, connection):
        client = connection.client

        def await_healing():
            if (partition := self.partition) and partition[0](connection.source_port):
                partition[1].wait()

        def pass_request(data):
            await_healing()
            if connection.late and not connection.late[0].is_set():
                released, disconnect = connection.late
                if disconnect:
                    _shut_down(client)
                released.wait()
            if not self.loss or self.loss[1] not in data:
                return True
            (what, _), self.loss, connection.doomed = self.loss, None, True
            return what == "response"

        def pass_response(_):
            await_healing()
            return self.flowing.wait() and not self.dropping and not connection.doomed

        def copy_responses():
            _copy(server, client, pass_response)
            _shut_down(client)  # the server's side stays open for requests that are held back

        with (
            contextlib.suppress(OSError),
            client,
            socket.create_connection(("127.0.0.1", self.target)) as server,
        ):
            responses = _spawn(copy_responses)
            _copy(client, server, pass_request)
            if connection.late:
                # Some servers discard the requests of a client that has already left.
                responses.join(LINGER)
            _shut_down(server)
            _shut_down(client)
            responses.join()
        self.connections.discard(connection)


def _spawn(function, *arguments):
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread


def _copy(source, sink, passes):
    """Copies data while `passes` accepts it."""
    with contextlib.suppress(OSError):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while (data := source.recv(65536)) and passes(data):
            sink.sendall(data)


def _shut_down(end):
    with contextlib.suppress(OSError):
        end.shutdown(socket.SHUT_RDWR)
