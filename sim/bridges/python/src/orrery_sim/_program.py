"""Finds and calls the program `orrery`."""
import os
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

from ._errors import OrreryError
from ._messages import Sources
from ._output import Output
from ._progress import ProgressLine

# The other exit codes mean that there is no result.
VERDICT_CODES = (0, 1, 4)
BAD_INPUT_CODE = 2
REFRESH_SECONDS = 0.2


def find_program() -> str:
    if chosen := os.environ.get("ORRERY_PROGRAM"):
        return os.path.abspath(shutil.which(chosen) or chosen)
    prefix, installed, _ = str(Path(__file__).resolve()).rpartition("/share/orrery/python/")
    if found := (installed and shutil.which(f"{prefix}/bin/orrery")) or shutil.which("orrery"):
        return os.path.abspath(found)
    raise OrreryError("the program orrery was not found; add it to PATH, or set ORRERY_PROGRAM to its path")


def stop(process: "subprocess.Popen[bytes]", output: Output) -> None:
    """Ctrl-C usually reaches the program too. It gets time to save its runs, which a second signal would prevent."""
    try:
        if not output.read_for(2):
            process.terminate()
            output.read_for(30)
    finally:
        process.kill()
        process.wait()
        output.read_for(2)  # The kernel ends the children of a killed program.


def call(arguments: Sequence[str], sources: Sources, stdin: str = "", folder: Path | None = None,
         progress: bool | None = None) -> "subprocess.CompletedProcess[str]":
    """Runs a command to its end. Raises an error unless the command has a result."""
    command = [find_program(), *arguments]
    with ExitStack() as resources:
        file = resources.enter_context(tempfile.TemporaryFile())
        file.write(stdin.encode(errors="replace"))
        file.seek(0)
        streams = Output(resources)
        line = ProgressLine(f"orrery {arguments[0]}", progress)
        resources.callback(line.clear)
        try:
            process = subprocess.Popen(command, cwd=folder, stdin=file, stdout=streams.stdout, stderr=streams.stderr)
        except OSError as error:
            raise OrreryError(f"cannot start {command[0]}: {error}") from None
        try:
            streams.close_writers()
            while not streams.read_for(REFRESH_SECONDS):
                line.show(streams.progress)
            process.wait()
        except BaseException:
            stop(process, streams)
            raise
    output, messages = streams.text, streams.messages
    code = process.returncode
    if code == BAD_INPUT_CODE:
        raise sources.error(messages)
    if code not in VERDICT_CODES or (code != 0 and not output):
        ending = f"was ended by signal {-code}" if code < 0 else f"exited with {code}"
        raise OrreryError(f"orrery {arguments[0]} {ending}\n{messages or output}".strip())
    return subprocess.CompletedProcess(command, code, output, messages)
