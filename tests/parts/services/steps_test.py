"""Alternatives, delays, background steps, error rates and settings without a limit, through the whole command."""
import random
from typing import Any

import suite
from mechanism_runs import Map, MechanismTest
from step_model import LEAVES, SERVICE_TIME, Model, draw_steps

LEAF = {"kind": "service", "workers": "unlimited", "service_time": "10ms"}


def system_of(steps: list[Any], rate: str = "20/s", workers: Any = "unlimited", **leaves: Map) -> Map:
    return {"user": {"kind": "client", "arrivals": f"poisson rate={rate}", "operation": "put", "calls": {"app": {}}},
            "app": {"kind": "service", "workers": workers, "service_time": f"{SERVICE_TIME}us",
                    "calls": {name: {} for name in leaves}, "handles": {"put": {"steps": steps}}}, **leaves}


class StepsTest(MechanismTest):
    @suite.slow
    @suite.swept
    def test_each_request_of_a_random_handler_ends_when_the_model_says(self) -> None:
        leaves = {name: {**LEAF, "service_time": f"{time}us", "error_rate": "100%" if name == "broken" else "0%"}
                  for name, time in LEAVES.items()}
        for seed in suite.sample(range(300), 20):
            rng = random.Random(seed)
            steps, workers = draw_steps(rng, 2), rng.randint(1, 3)
            arrivals = sorted(rng.sample(range(1, 200_000), 11) + [0])
            self.write("arrivals.csv", "time\n" + "".join(f"{time}us\n" for time in arrivals))
            system = system_of(steps, workers=workers, **leaves)
            system["user"]["arrivals"] = "trace file=arrivals.csv"
            model = Model(steps, workers, arrivals)
            with self.subTest(seed=seed, workers=workers, steps=steps):
                calls = self.figures(system, *(f"requests of {leaf}" for leaf in LEAVES), run_for="100s",
                                     options=("--trace", f"{seed}.orrery"))
                self.assertEqual(calls, [model.calls[leaf] for leaf in LEAVES])
                ends = self.sql(f"{seed}.orrery", "SELECT round(seconds * 1e6), kind = 'ok' FROM log "
                                                  "WHERE kind IN ('ok', 'failed', 'info') ORDER BY a")
                self.assertEqual([tuple(end) for end in ends], [model.ends[arrival] for arrival in arrivals])

    def test_alternatives_follow_their_weights_independently_of_their_chance(self) -> None:
        choice = {"one_of": [{"weight": 7, "call": "a"}, "b", {"weight": 2, "steps": []}], "chance": "50%", "times": 2}
        total, a, b = self.figures(system_of([choice], "1000/s", a=LEAF, b=LEAF),
                                   "requests of app", "requests of a", "requests of b")
        self.assertAlmostEqual(a / total, 0.7, delta=0.03)
        self.assertAlmostEqual(b / total, 0.1, delta=0.012)

    def test_delays_add_to_the_latency_of_an_m_m_1_queue_without_loading_it(self) -> None:
        system = system_of([{"delay": "exponential mean=30ms"}, {"work": "0ms"}, {"delay": "20ms"}], "100/s", 1)
        system["app"]["service_time"] = "exponential mean=5ms"
        latency, utilization = self.figures(system, "mean latency of user", "utilization of app", run_for="200s")
        self.assertAlmostEqual(latency / 1e9, 0.050 + 1 / (200 - 100), delta=0.001)
        self.assertAlmostEqual(utilization, 0.5, delta=0.015)

    def test_the_holder_of_a_lock_gets_through_its_delay(self) -> None:
        system = system_of([{"work": "1ms"}, {"delay": "7ms"}, {"work": "1ms"}, {"delay": "50ms"}], "300/s", 2)
        system["app"]["lock"] = {"per": "instance"}
        self.assertAlmostEqual(self.figures(system, "goodput of user")[0], 100, delta=2)

    def test_a_request_in_transit_arrives_after_its_timeout(self) -> None:
        system = system_of([{"call": "a", "delay": "30ms"}], a=LEAF)
        system["app"]["calls"]["a"] = {"timeout": "20ms", "retry": {"max_attempts": 2, "backoff": "0ms..0ms"}}
        success, sent, arrived = self.figures(system, "success_rate of user", "requests of app", "requests of a")
        self.assertEqual(success, 0)
        self.assertAlmostEqual(arrived, 2 * sent, delta=6)

    def test_a_handler_has_its_own_error_rate_before_its_calls(self) -> None:
        system = system_of(["a", {"error_rate": "50%"}], "500/s", a=LEAF)
        system["app"]["error_rate"] = "100%"
        system["app"]["handles"]["put"]["error_rate"] = "20%"
        system["app"]["handles"]["other"] = {}
        success, sent, called = self.figures(system, "success_rate of user", "requests of app", "requests of a")
        self.assertAlmostEqual(called / sent, 0.8, delta=0.025)
        self.assertAlmostEqual(success, 0.4, delta=0.025)

    def test_a_consumer_gets_a_failed_event_again(self) -> None:
        handler = {"error_rate": "30%", "steps": [{"call": "a", "wait": False}, {"delay": "1ms"}, {"error_rate": "50%"},
                                                  {"one_of": ["b"]}]}
        reader = {"kind": "subscriber", "subscribes_to": "bus", "workers": "unlimited", "retry_backoff": "1ms..1ms",
                  "calls": {"a": {}, "b": {}}, "handles": {"other": handler}}
        system = {**system_of(["bus"], "100/s", bus={"kind": "topic"}), "reader": reader, "a": LEAF, "b": LEAF}
        sent, a, b = self.figures(system, "requests of app", "requests of a", "requests of b")
        self.assertAlmostEqual(b / sent, 1, delta=0.02)
        self.assertAlmostEqual(a / sent, 2, delta=0.15)

    def test_a_background_step_outlasts_the_deadline_but_not_a_crash(self) -> None:
        system = system_of([{"steps": [{"delay": "3s"}, "a"], "wait": False}], a=LEAF)
        system["user"]["calls"]["app"] = {"deadline": "50ms"}
        stop = {"at": "1s", "stop": "user"}
        sent, called = self.figures(system, "requests of app", "requests of a", faults=[stop])
        self.assertEqual(called, sent)
        crash = {"at": "2s", "crash": "app", "for": "100ms"}
        self.assertEqual(self.figures(system, "requests of a", faults=[stop, crash]), [0])

    def test_a_call_without_a_timeout_waits_out_a_pause_unless_it_has_a_deadline(self) -> None:
        system, faults = system_of(["a"], a=LEAF), [{"at": "2s", "pause": "a", "for": "5s"}]
        success, longest = self.figures(system, "success_rate of user", "max latency of user", faults=faults)
        self.assertEqual(success, 1)
        self.assertAlmostEqual(longest / 1e9, 5, delta=0.2)
        system["app"]["calls"]["a"] = {"deadline": "100ms"}
        self.assertAlmostEqual(self.figures(system, "success_rate of user", faults=faults)[0], 0.5, delta=0.1)

    def words(self, *arguments: Any) -> str:
        return " ".join(self.orrery(*arguments, codes=(0, 1)).stdout.split())

    def test_findings_name_the_parallel_call_that_is_stuck(self) -> None:
        system = system_of([{"parallel": ["a", "b"]}], a=LEAF, b=LEAF)
        for fault, clause in (({"crash": "a"}, "called a while it was down"), ({"isolate": "a"}, "could not reach a"),
                              ({"slow": "a", "factor": 200}, "waited for the slow a")):
            self.assertIn(clause, self.words("run", self.scenario(system, faults=[{"at": "4s", **fault}])))

    def test_a_failed_background_call_is_no_cause_of_a_failure(self) -> None:
        system = system_of([{"call": "a", "wait": False}, "b"], a={**LEAF, "error_rate": "100%"},
                           b={**LEAF, "service_time": "1s"})
        system["user"]["calls"]["app"] = {"timeout": "200ms"}
        self.assertRegex(self.words("run", self.scenario(system)), r"Finding .*(to|for) b\b")

    def test_the_ledger_finds_a_lost_background_message_but_misses_no_alternative(self) -> None:
        store = {"kind": "database"}
        system = system_of([{"one_of": ["a", "b"]}, {"call": "bus", "wait": False, "delay": "300ms"}],
                           a=store, b=store, bus={"kind": "topic"})
        system["reader"] = {"kind": "subscriber", "subscribes_to": "bus"}
        expect = [{"invariants": "all"}]
        self.orrery("run", self.scenario(system, expect=expect))
        crashed = self.scenario(system, expect=expect, faults=[{"at": "2s", "crash": "app", "for": "1s"}])
        self.assertIn("violated: no-lost-writes", self.words("run", crashed))

    @suite.slow
    def test_explain_tries_policies_on_a_call_without_a_timeout(self) -> None:
        file = self.scenario(system_of([{"call": "a", "operation": "get"}], a={**LEAF, "count": 2}),
                             faults=[{"at": "4s", "pause": "a-1", "for": "3s"}])
        text = self.words("explain", file, "--all", "--jobs", 1).lower()
        for change in ("a timeout of", "a circuit breaker", "a bulkhead of", "retries at another instance"):
            self.assertIn(change, text)
        self.assertNotRegex(text, r"000,?000|workers instead")

    def test_products_get_no_timeout_or_a_note(self) -> None:
        file = self.scenario(system_of(["a"], a=LEAF))
        for product, text in (("envoy", "timeout: 0s"), ("nginx", "instead of none"),
                              ("resilience4j", "no time limiter")):
            self.assertIn(text, self.words("export", file, "--call", "app.a", "--to", product))

    def test_the_timer_of_a_call_without_a_timeout_is_never_due(self) -> None:
        file = self.scenario(system_of(["a"], a={**LEAF, "service_time": "1min"}), run_for="1s")
        self.run_despite_outages(file, "--trace", "s.orrery")
        self.assertIn("timer timeout never", self.words("state", "s.orrery", "--at", "1s"))

    def test_a_scenario_in_json_is_not_taken_for_traces(self) -> None:
        self.orrery("validate", self.scenario(system_of(["a"], a=LEAF), title="traceId",
                                              faults=[{"id": "down", "at": "1s", "crash": "a"}]))

    def test_wrong_steps_are_refused_at_their_place(self) -> None:
        for step, message in (({"one_of": []}, "at least one step"),
                              ({"one_of": [{"call": "a", "weight": 0}]}, "weight above 0"),
                              ({"call": "a", "weight": 2}, "remove 'weight'"),
                              ({"call": "a", "at_once": 2}, "remove 'at_once'"),
                              ({"call": "a", "error_rate": "1%"}, "has both"),
                              ({"work": "1ms", "delay": "1ms"}, "has both"),
                              ({"delay": "1ms", "on_failure": "ignore"}, "a delay cannot fail"),
                              ({"steps": [{"call": "a", "undo": "delete"}], "wait": False}, "remove 'undo'")):
            done = self.orrery("run", self.scenario(system_of([step], a=LEAF)), codes=(2,))
            self.assertRegex(done.stderr, rf"test.yaml:\d+:\d+: .*{message}")


if __name__ == "__main__":
    suite.main()
