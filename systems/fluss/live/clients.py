"""A common interface to pyfluss, the Java client and the Rust client.

`start(connection, operation, *arguments)` returns a future of a `Result`. The operation "connect"
creates the named connection. The Java and Rust programs read one request per line
(`id connection operation arguments...`) and write `id code text` when the request completes. The
fields are separated by tabs, and form feeds replace newlines in the error text. The code is empty
on success. For an exception that has no code, it is "?", and derrno classifies the exception by its
message. Java writes other codes as `number=message`.
"""

import asyncio
import collections
import concurrent.futures
import itertools
import subprocess
import sys
import threading

import derrno
import fluss
import jvm
import pyarrow
import scenario
from cluster import HERE, JAVA_OPTIONS
from process import ROOT, TIMEOUT, NotYet, child, until

sys.path.append(str(ROOT / "examples"))
from recipes.fluss_tables import SETTINGS

Result = collections.namedtuple("Result", "code text")  # the code is None on success
STALL_TIMEOUT = 15  # seconds
UNLIMITED = 2**31 - 1  # the default number of retries


def sent_once(code):
    """States that the request was sent once, if that changes the code's effect."""
    return if_effective(code, code.with_facts(derrno.Facts.SENT_ONCE))


def sent_once_to_leader(code):
    """Like `sent_once`, for a write with acks=1."""
    specific = code if code.context or code.domain != "fluss" else code.with_context("ACKS_LEADER")
    return if_effective(code, specific.with_facts(derrno.Facts.SENT_ONCE))


def as_reported(code):
    return code


def if_effective(code, specific):
    return specific if specific.effect != code.effect else code


class Client:
    def __init__(self, name):
        self.name, self.settings = name, {}

    def call(self, connection, operation, *arguments):
        return self.start(connection, operation, *arguments).result(TIMEOUT)

    def do(self, connection, operation, *arguments):
        """Retries an operation until it succeeds, and returns its output. A write may be applied
        more than once.

        In pyfluss and fluss-rs 1.0.0, a write stalls if the client reads the metadata during a
        leader change. A stalled write is therefore retried on a new connection.
        """

        def attempt():
            future = self.start(connection, operation, *arguments)
            if (
                operation in ("append", "upsert")
                and not concurrent.futures.wait([future], STALL_TIMEOUT).done
            ):
                print(
                    f"{self.name} stalled during {operation} {arguments}; reconnecting",
                    file=sys.stderr,
                )
                self.do(connection, "connect", *self.settings[connection])
                raise NotYet("the write stalled")
            code, text = future.result(TIMEOUT)
            if code is not None:
                raise NotYet(text)
            return [text]

        return until(f"{self.name} can {operation} {arguments}", attempt, tries=1)[0]

    def connect(
        self, connection, bootstrap, retries=UNLIMITED, idempotent=True, acks="all", password=""
    ):
        self.settings[connection] = bootstrap, retries, str(idempotent).lower(), acks, password
        self.do(connection, "connect", *self.settings[connection])


class Program(Client):
    def __init__(self, name, command, log=None):
        super().__init__(name)
        self.ids, self.pending, self.lock = itertools.count(), {}, threading.Lock()
        self.process = child(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True
        )
        threading.Thread(target=self._receive, daemon=True).start()

    def start(self, *request):
        with self.lock:
            number = str(next(self.ids))
            future = self.pending[number] = concurrent.futures.Future()
            print(number, *request, sep="\t", file=self.process.stdin, flush=True)
        return future

    def _receive(self):
        for line in self.process.stdout:
            number, code, text = line.rstrip("\n").split("\t", 2)
            text = text.replace("\f", "\n")
            self.pending.pop(number).set_result(Result(parse(code, text), text))


def parse(code, text):
    if code == "?":
        return scenario.recognize(text)
    number, has_message, message = code.partition("=")
    if has_message:
        return derrno.from_error(fluss.FlussError(message, int(number)))
    return derrno.Status.parse(code) if code else None


def java(classes, log=None, request_timeout="30s"):
    """Starts Client.java from the compiled classes in the directory `classes`."""
    return Program(
        "Java",
        jvm.java("fluss-client", *JAVA_OPTIONS, "Client", request_timeout, classes=classes),
        log,
    )


def compile_java(classes):
    jvm.compile_to(classes, "fluss-client", HERE / "Client.java")


def path(table):
    return fluss.TablePath(*table.split("."))


def as_row(fields):
    """Builds a row from either a sequence of field values or a single dictionary."""
    return fields[0] if isinstance(fields[0], dict) else list(fields)


class Connection:
    """Implements the operations with pyfluss."""

    # A dropped connection that has an unsent write can spin forever; see docs/systems/fluss.md.
    kept = []

    async def connect(self, bootstrap, retries=None, idempotent="true", acks="all", password=""):
        """Without `retries`, the writer has the settings of the recipe."""
        settings = SETTINGS if retries is None else {}
        config = fluss.Config(settings | {"bootstrap.servers": bootstrap})
        if retries is not None:
            config.writer_retries, config.writer_enable_idempotence = retries, idempotent == "true"
            config.writer_acks, config.writer_batch_timeout_ms = acks, 10
        if password:
            (
                config.security_protocol,
                config.security_sasl_username,
                config.security_sasl_password,
            ) = "sasl", "guest", password
        self.connection = await fluss.FlussConnection.create(config)
        self.kept.append(self.connection)
        self.admin, self.tables = self.connection.get_admin(), {}

    async def open(self, table):
        self.tables[table] = await self.connection.get_table(path(table))

    async def table(self, table):
        if table not in self.tables:
            await self.open(table)
        return self.tables[table]

    async def create_database(self, name):
        await self.admin.create_database(name)

    async def drop_database(self, name):
        await self.admin.drop_database(name, cascade=False)

    async def create_table(
        self,
        table,
        buckets=1,
        key="table.replication.factor",
        value="3",
        primary_keys=None,
        options=None,
    ):
        """Creates a table with the column "v". A table with primary keys or options also has the
        text column "t".
        """
        columns = [("v", pyarrow.int64())] + [("t", pyarrow.string())] * bool(
            primary_keys or options
        )
        schema = fluss.Schema(pyarrow.schema(columns), primary_keys)
        descriptor = fluss.TableDescriptor(
            schema, bucket_count=buckets, properties={key: value}, **(options or {})
        )
        await self.admin.create_table(path(table), descriptor)

    async def drop_table(self, table):
        await self.admin.drop_table(path(table))

    async def create_partition(self, table, key, value):
        await self.admin.create_partition(path(table), {key: value})

    async def drop_partition(self, table, key, value):
        await self.admin.drop_partition(path(table), {key: value})

    async def append(self, table, *row):
        await (await self.table(table)).new_append().create_writer().append(as_row(row)).wait()

    async def close_and_append(self, table, *row):
        writer = (await self.table(table)).new_append().create_writer()
        await self.connection.close()
        await writer.append(list(row)).wait()

    async def upsert(self, table, *row):
        await (await self.table(table)).new_upsert().create_writer().upsert(as_row(row)).wait()

    async def delete(self, table, key):
        await (await self.table(table)).new_upsert().create_writer().delete({"v": key}).wait()

    async def lookup(self, table, key):
        return await (await self.table(table)).new_lookup().create_lookuper().lookup({"v": key})

    async def offset_at(self, table, timestamp):
        await self.admin.list_offsets(path(table), [0], fluss.OffsetSpec.timestamp(timestamp))

    async def lake_snapshot(self, table):
        await self.admin.get_latest_lake_snapshot(path(table))

    async def scan(self, table, offset, last=None, column="v"):
        """Returns the values starting at the given offset, up to the value `last`."""
        scanner, values = await (await self.table(table)).new_scan().create_log_scanner(), []
        scanner.subscribe(0, offset)
        while last not in values:
            values += [record.row[column] for record in await scanner.poll(1000)]
        return values


class Python(Client):
    def __init__(self):
        super().__init__("pyfluss")
        self.loop, self.connections = asyncio.new_event_loop(), collections.defaultdict(Connection)
        self.barriers = itertools.count(-1, -1)
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def start(self, connection, operation, *arguments):
        return self.submit(lambda: getattr(self.connections[connection], operation)(*arguments))

    def submit(self, call):
        """Runs the async function `call` on the event loop's thread, and returns a future of its
        `Result`.
        """

        async def run():
            try:
                return Result(None, await call())
            except fluss.FlussError as error:
                return Result(derrno.from_error(error), str(error))

        return asyncio.run_coroutine_threadsafe(run(), self.loop)

    def read(self, connection, table):
        """Returns all values in a log table. A negative value is appended first to mark the end of
        the log.
        """
        barrier = next(self.barriers)
        self.do(connection, "append", table, barrier)
        return [
            value
            for value in self.do(connection, "scan", table, fluss.EARLIEST_OFFSET, barrier)
            if value >= 0
        ]
