"""CPU time per record of `orrery fuzz` against `orrery run --seeds`. Usage: fuzz_cost.py PROGRAM [RUNS]"""
import json
import resource
import subprocess
import sys
import tempfile

LIMIT = 1.2
SCENARIOS = [("leader-election/leader-crash",), ("leader-election/hostile",),
             ("cqrs/write-and-publish", "--variant", "outbox"), ("sharding/first-rebalance",),
             ("publish-subscribe/first-fan-out",)]


def measured(*command):
    """The output, and the CPU seconds of the command with its children."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run([*command, "--jobs", "1"], capture_output=True, text=True, check=False)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if done.returncode not in (0, 1, 4):
        sys.exit(done.stderr)
    return done.stdout, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main(program, runs="100"):
    worst = 0.0
    print(f"{'Scenario':36}{'run --seeds':>14}{'fuzz':>14}{'ratio':>8}")
    for scenario in SCENARIOS:
        seeds = (program, "run", *scenario, "--seeds", f"1..{runs}")
        records = sum(json.loads(line).get("records", 0) for line in measured(*seeds, "--json")[0].splitlines())
        plain = measured(*seeds, "--quiet")[1] / records
        with tempfile.TemporaryDirectory() as out:
            text, seconds = measured(program, "fuzz", *scenario, "--runs", runs, "--shrink-runs", "0", "--json",
                                     "--out", out)
        fuzzed = seconds / sum(variant["records"] for variant in json.loads(text)["variants"])
        worst = max(worst, fuzzed / plain)
        print(f"{scenario[0]:36}{plain * 1e9:11.0f} ns{fuzzed * 1e9:11.0f} ns{fuzzed / plain:8.2f}")
    print(f"The highest ratio is {worst:.2f}; the limit is {LIMIT}")
    return 0 if worst <= LIMIT else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
