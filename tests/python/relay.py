"""A TCP relay that delays or drops requests and responses."""

import contextlib
import socket
import threading

from process import free_port


class Relay:
    """Forwards connections from `self.port` to the loopback port `target`."""

    def __init__(self, target):
        self.target, self.port = target, free_port()
        self.flowing, self.dropping, self.loss = threading.Event(), False, None
        self.flowing.set()
        self.listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    @contextlib.contextmanager
    def delaying(self):
        """Holds back all responses, and delivers them when the context exits."""
        self.flowing.clear()
        try:
            yield
        finally:
            self.flowing.set()

    @contextlib.contextmanager
    def losing(self):
        """Closes each connection instead of delivering its next response."""
        self.dropping = True
        try:
            yield
        finally:
            self.dropping = False

    def lose_once(self, what, marker):
        """Closes the next connection that sends `marker`, dropping the "request", its "response",
        or "nothing", according to `what`.
        """
        self.loss = None if what == "nothing" else (what, marker)

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(
                    target=self._serve, args=(self.listener.accept()[0],), daemon=True
                ).start()

    def _serve(self, client):
        with (
            contextlib.suppress(OSError),
            client,
            socket.create_connection(("127.0.0.1", self.target)) as server,
        ):
            doomed = threading.Event()

            def pass_request(data):
                if not self.loss or self.loss[1] not in data:
                    return True
                (what, _), self.loss = self.loss, None
                doomed.set()
                return what == "response"

            def pass_response(_):
                return self.flowing.wait() and not self.dropping and not doomed.is_set()

            responses = threading.Thread(
                target=_copy, args=(server, client, pass_response), daemon=True
            )
            responses.start()
            _copy(client, server, pass_request)
            responses.join()


def _copy(source, sink, passes):
    """Copies data while `passes` accepts it, and then shuts down both sockets."""
    with contextlib.suppress(OSError):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while (data := source.recv(65536)) and passes(data):
            sink.sendall(data)
    for end in source, sink:
        with contextlib.suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)
