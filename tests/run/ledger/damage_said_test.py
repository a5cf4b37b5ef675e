"""Every summary names accepted damage, `no damage` forbids it, and durable keys prevent repeated charges."""
import unittest
from pathlib import Path
from xml.etree import ElementTree

import suite
from harness import ProgramTest

DESIGNS = Path(__file__).resolve().parent / "designs"
CHARGE = DESIGNS / "retried-charge.yaml"
REPEATED = "with accepted repeated effects at cards"
DURABLE = ("--set", "system.cards.durable_idempotency=true")
FUZZ = ("--drop-faults", "--runs", "30", "--jobs", "1")


class DamageSaidTest(ProgramTest):
    def accepting(self):
        return self.write("accepting.yaml", CHARGE.read_text() + "accept: [repeated effects at cards]\n")

    def text(self, *arguments, codes=(0,)):
        return " ".join(self.orrery(*arguments, codes=codes).stdout.split())

    def forbidding(self, design, form="no damage", rest=""):
        return self.write("forbidding.yaml", f"{design.read_text().split('expect:')[0]}expect: [{form}]\n{rest}")

    def skipped_damage(self):
        cases = ElementTree.parse(self.folder / "junit.xml").findall("*/testcase[@name='no repeated effects at cards']")
        return [case.find("skipped").get("message") for case in cases]

    def repeated(self, *options):
        result = self.json("run", CHARGE, "--measure", "double_effects of cards", *options)["runs"][0]
        return result["measures"][0]["value"]

    def test_one_run_and_its_junit_report(self):
        self.assertIn(f"all held, {REPEATED}", self.text("run", self.accepting(), "--junit", "junit.xml"))
        self.assertEqual(self.skipped_damage(), ["accepted: cards repeated 35 side effects"])
        self.assertIn("Verdict all held Fingerprint", self.text("run", CHARGE, "--junit", "junit.xml", *DURABLE))
        self.assertEqual(self.skipped_damage(), [])

    def test_several_seeds_and_scenarios(self):
        file = self.accepting()
        self.assertIn(f"Verdict held at 3 of 3 seeds, {REPEATED}", self.text("run", file, "--seeds", "1..3"))
        files = (file, DESIGNS / "background-killed.yaml", DESIGNS / "background-publish.yaml")
        text = self.text("run", *files, codes=(1,))
        for words in (f"(1 run, {REPEATED})", "finding: db lost 40 writes", "1 failed; 2 with damaged data"):
            self.assertIn(words, text)
        summary = self.json_lines("run", *files)[-1]
        self.assertEqual([one.get("damaged") for one in summary["files"]], [True, True, None])

    @suite.slow
    def test_a_batch(self):
        batch = ("batch", self.accepting(), "--seeds", "1..2", "--jobs", "1")
        self.assertRegex(self.text(*batch, "--junit", "junit.xml"), r"cards processed (up to )?\d+ writes again")
        self.assertIn(REPEATED, (self.folder / "junit.xml").read_text())
        self.orrery(*batch, "--target", "no damage", "--require-target", "--out", "forbidden", codes=(1,))

    @suite.slow
    def test_a_search_names_accepted_damage_without_failing(self):
        file = self.accepting()
        self.assertIn(f"no failure in 30 runs, {REPEATED}", self.text("fuzz", file, *FUZZ, "--junit", "junit.xml"))
        self.assertIn("accepts repeated effects at cards", self.skipped_damage()[0])
        damage = self.json("fuzz", file, *FUZZ)["variants"][0]["damage"]
        self.assertEqual([(one["metric"], one["of"]) for one in damage], [("data_duplicated", "cards")])

    @suite.slow
    def test_a_search_finds_and_shrinks_damage(self):
        search = ("fuzz", CHARGE, *FUZZ)
        finding, = self.json(*search, "--first", codes=(1,))["findings"]
        self.assertEqual((finding["name"], finding["example"]["after"]["faults"]), ("no-duplicate-writes", 1))
        self.assertIn(finding["name"], self.text("run", finding["example"]["file"], "--quiet", codes=(1,)))
        self.assertEqual(self.json(*search, *DURABLE, codes=(0,))["variants"][0]["damage"], [])

    def test_both_forms_of_the_expectation(self):
        for form in ("no damage", "{ invariants: no-damage }"):
            file = self.forbidding(CHARGE, form, "accept: [repeated effects at cards]\n")
            self.assertIn("cards repeated 35 side effects", self.text("run", file, "--quiet", codes=(1,)))
            self.orrery("run", file, *DURABLE)

    @suite.slow
    def test_the_expectation_fails_exactly_if_a_finding_reports_damage(self):
        seen = set()
        for design in sorted(DESIGNS.glob("*.yaml")):
            for result in self.json("run", self.forbidding(design))["runs"]:
                damage = {one["evidence"] for one in result["findings"]
                          if one["kind"].endswith("_data") and not one["minor"]}
                seen |= damage
                with self.subTest(design.name):
                    self.assertEqual(result["expectations"][0]["verdict"], "failed" if damage else "held")
        self.assertLessEqual({"data_lost", "data_duplicated", "data_half_done", "data_multiplied"}, seen)

    def test_durable_keys_survive_a_restart_and_are_shared_until_they_expire(self):
        for options in ((), ("--set", "system.cards.count=3")):
            self.assertGreater(self.repeated(*options, "--set", "system.cards.idempotent=true"), 0)
            self.assertEqual(self.repeated(*options, *DURABLE), 0)
        self.assertGreater(self.repeated(*DURABLE, "--set", "system.cards.idempotency_ttl=100ms"), 0)

    @suite.slow
    def test_explain_offers_durable_keys(self):
        self.assertIn("system.cards.durable_idempotency=true", self.text("explain", CHARGE, "--jobs", "1"))


if __name__ == "__main__":
    unittest.main()
