"""The build repeats what changed, and only that. A small project is built by the real script, CMake rules and cache."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMPILER = os.environ["ORRERY_COMPILER"]
# The date of a package's files.
OLD = (1e9, 1e9)
FILES = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 3.25)
project(trial CXX)
set(CMAKE_UNITY_BUILD ON)
foreach(library fmt::fmt tl::expected nlohmann_json::nlohmann_json)
  add_library(${library} INTERFACE IMPORTED)
endforeach()
add_compile_options(-Wall -fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
include(.ci/toolchain/compiler_cache.cmake)
include(targets.cmake)
include_directories(SYSTEM $ENV{SYSTEM})
orrery_profile(trial OPTIMISE -O0 HEADERS <system.h> precompiled.h)
add_subdirectory(sim/cli)
""",
    "sim/cli/CMakeLists.txt": """add_executable(orrery main.cpp)
orrery_compile(orrery trial)
target_link_libraries(orrery PRIVATE $ENV{SYSTEM}/libsystem.a)
""",
    "sim/cli/main.cpp": """#include <stdio.h>
#include <system.h>
#include "included.h"
#include "precompiled.h"
int library();
int main() { printf("%d%d%d%d%d %s", PRECOMPILED, INCLUDED, SYSTEM, library(), COMPILER, __FILE__); }
""",
    "sim/precompiled.h": "#pragma once\n#define PRECOMPILED 1\n",
    "sim/included.h": "#define INCLUDED 1\n",
    "install.cmake": "",
    "profiles.cmake": "",
    # The packages count as installed.
    "build/.packages-run": "",
}
needs_dpkg = unittest.skipUnless(shutil.which("dpkg-query"), "the script follows only the upgrades of dpkg")
needs_ccache = unittest.skipUnless(shutil.which("ccache") or os.environ.get("ORRERY_CI"), "ccache is not installed")


class Rebuilds(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.system = self.folder / "system"
        self.system.mkdir()
        self.environment = os.environ | {"CCACHE_DIR": str(self.folder / "cache"), "SYSTEM": str(self.system),
                                         "CXX": str(self.system / "c++"), "CXXFLAGS": "",
                                         "DPKG_ADMINDIR": str(self.system)}
        self.packages = {}
        for install in (self.install_compiler, self.install_header, self.install_library):
            install(1)

    def install(self, name, text):
        (self.system / name).write_text(text)
        os.utime(self.system / name, OLD)

    def register(self, package, version):
        self.packages[package] = version
        (self.system / "status").write_text("".join(
            f"Package: {name}\nStatus: install ok installed\nVersion: {number}\nArchitecture: all\n"
            "Maintainer: none\nDescription: none\n\n" for name, number in self.packages.items()))

    def install_header(self, value):
        self.register("libheader-dev", value)
        self.install("system.h", f"#pragma once\n#define SYSTEM {value}\n")

    def install_compiler(self, value):
        self.register("clang-19", value)
        self.install("c++", f'#!/bin/sh\nexec {COMPILER} -DCOMPILER={value} -Wno-unused-command-line-argument "$@"\n')
        (self.system / "c++").chmod(0o755)
        os.utime(self.system / "c++", (OLD[0], OLD[1] + value))

    def install_library(self, value):
        self.register("libsystem-dev", value)
        self.install("library.cpp", f"int library() {{ return {value}; }}\n")
        subprocess.run([COMPILER, "-c", "-fPIC", "library.cpp"], cwd=self.system, check=True)
        subprocess.run(["ar", "rcs", "libsystem.a", "library.o"], cwd=self.system, check=True)
        os.utime(self.system / "libsystem.a", OLD)

    def clone(self, name):
        clone = self.folder / name
        shutil.copytree(ROOT / ".ci/toolchain", clone / ".ci/toolchain")
        for file in ("orrery", "targets.cmake", "CMakePresets.json"):
            shutil.copy2(ROOT / file, clone)
        for file, text in FILES.items():
            (clone / file).parent.mkdir(parents=True, exist_ok=True)
            (clone / file).write_text(text)
        return clone

    def orrery(self, clone, **environment):
        return subprocess.run([clone / "orrery", "list"], env=self.environment | environment, capture_output=True,
                              text=True)

    def check(self, clone, values, **environment):
        done = self.orrery(clone, **environment)
        self.assertEqual(done.stdout, f"{values} sim/cli/main.cpp", done.stderr)
        return done.stderr

    def misses(self):
        """The compilations since the last call that the cache could not save."""
        counts = subprocess.check_output(["ccache", "--print-stats", "--zero-stats"], env=self.environment, text=True)
        return int(dict(line.split("\t") for line in counts.splitlines() if "\t" in line)["cache_miss"])

    def test_the_first_build_shows_its_progress_and_a_later_run_is_silent(self):
        clone = self.clone("clone")
        self.assertRegex(self.check(clone, "11111"), r"orrery: \[\d/\d\] Building")
        self.assertEqual(self.check(clone, "11111"), "")
        self.register("libnew-dev", 1)
        self.assertEqual(self.check(clone, "11111"), "")

    @needs_dpkg
    def test_an_update_of_the_system_with_old_dates_is_noticed(self):
        clone = self.clone("clone")
        self.check(clone, "11111")
        for install, values in [(self.install_header, "11211"), (self.install_library, "11221"),
                                (self.install_compiler, "11222")]:
            install(2)
            self.assertIn("has changed", self.check(clone, values))
            self.assertEqual(self.check(clone, values), "")

    @needs_dpkg
    def test_an_update_after_a_failed_build_is_noticed(self):
        clone = self.clone("clone")
        (clone / "sim/included.h").write_text("#error a mistake\n")
        done = self.orrery(clone)
        self.assertEqual((done.returncode, done.stdout), (3, ""))
        self.assertRegex(done.stderr, r"(?s)included.h:1:\d+: error: .*a mistake.*the build failed")
        (clone / "sim/included.h").write_text(FILES["sim/included.h"])
        self.install_header(20)
        self.check(clone, "112011")

    @needs_ccache
    def test_another_clone_compiles_nothing_until_its_own_headers_change(self):
        first, second = self.clone("first #1"), self.clone("deeper/second clone")
        self.check(first, "11111")
        self.assertGreater(self.misses(), 0)
        self.check(second, "11111", CXXFLAGS="-Werror", LANG="de_DE.UTF-8")
        self.assertEqual(self.misses(), 0)
        for header, values in [("included.h", "12111"), ("precompiled.h", "22111")]:
            (second / "sim" / header).write_text(FILES[f"sim/{header}"].replace("1", "2"))
            self.check(second, values)
        self.check(self.clone("third"), "11111")
        dependencies = subprocess.check_output(["ninja", "-C", second / "build/release", "-t", "deps"], text=True)
        self.assertNotIn("first #1", dependencies)

    @needs_ccache
    def test_a_cached_warning_is_an_error_where_warnings_are_errors(self):
        lenient, strict = self.clone("lenient"), self.clone("strict")
        for clone in (lenient, strict):
            (clone / "sim/included.h").write_text("#define INCLUDED 1\ninline void f() { int unused; }\n")
        self.check(lenient, "11111")
        self.misses()
        for _ in range(2):
            done = self.orrery(strict, CXXFLAGS="-Werror")
            self.assertEqual(done.returncode, 3)
            self.assertIn("unused variable", done.stderr)
        self.assertEqual(self.misses(), 0)

    def test_a_cache_that_cannot_be_written_does_not_stop_the_build(self):
        self.check(self.clone("clone"), "11111", CCACHE_DIR="/dev/null/cache")


if __name__ == "__main__":
    unittest.main()
