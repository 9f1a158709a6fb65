"""Generates a fleet's logs, queries them with several engines, and measures each engine's
throughput.

    fleet.py make 1000000    # write the tables of events, devices and codes to ./data
    fleet.py ask             # run every query on every engine, with one and with two cores
"""

import argparse
import concurrent.futures
import json
import multiprocessing
import os
import pathlib
import random
import shutil
import subprocess
import sys
import time

import derrno
import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq

HERE = pathlib.Path(__file__).parent
QUERIES = {file.stem: file.read_text() for file in sorted(HERE.glob("*.sql"))}
BATCH = 1 << 20
START = np.datetime64("2026-11-26T00:00", "ms")
DAY = 86_400_000
# The ZooKeeper leader freezes at 22:17, and its sessions expire at 22:20. LINES gives the weight of
# each line in each of the three phases.
PHASES = [0, 22 * 60 + 17, 22 * 60 + 20]
LINES = {
    "INFO request {} served in {} ms": (9500, 9500, 9500),
    "DEBUG cache miss for basket {}": (470, 470, 470),
    "WARN db: database is locked (code 517), statement {}": (10, 10, 10),
    "ERROR could not serialize access (SQLSTATE 40001), order {}": (9, 9, 9),
    "WARN kafka: Broker: Not leader for partition [orders/{}]": (6, 6, 6),
    "WARN zk: create failed: KeeperErrorCode = ConnectionLoss for /locks/{}": (1, 500, 400),
    "ERROR zk: KeeperErrorCode = Session expired for /locks/{}": (0, 0, 300),
    "ERROR rpc error: code = Unavailable desc = connection refused, order {}": (2, 2, 200),
}
EVENT = pa.schema(
    dict.fromkeys(["code", "kind", "effect", "doubt", "lost", "severity"], pa.string())
)
SERVICES = ["basket", "orders", "payments", "search", "stock"]


def logs(records: int, seed: int = 1):
    """Yields one day's worth of log lines in chronological order, in tables of about a million
    rows.
    """
    text_rng = random.Random(seed)
    lines = pa.array(
        [
            form.format(text_rng.randrange(10**6), text_rng.randrange(900))
            for form in LINES
            for _ in range(1000)
        ]
    )
    services, hosts = pa.array(SERVICES), pa.array([f"host-{i}" for i in range(1000)])
    for begin in range(0, records, BATCH):
        rng = np.random.default_rng([seed, begin])
        at = np.arange(begin, min(begin + BATCH, records)) * DAY // records
        phases = np.searchsorted(np.array(PHASES) * 60_000, at, "right") - 1
        kinds = np.empty(len(at), int)
        for phase in range(len(PHASES)):
            weights = np.array([by_phase[phase] for by_phase in LINES.values()], float)
            kinds[phases == phase] = rng.choice(
                len(LINES), (phases == phase).sum(), p=weights / weights.sum()
            )
        pick = lambda words: words.take(pa.array(rng.integers(0, len(words), len(at))))
        columns = {
            "time": pa.array(START + at, pa.timestamp("ms", "UTC")),
            "service": pick(services),
            "host": pick(hosts),
        }
        yield pa.table(
            columns | {"line": lines.take(pa.array(kinds * 1000 + rng.integers(0, 1000, len(at))))}
        )


def frame(domain: int, native: int, millis: int) -> bytes:
    """Encodes a record without a sequence number; see core/src/log/WIRE.md."""

    def varint(number: int) -> bytes:
        return (
            bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)
        )

    record = (
        b"\0"
        + varint(domain)
        + varint(native * 2 if native >= 0 else -native * 2 - 1)
        + varint(millis)
    )
    check = 0xFFFF
    for byte in record:
        check ^= byte
        for _ in range(8):
            check = check >> 1 ^ (0x8408 if check & 1 else 0)
    blocks = (record + (check ^ 0xFFFF).to_bytes(2, "little")).split(b"\0")
    return b"\0" + b"".join(bytes([len(block) + 1]) + block for block in blocks) + b"\xff\0"


def devices(count: int, directory: pathlib.Path, seed: int = 1) -> None:
    """Writes a small log file for each device, with 1,000 files per directory."""
    rng = random.Random(seed)
    codes = [derrno.from_error("zookeeper", native) for native in (-4, -101, -112)] + [
        derrno.from_error("mqtt", 142),
        derrno.from_error("errno", 110),
    ]
    numbers = {name: number for number, name in enumerate(derrno.domains(), 1)}
    frames = [
        frame(numbers[code.domain], code.native, rng.randrange(10**6))
        for code in codes
        for _ in range(100)
    ]
    for device in range(count):
        home = directory / f"{device // 1000:04}"
        if device % 1000 == 0:
            home.mkdir(parents=True, exist_ok=True)
        (home / f"pump-{device}.log").write_bytes(b"".join(rng.choices(frames, k=5)))


def events(tool: str, table: pa.Table) -> pa.Table:
    """Returns the rows of `table` whose line has a code, with the columns of `EVENT` added."""
    text = "".join(f"{line}\n" for line in table["line"].to_pylist())
    command = [tool, "scan", "--follow", "--json"]  # prints one object per event
    scan = subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True)
    objects = map(json.loads, scan.stdout.splitlines())
    found = [each for each in objects if each["type"] == "event" and each["code"]]
    indices = pa.array([each["line"] - 1 for each in found], pa.int64())
    rows = table.drop_columns("line").take(indices)
    for field, column in zip(EVENT, pa.Table.from_pylist(found, EVENT).columns):
        rows = rows.append_column(field, column)
    return rows


def make(records: int, pumps: int, data: pathlib.Path) -> None:
    tool = shutil.which(os.environ.get("DERRNO", "derrno"))
    if tool is None:
        sys.exit(
            "derrno is not on the PATH; `cargo install --path tools/cli --features parquet` "
            "installs it in ~/.cargo/bin"
        )
    if data.exists():
        sys.exit(f"{data} already exists; remove it first")
    (data / "events").mkdir(parents=True)
    count = 0
    for number, table in enumerate(logs(records)):
        found = events(tool, table)
        count += len(found)
        pq.write_table(found, data / f"events/{number:04}.parquet", compression="zstd")
    print(f"{records} lines, {count} with a code")
    devices(pumps, data / "devices")
    run = lambda *args, **to: subprocess.run([tool, *args], check=True, **to)
    run("decode", "--parquet", data / "devices.parquet", data / "devices")
    with open(data / "codes.parquet", "wb") as codes:
        run("export", "--format", "parquet", stdout=codes)


def duckdb(tables):
    import duckdb

    duckdb.sql("SET TimeZone = 'UTC'")
    for name, files in tables.items():
        duckdb.sql(f"CREATE VIEW {name} AS FROM '{files}'")
    return lambda sql: duckdb.sql(sql).to_arrow_table()


def polars(tables):
    import polars

    frames = {name: polars.scan_parquet(files) for name, files in tables.items()}
    context = polars.SQLContext(frames)
    return lambda sql: context.execute(sql, eager=True).to_arrow()


def clickhouse(tables):
    import chdb.session

    session = chdb.session.Session()
    for name, files in tables.items():
        session.query(f"CREATE VIEW {name} AS SELECT * FROM file('{files}')")
    return lambda sql: session.query(sql, "ArrowTable")


def spark(tables):
    from pyspark.sql import SparkSession

    options = {
        "spark.sql.session.timeZone": "UTC",
        "spark.ui.enabled": "false",
        "spark.log.level": "ERROR",
    }
    session = SparkSession.builder.config(map=options).getOrCreate()
    for name, files in tables.items():
        session.read.parquet(files).createOrReplaceTempView(name)
    return lambda sql: session.sql(sql).toArrow()


ENGINES = {"DuckDB": duckdb, "Polars": polars, "ClickHouse": clickhouse, "Spark": spark}


def ask(engine: str, cores: int, data: pathlib.Path) -> dict:
    """Runs every query on one engine. Returns each query's duration in seconds and its rows."""
    os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:cores])
    files = {"events": "events/*.parquet", "devices": "devices.parquet", "codes": "codes.parquet"}
    answer = ENGINES[engine]({name: str(data / path) for name, path in files.items()})
    results = {}
    for name, sql in QUERIES.items():
        start = time.perf_counter()
        rows = [tuple(row.values()) for row in answer(sql).to_pylist()]
        results[name] = time.perf_counter() - start, rows
    return results


def ask_all(engines: list[str], cores: list[int], data: pathlib.Path) -> None:
    """Prints the results and each engine's throughput. Exits if two engines disagree."""
    count = lambda path: sum(pq.read_metadata(file).num_rows for file in data.glob(path))
    rows = dict.fromkeys(QUERIES, count("events/*.parquet"))
    rows["lost_sessions"] = count("devices.parquet")
    first, figures = None, []
    for engine in engines:
        for core_count in cores:
            # Use a new process, because an engine sizes its thread pool at startup.
            with concurrent.futures.ProcessPoolExecutor(
                1, multiprocessing.get_context("spawn")
            ) as pool:
                results = pool.submit(ask, engine, core_count, data).result()
            first = first or results
            for name, (_, answer) in results.items():
                if answer != first[name][1]:
                    raise SystemExit(
                        f"{name}: {engine} returned {answer[:3]}, "
                        f"but {engines[0]} returned {first[name][1][:3]}"
                    )
            speeds = (f"{rows[name] / seconds / 1e6:.3g}" for name, (seconds, _) in results.items())
            figures.append(f"| {engine} | {core_count} | {' | '.join(speeds)} |")
    for name, (_, answer) in first.items():
        print(
            f"{name}: {len(answer)} rows",
            *(" ".join(map(str, row)) for row in answer[:3]),
            sep="\n    ",
        )
    print(f"\nMillions of rows per second:\n\n| engine | cores | {' | '.join(first)} |")
    print("| --- " * (len(first) + 2) + "|", *figures, sep="\n")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--data", type=pathlib.Path, default="data", help="the data directory")
    commands = parser.add_subparsers(dest="command", required=True)
    maker = commands.add_parser("make", help="generate a day of logs")
    maker.add_argument(
        "lines", type=int, help="the number of log lines; memory use does not grow with it"
    )
    maker.add_argument(
        "--devices",
        type=int,
        default=10_000,
        help="the number of devices, each with a small log file",
    )
    asker = commands.add_parser("ask", help="run every query on every engine")
    asker.add_argument("--engines", nargs="+", choices=ENGINES, default=list(ENGINES))
    asker.add_argument("--cores", nargs="+", type=int, default=[1, 2])
    args = parser.parse_args()
    if args.command == "make":
        make(args.lines, args.devices, args.data)
    else:
        ask_all(args.engines, args.cores, args.data)
