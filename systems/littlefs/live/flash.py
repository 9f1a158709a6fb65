"""The LittleFS C library on a RAM-backed flash device, using littlefs-python.

Faults are injected into the block driver, and the file is read back after each error.
"""

import derrno
from littlefs import lfs
from littlefs.context import UserContext
from littlefs.errors import LittleFSError

BLOCK, BLOCKS = 512, 16


class Flash(UserContext):
    """A block driver whose `prog` and `sync` return an injected error, or 0 for success."""

    failing_prog = failing_sync = 0

    def __init__(self, blocks=BLOCKS, buffer=None):
        super().__init__(BLOCK * blocks, buffer)
        self.config = lfs.LFSConfig(
            self, block_size=BLOCK, block_count=blocks, name_max=20, file_max=7000
        )

    def prog(self, cfg, block, off, data):
        return self.failing_prog or super().prog(cfg, block, off, data)

    def sync(self, cfg):
        return self.failing_sync


def mounted(flash):
    system = lfs.LFSFilesystem()
    lfs.mount(system, flash.config)
    return system


def formatted():
    flash = Flash()
    lfs.format(lfs.LFSFilesystem(), flash.config)
    return flash, mounted(flash)


def write(system, name, *parts):
    """Writes a file and always closes it. A successful close does not imply that the writes
    succeeded.
    """
    file = lfs.file_open(system, name, "w")
    try:
        for part in parts:
            lfs.file_write(system, file, part)
    finally:
        lfs.file_close(system, file)


def content(system, name):
    file = lfs.file_open(system, name, "r")
    data = lfs.file_read(system, file, 10000)
    lfs.file_close(system, file)
    return data


def refused(what, call, *arguments):
    try:
        call(*arguments)
    except LittleFSError as error:
        code = derrno.Status("littlefs", error.code)
        print(f"{what} | {code} | {code.kind} | {code.effect}")
        return code
    raise SystemExit(f"{what}: no error")


def effect(code, applied):
    maybe = code.effect == "maybe_applied"
    if applied and not maybe:
        raise SystemExit(f"{code}: applied, but derrno says it was not")
    seen = "seen applied" if applied else "seen not applied" if maybe else "never seen applied"
    print(f"effect | {code} | {code.effect} | {seen}")


blank = Flash()
refused("a flash that was never formatted", mounted, blank)
flash, system = formatted()
half = Flash(BLOCKS // 2, flash.buffer)
refused("a block count mismatch", mounted, half)
refused("a missing file", lfs.stat, system, "none")
lfs.mkdir(system, "logs")
refused("an existing directory", lfs.mkdir, system, "logs")
write(system, "logs/one", b"1")
refused("a directory with a file in it", lfs.remove, system, "logs")
refused("a directory as a file", lfs.file_open, system, "logs", "r")
refused("a file as a directory", lfs.dir_open, system, "logs/one")
refused("a long name", lfs.mkdir, system, "n" * 21)
refused("no attribute", lfs.getattr, system, "logs/one", 1)
write(system, "large", b"old")
code = refused("a file that would be too large", write, system, "large", b"x" * 7001)
effect(code, len(content(system, "large")) == 7001)

write(system, "log", b"old")
code = refused("a full flash", write, system, "log", b"new", b"x" * 5000, b"x" * 1900)
effect(code, content(mounted(flash), "log") != b"old")

for when, fault in ("before the commit", "failing_prog"), ("after the commit", "failing_sync"):
    flash, system = formatted()
    write(system, "log", b"old")
    setattr(flash, fault, -5)
    code = refused(f"the driver fails {when}", write, system, "log", b"new")
    setattr(flash, fault, 0)
    effect(code, content(mounted(flash), "log") == b"new")
