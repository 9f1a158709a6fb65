"""Makes nginx end HTTP/2 streams and connections, and checks whether the affected writes were
applied.

This program builds its own frames, so it can violate the protocol. An origin server behind nginx
stores the keys, and can be paused so that the error arrives during a request. Arguments: a
directory and a port for nginx.
"""

import pathlib
import socket
import socketserver
import subprocess
import sys
import threading

import derrno
import scenario
from derrno import wire
from hpack import Encoder
from hyperframe.frame import (
    DataFrame,
    HeadersFrame,
    PingFrame,
    RstStreamFrame,
    SettingsFrame,
    WindowUpdateFrame,
)
from process import TIMEOUT, nginx, wait

HOME, PORT = pathlib.Path(sys.argv[1]), int(sys.argv[2])
NOT_SENT, RESET, GOAWAY = 1, 2, 3  # context numbers

CONFIG = """
    access_log off;
    client_max_body_size 100;
    proxy_next_upstream off;
    proxy_buffering off;
    proxy_request_buffering off;
    keepalive_requests %(requests)d;
    server {
        listen 127.0.0.1:%(port)d http2;
        http2_max_concurrent_streams 3;
        location / { proxy_pass http://127.0.0.1:%(origin)d; }
    }
"""

keys, holds = set(), {}


class Hold:
    """The events that control a paused handler.

    `arrived` is set when the handler pauses, setting `on` resumes it, and `done` is set when it
    finishes.
    """

    def __init__(self):
        self.arrived, self.on, self.done = threading.Event(), threading.Event(), threading.Event()


class Origin(socketserver.StreamRequestHandler):
    """Handles `/how/key`. The `write` mode stores the key, `leave` does not, and `break` truncates
    the response.
    """

    def handle(self):
        path = self.rfile.readline().split()[1].decode()
        while self.rfile.readline().strip():
            pass
        _, how, key = path.split("/")
        hold = holds.get(key, None)
        if hold:
            hold.arrived.set()
            wait(f"{key} is resumed", hold.on)
        if "write" in how:
            keys.add(key)
        length = 9 if "break" in how else 4
        try:
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\ndone" % length)
        except OSError:  # the client has disconnected
            pass
        if hold:
            hold.done.set()


class Servers(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def handle_error(self, *_):
        pass


def serve():
    server = Servers(("127.0.0.1", 0), Origin)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


ORIGIN = serve()


def start_nginx(requests=1000):
    """Starts an nginx that allows `requests` requests per connection."""
    return nginx(HOME, PORT, CONFIG % {"port": PORT, "origin": ORIGIN, "requests": requests})


class Link:
    """A connection whose streams are numbered 1, 3, 5 and so on."""

    def __init__(self):
        self.socket = socket.create_connection(("127.0.0.1", PORT), timeout=TIMEOUT)
        self.encoder, self.next, self.data = Encoder(), 1, b""
        self.send(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", SettingsFrame(0))

    def send(self, *frames):
        """Sends the frames in a single write."""
        self.socket.sendall(
            b"".join(frame if isinstance(frame, bytes) else frame.serialize() for frame in frames)
        )

    def request(self, path, body=None, **headers):
        """Returns a request's HEADERS frame and stream ID. If `body` is set, the stream is left
        open.
        """
        stream, self.next = self.next, self.next + 2
        named = [
            (":method", "POST"),
            (":scheme", "http"),
            (":authority", "test"),
            (":path", path),
            *headers.items(),
        ]
        if body is not None:
            named.append(("content-length", str(body)))
        flags = ["END_HEADERS"] if body is not None else ["END_HEADERS", "END_STREAM"]
        return HeadersFrame(stream, self.encoder.encode(named), flags=flags), stream

    def ask(self, path, **options):
        frame, stream = self.request(path, **options)
        self.send(frame)
        return stream

    def frame(self):
        """Returns the next raw frame, or None if the connection was closed."""
        while (answer := wire.http2(0, self.data)).status == "incomplete":
            try:
                more = self.socket.recv(65536)
            except ConnectionResetError:
                more = b""
            if not more:
                return None
            self.data += more
        assert answer.status != "malformed", self.data
        frame, self.data = self.data[: answer.length], self.data[answer.length :]
        if frame[3] == 4 and not frame[4] & 1:
            self.send(SettingsFrame(0, flags=["ACK"]))
        return frame

    def end(self, stream):
        """Returns a stream's decoded failure, "answered" after a complete response, or None if the
        connection was closed.
        """
        while (frame := self.frame()) is not None:
            answer = scenario.decode("http2", stream, frame)
            if answer.status == "failed":
                return answer
            if frame[3] in (0, 1) and frame[4] & 1 and int.from_bytes(frame[5:9]) == stream:
                return "answered"
        return None

    def pong(self):
        """Waits for a PING reply, which shows that all earlier frames were processed."""
        self.send(PingFrame(0, b"12345678"))
        while frame := self.frame():
            if frame[3] == 6:
                return
        raise AssertionError("the connection ended")


def expect_error(what, answer, native, context):
    assert answer not in (None, "answered"), f"{what}: {answer}"
    code = answer.code
    assert (code.native, code.context) == (native, context), f"{what}: {code}"
    assert answer.closes == (context != RESET), f"{what}: closes {answer.closes}"
    scenario.show(what, code)
    return code


def held(link, how, key):
    """Sends a request and waits until its handler is paused."""
    hold = holds[key] = Hold()
    stream = link.ask(f"/{how}/{key}")
    wait(f"the handler of {key} is paused", hold.arrived)
    return stream, hold


def resume(hold):
    hold.on.set()
    wait("the handler finishes", hold.done)


def refused():
    """Opens a fourth stream when the limit is three."""
    link = Link()
    waiting = [held(link, "write", f"busy-{i}") for i in range(3)]
    answer = link.end(link.ask("/write/refused"))
    code = expect_error("more streams than the server allows", answer, 7, RESET)
    for stream, hold in waiting:
        resume(hold)
        assert link.end(stream) == "answered"
    assert link.end(link.ask("/write/after")) == "answered" and "after" in keys
    scenario.effect_seen(code, "refused" in keys)
    scenario.lost(code, "nothing", "the same connection carries the next request")
    # REFUSED_STREAM guarantees that the request can be retried.
    assert link.end(link.ask("/write/refused")) == "answered" and "refused" in keys
    link.socket.close()


def resets():
    """Provokes stream resets, with and without the write being applied."""
    for how in ("write", "leave"):
        link = Link()
        key = f"{how}-break"
        answer = link.end(link.ask(f"/{how}-break/{key}"))
        code = expect_error(f"upstream that fails during its response, {how}", answer, 2, RESET)
        scenario.effect_seen(code, key in keys)

        def faulty(what, native, *frames, ended=True):
            """Violates the protocol on a stream whose handler is running."""
            key = f"{how}-{native}"
            holds[key] = hold = Hold()
            stream = link.ask(f"/{how}/{key}", **({} if ended else {"body": 50}))
            wait(f"the handler of {key} is paused", hold.arrived)
            link.send(*(frame(stream) for frame in frames))
            answer = link.end(stream)
            resume(hold)
            code = expect_error(f"{what}, {how}", answer, native, RESET)
            scenario.effect_seen(code, key in keys)

        faulty("data after the end of the stream", 5, lambda stream: DataFrame(stream, b"x"))
        faulty("stream window overflow", 3, lambda stream: WindowUpdateFrame(stream, 0x7FFFFFFF))
        stream, hold = held(link, how, f"{how}-cancel")
        link.send(RstStreamFrame(stream, 8))
        link.pong()
        resume(hold)
        code = derrno.Status("http2", 8, RESET)
        scenario.show(f"client that cancels, {how}", code)
        scenario.effect_seen(code, f"{how}-cancel" in keys)
        # The response arrives before the request body is complete.
        key = f"{how}-early"
        stream = link.ask(f"/{how}-early/{key}", body=50)
        assert link.end(stream) == "answered", "the response arrives first"
        code = expect_error(
            f"response before the end of the request, {how}", link.end(stream), 0, RESET
        )
        scenario.effect_seen(code, key in keys)
        assert link.end(link.ask("/leave/again")) == "answered"
        link.socket.close()
        scenario.lost(
            code,
            "nothing",
            "after five stream resets, the same connection carries the next request",
        )


def raw(kind, stream, payload):
    return (
        len(payload).to_bytes(3)
        + bytes([kind, 4 if kind == 1 else 0])
        + stream.to_bytes(4)
        + payload
    )


def goaways():
    """Provokes connection errors while another stream is in progress."""
    large = b"\x00" + b"\x01x" + b"\x7f\x80\xff\x03" + b"y" * 16000  # a header of 65,535 bytes
    faults = (
        ("zero connection window increment", 1, WindowUpdateFrame(0, 0).serialize()),
        ("connection window overflow", 3, WindowUpdateFrame(0, 0x7FFFFFFF).serialize()),
        ("ping of seven bytes", 6, raw(6, 0, b"1234567")),
        ("invalid header table index", 9, raw(1, 3, b"\xff\x7f")),
        ("header of 65,535 bytes", 11, raw(1, 3, large)),
    )
    for what, native, fault in faults:
        for how in ("write", "leave"):
            link = Link()
            key = f"{how}-away-{native}"
            stream, hold = held(link, how, key)
            link.send(fault)
            answer = link.end(stream)
            code = expect_error(f"{what}, {how}", answer, native, GOAWAY)
            assert link.end(stream) is None, "the connection ends"
            resume(hold)
            scenario.effect_seen(code, key in keys)
            link.socket.close()
        link = Link()
        assert link.end(link.ask("/leave/next")) == "answered"
        link.socket.close()
        scenario.lost(
            code, "link", "the server closes the connection, and a new one carries the next request"
        )


def full():
    """nginx allows two requests per connection, so its GOAWAY reports the second stream as the last
    stream ID.
    """
    proxy = start_nginx(requests=2)
    link = Link()
    assert link.end(link.ask("/write/first")) == "answered"
    (second, taken), (third, late) = link.request("/write/second"), link.request("/write/third")
    link.send(second, third)
    answers = {}
    while frame := link.frame():
        for stream in taken, late:
            answer = scenario.decode("http2", stream, frame)
            if answer.status == "failed":
                answers[stream] = answer
            elif frame[3] in (0, 1) and frame[4] & 1 and int.from_bytes(frame[5:9]) == stream:
                answers[stream] = "answered"
    assert answers[taken] == "answered" and "second" in keys, answers
    code = expect_error("stream above the last one of a GOAWAY", answers[late], 0, NOT_SENT)
    scenario.effect_seen(code, "third" in keys)
    scenario.lost(
        code, "link", "the server closes the connection, and a new one carries the next request"
    )
    link = Link()
    assert link.end(link.ask("/write/third")) == "answered" and "third" in keys
    # The last stream continues and receives its response, unless the connection is lost first.
    for how in ("write", "leave"):
        link = Link()
        assert link.end(link.ask("/write/first")) == "answered"
        stream, hold = held(link, how, f"{how}-taken")
        frames = []
        while not frames or frames[-1][3] != 7:
            frames.append(link.frame())
        answer = scenario.decode("http2", 0, frames[-1])
        assert scenario.decode("http2", stream, frames[-1]).status == "not_an_error", (
            "its response may still arrive"
        )
        code = expect_error(f"GOAWAY without an error, and then nothing, {how}", answer, 0, GOAWAY)
        proxy.end()
        assert link.end(stream) is None, "the connection ends"
        resume(hold)
        scenario.effect_seen(code, f"{how}-taken" in keys)
        proxy = start_nginx(requests=2)
    proxy.end()


def by_curl():
    for how in ("write", "leave"):
        url = f"http://127.0.0.1:{PORT}/{how}-break/curl-{how}"
        command = f"curl -sS --http2-prior-knowledge --noproxy * -X POST -o /dev/null {url}"
        response = subprocess.run(command.split(), capture_output=True, timeout=TIMEOUT, text=True)
        code = scenario.recognize(response.stderr.strip())
        assert (code.domain, code.native, code.context) == ("http2", 2, RESET), response
        scenario.show(f"curl with a truncated response, {how}", code)
        scenario.effect_seen(code, f"curl-{how}" in keys)


NGINX = start_nginx()
refused()
resets()
goaways()
by_curl()
NGINX.end()
full()
