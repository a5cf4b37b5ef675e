"""Prints the CPU time of the same uploads from more and more clients. Usage: transfers.py, with ORRERY_PROGRAM set."""
import os
import resource
import subprocess
from pathlib import Path

SCENARIO = Path(__file__).resolve().parents[1] / "engine/network/cases/concurrent-uploads.yaml"


def cpu_seconds(clients: int, servers: int) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
    settings = [f"system.user.count={clients}", f"system.api.count={servers}",
                "system.user.request_size=uniform 70kB..130kB"]
    done = subprocess.run([os.environ["ORRERY_PROGRAM"], "run", str(SCENARIO), *(f"--set={one}" for one in settings)],
                          stdout=subprocess.DEVNULL, check=False)
    assert done.returncode not in (2, 3)  # the expectations hold only for the file's own settings
    return resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before


def main() -> None:
    print("| Clients | CPU time with 1 server | With 10 servers |\n|---|---|---|")
    for clients in (150, 300, 1500, 3000):
        print(f"| {clients} | {cpu_seconds(clients, 1):.2f} s | {cpu_seconds(clients, 10):.2f} s |")


if __name__ == "__main__":
    main()
