"""longest_write_gap and time_to_EVENT equal what the event log says, in random systems and windows."""
import random

import suite
from harness import ProgramTest

SECOND = 10**9
SERVERS = ("kind: raft", "kind: etcd, like: etcd-3.5", "kind: zookeeper, like: zookeeper, tickTime: 200")


class Delays(ProgramTest):
    @suite.slow
    @suite.swept
    def test_the_metrics_agree_with_the_log(self):
        draw = random.Random(1)
        seen = set()
        for seed in suite.sample(range(1, 25), 12):
            begin, end = sorted(draw.sample(range(11), 2))
            faults = "".join(f"  - {{ at: {draw.randrange(1000, 9000)}ms, {draw.choice(('kill', 'pause'))}: server-{n},"
                             f" for: {draw.randrange(100, 4000)}ms }}\n" for n in (1, 2, 3))
            scenario = self.write("a.yaml", f"""orrery: 1
title: Delays
run_for: 10s
system:
  user: {{ kind: client, count: 2, arrivals: poisson rate=9/s, mix: {{ get: 50%, put: 50% }},
          calls: {{ server: {{ timeout: 200ms, balance: leader, retry: {{}} }} }} }}
  server: {{ {draw.choice(SERVERS)}, count: 3 }}
faults:
{faults}result: >
  {{longest_write_gap of user during {begin}s..{end}s}} {{time_to_became_leader of server during {begin}s..{end}s}}
""")
            self.orrery("batch", scenario, "--seeds", f"{seed}..{seed}", "--quiet", "--out", f"{seed}")
            gap, delay = (self.folder / f"{seed}/runs.csv").read_text().splitlines()[1].split(",")[-2:]
            self.orrery("run", scenario, "--seed", seed, "--quiet", "--trace", f"{seed}.orrery", codes=(0, 1))
            log = self.json_lines("log", f"{seed}.orrery", "--all", "--limit", 10**6)
            puts = {record["a"] for record in log if (record["kind"], record["name"]) == ("invoked", "put")}
            records = [record for record in log if begin * SECOND <= record["time_ns"] < end * SECOND
                       and (record["kind"] != "ok" or record["a"] in puts)]

            def times(kind, name=None, records=records):
                return [one["time_ns"] for one in records if one["kind"] == kind and name in (None, one["name"])]

            writes = [begin * SECOND, *times("ok"), end * SECOND]
            self.assertEqual(float(gap), max(after - before for before, after in zip(writes, writes[1:])))
            faults = times("fault_began")
            later = [time - faults[0] for time in times("event", "became_leader") if faults and time >= faults[0]]
            self.assertEqual(float(delay) if delay else None, later[0] if later else float("inf") if faults else None)
            seen.add((bool(faults), bool(later)))
        self.assertTrue(suite.IS_QUICK or len(seen) == 3)

    def test_an_event_that_the_nodes_cannot_record_is_refused(self):
        scenario = self.write("a.yaml", "orrery: 1\ntitle: A\nrun_for: 1s\nsystem: { a: { kind: raft } }\n"
                                        "result: '{time_to_standby_promoted of a}'\n")
        self.assertIn("have no event 'standby_promoted'", self.orrery("validate", scenario, codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
