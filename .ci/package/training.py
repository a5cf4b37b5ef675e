"""The workload of profile-guided optimisation: runs every scenario, and prints a digest of each run's output.

Usage: training.py ORRERY SCENARIOS. `./orrery` calls it before and after the optimisation, and compares the digests.
"""
import hashlib
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

VERDICTS = (0, 1, 4)  # exit codes
BAD_INPUT, BUG = 2, 3


def workload(scenarios: Path) -> list[list[str]]:
    """Text exercises the narration, and JSON every metric. The first scenario of each pattern is also recorded."""
    runs = []
    for folder in sorted(path for path in scenarios.iterdir() if path.name not in ("challenges", "lessons")):
        names = [f"{folder.name}/{file.stem}" for file in sorted(folder.glob("*.yaml"))
                 if not file.name.endswith(".experiment.yaml")]
        runs += [[name] for name in names] + [[name, "--json"] for name in names]
        runs += [[name, "--json", "--trace=run.orrery"] for name in names[:1]]
    return runs


def run(program: Path, arguments: list[str]) -> subprocess.CompletedProcess[bytes]:
    with tempfile.TemporaryDirectory() as folder:
        return subprocess.run([program, "run", *arguments], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True,
                              env={"PATH": os.environ["PATH"], "TMPDIR": folder})


def main(program: Path, scenarios: Path) -> int:
    runs = workload(scenarios)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for arguments, done in zip(runs, pool.map(lambda one: run(program, one), runs)):
            if done.returncode not in VERDICTS:
                print("orrery: this training run failed: orrery run", *arguments, file=sys.stderr)
                sys.stderr.write(done.stderr.decode(errors="replace"))
                pool.shutdown(cancel_futures=True)
                return BAD_INPUT if done.returncode == BAD_INPUT else BUG
            print(*arguments, done.returncode, hashlib.sha256(done.stdout).hexdigest())
    return 0


if __name__ == "__main__":
    sys.exit(main(*(Path(argument).resolve() for argument in sys.argv[1:])))
