"""A vacant node is no instance. With ORRERY_DRAWS=N, N random systems are compared with and without spare nodes."""
import json
import os
import unittest
from random import Random
from typing import Any

import suite
from harness import ProgramTest
from random_deployment import Settings

DRAWS = int(os.environ.get("ORRERY_DRAWS", 5))
NETWORKS = [{"preset": "lan"}, {"preset": "wan"},
            {"zones": {"a": {"hosts": 3}, "b": {"hosts": 2}},
             "links": [{"between": "a <-> b", "latency": "3ms", "bandwidth": "1Gbit/s"}]}]
# A supervisor changes the effect of a pause or a crash, so only the nemesis aims these at its groups.
FAULTS: list[Settings] = [
    {"slow": "web", "factor": 8}, {"slow": "any web", "factor": 20}, {"outage": "2 web"},
    {"isolate": "web"}, {"partition": "user <-> any web"}, {"delay": "web -> db", "by": "30ms"},
    {"loss": "web <-> db", "probability": "20%"}, {"isolate": "any worker"}, {"crash": "db"}]


def random_system(draw: Random) -> Settings:
    balance = draw.choice(["round-robin", "random", "least-request"])
    source, reader = draw.choice([("topic", "subscriber"), ("broker", "consumer")])
    system = {
        "user": {"kind": "client", "arrivals": "poisson rate=30/s", "mix": {"get": "50%", "put": "50%"},
                 "calls": {"web": {"timeout": "600ms", "balance": balance, "retry": draw.choice([{}, "none"])}}},
        "web": {"kind": "service", "count": draw.randint(2, 4), "workers": draw.randint(1, 8),
                "service_time": "exponential mean=20ms", "calls": {"db": {"timeout": "400ms"}}},
        "worker": {"kind": reader, "count": draw.randint(1, 3), "subscribes_to": "news"},
        "db": {"kind": "service", "data": "key-value", "publishes_to": "news"},
        "news": {"kind": source}}
    faults = [{"at": f"{draw.randint(500, 3000)}ms", "for": "1s", **one} for one in draw.sample(FAULTS, 2)]
    return {"orrery": 1, "title": "Spares", "run_for": "8s", "network": draw.choice(NETWORKS), "system": system,
            "faults": faults, "expect": [{"invariants": "all"}]}


def replaced_group(*faults: Settings) -> Settings:
    """web-3 and web-4 replace web-1 and web-2 at 2 s."""
    section = {"endpoint_delay": "0s", "rolling_update": {"max_surge": 2}}
    system = {"user": {"kind": "client", "arrivals": "constant rate=20/s", "calls": {"web": {"timeout": "1s"}}},
              "web": {"kind": "service", "count": 2, "workers": 1, "service_time": "20ms", "deployment": section}}
    return {"orrery": 1, "title": "Spares", "run_for": "8s", "system": system,
            "faults": [{"at": "2s", "rolling-update": "web"}, *faults]}


def figures(run: Settings) -> Settings:
    metrics = {f"{one['name']} {one.get('statistic')} {one.get('of')}": one["figure"] for one in run["metrics"]}
    return {**metrics, "data": run["data"], "load": run["load"], "verdict": run["verdict"]}


class Spares(ProgramTest):
    def result(self, scenario: Settings, *options: object) -> Any:
        return self.json("run", self.write("a.yaml", json.dumps(scenario)), *options)["runs"][0]

    def assert_holds(self, scenario: Settings, *expectations: Settings) -> None:
        run = self.result({**scenario, "expect": expectations, "accept": ["failed requests"]})
        self.assertEqual(run["verdict"], "held", run["expectations"])

    def with_section(self, scenario: Settings, seed: int, section: str) -> Any:
        sets = [word for name in ("web", "worker") for word in ("--set", f"system.{name}.deployment={section}")]
        return self.result(scenario, "--seed", seed, *sets)

    @suite.slow
    def test_unused_spares_change_no_figure(self) -> None:
        for seed in range(1, DRAWS + 1):
            with self.subTest(seed=seed):
                scenario = random_system(Random(seed))
                plain, spare = (figures(self.with_section(scenario, seed, one)) for one in ("none", "{}"))
                self.assertEqual(plain, {name: spare.get(name) for name in plain})

    @suite.slow
    def test_the_number_of_spares_changes_nothing_under_a_nemesis(self) -> None:
        for seed in range(1, DRAWS + 1):
            with self.subTest(seed=seed):
                scenario = random_system(Random(seed))
                scenario["faults"] = []
                scenario["nemesis"] = {"profile": "hostile", "during": "1s..5s", "of": "web and worker", "down": 1}
                few, many = (self.with_section(scenario, seed, f"{{ autoscale: {{ max: {most}, period: 24h }} }}")
                             for most in (5, 12))
                self.assertEqual(figures(few), figures(many))
                self.assertEqual(few["story"], many["story"])

    def test_a_fault_on_the_group_reaches_new_instances(self) -> None:
        success = {"metric": "success_rate", "of": "user"}
        faults: list[Settings] = [{"outage": "web"}, {"isolate": "web"}, {"partition": "user <-> web"}]
        for fault in faults:
            with self.subTest(fault):
                self.assert_holds(replaced_group({"at": "1s", **fault}), {**success, "during": "4s..7s", "is": "0%"})
        latency = {"metric": "latency", "stat": "p50", "of": "user"}
        self.assert_holds(replaced_group({"during": "1s..5s", "slow": "web", "factor": 3}),
                          {**latency, "during": "3s..5s", "at_least": "60ms"},
                          {**latency, "during": "6s..8s", "at_most": "25ms"})

    def test_a_fault_on_a_vacant_node_is_an_error(self) -> None:
        file = self.write("a.yaml", json.dumps(replaced_group({"at": "5s", "crash": "web-1"})))
        self.assertIn("no instance 'web-1' at this time", self.orrery("run", file, codes=(2,)).stderr)

    def test_expectations_cover_the_instances_that_exist(self) -> None:
        self.assert_holds(replaced_group({"at": "6s", "stop": "web"}),
                          {"metric": "utilization", "of": "web", "during": "0s..5s", "at_least": "19%",
                           "at_most": "21%"},
                          {"state": "busy_workers", "of": "each web", "during": "3s..5s", "at_most": 1},
                          {"event": "stopping", "of": "each web", "during": "5s..7s"})

    def test_the_stored_state_lists_the_instances_that_exist(self) -> None:
        self.result(replaced_group(), "--set", "run_for=200s", "--trace", "a.orrery")
        self.assertTrue(self.sql("a.orrery", "SELECT * FROM keyframes WHERE time > 3e9"))
        for at, names in (("1s", ["web-1", "web-2"]), ("200s", ["web-3", "web-4"])):
            self.assertEqual([one["node"] for one in self.json("state", "a.orrery", "--at", at)["nodes"][1:]], names)


if __name__ == "__main__":
    unittest.main()
