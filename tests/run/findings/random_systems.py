"""Random systems of services, in which every time is explicit, and the changes that must not affect their findings."""
import copy
import math
import random
import re

RUN_SECONDS = 24
CALM_SECONDS = 4


def service_time(draw, mean):
    return draw.choice([f"{mean}ms", f"exponential mean={mean}ms", f"uniform {mean / 2}ms..{mean * 1.5}ms",
                        f"lognormal median={mean * 0.8:.2f}ms sigma=0.6"])


def call(draw, latency):
    policies = {"timeout": f"{round(latency * draw.uniform(20, 40))}ms"}
    if draw.random() < 0.3:
        policies["retry"] = {"max_attempts": 2, "backoff": f"{latency}ms..{latency}ms"}
    if draw.random() < 0.2:
        policies["breaker"] = {"window": {"calls": 20}, "wait_open": "1s"}
    return policies


def steady_system(seed, utilization=(0.1, 0.5)):
    """A tree of services with spare capacity, and one or two clients."""
    draw = random.Random(seed)
    names = ["api", "cart", "stock", "prices", "tax"][:draw.randint(1, 5)]
    callers = {name: draw.choice(names[:position]) for position, name in enumerate(names) if position}
    rates = {client: draw.randint(20, 70) for client in ["web", "app"][:draw.randint(1, 2)]}
    system, latencies = {}, {}
    for name in reversed(names):
        own, count = draw.randint(2, 12), draw.randint(1, 3)
        called = [one for one in names if callers.get(one) == name]
        latencies[name] = own + sum(latencies[one] for one in called)
        busy = sum(rates.values()) * latencies[name] / 1000 / count
        system[name] = {"kind": "service", "count": count, "service_time": service_time(draw, own),
                        "workers": math.ceil(busy / draw.uniform(*utilization))}
        if called:
            system[name]["calls"] = {one: call(draw, latencies[one]) for one in called}
    for client, rate in rates.items():
        system[client] = {"kind": "client", "arrivals": f"{draw.choice(['poisson', 'constant'])} rate={rate}/s",
                          "calls": {"api": call(draw, latencies["api"])}}
    network = {"latency": "0.05ms", "stream": {"retransmit_after": "200ms", "retransmit_limit": "3s",
                                               "reset_after": "15s"}}
    return {"orrery": 1, "x-generated": True,
            "title": "Random", "seed": seed, "run_for": f"{RUN_SECONDS}s", "network": network,
            "system": system, "faults": []}


def groups(scenario, kind):
    return [name for name, group in scenario["system"].items() if group["kind"] == kind]


def faulty_system(seed):
    """Its faults can overlap, and some are harmless."""
    scenario, draw = steady_system(seed), random.Random(f"faults {seed}")
    system = scenario["system"]
    for number in range(draw.choice([1, 1, 2, 2, 3])):
        service = draw.choice(groups(scenario, "service"))
        whom = draw.choice([service, f"{service}-1"])
        link = f"{draw.choice([name for name in system if service in system[name].get('calls', {})])} <-> {whom}"
        fault = draw.choice([
            {"crash": whom}, {"kill": whom}, {"pause": whom}, {"partition": link},
            {"outage": whom, "rate": draw.choice(["100%", "40%"])},
            {"slow": whom, "factor": draw.choice([1.2, 8, 40])},
            {"delay": link, "by": f"{draw.choice([1, 100, 800])}ms"},
            {"overload": "web", "factor": draw.choice([1.2, 12])}])
        scenario["faults"].append({"id": f"fault{number}", "at": f"{draw.randint(CALM_SECONDS * 1000, 12000)}ms",
                                   "for": f"{draw.randint(500, 3000)}ms", "optional": True, **fault})
    return scenario


def with_errors(scenario):
    changed = copy.deepcopy(scenario)
    changed["system"][random.Random(scenario["seed"]).choice(groups(scenario, "service"))]["error_rate"] = "1%"
    return changed


def with_neighbour(scenario, has_fault):
    changed = copy.deepcopy(scenario)
    changed["system"]["stranger"] = {"kind": "client", "arrivals": "poisson rate=200/s",
                                     "calls": {"aside": {"timeout": "100ms"}}}
    changed["system"]["aside"] = {"kind": "service", "workers": 8, "service_time": "1ms"}
    if has_fault:
        begin = random.Random(scenario["seed"]).randint(50, 9000)
        changed["faults"].append({"id": "elsewhere", "at": f"{begin}ms", "kill": "aside", "for": "2s"})
    return changed


def with_longer_end(scenario):
    return {**scenario, "run_for": f"{RUN_SECONDS * 6}s"}


def scaled(value, factor):
    if isinstance(value, dict):
        return {key: scaled(one, factor) for key, one in value.items()}
    if isinstance(value, list):
        return [scaled(one, factor) for one in value]
    if not isinstance(value, str):
        return value
    return re.sub(r"(\d+(?:\.\d+)?)(ms|s|/s)\b",
                  lambda match: f"{float(match[1]) * (1 / factor if match[2] == '/s' else factor):.10g}{match[2]}",
                  value)


def without_fault(scenario, *ids):
    return {**scenario, "faults": [fault for fault in scenario["faults"] if fault["id"] not in ids]}
