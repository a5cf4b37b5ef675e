"""Recording and narrating change no result of a random system, and both forms of its run file read alike."""
import json
import os
import random

import suite
import sweep
from configuration import Configuration
from harness import VERDICTS, ProgramTest
from registry import Registry
from runner import scenario_text

SYSTEMS = int(os.environ.get("ORRERY_SYSTEMS", 10))


class Recordings(ProgramTest):
    def reading(self, seed, *flags):
        self.orrery("run", "s.yaml", f"--seed={seed}", "--until=8s", "--trace=r.orrery", *flags, codes=VERDICTS)
        meta = dict(self.sql("r.orrery", "SELECT key, value FROM meta"))
        rng = random.Random(seed)
        readers = [["log"], ["why", rng.randint(1, meta["records"])],
                   *(["state", "--json", f"--at={rng.randint(0, meta['end'])}ns"] for _ in range(3))]
        return [json.loads(meta["result"]),
                *(self.orrery(command, "r.orrery", *options).stdout for command, *options in readers)]

    @suite.slow
    @suite.sampled
    def test_a_narrated_run_with_rows_equals_a_quiet_packed_one(self):
        self.addCleanup(sweep.RUNNER.close)
        registry = Registry(self.program, sweep.RUNNER)
        for seed in suite.sample(range(1, SYSTEMS + 1), 2):
            configuration = Configuration(registry, seed)
            configuration.settle(sweep.RUNNER, run=False)
            self.write("s.yaml", scenario_text(configuration.scenario))
            with self.subTest(seed=seed):
                self.assertEqual(self.reading(seed), self.reading(seed, "--quiet", "--packed"))


if __name__ == "__main__":
    suite.main()
