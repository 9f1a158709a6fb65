"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import struct

from upstream import SERVERS, main, writer


def modem_texts():
    """Extracts error messages from the binaries.

    ModemManager stores them in arrays of relocated pointers, indexed by code. Gammu stores records
    consisting of a code and a 60-byte string.
    """
    program = (SERVERS / "usr/sbin/ModemManager").read_bytes()
    texts = {}
    sections, count = (
        struct.unpack_from("<Q", program, 40)[0],
        struct.unpack_from("<H", program, 60)[0],
    )
    for i in range(count):
        kind, _, _, offset, size = struct.unpack_from("<4xI4Q", program, sections + 64 * i)
        if (
            kind == 4
        ):  # .rela.dyn: address, type (R_X86_64_RELATIVE or R_AARCH64_RELATIVE) and addend
            for where, relocation, what in struct.iter_unpack(
                "<QQq", program[offset : offset + size]
            ):
                if relocation in (8, 1027) and 0 < what < len(program):
                    texts[where] = program[what : program.index(b"\0", what)]
    for text, numbers in (b"Phone failure", range(234)), (b"ME failure", range(300, 501)):
        start = next(where for where in texts if texts[where] == text)
        for number in numbers:
            if text := texts.get(start + 8 * (number - numbers[0])):
                writer.writerow(["ModemManager", number, text.decode()])
    records = (SERVERS / "usr/lib/libGammu.so.8").read_bytes()
    at = records.index(b"Unassigned (unallocated) number\0") - 4
    while (number := int.from_bytes(records[at : at + 4], "little")) < 256:
        writer.writerow(["Gammu", number, records[at + 4 : at + 64].split(b"\0")[0].decode()])
        at += 64


main(globals())
