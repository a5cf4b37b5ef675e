"""Random sections `deployment`, for the generators of random systems."""
import copy
import random
from typing import Any

Settings = dict[str, Any]


def random_deployment(draw: random.Random) -> Settings:
    """It suits any kind, reacts within seconds, and restarts no healthy instance."""
    section: Settings = {"provision_time": f"{draw.choice([0, 300])}ms", "start_time": f"{draw.randint(0, 900)}ms",
                         "endpoint_delay": f"{draw.randint(0, 400)}ms", "pre_stop": f"{draw.choice([0, 500])}ms",
                         "grace": "3s", "restart": {"backoff": "500ms", "max_backoff": "2s"}}
    if draw.random() < 0.7:
        section["readiness_probe"] = {"period": f"{draw.randint(200, 600)}ms", "timeout": "500ms"}
    if draw.random() < 0.4:
        section["liveness_probe"] = {"period": "500ms", "timeout": "500ms", "initial_delay": "1s"}
    # Callers go on with `draw`, and their documented seeds must keep their systems.
    section["sync_period"] = f"{random.Random(section['start_time']).choice([0, 100, 250])}ms"
    return section


def with_deployments(scenario: Settings, groups: list[str], seed: object) -> Settings:
    """A copy in which the groups are supervised. It draws from its own stream, so the rest of the system stays."""
    changed, draw = copy.deepcopy(scenario), random.Random(f"deployments {seed}")
    for name in groups:
        changed["system"][name] = {**changed["system"][name], "deployment": random_deployment(draw)}
    return changed
