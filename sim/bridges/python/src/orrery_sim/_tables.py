"""Reads the CSV files of a batch into frames with numeric factors."""
import re
from collections.abc import Iterable
from pathlib import Path

import pandas as pd

from ._errors import InputError

# These columns stay text even if they look like numbers.
TEXT_COLUMNS = ("level", "other", "fingerprint", "measure", "label", "histogram")
# The program puts an apostrophe before text that a spreadsheet would take for a formula.
FORMULA_GUARD = re.compile(r"^'(?=\s*[=+@-])")


def read_table(file: Path, text_columns: Iterable[str] = (), rows: int | None = None) -> pd.DataFrame:
    try:
        frame = pd.read_csv(file, dtype=dict.fromkeys(text_columns, str), nrows=rows, keep_default_na=False,
                            na_values=[""], true_values=["yes"], false_values=["no"], low_memory=False)
    except (OSError, ValueError) as error:
        raise InputError(f"{file}: error: {error}", str(file)) from None
    for column in frame.columns:
        if pd.api.types.infer_dtype(frame[column]) == "string":
            frame[column] = frame[column].str.replace(FORMULA_GUARD.pattern, "", regex=True)
    return frame.rename(columns=lambda name: FORMULA_GUARD.sub("", name))


def read_factors(summary: Path) -> dict[str, str | None]:
    """The unit of each varied path, or None if its values are not numbers."""
    columns = list(read_table(summary, rows=0).columns)
    if columns[:3] != ["measure", "unit", "level"] or "runs" not in columns:
        raise InputError(f"{summary}:1: error: this is not the summary of a batch", str(summary), 1)
    units = {found[1]: found[2] for column in columns if (found := re.fullmatch(r"(.*) \[(.*)\]", column))}
    return {path: units.get(path) for path in columns[3:columns.index("runs")]}


def table_files(folder: Path) -> list[Path]:
    """Leaves out the user's own files. Version 0.1.0 did not list its files."""
    files, manifest = sorted(folder.glob("*.csv")), folder / ".orrery-files"
    if not manifest.is_file():
        return files
    listed = {"summary.csv", *manifest.read_text(errors="replace").split()}
    return [file for file in files if file.name in listed]


def read_tables(folder: Path, factors: dict[str, str | None]) -> dict[str, pd.DataFrame]:
    tables = {file.stem: read_table(file, (*TEXT_COLUMNS, *factors)) for file in table_files(folder)}
    for table in tables.values():
        for path, unit in factors.items():
            if f"{path} [{unit}]" in table:
                table[path] = table.pop(f"{path} [{unit}]")
    # Some files identify a level only by its name.
    levels = tables["summary"].drop_duplicates("level").set_index("level")
    for name, table in tables.items():
        if "level" in table and table["level"].isin(levels.index).all():
            tables[name] = table.join(levels[[path for path in factors if path not in table]], on="level")
    return tables
