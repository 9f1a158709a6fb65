"""Provokes error responses with and without an nginx proxy, and checks whether each write was
applied.

Two origin servers share a table of keys, and the path selects their behavior. nginx either never
retries or, as it does by default, fails over to the second server. Arguments: a directory and a
port for nginx.
"""

import http.server
import pathlib
import socket
import sys
import threading

import derrno
import scenario
from process import TIMEOUT, nginx, until, wait

HOME, PORT = pathlib.Path(sys.argv[1]), int(sys.argv[2])

CONFIG = """
    log_format short "$status $request_uri";
    access_log %(home)s/access.log short;
    limit_req_zone $binary_remote_addr zone=slow:1m rate=1r/m;
    upstream once { server 127.0.0.1:%(first)d; }
    upstream both { server 127.0.0.1:%(first)d max_fails=0; server 127.0.0.1:%(second)d backup; }
    upstream nobody { server 127.0.0.1:1; }
    server {
        listen 127.0.0.1:%(port)d;
        client_max_body_size 100;
        large_client_header_buffers 2 1k;
        location /once/ { proxy_pass http://once/; proxy_next_upstream off; }
        location /impatient/ { proxy_pass http://once/; proxy_read_timeout 1s; }
        location /mapped/ {
            proxy_pass http://once/; proxy_next_upstream off; error_page 502 504 =503 @busy;
        }
        location @busy { internal; return 503; }
        location /both/ { proxy_pass http://both/; }
        location /nobody/ { proxy_pass http://nobody/; }
        location /limited/ { limit_req zone=slow; proxy_pass http://once/; }
        location /limited429/ {
            limit_req zone=slow; limit_req_status 429; proxy_pass http://once/;
        }
        location /static/ { alias %(home)s/static/; }
        location /private/ {
            auth_basic x; auth_basic_user_file %(home)s/users; proxy_pass http://once/;
        }
        location /denied/ { deny all; proxy_pass http://once/; }
        location /silent/ { return 444; }
        location /moved/301/ { return 301 /once/; }
        location /moved/302/ { return 302 /once/; }
        location /moved/303/ { return 303 /once/; }
        location /moved/307/ { return 307 /once/; }
        location /moved/308/ { return 308 /once/; }
    }
"""


versions = {}
holds = {}


class Server(http.server.BaseHTTPRequestHandler):
    """Handles `/what/key`, where `what` selects whether to write the key and how to respond."""

    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def do(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        _, what, key = self.path.split("/")
        words = what.split("-")
        if self.command == "DELETE":
            self.answer(204 if versions.pop(key, None) else 404)
        elif "If-Match" in self.headers and self.headers["If-Match"] != f'"{versions.get(key, 0)}"':
            self.answer(412)
        elif self.command == "PUT" and "new" in words and key in versions:
            self.answer(409)
        else:
            if words[0] == "hold" or words[0] == "polite":
                here, on = holds[key]
                here.set()
                wait(f"{key} is resumed", on)
            if words[0] not in ("polite", "refuse"):
                versions[key] = versions.get(key, 0) + 1
            self.answer(int(words[-1]) if words[-1].isdigit() else 200)
        if key in holds and self.server.first:
            holds[key][1].done.set()

    do_GET = do_PUT = do_POST = do_DELETE = do

    def answer(self, status):
        words = self.path.split("/")[1].split("-")
        if "break" in words and self.server.first:
            self.close_connection = True
            self.connection.shutdown(socket.SHUT_RDWR)
            return
        self.send_response(status)
        if status == 503:
            self.send_header("Retry-After", "7")
        if status == 201:
            self.send_header("Location", "/")
        self.send_header("Content-Length", "0")
        try:
            self.end_headers()
        except OSError:  # the client has disconnected
            pass


class Servers(http.server.ThreadingHTTPServer):
    daemon_threads = True

    def handle_error(self, *_):
        pass


def serve(first):
    server = Servers(("127.0.0.1", 0), Server)
    server.first = first
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


class Hold(threading.Event):
    """Resumes a paused handler. `done` is set when the handler finishes."""

    def __init__(self):
        super().__init__()
        self.done = threading.Event()


FIRST, SECOND = serve(True), serve(False)


def connect(port=PORT):
    return socket.create_connection(("127.0.0.1", port), timeout=TIMEOUT)


def send(method, path, port=PORT, headers="", body="", version="HTTP/1.1"):
    """Sends a request and returns the connection."""
    link = connect(port)
    length = f"Content-Length: {len(body)}\r\n" if body or method in ("POST", "PUT") else ""
    link.sendall(f"{method} {path} {version}\r\nHost: test\r\n{length}{headers}\r\n{body}".encode())
    return link


def receive(link):
    """Returns the decoded response head, or None if the server closed the connection without
    sending one.
    """
    data = b""
    while True:
        try:
            more = link.recv(65536)
        except ConnectionResetError:
            more = b""
        if not more:
            return None
        data += more
        answer = scenario.decode("http", data)
        if answer.status != "incomplete":
            return answer


def expect_status(what, answer, status, facts=None, closes=None):
    assert answer.status == "failed" and answer.code.native == status, (
        f"{what}: {answer.status} {answer.code}"
    )
    assert closes is None or answer.closes == closes, f"{what}: closes {answer.closes}"
    code = derrno.Status("http", status)
    if facts:
        code = code.with_facts(facts)
    scenario.show(what, code)
    return code


def ask(what, status, method, path, key, **options):
    """Sends one write that must fail with `status`, and checks whether it changed `key`."""
    facts, closes = options.pop("facts", None), options.pop("closes", None)
    before = versions.get(key)
    code = expect_status(what, receive(send(method, path, **options)), status, facts, closes)
    scenario.effect_seen(code, versions.get(key) != before)


def proxied():
    ask("server that breaks after the write", 502, "POST", "/once/do-break/a", "a")
    ask("server that breaks before the write", 502, "POST", "/once/refuse-break/b", "b")
    ask("upstream refuses the connection", 502, "POST", "/nobody/do/c", "c")
    ask(
        "a proxy that returns 503 after the server wrote and failed",
        503,
        "POST",
        "/mapped/do-break/d",
        "d",
    )
    ask("the same before the write", 503, "POST", "/mapped/refuse-break/e", "e")
    for what, key in (("hold", "f"), ("polite", "g")):
        holds[key] = threading.Event(), Hold()
        link = send("POST", f"/impatient/{what}/{key}")
        wait("the server has the request", holds[key][0])
        code = expect_status(f"server that is too slow for the proxy, {what}", receive(link), 504)
        holds[key][1].set()
        wait("the handler finishes", holds[key][1].done)
        scenario.effect_seen(code, key in versions)
    # The proxy generates these responses without contacting the origin.
    ask(
        "body over the limit of the proxy",
        413,
        "POST",
        "/once/do/h",
        "h",
        body="x" * 200,
        closes=True,
    )
    ask("method not allowed on a file", 405, "POST", "/static/file", "file")
    ask("URI over the limit", 414, "POST", "/once/do/" + "i" * 2000, "i" * 2000, closes=True)
    ask(
        "header without a colon",
        400,
        "POST",
        "/once/do/j",
        "j",
        headers="Host test: x: y\r\nHost: z\r\n",
        closes=True,
    )
    ask(
        "unknown transfer coding",
        501,
        "POST",
        "/once/do/k",
        "k",
        headers="Transfer-Encoding: x\r\n",
    )
    ask("unsupported HTTP version", 505, "POST", "/once/do/l", "l", version="HTTP/3.0")
    ask("no credentials", 401, "POST", "/private/do/m", "m")
    ask("forbidden to all", 403, "POST", "/denied/do/n", "n")
    assert receive(send("POST", "/limited/do/first")).status == "not_an_error"
    ask("more requests than the limit", 503, "POST", "/limited/do/o", "o")
    ask("more requests than the limit, as 429", 429, "POST", "/limited429/do/p", "p")
    expect_status(
        "range after the end of a file",
        receive(send("GET", "/static/file", headers="Range: bytes=50-60\r\n")),
        416,
    )
    for status in (301, 302, 303, 307, 308):
        ask(f"redirect of a write, {status}", status, "POST", f"/moved/{status}/do/q", "q")


def retried():
    """By default, nginx retries a PUT or DELETE on the second server if the first one fails, even
    if the write was already applied.
    """
    versions.update({"r": 1, "s": 1})
    ask(
        "DELETE, done by the first server and sent to the second",
        404,
        "DELETE",
        "/both/do-break/r",
        "r",
    )
    versions["r"] = 1
    match = 'If-Match: "1"\r\n'
    ask("PUT with a version, the same", 412, "PUT", "/both/do-break/s", "s", headers=match)
    ask("create-only PUT, the same", 409, "PUT", "/both/do-new-break/t", "t")


def direct():
    """Provokes the same status codes directly from the origin, without retries."""
    of = {"port": FIRST, "facts": derrno.Facts.SENT_ONCE}
    ask("DELETE of a missing key", 404, "DELETE", "/do/u", "u", **of)
    versions["v"] = 2
    ask("PUT with an old version", 412, "PUT", "/do/v", "v", headers='If-Match: "1"\r\n', **of)
    ask("PUT of an existing key", 409, "PUT", "/do-new/v", "v", **of)
    ask("unavailable server", 503, "POST", "/refuse-503/w", "w", **of)
    ask("handler that outlasts its server's timeout", 503, "POST", "/do-503/w2", "w2", **of)
    answer = receive(send("POST", "/refuse-503/w", port=FIRST))
    assert b"Retry-After: 7" in answer.detail, answer.detail
    ask("server that fails after the write", 500, "POST", "/do-500/x", "x", port=FIRST)
    ask("server that fails before the write", 500, "POST", "/refuse-500/y", "y", port=FIRST)
    ask("handler that is cut off after the write", 408, "POST", "/do-408/z", "z", port=FIRST)
    ask("handler that is cut off before the write", 408, "POST", "/refuse-408/z2", "z2", port=FIRST)


def logged():
    """Provokes the status codes that appear only in the nginx log."""
    log = HOME / "access.log"
    holds["left"] = threading.Event(), Hold()
    link = send("POST", "/once/hold/left")
    wait("the server has the request", holds["left"][0])
    link.close()
    until("nginx logs the client that left", lambda: "499 /once/hold/left" in log.read_text())
    code = derrno.Status("http", 499)
    scenario.show("client that left, in the log", code)
    holds["left"][1].set()
    wait("the handler finishes", holds["left"][1].done)
    scenario.effect_seen(code, "left" in versions)
    assert receive(send("POST", "/silent/do/silent")) is None
    until("nginx logs that it closed", lambda: "444 /silent/do/silent" in log.read_text())
    code = derrno.Status("http", 444)
    scenario.show("connection closed without a response, in the log", code)
    scenario.effect_seen(code, "silent" in versions)


(HOME / "static").mkdir()
(HOME / "static" / "file").write_text("ten bytes\n")
(HOME / "users").write_text("")
nginx(HOME, PORT, CONFIG % {"home": HOME, "port": PORT, "first": FIRST, "second": SECOND})
proxied()
retried()
direct()
logged()
