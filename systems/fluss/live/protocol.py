"""Encodes and decodes Fluss's RPC frames and protobuf messages, in order to build requests that no
client would send.
"""

import collections
import socket
import struct

from process import TIMEOUT

API_VERSIONS, DROP_DATABASE, METADATA, PRODUCE_LOG, FETCH_LOG, PUT_KV, ADJUST_ISR = (
    1000,
    1002,
    1012,
    1014,
    1015,
    1016,
    1020,
)
LAKE_TIERING_HEARTBEAT = 1042
OK, ERROR = 0, 1  # response frame types


def varint(value):
    value &= 2**64 - 1  # a negative number takes ten bytes
    out = b""
    while value > 127:
        out += bytes([value & 127 | 128])
        value >>= 7
    return out + bytes([value])


def message(*values):
    """Encodes a message whose fields 1, 2, ... are integers or bytes. A field that is None is
    omitted.
    """
    out = b""
    for number, value in enumerate(values, 1):
        if isinstance(value, int):
            out += varint(number << 3) + varint(value)
        elif value is not None:
            out += varint(number << 3 | 2) + varint(len(value)) + value
    return out


def fields(data):
    """Decodes a message with integer and bytes fields. Missing fields are returned as None."""
    found, rest = collections.defaultdict(lambda: None), iter(data)

    def integer(byte):
        return byte if byte < 128 else byte - 128 | integer(next(rest)) << 7

    for byte in rest:
        tag, value = integer(byte), integer(next(rest))
        found[tag >> 3] = bytes(next(rest) for _ in range(value)) if tag & 7 == 2 else value
    return found


def exchange(port, data):
    """Sends bytes on a new connection, and returns the response frame."""
    with (
        socket.create_connection(("127.0.0.1", port), TIMEOUT) as link,
        link.makefile("rb") as stream,
    ):
        link.sendall(data)
        length = stream.read(4)
        return length + stream.read(int.from_bytes(length, "big"))


def request(port, api, body):
    """Sends version 0 of a request, and returns the response frame."""
    return exchange(port, struct.pack(">IhHi", 8 + len(body), api, 0, 1) + body)


def body(frame):
    """Returns the fields of a successful response."""
    assert frame[4] == OK, frame
    return fields(frame[9:])


def checksummed(data):
    """Prefixes data with its CRC-32C."""
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return struct.pack("<I", crc ^ 0xFFFFFFFF) + data
