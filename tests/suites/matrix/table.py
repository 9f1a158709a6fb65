"""Writes and checks the generated parts of docs/CLIENTS.md."""

import collections
import difflib
import fcntl

from faults import FAULTS, applies
from process import ROOT

PAGE = ROOT / "docs/CLIENTS.md"


def quoted(names):
    return ", ".join(f"`{name}`" for name in names)


def results(backend, clients):
    """Returns the section of a system whose cells have all passed."""
    faults = [name for name in FAULTS if name not in backend.absent]
    lines = [
        f"### {backend.title}",
        "",
        "| client | language | version | writes | faults passed | required setting | limits |",
        "| --- | --- | --- | --- | --- | --- | --- |",
    ]
    for client in clients:
        unused = [
            name for name in faults if not any(applies(name, client, w) for w in client.writes)
        ]
        limits = (
            client.hides_unsent and f"Hides unsent writes in {quoted(client.hides_unsent)}.",
            not client.has_timeout and "No request timeout.",
            client.note,
        )
        columns = (
            *(client.name, client.language, client.version, ", ".join(client.writes)),
            f"{len(faults) - len(unused)}" + (f"; no write for {quoted(unused)}" if unused else ""),
            client.requires.text if client.requires else "none",
            " ".join(filter(None, limits)),
        )
        lines.append(f"| {' | '.join(columns)} |")
    absent = collections.defaultdict(list)
    for name, reason in backend.absent.items():
        absent[reason].append(name)
    reasons = (f"{quoted(names)} ({reason})" for reason, names in absent.items())
    return [*lines, "", f"Not applicable: {'; '.join(reasons)}."]


def code_only(languages):
    return [
        f"- {language['CLIENTS'][0].language}: {', '.join(language['CODE_ONLY'])}"
        for language in languages
        if language.get("CODE_ONLY")
    ]


def is_current(section, lines, record):
    """Compares a section with `lines`, or rewrites it."""
    start, end = f"<!-- {section} -->\n", f"<!-- /{section} -->\n"
    with open(PAGE, "r+" if record else "r") as page:
        fcntl.flock(page, fcntl.LOCK_EX)  # each system has its own process
        before, _, rest = page.read().partition(start)
        old, found, after = rest.partition(end)
        assert found, f"add these lines to {PAGE}:\n{start}{end}"
        if record:
            page.seek(0)
            page.write(before + start + "".join(f"{line}\n" for line in lines) + end + after)
            page.truncate()
        elif old.splitlines() != lines:
            print(*difflib.unified_diff(old.splitlines(), lines, lineterm="", n=0), sep="\n")
            print(f"{PAGE} is stale; run the matrix with --record")
            return False
    return True
