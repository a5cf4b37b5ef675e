"""`orrery explain` on small systems whose causes are known."""
import re
import shlex
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

SYSTEM = """orrery: 1
title: A service with two instances
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=40/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, count: 2 }
  idle: { kind: service }
"""
RETRY = "--set", "system.user.calls.api.retry={ max_attempts: 2, backoff: 0ms..0ms }"
FIRST = "{ id: first, at: 1s, crash: api-1, for: 1s }"
DATABASE = """orrery: 1
title: A failover loses commits
run_for: 5s
system:
  user: { kind: client, mix: { put: 100% }, keys: uniform items=9, calls: { db: { timeout: 200ms, balance: leader } } }
  db: { kind: database, count: 3, failover: { after: 2s } }
faults: [{ at: 1s, partition: db-1 <-> db-2 and db-3 }, { at: 1500ms, crash: db-1 }]
"""
SHOP = """orrery: 1
title: A shop waits for its reviews
run_for: 10s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, workers: 4, calls: { reviews: { timeout: 1s } } }
  reviews: { kind: service, count: 2 }
faults: [{ during: 2s..6s, pause: reviews }]
"""
BROKER = """orrery: 1
title: A single replica loses unflushed messages
x-generated: true
run_for: 10s
system:
  shop: { kind: publisher, publishes_to: bus, arrivals: constant rate=30/s, request_timeout: 500ms }
  bus: { kind: broker, initial_delay: 100ms, flush: 5s, unclean_election: true }
  sink: { kind: consumer, subscribes_to: bus, start_from: earliest, request_timeout: 500ms }
faults: [{ at: 5500ms, pause: sink, for: 3s }, { at: 8s, crash: bus, for: 1s }]
"""


def with_faults(*faults):
    return f"{SYSTEM}faults: [{', '.join(faults)}]\n"


def lines(finding, kind):
    return [line for line in finding["lines"] if line["type"] == kind]


class Explain(ProgramTest):
    def explain(self, scenario, *options):
        return self.json("explain", self.write("scenario.yaml", scenario), *options)

    def causes(self, scenario, *options, position=0):
        finding = self.explain(scenario, "--causes-only", *options)["findings"][position]
        return [(line["faults"], line["amount"]) for line in lines(finding, "cause")]

    def test_a_healthy_run(self):
        report = self.explain(SYSTEM)
        self.assertEqual((report["findings"], report["summary"]), ([], "Nothing went wrong at seed 1, in 1 run."))

    def test_a_harmless_fault_is_no_cause_even_if_it_refers_to_the_cause(self):
        self.assertEqual(self.causes(with_faults(FIRST, "{ at: first - 1ms, crash: idle }")), [(["first"], 0)])

    def test_faults_that_do_harm_only_together(self):
        scenario = with_faults(FIRST, "{ id: second, at: 1s, crash: api-2, for: 1s }")
        self.assertEqual(self.causes(scenario, *RETRY), [(["first"], 0), (["second"], 0)])

    def test_a_surge_only_makes_the_harm_of_a_crash_worse(self):
        scenario = with_faults("{ id: more, at: 1s, overload: user, factor: 30, for: 1s }", FIRST)
        crash, surge = lines(self.explain(scenario, "--causes-only", "--set", "system.api.workers=9")["findings"][0],
                             "cause")
        self.assertRegex(crash["text"], "^the crash of api-1 at 1 s. Without it: none")
        self.assertRegex(surge["text"], "^the surge .* made it worse. Without it: 20 ")

    def test_two_settings_that_protect_data_only_together(self):
        finding = self.explain("""{ orrery: 1, title: Offline, run_for: 20s, system: { hub: { kind: mqtt-broker },
            meter: { kind: mqtt-client, connects_to: hub, topic: a, arrivals: constant rate=5/s },
            screen: { kind: mqtt-client, connects_to: hub, filter: a, qos: 0, keep_alive: 2s } },
            faults: [{ during: 2s..9s, isolate: screen }] }""")["findings"][0]
        self.assertRegex(lines(finding, "helps")[0]["text"], "^qos 2 .* session_expiry 1h .*: none")

    def test_a_configured_share_of_errors_is_a_cause_and_no_remedy(self):
        finding = self.explain(SYSTEM, "--set", "system.api.error_rate=20%")["findings"][0]
        self.assertEqual([(line["option"], line["amount"]) for line in lines(finding, "cause")],
                         [("--set system.api.error_rate=0%", 0)])
        self.assertNotIn("error_rate", str(lines(finding, "helps")))

    def test_a_surge_outruns_a_projection(self):
        finding = self.explain("""{ orrery: 1, title: Import, run_for: 12s, system: {
            user: { kind: client, arrivals: constant rate=40/s, mix: { put: 100% }, calls: { db: { timeout: 1s } } },
            db: { kind: service, data: key-value, workers: 9, service_time: 1ms },
            view: { kind: read-model, subscribes_to: db, projection: { service_time: uniform 10ms..20ms } } },
            faults: [{ during: 2s..5s, overload: user, factor: 4 }] }""")["findings"][0]
        self.assertIn("events came faster than view processed them", lines(finding, "how")[0]["text"])
        self.assertIn("projection.service_time=uniform 2.5ms..5ms", str(lines(finding, "helps")))

    @suite.slow
    def test_layers_of_retries_are_removed_together(self):
        finding = self.explain("""{ orrery: 1, title: Layers, run_for: 4s, system: {
            user: { kind: client, mix: { put: 100% }, calls: { api: { timeout: 9s, retry: { max_attempts: 2 } } } },
            api: { kind: service, workers: 99, calls: { db: { timeout: 200ms, retry: { max_attempts: 2 } } } },
            db: { kind: service, workers: 999, effects: true } },
            faults: [{ during: 1s..3s, slow: db, factor: 60 }] }""")
        self.assertIn("no retry on api → db, and likewise on user → api: none repeated", str(finding))

    @suite.slow
    def test_more_nodes_are_no_remedy_for_a_partition_of_named_ones(self):
        self.assertNotIn("system.db.count", str(self.explain(DATABASE)))

    def test_faults_that_each_suffice(self):
        scenario = with_faults(FIRST, "{ at: 1s, crash: idle }", "{ id: second, at: 1s, outage: api-1, for: 1s }")
        self.assertEqual(self.causes(scenario), [(["first", "second"], 0)])

    def test_faults_that_each_contribute(self):
        scenario = with_faults(FIRST, "{ id: second, at: 2510ms, crash: api-2, for: 500ms }")
        self.assertEqual(self.causes(scenario), [(["first"], 0)])
        self.assertEqual(self.causes(scenario, position=1), [(["second"], 0)])

    def test_each_episode_has_its_own_cause(self):
        scenario = with_faults(FIRST, "{ id: second, at: 5s, crash: api-2, for: 500ms }")
        for position, fault in enumerate(("first", "second")):
            self.assertEqual(self.causes(scenario, "--set", "run_for=7s", position=position), [([fault], 0)])

    def test_a_lag_is_compared_by_its_figure_below_the_threshold_too(self):
        faults = "faults: [{ id: nap, at: 5s, pause: sink, for: 1500ms }]"
        (cause, lag), = self.causes(BROKER.partition("faults:")[0] + faults)
        self.assertEqual(cause, ["nap"])
        self.assertTrue(0 < lag < 10**9)

    def test_a_fault_that_another_one_reverts(self):
        scenario = with_faults("{ id: first, at: 1s, pause: api-1 }", "{ at: 2s, heal: api-1 }")
        self.assertEqual(self.causes(scenario), [(["first"], 0)])

    def test_an_expectation_that_refers_to_the_nemesis(self):
        scenario = (f"{SYSTEM}"
                    "nemesis: { profile: rough, during: 1s..3s, of: api, kinds: [crash], down: 1, rate: 5/s }\n"
                    "expect: [{ metric: success_rate, during: nemesis..nemesis.end, at_least: 99% }]\n")
        self.assertEqual(self.causes(scenario, position=-1), [(["nemesis"], 0)])

    @suite.slow
    def test_load_and_design(self):
        scenario = with_faults("{ at: 1s, crash: idle }")
        overloaded = self.explain(scenario, "--set", "system.api.service_time=70ms")["findings"][0]
        self.assertEqual(lines(overloaded, "cause")[0]["option"], "--set system.user.arrivals.rate=20/s")
        self.assertIn("requests queued at one node of api", lines(overloaded, "how")[-1]["text"])
        self.assertEqual(lines(overloaded, "helps")[0]["option"], "--set system.api.count=4")
        broken = self.explain(scenario, "--set", "system.api.service_time=1h")["findings"][0]
        self.assertIn("without any fault", lines(broken, "cause")[0]["text"])
        self.assertIn("no remedy found", broken["lines"][-1]["text"])

    def test_a_remedy_that_turns_failures_into_waits_says_so(self):
        finding = self.explain(with_faults(FIRST))["findings"][0]
        retry = next(line for line in lines(finding, "helps") if ".retry=" in line["option"])
        self.assertIn("none failed", retry["text"])
        self.assertIn("requests were late", retry["adds"][0])

    @suite.slow
    def test_the_printed_command_repeats_a_run_of_the_harmed_variant(self):
        variants = "variants: [{ id: calm, set: { faults.first: none } }, { id: rough }]\n"
        arguments = self.write("it's mine.yaml", with_faults(FIRST) + variants), "--seed", "7", "--set", "run_for=3s"
        text = self.orrery("explain", *arguments, "--all", "--jobs", "1").stdout
        self.assertEqual(text, self.orrery("explain", *arguments, "--all", "--jobs", "3").stdout)
        command = shlex.split(text.splitlines()[-1].partition(": orrery ")[2])
        for line in self.json("explain", *arguments)["findings"][0]["lines"]:
            if line["option"]:
                self.assertIn(line["option"], text)
                run = self.json(*command, *shlex.split(line["option"]))["runs"][0]
                self.assertEqual((run["variant"], run["seed"]), ("rough", 7))
                failed = sum(one["amount"] for one in run["findings"] if one["kind"] == "failed_requests")
                self.assertEqual(failed, line["amount"])

    @suite.slow
    def test_the_limit_on_runs(self):
        for limit in (1, 2, 9):
            one, four = (self.explain(with_faults(FIRST), "--runs", str(limit), "--jobs", jobs) for jobs in "14")
            self.assertEqual(one, four)
            self.assertLessEqual(one["runs"], limit)
            self.assertIn("cut short", one["summary"])
            self.assertEqual("no cause was tested" in one["findings"][0]["lines"][0]["text"], limit == 1)

    @suite.slow
    def test_a_search_says_what_it_has_not_tried(self):
        notes = [line["text"] for line in lines(self.explain(SHOP, "--runs=1")["findings"][0], "note")]
        self.assertIn("the search ended before it tried any remedy", notes)
        self.assertNotIn("found", str(notes))
        variants = "variants: [{ id: sound }, { id: broken, set: { system.api.error_rate: 50% } }]\n"
        self.assertIn("cannot say whether anything goes wrong", self.explain(SYSTEM + variants, "--runs=1")["summary"])

    def test_an_untested_fault_is_no_all_clear(self):
        summary = self.explain(with_faults("{ id: late, at: 9s, crash: api-1 }"))["summary"]
        self.assertRegex(summary, "does not pass: the fault 'late': it did not strike")

    def test_a_setting_without_effect_is_neither_blamed_nor_tried(self):
        for options in ([], ["--set", "system.shop.acks=leader"]):
            run = self.json("run", self.write("broker.yaml", BROKER), *options)["runs"][0]
            self.assertEqual(run["findings"][0]["setting"], "flush: 5s")
        report = self.explain(BROKER)
        self.assertNotIn("unclean_election", str(report))
        self.assertIn("system.bus.flush=", lines(report["findings"][0], "helps")[0]["option"])

    def test_an_outage_and_background_errors_have_their_own_causes(self):
        for position, cause in enumerate(([(["first"], 0)], [([], 0)])):
            self.assertEqual(self.causes(with_faults(FIRST), "--set", "system.api.error_rate=10%", position=position),
                             cause)

    @suite.slow
    def test_a_loss_that_also_violates_an_invariant_is_explained_as_a_loss(self):
        finding = self.explain(DATABASE)["findings"][0]
        self.assertEqual(finding["evidence"], "data_lost")
        self.assertIn("--set system.db.commit=synchronous", lines(finding, "helps")[0]["option"])

    @suite.slow
    def test_a_hung_dependency_gets_a_breaker_that_closes_again(self):
        best = self.explain(SHOP)["remedies"][0]
        self.assertEqual(sorted(best["moves"]), ["circuit-breaker", "fallback"])
        self.assertEqual((best["figures"], best["seeds_helped"], best["seeds"]), ("173 → 0 failed", 2, 2))
        # The pause takes 40% of the run.
        self.assertRegex(best["price"], r"4\d% of answers were degraded")

    def test_nothing_helps_if_the_only_server_hangs_for_good(self):
        for arrivals in ("constant rate=40/s", "closed outstanding=4 think=20ms"):
            report = self.explain(with_faults("{ at: 1s, pause: api }"), "--set", f"system.user.arrivals={arrivals}")
            self.assertEqual(report["remedies"], [])
            self.assertIn("timeout 400ms", str(report["rejected"]))

    def test_retries_of_a_side_effect_come_with_idempotency_keys(self):
        report = self.explain("""{ orrery: 1, title: Mail, run_for: 10s, system: {
            user: { kind: client, arrivals: constant rate=40/s, mix: { put: 100% },
                    calls: { mail: { timeout: 200ms } } },
            mail: { kind: service, count: 2, workers: 9, effects: true } },
            faults: [{ during: 2s..5s, pause: mail }] }""")
        self.assertEqual(report["remedies"][0]["moves"][:2], ["retry", "idempotency-keys"])
        self.assertEqual({one["after"]["damaged"] for one in report["remedies"]}, {0})

    @suite.slow
    def test_a_remedy_uses_the_name_that_the_scenario_gives_a_setting(self):
        scenario = Path(__file__).with_name("killed-master.yaml").read_text()
        finding = self.explain(scenario, "--set", "run_for=16s")["findings"][0]
        self.assertIn("--set system.redis.cluster-node-timeout=1s", lines(finding, "helps")[0]["option"])
        self.assertIn("redis-2 replaced redis-1", " ".join(one["text"] for one in lines(finding, "how")))

    def test_findings_with_the_same_cause_share_a_block(self):
        scenario = with_faults(FIRST) + "expect: [{ metric: success_rate, at_least: 99% }]"
        text = self.orrery("explain", self.write("scenario.yaml", scenario), "--causes-only").stdout
        self.assertEqual(re.findall(r"(?m)^  (\w+)", text), ["cause", "also"])

    def test_failures_during_the_start_up_are_not_called_nothing(self):
        report = self.explain("""{ orrery: 1, title: Start, run_for: 9s, system: { db: { kind: raft, count: 3 },
            user: { kind: client, arrivals: constant rate=40/s, mix: { put: 100% },
                    calls: { db: { timeout: 50ms, balance: leader } } } } }""")
        self.assertRegex(report["summary"], "^Nothing major .* from user failed")

    def test_bad_input(self):
        file = self.write("scenario.yaml", SYSTEM)
        for options in (["--runs", "0"], ["--jobs", "0"], ["--seed", "x"], ["--variant", "x"], ["--set", "x=1"],
                        ["--set", "faults.more={ at: 1s, heal: api }"]):
            done = self.orrery("explain", file, *options, codes=(2,))
            self.assertEqual((done.stdout, bool(done.stderr)), ("", True))


if __name__ == "__main__":
    unittest.main()
