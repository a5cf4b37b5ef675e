"""Users and packages identify a release by its number, so a build after a release must have a later one."""
import re
import unittest

from harness import LAST_RELEASE, ROOT, ProgramTest

# The number and the commit of each release, oldest first.
RELEASES = re.findall(r"(?m)^\| [\w ]*?(\d+\.\d+\.\d+) \| (\w+) \| \[", (ROOT / "CHANGELOG.md").read_text())


def ordered(number: str) -> tuple[int, ...]:
    return tuple(map(int, number.split(".")))


class Version(ProgramTest):
    def number(self) -> str:
        return self.version().split()[0]

    def test_the_number_is_later_than_that_of_every_release(self) -> None:
        self.assertGreater(ordered(self.number()), max(ordered(number) for number, _ in RELEASES))

    def test_the_python_package_has_the_same_number(self) -> None:
        project = (ROOT / "sim/bridges/python/pyproject.toml").read_text()
        self.assertEqual(re.findall(r'(?m)^version = "(.*)"$', project), [self.number()])

    def test_the_changelog_begins_with_this_number(self) -> None:
        self.assertEqual(re.search(r"(?m)^## (\d.*)", (ROOT / "CHANGELOG.md").read_text())[1], self.number())

    def test_the_stored_scenarios_are_those_of_the_last_release(self) -> None:
        self.assertEqual(RELEASES[-1][1], LAST_RELEASE)


if __name__ == "__main__":
    unittest.main()
