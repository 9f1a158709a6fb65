"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

from upstream import main, texts, writer


def coap_texts():
    describe = texts("libcoap-3-notls.so.3", "coap_response_phrase")
    for byte in range(128, 192):
        if describe(byte):
            writer.writerow(["coap_response_phrase", byte // 32 * 100 + byte % 32, describe(byte)])


main(globals())
