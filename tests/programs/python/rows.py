"""Compares the Python package with the C library for every row in every context, and for unlisted
numbers.

Takes the path of libderrno.so and prints the number of codes compared.
"""

import ctypes as c
import sys

import derrno


class Status(c.Structure):
    _fields_ = [
        ("domain", c.c_uint8),
        ("context", c.c_uint8),
        ("facts", c.c_uint16),
        ("native", c.c_int32),
    ]


FIRST_STATUS, STATUS_OFFSET = 400, 344  # the context byte stores an HTTP status minus the offset


def byte(context):
    return context - STATUS_OFFSET if context >= FIRST_STATUS else context


lib = c.CDLL(sys.argv[1])
for name in (
    "name",
    "message",
    "kind_name",
    "advice_name",
    "effect_name",
    "severity_name",
    "origin_name",
    "lost_name",
    "domain_name",
    "alias",
    "doubt_message",
):
    getattr(lib, f"derrno_{name}").restype = c.c_char_p
for name in "may_retry", "is_unlisted", "raised_as", "row_at":
    getattr(lib, f"derrno_{name}").restype = c.c_bool
for name in "kind", "advice", "effect", "severity", "origin", "lost", "doubt":
    getattr(lib, f"derrno_{name}").restype = c.c_uint8
lib.derrno_classify.restype = c.c_uint32  # a 64-bit ABI passes the struct like its one member
UNLISTED = [-(2**31), -9999, -2, -1, 0, 1, 7, 99, 404, 599, 9999, 2**31 - 1]
OPERATIONS = {  # the values of DERRNO_OP_*
    0x80: {"operation": "single_write"},
    0x10: {"operation": "transaction"},
    0x01: {"operation": "read"},
    0x22: {"operation": "idempotent", "rereads": True},
    0x14: {"operation": "unique", "transaction": True},
    0x48: {"operation": "several_steps", "new_session": True},
    0xC0: {"operation": "single_write", "new_session": True},
}


def text(code):
    buffer = c.create_string_buffer(300)
    lib.derrno_format(buffer, c.c_size_t(len(buffer)), code)
    return buffer.value.decode()


def raised(code):
    out = Status()
    if lib.derrno_raised_as(code, c.byref(out)):
        return (out.domain, out.native, out.context)


def same(domain, number, native, context, facts):
    ours = derrno.Status(domain, native, context).with_facts(derrno.Facts(facts))
    theirs = Status(number, byte(context), facts, native)
    word = lib.derrno_classify(theirs)
    pairs = [
        (ours.verdict, word),
        (str(ours), text(theirs)),
        (ours.unlisted, lib.derrno_is_unlisted(word)),
        (ours.doubt.value, lib.derrno_doubt(word)),
        (ours.reason, lib.derrno_doubt_message(word).decode()),
    ]
    for words in "kind", "advice", "effect", "severity", "origin", "lost":
        pairs.append(
            (
                getattr(ours, words),
                getattr(lib, f"derrno_{words}_name")(
                    getattr(lib, f"derrno_{words}")(word)
                ).decode(),
            )
        )
    for words in "name", "message":
        pairs.append((getattr(ours, words), getattr(lib, f"derrno_{words}")(theirs).decode()))
    grpc = Status(NUMBERS["grpc"], 0, 0, lib.derrno_to_grpc(word))
    pairs.append((ours.grpc, lib.derrno_name(grpc).decode()))
    pairs.append((ours.http, lib.derrno_to_http(word)))
    if ours.in_doubt:
        for converted in f"errno:{ours.errno}", f"http:{ours.http}", f"grpc:{ours.grpc}":
            assert derrno.Status.parse(converted).in_doubt, f"{ours!r} becomes {converted}"
    pairs.append(((ours.aliases + [""])[0], lib.derrno_alias(theirs, c.c_size_t(0)).decode()))
    pairs.append(
        (
            ours.raised_as
            and (
                NUMBERS[ours.raised_as.domain],
                ours.raised_as.native,
                byte(ours.raised_as.context),
            ),
            raised(theirs),
        )
    )
    for bits, operation in OPERATIONS.items():
        pairs.append((ours.may_retry(**operation), lib.derrno_may_retry(word, bits)))
    for at, (one, other) in enumerate(pairs):
        assert one == other, f"{ours!r}, {at}: {one!r} from Python, {other!r} from C"


domains = derrno.domains()
NUMBERS = {
    name.decode(): number for number in range(1, 256) if (name := lib.derrno_domain_name(number))
}  # numbers may have gaps
assert list(NUMBERS) == list(domains), "the C library has other domains"
asked = 0
for domain, number in NUMBERS.items():
    assert lib.derrno_domain_name(number).decode() == domain
    rows = derrno.rows(domain)
    assert [
        lib.derrno_row_at(number, c.c_size_t(len(rows) + i), None, c.c_size_t(0)) for i in (-1, 0)
    ] == [True, False], domain
    last = 503 if domain in ("fauna", "jetstream") else 255
    contexts = {row.context for row in rows} | {0, 55, last}
    for native in {row.native for row in rows} | set(UNLISTED):
        for context in contexts:
            same(domain, number, native, context, 0)
            same(domain, number, native, context, asked % 256)  # cycles through the sets of facts
            asked += 1
cause = derrno.Status("errno", "EADDRNOTAVAIL", 1).causes[0]
assert "ip_local_port_range" in cause.fix and cause.summary and cause.check and cause.source, cause
line = "zookeeper.ClientCnxn: Packet len10350856 is out of range!"
lost = derrno.Status("zookeeper", "CONNECTIONLOSS")
assert "jute.maxbuffer" in lost.cause_in(line).fix and lost.cause_in("zk: lost") is None
print(asked, "codes, the same from Python and from C")
