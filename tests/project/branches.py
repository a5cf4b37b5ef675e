"""No function or method in sim/view has more than 30 branches."""
import re
import unittest
from pathlib import Path

PRESENTATION = Path(__file__).resolve().parents[2] / "sim/view"
BRANCHES_MAX = 30
NOT_CODE = re.compile(r"""//.*|/\*[\s\S]*?\*/|^#.*|R"(\w*)\([\s\S]*?\)\1"|"(?:\\.|[^"\\])*"|(?<!\w)'(?:\\.|[^'\\])*'""",
                      re.MULTILINE)
# The && of a reference has no space before it.
BRANCH = re.compile(r"\b(?:if|for|while)\b|\s&&|\|\||\?")
SCOPE = re.compile(r"\b(?:namespace|class|struct|union)\b[^()=]*$")


def functions(source):
    """Yields the line and the branches of each outermost block that is no namespace or class, with its lambdas."""
    code = NOT_CODE.sub(lambda match: "\n" * match[0].count("\n"), source)
    depth = start = 0
    for mark in re.finditer(r"[{};]", code):
        if mark[0] == "{" and (depth > 0 or not SCOPE.search(code[start:mark.start()])):
            depth += 1
        elif mark[0] == "}" and depth > 0:
            depth -= 1
        if depth == 0:
            text = code[start:mark.end()].lstrip()
            if "{" in text and text.endswith("}"):
                yield code.count("\n", 0, mark.end() - len(text)) + 1, len(BRANCH.findall(text))
            start = mark.end()


def counts(files):
    return [(count, f"{file}:{line}") for file in files for line, count in functions(file.read_text())]


class Branches(unittest.TestCase):
    def test_no_function_has_too_many_branches(self):
        found = counts(file for file in PRESENTATION.rglob("*") if file.suffix in (".cpp", ".h"))
        self.assertGreater(len(found), 1000)
        self.assertEqual([one for one in found if one[0] > BRANCHES_MAX], [])

    def test_functions_methods_and_their_lambdas_are_counted(self):
        source = """namespace a {
            class B final : public C {
              struct D { bool e() const { return f && g; } };
              void h(I&& i) {
                // if (a comment)
                const auto j = [&] { return k ? "if? }" : '}'; };
                for (;;) while (l ||
                                m) if (1'000 > 2'000) {}
              }
            };
            template <class T> int n(T o) { return o ? 1 : 0; }
            }"""
        self.assertEqual(list(functions(source)), [(3, 1), (4, 5), (11, 1)])


if __name__ == "__main__":
    unittest.main()
