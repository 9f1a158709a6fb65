"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import csv
import pathlib
import re

from upstream import input_codes, is_retried, main, path, print_fact, raised, read_source, tree


def fauna():
    from fauna.client.retryable import Retryable
    from fauna.errors import FaunaError

    def retry(call):
        return Retryable(2, 0, call).run()

    for line in input_codes("fauna"):
        code, status = line.split(" ")
        body = {
            "error": {
                "code": code,
                "message": "m",
                "abort": 1,
                "constraint_failures": [{"message": "m"}],
            }
        }
        # The driver assigns status 400 to error events in a stream.
        error = raised(
            lambda: FaunaError.parse_error_and_throw(body, 400 if status == "200" else int(status))
        )
        print_fact("fauna", line, "raises", path(type(error)))
        print_fact("fauna", line, "repeats", is_retried(retry, error))
    for cls in sorted(tree("fauna_driver", "fauna"), key=path):
        if not issubclass(cls, FaunaError):  # FaunaError subclasses are covered by the loop above
            error = cls(502, "m") if hasattr(cls, "status_code") else cls()
            print_fact("fauna_driver", path(cls), "repeats", is_retried(retry, error))


def source(directory):
    """Extracts all FQL v10 codes from the server's source.

    The table lists only the most common FQL v4 codes, so for v4 this only checks that the listed
    codes exist.
    """
    model, api = (
        read_source(directory, f"ext/{part}/src/main/scala/**/*.scala") for part in ("model", "api")
    )
    codes = re.findall(
        r'(?:Query\w+Failure(?:\.Simple)?\(\s*(?:code = )?|(?:def|val) code = )"([a-z_]+)"', model
    )
    codes += re.findall(
        r'= "([a-z_]+)"',
        read_source(directory, "ext/model/src/main/scala/runtime/stream/Event.scala")
        .partition("object Code")[2]
        .partition("}")[0],
    )
    codes += re.findall(r'case ProtocolErrorCode\.\w+ +=> "([a-z_]+)"', api)
    with open(pathlib.Path(__file__).parents[1] / "codes.csv") as file:
        codes += [
            row["name"]
            for row in csv.DictReader(file)
            if row["domain"] == "fauna" and f'"{row["name"]}"' in model + api
        ]
    for code in sorted(set(codes)):
        print_fact("fauna", "", "template", code)


main(globals())
