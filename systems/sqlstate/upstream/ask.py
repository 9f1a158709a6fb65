"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

from upstream import main, print_fact


def psycopg():
    from psycopg import errors

    for cls in vars(errors).values():
        if isinstance(cls, type) and isinstance(getattr(cls, "sqlstate", None), str):
            assert errors.lookup(cls.sqlstate) is cls
            print_fact("sqlstate", cls.sqlstate, "name", cls.__name__)


main(globals())
