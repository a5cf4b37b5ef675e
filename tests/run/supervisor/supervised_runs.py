"""Small supervised systems, and a base class that runs and queries them."""
import json
from typing import Any

from harness import ProgramTest
from random_deployment import Settings

FAST = {"period": "500ms", "timeout": "200ms"}
USER = {"kind": "client", "arrivals": "constant rate=10/s", "calls": {"web": {"timeout": "1s"}}}
EVENTS = {"source": {"kind": "publisher", "publishes_to": "events", "arrivals": "poisson rate=10/s"},
          "events": {"kind": "topic"}}
WORKER = {"kind": "subscriber", "subscribes_to": "events"}


def service(**deployment: Any) -> Settings:
    """Its supervisor acts at once, so that times are exact. kubernetes_test.py tests the delay."""
    immediate = {} if "same_process" in deployment else {"sync_period": "0s"}
    return {"kind": "service", "deployment": immediate | deployment}


def fault(at: float, verb: str, target: str = "web", lasts: float = 0, **options: Any) -> Settings:
    return {"at": f"{at}s", verb: target, **({"for": f"{lasts}s"} if lasts else {}), **options}


def pod(**sidecar: Any) -> Settings:
    """The application reaches the database through its sidecar."""
    return {"user": USER, "db": {"kind": "service"},
            "web": service(start_time="1s", pre_stop="2s", readiness_probe=FAST) | {
                "calls": {"proxy": {"balance": "own", "timeout": "500ms"}}},
            "proxy": {"kind": "ambassador", "beside": "web", "calls": {"db": {"timeout": "500ms"}},
                      "deployment": {"sync_period": "0s", "start_time": "4s", **sidecar}}}


class SupervisedRuns(ProgramTest):
    def scenario(self, system: Settings, *faults: Settings, seconds: int = 30) -> str:
        return str(self.write("test.yaml", json.dumps(
            {"orrery": 1, "title": "Life cycle", "run_for": f"{seconds}s", "system": system, "faults": faults})))

    def simulate(self, system: Settings, *faults: Settings, seconds: int = 30, accept: str = "") -> None:
        (self.folder / "run.orrery").unlink(missing_ok=True)
        self.run_despite_outages(self.scenario(system, *faults, seconds=seconds), "--trace", "run.orrery",
                                 f"--set=accept=[{accept}]")

    def times(self, name: str, node: str = "web-1") -> list[float]:
        query = f"SELECT round(seconds, 1) FROM log WHERE '{name}' IN (name, kind) AND node LIKE '{node}'"
        return [row[0] for row in self.sql("run.orrery", query)]

    def successes(self, first: float = 0, last: float = 28) -> float:
        """Of the first node."""
        query = ("SELECT avg(outcome IS 'ok') FROM operations "
                 f"WHERE node = 0 AND began / 1e9 BETWEEN {first} AND {last}")
        return float(self.sql("run.orrery", query)[0][0])
