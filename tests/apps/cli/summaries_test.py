"""What `run --seeds`, a run of several files and `batch` say about their runs, compared with the JSON of each run."""
import html
import json
import os
import random
import re
import statistics
import sys
from collections import Counter, defaultdict
from pathlib import Path
from xml.etree import ElementTree

import suite
from harness import VERDICTS, ProgramTest

sys.path.append(str(Path(__file__).resolve().parents[2] / "run/findings"))
from random_systems import faulty_system  # noqa: E402

FIRST, LAST = map(int, os.environ.get("ORRERY_SYSTEMS", "1..6").split(".."))
ORDERS = """orrery: 1
title: An order goes to two stores
run_for: 10s
system:
  user: { kind: client, arrivals: poisson rate=30/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api:
    kind: service
    workers: 16
    calls: { db: { timeout: 200ms }, search: { timeout: 200ms } }
    handles: { put: { steps: [db, search] } }
  db: { kind: service, data: key-value }
  search: { kind: service, data: key-value }
faults: [{ id: outage, at: 3s, kill: search-1, for: 4s }]
expect: [{ metric: utilization, of: api, at_most: 80% }]
"""
FAILOVER = """orrery: 1
title: A failover of a database
run_for: 10s
system:
  user:
    kind: client
    arrivals: poisson rate=40/s
    mix: { put: 100% }
    calls: { db: { balance: leader, timeout: 200ms, retry: { max_attempts: 30, backoff: 100ms..100ms } } }
  db: { kind: database, count: 3, commit: asynchronous, failover: { after: 1s }, deduplicate: true }
faults: [{ at: 4s, partition: db-1 <-> db, for: 3s }]
"""
SLOWDOWN = """orrery: 1
title: A slowdown that starts at a random time
result: "The mean latency was {mean latency of user}."
run_for: 10s
system:
  user: { kind: client, arrivals: poisson rate=50/s, calls: { api: { timeout: 2s } } }
  api: { kind: service, workers: 50, service_time: 10ms }
faults: [{ id: slowdown, at: 1s..10s, slow: api, what: service, factor: 20, for: 6s }]
"""
GATE = ("--measure=success_rate of user", "--target={ metric: success_rate, of: user, at_least: 99% }",
        "--require-target", "--seeds=1..3", "--out=out")
DAMAGE = ("lost_data", "wrong_data", "repeated_data")


def flat(text):
    return " ".join(text.split())


def told_harms(run):
    """The amount of each harm that the single run reports, by a pattern for the words of a summary."""
    amounts, notable = Counter(), set()
    for one in run["findings"]:
        if one["kind"] == "failed_requests" and one["evidence"] == "success_rate":
            words = r"declined {} requests? from %s" if one["declined"] else r"{} requests? from %s failed"
            key = words % one["subject"]
        elif one["kind"] == "overdue_requests" and one["ongoing"]:
            key = r"{} requests? from %s became overdue" % one["subject"]
        elif one["kind"] in (*DAMAGE, "failed_requests"):
            key = (one["evidence"], one["subject"])
        else:
            continue
        amounts[key] += one["amount"]
        if not one["minor"] or one["kind"] == "repeated_data":
            notable.add(key)
    for one in run["invariants"]:
        if one["violations"] and not one["violation_expected"]:
            notable.add(key := r"invariant %s was violated {} time" % one["name"])
            amounts[key] = one["violations"]
    return {key: int(amounts[key]) for key in notable if amounts[key]}


class Summaries(ProgramTest):
    def summaries(self, name, seeds):
        """The finding lines of each kind of summary."""
        def printed(*command):
            text = self.orrery(*command, f"--seeds={seeds}", "--jobs=1", codes=VERDICTS).stdout
            return [flat(one) for one in re.findall(r"(?m)^(?:Finding|  finding:) (.*(?:\n    .*)*)", text)]

        lines = {"run": printed("run", name), "quiet": printed("run", name, "--quiet"),
                 "batch": printed("batch", name, "--measure=messages_delivered", "--out=out")}
        both = printed("run", name, name)
        lines["files"] = both[:len(both) // 2]
        page = (self.folder / "out/report.html").read_text()
        lines["report"] = [html.unescape(one) for one in re.findall("<li>(.*)</li>", page)]
        return lines

    def assert_summaries_tell(self, name, seeds):
        """Returns the number of harms that were compared."""
        runs = self.json_lines("run", name, f"--seeds={seeds}", "--jobs=1")
        amounts = defaultdict(list)
        for run in runs:
            for key, amount in told_harms(run).items():
                amounts[key].append(amount)
        summaries = self.summaries(name, seeds)
        for summary, lines in summaries.items():
            self.assertEqual(lines, summaries["run"], summary)
        for key, values in amounts.items():
            amount = ("up to " if min(values) < max(values) else "") + str(max(values))
            words = key.format(amount) if isinstance(key, str) else rf"(?=.*{key[1]}\b).*\b{amount}\b"
            pattern = rf"{words}.*, in {len(values)} of {len(runs)} runs"
            self.assertTrue(any(re.search(pattern, re.sub(r"(?<=\d),(?=\d)", "", line)) for line in summaries["run"]),
                            (key, values, summaries["run"]))
        others = [line for line in summaries["run"] if re.search("as expected|aside", line)]
        self.assertEqual(len(summaries["run"]) - len(others), len(amounts), summaries["run"])
        return len(amounts)

    def test_failed_requests_and_damage_are_named(self):
        self.assertEqual(self.assert_summaries_tell(self.write("orders.yaml", ORDERS), "1..3"), 4)
        self.assertRegex(flat(self.orrery("run", "orders.yaml", "orders.yaml", codes=(1,)).stdout),
                         "half done .* wrong value for 115 keys .* 140 requests from user failed")

    def test_a_sound_system_has_no_finding(self):
        self.write("sound.yaml", ORDERS.replace("faults:", "# "))
        self.assertEqual(self.assert_summaries_tell("sound.yaml", "1..2"), 0)

    @suite.slow
    @suite.sampled
    def test_random_systems(self):
        compared = 0
        for seed in suite.sample(range(FIRST, LAST + 1), 3):
            with self.subTest(seed):
                scenario = json.dumps({**faulty_system(seed), "run_for": "14s"})
                compared += self.assert_summaries_tell(self.write("random.yaml", scenario), "1..3")
        self.assertGreater(compared, 0)

    def test_variants_and_levels_are_told_apart(self):
        self.write("v.yaml", ORDERS + "variants: [{ id: long }, { id: short, set: { faults.outage.for: 1s } }]\n")
        self.assertRegex(flat(self.orrery("run", "v.yaml", "--seeds=1..2", codes=(1,)).stdout),
                         r"up to 1\d\d requests from user failed, in 2 of 2 runs \(long; most at seed \d\); "
                         r"(up to )?\d\d in 2 of 2 runs \(short\)")
        self.assertRegex(flat(self.orrery("batch", "v.yaml", "--seeds=1..2").stdout),
                         r"user failed, in 2 of 2 runs \(level long; .*\(level short\)")

    def test_a_resumed_or_merged_batch_keeps_the_findings(self):
        batch = ("batch", self.write("orders.yaml", ORDERS), "--seeds=1..2")
        whole = self.orrery(*batch, "--out=r").stdout
        self.assertIn("half done", whole)
        self.assertEqual(self.orrery(*batch, "--out=r").stdout, whole)
        self.assertEqual(self.orrery(*batch, "--merge=r", "--out=m").stdout,
                         whole.replace("r/report", "m/report").replace("rerun r ", "rerun m "))


class Medians(ProgramTest):
    def assert_medians(self, text, seeds):
        self.write("s.yaml", text)
        runs = self.json_lines("run", "s.yaml", f"--seeds={seeds}")
        printed = self.orrery("run", "s.yaml", f"--seeds={seeds}").stdout

        def assert_median(said, figures):
            number, unit = said.split()
            self.assertAlmostEqual(float(number) * {"ms": 1e6, "s": 1e9}[unit] / statistics.median_low(figures), 1,
                                   delta=0.005, msg=printed)

        assert_median(re.search(rf"Median of {len(runs)} seeds: The mean latency was (.*s)\.", printed)[1],
                      [run["told"][0]["figure"] for run in runs])
        phases = defaultdict(list)
        for run in runs:
            for phase in run["topics"]:
                phases[phase["name"]].append(phase)
        table = re.search(r".*\n.*\n  mean latency of user.*", printed)[0]
        names, times, cells = (re.split(r"  +", row.strip()) for row in table.splitlines())
        self.assertEqual(len(names), len(phases), printed)
        for name, time, cell in zip(names, times, cells[1:]):
            own = phases[name.partition(" (")[0]]
            self.assertEqual(re.findall(r"\((\d+) seeds?\)", name), [str(len(own))] * (len(own) < len(runs)))
            self.assertEqual(time == "times vary", len({(one["begin_ns"], one["end_ns"]) for one in own}) > 1)
            if figures := [one["metrics"][0]["figure"] for one in own if one["metrics"][0]["figure"]]:
                assert_median(cell, figures)
        return printed

    def test_seeds_with_other_phases_count(self):
        printed = self.assert_medians(SLOWDOWN, "2..22")
        self.assertIn("latency was 115 ms", printed)
        self.assertRegex(printed, r"before +slowdown +after \(8 seeds\)")

    @suite.slow
    @suite.sampled
    def test_random_times(self):
        for seed in suite.sample(range(FIRST, LAST + 1), 3):
            draw = random.Random(seed)
            begin = draw.randint(1, 8)
            at = draw.choice([f"{begin}s", f"{begin}s..{draw.randint(begin + 1, 14)}s"])
            with self.subTest(seed):
                self.assert_medians(SLOWDOWN.replace("1s..10s", at).replace("for: 6s", f"for: {draw.randint(1, 6)}s"),
                                    f"{seed}..{seed + draw.randint(1, 12)}")

    def test_one_seed_has_no_median(self):
        printed = self.orrery("run", self.write("s.yaml", SLOWDOWN), "--seeds=20").stdout
        self.assertIn("One seed: The mean latency", printed)
        self.assertNotRegex(printed, r"\b1 (seeds|runs)|seeds 20")


class Gate(ProgramTest):
    def gate(self, *options, codes=(0,)):
        printed = self.orrery("batch", self.write("db.yaml", FAILOVER), *GATE, "--junit=junit.xml", "--quiet", *options,
                              codes=codes).stdout
        return printed, (self.folder / "out/report.html").read_text(), ElementTree.parse(self.folder / "junit.xml")

    def test_violations_come_first(self):
        printed, page, junit = self.gate(codes=(1,))
        opening = r"[^<]*violated in 3 of 3 runs: [^<]*no-lost-writes"
        self.assertRegex(printed, f"^{opening}")
        self.assertRegex(page, f'</h1>\n<p class="quiet">.*</p>\n<p class="lead off">{opening}')
        self.assertIn("no-lost-writes", junit.find(".//failure").get("message"))

    def test_a_sound_design_has_no_such_opening(self):
        printed, page, junit = self.gate("--set=system.db.commit=synchronous")
        self.assertNotIn("violat", printed + page + ElementTree.tostring(junit.getroot(), "unicode"))

    def test_the_command_in_the_report_requires_the_target_too(self):
        self.assertRegex(self.gate(codes=(1,))[1], "Reproducing this report</h2>\n.* --require-target")


class EarlierReport(ProgramTest):
    def refuse_after_a_report(self, folder, *options, edited=None):
        """Returns the files that are left."""
        batch = ("batch", self.write("orders.yaml", ORDERS), "--seeds=1..2", *options)
        self.orrery(*batch)
        if edited:
            self.write(f"{folder}/{edited}", "mine")
        self.write("orders.yaml", ORDERS.replace("workers", "wrokers"))
        self.orrery(*batch, codes=(2,))
        return {file.name for file in (self.folder / folder).glob("[!.]*")}

    def test_a_refused_batch_leaves_only_the_database(self):
        self.assertEqual(self.refuse_after_a_report("out", "--out=out"), {"results.sqlite"})
        self.assertEqual(self.refuse_after_a_report("results/orders"), {"results.sqlite"})

    def test_edited_files_stay(self):
        self.assertEqual(self.refuse_after_a_report("a", "--out=a", edited="runs.csv"), {"results.sqlite", "runs.csv"})
        self.assertLess({"report.html", "runs.csv"}, self.refuse_after_a_report("b", "--out=b", edited="report.html"))
        self.assertEqual((self.folder / "b/report.html").read_text(), "mine")

    def test_the_default_folder_of_another_scenario_is_left_alone(self):
        self.orrery("batch", self.write("orders.yaml", ORDERS), "--seeds=1..2")
        self.orrery("batch", self.write("other/orders.yaml", "wrong"), codes=(2,))
        self.assertTrue((self.folder / "results/orders/report.html").exists())


if __name__ == "__main__":
    suite.main()
