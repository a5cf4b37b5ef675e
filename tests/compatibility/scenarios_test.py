"""The files of format 1 that the last release shipped still load and run, also after `orrery upgrade`."""
import re
import shutil

import suite
from harness import OLD_NAMES, RELEASED, ProgramTest

HEAD = "orrery: 1\ntitle: Removed settings\nrun_for: 1s\nsystem:\n"
REMOVED = HEAD + """\
  shop: { kind: service, data: key-value, publishes_to: bus }
  source: { kind: publisher, publishes_to: news, retry_timing: equal, batch_until: linger }
  bus: { kind: broker }
  view: { kind: read-model, subscribes_to: bus, projection: { holes: skip, time: 1ms } }  # stays
  news: { kind: topic }
  mail: { kind: subscriber, subscribes_to: news, ack_deadline: 4s, extension: deadline }
  locks: { kind: etcd, random_phase: true }
knobs:
  - { path: system.locks.random_phase, label: Phase, values: [true, false] }
variants:
  - { id: fixed, title: Fixed, set: { system.view.projection.holes: remember } }
  - { id: learned, title: Learned, set: { system.mail.extension: learned } }
"""


class Scenarios(ProgramTest):
    def fingerprints(self, file):
        return [run["fingerprint"] for run in self.json("run", file, "--until=1s")["runs"]]

    @suite.sampled
    def test_each_scenario_gives_the_same_runs_before_and_after_an_upgrade(self):
        released = self.unpack_scenarios()
        upgraded = shutil.copytree(released, self.folder / "upgraded")
        names = sorted(file.relative_to(released) for file in released.glob("*/*.yaml")
                       if file.parent.name not in ("challenges", "lessons"))
        self.assertEqual(len(names), 211)
        names = suite.sample(names, 30)
        self.orrery("upgrade", *(upgraded / name for name in names))
        experiments = [name for name in names if name.name.endswith(".experiment.yaml")]
        for name in names:
            with self.subTest(name):
                self.assertRegex((upgraded / name).read_text(), r"(?m)^(orrery|experiment): 2$")
                if name in experiments:
                    self.orrery("validate", released / name, upgraded / name)
                else:
                    self.assertEqual(self.fingerprints(released / name), self.fingerprints(upgraded / name))

    @suite.slow
    @suite.swept
    def test_each_lesson_is_valid_and_each_exercise_passes_its_solution(self):
        released = self.unpack_scenarios()
        self.orrery("validate", released / "lessons/leader-election.yaml")
        for exercise in suite.sample(sorted(released.glob("exercises/*/exercise.yaml")), 9, turn=1):
            name = exercise.parent.name.replace("-", "_")
            solution = released.parent / "tests" / (
                "course_project/solution" if name == "sharded_store" else f"exercises/solutions/{name}.py")
            stage = re.search(r"id: ([\w-]+)", exercise.read_text())[1]
            self.orrery("grade", exercise.parent, solution, "--no-sandbox", "--stage", stage)

    def test_the_samples_of_older_names_run_and_print_none_of_them(self):
        for name in ("older-names.6fd3858f.yaml", "backoff.b23dc4a.yaml"):
            self.assertNotRegex(str(self.json("run", RELEASED / name, "--until=2s")), OLD_NAMES)

    def test_the_migration_drops_the_settings_that_format_2_refuses(self):
        runs = self.fingerprints(self.write("s.yaml", REMOVED))
        self.orrery("upgrade", "s.yaml")
        text = (self.folder / "s.yaml").read_text()
        self.assertNotRegex(text, "retry_timing|batch_until|random_phase|holes|gaps|extension:|knobs")
        for kept in ("extension_max: 4s", "system.mail.extension_max: none", "service_time: 1ms } }  # stays"):
            self.assertIn(kept, text)
        self.assertEqual(self.fingerprints("s.yaml"), runs)
        for old, new, error in (("kind: etcd", "kind: etcd, random_phase: true", "random_phase"),
                                ("service_time: 1ms", "gaps: skip", "have no gaps"),
                                ("variants:", "expect: [{ metric: lag, stat: max, of: view, at_most: 1 }]\nvariants:",
                                 "'view' has none")):
            self.write("new.yaml", text.replace(old, new))
            self.assertIn(error, self.orrery("validate", "new.yaml", codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
