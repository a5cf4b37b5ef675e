"""The family of nginx and HAProxy: draws a case, and writes it as the product's file and as a scenario.

A case has the product's settings in its own spelling. Its other times are in milliseconds.
"""
import json
import math
import random
import re
from concurrent.futures import ProcessPoolExecutor

import proxy_trial

SEEDS = 30
ALLOWANCE_MS = 3
LATENESS_MS = 10
LANES = 6
TRIALS = 4
LENGTH_MS = 30000


def log_uniform(rng, low, high):
    return round(math.exp(rng.uniform(math.log(low), math.log(high))))


def one_of(*values):
    return lambda rng: rng.choice(values)


def conditions(off, likely, others):
    """A list of retry conditions. The `others` are shorthands, or name what no server here does."""
    def draw_conditions(rng):
        words = [word for word in likely.split() if rng.random() < 0.6]
        words += [word for word in others.split() if rng.random() < 0.15]
        return " ".join(words) if words and rng.random() < 0.9 else off
    return draw_conditions


def nginx_time(rng):
    time = log_uniform(rng, 100, 3000)
    if rng.random() < 0.2:
        return rng.choice([1, 2, "1s", "5s", "1m"])
    return f"{time // 1000}s{time % 1000}ms" if time > 1000 else f"{time}ms"


def haproxy_time(*round_values):
    def draw_time(rng):
        time = log_uniform(rng, 100, 3000)
        return rng.choice([time, time, f"{time}ms", f"{time * 1000}us", rng.choice(round_values)])
    return draw_time


SETTINGS = {
    "nginx": {
        "proxy_read_timeout": nginx_time,
        "proxy_connect_timeout": nginx_time,
        "proxy_next_upstream": conditions("off", "error timeout http_500 http_502 http_503 http_504 non_idempotent",
                                          "invalid_header http_403 http_404 http_429"),
        "proxy_next_upstream_tries": one_of(0, 1, 2, 3, 4, 6),
        "max_fails": one_of(0, 1, 2, 3, 5, 10),
        "fail_timeout": one_of(0, 1, "1s", 2, "3s", "5s", "15s", "1m"),
        "proxy_ignore_client_abort": one_of("on", "off"),
        "keepalive": one_of(1, 2, 8, 16, 32, 64),
    },
    "haproxy": {
        "timeout server": haproxy_time(0, "1s", "5s", "1m"),
        "timeout connect": haproxy_time(0, "1s", "5s", "1m"),
        "retries": one_of(0, 1, 2, 3, 4, 5),
        "retry-on": conditions("none", "conn-failure empty-response response-timeout 500 502 503 504",
                               "all-retryable-errors junk-response 0rtt-rejected 401 403 404 408 425 501"),
        "option redispatch": one_of(False, False, True, True, 0, 1, -1, 2, 3),
        "balance": one_of("roundrobin", "random", "leastconn"),
        "check": one_of(True, True, True, False),
        "inter": haproxy_time("1s", "5s"),
        "fall": one_of(1, 2, 3, 5),
        "rise": one_of(1, 2, 3, 5),
        "option httpchk": one_of(True, True, False),
        "option abortonclose": one_of(True, False),
        "http-reuse": one_of("never", "safe", "safe", "aggressive", "always"),
    },
}
# Fewer configurations have these settings.
RARER_SETTINGS = {
    "nginx": {
        "least_conn": one_of(True),
        "max_conns": one_of(0, 2, 4, 8, 16),
        "worker_processes": one_of(1, 2, 4),
        "zone": one_of("backend 64k"),
        "keepalive_timeout": nginx_time,
        "keepalive_requests": one_of(1, 5, 100),
        "proxy_next_upstream_timeout": nginx_time,
        "proxy_send_timeout": nginx_time,
    },
    "haproxy": {
        "maxconn": one_of(2, 4, 8, 16),
        "timeout queue": haproxy_time("1s", "5s", "1m"),
        "timeout check": haproxy_time("1s", "5s"),
        "timeout client": one_of("2s", "10s", "1m"),
        "option allbackups": one_of(True),
        "slowstart": one_of("2s", "5s", "20s"),
        "fastinter": haproxy_time("500ms", "1s"),
        "downinter": haproxy_time("1s", "5s"),
    },
}
SERVER_OPTIONS = {"max_fails", "fail_timeout", "max_conns", "check", "inter", "fastinter", "downinter", "fall", "rise",
                  "maxconn", "slowstart", "weight", "backup"}
# nginx needs the balancing method before `keepalive`.
UPSTREAM_DIRECTIVES = ("least_conn", "zone", "keepalive", "keepalive_timeout", "keepalive_requests")


def draw_fault(rng, server):
    begin = 0 if rng.random() < 0.25 else rng.randint(2000, 12000)
    end = None if rng.random() < 0.4 else begin + rng.randint(2000, 14000)
    fault = {"server": server, "begin": begin, "end": end,
             "verb": rng.choice(["slow", "pause", "kill", "crash", "outage", "outage"])}
    if fault["verb"] == "slow":
        fault["factor"] = log_uniform(rng, 2, 30)
    if fault["verb"] == "outage":
        fault.update(status=rng.choice([500, 500, 503, 503, 502, 504]), percent=rng.choice([100, 100, 50, 20]))
    return fault


def draw_settings(rng, product, servers):
    settings = {name: value(rng) for table, chance in ((SETTINGS, 0.8), (RARER_SETTINGS, 0.4))
                for name, value in table[product].items() if rng.random() < chance}
    if rng.random() < 0.25:
        settings["weight"] = [rng.randint(1, 5) for _ in range(servers)]
    if servers > 1 and rng.random() < 0.2:
        settings["backup"] = [f"backend-{number}" for number in range(rng.randint(2, servers), servers + 1)]
    return settings


def draw_capacity(rng, rate):
    """The workers and the service time of a server that gets `rate` requests a second. One in four is overloaded."""
    service_time = log_uniform(rng, 40, 250)
    busy_workers = rate * service_time / 1000
    if rng.random() < 0.25:
        workers = math.ceil(busy_workers)
        return {"workers": workers, "service_time": round(rng.uniform(1.1, 2) * 1000 * workers / rate)}
    return {"workers": rng.choice([1000, math.ceil(busy_workers / rng.uniform(0.1, 0.7))]),
            "service_time": service_time}


def draw(seed):
    rng = random.Random(seed)
    product = "nginx" if seed % 2 else "haproxy"
    servers, rate = rng.randint(1, 5), rng.randint(15, 40)
    faulty = rng.sample(range(1, servers + 1), min(servers, rng.choice([0, 1, 1, 1, 1, 2, 2, 2, 3, 5])))
    return {"product": product, "settings": draw_settings(rng, product, servers), "length": LENGTH_MS,
            "servers": servers, "rate": rate, "write_percent": rng.choice([0, 20, 50, 100]),
            "client_timeout": log_uniform(rng, 200, 8000), "distribution": rng.choice(list(proxy_trial.DISTRIBUTIONS)),
            **draw_capacity(rng, rate / servers), "idle_timeout": rng.choice([None, log_uniform(rng, 200, 5000)]),
            "checks_wait": True, "faults": [draw_fault(rng, server) for server in sorted(faulty)]}


def spelled(settings, names, separator=" "):
    """The named settings as the product writes them. A flag has no value, and is absent if it is off."""
    return [name if settings[name] is True else f"{name}{separator}{settings[name]}"
            for name in names if settings.get(name, False) is not False]


def server_options(settings, number, separator):
    own = {**settings, "backup": f"backend-{number}" in settings.get("backup", ())}
    if "weight" in own:
        own["weight"] = own["weight"][number - 1]
    return "".join(f" {option}" for option in spelled(own, sorted(SERVER_OPTIONS), separator))


def nginx_file(settings, front, servers):
    of_http = [name for name in settings if name not in {*SERVER_OPTIONS, *UPSTREAM_DIRECTIVES, "worker_processes"}]
    keep_alive = ["proxy_http_version 1.1", 'proxy_set_header Connection ""'] if "keepalive" in settings else []
    return ["daemon off; pid nginx.pid; error_log nginx.log; worker_shutdown_timeout 1ms;",
            f"worker_processes {settings.get('worker_processes', 1)};",
            "events { worker_connections 4096; }",
            "http {",
            "  log_format attempts $upstream_addr; access_log access.log attempts;",
            *(f"  {name}_temp_path temp;" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")),
            *(f"  {directive};" for directive in spelled(settings, of_http) + keep_alive),
            "  upstream backend {",
            *(f"    {directive};" for directive in spelled(settings, UPSTREAM_DIRECTIVES)),
            *(f"    server {address}{server_options(settings, number, '=')};"
              for number, address in enumerate(servers, 1)),
            "  }",
            f"  server {{ listen {front}; location / {{ proxy_pass http://backend; }} }}",
            "}"]


def haproxy_file(settings, front, servers):
    of_proxy = [name for name in settings if name not in SERVER_OPTIONS]
    return ["global", "  nbthread 1", "  maxconn 2500", "  stats socket unix@stats",
            "listen backend", "  mode http", f"  bind {front}",
            *(f"  {directive}" for directive in spelled(settings, of_proxy)),
            *(f"  server backend-{number} {address}{server_options(settings, number, ' ')}"
              for number, address in enumerate(servers, 1))]


def product_file(case, port=20000):
    front, *servers = (f"{proxy_trial.HOST}:{port + number}" for number in range(case["servers"] + 1))
    write = nginx_file if case["product"] == "nginx" else haproxy_file
    return "\n".join(write(case["settings"], front, servers)) + "\n"


def fault_yaml(fault):
    time = f"during: {fault['begin']}ms..{fault['end']}ms" if fault["end"] else f"at: {fault['begin']}ms"
    options = {"slow": ", factor: {factor}", "outage": ", status: {status}, rate: {percent}%"}.get(fault["verb"], "")
    return f"  - {{ {time}, {fault['verb']}: backend-{fault['server']}{options.format(**fault)} }}"


def connection_settings(case) -> list[str]:
    """Without keep-alive, the scripted servers close each connection."""
    if case["product"] == "nginx":
        return ["proxy_http_version: 1.1", "proxy_set_header: { Connection: '' }"] * proxy_trial.keeps_alive(case)
    return [] if proxy_trial.keeps_alive(case) else ["option http-server-close: true"]


def limits_sending(settings) -> bool:
    """Whether nginx's send timeout is the shorter one. A trial's requests are too small for it to matter."""
    def milliseconds(name):
        parts = re.findall(r"(\d+)(ms|s|m|)", str(settings.get(name, 60)))
        return sum(int(count) * {"ms": 1, "m": 60000}.get(unit, 1000) for count, unit in parts)
    return milliseconds("proxy_send_timeout") < min(milliseconds("proxy_read_timeout"), 60000)


def scenario(case):
    shares = {"get": 100 - case["write_percent"], "put": case["write_percent"]}
    mix = ", ".join(f"{operation}: {share}%" for operation, share in shares.items() if share)
    service_time = proxy_trial.DISTRIBUTIONS[case["distribution"]].yaml(case["service_time"])
    has_http_checks = case["settings"].get("check") and case["settings"].get("option httpchk")
    closes_idle = proxy_trial.keeps_alive(case) and case["idle_timeout"]
    return "\n".join([
        "orrery: 1",
        f"title: A random configuration of {case['product']}",
        f"run_for: {case['length']}ms",
        "system:",
        "  app:",
        "    kind: client",
        f"    arrivals: poisson rate={case['rate']}/s",
        f"    mix: {{ {mix} }}",
        f"    calls: {{ proxy: {{ timeout: {case['client_timeout']}ms }} }}",
        "  proxy:",
        "    kind: ambassador",
        f"    like: {case['product']}",
        *(f"    {name}: {value if isinstance(value, str) else json.dumps(value)}"
          for name, value in case["settings"].items()),
        *(f"    {line}" for line in connection_settings(case)),
        *(["    left_out: [proxy_send_timeout]"] if limits_sending(case["settings"]) else []),
        *(["    health_check: { queued: false }"] if has_http_checks and not case.get("checks_wait") else []),
        "    upstream_log: true",
        "    calls: { backend: { idempotent: false, idempotent_reads: true } }",
        "  backend:",
        "    kind: service",
        f"    count: {case['servers']}",
        f"    workers: {case['workers']}",
        f"    service_time: {service_time}",
        *([f"    idle_timeout: {case['idle_timeout']}ms"] if closes_idle else []),
        *(["faults:", *map(fault_yaml, case["faults"])] if case["faults"] else [])]) + "\n"


def measures(case):
    return {"success": "success_rate of app", "p50_ms": "p50 latency of app", "p99_ms": "p99 latency of app",
            **{f"attempts_{n}": f"endpoint_requests of backend-{n}" for n in range(1, case["servers"] + 1)}}


def record(case, folder, port):
    """Runs the trials side by side. Each has its own proxy, servers and client."""
    with ProcessPoolExecutor(TRIALS) as pool:
        trials = [pool.submit(proxy_trial.run, case, product_file(case, port + 10 * number), folder / str(number),
                              port + 10 * number) for number in range(TRIALS)]
    figures, lateness = zip(*(trial.result() for trial in trials))
    return list(figures), max(lateness)
