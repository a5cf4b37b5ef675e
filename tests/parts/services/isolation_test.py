"""Hystrix's kinds of isolation, against measurements of Hystrix and against a model written here."""
import json
import random
from typing import Any

import suite
from harness import ProgramTest

Map = dict[str, Any]
THREAD: Map = {"strategy": "THREAD"}
SEMAPHORE: Map = {"strategy": "SEMAPHORE"}
UNINTERRUPTED: Map = {"thread": {"interruptOnTimeout": False}}
SLOW = {"during": "12s..27s", "slow": "dep", "factor": 20}
HANG = {"during": "12s..15s", "slow": "dep", "factor": 200}
# The fault, the isolation, and what Hystrix 1.5.12 gave: the percentage of full answers, and p99 in seconds.
MEASURED = [({"during": "12s..27s", "outage": "dep"}, THREAD, 64.2, 0.12),
            ({"during": "0s..40s", "outage": "dep", "rate": "70%"}, THREAD, 7.3, 0.11),
            (SLOW, THREAD, 63.3, 1.0),
            (SLOW, THREAD, 65.3, 1.0),  # version 1.5.18
            (SLOW, SEMAPHORE, 64.2, 2.3),
            (HANG, THREAD, 92.9, 1.0),
            (HANG, UNINTERRUPTED, 52.9, 1.0),
            (HANG, SEMAPHORE, 92.4, 21.5)]


def predict(arrivals: list[float], isolation: Map, places: int, hang: float, socket: float) -> list[float]:
    """Returns each latency, with a timeout of 1 s. Calls take 0.1 s, or `hang` if they begin between 2 s and 5 s."""
    taken_until: list[float] = []
    latencies = []
    for now in arrivals:
        taken_until = [end for end in taken_until if end > now]
        returns = 0 if len(taken_until) == places else min(socket, hang if 2 <= now < 5 else 0.1)
        taken_until.append(now + (returns if isolation == UNINTERRUPTED else min(returns, 1)))
        latencies.append(returns if isolation == SEMAPHORE else min(returns, 1))
    return latencies


class IsolationTest(ProgramTest):
    def scenario(self, isolation: Map, *faults: Map, work: str = "uniform 80ms..120ms", **policies: Any) -> str:
        call = {"timeout": "1s", "bulkhead": {"max_concurrent": 10, "max_pending": 0}, "breaker": {"like": "hystrix"},
                "fallback": {"answer": "static"}, "execution": {"isolation": isolation}, **policies}
        system = {"app": {"kind": "client", "arrivals": "poisson rate=20/s", "calls": {"home": {"timeout": "60s"}}},
                  "home": {"kind": "service", "workers": 200, "service_time": "0ms", "calls": {"dep": call}},
                  "dep": {"kind": "service", "workers": 1000, "service_time": work}}
        return self.write("test.yaml", json.dumps({
            "orrery": 1, "title": "Test", "run_for": "45s", "network": {"latency": "0ns"}, "system": system,
            "faults": faults, "result": "{full_answer_rate of app} {p99 latency of app} {max latency of app}"}))

    def longest(self, file: str) -> float:
        return self.json("run", file, codes=(0,))["runs"][0]["told"][2]["figure"] / 1e9

    @suite.long
    def test_predictions_agree_with_hystrix(self) -> None:
        for row, (fault, isolation, full, p99) in enumerate(MEASURED):
            self.orrery("batch", self.scenario(isolation, fault), "--seeds", "1..30", "--jobs", 1, "--out", row)
            share, tail, _ = (float(line["mean"]) for line in self.csv(f"{row}/summary.csv"))
            print(f"{share:.1%} / {full}%, {tail / 1e9:.2f} s / {p99} s")
            with self.subTest(fault=fault, isolation=isolation):
                self.assertAlmostEqual(100 * share, full, delta=3)
                self.assertAlmostEqual(tail / 1e9, p99, delta=p99 / 10)

    @suite.slow
    @suite.swept
    def test_random_settings_give_the_latencies_of_the_model(self) -> None:
        for seed in suite.sample(range(90), 6):
            rng = random.Random(seed)
            isolation, places = rng.choice([THREAD, SEMAPHORE, UNINTERRUPTED]), rng.randint(1, 30)
            factor, socket = rng.randint(11, 150), rng.choice([1, 2, 5, 100])
            file = self.scenario(isolation, {"during": "2s..5s", "slow": "dep", "factor": factor, "what": "service"},
                                 work="100ms", breaker="none", bulkhead={"max_concurrent": places, "max_pending": 0},
                                 socket_timeout="none" if isolation == THREAD else f"{socket}s")
            self.orrery("run", file, "--seed", seed, "--trace", f"{seed}.orrery")
            rows = self.sql(f"{seed}.orrery", "SELECT began / 1e9, took / 1e9 FROM operations WHERE began < 25e9 "
                                              "ORDER BY began")
            self.assertGreater(len(rows), 400)
            expected = predict([began for began, _ in rows], isolation, places, factor / 10, socket)
            with self.subTest(seed=seed):
                self.assertLess(max(abs(took - own) for (_, took), own in zip(rows, expected)), 1e-4)

    def test_a_broken_connection_or_the_deadline_frees_the_caller(self) -> None:
        self.assertAlmostEqual(self.longest(self.scenario(SEMAPHORE, HANG, {"at": "17s", "kill": "dep"})), 5, 0)
        self.assertAlmostEqual(self.longest(self.scenario(SEMAPHORE, HANG, deadline="3s")), 3, 2)

    def test_a_retry_begins_when_the_blocked_call_returns(self) -> None:
        file = self.scenario(SEMAPHORE, HANG, work="100ms", retry={"max_attempts": 2, "backoff": "0ms..0ms"},
                             breaker="none")
        self.assertAlmostEqual(self.longest(file), 20.1, 2)

    def test_a_blocked_thread_admits_no_queued_call(self) -> None:
        file = self.scenario(UNINTERRUPTED, HANG, work="100ms", breaker="none", bulkhead={"max_concurrent": 10})
        self.assertGreater(self.longest(file), 19)

    def test_the_finding_names_the_blocked_threads(self) -> None:
        for isolation in (SEMAPHORE, UNINTERRUPTED):
            findings = self.json("run", self.scenario(isolation, HANG))["runs"][0]["findings"]
            self.assertIn("stayed blocked", " ".join(finding["why"] for finding in findings))

    def test_settings_without_an_effect_are_refused(self) -> None:
        for isolation, policies, error in [(THREAD, {"socket_timeout": "2s"}, "socket_timeout requires"),
                                           (SEMAPHORE, {"socket_timeout": "1ms"}, "use it as the timeout"),
                                           (THREAD, {"execution.isolation.strategy": "THREAD"}, "as a nested key"),
                                           (SEMAPHORE, {"hedge": {"delay": "5ms"}}, "hedge requires"),
                                           (SEMAPHORE | UNINTERRUPTED, {}, "requires the strategy THREAD"),
                                           (UNINTERRUPTED, {"bulkhead": "none"}, "requires a bulkhead")]:
            self.assertIn(error, self.orrery("validate", self.scenario(isolation, HANG, **policies), codes=(2,)).stderr)


if __name__ == "__main__":
    suite.main()
