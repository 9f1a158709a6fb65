"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

from upstream import library_texts, main, texts


def errno():
    library_texts("errno", texts("libc.so.6", "strerror"), range(257))


def gai():
    library_texts("gai", texts("libc.so.6", "gai_strerror"), range(-256, 1))


main(globals())
