"""A pasted section of Envoy has its effect, or is refused."""
import unittest
from typing import Any

from harness import ProgramTest

SCENARIO = """orrery: 1
title: Envoy in front of three servers
run_for: 8s
system:
  app: {{ kind: client, arrivals: constant rate=50/s, calls: {{ proxy: {{ timeout: 5s }} }} }}
  proxy: {{ kind: ambassador, like: envoy, calls: {{ backend: }}, {settings} }}
  backend: {{ kind: service, count: 3, {backend} }}
faults: [{faults}]
"""
PASTED = """name: backend, type: STRICT_DNS, lb_policy: LEAST_REQUEST, least_request_lb_config: { choice_count: 3 },
    stream_idle_timeout: 300s, max_connection_duration: 0s,
    retry_policy: { retry_on: "connect-failure,refused-stream,unavailable,cancelled,retriable-status-codes",
      num_retries: 2, retriable_status_codes: [429, 503], host_selection_retry_max_attempts: 5,
      retry_host_predicate: [{ name: envoy.retry_host_predicates.previous_hosts, typed_config: { "@type": a.B } }] },
    circuit_breakers: { thresholds: [{ priority: DEFAULT, track_remaining: true },
                                     { priority: HIGH, max_retries: 9 }] },
    health_checks: [{ timeout: 1s, interval: 5s, no_traffic_interval: 5s, unhealthy_threshold: 2, healthy_threshold: 1,
      event_log_path: /dev/stdout,
      http_health_check: { path: /health, host: backend, expected_statuses: [{ start: 200, end: 400 }] } }],
    outlier_detection: { enforcing_consecutive_5xx: 100, success_rate_stdev_factor: 1500,
                         max_ejection_time_jitter: 0s }"""
ERRORS = "{ during: 2s..4s, outage: backend-1, status: %d }"


class EnvoySections(ProgramTest):
    def scenario(self, settings: str, faults: str = "", backend: str = "service_time: 5ms") -> Any:
        return self.write("envoy.yaml", SCENARIO.format(settings=settings, faults=faults, backend=backend))

    def figure(self, measure: str, *parts: str) -> Any:
        return self.json("run", self.scenario(*parts), "--measure", measure)["runs"][0]["measures"][0]["value"]

    def test_sections_with_harmless_keys_run_in_silence(self) -> None:
        done = self.orrery("run", self.scenario(PASTED))
        self.assertEqual(done.stderr, "")
        self.assertNotIn("Caveat", done.stdout)

    def test_a_misspelt_ambiguous_or_unmodelled_key_is_refused(self) -> None:
        for settings, message in {
                "retry_policy: { retry_on: 5xx, num_retrys: 5 }": "did you mean 'num_retries'",
                "retry_on: conect-failure": "'conect-failure'",
                "idle_timeout: 4s": "ambiguous(.|\\n)*common_http_protocol_options.idle_timeout",
                "outlier_detection: { enforcing_consecutive_5xx: 50 }": r"left_out: \[outlier_detection.enforcing_cons",
                "circuit_breakers: { thresholds: [{}, { max_requests: 2 }] }": "only the first item"}.items():
            with self.subTest(settings):
                self.assertRegex(self.orrery("validate", self.scenario(settings), codes=(2,)).stderr, message)

    def test_a_rejection_is_retried_only_as_a_503(self) -> None:
        for policy, is_retried in (("retry_on: 'connect-failure,refused-stream'", False),
                                   ("retry_on: refused-stream", False),
                                   ("retry_on: retriable-status-codes, retriable_status_codes: [429]", False),
                                   ("retry_on: reset, retriable_status_codes: [503]", False),
                                   ("retry_on: retriable-status-codes, retriable_status_codes: [429, 503]", True)):
            with self.subTest(policy):
                retries = self.figure("upstream_retries of proxy", f"retry_policy: {{ {policy}, num_retries: 2 }}", "",
                                      "workers: 1, queue: { limit: 1 }, service_time: 100ms")
                self.assertEqual(retries > 0, is_retried)

    def test_the_stream_idle_timeout_ends_a_silent_request(self) -> None:
        for limit, rate in (("1s", 0), ("0s", 1)):
            self.assertEqual(self.figure("success_rate of app", f"timeout: 0s, stream_idle_timeout: {limit}", "",
                                         "workers: 100, service_time: 2s"), rate)

    def test_each_outlier_rule_counts_its_own_failures(self) -> None:
        local = "split_external_local_origin_errors: true, enforcing_consecutive_5xx: 0"
        gateway = "enforcing_consecutive_gateway_failure: 100, enforcing_consecutive_5xx: 0"
        killed = "{ at: 2s, kill: backend-1 }"
        for rules, fault, ejections in (
                ("consecutive_5xx: 5", ERRORS % 500, 1), (local, ERRORS % 503, 0), (local, killed, 1),
                (gateway, ERRORS % 500, 0), (gateway, ERRORS % 503, 1), (gateway, killed, 1),
                ("split_external_local_origin_errors: true, enforcing_consecutive_local_origin_failure: 0", killed, 0)):
            with self.subTest(rules, fault=fault):
                section = f"outlier_detection: {{ {rules}, max_ejection_percent: 100 }}"
                self.assertEqual(self.figure("ejections of proxy", section, fault), ejections)


if __name__ == "__main__":
    unittest.main()
