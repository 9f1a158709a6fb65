"""The fault matrix's mock of Fauna. It does not evaluate FQL, and knows only two queries."""

import collections
import http.server
import json
import threading

from model import NO_SESSION, Backend

CREATE = "Order.create({ item: $ })"
CREATE_ONCE = "Order.create({ id: $, item: $ }); null"
CONFLICT, VIOLATION = (409, "contended_transaction"), (400, "constraint_failure")


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # sends each response in one piece

    def do_POST(self):
        length = int(self.headers["Content-Length"])
        if len(request := self.rfile.read(length)) < length:
            return  # the relay has dropped the body
        parts = json.loads(request)["query"]["fql"]
        query = "".join(part if isinstance(part, str) else "$" for part in parts)
        values = [part["value"] for part in parts if not isinstance(part, str)]
        status, code = self.server.run(query, values)
        error = {"code": code, "message": code, "constraint_failures": [{"message": code}]}
        body = json.dumps({"error": error} if code else {"data": None}).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


class Servers(Backend):
    title = "Fauna (a mock server)"
    absent = NO_SESSION | {
        "before_commit": "a transaction is one request",
        "leader_change": "clients see no leader",
    }

    def __init__(self, directory):
        self.ids, self.items, self.failures = set(), collections.Counter(), {}
        self.lock = threading.Lock()
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.run, self.ports = self.run, [server.server_port]
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def run(self, query, values):
        """Returns the HTTP status and the error code, if any."""
        if query not in (CREATE, CREATE_ONCE):
            return 400, "invalid_query"
        *ids, item = values
        with self.lock:
            if failure := self.failures.get(item):
                return self.failures.pop(item) if failure is CONFLICT else failure
            if self.ids.intersection(ids):
                return 400, "document_id_exists"
            self.ids.update(ids)
            self.items[item] += 1
        return 200, None

    def fail_commit(self, cell, once):
        _, code = self.failures[cell.key] = CONFLICT if once else VIOLATION
        return code.encode()

    def count(self, cell, key):
        return self.items[key]
