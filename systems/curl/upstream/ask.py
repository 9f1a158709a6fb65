"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

from upstream import main, strerror


def curl_texts():
    strerror("curl_easy_strerror", "libcurl.so.4")


main(globals())
