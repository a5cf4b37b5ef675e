"""Copies that differ, repeated effects and dropped writes, through the whole command."""
import json
from pathlib import Path

import suite
from harness import ProgramTest

DESIGNS = Path(__file__).resolve().parent / "designs"
FLAWED = ("--variant", "flawed")
EVERY = "{ invariants: all }"


class FinalDataTest(ProgramTest):
    def design(self, name, *expect):
        text = (DESIGNS / f"{name}.yaml").read_text().split("expect:")[0]
        return self.write("test.yaml", f"{text}expect: [{', '.join(expect or [EVERY])}]\n")

    def accounts(self, file, code, *options):
        self.result = self.json("run", file, *options, codes=(code,))["runs"][0]
        self.states = {one["name"]: one["state"] for one in self.result["invariants"]}
        return {account["group"]: account for account in self.result["data"]["accounts"]}

    def text(self, name, *options):
        return " ".join(self.orrery("run", self.design(name), *options, codes=(0, 1)).stdout.split())

    @suite.slow
    def test_a_copy_that_differs_fails_and_its_correct_variant_holds(self):
        for name, copy, source, keys, cause in (("copy-ends-older", "copy", "source", 11, "reordered"),
                                                ("two-stores-race", "index", "db", 7, "reordered"),
                                                ("migration-ends-older", "new", "old", 6, "reordered"),
                                                ("cancellation-overtakes", "warehouse", "orders", 71, "refused")):
            with self.subTest(name):
                [first] = self.accounts(self.design(name), 1, *FLAWED)[copy]["differences"]
                self.assertEqual((first["count"], first["source"], first["cause"]), (keys, source, cause))
                self.assertEqual(self.states["copies-agree"], "violated")
                self.accounts(self.design(name), 0, "--variant", "correct")
                self.assertEqual(self.states["copies-agree"], "held")

    def test_a_difference_has_both_values_and_its_causes_in_the_run_file(self):
        [first] = self.accounts(self.design("replayed-dead-letter"), 1, "--trace", "run.orrery")["view"]["differences"]
        self.assertEqual((first["value"], first["source_value"]), (1_000_000, 4_000_000))
        self.assertIn("replay", self.orrery("why", "run.orrery", str(first["record"])).stdout)
        stored = json.loads(self.sql("run.orrery", "SELECT value FROM meta WHERE key = 'result'")[0][0])
        self.assertEqual(stored["data"], self.result["data"])

    def test_a_difference_can_be_expected(self):
        for code, expected in ((0, "{ invariants: copies-agree, is: violated }"),
                               (0, "{ metric: data_differing, of: view, is: 1 }"),
                               (1, "{ metric: data_differing, of: orders, at_most: 1 }")):
            with self.subTest(expected):
                self.accounts(self.design("replayed-dead-letter", EVERY, expected), code)
                self.assertNotEqual(self.states["copies-agree"], "held")

    def test_an_allowed_loss_elsewhere_excuses_no_difference(self):
        self.accounts(self.design("unrelated-loss", EVERY, "{ metric: data_lost, of: visits, at_least: 1 }"), 1)
        self.assertEqual(self.states["copies-agree"], "violated")

    def test_a_backlog_for_another_topic_hides_no_difference(self):
        [first] = self.accounts(self.design("unrelated-topic"), 1)["copy"]["differences"]
        self.assertEqual((first["count"], first["cause"]), (5, "lost"))

    def test_a_batch_measures_differences_and_names_the_cause(self):
        self.orrery("batch", self.design("replayed-dead-letter"), "--seeds", "1..2", "--measure",
                    "data_differing of view", "--out", "batch", codes=(0, 1))
        file = next(self.folder.glob("batch/*.sqlite"))
        self.assertEqual(self.sql(file, "SELECT figure FROM results WHERE seed = 1"), [(1,)])
        self.assertIn("another order", self.sql(file, "SELECT why FROM runs WHERE seed = 1")[0][0])

    def test_dual_writes_without_a_migration_are_refused(self):
        lines = (DESIGNS / "migration-ends-older.yaml").read_text().splitlines(keepends=True)
        file = self.write("alone.yaml", "".join(line for line in lines if "migration," not in line))
        self.assertIn("'dual_writes' has no effect", self.orrery("validate", file, codes=(2,)).stderr)
        self.assertEqual(self.orrery("validate", DESIGNS / "migration-ends-older.yaml").stderr, "")

    def test_effects_count_by_their_origin(self):
        accounts = self.accounts(self.design("saga-step-twice"), 1, *FLAWED)
        self.assertEqual((accounts["accounts"]["duplicated"], accounts["shop"]["sagas"]["broken"]), (9, 9))
        self.assertEqual(self.accounts(self.design("fresh-ids"), 1, *FLAWED)["ledger"]["duplicated"], 4)
        for name in ("saga-step-twice", "fresh-ids"):
            accounts = self.accounts(self.design(name), 0, "--variant", "correct")
            self.assertEqual(sum(one["duplicated"] for one in accounts.values()), 0)

    def test_no_invariant_holds_beside_a_count_that_contradicts_it(self):
        self.assertEqual(self.accounts(self.design("shard-retries"), 1)["shard"]["duplicated"], 18)
        self.assertEqual(self.states["no-duplicate-writes"], "violated")

    @suite.slow
    def test_damage_that_follows_from_the_design_fails_too(self):
        for name, words in (("ignored-write", "lost writes at index: 80 writes"),
                            ("ignored-publish", "lost writes at courier: 40 writes"),
                            ("undo-erases-other-saga", "wrong data at shop: shop erased 8 sagas")):
            with self.subTest(name):
                self.assertIn(f"failed {words}", self.text(name, *FLAWED))
                self.assertRegex(self.text(name, "--variant", "correct"),
                                 "Verdict all held(, with accepted failed requests at user)? Fingerprint")
        self.accounts(self.design("ignored-write", "{ invariants: copies-agree }"), 1, *FLAWED)
        self.assertEqual(self.states["copies-agree"], "violated")

    def test_an_erased_dead_letter_is_lost(self):
        for variant, code, outcome in (("kept", 0, "set_aside"), ("disk-lost", 1, "lost"), ("expired", 1, "lost")):
            sink = self.accounts(self.design("erased-dead-letters"), code, "--variant", variant)["sink"]
            self.assertEqual(sink[outcome], 40)

    def test_the_data_line_accounts_for_everything_once(self):
        self.assertIn("299 on the disk of orders, which is down", self.text("down-at-the-end"))
        self.assertIn("344 processed by page, 55 unacknowledged but processed", self.text("applied-and-processed"))
        self.assertIn("Data 99 writes acknowledged", self.text("two-hops"))
        self.assertIn("71 of them refused", self.text("cancellation-overtakes", *FLAWED))

    @suite.slow
    def test_counts_stay_exact_after_old_flows_and_sagas_are_dropped(self):
        fast = ("--set", "system.user.arrivals=constant rate=1200/s")
        accounts = self.accounts(self.design("ignored-write"), 1, *FLAWED, *fast, "--set", "system.index.workers=64")
        missing = accounts["db"]["kept"] - accounts["index"]["kept"]
        self.assertGreater(missing, 2048)
        self.assertEqual((accounts["index"]["ignored"], accounts["index"]["differing"]), (missing, missing))
        sagas = self.accounts(self.design("undo-erases-other-saga"), 0, "--variant", "correct", *fast,
                              "--set", "system.card.service_time=1ms")["shop"]["sagas"]
        self.assertEqual(sagas["done"], self.result["data"]["acknowledged"])
        self.assertAlmostEqual(sagas["done"] + sagas["undone"], 6000, delta=1)

    @suite.long
    def test_the_fuzzer_finds_a_difference_that_only_faults_cause(self):
        file = self.design("two-stores-race")
        calm = ("--variant", "correct", "--set", "system.user.arrivals=poisson rate=20/s",
                "--set", "system.user.keys=increasing")
        self.accounts(file, 0, *calm)
        found = self.json("fuzz", file, *calm, "--runs", "20", "--shrink-runs", "0", "--out", "found", codes=(1,))
        self.assertIn("copies-agree", [one["name"] for one in found["findings"]])


if __name__ == "__main__":
    suite.main()
