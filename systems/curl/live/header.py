"""Runs header.c against a Python HTTP server, a port whose backlog is full, and a server that
crashes. Argument: the compiled program.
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
        elif self.path == "/moved":
            self.send_response(303)
            self.send_header("Location", "/429")
            self.send_header("Content-Length", "0")
            self.end_headers()
        elif self.path != "/end":
            self.send_response(int(self.path[1:]))
            self.send_header("Content-Length", "0")
            self.end_headers()

    def log_message(self, *_):
        pass


def crash(listener):
    """Answers one request, and exits after it has read the next one on the same connection."""
    link, _ = listener.accept()
    with link, listener:
        link.recv(1000)
        link.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
        received.append(link.recv(1000))


ended, received = threading.Event(), []
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Answers)
threading.Thread(target=server.serve_forever, daemon=True).start()

# This listener never calls accept(), so one connection fills its backlog.
full = socket.create_server(("127.0.0.1", 0), backlog=0)
waiting = socket.create_connection(full.getsockname())

crashing = socket.create_server(("127.0.0.1", 0))
threading.Thread(target=crash, args=[crashing], daemon=True).start()

listeners = server.socket, full, crashing
addresses = [f"http://127.0.0.1:{each.getsockname()[1]}" for each in listeners]
code = subprocess.run([sys.argv[1], *addresses], check=False).returncode
ended.set()
assert received and received[0].startswith(b"POST"), f"the crashing server read {received}"
sys.exit(code)
