"""Makes aioquic end QUIC and HTTP/3 streams and connections, and checks whether the affected
requests were applied.

Both peers run in this process and exchange datagrams directly, so there is no delay or loss. The
client deliberately violates the protocol, and the unmodified aioquic server reacts to each
violation. Every error frame is decoded from its raw bytes. Argument: a directory for keys.
"""

import logging
import pathlib
import sys

import derrno
import scenario
from aioquic.h3.connection import H3Connection, encode_frame
from aioquic.h3.events import HeadersReceived
from aioquic.quic.configuration import QuicConfiguration
from aioquic.quic.connection import QuicConnection
from certificates import authority
from derrno import wire

HOME = pathlib.Path(sys.argv[1])
HEADERS = [(b":method", b"POST"), (b":scheme", b"https"), (b":authority", b"test")]


class Client(QuicConnection):
    """Records the raw frames that end a stream or the connection."""

    def __init__(self, **options):
        self.ends = []
        super().__init__(**options)

    def keep(self, handle, frame_type, context, buf):
        start = buf.tell()
        handle(context, frame_type, buf)
        self.ends.append(bytes([frame_type]) + buf.data_slice(start, buf.tell()))

    def _handle_connection_close_frame(self, context, frame_type, buf):
        self.keep(super()._handle_connection_close_frame, frame_type, context, buf)

    def _handle_reset_stream_frame(self, context, frame_type, buf):
        self.keep(super()._handle_reset_stream_frame, frame_type, context, buf)

    def _handle_stop_sending_frame(self, context, frame_type, buf):
        self.keep(super()._handle_stop_sending_frame, frame_type, context, buf)


class Pair:
    """A client and a server. The server stores the key for `/write/key` but not for `/leave/key`,
    and responds on demand.
    """

    def __init__(self, protocols=("h3",), with_http3=True):
        mine = QuicConfiguration(is_client=True, alpn_protocols=list(protocols), verify_mode=0)
        theirs = QuicConfiguration(is_client=False, alpn_protocols=["h3"], max_stream_data=1000)
        theirs.load_cert_chain(HOME / "test.pem", HOME / "test.key")
        self.client = Client(configuration=mine)
        self.client.connect(("127.0.0.1", 2), now=0.0)
        self.server = QuicConnection(
            configuration=theirs,
            original_destination_connection_id=self.client.original_destination_connection_id,
        )
        self.keys, self.seen, self.now = set(), [], 0.0
        self.http = self.served = None
        self.carry()
        if with_http3:
            # Without this layer, the caller writes the HTTP/3 control stream by hand.
            self.http = H3Connection(self.client)
        self.carry()

    def carry(self):
        """Exchanges datagrams until neither peer has any to send."""
        while True:
            self.now += 0.001
            sent = self.client.datagrams_to_send(self.now)
            for data, _ in sent:
                self.server.receive_datagram(data, ("127.0.0.1", 1), self.now)
            self.serve()
            answers = self.server.datagrams_to_send(self.now)
            for data, _ in answers:
                self.client.receive_datagram(data, ("127.0.0.1", 2), self.now)
            while event := self.client.next_event():
                if self.http:
                    self.seen += self.http.handle_event(event)
            if not sent and not answers:
                return

    def serve(self):
        while event := self.server.next_event():
            if self.served is None and type(event).__name__ == "HandshakeCompleted":
                self.served = H3Connection(self.server)
            for response in self.served.handle_event(event) if self.served else ():
                if isinstance(response, HeadersReceived):
                    _, how, key = dict(response.headers)[b":path"].decode().split("/")
                    if how == "write":
                        self.keys.add(key)

    def ask(self, how, key):
        stream = self.client.get_next_available_stream_id()
        self.http.send_headers(
            stream, [*HEADERS, (b":path", f"/{how}/{key}".encode())], end_stream=True
        )
        self.carry()
        return stream

    def answer(self, stream):
        self.served.send_headers(stream, [(b":status", b"200")], end_stream=True)
        self.carry()
        return any(
            isinstance(response, HeadersReceived) and response.stream_id == stream
            for response in self.seen
        )

    def write(self, stream, data, end=False):
        self.client.send_stream_data(stream, data, end)
        self.carry()

    def stream(self, kind):
        """Opens a unidirectional HTTP/3 stream of type `kind`."""
        stream = self.client.get_next_available_stream_id(is_unidirectional=True)
        self.client.send_stream_data(stream, bytes([kind]))
        return stream


def expect_error(what, frame, expected, facts=None):
    answer = wire.quic(frame)
    code = answer.code.with_facts(facts) if facts else answer.code
    assert answer.status == "failed" and str(code).split(" ")[0] == expected, (
        f"{what}: {code}, not {expected}"
    )
    scenario.show(what, code)
    return code


def handshake():
    pair = Pair(protocols=["other"], with_http3=False)
    assert pair.served is None, "no handshake"
    expect_error(
        "no common ALPN protocol",
        pair.client.ends[-1],
        "tls_alert:120+not_sent",
        derrno.Facts.NOT_SENT,
    )


def connection_faults():
    """The client violates the protocol while the server has a request in progress."""

    def data_first(pair):
        pair.write(pair.client.get_next_available_stream_id(), encode_frame(0, b"x"))

    def not_qpack(pair):
        pair.write(
            pair.client.get_next_available_stream_id(), encode_frame(1, b"\x00\x00\xff\xff\xff\xff")
        )

    def cut_frame(pair):
        pair.write(pair.client.get_next_available_stream_id(), b"\x01\x40", True)

    def no_method(pair):
        headers = pair.http._encode_headers(
            pair.client.get_next_available_stream_id(), [(b":path", b"/leave/x")]
        )
        pair.write(pair.client.get_next_available_stream_id(), encode_frame(1, headers), True)

    def second_control(pair):
        pair.write(pair.stream(0), b"")

    def control_ends(pair):
        pair.write(pair.http._local_control_stream_id, b"", True)

    def two_settings(pair):
        pair.write(pair.http._local_control_stream_id, encode_frame(4, b""))

    def lower_push(pair):
        pair.write(
            pair.http._local_control_stream_id,
            encode_frame(13, b"\x08") + encode_frame(13, b"\x04"),
        )

    def encoder(pair):
        pair.write(
            pair.http._local_encoder_stream_id, b"\x3f\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"
        )

    def decoder(pair):
        pair.write(
            pair.http._local_decoder_stream_id, b"\x3f\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"
        )

    def many_streams(pair):
        pair.client._remote_max_streams_bidi = 10000
        pair.write(4 * 9000, b"x")

    def much_data(pair):
        stream = pair.client.get_next_available_stream_id()
        pair.client.send_stream_data(stream, b"")
        pair.client._streams[stream].max_stream_data_remote = 2000
        pair.write(stream, b"\x21\x7f\xff" + bytes(1100))  # a frame of unknown type

    faults = (
        ("data before headers", data_first, "http3:261@3"),
        ("headers that QPACK cannot read", not_qpack, "http3:512@3"),
        ("frame that ends too early", cut_frame, "http3:262@3"),
        ("headers without a method", no_method, "http3:270@3"),
        ("second control stream", second_control, "http3:259@3"),
        ("control stream that ends", control_ends, "http3:260@3"),
        ("settings twice", two_settings, "http3:261@3"),
        ("lowered push limit", lower_push, "http3:264@3"),
        ("encoder stream that cannot be read", encoder, "http3:513@3"),
        ("decoder stream that cannot be read", decoder, "http3:514@3"),
        ("stream above the limit", many_streams, "quic:4"),
        ("more data than allowed", much_data, "quic:3"),
    )
    for what, fault, expected in faults:
        for how in ("write", "leave"):
            pair = Pair()
            pair.ask(how, "key")
            fault(pair)
            assert pair.client.ends, f"{what}: the server did not detect the violation"
            code = expect_error(f"{what}, {how}", pair.client.ends[-1], expected)
            scenario.effect_seen(code, "key" in pair.keys)
        again = Pair()
        assert again.answer(again.ask("write", "key"))
        scenario.lost(
            code, "link", "the server closes the connection, and a new one carries the next request"
        )


def settings():
    """The client sends an invalid control stream."""
    for what, data, expected in (
        ("reserved HTTP/2 settings", encode_frame(4, b"\x02\x01"), "http3:265@3"),
        ("no settings first", encode_frame(7, b"\x00"), "http3:266@3"),
    ):
        pair = Pair(with_http3=False)
        pair.write(pair.stream(0), data)
        expect_error(what, pair.client.ends[-1], expected)


def decided():
    """The server application resets streams and closes connections with its own error codes."""
    pair = Pair()
    stream = pair.ask("leave", "rejected")
    pair.server.reset_stream(stream, 0x10B)
    pair.carry()
    code = expect_error("server that rejects the request", pair.client.ends[-1], "http3:267@2")
    scenario.effect_seen(code, "rejected" in pair.keys)
    assert pair.answer(pair.ask("write", "rejected")) and "rejected" in pair.keys
    scenario.lost(code, "nothing", "the same connection carries the same request again")
    for what, number in (
        ("fails internally", 0x102),
        ("is overloaded", 0x107),
        ("gives up", 0x10C),
        ("got an incomplete request", 0x10D),
        ("requires HTTP/1.1", 0x110),
    ):
        for how in ("write", "leave"):
            pair = Pair()
            stream = pair.ask(how, "key")
            pair.server.reset_stream(stream, number)
            pair.carry()
            code = expect_error(
                f"server that {what}, {how}", pair.client.ends[-1], f"http3:{number}@2"
            )
            scenario.effect_seen(code, "key" in pair.keys)
            assert pair.answer(pair.ask("leave", "next"))
            scenario.lost(code, "nothing", "the same connection carries the next request")
    for what, number, frame_type, expected in (
        ("closes cleanly", 0x100, None, "http3:256@3"),
        ("closes for a request", 0x10B, None, "http3:267@3"),
        ("closes below HTTP/3", 0, 0, "quic:0"),
        ("fails below HTTP/3", 1, 0, "quic:1"),
        ("closes with a reserved code", 0x1F * 7 + 0x21, None, "http3:250@3"),
    ):
        for how in ("write", "leave"):
            pair = Pair()
            pair.ask(how, "key")
            pair.server.close(number, frame_type, "bye")
            pair.carry()
            code = expect_error(f"server that {what}, {how}", pair.client.ends[-1], expected)
            scenario.effect_seen(code, "key" in pair.keys)
    # The server responds early and does not need the rest of the request.
    pair = Pair()
    stream = pair.client.get_next_available_stream_id()
    pair.http.send_headers(stream, [*HEADERS, (b":path", b"/write/part")])
    pair.carry()
    answered = pair.answer(stream)
    pair.server.stop_stream(stream, 0x100)
    pair.carry()
    code = expect_error("server that answers early", pair.client.ends[-1], "http3:256@2")
    assert answered, "the response arrives first"
    scenario.effect_seen(code, "part" in pair.keys)


logging.disable()
authority(HOME, "test")
handshake()
connection_faults()
settings()
decided()
