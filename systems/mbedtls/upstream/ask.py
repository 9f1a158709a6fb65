"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import ctypes
import pathlib
import re

from upstream import library_texts, main, writer


def mbedtls_texts(directory):
    """Prints the error messages from mbedTLS 3's error.c. Debian's mbedTLS 2 is covered by
    library().
    """
    headers = "\n".join(
        path.read_text() for path in pathlib.Path(directory, "vendor/include").glob("*/*.h")
    )
    numbers = dict(re.findall(r"#define\s+(MBEDTLS_ERR_\w+)\s+(-0x\w+)", headers))
    source = pathlib.Path(directory, "vendor/library/error.c").read_text()
    for name, text in re.findall(r'case -\((\w+)\):\s*return\s*\(?\s*"([^"]*)"', source):
        writer.writerow(["mbedtls_strerror", int(numbers[name], 16), text.replace("\\\\", "\\")])


def library():
    describe = ctypes.CDLL("libmbedcrypto.so").mbedtls_strerror

    def text(number):
        buffer = ctypes.create_string_buffer(1000)
        describe(number, buffer, ctypes.c_size_t(len(buffer)))
        return buffer.value.decode()

    library_texts("mbedtls", text, ())


main(globals())
