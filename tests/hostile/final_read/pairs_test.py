"""Every kind of consumer reads every kind of source under a fault, and the ledger agrees with a final read."""
import itertools
import json

import final_read
import suite
from agreement import NO_EVIDENCE
from harness import ProgramTest
from pair_generator import OWN_BROKERS, SOURCES, PairDesign

Case = tuple[str, str, str, str]


class Pairs(ProgramTest):
    def kinds_with(self, setting: str) -> list[str]:
        definitions = json.loads(self.orrery("schema").stdout)["$defs"]
        return [name.removeprefix("group-") for name, kind in definitions.items()
                if name.startswith("group-") and setting in kind.get("properties", {})]

    def check(self, cases: list[Case]) -> None:
        for seed, case in suite.sample(list(enumerate(cases)), 4):
            with self.subTest(case):
                design = PairDesign(seed, *case)
                report = final_read.Report(seed, design)
                self.assertEqual(report.failures(), [], report.text)
                [outcome] = [outcome for outcome, groups, _ in report.accounts if groups == design.consumer]
                self.assertNotEqual(outcome, NO_EVIDENCE, report.text)

    @suite.slow
    @suite.sampled
    def test_every_consumer_reads_every_source(self) -> None:
        verbs = itertools.cycle(["crash", "stop", "isolate"])
        pairs = itertools.product(self.kinds_with("subscribes_to"), SOURCES, ["source", "consumer"])
        self.check([(kind, source, next(verbs), victim) for kind, source, victim in pairs])

    @suite.slow
    @suite.sampled
    def test_the_next_leader_takes_over(self) -> None:
        kinds = [kind for kind in self.kinds_with("subscribes_to") if kind in self.kinds_with("election")]
        self.check([(kind, source, verb, "leader") for kind in kinds
                    for source in sorted({"service", "event-store", "broker", OWN_BROKERS.get(kind, "broker")})
                    for verb in ("crash", "stop", "isolate")])

    @suite.slow
    @suite.sampled
    def test_every_consumer_records_the_same_events_with_every_source(self) -> None:
        for kind, source in suite.sample(list(itertools.product(self.kinds_with("subscribes_to"), SOURCES)), 4):
            with self.subTest((kind, source)):
                design = PairDesign(1, kind, source, "crash", "source")
                file = self.write("pair.yaml", final_read.scenario_text(design.scenario))
                self.orrery("run", file, "--trace", "pair.orrery", "--quiet", codes=(0, 1, 4))
                query = f"SELECT DISTINCT a FROM log WHERE node LIKE '{design.consumer}-%' AND name = "
                begun, done = (set(self.sql("pair.orrery", f"{query}'message_{step}'")) for step in ("begun", "done"))
                self.assertTrue(done)
                self.assertLessEqual(done, begun)


if __name__ == "__main__":
    suite.main()
