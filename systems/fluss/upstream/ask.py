"""Asks the upstream libraries for their codes and texts; see tests/upstream/upstream.py."""

from upstream import asked, main, say


def pyfluss():
    from fluss import ErrorCode, FlussError

    for name, number in vars(ErrorCode).items():
        if name.isupper() and isinstance(number, int):
            say("fluss", number, "name", name)
    for number in asked("fluss"):
        say("fluss", number, "repeats", "yes" if FlussError("m", int(number)).is_retriable else "no")


main(globals())
