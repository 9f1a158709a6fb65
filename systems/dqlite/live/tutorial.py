"""Follows docs/C.md, and compares the output. Argument: an empty directory."""

import os
import pathlib
import re
import subprocess
import sys

from process import ROOT, free_port

directory = pathlib.Path(sys.argv[1])
page = (ROOT / "docs/C.md").read_text().replace("9001", str(free_port()))
script = """
cc() { command cc -Wall -Wextra -Wpedantic -Werror "$@"; }
trap 'kill -9 $! 2> /dev/null || true' EXIT
"""
expected = ""
for language, block in re.findall(r"```(\w+)\n(.*?)```", page, re.DOTALL):
    if language == "c":
        name = block.split()[1]
        assert f"cc {name} " in page, f"the page does not build {name}"
        (directory / name).write_text(block)
    elif language == "sh":
        script += block
    else:
        expected += block
environment = os.environ | {"DERRNO": str(ROOT)}
output = subprocess.check_output(["sh", "-ec", script], cwd=directory, env=environment, text=True)
assert expected and output == expected, output
