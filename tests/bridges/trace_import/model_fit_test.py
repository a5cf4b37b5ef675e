"""Drafts of random applications reproduce their latencies. The sweep prints the manual's figures."""
import json
from typing import Any

import suite
from harness import ProgramTest
from random_applications import Recorder


class RandomApplications(ProgramTest):
    @suite.slow
    @suite.swept
    def test_latencies_fit(self) -> None:
        rows: list[dict[str, Any]] = []
        calls: list[dict[str, Any]] = []
        for seed in suite.sample(range(101, 131), 15):
            traces = self.write("traces.json", json.dumps(Recorder(seed, 600).spans))
            report = self.json("import", traces, "-o", f"{seed}.yaml", codes=(0,))
            rows += report["operations"]
            calls += report["structure"]["calls"]
        differing = [call["cells"] for call in calls if call["verdict"] == "differs"]
        print(f"{len(differing)} of {len(calls)} calls differ from their spans", *differing)
        self.assertLess(len(differing), 0.1 * len(calls))
        for figure, share in (("p50_ns", 0.8), ("p99_ns", 0.6)):
            fits = [abs(row["simulated"][figure] / row["recorded"][figure] - 1) <= 0.2
                    for row in rows if row["traces"] >= 30 and row["recorded"][figure]]
            print(f"{figure}: {sum(fits)} of {len(fits)} operations are within 20%")
            self.assertGreater(sum(fits), share * len(fits))


if __name__ == "__main__":
    suite.main()
