"""The soak driver for Redis, using redis-py.

Replication is asynchronous, so the primary is changed only with FAILOVER, which waits for the
replica to catch up. A node keeps its role across restarts.
"""

import contextlib
import threading

import derrno
import redis
from driver import Driver, Failed, Writer
from process import Server, free_port, server, until
from redis.backoff import ConstantBackoff
from redis.retry import Retry


def client(port, retries=0, timeout=1):
    return redis.Redis(
        "127.0.0.1", port, socket_timeout=timeout, retry=Retry(ConstantBackoff(0.05), retries)
    )


def role(port):
    """Returns "master" or "slave", or None if the node does not respond."""
    with contextlib.suppress(redis.RedisError), client(port) as node:
        return node.info("replication")["role"]


@contextlib.contextmanager
def classifying(facts):
    """derrno has no adapter for redis-py, so this looks up the first word of the server's reply."""
    try:
        yield
    except redis.RedisError as error:
        word = error.status_code  # set if redis-py has removed the word from the message
        if not word and isinstance(error, redis.ResponseError):
            word = str(error).rpartition("caused error: ")[2].split()[0]
        status = derrno.from_error("redis", word, facts=facts) if word else derrno.no_response()
        raise Failed(status, repr(error)) from None


@contextlib.contextmanager
def connect(ports, style, retries=0):
    facts = derrno.Facts.SINGLE_STEP if style == "command" else derrno.Facts.SEVERAL_STEPS
    with client(next(port for port in ports if role(port) == "master"), retries) as primary:

        @classifying(facts | derrno.Facts.RESENT if retries else facts)
        def write(value):
            if style == "transaction":
                primary.pipeline().rpush("log", value).incr("count").execute()
            elif style == "script":
                primary.eval(
                    "redis.call('RPUSH', KEYS[1], ARGV[1]) redis.call('INCR', KEYS[2])",
                    2,
                    "log",
                    "count",
                    value,
                )
            else:
                primary.rpush("log", value)

        yield write


class Cluster(Driver):
    name = "Redis"
    faults = (*Driver.faults, "transfer", "disconnect", "fill_memory", "run_slow_script")
    duration = (0.1, 1.2)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.settings = {
            "appendonly": "yes",
            "appendfsync": "always",
            "min-replicas-to-write": random.choice([0, 1]),
            "min-replicas-max-lag": 1,
            "key-load-delay": random.choice(
                [0, 50]
            ),  # in microseconds; keeps a restarting server in LOADING for longer
            "busy-reply-threshold": 50,
            "repl-diskless-sync-delay": 0,
            "shutdown-timeout": 1,
        }
        self.ports = [free_port(), free_port()]
        for port in self.ports:
            home = directory / str(port)
            home.mkdir()
            settings = self.settings | {
                "port": port,
                "bind": "127.0.0.1",
                "dir": home,
                "save": '""',
            }
            if self.nodes:
                settings["replicaof"] = f"127.0.0.1 {self.ports[0]}"
            (home / "redis.conf").write_text(
                "".join(f"{name} {value}\n" for name, value in settings.items())
            )
            command = [*server("usr/bin/redis-server"), home / "redis.conf"]
            self.nodes.append(Server(command, home / "log", lambda port=port: role(port)))
        self.settle()
        self.version = self.primary().info()["redis_version"]

    def primary_port(self):
        return until(
            "a node is the primary",
            lambda: next((port for port in self.ports if role(port) == "master"), None),
        )

    def primary(self):
        return client(self.primary_port(), timeout=60)

    def writers(self):
        direct, relayed = self.ports, [self.relay(port) for port in self.ports]
        return [
            Writer("command", dict(ports=relayed, style="command"), patience=20),
            Writer(
                "command, 3 retries",
                dict(ports=relayed, style="command", retries=3),
                patience=20,
                may_duplicate=True,
            ),
            Writer("transaction", dict(ports=direct, style="transaction"), patience=20),
            Writer("script", dict(ports=direct, style="script"), patience=20),
        ]

    def read(self):
        return map(int, self.primary().lrange("log", 0, -1))

    def leader(self):
        return self.nodes[self.ports.index(self.primary_port())]

    def victims(self):
        return self.random.choice([[self.leader()], super().victims()])

    def settle(self):
        def replicates():
            self.revive()
            with contextlib.suppress(redis.RedisError):
                states = [client(port).info() for port in self.ports]
                idle = all(
                    each["master_failover_state"] == "no-failover"
                    and not each["aof_rewrite_in_progress"]
                    for each in states
                )
                return idle and any(each.get("master_link_status") == "up" for each in states)

        until("the replica is connected", replicates)

    @contextlib.contextmanager
    def transfer(self, aim):
        primary = self.primary()
        aim()
        with contextlib.suppress(redis.ResponseError):  # the replica is not online yet
            primary.execute_command("FAILOVER")
        yield
        self.settle()
        for port in self.ports:
            client(port).config_rewrite()

    @contextlib.contextmanager
    def disconnect(self, aim):
        primary = self.primary()
        primary.ping()
        aim()
        primary.client_kill_filter(_type="normal")
        yield

    @contextlib.contextmanager
    def fill_memory(self, aim):
        primary = self.primary()
        primary.ping()
        aim()
        primary.config_set("maxmemory", 1)
        yield
        primary.config_set("maxmemory", 0)

    @contextlib.contextmanager
    def run_slow_script(self, aim):
        primary = self.primary()

        def run():
            with contextlib.suppress(redis.ResponseError):
                primary.eval("while true do end", 0)

        def killed():
            with contextlib.suppress(redis.ResponseError):
                other.script_kill()
            return not script.is_alive()

        script, other = threading.Thread(target=run, daemon=True), self.primary()
        primary.ping()
        other.ping()  # a busy server refuses the handshake
        aim()
        script.start()
        yield
        until("the script is killed", killed)
