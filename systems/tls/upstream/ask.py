"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import ctypes
import pathlib
import re

from upstream import main, writer


def openssl_texts():
    """Prints OpenSSL's reason string for each alert. Its code is 1000 plus the alert number."""
    ssl, crypto = ctypes.CDLL("libssl.so.3"), ctypes.CDLL("libcrypto.so.3")
    reason = crypto.ERR_reason_error_string
    reason.restype, reason.argtypes = ctypes.c_char_p, [ctypes.c_ulong]
    ssl.OPENSSL_init_ssl(ctypes.c_uint64(0x200000), None)  # OPENSSL_INIT_LOAD_SSL_STRINGS
    for alert in range(256):
        if text := reason(20 << 23 | 1000 + alert):
            writer.writerow(["OpenSSL", alert, text.decode()])


def openssl_verify_texts(directory):
    headers = pathlib.Path(directory, "openssl/include/openssl/x509_vfy.h.in").read_text()
    numbers = dict(re.findall(r"# *define (X509_V_\w+)\s+(\d+)\b", headers))
    source = pathlib.Path(directory, "openssl/crypto/x509/x509_txt.c").read_text()
    for name, text in re.findall(r'case (X509_V_\w+):\s*return\s+"([^"]*)"', source):
        if numbers[name] != "0":
            writer.writerow(["X509_verify_cert_error_string", numbers[name], text])


def mbedtls_verify_texts(directory):
    """Prints the messages of mbedtls_x509_crt_verify_info.

    These messages have no codes, because mbedTLS reports them as bit flags.
    """
    source = pathlib.Path(directory, "vendor/include/mbedtls/x509_crt.h").read_text()
    body = re.search(r"define MBEDTLS_X509_CRT_ERROR_INFO_LIST(.*?)\n\n", source, re.S)[1]
    for text in re.findall(r'"(The [^"]*|Usage [^"]*|Other [^"]*)"', body):
        writer.writerow(["mbedtls_x509_crt_verify_info", "", text])


def gnutls_texts():
    class Datum(ctypes.Structure):
        _fields_ = [("data", ctypes.c_char_p), ("size", ctypes.c_uint)]

    library = ctypes.CDLL("libgnutls.so.30")
    for bit in range(5, 22):
        output = Datum()
        library.gnutls_certificate_verification_status_print(
            ctypes.c_uint(1 << bit), 1, ctypes.byref(output), 0
        )
        if text := output.data.decode().removeprefix("The certificate is NOT trusted. ").strip():
            writer.writerow(["GnuTLS", "", text])


main(globals())
