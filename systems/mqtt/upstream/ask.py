"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import ctypes

from upstream import main, writer


def mqtt_texts():
    """Prints the error messages of libmosquitto and Paho.

    Skips libmosquitto's code 14, whose message is strerror(errno).
    """

    def describe(library, function, numbers):
        call = getattr(ctypes.CDLL(library), function)
        call.restype = ctypes.c_char_p
        texts = {(number, (call(number) or b"").decode()) for number in numbers}
        return {
            (number, text)
            for number, text in texts
            if number and text and not text.startswith("Unknown")
        }

    mosquitto = describe(
        "libmosquitto.so.1", "mosquitto_strerror", [*range(-4, 14), *range(15, 32)]
    )
    mosquitto |= describe("libmosquitto.so.1", "mosquitto_connack_string", range(1, 6))
    mosquitto |= describe("libmosquitto.so.1", "mosquitto_reason_string", range(1, 163))
    paho = describe("libpaho-mqtt3c.so.1", "MQTTReasonCode_toString", range(3, 163))
    paho |= describe("libpaho-mqtt3c.so.1", "MQTTClient_strerror", range(-19, 0))
    paho |= describe("libpaho-mqtt3a.so.1", "MQTTAsync_strerror", range(-19, 0))
    for name, texts in ("libmosquitto", mosquitto), ("Paho C", paho - mosquitto):
        for number, text in sorted(texts):
            writer.writerow([name, number, text])


main(globals())
