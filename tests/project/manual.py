"""The manual's links lead somewhere, its examples work as written, and the scenarios' headlines are short.

    PYTHONPATH=tests/support python3 -B tests/project/manual.py docs/repair/data.md    # links and examples of one page
    PYTHONPATH=tests/support python3 -B tests/project/manual.py Manual.test_links_resolve    # one test, for all pages

The examples use the program in build/release, or the ORRERY_PROGRAM. `follow` says how to write them. In the README and
in docs/start, put every command into a `console` block. `orrery gui` may stand there too, and runs without a display.
"""
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import pictures

import suite

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = Path(os.environ.get("ORRERY_PROGRAM", ROOT / "build/release/sim/cli/orrery")).absolute()
PAGES = [*ROOT.glob("*.md"), *ROOT.glob("results/*.md"), *ROOT.glob("docs/**/*.md"),
         *(page for folder in ("sim", "gui", "tests") for page in ROOT.glob(f"{folder}/**/README.md"))]
CHOSEN_PAGES = [Path(argument).resolve() for argument in sys.argv[1:] if argument.endswith(".md")]
PATTERNS = [folder for folder in (ROOT / "scenarios").iterdir()
            if folder.is_dir()
            and folder.name not in ("challenges", "composed", "deployment", "experiments", "exercises", "lessons",
                                    "traces")]
PATTERN_PAGES = [ROOT / f"docs/patterns/{folder.name}.md" for folder in PATTERNS]
PYTHON_PAGE = ROOT / "docs/study/batches.md"
COMMAND = re.compile(r"(\$|\S*orrery|sudo|apt\S*|docker|git|cd|tar|export|cmake|python3|pip|bash) ")
BLOCK = re.compile(r"^```(\w*) ?(\S*)\n(.*?)^```", re.M | re.S)


def links(page):
    prose = re.sub(r"`[^`\n]*`", "", BLOCK.sub("", page.read_text()))
    for link in re.findall(r"\]\((?!https?:)([^)\s]+)\)", prose):
        path, _, anchor = link.partition("#")
        yield (page.parent / path).resolve() if path else page, anchor


def anchors(page):
    found = set(re.findall(r'<a (?:id|name)="(.*?)"', page.read_text()))
    for heading in re.findall(r"^#+ (.*)", page.read_text(), re.M):
        name = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
        found.add(next(n for n in (name, *(f"{name}-{i}" for i in range(1, 99))) if n not in found))
    return found


def broken_links(pages):
    known = {page: anchors(page) for page in PAGES}
    return [f"{page}: {target}#{anchor}" for page in pages for target, anchor in links(page)
            if not target.exists() or anchor and anchor not in known.get(target, ())]


def has_examples(page):
    return "```console" in page.read_text()


def commands_outside_examples(text):
    """In a sentence, a command counts if it has arguments, no placeholder, and is not the beginning of an example."""
    blocks, prose = BLOCK.findall(text), BLOCK.sub("", text)
    examples = "".join(code for language, _, code in blocks if language == "console")
    lines = re.findall(r"(?m)^    +(.*)", prose)
    lines += [line for language, name, code in blocks if language != "console" and not name
              for line in code.splitlines()]
    mentions = [command for command in re.findall(r"`(?:\./)?(orrery \S+ [^`]+)`", prose)
                if not re.search(r"\b[A-Z]{3,}\b", command) and command not in examples]
    return {*filter(COMMAND.match, lines), *mentions}


def reference_rows(page):
    """Maps each name in the tables of a reference page to its second column."""
    return dict(re.findall(r"^\| `(.*?)` \| (.*?) \|", (ROOT / "docs/reference" / page).read_text(), re.M))


def headlines():
    """The first sentence of each shipped result, with a sample value of the right unit for each figure."""
    metrics = reference_rows("metrics.md")
    samples = {"duration": "522 ms", "size": "4 MB", "rate": "95 per second"}

    def sample(figure):
        metric = next(word for word in figure[1].split() if word in metrics)
        return samples.get(metrics[metric].split()[1], "7")

    for path in sorted(ROOT.glob("scenarios/**/*.yaml")):
        for result in re.findall(r"^result:(?: [>|]-?)?(.*(?:\n .*)*)", path.read_text(), re.M):
            yield str(path.relative_to(ROOT)), re.sub(r"{(.*?)}", sample, " ".join(result.split())).split(". ")[0]


class Headlines(unittest.TestCase):
    def test_a_headline_has_at_most_twenty_words(self):
        lengths = {name: len(text.split()) for name, text in headlines()}
        self.assertTrue(lengths)
        self.assertFalse({name: length for name, length in lengths.items() if length > 20})

    def test_a_headline_names_no_metric_or_invariant_by_its_id(self):
        # An id of one word, such as latency, is also the standard term.
        ids = {name for page in ("metrics.md", "invariants.md") for name in reference_rows(page) if not name.isalpha()}
        self.assertFalse([(name, word) for name, text in headlines() for word in re.findall(r"[\w-]+", text)
                          if word in ids])


class Manual(unittest.TestCase):
    def test_links_resolve(self):
        self.assertEqual(broken_links(PAGES), [])

    def test_every_page_and_picture_is_linked(self):
        linked = {target for page in PAGES for target, _ in links(page) if target != page}
        self.assertFalse(set(ROOT.glob("docs/**/*.*")) - linked)

    def test_a_pattern_page_lists_all_its_scenarios(self):
        for folder, page in zip(PATTERNS, PATTERN_PAGES):
            linked = {target for target, _ in links(page)}
            self.assertFalse(set(folder.glob("*.yaml")) - linked)

    def test_every_command_of_the_readme_and_the_start_pages_is_run(self):
        """`follow` runs those in `console` blocks. Any other must be a line of a check that sets up a bare system."""
        checks = {line.strip().removeprefix("time ") for check in (".ci/debian-13", ".ci/packages")
                  for line in (ROOT / check).read_text().splitlines()}
        for page in [ROOT / "README.md", *ROOT.glob("docs/start/*.md")]:
            with self.subTest(page.name):
                self.assertEqual(commands_outside_examples(page.read_text()) - checks, set())

    def test_a_command_is_noticed_wherever_it_stands(self):
        text = ("    ./orrery a\n\n    Verdict  orrery b\n\n```sh\nsudo c\n```\n```text\n$ d\n```\n"
                "`orrery e f`, `orrery g`, `orrery h NAME`, `orrery i j`\n```console\n$ orrery i j --k\n```\n")
        self.assertEqual(commands_outside_examples(text), {"./orrery a", "sudo c", "$ d", "orrery e f"})

    @suite.slow
    def test_pages_that_other_files_name_exist(self):
        files = [ROOT / "orrery", *ROOT.glob("*.cmake"),
                 *(file for folder in ("sim", "gui", "tests", "scenarios") for file in (ROOT / folder).rglob("*")
                   if file.suffix in (".h", ".cpp", ".py", ".md", ".txt", ".yaml"))]
        missing = [f"{file}: {page}" for file in files
                   for page in re.findall(r"\bdocs/[\w/-]+\.md", file.read_text(errors="replace"))
                   if not (ROOT / page).exists()]
        self.assertFalse(missing)

    def test_every_picture_has_a_row_that_retakes_it(self):
        self.assertEqual({file.name for file in pictures.FOLDER.iterdir()}, set(pictures.PICTURES))

    def test_every_export_format_is_described(self):
        command = [PROGRAM, "complete", "export", "run.orrery", "--to", ""]
        formats = subprocess.run(command, capture_output=True, text=True).stdout.split()
        self.assertIn("html", formats)
        table = "".join(re.findall(r"(?m)^\|.*", (ROOT / "docs/look-up/files.md").read_text()))
        self.assertFalse({name for name in formats if f"`{name}`" not in table})


class Examples(unittest.TestCase):
    def follow(self, page):
        """A block `yaml FILE` is appended to FILE, and a block `python FILE` or `csv FILE` replaces FILE. In a
        `console` block, each command must print the lines below it, and exit with 0 unless a comment
        `# exits N` says otherwise. A backslash continues a command, and a line `...` stands for omitted output.
        The window takes a screenshot instead of staying open."""
        path = f"{PROGRAM.parent}:{Path(sys.executable).parent}:{os.environ['PATH']}"
        environment = os.environ | {"PATH": path, "PYTHONPATH": str(ROOT / "sim/bridges/python/src"),
                                    "MPLBACKEND": "agg", "PYTHONDONTWRITEBYTECODE": "1", "QT_QPA_PLATFORM": "offscreen"}
        with tempfile.TemporaryDirectory() as folder:
            environment["XDG_CONFIG_HOME"] = folder
            Path(folder, "orrery").symlink_to(PROGRAM)
            for language, name, text in BLOCK.findall(page.read_text()):
                if name and language in ("yaml", "python", "csv"):
                    with open(Path(folder) / name, "a" if language == "yaml" else "w") as file:
                        file.write(text)
                for step in re.split(r"^\$ ", text, flags=re.M)[1:]:
                    command, *lines = [line for line in step.replace("\\\n", "").splitlines() if line.strip() != "..."]
                    with self.subTest(command, page=page.name):
                        done = subprocess.run(self.without_display(command), shell=True, cwd=folder, env=environment,
                                              text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
                        self.assertEqual(done.returncode, int(command.partition("# exits ")[2] or 0), done.stdout)
                        for line in lines:
                            self.assertIn(" ".join(line.split()), " ".join(done.stdout.split()))

    def without_display(self, command):
        if "orrery gui" not in command:
            return command
        if not (PROGRAM.parents[2] / "gui/orrery-window").exists():
            self.assertNotIn("ORRERY_CI", os.environ)
            self.skipTest("the window is not built")
        if "--screenshot" in command or "--gif" in command:
            return command
        return command.replace("orrery gui", "orrery gui --screenshot window.png")

    def follow_all(self, pages):
        self.assertTrue(pages)
        for page in sorted(pages):
            self.follow(page)

    @suite.slow
    def test_the_readme(self):
        self.follow_all([ROOT / "README.md"])

    @suite.slow
    def test_the_pattern_pages(self):
        self.follow_all(PATTERN_PAGES)

    @suite.long
    def test_the_page_with_studies_in_python(self):
        self.follow_all([PYTHON_PAGE])

    @suite.long
    def test_every_other_page(self):
        self.follow_all(set(filter(has_examples, ROOT.glob("docs/**/*.md"))) - {*PATTERN_PAGES, PYTHON_PAGE})

    def check_chosen_pages(self):
        self.follow_all(CHOSEN_PAGES)
        self.assertEqual(broken_links(CHOSEN_PAGES), [])


if __name__ == "__main__":
    if CHOSEN_PAGES:
        sys.argv[1:] = ["Examples.check_chosen_pages"]
    suite.main()
