"""Runs Orrery's scenarios and batches, and returns their results as pandas frames. See docs/study/batches.md.

Numbers are in the program's base units: nanoseconds, bytes, fractions and events per second.
The library for writing nodes is another module, `orrery`.
"""
from ._batch import Batch, TargetError, batch, load
from ._errors import InputError, OrreryError, OrreryWarning
from ._run import Run, Scene, run

__all__ = ["Batch", "InputError", "OrreryError", "OrreryWarning", "Run", "Scene", "TargetError", "batch", "load", "run"]
