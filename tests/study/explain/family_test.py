"""The remedies of `orrery explain` meet the relatives of the fault, and say how far they hold."""
import shlex
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path

import suite
from harness import ProgramTest
from random_relatives import verdicts

CASES = Path(__file__).with_name("cases")
STORM = "ambassador/retry-storm", "--variant", "no-budget"
SHOP = """orrery: 1
title: A shop waits for its reviews
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, workers: 4, calls: { reviews: { timeout: 1s } } }
  reviews: { kind: service, count: 2 }
faults: [{ during: 2s..6s, pause: reviews }]
"""


def options(remedy):
    return shlex.split(remedy["option"])


class Judged(ProgramTest):
    def run_of(self, *arguments):
        return self.json("run", *arguments)["runs"][0]

    def unserved(self, *arguments):
        return self.run_of(*arguments)["outcome"]["failed"]

    def longest_wait(self, *arguments):
        run = self.run_of(*arguments, "--set", "run_for=600s", "--measure", "max lag_time of worker")
        return run["measures"][0]["value"] / 1e9


class Family(Judged):
    @suite.slow
    def test_the_retry_storm(self):
        report = self.json("explain", *STORM)
        self.assertEqual([(one["name"], one["holding"]) for one in report["remedies"]],
                         [("Load shedding", "reduces"), ("Queue limit", "reduces"), ("Retry budget of 20%", "reduces")])
        self.assertRegex(report["runners_up"][0], "^Longer timeout: It only outlasts this fault: with a pause of 8 s")
        for pause, share in ("10s..14s", 4), ("10s..18s", 2):
            longer = *STORM, "--set", f"faults.hiccup.during={pause}"
            self.assertLess(self.unserved(*longer, *options(report["remedies"][0])), self.unserved(*longer) / share)

    @suite.slow
    def test_retries_that_start_a_storm_in_a_longer_crash_do_not_come_first(self):
        file = CASES / "short-crash.yaml"
        first = self.json("explain", file)["remedies"][0]
        longer = file, "--set", "faults.dies.for=4s"
        self.assertFalse(first["fragile"])
        self.assertLess(self.unserved(*longer, *options(first)), self.unserved(*longer))

    @suite.slow
    def test_a_remedy_that_makes_a_longer_fault_worse_says_so_and_comes_last(self):
        remedies = self.json("explain", self.write("shop.yaml", SHOP))["remedies"]
        self.assertEqual([one["holding"] for one in remedies], ["cures", "cures", "worsens"])
        self.assertEqual(remedies[2]["moves"], ["retry"])
        self.assertRegex(remedies[2]["holds"], "^It makes a longer fault worse: with a pause of 16 s")
        for one in remedies[2]["relatives"]:
            for side in "before", "after":
                repeated = self.unserved("shop.yaml", f"--seed={one['seed']}", *shlex.split(one[f"option_{side}"]))
                self.assertEqual(repeated, one[side]["failed"], one["text"])

    @suite.slow
    def test_no_remedy_moves_a_wait_beyond_the_end(self):
        for case in "crashed-worker", "dead-worker":
            file = CASES / f"{case}.yaml"
            remedies = self.json("explain", file)["remedies"]
            self.assertTrue(remedies)
            for remedy in remedies:
                self.assertLess(self.longest_wait(file, *options(remedy)), 0.8 * self.longest_wait(file))

    @suite.slow
    def test_a_gain_that_comes_only_after_the_end_is_found(self):
        # The jobs wait for 60 s, or for 15 s with the remedy. The user's run shows only 10 s of either.
        file = CASES / "dead-worker.yaml"
        report = self.json("explain", file, "--set", "run_for=20s")
        self.assertIn("61 s → 16 s", str([one["figures"] for one in report["remedies"]]))
        note = next(line for line in report["findings"][0]["lines"] if "clients stop" in line["text"])
        run = self.run_of(file, "--set", "run_for=20s", *options(note), "--measure", "max lag_time of worker")
        self.assertAlmostEqual(run["measures"][0]["value"], note["amount"], delta=0.02 * note["amount"])

    @suite.slow
    def test_requests_that_only_queue_until_the_end_are_not_served(self):
        # With retries and a longer timeout, no request of this overload has failed yet when the run ends.
        remedies = self.json("explain", self.write("load.yaml", """orrery: 1
title: An overload
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=40/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, count: 2, service_time: 70ms }
"""))["remedies"]
        self.assertEqual(remedies[0]["option"], "--set system.api.count=4")
        for remedy in remedies[1:]:
            # The servers manage only 71% of the load, however long the requests wait.
            scripted = remedy["relatives"][0]["after"]
            many_fail = scripted["failed"] > 0.2 * scripted["requests"]
            self.assertTrue("more-workers" in remedy["moves"] or many_fail, remedy["name"])

    @suite.slow
    def test_a_shorter_flush_only_narrows_the_window(self):
        report = self.json("explain", self.write("flush.yaml", """orrery: 1
title: A single replica loses unflushed messages
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=2/s, request_timeout: 500ms }
  bus: { kind: broker, initial_delay: 100ms, flush: 1h }
  sink: { kind: consumer, subscribes_to: bus, start_from: earliest, request_timeout: 500ms }
faults: [{ at: 1s, pause: sink, for: 7s }, { at: 6400ms, crash: bus, for: 1s }]
variants: [{ id: rare }, { id: often, title: Frequent flushes, set: { system.bus.flush: 100ms } }]
"""), "--variant", "rare", "--runs", 300)
        told = [f"{one['name']}: {one['holds']}" for one in report["remedies"]] + report["runners_up"]
        self.assertRegex(str(told), "Frequent flushes: It only narrows the window: with the fault just after bus-1")
        # A single broker acknowledges before it flushes, whatever its settings.
        self.assertNotIn("cures", [remedy["holding"] for remedy in report["remedies"]])

    @suite.slow
    def test_the_price_of_a_short_timeout_shows_in_a_slowdown(self):
        for remedy in self.json("explain", CASES / "orders.yaml")["remedies"]:
            if "timeout=20ms" in remedy["option"]:
                self.assertRegex(remedy["price"], r"only 5 times slower, worker fell up to 8\.\d+ s behind")
                return
        self.fail("no remedy has the short timeout")

    @suite.slow
    def test_the_price_names_a_guarantee_and_the_length_of_the_waits(self):
        prices = [one["price"] for one in self.json("explain", CASES / "quorum.yaml")["remedies"]]
        self.assertRegex(prices[0], r"late, and took up to [\d.]+ s")
        variants = "variants: [{ id: two }, { id: one, set: { system.store.reads: 1, system.store.writes: 1 } }]\n"
        file = self.write("one.yaml", (CASES / "quorum.yaml").read_text() + variants)
        one = next(one for one in self.json("explain", file)["remedies"] if "writes=1" in one["option"])
        self.assertIn("gives up the guarantee quorum-reads", one["price"])
        self.assertIn("an acknowledged write can rest on one replica", one["price"])

    @suite.slow
    def test_a_remedy_that_can_lose_data_says_so(self):
        remedies = self.json("explain", self.write("standbys.yaml", """orrery: 1
title: Every commit waits for both standbys
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=30/s, mix: { put: 100% },
          calls: { db: { timeout: 2s, balance: leader } } }
  db: { kind: database, count: 3, commit: synchronous, synchronous_standbys: 2 }
faults: [{ at: 2s, crash: db-3, for: 5s }]
"""))["remedies"]
        prices = {one["overrides"][0]["path"]: one["price"] for one in remedies}
        self.assertIn("on only one standby", prices["system.db.synchronous_standbys"])
        self.assertIn("falls back to asynchronous commit, which can lose data", prices["system.db.synchronous_timeout"])

    @suite.slow
    def test_replicas_of_shards_bring_their_nodes(self):
        first = self.json("explain", self.write("shards.yaml", """orrery: 1
title: Shards without replicas
run_for: 15s
system:
  user: { kind: client, arrivals: constant rate=40/s, mix: { get: 100% }, calls: { router: { timeout: 1s } } }
  router: { kind: shard-router, calls: { db: { timeout: 300ms } } }
  directory: { kind: shard-directory, shards: db }
  db: { kind: shard, count: 3, hand_over: redis, node_timeout: 1s }
faults: [{ at: 2s, crash: db-1, for: 10s }]
"""))["remedies"][0]
        self.assertIn("--set system.db.replication_factor=2 --set system.db.count=6", first["option"])

    @suite.slow
    def test_the_price_counts_what_is_set_aside(self):
        first = self.json("explain", "event-sourcing/poison-event")["remedies"][0]
        self.assertRegex(first["price"], r"printer set \d+ events aside")

    @suite.slow
    def test_the_figures_give_every_cost_that_remains(self):
        report = self.json("explain", CASES / "monitor.yaml")
        for remedy in report["remedies"]:
            if 0 < remedy["after"]["late"] <= remedy["before"]["late"]:
                self.assertRegex(remedy["figures"], rf"→ {remedy['after']['late']:,.0f} late")
        self.assertIn("late", str([one["figures"] for one in report["remedies"]]))

    @suite.slow
    def test_a_cure_holds_in_random_relatives(self):
        found = [verdict for verdict, _ in verdicts(self.program, self.folder / self.write("shop.yaml", SHOP), 1)]
        self.assertEqual(found, ["cures"] + ["as said"] * 10)


class Limits(Judged):
    @suite.slow
    def test_the_cliff_of_the_retry_storm(self):
        limits = self.json("explain", *STORM, "--limits", "--causes-only")["limits"]
        self.assertEqual(limits["headline"], "A pause of 1 s already starts an overload that never ends.")
        self.assertEqual([one["label"] for one in limits["loads"]], ["200/s", "150/s", "100/s"])
        self.assertEqual([cell["state"] for cell in limits["maps"][0]["cells"][1]],
                         ["no_harm", "recovers"] + ["never_recovers"] * 4)

    @suite.slow
    def test_each_cell_gives_the_options_that_repeat_it(self):
        file = self.write("shop.yaml", SHOP)
        report = self.json("explain", file, "--limits", "--svg", "map.svg", "--jobs=3")
        maps = report["limits"]["maps"]
        self.assertEqual([one["title"] for one in maps], ["As it is"] + [one["name"] for one in report["remedies"]])
        cells = maps[0]["cells"][0] + maps[-1]["cells"][-1]
        for cell in [one for one in cells if not one["inferred"]]:
            outcome = self.run_of(file, *options(cell))["outcome"]
            self.assertEqual({key: outcome[key] for key in cell["outcome"]}, cell["outcome"])
        tips = [one.text for one in ElementTree.parse(self.folder / "map.svg").iter() if one.tag.endswith("title")]
        self.assertEqual(len(tips), 1 + 18 * len(maps))
        self.assertIn(maps[0]["cells"][0][1]["option"], tips[2])
        self.assertEqual(report, self.json("explain", file, "--limits", "--jobs=1"))

    def test_a_cell_is_inferred_only_from_two_neighbours(self):
        file = self.write("slow.yaml", SHOP.replace("count: 2", "service_time: 17ms"))
        high, usual, low = self.json("explain", file, "--limits", "--causes-only")["limits"]["maps"][0]["cells"]
        self.assertEqual([cell["inferred"] for cell in high[1:]],
                         [left["state"] == below["state"] == "never_recovers" for left, below in zip(high, usual[1:])])
        self.assertFalse(any(cell["inferred"] for cell in [high[0], *usual, low[-1]]))

    def test_an_inferred_cell_has_the_options_that_test_it(self):
        cell = self.json("explain", *STORM, "--limits", "--causes-only")["limits"]["maps"][0]["cells"][0][3]
        self.assertEqual((cell["inferred"], cell["state"], cell["outcome"]), (True, "never_recovers", None))
        self.assertTrue(any(one["ongoing"] for one in self.run_of(*STORM, *options(cell))["findings"]))

    def test_a_design_without_harm_or_fault_has_a_map_of_its_load(self):
        file = self.write("calm.yaml", SHOP.partition("faults")[0].replace("count: 2", "service_time: 17ms"))
        text = self.orrery("explain", file, "--limits").stdout
        self.assertRegex(" ".join(text.split()), "^A load of 66.7/s .* never ends, even without a fault")

    def test_a_fault_without_an_end_has_one_column(self):
        file = self.write("dead.yaml", SHOP.replace("during: 2s..6s, pause: reviews", "at: 2s, crash: reviews-1"))
        limits = self.json("explain", file, "--limits", "--causes-only")["limits"]
        self.assertEqual([one["label"] for one in limits["lengths"]], ["no fault", "as scripted"])
        self.assertRegex(limits["headline"], "^The crash .* never ends")

    def test_a_group_that_stays_down_has_not_recovered(self):
        file = self.write("down.yaml", """{ orrery: 1, title: Down, run_for: 5s,
            system: { db: { kind: raft, count: 3 } },
            faults: [{ at: 1s, pause: db-1, for: 1s }, { at: 3s, crash: db }] }""")
        limits = self.json("explain", file, "--limits", "--causes-only")["limits"]
        self.assertEqual(limits["headline"], "A script with a pause of 250 ms already does harm that never ends.")

    def test_options_that_do_not_fit(self):
        file = self.write("shop.yaml", SHOP)
        for wrong in (["--svg", "a.svg"], ["--limits", "--quiet"], ["--limits", "--svg", file]):
            self.assertEqual(self.orrery("explain", file, *wrong, codes=(2,)).stdout, "")
        self.assertEqual((self.folder / "shop.yaml").read_text(), SHOP)


if __name__ == "__main__":
    unittest.main()
