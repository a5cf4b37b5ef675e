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
PUBLISHER = {"kind": "publisher", "publishes_to": "store", "arrivals": "constant rate=200/s",
             "keys": "uniform items=100"}
BROKER = {"kind": "broker", "retention": "5s", "partitions": 2}
CONSUMER = {"kind": "consumer", "subscribes_to": "store", "start_from": "earliest", "service_time": "1ms"}
# Other nodes read the log of `store`.
SHARED_LOGS = {
    "standbys": {"store": {"kind": "database", "count": 3, "commit": "synchronous"}},
    "view": {"store": STORES[1], "reader": {"kind": "read-model", "subscribes_to": "store"}},
    "relay": {"store": STORES[0], "news": BROKER,
              "reader": {"kind": "relay", "subscribes_to": "store", "publishes_to": "news", "reads": "capture"}},
    "broker": {"user": PUBLISHER, "reader": CONSUMER, "controller": {"kind": "controller", "count": 1},
               "store": {**BROKER, "count": 2, "replication_factor": 2,
                         "calls": {"controller": {"timeout": "500ms", "balance": "leader"}}}},
    "topic": {"user": PUBLISHER, "store": {"kind": "topic"},
              "reader": {"kind": "subscriber", "subscribes_to": "store", "retention": "10s", "service_time": "1ms",
                         "exactly_once": True}}}
PRINT_PEAK = """import resource, subprocess, sys
subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL, check=True)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)"""


class Compaction(ProgramTest):
    def scenario(self, system, seconds, keys, **more):
        has_leader = system["store"]["kind"] in ("raft", "database") and "count" in system["store"]
        call = {"timeout": "1s", "balance": "leader"} if has_leader else {"timeout": "1s"}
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

    @suite.slow
    @suite.swept
    def test_ten_times_the_duration_needs_little_more_memory(self):
        for store in suite.sample(STORES, len(STORES)):
            with self.subTest(store["kind"]):
                self.assertLessEqual(self.peak({"store": store}, 1500), 1.3 * self.peak({"store": store}, 150))

    @suite.slow
    def test_finished_sagas_need_no_memory(self):
        steps = [{"call": "car", "operation": "reserve", "undo": "release"}]
        system = {"store": {"kind": "service", "workers": 16, "calls": {"car": {"timeout": "1s"}},
                            "handles": {"other": {"steps": steps}}},
                  "car": {"kind": "service", "workers": 16}}
        self.assertLessEqual(self.peak(system, 1000), 1.3 * self.peak(system, 100))

    @suite.slow
    def test_a_restart_recovers_the_keys_that_only_a_checkpoint_holds(self):
        cases = [("store", {"store": store}) for store in STORES[:3]]
        cases.append(("view", {"store": STORES[0], "view": {"kind": "read-model", "subscribes_to": "store"}}))
        for target, system in cases:
            with self.subTest(system[target]["kind"]):
                faults = [{"at": at, "crash": target, "for": "100ms"} for at in ("30s", "55s")]
                self.orrery("run", self.scenario(system, 60, 2000, faults=faults), "--quiet")

    def result(self, system, faults):
        run = self.json("run", self.scenario(system, 120, 2000, faults=faults), codes=(0, 1, 4))["runs"][0]
        return {key: run[key] for key in ("fingerprint", "invariants", "data")}

    def violated(self, system, faults):
        return [one["name"] for one in self.result(system, faults)["invariants"] if one["state"] == "violated"]

    @suite.long
    def test_a_log_is_freed_behind_its_readers(self):
        for name, system in SHARED_LOGS.items():
            with self.subTest(name):
                self.assertLessEqual(self.peak(system, 1000), 1.3 * self.peak(system, 100))

    @suite.slow
    @suite.sampled
    def test_compaction_changes_no_result(self):
        crashes = [{"at": "70s", "crash": "reader", "for": "25s"}, {"at": "100s", "crash": "store", "for": "1s"}]
        cut = {"at": "70s", "isolate": "store-1", "for": "35s"}
        cases = [("standbys", "store", [cut, {"at": "112s", "crash": "store", "for": "1s"}]),
                 ("view", "reader", crashes), ("relay", "reader", crashes), ("broker", "store", [cut])]
        for name, holder, faults in suite.sample(cases, len(cases)):
            with self.subTest(name):
                # It finds no node that is down, but makes the group hold the whole log.
                idle = {"at": "1s", "restart": f"any {holder}", "disk": "lose", "optional": True}
                system = SHARED_LOGS[name]
                self.assertEqual(self.result(system, faults), self.result(system, [*faults, idle]))

    @suite.slow
    @suite.sampled
    def test_a_late_fault_finds_what_it_reads_again(self):
        wipe = {"for": "1s", "disk": "lose"}
        cases = [("view", {"rebuild": "reader"}), ("view", {"crash": "reader", **wipe}),
                 ("standbys", {"crash": "store-3", **wipe}), ("broker", {"crash": "store-2", **wipe}),
                 ("topic", {"crash": "store", "for": "1s"}), ("topic", {"seek": "reader", "back": "90s"})]
        for name, fault in suite.sample(cases, len(cases)):
            with self.subTest(name, fault=fault):
                repeats = ["no-duplicate-writes"] if "seek" in fault else []
                self.assertEqual(self.violated(SHARED_LOGS[name], [{"at": "100s", **fault}]), repeats)


if __name__ == "__main__":
    suite.main()
