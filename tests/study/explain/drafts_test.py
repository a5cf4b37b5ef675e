"""What the commands say of a system like an imported draft: no timeouts, no data, and errors for each handler."""
import unittest

import suite
from harness import ProgramTest

DRAFT = """orrery: 1
title: Draft
run_for: 10s
call_defaults: { timeout: none }
system:
  users: { kind: client, arrivals: constant rate=20/s, operation: Order, calls: { web: {} } }
  web:
    kind: service
    workers: unlimited
    calls: { pay: {} }
    handles: { Order: { service_time: 1ms, steps: [{ call: pay, operation: Pay.Charge }] } }
  pay: { kind: service, count: 2, workers: unlimited, handles: { Pay.Charge: { service_time: 2ms } } }
"""
RETRYING = DRAFT.replace("{ pay: {} }", "{ pay: {}, kv: { retry: { max_attempts: 20, backoff: 0s..0s } } }").replace(
    "steps: [", "steps: [{ call: kv, times: 10 }, ") + "  kv: { kind: service, service_time: 10us, error_rate: 30% }\n"


def hang(period: str) -> str:
    return f"faults: [{{ during: {period}, pause: pay }}]\n"


def with_errors(rate: str) -> str:
    return DRAFT.replace("service_time: 2ms", f"service_time: 2ms, error_rate: {rate}")


class Drafts(ProgramTest):
    def text(self, command: str, scenario: str, *options: str, code: int = 0) -> str:
        return " ".join(self.orrery(command, self.write("d.yaml", scenario), *options, codes=(code,)).stdout.split())

    @suite.slow
    def test_the_verdict_counts_unanswered_requests(self) -> None:
        accept = "accept: [failed requests]\n"
        for options in [], ["--quiet"], ["--metrics"], ["--seeds", "1..2"]:
            self.assertRegex(self.text("run", DRAFT + hang("4s..20s") + accept, *options),
                             r"(11|23)\d requests stayed unanswered.* 100.00% \(users\) among the rest")
            self.assertNotIn("unanswered", self.text("run", DRAFT, *options))
        self.assertIn("stayed unanswered", self.text("run", DRAFT + hang("0s..20s") + accept))

    def test_usual_retries_do_not_hide_a_slowdown(self) -> None:
        cells = self.json("weak-points", self.write("d.yaml", RETRYING))["cells"]
        effects = {cell["title"]: cell["effect"] for cell in cells}
        self.assertEqual((effects["pay slow"], effects["load doubled"]), ("late", "none"))

    def test_usual_retries_and_errors_do_not_hide_a_hang(self) -> None:
        self.assertIn("waited up to", self.text("run", RETRYING + hang("500ms..9900ms")))
        self.assertIn("waited up to", self.text("run", with_errors("100%") + hang("2s..5s"), code=1))

    def test_a_hang_that_ends_just_before_the_run_is_over(self) -> None:
        for period, is_ongoing in ("2s..9900ms", False), ("2s..20s", True):
            run = self.json("run", self.write("d.yaml", DRAFT + hang(period)))["runs"][0]
            self.assertEqual(run["findings"][0]["ongoing"], is_ongoing)

    @suite.slow
    def test_a_fallback_shortens_a_hang_and_names_what_it_skips(self) -> None:
        scenario = DRAFT + hang("2s..8s")
        self.assertRegex(self.text("explain", scenario), "1. Fallback.*assumes that Pay.Charge can safely be skipped")
        read = self.text("explain", scenario.replace("Pay.Charge", "GET /price"))
        self.assertIn("1. Fallback", read)
        self.assertNotIn("assumes", read)

    @suite.slow
    def test_a_price_names_a_goal_that_is_still_missed(self) -> None:
        for limit, is_missed in ("1ms", True), ("1s", False):
            text = self.text("explain", DRAFT + hang("2s..8s") + f"expect: [p99 latency of users <= {limit}]\n")
            first_remedy = text.partition("1. Fallback")[2].partition("lesson")[0]
            self.assertIn("price", first_remedy)
            self.assertEqual("even so, the expectation on p99 latency" in first_remedy, is_missed)

    def test_a_hung_write_can_only_fail_sooner(self) -> None:
        text = self.text("explain", DRAFT.replace("Pay.Charge", "POST /charge") + hang("2s..8s"))
        self.assertRegex(text, r"a timeout of .* on web → pay ended the waits, but 1\d\d requests failed")
        self.assertNotIn("Fallback", text)

    def test_errors_of_a_handler_are_a_cause_and_a_retry_names_what_it_repeats(self) -> None:
        self.assertIn("pay is set to fail some requests.", self.text("run", with_errors("20%"), code=1))
        text = self.text("explain", with_errors("20%"))
        self.assertIn("the error_rate of the handlers of pay. Without it: none failed", text)
        self.assertRegex(text, "assumes that (Pay.Charge|Order) can safely be repeated")

    def test_exports_switch_off_the_default_timeouts(self) -> None:
        self.assertRegex(self.text("export", DRAFT, "--call=web.pay", "--to=envoy"),
                         ' timeout: "?0s"? idle_timeout: "?0s')
        self.assertIn("proxy_read_timeout 86400000ms", self.text("export", DRAFT, "--call=web.pay", "--to=nginx"))


if __name__ == "__main__":
    unittest.main()
