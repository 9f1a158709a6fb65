"""Breaks established TCP connections after the server has read a request, and prints the errors
that the client's `recv` reports. The script moves itself into a new network namespace.

The client drops the server's acknowledgements, so it keeps retransmitting. When it gives up, the
kernel reports the last ICMP or routing error instead of ETIMEDOUT.
"""

import ctypes
import errno
import os
import pathlib
import socket
import struct
import subprocess
import sys

import derrno
import process
import scenario

REQUEST = b"debit"
SO_ATTACH_FILTER, BPF_RETURN = 26, 6
ICMP_UNREACHABLE, ICMPV6_UNREACHABLE, ICMPV6_PROHIBITED = 3, 1, 1
QUOTED_BYTES = 28  # An ICMP error quotes the IP header and the first 8 bytes of the segment.
HOP_LIMIT = 64


def ip(arguments):
    subprocess.run(["ip", *arguments.split()], check=True)


def drop_incoming_packets(link):
    accept_no_bytes = ctypes.create_string_buffer(struct.pack("HBBI", BPF_RETURN, 0, 0, 0))
    program = struct.pack("HP", 1, ctypes.addressof(accept_no_bytes))
    link.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, program)


def retransmissions(link):
    _state, _congestion, count = link.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 3)
    return count


def checksum(data):
    total = sum(struct.unpack(f"!{len(data) // 2}H", data))
    return struct.pack("!H", -total % 0xFFFF)


def icmp(code):
    """Returns a fault that rejects a packet in the same way as a firewall or a router."""

    def reject(packet):
        head, body = bytes([ICMP_UNREACHABLE, code]), bytes(4) + packet[:QUOTED_BYTES]
        with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP) as raw:
            raw.sendto(head + checksum(head + body) + body, ("127.0.0.1", 0))

    return reject


def icmpv6_prohibited(segment):
    # A raw IPv6 socket omits the IP header, and the kernel calculates the checksum.
    header = struct.pack("!IHBB", 6 << 28, len(segment), socket.IPPROTO_TCP, HOP_LIMIT)
    quoted = header + socket.inet_pton(socket.AF_INET6, "::1") * 2 + segment
    with socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as raw:
        raw.sendto(bytes([ICMPV6_UNREACHABLE, ICMPV6_PROHIBITED]) + bytes(6) + quoted, ("::1", 0))


def commands(*lines):
    """Returns a fault that changes the network configuration."""
    return lambda _packet: [ip(line) for line in lines]


def broken(what, expected, fault, host="127.0.0.1", device=b""):
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    with (
        socket.create_server((host, 0), family=family) as listener,
        socket.socket(family) as client,
        socket.socket(family, socket.SOCK_RAW, socket.IPPROTO_TCP) as capture,
    ):
        client.settimeout(process.TIMEOUT)
        capture.settimeout(process.TIMEOUT)
        if device:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, device)
        client.connect(listener.getsockname())
        server, _ = listener.accept()
        drop_incoming_packets(client)
        client.sendall(REQUEST)
        applied = server.recv(len(REQUEST)) == REQUEST

        port, packet = struct.pack("!H", client.getsockname()[1]), b""
        while not (packet.endswith(REQUEST) and port in packet):
            packet = capture.recv(1500)
        fault(packet)
        # Only a retransmission records a routing error, so wait for one before giving up.
        before = retransmissions(client)
        process.until("the client retransmits", lambda: retransmissions(client) > before)
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 1)
        try:
            client.recv(1)
            raise AssertionError(f"{what}: `recv` succeeded")
        except OSError as error:
            assert error.errno == expected, f"{what}: {error!r}"
            code = derrno.from_error(error)
        server.close()
    scenario.show(what, code)
    scenario.effect_seen(code, applied)
    return code


if sys.argv[1:] != ["isolated"]:
    unshare = ["unshare", "--map-root-user", "--net"]
    os.execvp("unshare", [*unshare, sys.executable, __file__, "isolated"])
ip("link set lo up")

refused = broken("a firewall rejects the connection", errno.ECONNREFUSED, icmp(3))
assert not refused.may_retry("single_write") and refused.may_retry("idempotent"), refused
broken("an IPv6 firewall rejects the connection", errno.EACCES, icmpv6_prohibited, "::1")
broken("the network is unreachable", errno.ENETUNREACH, icmp(0))
broken("the host is unreachable", errno.EHOSTUNREACH, icmp(1))
broken("the protocol is unreachable", errno.ENOPROTOOPT, icmp(2))
broken("a source route fails", errno.ENOTSUP, icmp(5))
broken("the host is unknown", errno.EHOSTDOWN, icmp(7))
broken("the host is isolated", errno.ENONET, icmp(8))

blackhole = commands("route add blackhole 127.0.0.2 table local")
broken("a route discards the packets", errno.EINVAL, blackhole, "127.0.0.2")

pathlib.Path("/proc/sys/net/ipv4/conf/lo/disable_xfrm").write_text("0")
policy = commands("xfrm policy add dst 127.0.0.3 dir out action block")
broken("an IPsec policy blocks the packets", errno.EPERM, policy, "127.0.0.3")

ip("link add name vpn up type veth")
ip("address add 192.0.2.1 dev vpn")
removal = commands("link delete vpn", "address add 192.0.2.1 dev lo")
broken("the socket's device is removed", errno.ENODEV, removal, "192.0.2.1", b"vpn")
