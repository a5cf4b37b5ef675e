"""Handwritten designs for the shipped challenges: their points, their feedback, and the hand-out."""
import re

import suite
import yaml
from harness import ROOT, ProgramTest

HERE = ROOT / "tests/teaching/challenge"
FOLDER = ROOT / "scenarios/challenges"


class Cases(ProgramTest):
    def grade(self, name, text):
        out = f"grades-{len(list(self.folder.iterdir()))}"
        return self.json("grade", FOLDER / f"{name}.yaml", self.write("design.yaml", text), "--jobs", "1", "--out", out,
                         codes=(0, 1))["submissions"][0]

    def failed_stage(self, name, text, stage):
        found = next(one for one in self.grade(name, text)["stages"] if one["id"] == stage)
        self.assertEqual(found["status"], "failed")
        self.assertIn(f"\n{found['why']}", found["reason"])
        self.assertNotRegex(found["cause"], r"\d|\?")
        return found

    def sections(self, name):
        self.orrery("exercise", FOLDER / f"{name}.yaml", name)
        task = (self.folder / name / "task.md").read_text()
        return {re.match(r"[^:\n]*", one)[0]: one for one in task.split("\n### ")}

    @suite.sampled
    @suite.slow
    def test_other_numbers_names_and_orders_earn_full_points(self):
        for design in suite.sample(sorted(HERE.glob("working/*.yaml")), 8):
            with self.subTest(design.stem):
                result = self.grade(design.name.split(".")[0], design.read_text())
                self.assertEqual((result["problems"], result["points"]), ([], 100))

    def test_a_failed_stage_says_when_and_why_but_not_the_cure(self):
        text = (HERE / "failing/election-night.no-delayed-shutdown.yaml").read_text()
        stage = self.failed_stage("election-night", text, "waves")
        self.assertRegex(stage["why"], r"from 95 s to 96\.5 s\. .* were being removed\.$")
        self.assertNotRegex(stage["reason"], r"(?i)pre.?stop|delayed shutdown")

    @suite.slow
    def test_equal_mistakes_have_one_cause_and_others_have_another(self):
        solution = (HERE / "working/old-checkout.name-sidecar.yaml").read_text()
        impatient = solution.replace("timeout: 400ms", "timeout: 150ms")
        named = self.failed_stage("old-checkout", impatient, "saturday")
        similar = impatient.replace("sidecar", "queue").replace("150", "120")
        other = self.failed_stage("old-checkout", similar, "saturday")
        self.assertIn("sidecar waited", named["why"])
        self.assertEqual(named["cause"], other["cause"])
        start = yaml.safe_load((FOLDER / "old-checkout.yaml").read_text())["start"]
        without = self.failed_stage("old-checkout", yaml.dump({"orrery": 1, **start}, sort_keys=False), "saturday")
        self.assertNotEqual(without["cause"], named["cause"])

    def test_the_hand_out_says_that_workers_are_paid_at_each_instance(self):
        sections = self.sections("old-checkout")
        self.assertIn("Price 2 for each further instance", sections["More instances"])
        self.assertIn("Price 1 at each instance", sections["More workers"])
        design = (HERE / "failing/old-checkout.instances-and-workers.yaml").read_text()
        self.assertEqual(self.grade("old-checkout", design)["price"], 2 + 3 * 1)

    @suite.slow
    def test_the_hand_out_shows_the_timeout_that_a_part_brings_after_two_other_parts(self):
        section = self.sections("window-shoppers")["Retry elsewhere"]
        timeout = re.search(r"system\.router\.calls\.pages\.(timeout: \w+)", section)[1]
        design = (HERE / "failing/window-shoppers.retry-without-timeout.yaml").read_text()
        solved = design.replace("pages: { timeout: 800ms, retry", f"pages: {{ {timeout}, retry")
        self.assertEqual(self.grade("window-shoppers", solved)["points"], 100)

    @suite.swept
    @suite.slow
    def test_the_hand_out_has_each_key_that_a_solution_writes(self):
        for path in suite.sample(sorted(FOLDER.glob("*.solutions.yaml")), 7, turn=2):
            name = path.name.split(".")[0]
            task = "".join(self.sections(name).values())
            start = yaml.safe_load((FOLDER / f"{name}.yaml").read_text())["start"]["system"]
            for steps in yaml.safe_load(path.read_text()).values():
                design = yaml.safe_load(self.orrery(FOLDER / f"{name}.yaml", "design", *steps,
                                                    program=self.environment["ORRERY_PROBE"]).stdout)["system"]
                with self.subTest(name):
                    self.assertEqual(list(missing_keys(design, start, task)), [])


def missing_keys(design, start, task):
    """The keys at any depth that the task does not show, although the start does not have their values."""
    for key, value in design.items():
        before = start.get(key) if isinstance(start, dict) else None
        if value == before:
            continue
        if not re.search(rf"\b{key}[:.`]", task):
            yield key
        elif isinstance(value, dict) and not re.search(rf"Your choice: {key}(,|$)", task, re.M):
            yield from missing_keys(value, before, task)


if __name__ == "__main__":
    suite.main()
