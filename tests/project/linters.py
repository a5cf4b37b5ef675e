"""Every linter fails on a planted finding, and only new files are linted. `./orrery lint` runs this first."""
import contextlib
import io
import os
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".ci"))
import lint  # noqa: E402

UNTYPED_PYTHON = "def twice(x):\n    return 2 * x\n"
UNTYPED_JAVASCRIPT = "export function twice(x) { return 2 * x; }\n"


class Linters(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)
        Path("tests").mkdir()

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

    def test_a_moved_and_then_rewritten_file_stays_exempt(self):
        def commit():
            lint.git("add", ".")
            lint.git("-c", "user.name=test", "-c", "user.email=", "commit", "--no-gpg-sign", "-m", "step")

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
