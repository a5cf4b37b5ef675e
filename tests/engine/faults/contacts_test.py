"""Each fault counts what it met, and a fault that met nothing says so."""
import json
import random
import xml.etree.ElementTree as ElementTree

import suite
from harness import ProgramTest

SHOP = """orrery: 1
title: Does the shop survive a partition from its database?
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, workers: 8, calls: { proxy: { timeout: 500ms } } }
  proxy: { kind: ambassador, calls: { db: { timeout: 200ms } } }
  db: { kind: service, workers: 8 }
faults:
  - { id: cut, at: 3s, partition: shop <-> db, for: 4s }
expect:
  - { metric: success_rate, of: user, at_least: 99% }
"""
IDLE = "it met nothing, because it blocked no message"
MIXED = """orrery: 1
title: Busy and idle nodes
run_for: 3s
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api: { kind: service, service_time: 5ms, calls: { db: { timeout: 500ms } } }
  db: { kind: service, data: key-value, service_time: 1ms }
  idle: { kind: service, count: 3, data: key-value }
  writer: { kind: kv-client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { ring: { timeout: 500ms } } }
  ring: { kind: quorum-store, count: 3 }
  raft: { kind: raft, count: 3, transport: datagram }
"""
WEB = "  web: { kind: service, count: 2, deployment: { start_time: 50ms, resources: { cores: 1 } } }\n"
LINK_FAULTS = ["partition: {}", "loss: {}, probability: 50%", "delay: {}, by: 20ms", "bandwidth: {}, limit: 10kB/s"]
DOWN = "{ at: 500ms, crash: api }"
# The fault, an earlier one, and whether the fault meets anything.
CASES = [
    *((fault.format(link), "", link == "api <-> db")
      for fault in LINK_FAULTS for link in ("api <-> db", "user <-> db")),
    *((f"{verb}: {link}, probability: 100%", "", link == "raft <-> raft")
      for verb in ("duplicate", "reorder") for link in ("raft <-> raft", "api <-> db")),
    ("loss: api <-> db, probability: 0.0001%", "", False),
    *((fault.format(node), "", node == "db") for node in ("db", "idle")
      for fault in ("isolate: {}", "stall: {}", "outage: {}", "slow: {}, factor: 3", "slow: {}, factor: 3, what: disk",
                    "slow: {}, factor: 3, what: network")),
    ("slow: idle, factor: 3, what: cpu", "", False),
    ("bridge: any follower of raft", "", True), ("bridge: idle-1", "", False),
    ("skew: ring, by: 1s", "", True), ("skew: api, by: 1s", "", False),
    ("drift: raft, ppm: 100000", "", True), ("drift: api, ppm: 100000", DOWN, False),
    ("overload: user", "", True), ("overload: user", "{ at: 500ms, crash: user }", False),
    *((f"{verb}: api", earlier, not earlier) for verb in ("crash", "kill", "stop", "pause") for earlier in ("", DOWN)),
    ("crash: api", "{ at: 500ms, kill: api }", True),  # its machine stops refusing connections
    *((f"{verb}: api", f"{{ at: 500ms, {verb}: api, for: 1s }}", True) for verb in ("crash", "pause")),  # for longer
    ("stall: db", "{ at: 500ms, stall: db, for: 1s }", True),
]
INSTANT_CASES = [
    ("restart: api", DOWN, True), ("restart: api", "", False),
    ("rolling-restart: api", "", True), ("rolling-restart: api", DOWN, False),
    ("heal: api", DOWN, True), ("heal: api, optional: true", "", False),
    ("start: api", "", True),
    ("transfer: leader of raft", "", True), ("transfer: any follower of raft", "", False),
]
TOLERANT = "x-generated: true\n"  # a fault without an effect runs too


class Contacts(ProgramTest):
    def run_with(self, *faults, system=MIXED):
        listed = ", ".join(fault for fault in faults if fault)
        return self.json("run", self.write("scenario.yaml", f"{system}faults: [{listed}]\n{TOLERANT}"))["runs"][0]

    def met(self, fault, earlier="", system=MIXED):
        run = self.run_with(earlier, f"{{ id: it, at: 1s, {fault} }}", system=system)
        [count] = [one["met"] for one in run["faults"] if one["id"] == "it"]
        survived = [one for one in run["findings"] if "it" in one["faults"] and one["evidence"] != "met_nothing"]
        self.assertFalse(count == 0 and survived, survived)
        return count

    def test_an_idle_partition_is_not_survived(self):
        file = self.write("shop.yaml", SHOP)
        report = " ".join(self.orrery("run", file, codes=(4,)).stdout.split())
        self.assertIn("The partition met nothing, so the run did not test it.", report)
        self.assertIn("The fault 'cut' blocked no message.", report)
        self.assertIn(f"undecided the fault 'cut': {IDLE}", report)
        self.assertNotIn("no request failed", report)
        delay = "faults.cut={ at: 3s, delay: proxy <-> db, by: 1ms, for: 4s }"
        absorbed = self.orrery("run", file, "--set", delay).stdout
        self.assertIn("no request failed", absorbed)
        self.assertNotIn("met nothing", absorbed)

    def test_summaries_say_it(self):
        file = self.write("shop.yaml", SHOP)
        seeds = " ".join(self.orrery("run", file, "--seeds", "1..2", codes=(4,)).stdout.split())
        self.assertIn(f"the fault 'cut' undecided: seeds 1, 2 at seed 1: {IDLE}", seeds)
        self.assertIn("held at 0 of 2 seeds", seeds)

    def test_junit_says_it(self):
        file = self.write("shop.yaml", SHOP)
        junit = self.folder / "report.xml"
        done = self.orrery("run", file, self.write("other.yaml", SHOP), "--junit", junit, codes=(4,))
        self.assertIn(IDLE, done.stdout)
        errors = [(one.get("type"), one.get("message")) for one in ElementTree.parse(junit).iter("error")]
        self.assertEqual(errors, [("undecided", IDLE)] * 2)

    def test_counts_are_exact(self):
        # Twenty requests begin in the second, and each is one call with one response.
        for fault, count in (("delay: api -> db, by: 1ms", 20), ("delay: api <-> db, by: 1ms", 40), ("outage: db", 20),
                             ("slow: api, factor: 2", 20), ("crash: idle", 3)):
            with self.subTest(fault):
                self.assertEqual(self.met(fault + ", for: 1s"), count)

    @suite.slow
    def test_each_verb_both_ways(self):
        for fault, earlier, meets in [(f"{fault}, for: 1s", *rest) for fault, *rest in CASES] + INSTANT_CASES:
            with self.subTest(fault, earlier=earlier):
                self.assertEqual(self.met(fault, earlier) > 0, meets)

    def test_rollouts_and_the_cpu(self):
        system = MIXED.replace("calls: { api:", "calls: { web:") + WEB
        self.assertEqual(self.met("rolling-update: web", system=system), 2)
        self.assertEqual(self.met("rollout-undo: web", "{ at: 500ms, rolling-update: web }", system) > 0, True)
        self.assertGreater(self.met("slow: web, what: cpu, factor: 2, for: 1s", system=system), 0)

    def activity(self, faults, seed):
        file = self.write("random.yaml", f"{MIXED}faults: [{', '.join(faults)}]\n{TOLERANT}")
        trace = self.folder / "random.orrery"
        trace.unlink(missing_ok=True)
        run = self.json("run", file, "--seed", str(seed), "--trace", trace)["runs"][0]
        rows = self.sql(trace, "SELECT seconds, kind, node, name, peer, details FROM log WHERE kind NOT LIKE 'fault%'")
        return run, rows

    @suite.sampled
    def test_a_fault_changes_the_other_records_only_if_it_met_something(self):
        nodes = ["user", "api", "db", "idle-1", "writer", "ring-1", "ring-2", "raft-1", "raft-2"]

        def draw_fault(draw, name):
            one, other = draw.sample(nodes, 2)
            link = f"{one} {draw.choice(['->', '<->'])} {other}"
            what = draw.choice([
                *(fault.format(link) for fault in LINK_FAULTS), f"duplicate: {link}, probability: 30%",
                f"reorder: {link}, probability: 30%", f"isolate: {one}", f"stall: {one}", f"crash: {one}",
                f"kill: {one}",
                f"pause: {one}", f"slow: {one}, factor: 3, what: {draw.choice(['service', 'cpu', 'disk', 'network'])}",
                f"outage: {draw.choice(['api', 'db', 'idle-1'])}", f"overload: {draw.choice(['user', 'writer'])}"])
            return f"{{ id: {name}, at: {draw.randrange(100, 2000)}ms, {what}, for: {draw.choice([3, 30, 900])}ms }}"

        for seed in suite.sample(range(1, 61), 30):
            draw = random.Random(seed)
            other, fault = draw_fault(draw, "other"), draw_fault(draw, "it")
            (run, rows), (_, without) = self.activity([other, fault], seed), self.activity([other], seed)
            [count] = [one["met"] for one in run["faults"] if one["id"] == "it"]
            with self.subTest(fault, other=other, seed=seed):
                self.assertEqual(count > 0, rows != without, json.dumps(run["faults"]))


if __name__ == "__main__":
    suite.main()
