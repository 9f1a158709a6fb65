"""Asks the upstream libraries for their codes and texts; see tests/upstream/upstream.py."""

from upstream import main, texts, writer


def coap_texts():
    said = texts("libcoap-3-notls.so.3", "coap_response_phrase")
    for byte in range(128, 192):
        if said(byte):
            writer.writerow(["coap_response_phrase", byte // 32 * 100 + byte % 32, said(byte)])


main(globals())
