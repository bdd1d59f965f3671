"""The benchmark in benches/operations has a case for every documented route. This needs no node."""

import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "benches/operations"))
from cases import CASES
from routes import Case, uncovered


class BenchmarkCases(unittest.TestCase):
    def test_every_route_has_a_case(self):
        self.assertEqual(uncovered(CASES), [], "add these routes to benches/operations/cases.py")

    def test_cases_have_distinct_names(self):
        self.assertEqual(len({case.name for case in CASES}), len(CASES))

    def test_a_route_without_a_case_is_reported(self):
        others = [case for case in CASES if not case.line.startswith("GET /v1/inbox/counts")]
        self.assertEqual(uncovered(others), ["staff GET /v1/inbox/counts"])

    def test_a_case_without_a_route_is_rejected(self):
        with self.assertRaises(LookupError):
            uncovered([Case("staff", "GET /v1/nothing")])
