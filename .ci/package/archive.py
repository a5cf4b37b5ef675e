"""Packs a build with everything that it needs into an archive that runs on any Linux of the same architecture.

Usage: archive.py BUILD_DIRECTORY FOLDER [SUFFIX]. `./orrery package` calls it. The suffix selects tar's compression.
The libraries and their licence notices come from this machine's Debian packages.
"""
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
PROGRAMS = ["bin/orrery", "bin/orrery-window", "libexec/orrery-tools"]
# Qt loads these at run time. The window paints in software, so no graphics driver is among them.
QT_PLUGINS = ["platforms/libqoffscreen.so", "platforms/libqxcb.so", "platforms/libqwayland-generic.so",
              "platforminputcontexts/libcomposeplatforminputcontextplugin.so",
              "platforminputcontexts/libibusplatforminputcontextplugin.so",
              "wayland-shell-integration/libxdg-shell.so", "wayland-decoration-client/libbradient.so"]
# By package, the names of the font files. DejaVu has the symbols that the others lack.
FONTS = {"fonts-inter": r"Inter-.*\.[ot]tf", "fonts-jetbrains-mono": r"JetBrainsMono-.*\.ttf",
         "fonts-dejavu-core": r"DejaVuSans(-Bold)?\.ttf"}
# Compiled into the programs, so ldd does not show them.
HEADER_PACKAGES = ["libcli11-dev", "libexpected-dev", "libpugixml-dev", "librandom123-dev", "libutfcpp-dev",
                   "nlohmann-json3-dev"]
NOTICE = """Orrery is licensed under Apache-2.0; see Orrery.txt. This archive also contains unmodified files of the
following packages of {system}. PACKAGE.txt is the licence notice of each, and common-licenses has the
texts that the notices refer to. Some are under the LGPL or the GPL: you may replace any library in lib, and
`apt-get source SOURCE=VERSION` on that system gives its source code.

PACKAGE SOURCE=VERSION
{packages}"""


class PackagingError(Exception):
    pass


def output_of(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True, env=os.environ | {"LC_ALL": "C"})
    if done.returncode != 0:
        raise PackagingError(f"{command[0]} failed: {done.stderr.strip()}")
    return done.stdout


def files_of(package: str, name: str) -> list[Path]:
    paths = map(Path, output_of("dpkg-query", "--listfiles", package).splitlines())
    found = [path for path in paths if re.fullmatch(name, path.name)]
    if not found:
        raise PackagingError(f"the package {package} has no file {name}")
    return found


def packages_of(files: list[Path]) -> set[str]:
    """A package may list a library below /lib or below /usr/lib, which are the same folder."""
    patterns = ["*" + str(file.resolve()).removeprefix("/usr") for file in files]
    lines = output_of("dpkg-query", "--search", *patterns).splitlines()
    return {re.split("[:,]", line)[0] for line in lines if not line.startswith("diversion ")}


def libraries_of(binaries: list[Path]) -> tuple[Path, dict[str, Path]]:
    """The dynamic loader, and every shared library that the binaries load, by the name that they ask for."""
    # A newer GCC can replace the C++ runtime, but only Debian's has a licence notice and a source package.
    runtime = files_of("libstdc++6", r"libstdc\+\+\.so\.6\.[\d.]+")[0]
    with tempfile.TemporaryDirectory() as folder:
        link = Path(folder, "libstdc++.so.6")
        link.symlink_to(runtime)
        text = output_of("env", f"LD_LIBRARY_PATH={folder}:{runtime.parent}", "ldd", *binaries)
    text = text.replace(str(link), str(runtime))
    if missing := re.findall(r"(\S+) => not found", text):
        raise PackagingError(f"the library {missing[0]} is not installed")
    if outdated := re.findall(r"(\S+): version \S+ not found", text):
        raise PackagingError(f"the build needs a newer {outdated[0]} than Debian's; delete it, and unset CXX")
    loader = re.findall(r"^\t(/\S+) ", text, re.M)[0]
    return Path(loader), {name: Path(path) for name, path in re.findall(r"^\t(\S+) => (/.*) \(0x", text, re.M)}


def copy(source: Path, target: Path) -> Path:
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(source, target)
    return source


def add_programs(root: Path) -> list[Path]:
    """Replaces each installed program by a launcher, and returns the files that were taken from this machine."""
    lib = root / "lib"
    taken = [copy(Path("/usr/bin/bwrap"), root / "libexec/bwrap")]
    (lib / "loader").mkdir(parents=True)
    binaries = list(root.glob("libexec/*.so"))
    for program in (root / name for name in [*PROGRAMS, "libexec/bwrap"]):
        binaries.append(program.rename(lib / program.name))
        copy(HERE / "launcher.sh", program)
        program.chmod(0o755)
        (lib / "loader" / program.name).symlink_to("../ld.so")
    plugins = files_of("qt6-wayland", "libqwayland-generic.so")[0].parents[1]
    taken += [copy(plugins / name, lib / "plugins" / name) for name in QT_PLUGINS]
    (lib / "qt.conf").write_text("[Paths]\nPrefix = .\nPlugins = plugins\n")
    loader, libraries = libraries_of(binaries + taken)
    return taken + [copy(loader, lib / "ld.so")] + [copy(path, lib / name) for name, path in libraries.items()]


def add_fonts(folder: Path) -> None:
    for font in [HERE / "fonts.conf", *(file for package, name in FONTS.items() for file in files_of(package, name))]:
        copy(font, folder / font.name)


def add_licences(folder: Path, packages: set[str]) -> None:
    shutil.copytree("/usr/share/common-licenses", folder / "common-licenses")
    copy(HERE.parents[1] / "LICENSE", folder / "Orrery.txt")
    for package in packages:
        copy(Path("/usr/share/doc", package, "copyright"), folder / f"{package}.txt")
    row = "${Package} ${source:Package}=${source:Version}\n"
    table = output_of("dpkg-query", "--show", f"--showformat={row}", *packages)
    system = platform.freedesktop_os_release()["PRETTY_NAME"]
    (folder / "README.txt").write_text(NOTICE.format(system=system, packages=table))


def main(build: str, folder: str, suffix: str = ".tar.xz") -> None:
    version = output_of(Path(build, "sim/cli/orrery"), "--version").split()[1]
    name = f"orrery-{version}-linux-{platform.machine()}"
    Path(folder).mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder) as scratch:
        root = Path(scratch, name)
        output_of("cmake", "--install", build, "--prefix", root, "--strip")
        taken = add_programs(root)
        add_fonts(root / "share/orrery/fonts")
        # The name of Boost's package has its version.
        add_licences(root / "share/licenses", {*packages_of([*taken, Path("/usr/include/boost/version.hpp")]), *FONTS,
                                               *HEADER_PACKAGES})
        packed = Path(scratch, name + suffix)
        output_of("tar", "--create", "--auto-compress", "--file", packed, "--sort=name", "--owner=0", "--group=0",
                  "--numeric-owner", "--mode=u+w,a+rX,go-w", "--directory", scratch, name)
        print(f"Wrote {packed.replace(Path(folder, packed.name))}")


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (PackagingError, OSError) as error:
        print(f"orrery package: {error}", file=sys.stderr)
        sys.exit(2)
