"""Lints the files that changed since LAST_RELEASE, and type-checks those that are not tests.

Usage: lint.py BUILD_DIRECTORY [--all | FILE...], in the repository's root. `./orrery lint` installs the tools and calls
it. With --all, it also lints the unchanged files. The files of the release BASELINE are always exempt.
"""
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import tidy_cache

BASELINE = "f0f4e28"
LAST_RELEASE = "6fd3858f"
ROOT = Path(__file__).resolve().parents[1]
LANGUAGES = {".cpp": "c++", ".h": "c++", ".py": "python", ".js": "node", ".mjs": "node", ".sh": "sh", ".bash": "sh"}
# Only Debian's own Node.js looks in NODE_PATH by default.
ESLINT = ["env", "NODE_PATH=/usr/share/nodejs", "eslint", "--no-eslintrc", "--no-ignore", "--format=unix", "--config",
          str(ROOT / ".ci/eslint.json")]
# Version 22 does not analyse system headers, so it takes less than half as long.
TIDY = shutil.which("clang-tidy-22") or "clang-tidy-19"
NPM = ROOT / "build/npm/node_modules"
TSC_OPTIONS = {"allowJs": True, "checkJs": True, "noEmit": True, "strict": True, "skipLibCheck": True,
               "target": "es2020", "module": "preserve", "paths": {"*": [f"{NPM}/*"]},
               "typeRoots": [f"{NPM}/@types"], "types": ["node"]}

Command = list[str]


def git(*arguments: str) -> list[str]:
    done = subprocess.run(["git", "-c", "core.quotePath=false", *arguments], capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"lint: needs a git clone with the history since {BASELINE}\n{done.stderr}")
    return done.stdout.splitlines()


def new_files(baseline: str) -> list[Path]:
    """Follows renames commit by commit, so a moved file stays exempt however much it is edited later."""
    exempt = set(git("ls-tree", "-r", "--name-only", baseline))
    renames = ["--find-renames", "-l0", "--diff-filter=R", "--name-status"]
    for line in git("log", "--reverse", "--format=", *renames, f"{baseline}..HEAD") + git("diff", *renames, "HEAD"):
        _, old, new = line.split("\t")
        if old in exempt:
            exempt.remove(old)
            exempt.add(new)
    present = git("ls-files", "--cached", "--others", "--exclude-standard")
    return [Path(name) for name in sorted(set(present) - exempt) if Path(name).is_file()]


def changed_files(files: list[Path], release: str) -> list[Path]:
    """Those of the files that differ from the release in more than their place and the paths of their includes.

    A change can break the types of any source in its language.
    """
    rows = "".join(git("diff", "--numstat", "-z", "--find-renames", "-l0", '-I^#include "', release))
    counts = re.findall(r"(\S+\t\S+)\t(?:\0[^\0]*\0)?([^\0]*)\0", rows)
    changed = {Path(name) for lines, name in counts if lines != "0\t0"}
    changed |= {Path(name) for name in git("ls-files", "--others", "--exclude-standard")}
    # A deleted file has no first line to read.
    languages = {language_of(path) if path in files else LANGUAGES.get(path.suffix) for path in changed
                 if is_source(path)} & {"python", "node"}
    return [path for path in files if path in changed or is_source(path) and language_of(path) in languages]


def is_source(path: Path) -> bool:
    return not path.resolve().is_relative_to(Path.cwd() / "tests")


def language_of(path: Path) -> str:
    if path.suffix in LANGUAGES:
        return LANGUAGES[path.suffix]
    shebang = re.match(rb"#!.*(python|node|sh\b)", path.read_bytes())
    return shebang[1].decode() if shebang else ""


def compiler_flags(build: Path) -> list[str]:
    """The include paths and definitions of all targets: a unity build has no command for a single file."""
    flags: dict[str, str] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        for word in shlex.split(entry["command"].replace("-isystem ", "-isystem")):
            if word.startswith(("-I", "-isystem", "-D", "-std=")):
                flags[word.partition("=")[0]] = word
    return ["-fPIC", *flags.values()]


def build_units(build: Path) -> dict[Path, Path]:
    """The unit of the build that compiles each folder, unless the folder is spread over several."""
    units: dict[Path, set[Path]] = defaultdict(set)
    for entry in json.loads((build / "compile_commands.json").read_text()):
        unit = Path(entry["file"])
        if unit.parent.name == "Unity":
            for source in re.findall(r'#include "(.+)"', unit.read_text()):
                units[Path(source).resolve().parent].add(unit)
    return {folder: found.pop() for folder, found in units.items() if len(found) == 1}


def tidy_commands(files: list[Path], build: Path, scratch: Path) -> list[Command]:
    """Folders are joined as in the build, because parsing the headers takes most of the time."""
    units = build_units(build)
    batches: dict[Path, list[Path]] = defaultdict(list)
    for path in files:
        # X_web.cpp defines the same functions as X.cpp.
        is_alone = "int main(" in path.read_text() or path.name.endswith("_web.cpp")
        batches[path if is_alone else units.get(path.resolve().parent, path.parent)].append(path.resolve())
    flags = compiler_flags(build) if batches else []
    commands = []
    for number, batch in enumerate(batches.values()):
        unit = scratch / f"{number}.cpp"
        unit.write_text("".join(f'#include "{path}"\n' for path in batch))
        commands.append([TIDY, "--quiet", f"--config-file={ROOT}/.clang-tidy", "--warnings-as-errors=*",
                         "--header-filter=.*", "--line-filter=" + json.dumps([{"name": str(path)} for path in batch]),
                         str(unit), "--", *flags])
    return commands


def commands_for(files: list[Path], build: Path, scratch: Path) -> list[Command]:
    sources = [path for path in files if is_source(path)]
    commands = tidy_commands([path for path in files if language_of(path) == "c++"], build, scratch)
    mypy = ["mypy", "--strict", "--scripts-are-modules", f"--cache-dir={build}/mypy",
            f"--config-file={ROOT}/sim/bridges/python/pyproject.toml"]
    # The exercises' skeletons all have one module name, so mypy takes them one at a time.
    commands += [[*mypy, str(path), "sim/parts/program/orrery.py"] for path in sources if path.name == "skeleton.py"]
    sources = [path for path in sources if path.name != "skeleton.py"]
    for language, candidates, tool in [
        ("c++", files, ["clang-format-19", f"--style=file:{ROOT}/.clang-format", "--dry-run", "--Werror"]),
        ("sh", files, ["shellcheck", "--external-sources"]),
        ("python", files, ["flake8", "--max-line-length=120"]),
        ("python", sources, mypy),
        ("node", files, ESLINT),
    ]:
        if chosen := [str(path) for path in candidates if language_of(path) == language]:
            commands.append(tool + chosen)
    if scripts := [str(path.resolve()) for path in sources if language_of(path) == "node"]:
        (scratch / "tsconfig.json").write_text(json.dumps({"compilerOptions": TSC_OPTIONS, "files": scripts}))
        commands.append([f"{NPM}/.bin/tsc", "--project", str(scratch)])
    return commands


def passes(command: Command) -> bool:
    record = tidy_cache.record_of(command) if command[0] == TIDY else None
    if record and record.exists():
        return True
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if done.returncode != 0:
        print(done.stdout, flush=True)
    # A file that was edited during the check has another record now.
    elif record and record == tidy_cache.record_of(command):
        tidy_cache.store(record)
    return done.returncode == 0


def main(build: str, *names: str) -> int:
    wants_all = names == ("--all",)
    names = () if wants_all else names
    for name in names:
        if not Path(name).is_file() or not language_of(Path(name)):
            print(f"lint: {name} is not a C++, Python, JavaScript or shell file", file=sys.stderr)
            return 2
    files = [Path(name) for name in names] or [path for path in new_files(BASELINE) if language_of(path)]
    if not names and not wants_all:
        files = changed_files(files, LAST_RELEASE)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(passes, commands_for(files, Path(build), Path(scratch))))
    print(f"lint: {len(files)} files, {results.count(False)} of {len(results)} checks failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
