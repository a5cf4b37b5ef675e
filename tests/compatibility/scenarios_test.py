"""Users copy shipped scenarios, so the scenario and experiment files of every release keep working."""
from pathlib import Path

import suite
from harness import RELEASED, RELEASES
from upgrade_steps import UpgradeTest, add_idempotency_keys


def fingerprints_in(path):
    return {name: rest for name, *rest in map(str.split, path.read_text().splitlines()) if name != "#"}


class Scenarios(UpgradeTest):
    @suite.slow
    @suite.sampled
    def test_every_released_file_is_valid(self):
        counts = {"b23dc4a": 50, "f0f4e28": 158, "8cae1942": 194, "574100d4": 197, "9165588a": 199, "d752f762": 211,
                  "6fd3858f": 211}
        for release in suite.sample(RELEASES, len(RELEASES)):
            files = sorted(file for file in self.unpack_scenarios(release).glob("*/*.yaml")
                           if file.parent.name not in ("challenges", "lessons"))
            done = self.orrery("validate", *files)
            self.assertEqual(done.stdout.count(": valid"), counts[release])
            # A session that ends with its connection publishes the will at once, so this knob never had an effect.
            remarks = [line for line in done.stderr.splitlines() if not line.startswith(" ")]
            known = [line for line in remarks if "will_delay" in line
                     and ("last-will.yaml" in line or line.startswith("'will_delay' has no effect"))]
            self.assertEqual(remarks, known)

    def test_every_released_folder_is_run(self):
        registered = (RELEASED.parent / "CMakeLists.txt").read_text().replace(")", " ").split()
        for release in RELEASES:
            for folder in filter(Path.is_dir, self.unpack_scenarios(release).iterdir()):
                self.assertIn(folder.name, registered)

    @suite.slow
    @suite.sampled
    def test_files_with_renamed_settings_give_the_released_fingerprints(self):
        scenarios = self.unpack_scenarios("f0f4e28")
        expected = fingerprints_in(RELEASED / "fingerprints.f0f4e28.txt")
        expected |= fingerprints_in(RELEASED.parent / "corrected_fingerprints.txt")
        for name, fingerprints in suite.sample(expected.items(), 16):
            with self.subTest(name):
                add_idempotency_keys(scenarios / f"{name}.yaml")
                runs = self.json("run", scenarios / f"{name}.yaml")["runs"]
                self.assertEqual([run["fingerprint"] for run in runs], fingerprints)

    @suite.long
    def test_versioned_row(self):
        backoff = self.unpack_scenarios("b23dc4a") / "experiments/backoff.yaml"
        self.check_passes_after_upgrade(backoff)
        self.orrery("run", backoff, "--variant", "full", "--trace", "run.orrery")
        counts = dict(self.sql("run.orrery", "SELECT name, count(*) FROM log WHERE kind = 'event' GROUP BY name"))
        self.assertGreaterEqual(counts["write_conflicted"], 49)
        self.assertEqual(counts["write_conflicted"], counts["retried"])


if __name__ == "__main__":
    suite.main()
