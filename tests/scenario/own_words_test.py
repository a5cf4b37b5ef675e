"""A scenario that is written in everyday words either runs like its explicit form, or gets a hint that leads there."""
import math
import random
import re
import unittest
from statistics import NormalDist

import suite
from harness import ProgramTest

MIGRATION = """
  user: { kind: client, arrivals: constant rate=40/s, mix: { get: 50%, put: 50% }, calls: { edge: { timeout: 1s } } }
  edge: { kind: facade, captures: cdc, calls: { old: { timeout: 1s, retry: {} }, new: { timeout: 2s } } }
  old: { kind: service, data: key-value }
  new: { kind: database, count: 2 }
"""
MIRRORED = "calls: { old: { timeout: 1s }, new: { timeout: 2s } }"
KAFKA = """
  boss: { kind: controller }
  shop: { kind: publisher<<, publishes_to: log>> }
  mail: { kind: consumer<<, subscribes_to: log>> }
"""


class OwnWords(ProgramTest):
    def try_system(self, command, system, *options, codes=(0,)):
        self.write("s.yaml", f"orrery: 1\ntitle: Mine\nrun_for: 3s\nsystem:{system}\n")
        return self.orrery(command, "s.yaml", *options, codes=list(codes))

    def fingerprint(self, system, *options):
        return re.search(r"Fingerprint +(\w+)", self.try_system("run", system, *options, codes=(0, 1)).stdout)[1]

    def refusal(self, system):
        return self.try_system("validate", re.sub("<<.*?>>", "", system), codes=[2]).stderr

    def check_derived(self, system, *options):
        """The run is the same with and without the parts between << and >>."""
        self.assertEqual(self.fingerprint(re.sub("<<.*?>>", "", system), *options),
                         self.fingerprint(re.sub("<<|>>", "", system), *options))

    def test_a_sidecar_takes_the_count_of_its_application(self):
        self.check_derived("""
  app: { kind: client, count: 2, calls: { proxy: { timeout: 1s, balance: own } } }
  proxy: { kind: ambassador, beside: app<<, count: 3>>, calls: { web: { timeout: 1s } } }
  web: { kind: service }""", "--set=system.app.count=3")

    def test_a_migration_follows_its_facade(self):
        self.check_derived(MIGRATION + f"""
  cdc: {{ kind: change-capture<<, {MIRRORED}>> }}
  audit: {{ kind: reconciler<<, {MIRRORED}>> }}
  rollout: {{ kind: migration<<, facades: edge>> }}""")

    def test_a_capture_follows_the_facade_that_names_it(self):
        self.check_derived("""
  other: { kind: facade, calls: { a: { timeout: 1s }, b: { timeout: 1s } } }
  a: { kind: service }
  b: { kind: service }""" + MIGRATION + f"  cdc: {{ kind: change-capture<<, {MIRRORED}>> }}")

    def test_a_broker_calls_the_only_controller(self):
        call = ", calls: { boss: { timeout: 500ms, balance: leader } }"
        self.check_derived(KAFKA + f"  log: {{ kind: broker, count: 3, replication_factor: 3<<{call}>> }}")
        self.check_derived(KAFKA + f"  log: {{ kind: broker<<{call}>> }}")

    def test_a_setting_in_a_section_is_derived(self):
        self.check_derived("""
  job: { kind: scheduled-job, count: 2, election: { <<coordinator: store>> } }
  store: { kind: etcd }""")

    def test_an_open_choice_is_left_to_the_user(self):
        said = self.refusal(KAFKA + """
  log: { kind: broker, count: 3, replication_factor: 3 }
  spare: { kind: broker }
  deputy: { kind: controller }""")
        for text in ("lacks the key 'publishes_to'", "lacks the key 'subscribes_to'", "choose one with calls"):
            self.assertIn(text, said)

    def test_a_list_reads_like_a_text_with_commas(self):
        system = MIGRATION + """
  cdc: { kind: change-capture }
  rollout:
    kind: migration
    plan: [shadow, 25%, primary]
    guards: { metrics: [success_rate of user >= 99%, p99 latency of user <= 1s] }"""
        self.assertEqual(self.fingerprint(system), self.fingerprint(re.sub(r"[][]", '"', system)))

    @suite.slow
    def test_a_percentile_gives_the_sigma_that_python_computes(self):
        draw = random.Random(91)
        system = """
  user: { kind: client, calls: { web: { timeout: 1s } } }
  web: { kind: service, workers: 99, service_time: lognormal %s }"""
        for percent in (75, 95, 99, 99.9):
            median, high = sorted(draw.sample(range(1, 200), 2))
            sigma = math.log(high / median) / NormalDist().inv_cdf(percent / 100)
            expected = self.fingerprint(system % f"median={median}ms sigma={sigma:.15f}")
            self.assertEqual(self.fingerprint(system % f"median={median}ms p{percent}={high}ms"), expected)
            self.assertEqual(self.fingerprint(system % f"p50={median}ms p{percent}=1s",
                                              f"--set=system.web.service_time.p{percent}={high}ms"), expected)
        for arguments, text in [("median=9ms p99=8ms", "below the median"), ("median=9ms p100=1s", "between p50"),
                                ("median=9ms p10=1ms", "between p50"), ("median=9ms", "either sigma="),
                                ("median=9ms p50=9ms", "either sigma="),
                                ("median=9ms sigma=1 p99=1s", "either sigma=")]:
            self.assertIn(text, self.refusal(system % arguments))

    def test_an_everyday_kind_leads_to_kinds_that_exist(self):
        kinds = self.orrery("schema").stdout
        for word, hint in [("load-balancer", "kind: ambassador"), ("LoadBalancer", "kind: ambassador"),
                           ("queue", "kind: topic"), ("cache", "kind: shared-cache"), ("users", "kind: client"),
                           ("kafka", "kind: broker, like: kafka"), ("circuit-breaker", "{ breaker: ... }")]:
            said = self.refusal(f"\n  part: {{ kind: {word} }}")
            self.assertIn(hint, said)
            self.assertNotIn("did you mean", said)
            for kind in re.findall(r"`kind: ([a-z-]+)", said):
                self.assertIn(f'"{kind}"', kinds)

    def test_a_setting_of_another_kind_names_that_kind(self):
        self.assertIn("is a setting of kind migration", self.refusal("\n  edge: { kind: facade, cutover_timeout: 2s }"))

    def test_quotes_protect_the_commas_of_a_varied_value(self):
        system = MIGRATION + "  cdc: { kind: change-capture }\n  rollout: { kind: migration }"
        plans = """"shadow, 60%, primary" , primary,'60%, primary'"""
        said = self.try_system("batch", system, f"--vary=system.rollout.plan={plans}", "--seeds=1..2", "--out=b",
                               "--measure=success_rate of user").stdout
        self.assertIn("3 levels", said)
        self.assertIn("shadow, 60%, primary", said)

    def test_retries_lead_to_the_policy_of_a_call(self):
        system = "\n  web: { kind: service }\n  user: { kind: client, %s calls: { web: { %s timeout: 1s } } }"
        self.assertIn("calls: { TARGET: { retry: ... } }", self.refusal(system % ("retries: 3,", "")))
        self.assertIn("did you mean 'retry'?", self.refusal(system % ("", "retries: 3,")))
        self.assertRegex(self.refusal(system % ("", "retry: 3,")), "such as { (max_)?attempts")


if __name__ == "__main__":
    unittest.main()
