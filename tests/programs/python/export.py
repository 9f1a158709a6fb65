"""Usage: export.py EXPORT CASES. Validates the export, and classifies the cases with it."""

import json
import runpy
import sys
from pathlib import Path

from jsonschema import Draft202012Validator

ROOT = Path(__file__).parents[3]


def closed(schema):
    """Rejects undocumented members, which the published schema allows for later releases."""
    return {**schema, "additionalProperties": False} if "properties" in schema else schema


export, cases = (json.loads(Path(path).read_bytes()) for path in sys.argv[1:])
schema = json.loads((ROOT / "tools/cli/export.schema.json").read_bytes(), object_hook=closed)
Draft202012Validator.check_schema(schema)
Draft202012Validator(schema).validate(export)

classifier = runpy.run_path(ROOT / "examples/from_export.py")["Classifier"](export)
wrong = []
for arguments, expected in cases:
    found = classifier.classify(*arguments)
    if found != {**expected, "doubt": set(expected["doubt"])}:
        wrong.append(f"{arguments}: {found}, but the library says {expected}")
assert not wrong, f"{len(wrong)} wrong answers:\n" + "\n".join(wrong[:10])

# The members that lead from a client's error to a code.
zookeeper = export["domains"]["zookeeper"]
(message,) = (m for m in zookeeper["client_messages"] if m["text"] == "zk: node does not exist")
assert (message["client"], message["native"]) == ("go-zookeeper", -101), message
platforms = {name.lower(): numbers for name, numbers in export["errno_platforms"].items()}
connect = export["domains"]["errno"]["contexts"]["CONNECT"]["number"]
assert classifier.rows["errno", platforms["winsock"]["10061"], connect]["name"] == "ECONNREFUSED"
assert classifier.classify("pump", 2)["kind"] == "timeout"
assert classifier.classify("pump", 3)["unlisted"]
assert classifier.unpack(export["unrecognized"])["doubt"] == {"unknown"}
assert {"Curator", "go-dqlite"} <= {each["client"] for each in export["resending_clients"]}
for rule in export["java_exceptions"]:
    if "domain" in rule:
        row = classifier.rows[rule["domain"], rule["native"], rule["context"]]
        assert classifier.unpack(rule["verdict"])["kind"] == row["kind"], rule
print(len(cases), "cases agree")
