"""Every linter fails on a planted finding, also with a filled cache, and only the right files are linted.

`./orrery lint` runs this first.
"""
import contextlib
import io
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".ci"))
import lint  # noqa: E402

UNTYPED_PYTHON = "def twice(x):\n    return 2 * x\n"
UNTYPED_JAVASCRIPT = "export function twice(x) { return 2 * x; }\n"


def commit():
    lint.git("add", ".")
    lint.git("-c", "user.name=test", "-c", "user.email=", "commit", "--no-gpg-sign", "-m", "step")


class Linters(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)
        Path("tests").mkdir()
        self.enterContext(mock.patch.dict(os.environ, XDG_CACHE_HOME=f"{folder.name}/cache"))

    def lint(self, name, text):
        Path("compile_commands.json").write_text("[]")
        Path(name).write_text(text)
        with contextlib.redirect_stdout(io.StringIO()) as output:
            return lint.main(".", name), output.getvalue()

    def test_planted_findings_fail(self):
        for name, text, finding in [
            ("tests/a.cpp", "int   x;\n", "clang-format-violations"),
            ("tests/a.h", "int* x = 0;\n", "modernize-use-nullptr"),
            ("tests/a", "#!/bin/bash\necho $1\n", "SC2086"),
            ("tests/a.py", "import os\n", "F401"),
            ("tests/a.js", "missing();\n", "no-undef"),
            ("a.py", UNTYPED_PYTHON, "no-untyped-def"),
            ("a.js", UNTYPED_JAVASCRIPT, "TS7006"),
        ]:
            with self.subTest(name):
                code, output = self.lint(name, text)
                self.assertEqual(code, 1)
                self.assertIn(finding, output)

    def test_tests_need_no_types(self):
        for name, text in [("tests/a.py", UNTYPED_PYTHON), ("tests/a.js", UNTYPED_JAVASCRIPT)]:
            code, output = self.lint(name, text)
            self.assertEqual(code, 0, output)

    def test_another_clone_skips_a_clean_file_until_its_header_changes(self):
        source = '#include "a.h"\n\nHandle x = 0;\n'
        for clone, handle, code, runs in [("one", "int", 0, 1), ("t wo", "int", 0, 0), ("t wo", "int*", 1, 1),
                                          ("t wo", "int*", 1, 1)]:
            Path(clone, "tests").mkdir(parents=True, exist_ok=True)
            with contextlib.chdir(clone), mock.patch("subprocess.run", wraps=subprocess.run) as run:
                Path("tests/a.h").write_text(f"using Handle = {handle};\n")
                self.assertEqual(self.lint("tests/a.cpp", source)[0], code)
                self.assertEqual(sum(call.args[0][0] == lint.TIDY for call in run.call_args_list), runs)

    def test_only_changed_files_are_linted_but_all_sources_of_their_language_are_type_checked(self):
        lint.git("init")
        names = ["a.cpp", "b.cpp", "a.py", "b.py", "a.js", "b.js", "tests/a.js", "tests/b.js", "tests/a.py"]
        for name in names:
            Path(name).write_text("\n")
        commit()
        for name in ("a.cpp", "a.py"):
            Path(name).write_text("committed\n")
        commit()
        Path("tests/a.js").write_text("not committed\n")
        Path("untracked.cpp").touch()
        files = [Path(name) for name in (*names, "untracked.cpp")]
        self.assertEqual([str(path) for path in lint.changed_files(files, "HEAD~")],
                         ["a.cpp", "a.py", "b.py", "tests/a.js", "untracked.cpp"])
        Path("a.js").unlink()
        self.assertIn(Path("b.js"), lint.changed_files([Path("b.js")], "HEAD"))

    def test_a_move_and_its_includes_are_no_change(self):
        lint.git("init")
        bodies = {name: "".join(f"int {name}{line};\n" for line in range(20)) for name in "ab"}
        for name, body in bodies.items():
            Path(f"{name}.cpp").write_text(f'#include "x.h"\n{body}')
        commit()
        for name, more in (("a", ""), ("b", "int added;\n")):
            Path(f"{name}.cpp").unlink()
            Path(f"moved_{name}.cpp").write_text(f'#include "y/x.h"\n{bodies[name]}{more}')
        commit()
        self.assertEqual(lint.changed_files([Path("moved_a.cpp"), Path("moved_b.cpp")], "HEAD~"), [Path("moved_b.cpp")])

    def test_changes_count_from_the_last_release(self):
        changelog = (lint.ROOT / "CHANGELOG.md").read_text()
        self.assertEqual(lint.LAST_RELEASE, re.findall(r"^\|[^|]+\| ([0-9a-f]{7,}) \|", changelog, re.M)[-1])

    def test_a_moved_and_then_rewritten_file_stays_exempt(self):
        lint.git("init")
        Path("old.py").write_text(UNTYPED_PYTHON)
        commit()
        Path("old.py").rename("moved.py")
        commit()
        Path("moved.py").write_text("rewritten = 1\n")
        Path("added.py").write_text("added = 1\n")
        commit()
        Path("untracked.py").touch()
        self.assertEqual(lint.new_files("HEAD~2"), [Path("added.py"), Path("untracked.py")])


if __name__ == "__main__":
    unittest.main()
