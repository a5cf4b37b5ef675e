"""Users and packages identify a release by its number, so a build after a release must have a later one."""
import re
import unittest

from harness import RELEASED, ROOT, VERSIONS, ProgramTest


def ordered(number: str) -> tuple[int, ...]:
    return tuple(map(int, number.split(".")))


class Version(ProgramTest):
    def number(self) -> str:
        return self.version().split()[0]

    def test_the_number_is_later_than_that_of_every_release(self) -> None:
        self.assertGreater(ordered(self.number()), max(map(ordered, VERSIONS.values())))

    def test_the_python_package_has_the_same_number(self) -> None:
        project = (ROOT / "sim/python/pyproject.toml").read_text()
        self.assertEqual(re.findall(r'(?m)^version = "(.*)"$', project), [self.number()])

    def test_the_changelog_begins_with_this_number(self) -> None:
        self.assertEqual(re.search(r"(?m)^## (\d.*)", (ROOT / "CHANGELOG.md").read_text())[1], self.number())

    def test_the_changelog_lists_every_release_with_its_number(self) -> None:
        changelog = (ROOT / "CHANGELOG.md").read_text()
        self.assertEqual(re.findall(r"(?m)^\| [\w ]*?(\d+\.\d+\.\d+) \| (\w+) \| \[", changelog),
                         [(number, release) for release, number in VERSIONS.items()])

    def test_the_harness_names_every_stored_release(self) -> None:
        self.assertCountEqual([file.name.split(".")[1] for file in RELEASED.glob("scenarios.*.tar.gz")], list(VERSIONS))


if __name__ == "__main__":
    unittest.main()
