"""Takes the steps of CHANGELOG.md for a released scenario that no longer passes, as its user would."""
import re
from pathlib import Path
from typing import Any

from harness import ProgramTest

# A request now counts where it began, so these periods must end before the requests that meet the next change.
PERIODS = {"retry-storm": ("app, during: 0s..10s", "app, during: 0s..9s"),
           "metastable-failure": ("user, during: 2s..20s", "user, during: 2s..19s"),
           "facade-dies": ("browser, during: 10s..15s", "browser, during: 10s..14s")}
STORE = re.compile(r"kind: (database|raft|shard|replica-shard|broker|topic)(?![\w-])"
                   r"|kind: service\b((?!kind:).)*?data: (key-value|accounts|orders)", re.DOTALL)


def for_successes(line: str) -> str:
    if "metric:" in line:
        return line.replace("metric:", "for: successes, metric:", 1)
    return re.sub(r"( +#.*)?$", " for successes", line, count=1)


def add_idempotency_keys(file: Path) -> None:
    """Gives each store the keys that it had by default up to 0.5.0."""
    def with_keys(store: re.Match[str]) -> str:
        line = store.string[:store.end()].rpartition("\n")[2]
        indent = " " * (len(line) - len(line.lstrip()))
        return store[0] + (", " if "{" in line else f"\n{indent}") + "deduplicate: true"

    if "deduplicate: true" not in (text := file.read_text()):
        file.write_text(STORE.sub(with_keys, text))


def upgraded(text: str, report: dict[str, Any]) -> str:
    """Bounds only the successes where failed requests broke a bound, and pastes the printed accept line."""
    lines = text.splitlines()
    checks = report["comparisons"] + [check for run in report["runs"] for check in run["expectations"]]
    for number in {check["line"] for check in checks
                   if check["verdict"] != "held" and "failed request" in check["figure"]}:
        lines[number - 1] = for_successes(lines[number - 1])
    return "\n".join([*lines, report.get("accept_line", ""), ""])


def use_current_metrics(file: Path) -> None:
    """Gives each autoscaler the age of metrics that it had by default up to 0.5.0."""
    file.write_text(re.sub(r"autoscale: \{ (?!metric_age)", "autoscale: { metric_age: 0s, ", file.read_text()))


class UpgradeTest(ProgramTest):
    def check_passes_after_upgrade(self, file: Path) -> dict[str, Any]:
        """Returns the JSON of the file with its former keys. The other steps must not change what happens in a run."""
        add_idempotency_keys(file)
        released = self.json("run", file)
        if released["verdict"] in ("held", "unchecked"):
            return released
        copy = file.with_suffix(".upgraded")
        copy.write_text(upgraded(file.read_text().replace(*PERIODS.get(file.stem, ("", ""))), released))
        report = self.json("run", copy)
        self.assertEqual(*([run["fingerprint"] for run in one["runs"]] for one in (released, report)))
        self.assertEqual([check for check in report["comparisons"] if check["verdict"] != "held"], [])
        for run in report["runs"]:
            if run["verdict"] not in ("held", "unchecked"):
                self.check_passes_with_optional_faults(copy, run)
        return released

    def check_passes_with_optional_faults(self, file: Path, run: dict[str, Any]) -> None:
        paths = ["nemesis" if fault["id"] == "nemesis" else f"faults.{fault['id']}"
                 for fault in run.get("untested_faults", [])]
        variant = [f"--variant={run['variant']}"] if run["variant"] else []
        done = self.orrery("run", file, "--quiet", *variant, *(f"--set={path}.optional=true" for path in paths),
                           codes=(0, 1, 4))
        self.assertEqual(done.returncode, 0, f"{variant}\n{done.stdout}{done.stderr}")
