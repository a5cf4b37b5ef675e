"""Remembers the runs of clang-tidy that found nothing, so that no clone repeats them.

Each such run leaves an empty file. Its name is a digest of the tool, the settings, the arguments and every file that
the unit includes. The path of the clone is not part of it.
"""
import contextlib
import hashlib
import os
import re
import shutil
import subprocess
from pathlib import Path


def included_files(compiler: str, unit: str, flags: list[str]) -> list[Path] | None:
    """The unit and all that it includes, or None if the preprocessor fails."""
    done = subprocess.run([compiler, "-M", "-MT", "unit", *flags, unit], capture_output=True, text=True)
    if done.returncode != 0:
        return None
    words = re.findall(r"(?:\\.|[^\s\\])+", done.stdout.removeprefix("unit:"))
    return [Path(re.sub(r"\\(.)", r"\1", word).replace("$$", "$")) for word in words]


def record_of(command: list[str]) -> Path | None:
    """The file that stands for a clean run of `clang-tidy-N OPTION... UNIT -- FLAG...`, or None if that is unknown."""
    tool, compiler = shutil.which(command[0]), shutil.which(command[0].replace("clang-tidy", "clang++"))
    *options, unit = command[:command.index("--")]
    flags = command[command.index("--") + 1:]
    if not tool or not compiler or not (files := included_files(compiler, unit, flags)):
        return None
    settings = [Path(option.partition("=")[2]) for option in options if option.startswith("--config-file=")]
    status = os.stat(tool)
    names = [f"{status.st_size} {status.st_mtime}", *options, *flags, *(str(file) for file in files[1:])]
    digest = hashlib.sha256()
    for part in [*map(str.encode, names), *(file.read_bytes() for file in settings + files)]:
        digest.update(hashlib.sha256(part.replace(bytes(Path.cwd()), b"")).digest())
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "orrery/tidy" / digest.hexdigest()


def store(record: Path) -> None:
    # Without a writable cache, the check just runs again.
    with contextlib.suppress(OSError):
        record.parent.mkdir(parents=True, exist_ok=True)
        record.touch()
