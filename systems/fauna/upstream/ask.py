"""Asks the upstream libraries for their codes and texts; see tests/upstream/upstream.py."""

from upstream import asked, main, path, raised, repeated, say, tree


def fauna():
    from fauna.client.retryable import Retryable
    from fauna.errors import FaunaError

    def retry(call):
        return Retryable(2, 0, call).run()

    for line in asked("fauna"):
        code, status = line.split(" ")
        body = {"error": {"code": code, "message": "m", "abort": 1, "constraint_failures": [{"message": "m"}]}}
        # The driver gives an error event of a stream the status 400.
        error = raised(lambda: FaunaError.parse_error_and_throw(body, 400 if status == "200" else int(status)))
        say("fauna", line, "raises", path(type(error)))
        say("fauna", line, "repeats", repeated(retry, error))
    for cls in sorted(tree("fauna_driver", "fauna"), key=path):
        if not issubclass(cls, FaunaError):  # those are asked above, by their code
            error = cls(502, "m") if hasattr(cls, "status_code") else cls()
            say("fauna_driver", path(cls), "repeats", repeated(retry, error))


main(globals())
