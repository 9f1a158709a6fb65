"""Compares a history with what was stored."""

import collections
import dataclasses
import math

# A write that has less time than this after the recovery, in seconds, may end in doubt: the loop
# can be in a pause, or the client in a call.
TIME_TO_VERIFY = 2


@dataclasses.dataclass
class Fault:
    kind: str
    aimed: float = 0  # when the injection began
    injected: float = 0
    healed: float = 0  # when healing began
    recovered: float = math.inf  # when the cluster first accepted a write that began after that

    def hit(self, write, is_routine):
        """Returns whether the write was in flight during the injection, and then failed or stalled
        until healing began. Errors that need no fault do not count, and neither does waiting after
        one.
        """
        if not (write.began < self.injected and write.ended > self.aimed):
            return False
        routine = [when for when, code in write.errors if is_routine(code)]
        failed = len(routine) < len(write.errors)
        return failed or min([write.ended, *routine]) > self.healed


def outcome_of(write, assumed):
    """Returns the loop's outcome for a recipe, and otherwise what the verdict implies."""
    code = write.code
    if code is not None and (code.domain, code.native) in assumed and write.outcome != "done":
        return "failed"
    if write.writer.recipe:
        return write.outcome
    if code is None or code.effect == "applied":
        return "done"
    return "failed" if code.effect == "not_applied" else "in doubt"


def violation(write, outcome, copies):
    """Describes what is wrong with the number of stored copies, or returns None."""
    about = f"value {write.value}, writer '{write.writer.name}'"
    if outcome == "failed" and copies:
        return f"failed but stored: {write.code}, {about}: {write.text}"
    if outcome == "done" and not copies:
        return f"done but missing: {about}"
    if copies > 1 and not write.writer.may_duplicate:
        return f"stored {copies} times: {outcome}, {about}"
    return None


def had_time(write, faults):
    """Returns whether the cluster recovered from every fault in time to verify the write."""
    deadline = write.began + write.writer.deadline
    overlapping = [fault for fault in faults if fault.aimed < min(write.ended, deadline)]
    return all(fault.recovered + TIME_TO_VERIFY < deadline for fault in overlapping)


def check(cluster, writes, faults, stored, counters, assumed=()):
    """Returns the counts for one round, a description of each violation, and a description of each
    write that ended in doubt although the cluster recovered before its deadline.

    `stored` maps each stored value to its number of copies, and `counters` maps the name of each
    counter recipe to its value. The codes in `assumed` are treated as `not_applied`.
    """
    assumed = {(code.domain, code.native) for code in assumed}
    total, violations, unresolved = collections.Counter(), [], []
    recipes, codes, retried, kinds = (
        collections.defaultdict(collections.Counter) for _ in range(4)
    )
    hits = collections.defaultdict(set)  # the numbers of the faults, for each recipe and for ""
    for write in writes:
        recipe, code, copies = write.writer.recipe, write.code, stored[write.value]
        counts, outcome = recipes[recipe] if recipe else total, outcome_of(write, assumed)
        hit_by = {n for n, fault in enumerate(faults) if fault.hit(write, cluster.needs_no_fault)}
        hits[recipe] |= hit_by
        if not write.writer.counter and (found := violation(write, outcome, copies)):
            violations.append(found)
            counts["violations"] += 1
        if recipe:
            counts.update({"writes": 1, outcome: 1, "writes hit": int(bool(hit_by))})
            retried[recipe].update(name_of(code) for _, code in write.errors)
            is_resolvable = outcome == "in doubt" and code.kind not in write.writer.doubt_after
            if is_resolvable and had_time(write, faults):
                counts["unresolved"] += 1
                unresolved.append(f"in doubt after recovery: {recipe} {write.value}: {write.text}")
            continue
        if outcome == "failed" and cluster.needs_no_fault(code):
            outcome = "needed no fault"
        counts.update({"writes": 1, "acknowledged" if outcome == "done" else outcome: 1})
        counts["failed in flight"] += outcome == "failed" and bool(hit_by)
        counts["never applied"] += outcome == "in doubt" and not copies
        if code is not None:
            codes[f"{name_of(code)}|{outcome}"].update(writes=1, stored=int(copies > 0))
    for recipe in {write.writer.recipe for write in writes if write.writer.counter}:
        counts = recipes[recipe]
        if not counts["done"] <= counters[recipe] <= counts["done"] + counts["in doubt"]:
            counts["violations"] += 1
            violations.insert(
                0,
                f"wrong count: {recipe} is {counters[recipe]} after {counts['done']} increments "
                f"that are done and {counts['in doubt']} in doubt",
            )
    written = {write.value for write in writes}
    for value in stored.keys() - written:
        if value > 0:
            violations.append(f"stored but never written: value {value}")
            total["violations"] += 1
    for recipe, counts in recipes.items():
        counts["hits"] = len(hits[recipe])
    for number, fault in enumerate(faults):
        kinds[fault.kind].update(injected=1, hit=int(any(number in hit for hit in hits.values())))
    total.update(faults=len(faults), hits=len(hits[""]))
    counts = dict(total=total, faults=kinds, codes=codes, recipes=recipes, retried=retried)
    return counts, violations, unresolved


def name_of(code):
    return str(code) if code.domain else "unknown"
