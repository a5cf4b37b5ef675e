"""The kubelet's delay, the types of probes, terminating endpoints and the metrics of pods, in whole runs.

tests/measured compares the same rules with a running Kubernetes.
"""
import json
import unittest
from typing import Any

from random_deployment import Settings
from supervised_runs import FAST, USER, SupervisedRuns, fault, service


def real(**deployment: Any) -> Settings:
    return service(sync_period="1s", **deployment)


class KubeletDelay(SupervisedRuns):
    def time_until_ready(self, **deployment: Any) -> float:
        self.simulate({"web": real(**deployment)}, fault(5, "rolling-update"))
        return self.times("instance_ready", "web-2")[0] - 5

    def test_the_default_is_a_period_of_one_second(self) -> None:
        runs = [self.json("run", self.scenario({"web": web}, fault(1, "kill")))["runs"][0]["fingerprint"]
                for web in ({"kind": "service", "deployment": {}}, real(), service())]
        self.assertEqual([run == runs[0] for run in runs], [True, True, False])

    def test_a_challenge_has_the_same_delay(self) -> None:
        """The restart takes 0.3 s, which meets the goal only if the supervisor notices the exit at once."""
        goal = {"label": "Served", "metric": "success_rate", "of": "user", "at_least": "97%"}
        stage = {"id": "kill", "title": "A kill", "points": 100, "seeds": "1..5", "faults": [fault(5, "kill")]}
        part = {"id": "fast", "name": "Fast", "help": "Faster", "price": 1, "at": ["web"],
                "set": {"system.web.deployment.start_time": "100ms"}}
        for delay, code in ({}, 1), ({"sync_period": "0s"}, 0):
            web = {"kind": "service", "deployment": {"start_time": "300ms", "endpoint_delay": "0s", **delay}}
            start = {"run_for": "20s", "system": {"user": USER, "web": web}}
            self.write("challenge.yaml", json.dumps({
                "orrery-challenge": 1, "title": "Restart", "minutes": 5, "brief": "Serve.", "start": start, "budget": 1,
                "best_price": 1, "parts": [part], "goals": [goal], "stages": [stage], "hints": ["Start faster."],
                "explanation": "A fast start helps."}))
            self.write("design.yaml", json.dumps({"orrery": 1, "title": "Restart", **start}))
            self.orrery("grade", "challenge.yaml", "design.yaml", "--jobs=1", "--no-shrink", f"--out={code}",
                        codes=(code,))

    def test_a_new_process_is_probed_at_two_listings_and_then_in_each_period(self) -> None:
        noticed = self.time_until_ready()
        self.assertTrue(0.1 <= noticed <= 1.2, noticed)
        for start, probe, later in (("100ms", {}, 0), ("1150ms", {}, 1), ("3s", {}, 11),
                                    ("0s", {"period": "5s", "initial_delay": "5s"}, 6)):
            with self.subTest(start):
                self.assertAlmostEqual(self.time_until_ready(start_time=start, readiness_probe=probe), noticed + later)

    def test_a_startup_probe_keeps_to_the_creation_of_the_pod(self) -> None:
        self.assertEqual(self.time_until_ready(start_time="5s", startup_probe={"period": "2s"}, readiness_probe={}), 6)

    def test_each_step_of_a_rollout_takes_one_period(self) -> None:
        self.simulate({"web": real(rolling_update={"max_surge": 1, "max_unavailable": 0}) | {"count": 10}},
                      fault(5, "rolling-update"))
        times = self.times("instance_ready", "web-%")[10:]
        self.assertEqual([round(later - time, 1) for time, later in zip(times, times[1:])], [1] * 9)

    def test_a_killed_process_counts_as_ready_until_the_next_listing(self) -> None:
        self.simulate({"web": real()}, fault(5, "kill"))
        (restart,), (_, ready) = self.times("instance_starting"), self.times("instance_ready")
        self.assertTrue(5.1 <= restart <= 6.2, restart)
        self.assertEqual(self.times("instance_not_ready"), [restart])
        self.assertAlmostEqual(ready, restart + 1)


class ProbeTypes(SupervisedRuns):
    def liveness_failures(self, probe: Settings, *faults: Settings, users: Settings | None = None,
                          **deployment: Any) -> list[float]:
        web = service(liveness_probe={"period": "2s"} | probe, **deployment)
        self.simulate({**(users or {}), "web": web}, *faults, seconds=60)
        return self.times("liveness_failed")

    def test_only_a_request_notices_a_hang_or_errors(self) -> None:
        for verb in ("pause", "outage"):
            found = [bool(self.liveness_failures({"type": kind}, fault(5, verb)))
                     for kind in ("request", "tcp", "exec")]
            self.assertEqual(found, [True, False, False], verb)

    def test_a_tcp_probe_fails_when_the_listen_queue_is_full(self) -> None:
        (request,) = self.liveness_failures({}, fault(5, "pause"))
        (tcp,) = self.liveness_failures({"type": "tcp"}, fault(5, "pause"), listen_queue=8)
        self.assertAlmostEqual(tcp, request + 9 * 2)
        (busy,) = self.liveness_failures({"type": "tcp"}, fault(5, "pause"), users={"user": USER}, listen_queue=100)
        self.assertAlmostEqual(busy, request + 10, delta=2.1)

    def test_a_process_that_resumes_empties_its_listen_queue(self) -> None:
        pauses = [fault(start, "pause", lasts=15) for start in (5, 25)]
        self.assertEqual(self.liveness_failures({"type": "tcp"}, *pauses, listen_queue=8), [])

    def test_a_starting_process_refuses_a_connection_but_runs_a_command(self) -> None:
        found = [bool(self.liveness_failures({"type": kind}, fault(5, "kill"), start_time="20s"))
                 for kind in ("tcp", "exec")]
        self.assertEqual(found, [True, False])

    def test_a_probe_can_have_its_own_grace(self) -> None:
        (failure,) = self.liveness_failures({"grace": "4s"}, fault(5, "pause"))
        self.assertEqual(self.times("restarted"), [round(failure + 4, 1)])


class TerminatingPods(SupervisedRuns):
    def replace_all(self, *faults: Settings, unavailable: str = "100%", **deployment: Any) -> None:
        web = real(start_time="8s", readiness_probe=FAST, **deployment,
                   rolling_update={"max_surge": 0, "max_unavailable": unavailable})
        self.simulate({"user": USER, "web": web | {"count": 2}}, fault(2, "rolling-update"), *faults)

    def test_they_serve_until_a_new_pod_is_ready(self) -> None:
        self.replace_all(pre_stop="15s")
        self.assertEqual(self.successes(), 1)
        self.assertEqual(self.times("instance_unlisted"), self.times("instance_listed", "web-3"))

    def test_they_do_not_serve_beside_a_ready_pod(self) -> None:
        self.replace_all(pre_stop="15s", unavailable="1")
        self.assertEqual(self.times("instance_unlisted", "web-2"), [3])

    def test_they_leave_the_list_when_they_exit_or_fail_their_probe(self) -> None:
        self.replace_all(pre_stop="3s")
        self.assertEqual(self.times("instance_unlisted"), [6])
        self.assertEqual([self.successes(0, 4.9), self.successes(5.1, 10)], [1, 0])
        self.replace_all(fault(4, "pause", "web-1"), pre_stop="15s")
        self.assertAlmostEqual(self.times("instance_unlisted")[0], 6.5, delta=0.3)
        self.assertEqual(self.successes(7), 1)


class Strategies(SupervisedRuns):
    def roll(self, strategy: str, *faults: Settings, kind: Settings | None = None, **deployment: Any) -> None:
        web = service(start_time="2s", pre_stop="3s", readiness_probe=FAST, rolling_update={"strategy": strategy},
                      **deployment)
        user = USER | ({"mix": {"get": "100%"}} if kind else {})
        self.simulate({"user": user, "web": web | {"count": 3, **(kind or {})}}, *faults, seconds=40)

    def created(self) -> list[tuple[str, float]]:
        return list(self.sql("run.orrery", "SELECT node, round(seconds) FROM log WHERE name = 'instance_created'"))

    def test_recreate_ends_all_old_instances_before_it_creates_one(self) -> None:
        for kind in {}, {"data": "key-value"}:
            self.roll("recreate", fault(5, "rolling-update"), kind=kind)
            self.assertEqual(self.times("instance_terminating", "web-%"), [5] * 3)
            self.assertEqual([time for _, time in self.created()], [8] * 3)
            self.assertEqual([self.successes(0, 7.9), self.successes(8.1, 10), self.successes(12)], [1, 0, 1])

    def test_recreate_waits_for_an_instance_on_a_failed_machine(self) -> None:
        self.roll("recreate", fault(4, "crash", "web-2", lasts=16), fault(5, "rolling-update"))
        self.assertEqual([time for _, time in self.created()], [20] * 3)

    def test_a_stateful_set_replaces_one_instance_at_a_time_from_the_last(self) -> None:
        for strategy in "stateful-set", "parallel-stateful-set":
            self.roll(strategy, fault(5, "rolling-update"))
            self.assertEqual(self.created(), [("web-3", 8), ("web-2", 13), ("web-1", 18)])

    def test_a_bad_version_blocks_the_rollback_of_an_ordered_stateful_set(self) -> None:
        faults = fault(5, "rolling-update", set={"deployment.start_time": "1h"}), fault(15, "rollout-undo")
        for strategy, replaced in ("stateful-set", 1), ("parallel-stateful-set", 2):
            self.roll(strategy, *faults)
            self.assertEqual([node for node, _ in self.created()], ["web-3"] * replaced)

    def test_only_an_ordered_stateful_set_scales_one_instance_at_a_time(self) -> None:
        for strategy, step in ("stateful-set", 1), ("parallel-stateful-set", 0):
            self.roll(strategy, autoscale={"min": 5})
            self.assertEqual(self.created(), [("web-4", 0), ("web-5", 2 * step)])
            self.roll(strategy, autoscale={"max": 1})
            self.assertEqual([self.times("instance_terminating", f"web-{n}") for n in (1, 2, 3)],
                             [[], [3 * step], [0]])


class MetricsOfPods(SupervisedRuns):
    def pod(self, autoscale: Settings, sidecar: Settings | None = None) -> str:
        """The application uses 95% of its request, and its sidecar nearly nothing."""
        requests = {"resources": {"requests": {"cpu": "100m"}}}
        return self.scenario({
            "user": USER | {"arrivals": "constant rate=38/s", "calls": {"proxy": {"timeout": "1s"}}},
            "proxy": {"kind": "service", "beside": "web", "service_time": "0.05ms",
                      "calls": {"web": {"balance": "own", "timeout": "1s"}},
                      "deployment": requests if sidecar is None else sidecar},
            "web": service(autoscale={"min": 2, "period": "2s", "metric_age": "0s", **autoscale}, **requests) | {
                "count": 2, "service_time": "5ms"}}, seconds=5)

    def size(self, file: str) -> float:
        return float(self.json("run", file, "--measure=max_instances of web")["runs"][0]["measures"][0]["value"])

    def test_the_named_containers_count(self) -> None:
        for whose, size in (("itself", 4), ("web", 4), ("pod", 2), ("proxy", 2)):
            with self.subTest(whose):
                self.assertEqual(self.size(self.pod({"cpu": "50%", "cpu_of": whose})), size)

    def test_an_amount_needs_no_request(self) -> None:
        self.assertEqual(self.size(self.pod({"cpu_per_instance": "40m", "cpu_of": "pod"}, sidecar={})), 5)

    def test_a_sidecar_without_a_request_stops_the_autoscaler_and_gets_a_warning(self) -> None:
        file = self.pod({"cpu": "10%", "cpu_of": "pod"}, sidecar={})
        self.assertEqual(self.size(file), 2)
        self.assertIn("cannot scale by cpu", self.orrery("validate", file).stderr)

    def test_only_a_request_that_is_not_read_gets_a_warning(self) -> None:
        for whose, warnings in (("itself", 1), ("pod", 0), ("proxy", 1)):
            text = self.orrery("validate", self.pod({"cpu": "50%", "cpu_of": whose})).stderr
            self.assertEqual(text.count("warning:"), warnings, whose)

    def test_another_group_is_refused(self) -> None:
        text = self.orrery("validate", self.pod({"cpu": "50%", "cpu_of": "user"}), codes=(2,)).stderr
        self.assertRegex(text, r"test.yaml:1:\d+.*cpu_of: expected")


if __name__ == "__main__":
    unittest.main()
