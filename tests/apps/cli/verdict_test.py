"""A run that tests nothing says so."""
import unittest

import suite
from harness import ProgramTest

SYSTEM = """orrery: 1
title: Every request fails
run_for: 1s
system:
  user: { kind: client, arrivals: constant rate=20/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api: { kind: service, error_rate: 100%, calls: { db: { timeout: 500ms } } }
  db: { kind: database }
accept: [failed requests at user]
"""
EXPECTATION = "expect:\n  - { metric: operations, of: user, at_least: 1 }\n"
VARIANTS = "variants:\n  - { id: good, set: { system.api.error_rate: 0% } }\n  - { id: bad }\n"
FORMS = ([], ["--quiet"], ["--metrics"], ["--seeds", "1..2"], ["--seeds", "1..2", "--metrics"])
IDLE = "injected no fault"


def with_nemesis(settings: str) -> str:
    nemesis = f"profile: hostile, during: 0s..900ms, of: api, optional: true, {settings}"
    return f"{SYSTEM}{EXPECTATION}nemesis: {{ {nemesis} }}\n"


class EmptyVerdicts(ProgramTest):
    def output(self, scenario: str, *options: str, command: str = "run") -> str:
        done = self.orrery(command, self.write("scenario.yaml", scenario), *options)
        return " ".join((done.stdout + done.stderr).split())

    @suite.slow
    def test_without_an_expectation_the_verdict_gives_the_success_rate(self) -> None:
        for options in FORMS:
            self.assertRegex(self.output(SYSTEM, *options),
                             r"Verdict .*no expectations set; (lowest )?success rate 0.00% \(user\)")
            self.assertNotIn("no expectations set", self.output(SYSTEM + EXPECTATION, *options))
        self.assertEqual(self.json("run", self.write("plain.yaml", SYSTEM))["verdict"], "held")

    def test_the_verdict_names_the_worst_variant(self) -> None:
        self.assertIn("lowest success rate 0.00% (user in bad)", self.output(SYSTEM + VARIANTS, "--quiet"))

    def test_a_batch_without_expectations(self) -> None:
        options = "--seeds", "1..2", "--measure", "success_rate of user"
        self.assertIn("the scenario sets no expectations", self.output(SYSTEM, *options, command="batch"))

    def test_validation_names_the_kinds_that_a_nemesis_cannot_inject(self) -> None:
        self.assertIn("warning: the nemesis can never inject crash or loss",
                      self.output(with_nemesis("kinds: [crash, slow, loss]"), command="validate"))
        self.assertNotIn("warning", self.output(with_nemesis("kinds: [crash], down: 1"), command="validate"))

    @suite.slow
    def test_a_run_reports_an_idle_nemesis(self) -> None:
        for options in FORMS:
            for settings in ("kinds: [crash, kill], rate: 20/s", "kinds: [slow], rate: 0.01/h"):
                output = self.output(with_nemesis(settings), *options)
                self.assertIn(IDLE, output)
                self.assertNotIn("admin command", output)
            self.assertNotIn(IDLE, self.output(with_nemesis("kinds: [slow], rate: 20/s"), *options))


if __name__ == "__main__":
    unittest.main()
