"""Compares a history with what was stored, and assembles the table of results."""

import collections
import dataclasses
import json

from process import ROOT

TABLE = ROOT / "tests/soak/RESULTS.md"


@dataclasses.dataclass
class Fault:
    kind: str
    aimed: float = 0  # when the injection began
    injected: float = 0
    healed: float = 0  # when healing began

    def hit(self, write):
        """Returns whether the write was in flight during the injection, and then failed or stalled
        until healing began.
        """
        in_flight = write.began < self.injected and write.ended > self.aimed
        return in_flight and (write.code is not None or write.ended > self.healed)


def check(cluster, writes, faults, stored, assumed):
    """Returns the counts for one round and a description of each violation.

    `stored` maps each stored value to its number of copies.
    The codes in `assumed` are treated as `not_applied` in every context.
    """
    assumed = {(code.domain, code.native) for code in assumed}
    total, codes, violations = (
        collections.Counter(),
        collections.defaultdict(collections.Counter),
        [],
    )
    hits = set()
    for write in writes:
        code, copies = write.code, stored[write.value]
        failed = code is not None and (
            code.effect == "not_applied" or (code.domain, code.native) in assumed
        )
        done = code is None or code.effect == "applied"
        routine = code is not None and cluster.needs_no_fault(code)
        hit_by = (
            [] if routine else [number for number, fault in enumerate(faults) if fault.hit(write)]
        )
        hits.update(hit_by)
        outcome = (
            "acknowledged"
            if done
            else "in doubt"
            if not failed
            else "needed no fault"
            if routine
            else "failed"
        )
        total.update({"writes": 1, outcome: 1})
        total["failed in flight"] += outcome == "failed" and bool(hit_by)
        total["never applied"] += outcome == "in doubt" and not copies
        if code is not None:
            codes[f"{code if code.domain else 'unknown'}|{outcome}"].update(
                writes=1, stored=int(copies > 0)
            )
        if failed and copies:
            violations.append(
                f"failed but stored: {code}, value {write.value}, "
                f"writer '{write.writer.name}': {write.text}"
            )
        elif done and not copies:
            violations.append(
                f"acknowledged but absent: value {write.value}, writer '{write.writer.name}'"
            )
        elif copies > 1 and not write.writer.may_duplicate:
            violations.append(
                f"stored {copies} times: {code or 'acknowledged'}, "
                f"value {write.value}, writer '{write.writer.name}'"
            )
    written = {write.value for write in writes}
    violations += [
        f"stored but never written: value {value}"
        for value in stored
        if value > 0 and value not in written
    ]
    kinds = collections.defaultdict(collections.Counter)
    for number, fault in enumerate(faults):
        kinds[fault.kind].update(injected=1, hit=int(number in hits))
    total.update(rounds=1, faults=len(faults), hits=len(hits), violations=len(violations))
    return {"total": total, "faults": kinds, "codes": codes}, violations


def add(result, more):
    """Adds the nested counts of `more` to `result`."""
    for key, value in more.items():
        result[key] = (
            add(result.get(key, {}), value)
            if isinstance(value, dict)
            else result.get(key, 0) + value
        )
    return result


def recorded(system):
    """Returns a system's recorded results, keyed by server name and version."""
    path = ROOT / "systems" / system / "live/soak.json"
    return json.loads(path.read_text()) if path.exists() else {}


def record(system, server, result):
    results = recorded(system) | {server: result}
    (ROOT / "systems" / system / "live/soak.json").write_text(
        json.dumps(results, indent=1, sort_keys=True) + "\n"
    )


def systems():
    return sorted(path.parts[-3] for path in ROOT.glob("systems/*/live/soak.py"))


def markdown(header, rows):
    rows = [header, ["---"] * len(header), *rows]
    return "".join(
        "| " + " | ".join(f"{cell:,}" if isinstance(cell, int) else cell for cell in row) + " |\n"
        for row in rows
    )


COLUMNS = {
    "faults": "faults",
    "hits": "faults that hit a write in flight",
    "writes": "writes",
    "acknowledged": "acknowledged",
    "failed": "definite failures",
    "failed in flight": "of those, in flight",
    "needed no fault": "refusals without a fault",
    "in doubt": "in doubt",
    "never applied": "of those, never applied",
    "violations": "violations",
}


def details(result):
    """Describes the faults and codes in one result."""
    faults = (
        f"{kind.replace('_', ' ')} {count['injected']} ({count['hit']})"
        for kind, count in sorted(result["faults"].items())
    )
    codes = sorted(
        (
            key.split("|") + [count["writes"], count["stored"]]
            for key, count in result["codes"].items()
        ),
        key=lambda row: (row[1], -row[2]),
    )
    table = markdown(
        ["code", "outcome", "writes", "stored"], [[f"`{code}`", *rest] for code, *rest in codes]
    )
    return f"Faults, with the number that hit a write in flight: {', '.join(faults)}.\n\n{table}"


def table():
    """Returns the text of RESULTS.md."""
    results = {
        server: result for system in systems() for server, result in recorded(system).items()
    }
    rows = [
        [server, *(result["total"].get(column, 0) for column in COLUMNS)]
        for server, result in results.items()
    ]
    rows.append(["all", *(sum(row[column + 1] for row in rows) for column in range(len(COLUMNS)))])
    text = (
        "# Soak results\n\n`make soak` generates this file. "
        "[README.md](README.md) explains the method and the columns.\n\n"
    )
    text += markdown(["server", *COLUMNS.values()], rows)
    return text + "".join(
        f"\n## {server}\n\n{details(result)}" for server, result in results.items()
    )
