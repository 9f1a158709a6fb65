"""Helpers for systems/*/upstream/ask.py. Each script takes a function name, followed by that
function's arguments.

A function prints either facts (domain,code,fact,value) or, if its name ends in `_texts`, the texts
that a client prints (client,code,text). The codes to query are read from stdin as domain,code
lines.
"""

import ast
import csv
import ctypes
import importlib
import logging
import os
import pathlib
import pkgutil
import re
import subprocess
import sys
import tempfile

from process import ROOT, SERVERS

writer = csv.writer(sys.stdout, lineterminator="\n")


def main(functions):
    logging.disable()
    if sys.argv[1] not in functions:
        sys.exit(f"{sys.argv[0]} has no function `{sys.argv[1]}`")
    functions[sys.argv[1]](*sys.argv[2:])


def input_codes(domain):
    """Returns the codes passed on stdin that belong to a domain."""
    return [code for name, code in csv.reader(sys.stdin) if name == domain]


def library_texts(domain, text_of, numbers):
    """Prints the library's message, if any, for each of `numbers` and for each code on stdin."""
    for number in sorted({*numbers, *map(int, input_codes(domain))}):
        text = text_of(number)
        if text and text != "unknown" and not text.lower().startswith("unknown error"):
            print_fact(domain, number, "text", text)


def print_fact(domain, code, fact, value):
    writer.writerow([domain, code, fact, value])


def path(cls):
    return f"{cls.__module__}.{cls.__qualname__}"


def raised(call):
    """Returns the exception that a call raises, or None."""
    try:
        call()
    except BaseException as error:
        return error
    return None


def is_retried(retry, error):
    """Returns "yes" if the client's retry helper retries after the error, and "no" otherwise."""
    attempts = 0

    def fail():
        nonlocal attempts
        attempts += 1
        raise error

    raised(lambda: retry(fail))
    return "yes" if attempts > 1 else "no"


def modules(package, without):
    """Yields every module in a package. If a module cannot be imported, its source is yielded
    instead.
    """
    package = importlib.import_module(package)
    yield package, None
    for found in pkgutil.walk_packages(package.__path__, package.__name__ + "."):
        if any(part in without for part in found.name.split(".")):
            continue
        try:
            yield importlib.import_module(found.name), None
        except ImportError:
            yield (
                None,
                (
                    found.name,
                    pathlib.Path(found.module_finder.find_spec(found.name).origin).read_text(),
                ),
            )


def tree(domain, package, without=("tests", "testing", "recipe", "interfaces")):
    """Prints every exception class of a package with its parents and aliases, and returns the
    classes.
    """
    seen = set()
    for module, source in modules(package, without):
        if module is None:
            sources(domain, *source)
            continue
        for name, cls in vars(module).items():
            if not (isinstance(cls, type) and issubclass(cls, BaseException)):
                continue
            if not cls.__module__.startswith(package):
                continue
            if cls.__module__ == module.__name__ and name != cls.__name__:
                print_fact(domain, name, "alias", path(cls))
            elif cls not in seen:
                seen.add(cls)
                print_fact(
                    domain,
                    path(cls),
                    "class",
                    ";".join(
                        path(base)
                        for base in cls.__bases__
                        if base.__module__.startswith(package) and issubclass(base, BaseException)
                    ),
                )
    return seen


def sources(domain, module, source):
    """Prints the exception classes in a module's source, without importing its dependencies."""

    def visit(node, prefix):
        for child in ast.iter_child_nodes(node):
            if isinstance(child, ast.ClassDef):
                bases = [ast.unparse(base) for base in child.bases]
                if any(base.endswith(("Exception", "Error", "Timeout")) for base in bases):
                    print_fact(domain, f"{prefix}.{child.name}", "class", "")
                visit(child, f"{prefix}.{child.name}")

    visit(ast.parse(source), module)


def block(text, start):
    """Returns the text from `start`, just after a `{`, up to and including the matching `}`."""
    depth, at = 1, start
    while depth:
        depth += {"{": 1, "}": -1}.get(text[at], 0)
        at += 1
    return text[start:at]


def displayed(directory, files="src/**/*.rs"):
    """Returns the string literals in a Rust crate's `Display` implementations and thiserror
    attributes.
    """
    texts = set()
    for path in sorted(pathlib.Path(directory).glob(files)):
        source = re.split(r"#\[cfg\(test\)\]\s*mod ", path.read_text())[0]
        bodies = [
            block(source, found.end()) for found in re.finditer(r"\bDisplay for \w+[^{]*{", source)
        ]
        for body in bodies + re.findall(r"#\[error\(.*?\)\]", source, re.S):
            body = re.sub(r"#\[cfg\(.*?\)\]", "", body)
            texts.update(
                text.replace('\\"', '"') for text in re.findall(r'"((?:[^"\\]|\\.)*)"', body)
            )
    return sorted(texts)


def read_source(directory, pattern):
    """Concatenates the files in a source tree that match a glob pattern, omitting comments and Go
    tests.
    """
    files = [
        file
        for file in sorted(pathlib.Path(directory).glob(pattern))
        if not file.name.endswith("_test.go")
    ]
    if not files:
        sys.exit(f"{directory} has no {pattern}")
    return re.sub(
        r"^\s*(//.*|/\*(?s:.*?)\*/)", "", "\n".join(file.read_text() for file in files), flags=re.M
    )


def c_enum(source, first):
    """Yields the name and value of each member of the C enum that starts with `first`."""
    body = re.search(
        rf"enum[\w\s]*{{\s*({first}\b.*?)}}", re.sub(r"/\*.*?\*/", "", source, flags=re.S), re.S
    )[1]
    number = -1
    for name, value in re.findall(r"(\w+)(?:\s*=\s*(-?\d+))?", body):
        number = int(value) if value else number + 1
        yield name, number


def go(*arguments):
    """Runs Go with the modules, build cache and flags from tests/setup/servers.mk, so that no
    package is recompiled.
    """
    home = (SERVERS.parent / "go").resolve()
    flags = {
        "GOMODCACHE": home / "modules",
        "GOCACHE": home / "cache",
        "CGO_ENABLED": "0",
        "GOFLAGS": "-gcflags=all=-dwarf=false",
    }
    return subprocess.check_output(
        ["go", *arguments], cwd=ROOT / "tests/setup/go", env=os.environ | flags, text=True
    )


def go_errors(packages, more=()):
    """Returns the name and printed text of every exported `Err*` variable in the given Go packages.

    `more` lists additional errors as (package, name, expression), where the expression starts with
    a name in that package.
    """
    errors = list(more)
    for package, directory in zip(packages, go("list", "-f", "{{.Dir}}", *packages).splitlines()):
        names = re.findall(
            r"^(?:var |\t)(Err[A-Z]\w*)(?: +\w+)? += ", read_source(directory, "*.go"), re.M
        )
        errors += [(package, name, name) for name in names]
    alias = {
        package: f"p{number}" for number, package in enumerate({package for package, *_ in errors})
    }
    imports = "".join(f'import {name} "{package}"\n' for package, name in alias.items())
    prints = "".join(
        f'fmt.Println("{name}", {alias[package]}.{expression})\n'
        for package, name, expression in errors
    )
    with tempfile.NamedTemporaryFile("w", prefix="errors", suffix="0.go") as program:
        print(
            f'package main\nimport "fmt"\n{imports}func main() {{\n{prints}}}',
            file=program,
            flush=True,
        )
        return [line.split(" ", 1) for line in go("run", program.name).splitlines()]


def texts(library, function):
    """Wraps a C function that maps a number to a message."""
    call = getattr(ctypes.CDLL(library), function)
    call.restype = ctypes.c_char_p
    return lambda number: (call(number) or b"").decode()


def strerror(function, *libraries):
    """Prints the messages returned by a C function, except for its fallback message.

    The number is passed twice, because some of these functions take an unused handle as their first
    argument.
    """
    call = next(
        getattr(library, function)
        for library in map(ctypes.CDLL, libraries)
        if hasattr(library, function)
    )
    call.restype = ctypes.c_char_p
    for number in range(1, 1000):
        if (text := call(number, number)) not in (None, b"", call(30_000, 30_000)):
            writer.writerow([function, number, text.decode()])
