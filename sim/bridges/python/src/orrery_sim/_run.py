"""One run of a scenario, with each of its variants."""
import html
import json
import math
import tempfile
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, SupportsIndex

import pandas as pd

from ._errors import OrreryError
from ._interrupts import interruptible
from ._messages import Sources
from ._program import call
from ._values import Document, File, Settings, Texts, Time, assignments, options_of, subject_text

NUMBER_COLUMNS = ("value", "at_least", "at_most", "left_out")
FINDINGS_PRINTED = 3  # of each variant


@dataclass(frozen=True)
class Scene:
    """The page that plays a run. It works offline, and a notebook shows it in a frame."""

    html: str = field(repr=False)
    height: int

    def _repr_html_(self) -> str:
        # The frame keeps the page's styles, keys and scripts apart from the notebook and from other scenes.
        return (f'<iframe title="Orrery scene" sandbox="allow-scripts" allow="fullscreen" width="100%" '
                f'height="{self.height:d}" style="border: 0" srcdoc="{html.escape(self.html)}"></iframe>')


@dataclass(frozen=True)
class RunCommand:
    arguments: list[str]
    sources: Sources
    stdin: str
    folder: Path
    progress: bool | None = None


def value_of(entry: Mapping[str, Any]) -> float:
    """JSON has no infinity, so the program marks an event that never occurred."""
    if entry.get("infinite") or entry.get("text") == "never":
        return math.inf
    value = entry["value"] if "value" in entry else entry["figure"]
    return math.nan if value is None else float(value)


def metric_text(entry: Mapping[str, Any]) -> str:
    """An entry of `metrics` as a measure: "p99 latency of user"."""
    text = f"{entry.get('statistic', '')} {entry['name']}".strip()
    return f"{text} of {entry['of']}" if entry.get("of") else text


def plain_spelling(measure: str) -> list[str]:
    """Reports write "success rate" for success_rate, and "median" for p50."""
    return ["p50" if word == "median" else word for word in measure.replace("_", " ").split()]


def harm_lines(run: Mapping[str, Any]) -> list[str]:
    """What the verdict does not tell about one variant: failed requests, the main findings, and what fails it."""
    lines = [f"success rate of {one['of']}: {one['text']}" for one in run["metrics"]
             if one["name"] == "success_rate" and value_of(one) < 1]
    findings = [one["text"] for one in run.get("findings", ()) if not one["minor"]]
    lines += findings[:FINDINGS_PRINTED]
    if len(findings) > FINDINGS_PRINTED:
        lines.append(f"and {len(findings) - FINDINGS_PRINTED} more; see Run.findings")
    if unaccepted := dict.fromkeys(one["name"] for one in run.get("harms", ()) if one["status"] == "unaccepted"):
        lines.append(f"not in the scenario's `accept`: {', '.join(unaccepted)}")
    lines += [f"'{one['id']}' was not tested: {one['text']}" for one in run.get("untested_faults", ())
              if not one["optional"]]
    return [f"{run['variant']}: {line}" if run["variant"] else line for line in lines]


def frame_of(entries: Iterable[Mapping[str, Any]], *columns: str) -> pd.DataFrame:
    defaults: dict[str, Any] = {"variant": "", "statistic": "", "of": "", "left_out": 0}
    frame = pd.DataFrame([{**defaults, **entry, "value": value_of(entry)} for entry in entries], columns=list(columns))
    return frame.astype({column: float for column in columns if column in NUMBER_COLUMNS})


class Run:
    """The result of `run`. In its frames, NaN means that nothing was measured, and infinity means never."""

    def __init__(self, document: dict[str, Any], command: RunCommand) -> None:
        self.json = document
        self.verdict: str = document["verdict"]
        self.fingerprints: dict[str, str] = {one["variant"]: one["fingerprint"] for one in document["runs"]}
        self._command = command
        self._page = ""

    @property
    def metrics(self) -> pd.DataFrame:
        return frame_of(self._entries("metrics"), "variant", "name", "statistic", "of", "value", "unit", "left_out")

    @property
    def measures(self) -> pd.DataFrame:
        return frame_of(self._entries("measures"), "variant", "measure", "label", "value", "unit", "left_out")

    @property
    def series(self) -> pd.DataFrame:
        """The time windows of the measures that have `every`."""
        names = ("variant", "measure", "label", "unit")
        return frame_of(({name: one[name] for name in names} | window for one in self._entries("measures")
                         for window in one.get("series", ())), *names, "begin_ns", "end_ns", "value")

    @property
    def expectations(self) -> pd.DataFrame:
        """A comparison of two variants has an empty `variant`."""
        return frame_of(self._entries("expectations") + self.json["comparisons"],
                        "variant", "claim", "verdict", "value", "at_least", "at_most", "unit")

    @property
    def findings(self) -> pd.DataFrame:
        """What went wrong in each variant, the most serious first. `json` has more details of each finding."""
        columns = ["variant", "kind", "subject", "amount", "text", "why", "minor", "expected"]
        return pd.DataFrame(self._entries("findings"), columns=columns).astype(
            {"amount": float, "minor": bool, "expected": bool})

    @property
    def harms(self) -> pd.DataFrame:
        """The damage and the outages. One whose `status` is "unaccepted" fails the run."""
        columns = ["variant", "name", "status", "amount", "text"]
        return pd.DataFrame(self._entries("harms"), columns=columns).astype({"amount": float})

    def value(self, measure: str, variant: str | None = None) -> float:
        """One of the run's `measures` or `metrics`, by its name or its text. With several variants, choose one."""
        if variant not in self.fingerprints and (variant is not None or len(self.fingerprints) > 1):
            raise KeyError(f"choose a variant among {list(self.fingerprints)}")
        measures, metrics = ([one for one in self._entries(key) if variant in (None, one["variant"])]
                             for key in ("measures", "metrics"))
        named = [(one[key], one) for one in measures for key in ("label", "measure")]
        named += [(metric_text(one), one) for one in metrics]
        found = [one for name, one in named if name == measure]
        found += [one for name, one in named if plain_spelling(name) == plain_spelling(measure)]
        if found:
            return value_of(found[0])
        known = [one["label"] for one in measures] + [metric_text(one) for one in metrics]
        raise KeyError(f"{measure!r} is not among the measures and metrics of this run: {known}; "
                       "ask for it with `measures`")

    @interruptible
    def scene(self, height: int = 720) -> Scene:
        """The first call repeats the run to record its events, so a run that is never shown costs no more."""
        self._page = self._page or self._record_page()
        return Scene(self._page, height)

    def __repr__(self) -> str:
        head = f"{self.json['runs'][0]['title']}, seed {self.json['seed']}: {self.verdict}"
        return "\n  ".join([head, *(line for one in self.json["runs"] for line in harm_lines(one))])

    @interruptible
    def _repr_html_(self) -> str:
        lines = "<br>".join(html.escape(line.strip()) for line in repr(self).splitlines())
        return f"<p>{lines}</p>{self.scene()._repr_html_()}"

    def _entries(self, key: str) -> list[dict[str, Any]]:
        return [entry | {"variant": one["variant"]} for one in self.json["runs"] for entry in one.get(key, ())]

    def _record_page(self) -> str:
        command = self._command
        with tempfile.TemporaryDirectory(prefix="orrery-sim-") as scratch:
            again = call([*command.arguments, "--packed", "--trace", f"{scratch}/run.orrery"], command.sources,
                         command.stdin, command.folder, command.progress)
            if Run(json.loads(again.stdout), command).fingerprints != self.fingerprints:
                raise OrreryError("the scenario or its input files have changed since this run; run it again")
            names = [f"run-{variant}" for variant in self.fingerprints] if len(self.fingerprints) > 1 else ["run"]
            files = [f"{scratch}/{name}.orrery" for name in names]
            return call(["export", *files, "--to", "html"], command.sources, folder=command.folder,
                        progress=command.progress).stdout


@interruptible
def run(scenario: File | Settings, *, set: Settings | None = None, measures: Texts | None = None,
        seed: SupportsIndex | None = None, variant: str | None = None, until: Time | None = None,
        nodes: Mapping[str, File] | None = None, progress: bool | None = None) -> Run:
    """Runs a scenario, given as a shipped name, a file or a dictionary. The keywords are options of `orrery run`.

    Raises InputError for bad input. A failed expectation is no error; see Run.verdict. By default, `progress` is
    shown on a terminal and in a notebook.
    """
    sources = Sources()
    if isinstance(scenario, Mapping):
        document = Document("scenario", scenario)
        sources.add_document(document)
        subject, stdin = ["-", "--as", document.file], document.text
    else:
        subject, stdin = [subject_text(scenario)], ""
    sources.add_settings("set", set)
    arguments = ["run", *subject, "--json", *options_of(set=assignments("set", set), measure=measures, seed=seed,
                                                        variant=variant, until=until, node=assignments("nodes", nodes))]
    done = call(arguments, sources, stdin, progress=progress)
    result = Run(json.loads(done.stdout), RunCommand(arguments, sources, stdin, Path.cwd(), progress))
    caveats = {f"Caveat: {text}" for one in result.json["runs"] for text in one.get("unmodelled", ())}
    for output in (done.stderr, *sorted(caveats)):
        sources.warn(output)
    return result
