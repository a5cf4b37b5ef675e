"""Runs the scenarios, lessons, exercises and traces of every release. Usage: released_files_test.py FOLDER

A copy that equals the shipped file is left to the tests of that file, unless ORRERY_ALL_RELEASED is set.
Copies that are equal in several releases run once.
Of the other copies of a scenario, CI runs one and those in EXIT_CODES. scenarios_test.py validates them all.
"""
import os
import re
import sys
import unittest
from collections import defaultdict
from pathlib import Path

import suite
from harness import RELEASED, RELEASES, ROOT
from upgrade_steps import UpgradeTest, add_idempotency_keys, use_current_metrics

SOLUTIONS = {"sharded-store": "course_project/solution"}

# Each file exited with 0 in its release. These need a step of CHANGELOG.md that upgrade_steps.py cannot take for them.
EXIT_CODES = {
    ("b23dc4a", "circuit-breaker/hung-probes"): 1,
    ("f0f4e28", "circuit-breaker/hung-probes"): 1,
    ("f0f4e28", "publish-subscribe/last-will"): 1,
    ("d752f762", "deployment/rollout-drops"): 1,
}
# A corrected model has changed these runs of the latest release.
CORRECTED = {"composed/shop"}


def with_inputs(file):
    """The file, the files in or below its folder that it names, and theirs."""
    files = [file]
    for reader in files:
        if reader.suffix in (".yaml", ".xml"):
            text = reader.read_text()
            files += [other for other in reader.parent.rglob("*.*") if other.name in text and other not in files]
    return files


def released_fingerprints(release: str, name: str) -> list[str]:
    """Each line has FOLDER/SCENARIO, a variant if there is one, and the fingerprint."""
    lines = (RELEASED / f"fingerprints.{release}.txt").read_text().splitlines()
    return [words[-1] for words in map(str.split, lines) if words[0] == name]


class ReleasedFiles(UpgradeTest):
    part = ""

    def setUp(self) -> None:
        super().setUp()
        self.seen: set[frozenset[tuple[Path, bytes]]] = set()

    def is_first_copy(self, release: str, files: list[Path]) -> bool:
        """False if an earlier call had the same files from another release."""
        content = frozenset((file.relative_to(self.folder / release), file.read_bytes()) for file in files)
        is_first = content not in self.seen
        self.seen.add(content)
        return is_first

    def needs_run(self, release, files):
        shipped = {file: ROOT / file.relative_to(self.folder / release) for file in files}
        return bool(os.environ.get("ORRERY_ALL_RELEASED")) or any(
            not new.exists() or new.read_bytes() != old.read_bytes() for old, new in shipped.items())

    def changed_scenarios(self) -> dict[str, list[tuple[str, Path]]]:
        """The releases and files of each scenario, oldest first."""
        copies = defaultdict(list)
        for release in RELEASES:
            for file in sorted((self.unpack_scenarios(release) / self.part).glob("*.yaml")):
                if file.name.endswith(".experiment.yaml"):
                    continue
                files = with_inputs(file)
                if self.needs_run(release, files) and self.is_first_copy(release, files):
                    copies[f"{self.part}/{file.stem}"].append((release, file))
        return copies

    def one_scenario(self) -> dict[str, list[tuple[str, Path]]]:
        file = min((self.unpack_scenarios(RELEASES[-1]) / self.part).glob("*.yaml"))
        return {f"{self.part}/{file.stem}": [(RELEASES[-1], file)]}

    def check_scenarios(self) -> None:
        for turn, (name, copies) in enumerate((self.changed_scenarios() or self.one_scenario()).items()):
            for index, (release, file) in enumerate(copies):
                if not suite.IS_CI_SAMPLE or index == turn % len(copies) or (release, name) in EXIT_CODES:
                    with self.subTest(release=release, file=file.name):
                        self.check_scenario(release, name, file)

    def check_scenario(self, release: str, name: str, file: Path) -> None:
        use_current_metrics(file)
        if (release, name) in EXIT_CODES:
            report = self.json("run", file, codes=(EXIT_CODES[release, name],))
        else:
            report = self.check_passes_after_upgrade(file)
        if release == RELEASES[-1] and name not in CORRECTED and (expected := released_fingerprints(release, name)):
            self.assertEqual([run["fingerprint"] for run in report["runs"]], expected)

    def check_lessons(self, release, folder):
        for system in folder.glob("systems/*.yaml"):
            add_idempotency_keys(system)
        for file in sorted(folder.glob("*.yaml")):
            files = with_inputs(file)
            is_due = file.stem == "leader-election" or self.needs_run(release, files)
            if is_due and self.is_first_copy(release, files):
                with self.subTest(release=release, file=file.name):
                    for system in folder.glob("systems/waves.yaml"):
                        use_current_metrics(system)
                    self.assertIn(": valid", self.orrery("validate", file).stdout)

    def check_exercises(self, release, folder):
        for exercise in sorted(file.parent for file in folder.glob("*/exercise.yaml")):
            solution = self.folder / release / "tests" / SOLUTIONS.get(
                exercise.name, f"exercises/solutions/{exercise.name.replace('-', '_')}.py")
            graded = [file for file in (solution, *solution.glob("*"), *exercise.rglob("*"))
                      if file.is_file() and file.suffix != ".md"]
            is_due = exercise.name == "circuit-breaker" or self.needs_run(release, graded)
            if is_due and self.is_first_copy(release, graded):
                with self.subTest(release=release, exercise=exercise.name):
                    for stage in exercise.glob("*.yaml"):
                        add_idempotency_keys(stage)
                    options = ["--out", f"{release}-{exercise.name}"]
                    # If the shipped exercise lists the same stages, only the nightly checks run all the released ones.
                    if not self.needs_run(release, [exercise / "exercise.yaml"]):
                        options = ["--stage", re.search(r"id: ([\w-]+)", (exercise / "exercise.yaml").read_text())[1]]
                    self.orrery("grade", exercise, solution, "--no-sandbox", *options)
        for program in sorted(folder.glob("examples/*.py")):
            if self.is_first_copy(release, [program, *with_inputs(program.with_suffix(".yaml"))]):
                with self.subTest(release=release, program=program.name):
                    group = {"election": "server"}.get(program.stem, program.stem)
                    self.orrery("run", program.with_suffix(".yaml"), f"--node={group}={program}", "--quiet")

    def check_traces(self, release: str, folder: Path) -> None:
        for file in sorted(folder.glob("*")):
            if self.is_first_copy(release, [file]):
                with self.subTest(release=release, file=file.name):
                    draft = f"{release}-{file.name}.yaml"
                    self.orrery("import", file, "-o", draft)
                    self.assertIn(": valid", self.orrery("validate", draft).stdout)

    def test_each_file_passes_after_the_upgrade_steps(self):
        """At least one file of each folder runs, as a copy outside the library."""
        checks = {"lessons": self.check_lessons, "exercises": self.check_exercises, "traces": self.check_traces}
        check = checks.get(self.part)
        if not check:
            self.check_scenarios()
            return
        for release in RELEASES:
            check(release, self.unpack_scenarios(release) / self.part)


if __name__ == "__main__":
    ReleasedFiles.part = sys.argv.pop(1)
    unittest.main()
