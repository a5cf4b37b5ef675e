"""Steps that nobody waits for, through the whole command. Each design gets 20 requests a second."""
import unittest
from pathlib import Path

import suite
from harness import ProgramTest

DESIGNS = Path(__file__).resolve().parent / "designs"
HELD_UP = "background_steps_held_up"
NO_FAULT = "faults.dies.enabled=false"
LATE_PUBLISH = "system.api.handles.put.steps=[{ steps: [{ delay: 2s }, news], wait: false }]"
CHARGES = "system.db={ kind: service, effects: true }"


class BackgroundTest(ProgramTest):
    def arguments(self, design, settings):
        return ["run", DESIGNS / f"background-{design}.yaml", *(word for one in settings for word in ("--set", one))]

    def run_design(self, design, *settings):
        """The accounts by group, and the findings about data and backlogs."""
        result = self.json(*self.arguments(design, settings))["runs"][0]
        self.data = result["data"]
        self.findings = [one for one in result["findings"] if not one["minor"] and not one["kind"].endswith("requests")]
        return ({account["group"]: account for account in self.data["accounts"]},
                [(one["evidence"], one["subject"], one["amount"]) for one in self.findings])

    def test_a_message_that_is_published_after_the_response_is_no_duplicate(self):
        accounts, findings = self.run_design("publish")
        self.assertEqual((accounts["mail"]["kept"], accounts["mail"]["duplicated"], findings), (199, 0, []))
        self.assertEqual(self.data["acknowledged"], 199)

    def test_a_message_that_arrives_after_its_call_has_failed_is_no_duplicate(self):
        for step in ("wait: false", "on_failure: ignore"):
            with self.subTest(step):
                accounts, _ = self.run_design("publish", f"system.api.handles.put.steps=[{{ call: news, {step} }}]",
                                              "faults=[{ at: 2s, pause: news, for: 2s }]")
                self.assertEqual([accounts["mail"][key] for key in ("kept", "duplicated", "ignored")], [199, 0, 0])

    def test_a_dual_write_behind_the_step_loses_as_much_as_with_waiting(self):
        for wait in ("false", "true"):
            accounts, _ = self.run_design("hand-over", f"system.api.handles.put.steps.1.wait={wait}")
            mail = accounts["mail"]
            self.assertEqual((mail["lost"] + mail["lost_unacknowledged"], mail["ignored"]), (40, 0))

    def test_an_acknowledged_write_that_dies_with_its_process_is_lost(self):
        for verb in ("kill", "crash", "stop"):
            with self.subTest(verb):
                fault = f"faults.dies={{ id: dies, at: 10025ms, {verb}: api, for: 1s }}"
                _, findings = self.run_design("killed", fault)
                self.assertEqual(findings, [("data_lost", "db", 40)])
                self.assertEqual((self.findings[0]["faults"], self.findings[0]["blamed"]), (["dies"], "api"))

    def test_messages_and_side_effects_die_in_the_same_way(self):
        fault = "faults=[{ at: 5025ms, kill: api, for: 1s }]"
        self.assertEqual(self.run_design("publish", LATE_PUBLISH, fault)[1], [("data_lost", "mail", 40)])
        self.assertEqual(self.run_design("killed", CHARGES, fault)[1], [("data_lost", "db", 40)])

    def test_a_write_whose_client_saw_no_success_is_not_lost(self):
        step = "system.api.handles.put.steps=[{ steps: [{ delay: 2s }, db], wait: false }, { error_rate: 100% }]"
        self.assertEqual(self.run_design("killed", step)[1], [])

    def test_a_failed_step_drops_its_later_calls(self):
        step = "system.api.handles.put.steps=[{ steps: [{ error_rate: 100% }, db], wait: false }]"
        self.assertEqual(self.run_design("killed", step, NO_FAULT)[1], [("data_ignored", "db", 399)])

    def test_the_verdict_blames_the_setting_that_the_scenario_has(self):
        for step, words, other in (("wait: false", "(wait: false)", "on_failure"),
                                   ("on_failure: ignore", "on_failure", "wait: false")):
            settings = [f"system.api.handles.put.steps=[{{ call: news, {step} }}]",
                        "faults=[{ at: 2025ms, kill: news, for: 2s }]"]
            text = self.orrery(*self.arguments("publish", settings), "--quiet", codes=(1,)).stdout
            verdict = " ".join(text.split("Fingerprint")[0].split())
            self.assertIn("lost writes at mail: 40 writes", verdict)
            self.assertIn(words, verdict)
            self.assertNotIn(other, verdict)

    def test_work_that_takes_its_usual_time_is_pending_without_a_finding(self):
        accounts, findings = self.run_design("killed", NO_FAULT)
        self.assertEqual((accounts["db"]["pending"], accounts["db"]["lost"], findings), (40, 0, []))
        self.assertEqual(self.run_design("publish", LATE_PUBLISH)[1], [])
        self.assertEqual(self.run_design("killed", "faults.dies={ at: 5s, pause: db, for: 100ms }")[1], [])

    @suite.slow
    def test_work_that_a_fault_holds_up_is_a_backlog_and_no_damage(self):
        for start in ("0s", "5s"):
            with self.subTest(start):
                accounts, findings = self.run_design("killed", "system.api.calls.db.timeout=1min",
                                                     f"faults.dies={{ id: dies, at: {start}, pause: db }}")
                self.assertEqual([one[:2] for one in findings], [(HELD_UP, "api")])
                self.assertEqual([self.findings[0][key] for key in ("kind", "ongoing", "faults")],
                                 ["backlog", True, ["dies"]])
                # The steps that began in the last 8 s are not yet overdue.
                self.assertAlmostEqual(findings[0][2], accounts["db"]["pending"] - 160, delta=3)
                self.assertEqual(accounts["db"]["lost"] + accounts["db"]["ignored"], 0)


if __name__ == "__main__":
    unittest.main()
