"""Replays the stored recordings without the products, and tests the generator, the rule and the steps."""
import contextlib
import io
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import differential
import kubernetes
import proxies
import rule
import suite

REPLAY_SEEDS = 4


class Recordings(unittest.TestCase):
    @suite.slow
    @suite.sampled
    def test_the_models_still_predict_the_cases_that_agreed(self):
        for cases in filter(differential.CaseSet.is_complete, differential.stored_sets()):
            # The step is odd, because the products alternate.
            for seed in suite.sweep((seed for seed in cases.seeds if not cases.misses(seed)), every=7):
                values = differential.simulate(cases.family, cases.case(seed), REPLAY_SEEDS)
                for name, (stored, measured) in cases.figures(seed).items():
                    if stored.defined < stored.runs:
                        continue
                    # So few seeds need four standard errors more.
                    limit = rule.tolerance(name, stored, measured, cases.family.ALLOWANCE_MS)
                    limit += 4 * stored.deviation / REPLAY_SEEDS**0.5
                    with self.subTest(cases=cases.name, seed=seed, figure=name):
                        self.assertAlmostEqual(rule.summarise(values[name]).mean, measured.mean, delta=limit)

    def test_the_report_is_current(self):
        report = differential.compare(filter(differential.CaseSet.is_complete, differential.stored_sets()))
        self.assertEqual(differential.REPORT.read_text(), report, "run ./orrery differential compare --write")


# A trial's only client address and key would send all requests to one server under ip_hash, hash and source. The stored
# recordings have no case with the settings of the second line. Those of the third follow from a trial's keep-alive.
NOT_DRAWN = {"ip_hash", "hash",
             "random", "pool-purge-delay", "timeout http-request", "timeout http-keep-alive", "option httpclose",
             "proxy_http_version", "proxy_set_header", "option http-server-close"}
CHOICES_NOT_DRAWN = {"none", "source"}


class Generator(unittest.TestCase):
    def test_it_draws_every_setting_of_the_presets_and_every_choice(self):
        cases = [proxies.draw(seed) for seed in range(1, 201)]
        for product in proxies.SETTINGS:
            text = subprocess.check_output([os.environ["ORRERY_PROGRAM"], "describe", f"preset:{product}"], text=True)
            section = text.split("The product's settings\n")[1].split("\n\n")[0]
            accepted = dict(re.findall(r"^  (\S.*?)  +(.*)", re.sub(r"\n {3,}", " ", section), re.MULTILINE))
            drawn = {(name, str(value)) for case in cases if case["product"] == product
                     for name, value in case["settings"].items()}
            modelled = {name: description for name, description in accepted.items()
                        if not description.startswith(("Not modelled", "Cannot affect")) and name not in NOT_DRAWN}
            self.assertEqual({name for name, _ in drawn}, set(modelled))
            for name, description in modelled.items():
                for choices in re.findall(r"one of ([\w|-]+)", description):
                    wanted = set(choices.split("|")) - CHOICES_NOT_DRAWN
                    self.assertLessEqual({(name, choice) for choice in wanted}, drawn)

    def test_both_files_have_each_setting(self):
        for case in map(proxies.draw, range(1, 41)):
            text = proxies.product_file(case)
            for name, value in case["settings"].items():
                self.assertIn(f" {name}: ", proxies.scenario(case))
                if isinstance(value, bool):
                    self.assertEqual(bool(re.search(rf"(?<!timeout) {name}\b", text)), value)
                elif name == "weight":
                    self.assertEqual(list(map(int, re.findall(r" weight[ =](\d+)", text))), value)
                elif name == "backup":
                    self.assertEqual([f"backend-{n}" for n in re.findall(r":2000(\d) backup\b", text)], value)
                else:
                    self.assertRegex(text, rf"\s{name}[ =]{value}\b")

    def test_about_a_quarter_of_the_cases_are_overloaded(self):
        loads = [case["rate"] * case["service_time"] / 1000 / case["servers"] / case["workers"]
                 for case in map(proxies.draw, range(1, 401))]
        self.assertAlmostEqual(sum(load > 1 for load in loads), 100, delta=25)

    def test_orrery_accepts_the_settings_of_kubernetes(self):
        for case in map(kubernetes.draw, range(1, 11)):
            scenario = kubernetes.scenario(case)
            done = subprocess.run([os.environ["ORRERY_PROGRAM"], "run", "-", "--until", "1s", "--quiet"],
                                  input=scenario, capture_output=True, text=True)
            self.assertIn(done.returncode, (0, 4), done.stderr)  # the faults come after the first second


class Rule(unittest.TestCase):
    def test_its_limits(self):
        for figure, seeds, trials, agrees in [
                ("success", [0.929], [0.9], True), ("success", [0.931], [0.9], False),
                ("success", [0.1, 0.9], [0.54], False),
                ("p50_ms", [112], [100], True), ("p50_ms", [114], [100], False), ("p50_ms", [86], [100], False),
                ("p99_ms", [100, 200] * 15, [100] * 4, True), ("p99_ms", [100, 200] * 15, [100] * 40, False),
                ("attempts_1", [110], [100], True), ("attempts_1", [112], [100], False),
                ("pods_at_20s", [12, 12, 13], [12], True), ("pods_at_20s", [12, 13, 13], [12], False),
                ("p50_ms", [None], [None], True), ("p50_ms", [5], [None], False), ("p50_ms", [None], [5], False)]:
            with self.subTest(figure=figure, seeds=seeds, trials=trials):
                self.assertEqual(rule.agrees(figure, rule.summarise(seeds), rule.summarise(trials), 3), agrees)


class Steps(unittest.TestCase):
    def test_only_lateness_repeats_a_recording_and_the_least_late_counts(self):
        case = proxies.draw(1)
        for lateness, kept in [([9], 9), ([11, 2], 2), ([30, 20, 40], 20)]:
            recordings = [([dict.fromkeys(proxies.measures(case), late)], late) for late in lateness]
            with mock.patch("proxies.record", side_effect=recordings * 2):
                row = differential.record_case("proxies", case, 2)
            self.assertEqual((row["lateness_ms"], row["figures"]["p50_ms"]), ([lateness] * 2, [kept] * 2))

    def test_a_noisy_case_gets_more_rounds(self):
        self.assertEqual([differential.rounds_needed({"success": [0.5 - spread, 0.5, 0.5 + spread]})
                          for spread in (0, 0.02, 0.03, 0.2)], [1, 1, 2, 8])

    def test_a_prediction_after_the_recording_is_not_blind(self):
        with tempfile.TemporaryDirectory() as folder, mock.patch("differential.SETS", Path(folder)), \
                mock.patch("differential.simulate", return_value={}), contextlib.redirect_stdout(io.StringIO()):
            differential.CaseSet("proxies-2").write("recorded", {2: {"seed": 2}})
            differential.main("predict", "proxies-1..2")
            rows = differential.CaseSet("proxies-1..2").predicted
        self.assertEqual([row["blind"] for row in rows.values()], [True, False])

    def test_bad_arguments_are_refused(self):
        for words in ["", "predict", "guess proxies-1", "show os-1", "show proxies-5..2", "compare proxies-777777"]:
            with self.subTest(words), self.assertRaises(differential.Failure):
                differential.main(*words.split())


if __name__ == "__main__":
    suite.main()
