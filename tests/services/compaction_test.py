"""Stores free old log entries: memory levels off, and a restart recovers everything from the checkpoint."""
import json
import os
import sys
from pathlib import Path

import suite
from harness import ProgramTest

STORES = [{"kind": "database"},
          {"kind": "service", "data": "key-value", "workers": 16, "feed": {"numbers": "at-begin"}},
          {"kind": "quorum-store", "count": 3},
          {"kind": "raft", "count": 3, "snapshot_after": 1000}]
PRINT_PEAK = """import resource, subprocess, sys
subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL, check=True)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)"""


class Compaction(ProgramTest):
    def scenario(self, system, seconds, keys, **more):
        call = {"timeout": "1s", "balance": "leader"} if system["store"]["kind"] == "raft" else {"timeout": "1s"}
        user = {"kind": "client", "arrivals": "constant rate=200/s", "keys": f"uniform items={keys}",
                "mix": {"put": "90%", "get": "10%"}, "calls": {"store": call}}
        return self.write("scenario.yaml", json.dumps({
            "orrery": 1, "title": "Compaction", "run_for": f"{seconds}s", "system": {"user": user, **system},
            "expect": [{"invariants": "all"}], **more}))

    def peak(self, system, seconds):
        if b"__asan_init" in Path(self.program).read_bytes():
            self.skipTest("the address sanitizer holds freed memory back")
        command = [os.path.abspath(self.program), "run", self.scenario(system, seconds, 100), "--quiet"]
        return int(self.orrery("-c", PRINT_PEAK, *command, program=sys.executable).stdout)

    @suite.sampled
    def test_ten_times_the_duration_needs_little_more_memory(self):
        for store in suite.sample(STORES, len(STORES)):
            with self.subTest(store["kind"]):
                self.assertLessEqual(self.peak({"store": store}, 1500), 1.3 * self.peak({"store": store}, 150))

    def test_finished_sagas_need_no_memory(self):
        steps = [{"call": "car", "operation": "reserve", "undo": "release"}]
        system = {"store": {"kind": "service", "workers": 16, "calls": {"car": {"timeout": "1s"}},
                            "handles": {"other": {"steps": steps}}},
                  "car": {"kind": "service", "workers": 16}}
        self.assertLessEqual(self.peak(system, 1000), 1.3 * self.peak(system, 100))

    def test_a_restart_recovers_the_keys_that_only_a_checkpoint_holds(self):
        cases = [("store", {"store": store}) for store in STORES[:3]]
        cases.append(("view", {"store": STORES[0], "view": {"kind": "read-model", "follows": "store"}}))
        for target, system in cases:
            with self.subTest(system[target]["kind"]):
                faults = [{"at": at, "crash": target, "for": "100ms"} for at in ("30s", "55s")]
                self.orrery("run", self.scenario(system, 60, 2000, faults=faults), "--quiet")


if __name__ == "__main__":
    suite.main()
