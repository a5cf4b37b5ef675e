"""Assembles build/site from the WebAssembly module, the page, the manual, the licences and the LGPL's sources.

Usage: assemble.py ORRERY_TOOLS [FOLDER], which receives a copy. `./orrery site` builds both programs and calls it.
"""
import base64
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from site_folder import publish

ROOT = Path(__file__).resolve().parents[3]
BUILD = ROOT / "build"
# The notices of everything in the module, below build/web-deps.
NOTICES = {
    "SimGrid": ["simgrid/COPYING", "simgrid/LICENSE-LGPL-2.1"],
    "libcsv, copyright Robert Gamble": ["libcsv/COPYING.LESSER"],
    "CLI11": ["cli11/LICENSE"],
    "Emscripten and libc++": ["emscripten/share/doc/emscripten/copyright"],
    "fmt": ["fmt/LICENSE.rst"],
    "JSON for Modern C++": ["json/LICENSE.MIT"],
    "musl": ["emscripten/share/emscripten/system/lib/libc/musl/COPYRIGHT"],
    "pugixml": ["pugixml/LICENSE.md"],
    "Random123": ["random123/LICENSE"],
    "SLEEF, Boost and UTF8-CPP": ["sleef/LICENSE.txt"],
    "SQLite": ["sqlite/LICENSE.md"],
    "tl::expected": ["expected/share/doc/libexpected-dev/copyright"],
    "xxHash": ["xxhash/LICENSE"],
    "yaml-cpp": ["yaml-cpp/LICENSE"],
    "zlib": ["zlib/LICENSE"],
}
# What `./orrery site` reads besides the scenarios, with the two libraries where it would unpack them.
SOURCES = """orrery CMakeLists.txt CMakePresets.json install.cmake profiles.cmake targets.cmake LICENSE sim
    .ci/package .ci/toolchain docs build/web-deps/simgrid build/web-deps/libcsv""".split()
RELINKING = """Orrery's WebAssembly module contains SimGrid and libcsv, which are licensed under the GNU LGPL 2.1.
You may modify them and relink the module. The site's file relink/source.tar.gz has their sources and Orrery's;
distribute it with the site or with orrery.html. On Debian 12 or 13:

1. Unpack source.tar.gz, and enter the folder orrery.
2. Change the files in build/web-deps/simgrid or build/web-deps/libcsv. Keep the file .pin in each.
3. Run ./orrery site. The new site is in build/site.
"""


def licences() -> str:
    sections = {"Orrery": (ROOT / "LICENSE").read_text("utf-8")}
    for name, files in NOTICES.items():
        sections[name] = "\n".join((BUILD / "web-deps" / file).read_text("utf-8") for file in files)
    return RELINKING + "".join(f"\n\n{name}\n{'=' * len(name)}\n\n{text}" for name, text in sections.items())


def unpack_course_files(site: Path, root: Path) -> None:
    course = (site / "index.html").read_text("utf-8").partition(' id="course">')[2].partition("<")[0]
    for name, data in json.loads(course)["files"].items():
        path = root / name.lstrip("/")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data.encode() if isinstance(data, str) else base64.b64decode(data["base64"]))


def write_relink_folder(folder: Path, public: Path) -> None:
    """Takes the homework from `public`, because its folders in the source tree hold solutions and example programs."""
    homework = ["scenarios/challenges", "scenarios/exercises"]
    scenarios = sorted({f"scenarios/{name}" for name in os.listdir(ROOT / "scenarios")}.difference(homework))
    for name in homework:
        (public / name).mkdir(parents=True, exist_ok=True)
    folder.mkdir()
    (folder / "README.txt").write_text(RELINKING)
    subprocess.run(["tar", "--create", "--gzip", f"--file={folder}/source.tar.gz", "--sort=name", "--mtime=2020-01-01Z",
                    "--owner=0", "--group=0", "--numeric-owner", "--exclude=node_modules", "--exclude=__pycache__",
                    "--exclude=*.solutions.yaml", "--transform=s,^,orrery/,S", *SOURCES, *scenarios,
                    f"--directory={public}", *homework], cwd=ROOT, check=True)


def main() -> None:
    with tempfile.TemporaryDirectory(dir=BUILD / "web") as scratch:
        empty, site, notices = Path(scratch, "empty"), Path(scratch, "site"), Path(scratch, "licences.txt")
        empty.mkdir()
        notices.write_text(licences(), "utf-8")
        subprocess.run(["node", "sim/apps/web/page/build.mjs", BUILD / "web/module", BUILD / "npm", notices, empty],
                       cwd=ROOT, check=True)
        shutil.copytree(BUILD / "manual", empty / "manual")
        subprocess.run([sys.argv[1], "export", "scenarios/course.yaml", "--to", "site", "-o", site], cwd=ROOT,
                       env=os.environ | {"ORRERY_SITE": str(empty), "ORRERY_SCENARIOS": ""},
                       stdout=subprocess.DEVNULL, check=True)
        for manifest in list(site.rglob(".orrery-files")):
            manifest.unlink()
        unpack_course_files(site, Path(scratch))
        write_relink_folder(site / "relink", Path(scratch, "share/orrery"))
        for folder in [BUILD / "site", *map(Path, sys.argv[2:])]:
            publish(site, folder)


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"orrery: site: {error}", file=sys.stderr)
        sys.exit(2 if isinstance(error, OSError) else 3)
