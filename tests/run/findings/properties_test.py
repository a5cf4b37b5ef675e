"""Properties of findings on random systems. ORRERY_SYSTEMS=FIRST..LAST chooses their seeds."""
import json
import math
import os
import re
import subprocess
import unittest
from collections import Counter
from functools import cache
from pathlib import Path

import random_systems as systems
import raw_harm
import suite
from random_deployment import with_deployments

FIRST, LAST = map(int, os.environ.get("ORRERY_SYSTEMS", "1..40").split(".."))
SEEDS = suite.sample(range(FIRST, LAST + 1), 10)
# Errors shift the random numbers of later requests, so only an incident of some size must persist.
CLEAR = 30
# For the same reason, a finding can change by chance. These seeds show whether it did.
REPEATS = range(1, 41)


@cache
def run_text(text):
    done = subprocess.run([os.environ["ORRERY_PROGRAM"], "run", "-", "--json"], input=text, capture_output=True,
                          text=True)
    assert done.returncode in (0, 1, 4), done.stderr
    result = json.loads(done.stdout)["runs"][0]
    return {key: result[key] for key in ("findings", "story")}


def run(scenario):
    return run_text(json.dumps(scenario))


def incidents(scenario):
    return {(one["kind"], one["subject"], *one["faults"]): one for one in run(scenario)["findings"]
            if one["total"] and one["subject"] != "stranger" and one["basis"] != "background"}


def period(finding, scale=1):
    return finding["episodes"][0]["begin_ns"] / 1e9 / scale, finding["episodes"][-1]["last_ns"] / 1e9 / scale


def reasons(finding):
    return {(one["clue"], one["group"], one["target"]) for one in finding["reasons"] if one["count"]}


def disputed_periods(before: dict, after: dict | None, scale: int) -> list[tuple[float, float]]:
    """The periods about which two findings of one incident disagree."""
    begin, end = period(before)
    if after is None or reasons(before) and not reasons(before) & reasons(after):
        return [(begin, end)]
    tolerance = max(0.5, (end - begin) / 4)
    first, last = (sorted(pair) for pair in zip((begin, end), period(after, scale)))
    edges = (first[0], first[1] - tolerance), (last[0] + tolerance, last[1])
    return [(low, high) for low, high in edges if low < high]


def is_another_harm(before: Counter, after: Counter) -> bool:
    return ((before - after) + (after - before)).total() > max(before.total(), after.total()) / 4


def is_systematic(key: tuple, finding: dict, scenario: dict, changed: dict, scale: int) -> bool:
    """Whether other seeds lose the incident with the change more often than without it: a sign test at three sigma."""
    def keeps(one: dict, seed: int, factor: int) -> bool:
        return not disputed_periods(finding, incidents({**one, "seed": seed}).get(key), factor)

    pairs = Counter((keeps(scenario, seed, 1), keeps(changed, seed, scale)) for seed in REPEATS)
    lost, gained = pairs[True, False], pairs[False, True]
    return lost - gained > 3 * math.sqrt(lost + gained)


def account(scenario):
    return {key: (period(one), one["amount"], one["mechanism"], one["minor"])
            for key, one in incidents(scenario).items()}


def harm_during(finding, scenario):
    """The cases of that harm in the seconds of the finding, whatever the run attributes them to."""
    seconds = dict(finding["profile"])
    return sum(count for key, one in incidents(scenario).items() if key[:2] == (finding["kind"], finding["subject"])
               for second, count in one["profile"] if second in seconds)


class Properties(unittest.TestCase):
    def for_each_system(self, check, chance_share=0.0):
        self.counts = Counter()
        for seed in SEEDS:
            with self.subTest(seed=seed):
                check(systems.faulty_system(seed))
        if self.counts:
            self.assertEqual(self.counts["only the finding changed"], 0)
            with suite.aim("ORRERY_SYSTEMS", f"{self.id()} {dict(self.counts)}"):
                self.assertGreater(self.counts["same"], 4 * self.counts["the run changed"])
                self.assertLessEqual(self.counts["chance"], chance_share * self.counts.total())

    def compare_incidents(self, scenario, changed, scale=1):
        after = incidents(changed)
        for key, one in incidents(scenario).items():
            if one["minor"] or one["amount"] < CLEAR:
                continue
            disputed = disputed_periods(one, after.get(key), scale)
            if not disputed:
                self.counts["same"] += 1
                continue
            # A change can tip a breaker or a queue. The events of the two runs must then show that.
            harms = [(raw_harm.harmed(scenario, 1, *key[:2], span), raw_harm.harmed(changed, scale, *key[:2], span))
                     for span in disputed]
            if all(is_another_harm(*pair) for pair in harms):
                verdict = "the run changed"
            else:
                verdict = "only the finding changed" if is_systematic(key, one, scenario, changed, scale) else "chance"
            self.counts[verdict] += 1
            print(scenario["seed"], verdict, one["text"], "became", after.get(key, {}).get("text"), harms)

    @suite.swept
    def test_background_errors_change_no_incident(self):
        self.for_each_system(lambda one: self.compare_incidents(one, systems.with_errors(one)), chance_share=0.01)

    @suite.swept
    def test_ten_times_the_times_change_no_incident(self):
        self.for_each_system(lambda one: self.compare_incidents(one, systems.scaled(one, 10), 10))

    @suite.slow
    @suite.swept
    def test_a_disconnected_system_changes_nothing(self):
        def check(scenario):
            for has_fault in (False, True):
                self.assertEqual(account(scenario), account(systems.with_neighbour(scenario, has_fault)))
        self.for_each_system(check)

    @suite.slow
    @suite.swept
    def test_a_disconnected_system_changes_nothing_under_a_supervisor(self) -> None:
        def check(plain: dict) -> None:
            scenario = with_deployments(plain, ["api"], plain["seed"])
            scenario["faults"].append({"id": "release", "at": "8s", "rolling-update": "api"})
            self.assertEqual(account(scenario), account(systems.with_neighbour(scenario, True)))
        self.for_each_system(check)

    @suite.swept
    def test_a_longer_quiet_end_changes_nothing(self):
        def check(scenario):
            before = account(scenario)
            if all(end < systems.RUN_SECONDS - 2 for (_, end), *_ in before.values()):
                after = account(systems.with_longer_end(scenario))
                # Stray failures go on for as long as the run does.
                self.assertEqual(*({key: one for key, one in found.items() if key[2:]} for found in (before, after)))
        self.for_each_system(check)

    @suite.swept
    def test_a_steady_system_has_no_incident_at_any_speed(self):
        for seed in SEEDS:
            text = json.dumps(systems.scaled(systems.steady_system(seed, (0.3, 0.8)), 10**(seed % 4)))
            result = run_text(re.sub(r'"timeout": "[^"]*"', '"timeout": "1h"', text))
            if any(one["evidence"] in ("queue_growth", "success_rate") for one in result["findings"]):
                continue
            with self.subTest(seed=seed):
                self.assertEqual([one["text"] for one in result["findings"]], [])
                self.assertEqual([line["text"] for line in result["story"] if line["tone"] == "failing"], [])

    @suite.slow
    @suite.swept
    def test_the_named_fault_is_the_cause_that_reruns_find(self):
        """Without the fault, half of the incident must go. If another fault masks that, it must do that harm alone."""
        verdicts = Counter()
        for seed in SEEDS:
            scenario = systems.faulty_system(seed)
            ids = {fault["id"] for fault in scenario["faults"]}
            for one in incidents(scenario).values():
                if one["minor"] or not one["profile"]:
                    continue
                named = set(one["faults"])
                whole, removed, alone, calm = (harm_during(one, systems.without_fault(scenario, *gone))
                                               for gone in ((), named, ids - named, ids))
                half = one["amount"] / 2
                verdict = ("needed" if (whole - removed if named else calm) >= half
                           else "sufficient" if alone - calm >= half else "wrong")
                verdicts[verdict] += 1
                if verdict == "wrong":
                    print(seed, one["text"], whole, removed, alone, calm)
        with suite.aim("ORRERY_SYSTEMS", f"the named fault is the cause {dict(verdicts)}"):
            self.assertGreater(verdicts["needed"], 0)
            self.assertLessEqual(verdicts["wrong"], 0.05 * verdicts.total())

    @suite.swept
    def test_headlines_are_short_and_plain(self):
        def check(scenario):
            for one in run(systems.with_errors(scenario))["findings"]:
                self.assertLessEqual(len(one["text"].split()), 20)
                self.assertNotRegex(one["text"], r"[_?{]|\. ")
                self.assertNotRegex(one["why"], r"[?{]|\. ")
        self.for_each_system(check)

    @suite.swept
    def test_no_client_recovers_in_the_narration_while_an_incident_fails_it(self):
        def check(scenario):
            for line in run(scenario)["story"]:
                if not re.match("has recovered|recovers after", line["text"]):
                    continue
                for (kind, subject, *faults), one in incidents(scenario).items():
                    if kind == "failed_requests" and faults and line["who"] == f"{subject}-1":
                        for episode in one["episodes"]:
                            self.assertFalse(episode["begin_ns"] < line["time_ns"] < episode["last_ns"],
                                             (line, one["text"]))
        self.for_each_system(check)

    @suite.slow
    def test_background_errors_change_no_incident_of_overlapping_faults(self) -> None:
        self.counts = Counter()
        for scenario in map(systems.faulty_system, (5195, 5212, 9002, 9349, 20078, 20133, 30872, 31145, 31325, 31982,
                                                    53722, 6246287, 6246485)):
            self.compare_incidents(scenario, systems.with_errors(scenario))
        self.assertEqual(set(self.counts), {"same"})

    @suite.long
    def test_a_finding_that_always_changes_is_not_excused_as_chance(self) -> None:
        system = {"web": {"kind": "client", "arrivals": "poisson rate=50/s", "calls": {"api": {"timeout": "1s"}}},
                  "api": {"kind": "service"}}
        # The runs are the same, but their findings name different faults.
        plain, planted = ({"orrery": 1, "title": "Kill", "seed": 1, "run_for": "4s", "system": system,
                           "faults": [{"id": name, "during": "1s..3s", "kill": "api"}]} for name in ("one", "other"))
        self.counts = Counter()
        self.compare_incidents(plain, planted)
        self.assertEqual(self.counts, {"only the finding changed": 1})

    @suite.slow
    def test_a_queue_does_not_hide_the_slowdown_that_sustains_it(self) -> None:
        for scenario in map(systems.faulty_system, (30872, 40946, 41224)):
            largest = max(incidents(scenario).values(), key=lambda one: one["amount"])
            left = {fault["id"]: harm_during(largest, systems.without_fault(scenario, fault["id"]))
                    for fault in scenario["faults"]}
            with self.subTest(seed=scenario["seed"]):
                self.assertEqual([left[fault] for fault in largest["faults"]], [min(left.values())])

    def test_a_late_answer_is_not_blamed_on_the_innermost_call(self) -> None:
        system = {"web": {"kind": "client", "arrivals": "constant rate=50/s", "calls": {"api": {"timeout": "1s"}}},
                  "api": {"kind": "service", "workers": 50, "calls": {"db": {"timeout": "1s"}}},
                  "db": {"kind": "service", "workers": 50}}
        for fault in {"delay": "web <-> api", "by": "200ms"}, {"loss": "api -> web", "probability": "100%"}:
            finding = run({"orrery": 1, "title": "A slow way back", "run_for": "12s", "system": system,
                           "faults": [{"during": "2s..6s", **fault}]})["findings"][0]
            with self.subTest(fault):
                self.assertEqual((finding["basis"], reasons(finding)), ("evidence", {("slow-link", "web", "api")}))

    def test_a_wait_for_a_lost_error_is_due_to_the_link(self) -> None:
        def waits(error_rate: str, policies: dict) -> list[tuple]:
            system = {"web": {"kind": "client", "arrivals": "constant rate=50/s", "operation": "get",
                              "calls": {"api": {"timeout": "1s", "fallback": {}, **policies}}},
                      "api": {"kind": "service", "workers": 50, "calls": {"db": {"timeout": "1s"}}},
                      "db": {"kind": "service", "workers": 50, "error_rate": error_rate}}
            fault = {"id": "cut", "during": "2s..6s", "loss": "api -> web", "probability": "100%"}
            found = incidents({"orrery": 1, "title": "Errors", "run_for": "12s", "system": system, "faults": [fault]})
            return [(key, one["amount"]) for key, one in found.items() if one["kind"] == "overdue_requests"]
        for policies in {}, {"retry": {"max_attempts": 2, "on": "timeout"}}:
            [(key, amount)] = waits("0%", policies)
            for error_rate in "50%", "100%":
                with self.subTest(error_rate=error_rate, **policies):
                    self.assertEqual(waits(error_rate, policies), [(key, amount)])

    def test_a_crash_that_was_survived_takes_no_errors_from_a_later_outage(self) -> None:
        text = (Path(__file__).parents[3] / "scenarios/sharding/two-of-three-masters.yaml").read_text()
        periods = {tuple(one["faults"]): period(one) for one in run_text(text)["findings"]
                   if one["kind"] == "failed_requests"}
        self.assertLess(periods["first",][1], periods["both",][0])

    def test_a_finding_names_two_kills_only_if_it_needs_both(self) -> None:
        call = {"timeout": "1s", "retry": {"max_attempts": 3, "backoff": "1ms..1ms"}}
        system = {"web": {"kind": "client", "arrivals": "constant rate=50/s", "calls": {"api": call}},
                  "api": {"kind": "service", "count": 2, "service_time": "1ms"}}
        for victim, needed in (("api-2", ("first", "second")), ("api", ("second",))):
            scenario = {"orrery": 1, "title": "Two kills", "run_for": "8s", "system": system,
                        "faults": [{"id": "first", "during": "2s..6s", "kill": "api-1"},
                                   {"id": "second", "during": "4s..5s", "kill": victim}]}
            with self.subTest(victim=victim):
                self.assertEqual([key[2:] for key in incidents(scenario) if key[0] == "failed_requests"], [needed])

    def test_a_fault_that_prolongs_an_outage_is_named_for_the_rest_of_it(self) -> None:
        system = {"web": {"kind": "client", "arrivals": "constant rate=50/s", "calls": {"api": {"timeout": "100ms"}}},
                  "api": {"kind": "service", "service_time": "1ms"}}
        for first, second in ("kill", "kill"), ("kill", "crash"), ("stop", "kill"), ("pause", "pause"):
            scenario = {"orrery": 1, "title": "Two stops", "run_for": "9s", "system": system,
                        "faults": [{"id": "first", "during": "2s..4s", first: "api"},
                                   {"id": "second", "during": "3s..7s", second: "api"}]}
            with self.subTest(first=first, second=second):
                periods = {key[2:]: tuple(map(round, period(one))) for key, one in incidents(scenario).items()
                           if key[0] == "failed_requests"}
                self.assertEqual(periods, {("first",): (2, 4), ("second",): (4, 7)})

    def test_two_surges_that_multiply_share_a_finding(self) -> None:
        largest = max(incidents(systems.faulty_system(70990)).values(), key=lambda one: one["amount"])
        self.assertEqual(len(largest["faults"]), 2)

    def test_a_missed_expectation_on_losses_is_no_loss_of_a_group(self):
        system = {"web": {"kind": "client", "arrivals": "constant rate=9/s", "mix": {"put": "100%"},
                          "calls": {"db": {"timeout": "1s"}}},
                  "db": {"kind": "service", "data": "key-value"}}
        for place in ({}, {"of": "db"}):
            result = run({"orrery": 1, "title": "No loss", "run_for": "2s", "system": system,
                          "expect": [{"metric": "data_lost", "at_least": 1, **place}]})
            self.assertEqual([one["kind"] for one in result["findings"]], ["missed_expectation"])

    def test_a_lag_survives_a_much_longer_quiet_end(self) -> None:
        system = {"shop": {"kind": "publisher", "publishes_to": "broker", "arrivals": "constant rate=1.5/s"},
                  "broker": {"kind": "broker", "initial_delay": "100ms"},
                  "mail": {"kind": "consumer", "subscribes_to": "broker", "service_time": "250ms", "session": "2s",
                           "heartbeat": "500ms"}}
        peaks = set()
        for seconds in (12, 120, 1200):
            result = run({"orrery": 1, "title": "Lag", "run_for": f"{seconds}s", "system": system,
                          "faults": [{"id": "down", "during": "4s..8s", "crash": "mail"}]})
            [lag] = [one for one in result["findings"] if one["evidence"] == "unfinished_age"]
            self.assertEqual((lag["faults"], lag["minor"]), (["down"], False))
            self.assertAlmostEqual(period(lag)[0], 5, delta=1)
            peaks.add(lag["amount"])
        self.assertEqual(len(peaks), 1)

    @suite.slow
    def test_background_errors_do_not_move_the_end_of_the_failures_in_the_narration(self):
        system = {"web": {"kind": "client", "arrivals": "poisson rate=60/s", "calls": {"api": {"timeout": "2s"}}},
                  "api": {"kind": "service", "workers": 50, "calls": {"db": {"timeout": "200ms"}}},
                  "db": {"kind": "service", "workers": 50, "error_rate": "2%"}}
        for seed in range(1, 9):
            result = run({"orrery": 1, "title": "Outage", "seed": seed, "run_for": "7s", "system": system,
                          "faults": [{"during": "2s..4s", "kill": "db"}]})
            told = float(re.search(r"the failures ended at ([\d.]+) s", str(result["story"]))[1])
            self.assertAlmostEqual(told, period(result["findings"][0])[1], delta=0.001)
            self.assertIn(f"to {round(told, 1):g} s", result["findings"][0]["text"])


if __name__ == "__main__":
    suite.main()
