"""The percentile output of HdrHistogram and wrk2 becomes samples."""
import unittest
from pathlib import Path

from logs_test import LogCase

PRINTED = Path(__file__).with_name("hdrhistogram-2.1.hgrm").read_text()  # written by HdrHistogram 2.1.11 for Java
WRK2 = ("  Thread Stats   Avg      Stdev     Max   +/- Stdev\n 50.000%    6.67ms\n\n"
        "  Detailed Percentile spectrum:\n{}-----\n  60018 requests in 30.00s, 19.81MB read\n")


class Percentiles(LogCase):
    def test_values_are_interpolated_by_rank_and_ties_are_kept(self) -> None:
        rows = '"Value","Percentile","TotalCount"\n1.0,0.0,1\n4.0,0.5,6\n4.0,0.75,6\n8.0,0.9,8\n8.0,1.0,8\n'
        self.assertEqual(self.fingerprint(self.samples(rows, "unit=ms")),
                         self.fingerprint(self.samples("ms\n1\n2\n3\n4\n4\n4\n6\n8\n")))

    def test_units(self) -> None:
        for text, arguments, found, warning in [
            (PRINTED, "", "47 us to 18.8", "ms is assumed"),
            (PRINTED, "unit=us", "0.047 us to 18.8", "^$"),
            (WRK2.format(PRINTED), "", "47 us to 18.8", "^$"),
            (WRK2.format(PRINTED + PRINTED.replace("18.815", "99.000")), "", "47 us to 18.8", "first distribution"),
        ]:
            done = self.accepted(self.samples(text, arguments))
            self.assertIn("30 samples from " + found, done.stdout)
            self.assertRegex(done.stderr, warning)

    def test_refusals(self) -> None:
        lines = PRINTED.splitlines(keepends=True)
        for text, arguments, cause in [
            ("".join(lines[:9]), "", "samples:9: the distribution ends before"),
            ("".join(lines[:2] + lines[4:]), "", "samples:3: expected percentiles"),
            (PRINTED.replace("0.644", "0.100"), "", "samples:5: expected ascending values"),
            (PRINTED, "column=Value", "remove column="),
            (WRK2.format(PRINTED), "unit=us", "its unit is ms"),
            (WRK2.format(""), "", "wrk2 --latency"),
        ]:
            self.assert_refused(self.samples(text, arguments), cause)
        self.assert_refused(self.arrivals(PRINTED), "it has no times")


if __name__ == "__main__":
    unittest.main()
