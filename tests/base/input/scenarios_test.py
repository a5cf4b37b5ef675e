"""Ordinary forms of YAML and JSON in scenario and experiment files."""
import json

import suite
from input_case import QUEUE, InputCase, changed

SHARED = """orrery: 1
title: Shared settings
run_for: 2s
x-service: &service
  kind: service
  workers: 1
  service_time: &slow 50ms
system:
  one: &user { kind: client, arrivals: poisson rate=20/s, calls: { a: &call { timeout: 1s } } }
  two: { <<: *user, calls: { b: *call } }
  a: *service
  b:
    workers: 3
    <<: [{ service_time: *slow }, *service]
"""
SPELT_OUT = """orrery: 1
title: Shared settings
run_for: 2s
system:
  one: { kind: client, arrivals: poisson rate=20/s, calls: { a: { timeout: 1s } } }
  two: { kind: client, arrivals: poisson rate=20/s, calls: { b: { timeout: 1s } } }
  a: { kind: service, workers: 1, service_time: 50ms }
  b: { kind: service, workers: 3, service_time: 50ms }
"""


class Forms(InputCase):
    @suite.long
    def test_forms_of_the_same_scenario(self):
        tree = {"$schema": "orrery.json", "orrery": 1, "title": "A \U0001F600 queue", "run_for": "4s", "faults": None,
                "system": {"user": {"kind": "client", "arrivals": "poisson rate=5/s",
                                    "calls": {"server": {"timeout": "2s"}}},
                           "server": {"kind": "service", "workers": 2.0, "service_time": "exponential mean=2ms"}}}
        plain = self.fingerprint(QUEUE)
        for text in [
            "// A comment\n" + json.dumps(tree, indent="\t"),
            json.dumps(tree, separators=(",", ":")),
            QUEUE.replace("\n", "\r"),
            QUEUE.replace(" ", "\u00a0"),
            QUEUE.replace("\n", "\r\n").encode("utf-16"),
            "---\n" + QUEUE + "faults:\n#  - { at: 1s, crash: server }\nexpect:\nnetwork:\nnemesis:\n---\n",
            QUEUE + "story: |\n  Text\n  \twith a tab and a [\n\t# a comment\n",
            QUEUE + "network: {\n\tbandwidth: 10Gbps,\n\tlatency: 50 µs }\n",
            QUEUE + "network: { bandwidth: 10Gb/s }\n",
            QUEUE + "network: { bandwidth: 1.25 GBps }\n",
            changed(QUEUE, "kind: service", "kind: service\n    effects: False"),
            changed(QUEUE, "4s", "4 s").replace("5/s", "5 /s").replace("mean=2ms", "mean = 2e-3 s"),
            changed(QUEUE, "exponential mean=2ms", "exponential mean=2\u00a0ms"),
        ]:
            with self.subTest(text):
                self.assertEqual(self.fingerprint(text), plain)

    def test_spaces_and_exponents_in_ranges_and_instants(self):
        def scenario(range_, instant):
            return (changed(QUEUE, "exponential mean=2ms", "uniform " + range_)
                    + f"faults:\n  - {{ at: {instant}, pause: server, for: 1s }}\n")
        self.assertEqual(self.fingerprint(scenario("1 ms .. 3 ms", "1e+3 ms + .5 s")),
                         self.fingerprint(scenario("1ms..3ms", "1.5s")))

    def test_one_argument_of_a_value_with_spaces_can_be_set(self):
        self.assertEqual(self.fingerprint(changed(QUEUE, "mean=2ms", "mean = 9 ms"),
                                          "--set", "system.server.service_time.mean=2 ms"), self.fingerprint(QUEUE))

    def test_ambiguous_text_is_refused_with_its_cause(self):
        for text, cause in [
            (changed(QUEUE, "4s", "1.5m"), "'m' is ambiguous: write 'min' for minutes"),
            (changed(QUEUE, "workers: 2", "workers: 1,000"), "the comma is ambiguous: write 1000"),
            (changed(QUEUE, "workers: 2", "workers: 1.000"), "the point is ambiguous"),
            (changed(QUEUE, "timeout: 2s", "timeout: 1,500ms"), "the comma splits '1,500ms'"),
            (QUEUE + "knobs: [{ path: system.server.workers, values: [1,500, 2,500] }]", "the comma splits '1,500'"),
            (QUEUE + "network: { bandwidth: 10mbps }", "write 'Mbit/s' for bits or 'MB/s' for bytes"),
            (changed(QUEUE, "exponential mean=2ms", "uniform 0ms...5ms"), "separate the two bounds"),
            (changed(QUEUE, "workers: 2", "workers:"), "found nothing"),
            ("```yaml\n" + QUEUE + "```\n", "s.yaml:1:1: error: this line is a Markdown code fence"),
            (changed(QUEUE, "kind: service", "kind: none").replace("\n", "\r"), "s.yaml:10:11: error"),
        ]:
            with self.subTest(text):
                self.assert_refused(text, cause)


class Anchors(InputCase):
    def test_aliases_and_merge_keys_are_copies(self):
        self.assertEqual(self.fingerprint(SHARED), self.fingerprint(SPELT_OUT))

    @suite.long
    def test_an_override_changes_one_use_only(self):
        for path in ("one.calls.a.timeout", "two.calls.b.timeout", "a.service_time", "b.service_time"):
            with self.subTest(path):
                expected = self.fingerprint(SPELT_OUT, "--set", f"system.{path}=10ms")
                self.assertEqual(self.fingerprint(SHARED, "--set", f"system.{path}=10ms"), expected)
                variant = f"variants: [{{ id: v, set: {{ system.{path}: 10ms }} }}]"
                self.assertEqual(self.fingerprint(SHARED + variant, "--variant", "v"), expected)

    def test_errors_point_at_the_text_to_change(self):
        for old, new, cause in [
            ("workers: 1", "workers: none", "s.yaml:6:12: error: workers"),
            ("workers: 3", "workers: *slow", "s.yaml:13:14: error: workers: expected a whole number"),
            ("&slow 50ms", "&slow 50", "s.yaml:7:23: error: service_time"),
            ("a: *service", "a: *servcie", "s.yaml:11:6: error: no anchor of this name"),
            ("<<: *user", "<<: *slow", "s.yaml:10:14: error: <<: expected an alias of a map"),
            ("timeout: 1s", "timeout: *call", "this alias is inside the anchor that it refers to"),
            ("x-service", "service", "write 'x-service'"),
        ]:
            with self.subTest(new):
                self.assert_refused(changed(SHARED, old, new), cause)

    def test_expansion_is_limited(self):
        wide = "".join(f"x-{i + 1}: &a{i + 1} [{', '.join([f'*a{i}'] * 10)}]\n" for i in range(12))
        self.assert_refused(QUEUE + "x-0: &a0 x\n" + wide, "the aliases expand to more than 100000 values")
        self.assert_refused(QUEUE + f"x-0: &a0 {'x' * 5000}\n" + wide, "the aliases expand to more than 4 MiB")
        deep = "".join(f"x-{i + 1}: &a{i + 1} [*a{i}]\n" for i in range(40))
        self.assert_refused(QUEUE + "x-0: &a0 x\n" + deep, "nested deeper than 32 levels")

    def test_an_experiment_file_has_the_same_forms(self):
        self.write("s.yaml", SPELT_OUT)
        self.write("e.experiment.yaml", "\r".join([
            "experiment: 1", "title: Pairs", "scenario: s.yaml", "seeds: 1..2", "judged: False", "published:",
            "measures: [mean latency of one]", "x-times: &times [5 ms, 10 ms, 20 ms]",
            "vary: [{ system.a.service_time: *times, system.b.service_time: *times }]"]))
        done = self.orrery("validate", "e.experiment.yaml")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("6 runs", done.stdout)


if __name__ == "__main__":
    suite.main()
