"""Properties of findings on random systems. ORRERY_SYSTEMS=FIRST..LAST chooses their seeds."""
import json
import os
import re
import subprocess
import unittest
from collections import Counter
from functools import cache

import random_systems as systems
import suite

FIRST, LAST = map(int, os.environ.get("ORRERY_SYSTEMS", "1..40").split(".."))
SEEDS = suite.sample(range(FIRST, LAST + 1), 10)
# Errors shift the random numbers of later requests, so only an incident of some size must persist.
CLEAR = 30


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


def is_same_incident(before, after, scale):
    begin, end = period(before)
    tolerance = max(0.5, (end - begin) / 4)
    has_period = all(abs(old - new) <= tolerance for old, new in zip((begin, end), period(after, scale)))
    return has_period and bool(reasons(before) & reasons(after) or not reasons(before))


def account(scenario):
    return {key: (period(one), one["amount"], one["mechanism"], one["minor"])
            for key, one in incidents(scenario).items()}


def harm_during(finding, scenario):
    """The cases of that harm in the seconds of the finding, whatever the run attributes them to."""
    seconds = dict(finding["profile"])
    return sum(count for key, one in incidents(scenario).items() if key[:2] == (finding["kind"], finding["subject"])
               for second, count in one["profile"] if second in seconds)


class Properties(unittest.TestCase):
    def for_each_system(self, check):
        self.counts = Counter()
        for seed in SEEDS:
            with self.subTest(seed=seed):
                check(systems.faulty_system(seed))
        if self.counts:
            print(self.id(), dict(self.counts))
            self.assertGreater(self.counts["compared"], 4 * self.counts["another harm"])

    def compare_incidents(self, scenario, changed, scale=1):
        after = incidents(changed)
        for key, one in incidents(scenario).items():
            if one["minor"] or one["amount"] < CLEAR:
                continue
            # A change can tip a breaker or a queue, and the harm itself is then another.
            totals = [sum(part["amount"] for other, part in found.items() if other[:2] == key[:2])
                      for found in (incidents(scenario), after)]
            is_same_harm = abs(totals[0] - totals[1]) <= one["amount"] / 4
            self.counts["compared" if is_same_harm else "another harm"] += 1
            if not is_same_harm:
                continue
            if key not in after or not is_same_incident(one, after[key], scale):
                self.counts["changed"] += 1
                print(scenario["seed"], one["text"], "became", after.get(key, {}).get("text"))

    @suite.sampled
    def test_background_errors_change_no_incident(self):
        self.for_each_system(lambda one: self.compare_incidents(one, systems.with_errors(one)))
        # The errors change the run itself, so the border between overlapping incidents can move.
        self.assertLessEqual(self.counts["changed"], 0.05 * self.counts["compared"])

    @suite.sampled
    def test_ten_times_the_times_change_no_incident(self):
        self.for_each_system(lambda one: self.compare_incidents(one, systems.scaled(one, 10), 10))
        self.assertEqual(self.counts["changed"], 0)

    @suite.sampled
    def test_a_disconnected_system_changes_nothing(self):
        def check(scenario):
            for has_fault in (False, True):
                self.assertEqual(account(scenario), account(systems.with_neighbour(scenario, has_fault)))
        self.for_each_system(check)

    @suite.sampled
    def test_a_longer_quiet_end_changes_nothing(self):
        def check(scenario):
            before = account(scenario)
            if all(end < systems.RUN_SECONDS - 2 for (_, end), *_ in before.values()):
                after = account(systems.with_longer_end(scenario))
                # Stray failures go on for as long as the run does.
                self.assertEqual(*({key: one for key, one in found.items() if key[2:]} for found in (before, after)))
        self.for_each_system(check)

    @suite.sampled
    def test_a_steady_system_has_no_incident_at_any_speed(self):
        for seed in SEEDS:
            text = json.dumps(systems.scaled(systems.steady_system(seed, (0.3, 0.8)), 10**(seed % 4)))
            result = run_text(re.sub(r'"timeout": "[^"]*"', '"timeout": "1h"', text))
            if any(one["evidence"] in ("queue_growth", "success_rate") for one in result["findings"]):
                continue
            with self.subTest(seed=seed):
                self.assertEqual([one["text"] for one in result["findings"]], [])
                self.assertEqual([line["text"] for line in result["story"] if line["tone"] == "failing"], [])

    @suite.sampled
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
        print(dict(verdicts))
        self.assertGreater(verdicts["needed"], 0)
        # A sample may exceed 5% by one standard deviation.
        allowed = 0.05 * verdicts.total()
        self.assertLessEqual(verdicts["wrong"], allowed + allowed**0.5)

    @suite.sampled
    def test_headlines_are_short_and_plain(self):
        def check(scenario):
            for one in run(systems.with_errors(scenario))["findings"]:
                self.assertLessEqual(len(one["text"].split()), 20)
                self.assertNotRegex(one["text"], r"[_?{]|\. ")
                self.assertNotRegex(one["why"], r"[?{]|\. ")
        self.for_each_system(check)

    @suite.sampled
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


if __name__ == "__main__":
    suite.main()
