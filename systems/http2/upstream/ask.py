"""Prints upstream's error codes and messages. See tests/suites/upstream/upstream.py."""

import pathlib
import re

from upstream import block, main, writer


def h2_texts(directory):
    source = pathlib.Path(directory, "src/frame/reason.rs").read_text()
    body = block(source, re.search(r"fn description[^{]*{", source).end())
    for number, text in re.findall(r'^\s+(\d+) => (?:{\s*)?"((?:[^"\\]|\\.|\\\n)*)"', body, re.M):
        writer.writerow(["h2", number, re.sub(r"\\\n\s*", "", text)])


main(globals())
