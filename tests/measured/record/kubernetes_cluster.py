"""Records a scenario on a real Kubernetes of one node. kubernetes_node/README.md says what is real and what to install.

This file only starts kubernetes_node/main.py, as an ordinary user and inside its own namespaces.
"""
import contextlib
import csv
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

MEASURED = Path(__file__).resolve().parents[1]
PROGRAMS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "python3",
            "nft", "ip", "mount", "openssl", "setpriv", "unshare")
NAMESPACES = "unshare --user --map-root-user --net --mount --pid --fork --kill-child --mount-proc".split()
# The kubelet sets vm.overcommit_memory and kernel.panic. A namespace whose root is the real root would not stop it.
AS_NOBODY = "setpriv --reuid 65534 --regid 65534 --clear-groups".split()
NICE = -10


def raise_priority(pid: int) -> None:
    """With autogroups, a nice value counts only within a session. So the session gets one too."""
    try:
        os.setpriority(os.PRIO_PROCESS, pid, NICE)
        with contextlib.suppress(FileNotFoundError):
            Path(f"/proc/{pid}/autogroup").write_text(str(NICE))
    except PermissionError:
        print("Only root can raise the cluster's priority, so keep the machine idle.", file=sys.stderr)


def record_trials(scenario: str, figures: list[str], trials: int) -> list[dict[str, float]]:
    """Each trial has the figures, `load_average` and `timer_lateness_ms`."""
    path = f"{os.environ['PATH']}:/usr/sbin"
    if missing := [name for name in PROGRAMS if not shutil.which(name, path=path)]:
        raise RuntimeError(f"not on PATH: {', '.join(missing)}; see tests/measured/record/kubernetes_node/README.md")
    order = {"scenario": yaml.safe_load(scenario), "figures": figures, "trials": trials}
    with tempfile.TemporaryDirectory(prefix="kubernetes-") as folder:
        # The other user may be unable to read the repository.
        os.chmod(folder, 0o755)
        for source in [MEASURED / "timeline.py", *(MEASURED / "record/kubernetes_node").glob("*.py")]:
            os.chmod(shutil.copy(source, folder), 0o644)
        command = [*(AS_NOBODY if os.geteuid() == 0 else []), *NAMESPACES, "python3", "-B", "main.py"]
        with subprocess.Popen(command, cwd=folder, env={"PATH": path}, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              text=True, start_new_session=True) as node:
            raise_priority(node.pid)
            print(json.dumps(order), file=node.stdin, flush=True)
            rows = [json.loads(line) for line in node.stdout]
    if len(rows) != trials:
        raise RuntimeError(f"the recorder ended after {len(rows)} of {trials} trials")
    return rows


def supervised(case: dict) -> None:
    """Records a case of tests/measured again."""
    folder = MEASURED / "cases" / case["name"]
    figures = [row["column"] for row in csv.DictReader((folder / "measures.csv").read_text().splitlines())]
    rows = record_trials((folder / "scenario.yaml").read_text(), figures, case["trials"])
    with open(folder / "measured.csv", "w", newline="") as file:
        writer = csv.DictWriter(file, ["trial", *rows[0]], lineterminator="\n")
        writer.writeheader()
        writer.writerows({"trial": number, **row} for number, row in enumerate(rows, 1))
