"""Runs header.c against a Python HTTP server and a port whose backlog is full. Argument: the
compiled program.
"""

import http.server
import socket
import subprocess
import sys
import threading


class Answers(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/never":
            ended.wait()
        elif self.path == "/part":
            self.send_response(200)
            self.send_header("Content-Length", "1000")
            self.end_headers()
            self.wfile.write(b"the first bytes")
        elif self.path != "/end":
            self.send_response(int(self.path[1:]))
            self.send_header("Content-Length", "0")
            self.end_headers()

    def log_message(self, *_):
        pass


ended = threading.Event()
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Answers)
threading.Thread(target=server.serve_forever, daemon=True).start()

full = socket.create_server(
    ("127.0.0.1", 0), backlog=0
)  # never calls accept(), so one connection fills the backlog
waiting = socket.create_connection(full.getsockname())

addresses = [f"http://127.0.0.1:{each[1]}" for each in (server.server_address, full.getsockname())]
code = subprocess.run([sys.argv[1], *addresses], check=False).returncode
ended.set()
sys.exit(code)
