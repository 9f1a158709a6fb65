"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

from upstream import main, strerror


def memcached_texts():
    strerror("memcached_strerror", "libmemcached.so.11")


main(globals())
