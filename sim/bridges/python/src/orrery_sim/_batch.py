"""Batches: many runs of a scenario or an experiment, and their stored results."""
import json
import sqlite3
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing
from pathlib import Path
from typing import SupportsIndex

import pandas as pd

from ._errors import InputError, OrreryError
from ._interrupts import interruptible
from ._messages import Sources
from ._program import call
from ._tables import read_factors, read_tables
from ._values import (Document, File, Seeds, Settings, Texts, Time, assignments, entries, factor_text, options_of,
                      seeds_text, subject_text)


class Batch:
    """The result of `batch` or `load`. In its frames, NaN means that nothing was measured, and infinity means never.

    `tables` has a frame for each CSV file. `factors` lists the varied paths, which are columns of those frames.
    `units` has the unit of each measure and of each numeric factor. Only a batch that has just run has the program's
    `text` and `exit_code`. `folder` is None if the files were not kept.
    """

    def __init__(self, folder: Path) -> None:
        factors = read_factors(folder / "summary.csv")
        self.folder: Path | None = folder.absolute()
        self.text = ""
        self.exit_code: int | None = None
        self.factors = list(factors)
        self.tables = read_tables(folder, factors)
        self.units = {path: unit for path, unit in factors.items() if unit}
        for column in ("measure", "label"):
            self.units.update(zip(self.summary.get(column, ()), self.summary["unit"]))

    @property
    def runs(self) -> pd.DataFrame:
        """A row for each level and seed, with a column for each measure."""
        if "runs" not in self.tables:
            raise OrreryError(f"{self.folder} has no runs.csv; repeat the batch to write it")
        return self.tables["runs"]

    @property
    def summary(self) -> pd.DataFrame:
        """A row for each level and measure, with the mean and its 95% interval."""
        return self.tables["summary"]

    @property
    def best(self) -> dict[str, str] | None:
        """The varied settings of a tuned batch's winner, in the form of `set`. None without a single winner."""
        rows = self.tables.get("finalists", pd.DataFrame()).to_dict("records")
        return next((json.loads(row["settings"]) for row in rows if row["result"] == "winner"), None)

    def __repr__(self) -> str:
        return self.text or f"Batch in {self.folder}, with the tables {', '.join(self.tables)}"


class TargetError(OrreryError):
    """A batch with `require_target` did not pass. `batch` has its results."""

    def __init__(self, message: str, batch: Batch | None = None) -> None:
        super().__init__(message)
        self.batch = batch


@interruptible
def load(results: File) -> Batch:
    """Reads the results folder of a finished batch. This does not need the program."""
    folder = Path(results).expanduser()
    if folder.name == "results.sqlite":
        folder = folder.parent
    if not (folder / "summary.csv").is_file():
        hint = "; repeat the batch to finish it" if (folder / "results.sqlite").is_file() else ""
        raise InputError(f"{folder}: error: expected a results folder with a summary.csv{hint}", str(folder))
    return Batch(folder)


def write_document(document: Document, file: Path, sources: Sources) -> str:
    file.write_text(document.text, encoding="utf-8", errors="replace")
    sources.add_document(document)
    return str(file)


def subject_arguments(subject: File | Settings, options: list[str], scratch: Path, sources: Sources) -> list[str]:
    """With --as, a scenario in the scratch folder finds its input files in the current folder."""
    if not isinstance(subject, Mapping):
        return [subject_text(subject)]
    if "experiment" not in subject and "scenario" not in subject:
        document = Document("scenario", subject)
        return [write_document(document, scratch / "<scenario>", sources), "--as", document.file]
    experiment = dict(subject)
    assumed_name: list[str] = []
    if isinstance(experiment.get("scenario"), Mapping):
        experiment["scenario"], *assumed_name = subject_arguments(experiment["scenario"], options, scratch, sources)
    if isinstance(experiment.get("seeds"), range):
        experiment["seeds"] = seeds_text(experiment["seeds"])
    sources.add_options("experiment", experiment, options)
    file = scratch / "python.experiment.yaml"
    return [write_document(Document("experiment", experiment, str(file)), file, sources), *assumed_name]


def harms(result: Batch, folder: Path) -> Iterator[str]:
    """The database can also hold runs of earlier batches. Their fingerprints or seeds tell them from this batch's."""
    with closing(sqlite3.connect((folder / "results.sqlite").absolute().as_uri() + "?mode=ro", uri=True)) as database:
        rows = database.execute("SELECT DISTINCT seed, fingerprint, kind, subject FROM diagnoses JOIN runs "
                                "USING (level, seed) WHERE kind IN ('violations', 'unaccepted') "
                                "AND subject NOT LIKE 'violations of %'").fetchall()
    failed = result.runs[result.runs["outcome"] == "failed"]
    own = Counter(zip(map(int, failed["seed"]), failed["fingerprint"]))
    counts: Counter[str] = Counter()
    for seed, fingerprint, kind, subject in rows:
        phrase = f"violate the invariant {subject}" if kind == "violations" else f"have unaccepted {subject}"
        counts[phrase] += own[seed % 2**64, fingerprint]  # SQLite stores signed integers.
    for phrase, count in sorted((+counts).items()):
        yield f"{count} of {len(result.runs)} runs {phrase}; see Batch.text"


def caveats(result: Batch) -> Iterator[str]:
    """What makes the frames misleading. The program prints these among its conclusions, which a script may ignore."""
    if aborted := result.runs["fingerprint"].isna().sum():
        yield f"{aborted} of {len(result.runs)} runs were aborted and have no measurements; see Batch.text"
    if "drift" in result.tables:
        yield f"Still drifting: {', '.join(result.tables['drift']['label'].unique())}; see Batch.tables['drift']"


@interruptible
def batch(subject: File | Settings, *, vary: Settings | None = None, seeds: Seeds | None = None,
          measures: Texts | None = None, histograms: Texts | None = None, every: Time | None = None,
          set: Settings | None = None, variant: str | None = None, baseline: object = None,
          target: str | Settings | Iterable[str | Settings] | None = None, find: str | None = None,
          minimise: Texts | None = None, maximise: Texts | None = None, minimize: Texts | None = None,
          maximize: Texts | None = None, budget: SupportsIndex | None = None, nodes: Mapping[str, File] | None = None,
          jobs: SupportsIndex | None = None, launcher: str | None = None, out: File | None = None,
          require_target: bool = False, progress: bool | None = None) -> Batch:
    """Runs a scenario or an experiment, given as a shipped name, a file or a dictionary.

    The keywords are options of `orrery batch`. `out` keeps the report and the runs, and a repeated call resumes them.
    Without it, no file is left. Raises InputError for bad input. A missed target is no error, unless `require_target`
    is set: then a batch that does not pass raises TargetError. By default, `progress` is shown on a terminal and in a
    notebook.
    """
    if launcher is not None and out is None:
        raise InputError.at_key("launcher", (), "a launcher needs `out`, a folder that all machines see")
    options = options_of(vary=[factor_text(*factor) for factor in entries("vary", vary)],
                         seeds=None if seeds is None else seeds_text(seeds), measure=measures, histogram=histograms,
                         every=every, set=assignments("set", set), variant=variant, baseline=baseline, target=target,
                         find=find, minimise=minimise, maximise=maximise, minimize=minimize, maximize=maximize,
                         budget=budget, node=assignments("nodes", nodes), jobs=jobs, launcher=launcher)
    options += ["--require-target"] if require_target else []
    sources = Sources()
    with tempfile.TemporaryDirectory(prefix="orrery-sim-") as scratch:
        folder = Path(scratch, "results") if out is None else Path(out).expanduser()
        arguments = subject_arguments(subject, options, Path(scratch), sources)
        sources.add_settings("set", set)
        sources.add_settings("vary", vary)
        done = call(["batch", *arguments, *options, "--quiet", "--color=never", f"--out={folder}"], sources,
                    progress=progress)
        result = load(folder)
        harmed = list(harms(result, folder))
    if out is None:
        result.folder = None
    result.exit_code = done.returncode
    # A line that names a removed file is of no use.
    result.text = "\n".join(line for line in done.stdout.splitlines() if scratch not in line)
    for output in (done.stderr, *harmed, *caveats(result)):
        sources.warn(output)
    if require_target and result.exit_code != 0:
        raise TargetError(f"the batch does not pass (exit code {result.exit_code}):\n{result.text}", result)
    return result
