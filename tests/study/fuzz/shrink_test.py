"""`orrery shrink`: runs that fail under a nemesis, a repeating fault or an expectation."""
import shutil

import suite
from search_harness import DUAL_WRITE, QUEUE, SearchTest

NEMESIS = "nemesis: { profile: hostile, during: 1s..8s, of: orders, down: 1, rate: 300/min, lasts: 20ms..200ms, " \
          "kinds: [crash, pause, slow] }\n"


class Shrink(SearchTest):
    def shrink(self, text, *arguments, name="s.yaml"):
        self.write(name, text)
        finding, = self.json("shrink", name, "--jobs", 1, *arguments, codes=(1,))["findings"]
        self.reproduce(finding)
        return finding["example"]

    @suite.long
    def test_the_faults_of_a_nemesis_shrink_to_one(self):
        example = self.shrink(DUAL_WRITE.replace("rate=5/s", "rate=20/s") + NEMESIS, "--seed", 2)
        self.assertGreater(example["before"]["faults"], 10)
        self.assertEqual((example["seed"], example["after"]["faults"], example["after"]["nodes"]), (2, 1, 3))
        self.assertLess(example["after"]["run_for_ns"], example["before"]["run_for_ns"])
        self.assertNotIn("nemesis:", example["scenario_text"])

    def test_the_file_has_its_seed_unless_an_option_names_another(self):
        self.write("seeded.yaml", QUEUE + "seed: 7\n")
        self.assertEqual(self.json("run", "seeded.yaml")["runs"][0]["fingerprint"],
                         self.json("run", "queue.yaml", "--seed", 7)["runs"][0]["fingerprint"])
        self.assertEqual(self.json("run", "seeded.yaml", "--seed", 1)["runs"][0]["seed"], 1)
        self.assertIn("no failure at seed 7", self.orrery("shrink", "seeded.yaml").stdout)
        self.write("seeded.yaml", QUEUE + "seed: -1\n")
        self.assertIn("seeded.yaml:7:7", self.orrery("run", "seeded.yaml", codes=(2,)).stderr)

    @suite.slow
    def test_without_a_budget_the_file_is_the_same_run(self):
        text = QUEUE + "nemesis: { during: 1s..8s, of: [user, server], rate: 200/min, kinds: [loss, delay] }\n" \
                       "expect: [{ metric: latency, stat: max, of: user, at_most: 2ms }]\n"
        example = self.shrink(text, "--shrink-runs", 0)
        self.assertEqual(example["after"], example["before"])
        self.assertEqual(self.json("run", example["file"])["runs"][0]["expectations"][0]["figure"],
                         self.json("run", "s.yaml")["runs"][0]["expectations"][0]["figure"])

    @suite.slow
    def test_a_repeating_fault_shrinks_to_one_occurrence(self):
        example = self.shrink(DUAL_WRITE + "faults: [{ every: 700ms, crash: orders-1, for: 100ms }]\n")
        self.assertEqual((example["before"]["faults"], example["after"]["faults"]), (14, 1))

    def test_an_expectation_keeps_the_fault_and_the_load_that_it_depends_on(self):
        example = self.shrink(QUEUE + """faults:
  - { id: harmless, at: 1s, slow: server, factor: 2, for: 1s }
  - { id: dies, at: harmless.end + 1s, crash: server, for: 1s }
expect: [{ metric: goodput, of: user, during: harmless..dies.end, at_least: 9/s }]
""")
        self.assertEqual(example["after"], {"faults": 1, "nodes": 3, "run_for_ns": 4_000_000_000})
        self.assertIn("crash: server", example["scenario_text"])

    def test_an_expectation_that_fails_without_faults_keeps_its_script(self):
        example = self.shrink(QUEUE + "faults: [{ at: 1s, outage: server, for: 2s }]\n"
                                      "expect: [{ metric: operations, of: user, during: 1s..3s, at_most: 5 }]\n")
        self.assertEqual(example["after"], {"faults": 1, "nodes": 3, "run_for_ns": 3_000_000_000})

    @suite.slow
    def test_the_example_brings_its_data_files(self):
        self.write("in put/delays.csv", "1ms\n2ms\n")
        text = DUAL_WRITE.replace("time: 1ms", "time: empirical file=delays.csv")
        example = self.shrink(text + "faults: [{ every: 700ms, crash: orders-1, for: 100ms }]\n", "--out", "a b/c",
                              "--shrink-runs", 5, name="in put/s.yaml")
        shutil.rmtree(self.folder / "in put")
        self.orrery("run", example["file"], codes=(1,))

    def test_a_run_that_holds_has_nothing_to_shrink(self):
        self.assertIn("no failure at seed 4", self.orrery("shrink", "dual.yaml", "--seed", 4).stdout)
        self.assertIn("did you mean 'view-matches-source'",
                      self.orrery("shrink", "dual.yaml", "--invariant", "view-matches-sorce", codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
