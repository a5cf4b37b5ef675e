"""Probes, restarts and pods in whole runs, and how faults combine with them."""
import unittest
from pathlib import Path

import suite
from supervised_runs import EVENTS, FAST, USER, WORKER, SupervisedRuns, fault, pod, service


class LifecycleTest(SupervisedRuns):
    def test_a_killed_or_stopped_process_comes_back_with_a_growing_delay(self) -> None:
        self.simulate({"web": service(start_time="1s", restart={"backoff": "2s"})},
                      fault(1, "kill"), fault(5, "stop"), fault(10, "kill"), fault(16, "kill"), fault(18, "restart"))
        self.assertEqual(self.times("restarted"), [2, 8, 15, 19])

    def test_a_fault_with_an_end_keeps_the_process_down(self) -> None:
        self.simulate({"web": service(start_time="1s")},
                      fault(1, "kill", lasts=3), fault(10, "stop", lasts=3), fault(20, "crash", lasts=3))
        self.assertEqual(self.times("restarted"), [5, 14, 24])

    def test_an_instance_on_a_crashed_machine_stays_listed_and_is_replaced_later(self) -> None:
        self.simulate({"web": service(readiness_probe={})}, fault(1, "crash", "web-1"), seconds=360)
        self.assertEqual(self.times("instance_unlisted"), [52])
        self.assertEqual(self.times("instance_ready", "web-2"), [351])

    def test_a_delayed_instance_is_not_listed_before_its_start(self) -> None:
        self.simulate({"user": USER, "web": service(start_time="1s", readiness_probe=FAST) | {"count": 2}},
                      fault(5, "start", "web-1"))
        self.assertEqual((self.times("instance_listed"), self.successes()), ([7], 1))

    def test_a_group_that_starts_late_can_use_its_spare_nodes(self) -> None:
        self.simulate({"web": service()}, fault(2, "start"), fault(3, "crash"), fault(4, "restart"),
                      fault(5, "rolling-update"))
        self.assertEqual(self.times("started", "web-%"), [2, 5])

    def test_a_process_starts_when_a_platform_turns_its_host_on(self) -> None:
        platform = Path(__file__).resolve().parents[2] / "engine/platforms/churn.xml"
        file = self.scenario({host: service(start_time="1s") | {"on": [host]} for host in ("flaky", "late")})
        self.orrery("run", file, "--set", f"network.platform={platform}", "--trace", "run.orrery")
        self.assertEqual((self.times("restarted", "flaky-%"), self.times("started", "late-%")), ([4.5], [2]))

    def test_a_liveness_probe_cures_a_hang_and_why_names_it(self) -> None:
        supervised = service(liveness_probe=FAST, grace="3s")
        for web in (supervised, supervised | WORKER, supervised | {"kind": "database"}):
            with self.subTest(web["kind"]):
                self.simulate({"web": web, **EVENTS}, fault(2, "pause", lasts=20), fault(20, "pause", lasts=9))
                failures = self.times("liveness_failed")
                self.assertEqual(len(failures), 2)
                self.assertEqual(self.times("restarted"), [round(time + 3, 1) for time in failures])
                self.assertRegex(self.orrery("why", "run.orrery", "restarted").stdout,
                                 r"(?s)(?=.*pause)(?=.*liveness probe)")

    def test_only_a_probe_that_calls_a_dependency_notices_a_partition(self) -> None:
        for steps, failures in (([], 0), (["db"], 1)):
            web = service(readiness_probe=FAST) | {"calls": {"db": {"timeout": "100ms"}},
                                                   "handles": {"health": {"steps": steps}, "get": {"steps": ["db"]}}}
            self.simulate({"web": web, "db": {"kind": "service"}}, fault(2, "isolate", lasts=5))
            self.assertEqual(len(self.times("instance_not_ready")), failures)
            self.assertEqual(len(self.times("instance_ready")), 1 + failures)

    def test_a_throttled_process_misses_even_a_probe_that_does_not_queue(self) -> None:
        for limit, is_throttled in (("100m", True), ("4", False)):
            web = service(readiness_probe=FAST | {"queued": False},
                          resources={"cpu_period": "1s", "limits": {"cpu": limit}})
            self.simulate({"user": USER, "web": web | {"service_time": "50ms"}})
            self.assertEqual(bool(self.times("probe_timed_out")), is_throttled)

    def test_a_startup_probe_protects_a_slow_start(self) -> None:
        for more, restarts in (({}, []), ({"startup_probe": FAST | {"failure_threshold": 20}}, [6])):
            self.simulate({"web": service(start_time="5s", liveness_probe=FAST, **more)}, fault(1, "kill"))
            self.assertEqual(self.times("restarted"), restarts)

    def test_configuration_survives_restarts_and_reaches_new_instances(self) -> None:
        web = service() | {"kind": "ambassador", "calls": {"db": {"timeout": "10ms"}}}
        self.simulate({"user": USER, "web": web, "db": {"kind": "service", "service_time": "50ms"}},
                      fault(2, "configure", set={"calls.db.timeout": "500ms"}), fault(4, "kill"),
                      fault(10, "rolling-update"))
        self.assertEqual([self.successes(0, 1.5), self.successes(6, 9), self.successes(15)], [0, 1, 1])

    def test_a_plain_sidecar_starts_late_and_stops_early(self) -> None:
        self.simulate(pod(), fault(2, "rolling-update"))
        self.assertEqual(self.times("started", "web-2") + self.times("started", "proxy-2"), [3, 6])
        self.assertEqual(self.times("crashed", "proxy-1") + self.times("crashed"), [3, 5])
        self.assertEqual(self.successes(3.1, 5.9), 0)

    def test_a_pod_is_ready_only_with_its_sidecar(self) -> None:
        self.simulate(pod(readiness_probe=FAST), fault(2, "kill", "proxy"))
        self.assertEqual((self.times("instance_not_ready"), self.times("instance_ready")), ([2], [0, 6]))

    def test_a_native_sidecar_starts_first_and_stops_last(self) -> None:
        self.simulate(pod(sidecar="native"), fault(2, "rolling-update"))
        self.assertEqual(self.times("started", "proxy-2") + self.times("started", "web-2"), [6, 7])
        self.assertEqual(self.times("crashed") + self.times("stopping", "proxy-1"), [9, 9])
        self.assertEqual(self.successes(), 1)

    def test_each_fault_reaches_all_groups_of_a_process(self) -> None:
        system = {"web": service(), "worker": service(same_process=True) | {"beside": "web"}}
        self.simulate(system, fault(1, "kill", "worker"), fault(3, "stop", lasts=1), fault(5, "crash", "worker", 1),
                      fault(8, "pause", "worker", 1))
        for node in ("web-1", "worker-1"):
            self.assertEqual([self.times(name, node) for name in ("crashed", "restarted", "paused", "resumed")],
                             [[1, 3, 5], [1, 4, 6], [8], [9]])

    def test_incident_a_poison_event_crashes_the_process_that_also_serves_the_web(self) -> None:
        for on_failure, is_shared, is_down in (("crash", True, True), ("skip", True, False), ("crash", False, False)):
            worker = WORKER | {"beside": "web", "poison_rate": "2%", "max_attempts": 1, "on_failure": on_failure,
                               **({"deployment": {"same_process": True}} if is_shared else {})}
            self.simulate({"user": USER, "web": service(start_time="2s"), **EVENTS, "worker": worker}, seconds=60,
                          accept="lost writes at worker" if on_failure == "skip" else "")
            self.assertEqual(bool(self.times("restart_delayed")), is_down)
            self.assertAlmostEqual(self.successes(30, 58), 0 if is_down else 1, delta=0.3 if is_down else 0)

    @suite.slow
    def test_incident_probes_wait_in_the_same_queue_as_requests(self) -> None:
        user = {"kind": "client", "arrivals": "poisson rate=40/s", "calls": {"lb": {"timeout": "30s"}}}
        for is_queued in (True, False):
            web = service(start_time="5s", liveness_probe={"period": "2s", "initial_delay": "6s", "queued": is_queued})
            self.simulate({"user": user, "lb": {"kind": "ambassador", "calls": {"web": {"timeout": "30s"}}},
                           "web": web | {"count": 3, "service_time": "50ms"}},
                          fault(10, "overload", "user", 15, factor=3), seconds=60)
            self.assertEqual(len(self.times("restarted", "web-%")) >= 3, is_queued)
            if is_queued:
                self.assertIn("liveness probe", self.orrery("why", "run.orrery", "restarted").stdout)
            self.assertAlmostEqual(self.successes(10, 35), 0.5 if is_queued else 1, delta=0.2 if is_queued else 0)

    def test_metrics_count_restarts_and_ready_time(self) -> None:
        file = self.scenario({"web": service(start_time="3s", readiness_probe={"period": "1s"}) | {"count": 2}},
                             fault(5, "kill", "web-1"))
        figures = {"restarts": 1, "probe_failures": 3, "ready_instances": 1.9, "min_ready_instances": 1}
        run = self.json("run", file, *(f"--measure={name} of web" for name in figures))["runs"][0]
        self.assertEqual([round(measure["value"], 3) for measure in run["measures"]], list(figures.values()))

    def test_settings_that_would_be_ignored_are_refused(self) -> None:
        for group, text in ((service(liveness_probe={"queued": False, "operation": "get"}), "only a queued probe"),
                            (service(liveness_probe={"operation": "get"}) | WORKER, "only a service"),
                            (service(same_process=True, grace="1s") | {"beside": "web"}, "with same_process"),
                            (service() | WORKER | {"on_failure": "crash", "max_attempts": 1, "restart_after": "1s"},
                             "deployment.restart")):
            file = self.scenario({"web": service(), "other": group, **EVENTS})
            self.assertRegex(self.orrery("validate", file, codes=(2,)).stderr, rf"(?s)test.yaml:1:\d+.*{text}")


if __name__ == "__main__":
    unittest.main()
