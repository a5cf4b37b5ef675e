"""The tests use only those names of Catch2 that mean the same in version 2 (Debian 12) and version 3 (Debian 13)."""
import re
import unittest
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
# These bridge the versions. The first gives version 3 the names Approx and Catch::Contains.
ADAPTERS = (TESTS / "support/catch2/catch.hpp", TESTS / "support/run_tests.cpp")
# Before adding a name, check it in the documentation of both versions. Matchers::Contains differs between them.
MATCHERS = "StartsWith EndsWith Equals Matches VectorContains UnorderedEquals Predicate WithinAbs WithinRel".split()
PORTABLE = {"Catch::Contains", "Catch::Session", "Catch::TestFailureException", "<catch2/catch.hpp>",
            *(f"Catch::Matchers::{name}" for name in MATCHERS)}


def unportable(text):
    return [name for name in re.findall(r"namespace Catch\b|\bCatch(?:::\w+)+|<catch2/.*?>", text)
            if name not in PORTABLE]


class CatchNames(unittest.TestCase):
    def test_the_tests_use_portable_names(self):
        files = [file for file in TESTS.rglob("*") if file.suffix in (".cpp", ".h", ".hpp") and file not in ADAPTERS]
        self.assertGreater(len(files), 200)
        self.assertEqual([f"{file}: {name}" for file in files for name in unportable(file.read_text())], [])

    def test_planted_names_are_found(self):
        for text in ('CHECK_THAT(a, Catch::StartsWith("b"))', "using Catch::VectorContains;", "using namespace Catch;",
                     'Catch::Matchers::Contains("b")', "Catch::Detail::Approx(1)", "#include <catch2/catch_all.hpp>"):
            self.assertEqual(len(unportable(text)), 1, text)


if __name__ == "__main__":
    unittest.main()
