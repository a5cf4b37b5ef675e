"""`orrery weak-points` says which assumed limit would change its answer."""
import json
import random
import unittest

import suite
from harness import ProgramTest
from recheck_limits import checks

SHOP = """orrery: 1
title: Only the home page shows ads
run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { home: 50%, cart: 50% }, calls: { web: { timeout: 1s } } }
  web:
    kind: service
    workers: WORKERS
    calls: { ads: { timeout: 1s } }
    handles: { home: { steps: [{ call: ads }] }, cart: { service_time: 5ms } }
  ads:
    kind: service
    count: 1  # assumed
    service_time: 1ms  # assumed
    workers: unlimited  # assumed
"""


def recording() -> list[dict]:
    """Zipkin's spans of a service whose GET /home calls ads, and whose GET /cart does not."""
    draw, spans, now = random.Random(1), [], 1.7e15

    def add(trace: int, depth: int, service: str, kind: str, name: str, length: float) -> None:
        spans.append({"traceId": f"{trace:032x}", "id": f"{trace * 4 + depth:016x}", "kind": kind, "name": name,
                      "timestamp": int(now + 1000 * depth), "duration": int(length - 2000 * depth),
                      "localEndpoint": {"serviceName": service},
                      **({"parentId": f"{trace * 4 + depth - 1:016x}"} if depth else {})})

    for trace in range(1, 401):
        now += draw.expovariate(20e-6)
        length = draw.uniform(13e3, 15e3)
        add(trace, 0, "web", "SERVER", "GET /home" if trace % 2 else "GET /cart", length)
        if trace % 2:
            add(trace, 1, "web", "CLIENT", "GET /ad", length)
            add(trace, 2, "ads", "SERVER", "GET /ad", length)
    return spans


class AssumedLimits(ProgramTest):
    def shop(self, workers: str) -> str:
        return self.write("shop.yaml", SHOP.replace("WORKERS", workers))

    def changes(self, file: str, *options: str) -> dict[str, list[tuple]]:
        return {limit["path"]: [(one["result"]["title"], one["result"]["surprise"]) for one in limit["changes"]]
                for limit in self.json("weak-points", file, *options)["limits"]}

    @suite.slow
    def test_an_imported_draft_names_the_workers_that_decide_its_answer(self) -> None:
        self.orrery("import", self.write("traces.json", json.dumps(recording())), "-o", "draft.yaml")
        text = self.orrery("weak-points", "draft.yaml").stdout
        self.assertLessEqual(text.count("\n"), 30)
        text = " ".join(text.split())
        self.assertNotIn("did more harm", text)
        self.assertRegex(text, r'If web.workers is \d+ instead of unlimited, "ads hung" becomes a weak point. When ads '
                               "hung, GET /cart requests .* although they never call ads. orrery explain draft.yaml")

    @suite.slow
    def test_the_claims_agree_with_run_files_and_with_whole_matrices(self) -> None:
        found = list(checks(self.program, self.folder / self.shop("unlimited  # assumed")))
        self.assertEqual({(kind, has_passed) for kind, has_passed, _ in found},
                         {("run file", True), ("whole matrix", True), ("no change", True)})

    def test_a_higher_value_can_remove_a_weak_point(self) -> None:
        self.assertEqual(self.changes(self.shop("4  # assumed")),
                         {"system.web.workers": [("ads hung", None)], "system.ads.workers": []})

    def test_a_limit_that_changes_nothing_leaves_the_answer(self) -> None:
        report = self.json("weak-points", self.shop("unlimited"))
        self.assertEqual(report["answer"], "No fault that was tried did more harm than the call graph implies. "
                                           "Other values of 1 assumed limit did not change this answer.")

    def test_an_overridden_limit_is_not_assumed(self) -> None:
        changes = self.changes(self.shop("unlimited  # assumed"), "--set=system.web.workers=500")
        self.assertEqual(list(changes), ["system.ads.workers"])

    @suite.slow
    def test_the_jobs_do_not_affect_the_report(self) -> None:
        file = self.shop("unlimited  # assumed")
        self.assertEqual(self.json("weak-points", file, "--jobs=1"), self.json("weak-points", file, "--jobs=3"))


if __name__ == "__main__":
    unittest.main()
