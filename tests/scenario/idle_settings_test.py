"""A setting that cannot take effect is an error, and no command writes one."""
import unittest

from harness import ProgramTest

TEXT = """orrery: 1
title: Idle
run_for: 2s
system:
  user: { kind: client, arrivals: constant rate=20/s, operation: put, calls: { web: { timeout: 1s } } }
  web: { kind: service, WEB }
  db: { kind: service }
"""
OWN = "handles: { put: { service_time: 30ms, error_rate: 1% } }"
CODEL = "queue: { discipline: codel, target: 9ms }"


class IdleSettings(ProgramTest):
    def file(self, web: str, more: str = "") -> str:
        self.write("a.yaml", TEXT.replace("WEB", web) + more)
        return "a.yaml"

    def errors(self, *arguments: str) -> str:
        return str(self.orrery(*arguments, codes=(2,)).stderr)

    def test_a_default_that_every_handler_or_step_overrides(self) -> None:
        steps = "handles: { put: { steps: [{ call: db, times: 2, operation: get }] } }"
        for key, web in [("service_time", "service_time: 2s, " + OWN), ("error_rate", "error_rate: 9%, " + OWN),
                         ("times", "calls: { db: { timeout: 1s, times: 3 } }, " + steps),
                         ("operation", "calls: { db: { timeout: 1s, operation: put } }, " + steps),
                         ("undo_on", "handles: { put: { undo_on: failure } }")]:
            with self.subTest(key):
                column = len("  web: { kind: service, ") + web.index(key) + 1
                for options in ([], ["--set", "system.web.workers=3"]):
                    self.assertIn(f"a.yaml:6:{column}: error: '{key}' has no effect",
                                  self.errors("run", self.file(web), *options))

    def test_a_default_that_some_request_takes(self) -> None:
        for web in ("handles: { put: { service_time: 1ms }, other: {} }", "data: key-value, " + OWN):
            self.assertEqual(self.orrery("validate", self.file("service_time: 2ms, " + web)).stderr, "")

    def test_overrides_variants_and_new_versions(self) -> None:
        self.assertIn("change 'system.web.handles.put.service_time'",
                      self.errors("run", self.file(OWN), "--set", "system.web.service_time=2s"))
        self.assertIn("'queue.target' has no effect",
                      self.errors("run", self.file(OWN), "--set", "system.web.queue.target=9ms"))
        deployed = OWN + ", deployment: {}"
        update = "faults: [{ at: 1s, rolling-update: web, set: { SET } }]\n"
        for more in ("variants: [{ id: a, set: { system.web.service_time: 2s } }]\n",
                     update.replace("SET", "service_time: 2s")):
            self.assertRegex(self.errors("validate", self.file(deployed, more)),
                             r"a.yaml:8:\d+: error: 'service_time' has")
        self.orrery("validate", self.file(deployed, update.replace("SET", "error_rate: 50%")))

    def test_an_override_must_have_an_effect_in_the_chosen_variant(self) -> None:
        file = self.file(CODEL, "variants: [{ id: a, set: { system.web.queue.discipline: fifo } }]\n")
        self.assertIn("no effect", self.errors("run", file, "--variant=a", "--set", "system.web.queue.interval=1s"))

    def test_a_grid_or_a_knob_can_switch_a_setting_off(self) -> None:
        self.orrery("batch", self.file(OWN), "--seeds=1..1", "--vary", "system.web.queue.discipline=fifo,codel",
                    "--vary", "system.web.queue.target=5ms,9ms")
        knob = "knobs: [{ path: system.web.queue.discipline, values: [fifo, codel] }]\n"
        self.assertIn("warning: 'queue.target'",
                      self.orrery("validate", self.file("queue: { target: 9ms }", knob)).stderr)

    def test_fuzz_takes_a_setting_of_another_variant(self) -> None:
        file = self.file(CODEL, "variants: [{ id: a, set: { system.web.queue.discipline: fifo } }]\n")
        self.orrery("fuzz", file, "--runs=1", "--shrink-runs=0", codes=(0, 1))

    def test_a_stored_run_with_an_idle_setting_opens(self) -> None:
        self.orrery("batch", self.file(OWN), "--seeds=1..1", "--out=results")
        self.sql("results/results.sqlite",
                 "UPDATE scenarios SET text = replace(text, 'handles:', 'service_time: 2s, handles:')")
        self.assertIn("warning: 'service_time' has no effect", self.orrery("rerun", "results", "--seed=1").stderr)

    def test_a_generated_file_gets_a_warning(self) -> None:
        self.assertIn("warning: 'queue.target'",
                      self.orrery("validate", self.file("queue: { target: 9ms }", "x-generated: true\n")).stderr)


if __name__ == "__main__":
    unittest.main()
