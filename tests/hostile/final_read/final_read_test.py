"""A seeded slice of the final read against the ledger, and tests of the method itself."""
import re
import subprocess
import sys
import unittest
from pathlib import Path

import final_read
import suite
from agreement import DIFFERENT, EARLY_ALARM, EQUAL, NEITHER, NO_EVIDENCE, ONLY_LEDGER, ONLY_READ, PARTS, compare
from generator import FAMILIES, WRITES, Design
from judge import Finding, Witness

# The single seeds draw rare combinations.
SLICE = [*range(1, 151), 896, 1596, 1715, 2203, 2299, 3445, 5243, 6367, 6595, 6710, 7459, 8294, 8789,
         10084, 10101, 10152, 14126, 15360, 16522, 18481, 19410]
KINDS = """service database raft shard replica-shard quorum-store event-store ambassador facade change-capture broker
           topic mqtt-broker publisher relay consumer subscriber mqtt-client read-model event-handler""".split()


def ledger(acknowledged=10, first_key=None, **parts):
    account = {**dict.fromkeys(PARTS, 0), "kept": acknowledged - sum(parts.values()), **parts}
    return {"accounts": [{"group": "db", "role": "store", "acknowledged": acknowledged, **account,
                          "first_loss": first_key and {"key": first_key, "acknowledged": True, "operation": 1}}]}


class Slice(unittest.TestCase):
    @suite.sampled
    def test_the_ledger_agrees_with_the_final_read(self):
        reports = [final_read.Report(seed) for seed in suite.sweep(SLICE, 22)]
        outcomes = [outcome for report in reports for outcome, _, _ in report.accounts]
        self.assertGreaterEqual(sum(report.loses_data for report in reports), 1 if suite.IS_QUICK else len(reports) / 4)
        self.assertLessEqual(outcomes.count(NO_EVIDENCE), len(outcomes) / 20)
        failures = [line for report in reports for line in report.failures()]
        self.assertFalse(failures, "\n" + "\n".join(failures))
        self.assertTrue(all(report.has_ledger for report in reports), "`orrery run --json` reports no ledger")

    def test_the_slice_has_every_kind_of_store_broker_and_consumer(self):
        drawn = {group["kind"] for seed in SLICE for group in Design(seed).groups.values()}
        self.assertEqual(set(KINDS) - drawn, set())


class Method(unittest.TestCase):
    @suite.long
    def test_every_write_arrives_without_faults_and_without_settings_that_discard(self):
        designs = [design for design in (Design(seed, has_faults=False) for seed in SLICE)
                   if not re.search("poison|latest|fallback", str(design.groups))]
        for family in set(FAMILIES):
            design = next(design for design in designs if design.family == family)
            for finding in final_read.read_finally(design)[0]:
                with self.subTest(design.scenario["title"], groups=finding.witness.groups):
                    self.assertEqual((finding.missing, finding.doubtful, finding.no_evidence), ([], 0, ""))
                    self.assertGreater(finding.acknowledged, WRITES / 2)

    def test_an_erased_disk_loses_exactly_the_earlier_writes(self):
        designs = (Design(seed, has_faults=False) for seed in range(1, 1000))
        design = next(design for design in designs if design.family == "service" and design.workload == "inserts"
                      and "fallback" not in str(design.groups))
        design.scenario["faults"].append({"at": "1030ms", "crash": "db", "for": "1ms", "disk": "lose"})
        finding = next(each for each in final_read.read_finally(design)[0] if each.witness.role == "store")
        self.assertEqual(finding.missing, list(range(1, 26)))

    def test_each_wrong_ledger_is_a_disagreement(self):
        for expected, missing, data, data_at_cut in [
                (NEITHER, [], ledger(), ledger()),
                (EQUAL, [3, 4], ledger(lost=1, set_aside=1, first_key=3), ledger(lost=1)),
                (ONLY_LEDGER, [], ledger(lost=1), ledger()),
                (ONLY_READ, [3], ledger(pending=1), ledger()),
                (DIFFERENT, [3], ledger(lost=2), ledger()),
                (DIFFERENT, [3], ledger(lost=1, first_key=4), ledger()),
                (DIFFERENT, [], ledger(pending=1), ledger()),
                (DIFFERENT, [], ledger(unknown=1), ledger()),
                (DIFFERENT, [], ledger(acknowledged=9), ledger()),
                (DIFFERENT, [], {"accounts": []}, ledger()),
                (EARLY_ALARM, [], ledger(), ledger(lost=1))]:
            finding = Finding(Witness(["db"], "store", "reads", "reader"), 10, missing, 0, "")
            outcome, text = compare(finding, data, data_at_cut)
            self.assertEqual(outcome, expected, text)

    def test_show_prints_the_scenario_that_a_seed_runs(self):
        shown = subprocess.check_output([sys.executable, "-B", Path(final_read.__file__), "--show", "7"], text=True)
        self.assertEqual(shown, final_read.Report(7).text)


if __name__ == "__main__":
    suite.main()
