"""Tests the checker with histories that a correct server never produces."""

import collections
import math
import unittest

import derrno
from check import Fault, check
from driver import Driver, Writer
from writers import Write

REFUSED, IN_DOUBT = derrno.Status("zookeeper", "NOTREADONLY"), derrno.no_response()
CONFLICT = derrno.Status("zookeeper", "BADVERSION")


class Cluster(Driver):
    def needs_no_fault(self, code):
        return code == CONFLICT


def counts(code, copies, began=0, ended=1, outcome="", errors=(), recovered=25, **writer):
    """Checks a history with one write and one fault, which is injected between times 10 and 11 and
    healed at time 20.
    """
    errors = [*errors, (ended, code)] if code is not None else errors
    write = Write(1, Writer("writer", {}, **writer), began, ended, outcome, code, "", errors)
    faults, stored = [Fault("kill", 10, 11, 20, recovered)], collections.Counter({1: copies})
    result, violations, _ = check(Cluster(None, None), [write], faults, stored, {"r": copies})
    result = result["recipes"]["r"] if outcome else result["total"]
    assert result["violations"] == len(violations)
    return result


class Check(unittest.TestCase):
    def test_each_outcome_permits_only_some_numbers_of_copies(self):
        for code, outcome, violations in (
            (None, "done", [1, 0, 1]),
            (REFUSED, "failed", [0, 1, 1]),
            (IN_DOUBT, "in doubt", [0, 0, 1]),
        ):
            # A recipe's outcome counts, whatever its last error was.
            recipe = dict(code=REFUSED, outcome=outcome, recipe="r")
            for write in dict(code=code), recipe, recipe | dict(counter=True):
                found = [counts(copies=copies, **write)["violations"] for copies in range(3)]
                self.assertEqual(found, violations, write)

    def test_a_resending_client_may_duplicate_but_not_store_a_failed_write(self):
        found = [counts(code, 2, may_duplicate=True)["violations"] for code in (None, REFUSED)]
        self.assertEqual(found, [0, 1])

    def test_a_fault_hits_only_writes_in_flight_that_fail_or_stall(self):
        for code, began, ended, errors, hits in (
            (IN_DOUBT, 9, 12, [], 1),
            (None, 9, 21, [], 1),
            (None, 9, 13, [(12, IN_DOUBT)], 1),
            (None, 9, 21, [(12, CONFLICT)], 0),
            (None, 9, 12, [], 0),
            (IN_DOUBT, 12, 13, [], 0),
            (IN_DOUBT, 8, 9, [], 0),
        ):
            self.assertEqual(counts(code, 1, began, ended, errors=errors)["hits"], hits)

    def test_doubt_is_excused_only_if_the_cluster_recovered_too_late(self):
        for recovered, unresolved in (25, 1), (39, 0), (math.inf, 0):
            found = counts(IN_DOUBT, 1, 9, 12, "in doubt", recovered=recovered, recipe="r")
            self.assertEqual(found["unresolved"], unresolved)


unittest.main()
