#!/usr/bin/env python3
"""Builds the book. Usage: build.py MDBOOK OUTPUT

Each entry of SUMMARY.md is a Markdown page anywhere in the repository, a header, or a directory of
headers. A header becomes a page of the API reference. Any other file or directory that a chapter
links to is published as a plain page.
"""

import html
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from urllib.parse import unquote, urlsplit

ROOT = Path(__file__).resolve().parents[1]
DOCS = ROOT / "docs"
IMAGES = {".png", ".svg"}
CODE_OR_LINK = re.compile(r"^```.*?^```|`[^`\n]*`|\]\(([^)\s]+)\)", re.M | re.S)


def declarations(source, is_cpp):
    """Yields the top-level comment lines, macros and declarations of a header, and "" for each
    blank line.
    """
    source = re.sub(
        r"^namespace detail \{\n([^\n]*\n\}|.*?^\} // namespace detail)\n",
        "",
        source,
        flags=re.M | re.S,
    )
    source = re.sub(r"^#if.*__clang__.*\n(#define .*\n)+#endif\n", "", source, flags=re.M)
    source = re.sub(r"^(// vendor: .*|#define .* DERRNO_INTERNAL_\(.*)\n", "", source, flags=re.M)
    source = source.replace("class DERRNO_NODISCARD_ ", "class ")
    source = source.replace(" DERRNO_OPEN_ENUM_ {", " {").partition("// --- Internal")[0]
    if not is_cpp:
        source = re.sub(
            r"^#ifdef __cplusplus\n.*?^#e(lse|ndif).*?\n", "", source, flags=re.M | re.S
        )
    source = re.sub(
        r"^#\s*(?!define)\w(.*\\\n)*.*\n", "", source, flags=re.M
    )  # every other directive
    pending = ""
    for line in source.splitlines():
        if not pending and re.match(r"namespace .*\{|extern \"C\"|\}|// (BEGIN|END|---)", line):
            continue
        pending += line + "\n"
        code = re.sub(r"\"(\\.|[^\"\\\n])*\"|'(\\.|[^'\\])'|//.*", "", pending).strip()
        is_complete = code.count("{") == code.count("}") and code.endswith((";", "}"))
        if not line.endswith("\\") and (not code or code.startswith("#") or is_complete):
            yield pending.rstrip()
            pending = ""
    if pending:
        sys.exit(f"cannot find the end of this declaration:\n{pending[:200]}")


def interface(declaration):
    """Returns the name of a declaration and its text without the implementation. The name is None
    if it is private.
    """
    if macro := re.match(r"#\s*define (\w+)(\([^)]*\))?", declaration):
        is_opaque = macro[2] or "\\\n" in declaration
        name, text = macro[1], macro[0] if is_opaque else declaration
        if re.fullmatch(r"#define \w+_H(PP)?", declaration):
            return None, ""
    elif declaration.startswith("enum {"):
        return None, ""
    elif kind := re.match(
        r"(?:template.*\s)?(?:struct|class|enum(?: class)?) (\w+)[^(){]*\{", declaration
    ):
        name, text = kind[1], re.sub(r"^    \w[^(\n]* \w+_;.*\n", "", declaration, flags=re.M)
        text = (
            text
            if text == declaration
            else text.removesuffix("};") + "    // Other members are private.\n};"
        )
    else:
        head = declaration.split("{")[0].rstrip(" ;\n")
        name, text = (
            re.search(r"(\w*)\W*(\(|=|$)", re.sub(r"^template .*>\n", "", head))[1],
            head.removeprefix("static inline ") + ";",
        )
    return (None if name.endswith("_") else name), text


def prose(comment):
    """Converts comment lines to Markdown. Indented lines are code."""

    def convert(line):
        if line.startswith("    "):
            return line
        parts = re.split(
            r"(`[^`]*`|<[\w/.]+>|\b(?:DERRNO_|derrno_|derrno::)[\w:*]*[\w*](?:\(\))?)", line
        )
        return "".join(
            f"`{part.strip('`')}`" if at % 2 else re.sub(r"([*_<\[])", r"\\\1", part)
            for at, part in enumerate(parts)
        )

    return "\n".join(convert(line[3:]) for line in comment)


def reference(header):
    """Returns the reference page of a header: each public declaration with the comment above it."""
    is_cpp = header.suffix == ".hpp"
    page, comment, group, functions = (
        [f"# `<{header.relative_to(ROOT / 'include')}>`"],
        [],
        [],
        set(),
    )
    for item in [
        *declarations(header.read_text().split("\n", 2)[2], is_cpp),
        "",
    ]:  # the first two lines are the license
        is_code = item and not item.startswith("//")
        if not is_code and (group or not item):
            public = {text: name for name, text in group if name and name not in functions}
            # C has no overloads, so a later declaration is the function's definition or a macro
            # that wraps it.
            if not is_cpp:
                functions.update(name for text, name in public.items() if f"{name}(" in text)
            if public:
                names = list(dict.fromkeys(public.values()))
                prefix = os.path.commonprefix(names).rpartition("_")[0]
                title = (
                    f"`{prefix}_*`"
                    if len(names) > 3 and "_" in prefix
                    else ", ".join(f"`{name}`" for name in names)
                )
                page += [
                    f"## {title}",
                    prose(comment),
                    "\n".join(["```cpp" if is_cpp else "```c", *public, "```"]),
                ]
            elif len(page) == 1:
                page.append(prose(comment))
            comment, group = [], []
        if is_code:
            group.append(interface(item))
        elif item:
            comment.append(item)
    return "\n\n".join(page) + "\n"


def chapters():
    """Returns the lines of SUMMARY.md as (text, path or None), with a line added for each header of
    a listed directory.
    """
    lines = []
    for line in (DOCS / "SUMMARY.md").read_text().splitlines():
        text, _, target = line.partition("](")
        lines.append((text, (DOCS / target.removesuffix(")")).resolve() if target else None))
    listed = {path for _, path in lines} | {ROOT / "include/derrno/lookup.h"}  # which is private
    for text, path in lines:
        yield text, path
        for header in sorted(set(path.glob("*.h")) - listed) if path and path.is_dir() else []:
            yield f"  {text.split('[')[0]}[{header.name}", header


def location(path, suffix):
    """Returns where a chapter or a plain page is in the book. Web servers often hide names that
    start with a dot.
    """
    parts = [part.lstrip(".") for part in path.relative_to(ROOT).parts]
    if path.is_dir() or path.name == "README.md":
        return Path(*parts[: None if path.is_dir() else -1], "index" + suffix)
    return Path(*parts[:-1], parts[-1].removesuffix(".md") + suffix)


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


class Book:
    def __init__(self, source):
        self.source, self.summary = source, list(chapters())
        self.chapters = {path for _, path in self.summary if path}
        self.published = set()

    def link(self, page, target):
        """Returns the address in the book of a link's target, and publishes the target if it is not
        a chapter.
        """
        url = urlsplit(target)
        if url.scheme or not url.path:
            return target
        path = ((page if page.is_dir() else page.parent) / unquote(url.path)).resolve()
        if not path.exists():
            sys.exit(f"{page.relative_to(ROOT)}: the target of {target} does not exist")
        if path / "README.md" in self.chapters:
            path /= "README.md"
        place = location(path, "" if path.suffix in IMAGES else ".html")
        if path == DOCS / "SUMMARY.md":
            place = Path("toc.html")
        elif path not in self.chapters and path not in self.published:
            self.published.add(path)
            self.publish(path, self.source / place)
        return os.path.relpath(place, location(page, ".html").parent) + (
            f"#{url.fragment}" if url.fragment else ""
        )

    def publish(self, path, to):
        to.parent.mkdir(parents=True, exist_ok=True)
        if path.suffix in IMAGES:
            return shutil.copy(path, to)
        if path.is_dir():
            names = sorted(
                child.name
                for child in path.iterdir()
                if child.name not in ("target", "__pycache__")
            )
            body = "\n".join(f'<a href="{self.link(path, name)}">{name}</a>' for name in names)
        else:
            body = html.escape(path.read_text(errors="replace"))
        name = path.relative_to(ROOT)
        head = (
            '<!DOCTYPE html><html lang="en"><meta charset="utf-8">'
            '<meta name="color-scheme" content="light dark">'
        )
        write(to, f"{head}<title>{name}</title><h1>{name}</h1><pre>{body}</pre></html>\n")

    def stage(self):
        for path in self.chapters:
            if path.is_dir():
                items = (
                    f"- [{header.name}]({header.name})\n"
                    for header in sorted(self.chapters)
                    if header.parent == path
                )
                text = f"# `{path.relative_to(ROOT)}`\n\n{''.join(items)}"
            else:
                text = path.read_text() if path.suffix == ".md" else reference(path)
            text = CODE_OR_LINK.sub(
                lambda found: f"]({self.link(path, found[1])})" if found[1] else found[0], text
            )
            write(self.source / location(path, ".md"), text)
        lines = (
            f"{text}]({location(path, '.md')})" if path else text for text, path in self.summary
        )
        write(self.source / "SUMMARY.md", "\n".join(lines) + "\n")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    mdbook, output = sys.argv[1], Path(sys.argv[2]).resolve()
    with tempfile.TemporaryDirectory() as staging:
        shutil.copy(DOCS / "book.toml", staging)
        Book(Path(staging, "src")).stage()
        subprocess.run(
            [mdbook, "build", "--dest-dir", output, staging],
            check=True,
            env=os.environ | {"MDBOOK_LOG": "warn"},
        )
