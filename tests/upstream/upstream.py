"""Helpers for systems/*/upstream/ask.py, whose arguments are a function name and that function's arguments.

A function prints either facts (domain,code,fact,value) or, if its name ends in `_texts`, the texts that a client prints
(client,code,text). The codes to ask about arrive on stdin as domain,code lines.
"""

import ast
import csv
import ctypes
import importlib
import logging
import pathlib
import pkgutil
import re
import sys

from process import SERVERS

writer = csv.writer(sys.stdout, lineterminator="\n")


def main(functions):
    logging.disable()
    functions[sys.argv[1]](*sys.argv[2:])


def asked(domain):
    """The codes of a domain that arrived on stdin."""
    return [code for name, code in csv.reader(sys.stdin) if name == domain]


def library_texts(domain, text_of, numbers):
    """Prints the text of each of the numbers, and of each code asked about, if the library has one."""
    for number in sorted({*numbers, *map(int, asked(domain))}):
        text = text_of(number)
        if text and text != "unknown" and not text.lower().startswith("unknown error"):
            say(domain, number, "text", text)


def say(domain, code, fact, value):
    writer.writerow([domain, code, fact, value])


def path(cls):
    return f"{cls.__module__}.{cls.__qualname__}"


def raised(call):
    """The error that a call ends with; None when it returns."""
    try:
        call()
    except BaseException as error:
        return error
    return None


def repeated(retry, error):
    """Whether a retry helper of the client makes a second try after an error."""
    tries = 0

    def fail():
        nonlocal tries
        tries += 1
        raise error

    raised(lambda: retry(fail))
    return "yes" if tries > 1 else "no"


def modules(package, without):
    """Every module of a package that can be loaded, and the source of those that cannot."""
    package = importlib.import_module(package)
    yield package, None
    for found in pkgutil.walk_packages(package.__path__, package.__name__ + "."):
        if any(part in without for part in found.name.split(".")):
            continue
        try:
            yield importlib.import_module(found.name), None
        except ImportError:
            yield None, (found.name, pathlib.Path(found.module_finder.find_spec(found.name).origin).read_text())


def tree(domain, package, without=("tests", "testing", "recipe", "interfaces")):
    """Every exception class of a package with the parents it has there, and every second name."""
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
                say(domain, name, "alias", path(cls))
            elif cls not in seen:
                seen.add(cls)
                say(domain, path(cls), "class", ";".join(
                    path(base) for base in cls.__bases__
                    if base.__module__.startswith(package) and issubclass(base, BaseException)))
    return seen


def sources(domain, module, source):
    """The exception classes of a module that needs a library which is not here, from its source."""
    def visit(node, prefix):
        for child in ast.iter_child_nodes(node):
            if isinstance(child, ast.ClassDef):
                bases = [ast.unparse(base) for base in child.bases]
                if any(base.endswith(("Exception", "Error", "Timeout")) for base in bases):
                    say(domain, f"{prefix}.{child.name}", "class", "")
                visit(child, f"{prefix}.{child.name}")
    visit(ast.parse(source), module)


def block(text, start):
    """From after a `{` to its `}`."""
    depth, at = 1, start
    while depth:
        depth += {"{": 1, "}": -1}.get(text[at], 0)
        at += 1
    return text[start:at]


def displayed(folder, files="src/**/*.rs"):
    """The texts that the types of a Rust crate display: what stands in quotes in an `impl Display`, or in the
    attribute of thiserror."""
    texts = set()
    for path in sorted(pathlib.Path(folder).glob(files)):
        source = re.split(r"#\[cfg\(test\)\]\s*mod ", path.read_text())[0]
        bodies = [block(source, found.end()) for found in re.finditer(r"\bDisplay for \w+[^{]*{", source)]
        for body in bodies + re.findall(r"#\[error\(.*?\)\]", source, re.S):
            body = re.sub(r"#\[cfg\(.*?\)\]", "", body)
            texts.update(text.replace('\\"', '"') for text in re.findall(r'"((?:[^"\\]|\\.)*)"', body))
    return sorted(texts)


def texts(library, function):
    """What a function of a C library says for each number."""
    call = getattr(ctypes.CDLL(library), function)
    call.restype = ctypes.c_char_p
    return lambda number: (call(number) or b"").decode()


def strerror(function, *libraries):
    """What a function of these libraries says for a number, and not for any. Some take a handle first, and do not need it."""
    call = next(getattr(library, function) for library in map(ctypes.CDLL, libraries) if hasattr(library, function))
    call.restype = ctypes.c_char_p
    for number in range(1, 1000):
        if (text := call(number, number)) not in (None, b"", call(30_000, 30_000)):
            writer.writerow([function, number, text.decode()])
