"""Records the counts of a run, and formats them."""

import json
import re

from process import ROOT

TABLE = ROOT / "tests/suites/soak/RESULTS.md"

RECIPE_COLUMNS = {
    "hits": "faults that hit a write in flight",
    "writes hit": "writes hit",
    "writes": "writes",
    "done": "done",
    "failed": "failed",
    "in doubt": "in doubt",
    "unresolved": "of those, after recovery",
    "violations": "violations",
}
VERDICT_COLUMNS = {
    "hits": "faults that hit a write in flight",
    "failed in flight": "definite failures in flight",
    "failed": "all definite failures",
    "needed no fault": "refusals without a fault",
    "acknowledged": "acknowledged",
    "in doubt": "in doubt",
    "never applied": "of those, never applied",
    "violations": "violations",
}
RUN_COLUMNS = {
    "rounds": "rounds",
    "unrecovered": "did not recover by itself",
    "unreadable": "could not be read back",
}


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


def distinct(codes):
    """Counts codes, ignoring their contexts and facts."""
    return len({re.match(r"[^|+/@ ]*", code)[0] for code in codes} - {"unknown"})


def summary(results):
    """Returns the tables for the recipes and for the verdicts. `results` is keyed by server."""
    recipes, verdicts = [], []
    for server, result in results.items():
        for recipe, counts in result.get("recipes", {}).items():
            codes = distinct(result["retried"].get(recipe, ()))
            recipes.append([server, recipe, codes, *(counts.get(c, 0) for c in RECIPE_COLUMNS)])
        # Runs that did not count the rounds without recovery left those rounds unchecked.
        mark = "" if "unrecovered" in result["total"] else " (earlier run)"
        definite = [key for key in result["codes"] if not key.endswith("|in doubt")]
        counts = (result["total"].get(column, 0) for column in VERDICT_COLUMNS)
        verdicts.append([server + mark, distinct(result["codes"]), distinct(definite), *counts])
    header = ["server", "recipe", "distinct codes", *RECIPE_COLUMNS.values()]
    text = f"## Recipes\n\n{markdown(header, recipes)}\n" if recipes else ""
    header = ["server", "distinct codes", "of those, definite", *VERDICT_COLUMNS.values()]
    return f"{text}## Verdicts\n\n{markdown(header, verdicts)}"


def details(result):
    """Describes the rounds, faults and codes in one result."""
    total = result["total"]
    text = f"Rounds: {total['rounds']}."
    if "unrecovered" in total:
        text += (
            f" Rounds in which the cluster did not recover by itself: {total['unrecovered']}."
            f" Rounds whose data could not be read back: {total['unreadable']}."
        )
    faults = (
        f"{kind.replace('_', ' ')} {count['injected']} ({count['hit']})"
        for kind, count in sorted(result["faults"].items())
    )
    text += f"\n\nFaults, with the number that hit a write in flight: {', '.join(faults)}.\n\n"
    for recipe, codes in sorted(result.get("retried", {}).items()):
        listed = ", ".join(f"`{code}` {count:,}" for code, count in sorted(codes.items()))
        text += f'Failed attempts of the recipe "{recipe}": {listed or "none"}.\n\n'
    codes = sorted(
        (
            key.split("|") + [count["writes"], count["stored"]]
            for key, count in result["codes"].items()
        ),
        key=lambda row: (row[1], -row[2]),
    )
    return text + markdown(
        ["code", "outcome", "writes", "stored"], [[f"`{code}`", *rest] for code, *rest in codes]
    )


def run_row(system, server, result):
    """Returns the row of one run, with a link to its recorded counts."""
    link = f"[{server}](../../../systems/{system}/live/soak.json)"
    return [link, *(result["total"].get(column, "not counted") for column in RUN_COLUMNS)]


def table():
    """Returns the text of RESULTS.md."""
    results = {
        server: result for system in systems() for server, result in recorded(system).items()
    }
    runs = [run_row(system, *run) for system in systems() for run in recorded(system).items()]
    failures = "".join(
        f"**The {server} run [failed its check of progress](README.md#limits).**\n\n"
        for server, result in results.items()
        if any(counts.get("unresolved") for counts in result.get("recipes", {}).values())
    )
    return (
        "# Soak results\n\n`make soak` generates this file. "
        "[README.md](README.md) explains the method and the columns.\n\n"
        + failures
        + summary(results)
        + "\n## Runs\n\nEach link leads to the counts for every fault and error code.\n\n"
        + markdown(["server", *RUN_COLUMNS.values()], runs)
    )
