"""Prints the upstream libraries' error codes and messages. See tests/upstream/upstream.py."""

from upstream import main, strerror


def memcached_texts():
    strerror("memcached_strerror", "libmemcached.so.11")


main(globals())
