"""Sends pyfluss the codes that errors.py cannot provoke on a real cluster, and checks that pyfluss
reports them unchanged.

The scripted server handles the connection setup. A request to drop the database "d<N>", such as
"d-1", fails with code N.
"""

import csv
import pathlib
import re
import socketserver
import struct
import threading

import clients
import process
import protocol
import scenario
from protocol import message

REASONS = {
    "only in 1.0": range(64, 75),
    "not raised by 0.9.1": [13, 40, 51],
    "raised only inside a server": [27, 32],
    "needs a storage failure": [10, 11, 26, 30],
    "needs a race": [28, 33],
    "unknown": [9999, -77],
}


class Responder(socketserver.StreamRequestHandler):
    sent = b""  # the last frame sent

    def handle(self):
        while header := self.rfile.read(12):
            length, api, _, request = struct.unpack(">IhHi", header)
            kind, body = self.respond(api, self.rfile.read(length - 8))
            Responder.sent = struct.pack(">IBi", 5 + len(body), kind, request) + body
            self.wfile.write(Responder.sent)

    def respond(self, api, body):
        if api == protocol.API_VERSIONS:
            return protocol.OK, b"".join(
                message(message(key, 0, 0))
                for key in (api, protocol.DROP_DATABASE, protocol.METADATA)
            )
        if api == protocol.METADATA:
            node = message(1, b"127.0.0.1", self.server.server_address[1])
            return protocol.OK, message(node, node)
        return protocol.ERROR, message(int(protocol.fields(body)[1][1:]), b"scripted")


def check_coverage():
    """Checks that each code is covered by either errors.py or this script, but not by both."""
    here = pathlib.Path(__file__).parent
    with open(here.parent / "codes.csv", newline="", encoding="utf-8") as table:
        known = {
            int(row["native"])
            for row in csv.DictReader(table)
            if row["domain"] == "fluss" and row["kind"] != "ok"
        }
    provoked = set(map(int, re.findall(r"\| fluss:(-?\d+)", (here / "errors.txt").read_text())))
    scripted = {
        native for reason, natives in REASONS.items() for native in natives if reason != "unknown"
    }
    assert known - provoked == scripted, (known - provoked) ^ scripted


check_coverage()
server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Responder)
server.daemon_threads = True
threading.Thread(target=server.serve_forever, daemon=True).start()
client = clients.Python()
client.connect("main", "{}:{}".format(*server.server_address))
for reason, natives in REASONS.items():
    for native in natives:
        code, _ = client.call("main", "drop_database", f"d{native}")
        decoded = scenario.decode("fluss", "frame", Responder.sent)
        assert code == decoded.code and code.native == native and decoded.message == b"scripted", (
            native,
            code,
        )
        scenario.show(f"scripted, {reason}", code)
process.exit_now()
