"""With ccache, a precompiled header follows every change to the headers in it. Usage: compiler_cache.py COMPILER"""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROJECT = f"""cmake_minimum_required(VERSION 3.25)
project(trial CXX)
foreach(library fmt::fmt tl::expected nlohmann_json::nlohmann_json)
  add_library(${{library}} INTERFACE IMPORTED)
endforeach()
include([[{ROOT}/targets.cmake]])
include_directories(.)
orrery_profile(trial OPTIMISE -O0 HEADERS value.h)
add_executable(trial main.cpp)
orrery_compile(trial trial)
"""


class CompilerCache(unittest.TestCase):
    compiler = ""

    def test_a_change_that_the_preprocessor_hides_reaches_the_program(self):
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            environment = os.environ | {"CCACHE_DIR": f"{name}/cache"}
            (folder / "CMakeLists.txt").write_text(PROJECT)
            # The last step only touches the header, so its precompiled form comes from the cache.
            for step, (value, comment) in enumerate(((1, "a"), (2, "a"), (2, "b"), (2, "b"))):
                (folder / "main.cpp").write_text(f'#include "value.h"\nint main() {{ return VALUE; }} // {step // 3}\n')
                (folder / "value.h").write_text(f"#pragma once\n// {comment}\nstruct A {{}};\n#define VALUE {value}\n")
                subprocess.run(["cmake", "-G", "Ninja", "-B", "build", f"-DCMAKE_CXX_COMPILER={self.compiler}"],
                               cwd=folder, env=environment, check=True)
                # ccache stores nothing that includes a file of the current second.
                for file in (*folder.glob("*.*"), *folder.glob("build/**/cmake_pch.hxx")):
                    os.utime(file, (1e9, 1e9 + step))
                subprocess.run(["cmake", "--build", "build", "--clean-first"], cwd=folder, env=environment, check=True)
                self.assertEqual(subprocess.run([folder / "build/trial"]).returncode, value)
            self.assertTrue(any((folder / "cache").iterdir()), "the build did not use ccache")


if __name__ == "__main__":
    CompilerCache.compiler = sys.argv.pop(1)
    unittest.main()
