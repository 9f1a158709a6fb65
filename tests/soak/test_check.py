"""Tests the checker with histories that a correct server never produces."""

import collections
import unittest

import derrno
from check import Fault, check
from driver import Driver, Writer
from writers import Write

REFUSED, IN_DOUBT = derrno.Code("zookeeper", "NOTREADONLY"), derrno.no_response()


def totals(code, copies, began=0, ended=1, **writer):
    """Checks a history with one write and one fault, which is injected between times 10 and 11 and
    healed at time 20.
    """
    write = Write(1, Writer("writer", {}, **writer), began, ended, code)
    return check(
        Driver(None, None),
        [write],
        [Fault("kill", 10, 11, 20)],
        collections.Counter({1: copies}),
        [],
    )[0]["total"]


class Check(unittest.TestCase):
    def test_each_outcome_permits_only_some_numbers_of_copies(self):
        for code, violations in (None, [1, 0, 1]), (REFUSED, [0, 1, 1]), (IN_DOUBT, [0, 0, 1]):
            self.assertEqual(
                [totals(code, copies)["violations"] for copies in range(3)], violations, code
            )

    def test_a_resending_client_may_duplicate_but_not_store_a_failed_write(self):
        self.assertEqual(
            [totals(code, 2, may_duplicate=True)["violations"] for code in (None, REFUSED)], [0, 1]
        )

    def test_a_fault_hits_only_writes_in_flight_that_fail_or_stall(self):
        writes = [
            (IN_DOUBT, 9, 12),
            (None, 9, 21),
            (None, 9, 12),
            (IN_DOUBT, 12, 13),
            (IN_DOUBT, 8, 9),
        ]
        self.assertEqual(
            [totals(code, 1, began, ended)["hits"] for code, began, ended in writes],
            [1, 1, 0, 0, 0],
        )


unittest.main()
