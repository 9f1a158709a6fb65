"""Classifies errors using only the output of `derrno export --format json`; see docs/EXPORT.md."""

import functools
import re

UNLISTED = 1 << 31
IGNORE_CASE = bytes(byte | 0x20 for byte in range(256))


def fold(text):
    return text.encode().translate(IGNORE_CASE)


@functools.cache
def pattern(*parts):
    return re.compile(b".*".join(re.escape(fold(part)) for part in parts), re.DOTALL)


class Classifier:
    def __init__(self, export):
        if export["format_version"] != 1:
            raise ValueError(f"unsupported format version {export['format_version']}")
        self.export = export
        self.rows = {(row["domain"], row["native"], row["context"]): row for row in export["rows"]}

    def classify(self, domain, native, context=0, text="", facts=()):
        """Returns the fields of the verdict by name, and whether the request may be retried."""
        rules = self.export["domains"][domain]
        native, context = self.match_text(rules, native, text) or (native, context)
        row = self.rows.get((domain, native, context)) or self.rows.get((domain, native, 0))
        verdict = self.unpack(row["verdict"] if row else self.fallback(domain, native, context))
        if verdict["effect"] in ("not_applied", "maybe_applied"):
            verdict["doubt"] = self.apply_facts(verdict["doubt"], facts)
            verdict["effect"] = "maybe_applied" if verdict["doubt"] else "not_applied"
        is_safe = verdict["effect"] == "not_applied" or verdict["advice"] == "continue"
        verdict["may_retry_idempotent"] = bool(row) and row["may_retry_idempotent"]
        verdict["may_retry"] = verdict["may_retry_idempotent"] and is_safe
        return verdict

    def match_text(self, rules, native, text):
        message = fold(text)
        for rule in rules["text_rules"] if text else ():
            applies = rules["text_identifies_code"] or rule["native"] == native
            if applies and pattern(*rule["parts"]).fullmatch(message):
                return rule["native"], rule["context"]
        return None

    def fallback(self, domain, native, context):
        rules = self.export["domains"][domain]
        mask = rules["primary_mask"]
        primary = self.rows.get((domain, native & mask if mask > 0 else -(-native & mask), 0))
        if primary and primary["kind"] != "ok":
            return primary["verdict"] | UNLISTED
        return next(
            rule["verdict"]
            for rule in rules["unlisted"]
            if rule["natives"][0] <= native <= rule["natives"][1]
            and rule["contexts"][0] <= context <= rule["contexts"][1]
        )

    def unpack(self, bits):
        verdict = {"unlisted": bool(bits & UNLISTED), "doubt": set()}
        for name, field in self.export["verdict_fields"].items():
            number = bits >> field["shift"] & (1 << field["bits"]) - 1
            verdict[name] = next(key for key, value in field["values"].items() if value == number)
        if verdict["effect"] == "maybe_applied":
            reasons = self.export["reasons"].items()
            verdict["doubt"] = {name for name, one in reasons if bits & one["mask"]} or {"unknown"}
        return verdict

    def apply_facts(self, doubt, names):
        facts = [self.export["facts"][name] for name in names]
        doubt = doubt.difference(*(fact["clears"] for fact in facts))
        doubt = doubt.union(*(fact["adds"] for fact in facts))
        doubt = doubt.difference(*(fact["clears"] for fact in facts if fact["overrides"]))
        return {"unknown"} if "unknown" in doubt else doubt
