"""Validates the dashboard with Grafana's SDK, and runs each of its queries in Prometheus against
the metrics from `scan`.
"""

import http.server
import json
import pathlib
import subprocess
import sys
import threading
import time
import urllib.parse
import urllib.request

from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.cog.plugins import register_default_plugins
from grafana_foundation_sdk.models.dashboard import Dashboard

import process

board, derrno, directory = sys.argv[1], sys.argv[2], pathlib.Path(sys.argv[3])
board = json.loads(pathlib.Path(board).read_text())


def assert_subset(part, whole, at=""):
    """Fails if the SDK dropped or changed a field, which Grafana then would not recognize."""
    if isinstance(part, dict) and isinstance(whole, dict):
        for key, value in part.items():
            assert key in whole, f"Grafana has no field {at}.{key}"
            assert_subset(value, whole[key], f"{at}.{key}")
    elif isinstance(part, list) and isinstance(whole, list) and len(part) == len(whole):
        for index, pair in enumerate(zip(part, whole)):
            assert_subset(*pair, f"{at}[{index}]")
    else:
        assert part == whole, f"{at}: {part} became {whole}"


register_default_plugins()
assert_subset(
    board, json.loads(JSONEncoder().encode(Dashboard.from_json(json.loads(json.dumps(board)))))
)

log = directory / "app.log"


class Exporter(http.server.BaseHTTPRequestHandler):
    """Logs one more error on every scrape."""

    def do_GET(self):
        with log.open("a") as lines:
            lines.write("ERROR create failed: KeeperErrorCode = ConnectionLoss for /jobs\n")
        page = subprocess.run(
            [derrno, "scan", "--metrics", log], stdout=subprocess.PIPE, check=True
        ).stdout
        self.send_response(200)
        self.send_header("Content-Type", "application/openmetrics-text; version=1.0.0")
        self.end_headers()
        self.wfile.write(page)

    def log_message(self, *_):
        pass


exporter = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Exporter)
threading.Thread(target=exporter.serve_forever, daemon=True).start()
(directory / "prometheus.yml").write_text(
    "scrape_configs: [{job_name: derrno, scrape_interval: 1s, "
    f"static_configs: [{{targets: ['127.0.0.1:{exporter.server_port}']}}]}}]"
)
prometheus = subprocess.Popen(
    [
        *process.server("usr/bin/prometheus"),
        f"--config.file={directory}/prometheus.yml",
        f"--storage.tsdb.path={directory}/data",
        "--web.listen-address=127.0.0.1:0",
    ],
    stderr=subprocess.PIPE,
    text=True,
)
try:
    address = (
        next(line for line in prometheus.stderr if "Listening on" in line)
        .split("address=")[1]
        .split()[0]
    )
    next(line for line in prometheus.stderr if "ready to receive web requests" in line)
    threading.Thread(target=prometheus.stderr.read, daemon=True).start()
    for panel in board["panels"]:
        for target in panel["targets"]:
            query = urllib.parse.urlencode({"query": target["expr"].replace("$__range", "6h")})
            end = time.monotonic() + 60
            while True:
                with urllib.request.urlopen(f"http://{address}/api/v1/query?{query}") as answer:
                    found = json.load(answer)["data"]["result"]
                if found:
                    break
                assert time.monotonic() < end, f"no data in a minute: {target['expr']}"
                time.sleep(0.2)
            assert [one["metric"]["name"] for one in found] == ["CONNECTIONLOSS"], found
finally:
    prometheus.terminate()
    prometheus.wait()
