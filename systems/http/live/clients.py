"""Classifies exceptions from httpx, requests, aiohttp, redis-py and boto3, using only the exception
object.

A local Python server simulates AWS. For Redis, only connection failures are covered.
"""

import asyncio
import http.server
import socket
import threading

import aiohttp
import boto3
import botocore.config
import httpx
import redis
import requests
import urllib3
from process import TIMEOUT, refusing
from redis.backoff import NoBackoff
from redis.retry import Retry
from scenario import raised


class Answers(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/never":
            ended.wait()
        elif self.path == "/part":
            self.answer(200, b"the first bytes", 1000)
        elif self.path != "/end":
            self.answer(int(self.path[1:]), b"")

    def do_POST(self):
        """Accepts the write and redirects to the URL in the query."""
        self.send_response(303)
        self.send_header("Location", self.path.partition("?")[2])
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_PUT(self):
        """Reports throttling with status 400, as AWS does."""
        body = b"<Error><Code>ThrottlingException</Code><Message>Rate exceeded</Message></Error>"
        self.answer(400 if "slow" in self.path else 412, body if "slow" in self.path else b"")

    def answer(self, status, body, length=None):
        self.send_response(status)
        self.send_header("Content-Length", str(length or len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def by_httpx(url, timeout=None):
    httpx.get(url, timeout=timeout).raise_for_status()


def by_requests(url, **options):
    requests.get(url, **options).raise_for_status()


def by_aiohttp(url, timeout=(None, None)):
    async def get():
        settings = aiohttp.ClientTimeout(total=None, sock_connect=timeout[0], sock_read=timeout[1])
        async with aiohttp.ClientSession(timeout=settings) as session, session.get(url) as answer:
            answer.raise_for_status()
            await answer.read()

    asyncio.run(get())


def taken_once():
    """Returns the port of a server that reads one request, closes the connection without
    responding, and stops listening.
    """
    listener = socket.create_server(("127.0.0.1", 0))

    def serve():
        link = listener.accept()[0]
        listener.close()
        while b"CLIENT" in (
            response := link.recv(9999)
        ):  # redis-py sends CLIENT commands on connect
            link.sendall(b"+OK\r\n" * response.count(b"CLIENT"))
        link.close()

    threading.Thread(target=serve, daemon=True).start()
    return listener.getsockname()[1]


def retrying_session():
    session = requests.Session()
    session.mount(
        "http://", requests.adapters.HTTPAdapter(max_retries=urllib3.Retry(1, allowed_methods=None))
    )
    return session


ended = threading.Event()
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Answers)
threading.Thread(target=server.serve_forever, daemon=True).start()
here = f"http://127.0.0.1:{server.server_port}"
full = socket.create_server(
    ("127.0.0.1", 0), backlog=0
)  # never calls accept(), so one connection fills the backlog
waiting = socket.create_connection(full.getsockname())
nowhere = f"http://127.0.0.1:{full.getsockname()[1]}"

with refusing() as port:
    refused = f"http://127.0.0.1:{port}"
    for get in by_httpx, by_requests, by_aiohttp:
        raised("not found", get, f"{here}/404")
        raised("the server is overloaded", get, f"{here}/503")
        raised("the connection closes before the response", get, f"{here}/end")
        raised("the connection closes during the response", get, f"{here}/part")
        raised("response timeout", get, f"{here}/never", timeout=(None, 0.3))  # connect, read
        raised("connect timeout", get, nowhere, timeout=(0.3, None))
        raised("connection refused", get, refused)
        raised("an unresolvable host name", get, "http://nobody.invalid")
        raised("TLS to a plaintext server", get, f"https{here[4:]}/200")

    quickly = {"socket_connect_timeout": 0.3, "retry": Retry(NoBackoff(), 1)}
    raised("connection refused", redis.Redis(port=port, **quickly).get, "key")
    raised("connect timeout", redis.Redis(port=full.getsockname()[1], **quickly).get, "key")

    def bucket(url, attempts=1):
        settings = botocore.config.Config(
            retries={"total_max_attempts": attempts},
            connect_timeout=0.3 if url == nowhere else TIMEOUT,
            s3={"addressing_style": "path"},
        )
        keys = {
            "aws_access_key_id": "key",
            "aws_secret_access_key": "secret",
            "region_name": "here",
        }
        return boto3.client("s3", endpoint_url=url, config=settings, **keys)

    raised("connection refused", bucket(refused).put_object, Bucket="b", Key="k")
    raised("connect timeout", bucket(nowhere).put_object, Bucket="b", Key="k")
    raised("unexpected version", bucket(here).put_object, Bucket="b", Key="k")
    raised("too many requests", bucket(here).put_object, Bucket="slow", Key="k")

# These clients retry internally, so a refused connection does not prove that the first attempt was
# not applied.
raised(
    "server gone after the first attempt",
    retrying_session().post,
    f"http://127.0.0.1:{taken_once()}",
)
raised(
    "server gone after the first attempt",
    redis.Redis(port=taken_once(), protocol=2, retry=Retry(NoBackoff(), 1)).incr,
    "key",
)
raised(
    "server gone after the first attempt",
    bucket(f"http://127.0.0.1:{taken_once()}", 2).put_object,
    Bucket="b",
    Key="k",
)
raised("throttled after a first attempt", bucket(here, 2).put_object, Bucket="slow", Key="k")

# The error applies to the redirected request, not the original one.
raised("throttled after a redirect", lambda: requests.post(f"{here}/?/429").raise_for_status())
with refusing() as port:
    raised("refused after a redirect", requests.post, f"{here}/?http://127.0.0.1:{port}")
ended.set()
