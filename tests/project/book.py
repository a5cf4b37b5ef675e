"""The book that MkDocs builds from docs: its order, its one rule for links that leave docs, and its links."""
import os
import re
import sys
import tempfile
import unittest
from pathlib import Path
from urllib.parse import unquote, urlsplit

import suite

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "sim/apps/site/book"))
import build  # noqa: E402
import pages  # noqa: E402

BOOK = ROOT / "build/manual"
needs_book = unittest.skipUnless(BOOK.exists() or os.environ.get("ORRERY_CI"), "./orrery help manual builds the book")


class Page:
    def __init__(self, file):
        text = file.read_text()
        self.ids = set(re.findall(r'<[^<>]* id="(.*?)"', text))
        self.links = set(re.findall(r'<a [^>]*?href="(.*?)"', text))
        self.loads = set(re.findall(r'<(?!a |span)[^>]* (?:href|src|action)="(.*?)"', text))
        self.prose = re.sub(r"(?s)<(code|script)\b.*?</\1>", "code", text)


def read_pages(folder):
    return {file: Page(file) for file in folder.resolve().rglob("*.html")}


def dead_links(folder, book):
    """Also those that leave the folder, and whatever a page would load from elsewhere."""
    dead = []
    files = {str(file): book.get(file) for file in folder.resolve().rglob("*") if file.is_file()}
    for file, page in book.items():
        for link in page.links | page.loads:
            address = urlsplit(link)
            if address.scheme == "data" or address.scheme in ("http", "https") and link not in page.loads:
                continue
            target = os.path.normpath(os.path.join(file.parent, unquote(address.path) or file.name))
            if address.netloc or target not in files or address.fragment and address.fragment not in files[target].ids:
                dead.append(f"{file.name}: {link}")
    return dead


class Order(unittest.TestCase):
    def test_the_contents_list_every_page_once(self):
        overview, *parts = pages.contents((ROOT / "docs/README.md").read_text())
        entries = [overview, *(entry for part in parts for entries in part.values() for entry in entries)]
        listed = [ROOT / "docs" / path for entry in entries for path in entry.values()]
        self.assertEqual(sorted(listed), sorted(ROOT.glob("docs/**/*.md")))

    def test_no_two_pages_share_a_file_name(self):
        names = [page.name for page in ROOT.glob("docs/**/*.md")]
        self.assertEqual([name for name in names if names.count(name) > 1], [])


@needs_book
class BuiltBook(unittest.TestCase):
    maxDiff = None

    @suite.slow
    def test_it_has_no_dead_link_and_no_leftover_markdown(self):
        book = read_pages(BOOK)
        self.assertGreater(len(book), len(list(ROOT.glob("docs/**/*.md"))))
        self.assertEqual(dead_links(BOOK, book), [])
        leftover = re.compile(r"(?:```|\]\(|\| ?---|\\[<*~$|]|^ *(?:-|\d\.) [A-Z]).*", re.M)
        found = [(file.name, line) for file, page in book.items() for line in leftover.findall(page.prose)]
        self.assertEqual(found, [])

    @suite.slow
    def test_what_becomes_of_each_kind_of_link_and_block(self):
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in {
            "docs/README.md": "# Top\n\n## Contents\n\n### Part\n\n| A |\n|---|\n| [One](start/concepts.md) |\n\n"
                              "[First](start/concepts.md#use---vary), [second](start/concepts.md#use---vary-1)\n",
            "docs/start/concepts.md":
                "# One\n\n## Use `--vary`\n\n[Method](../../tests/README.md#how), [code](../../.ci/run),\n"
                "[cases](../../tests), [lost](gone.md), `[x](y)`, \\<b>\n\n| A |\n|---|\n| `a\\|b` |\n\n"
                "```yaml shop.yaml\nlink: '[x](y)'\n```\n\n## Use `--vary`\n",
            "tests/README.md": "# Tests\n\n## How\n\n[Back](../docs/README.md), [solution](secret.py), ![A](a.svg)\n",
            "tests/secret.py": "answer = 42\n",
            "tests/a.svg": "<svg/>",
            ".ci/run": "<script>\n```\n",
        }.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        out = root / "build/manual"
        build.build(root, out)
        self.assertEqual(dead_links(out, read_pages(out)), [])
        self.assertEqual({str(file.relative_to(out)) for file in out.glob("source/**/*.*")},
                         {"source/tests/index.html", "source/tests/a.svg", "source/ci/run.html"})
        one = (out / "start/concepts.html").read_text()
        for expected in ('<a href="../source/tests/index.html#how">Method</a>', "cases (<code>tests</code>)",
                         "<code>[x](y)</code>", "<code>a|b</code>", '<p class="file-name">shop.yaml</p>', "&#60;b&gt;"):
            self.assertIn(expected, one)
        self.assertIn("solution (<code>tests/secret.py</code>)", (out / "source/tests/index.html").read_text())
        self.assertIn("&lt;script&gt;\n```", (out / "source/ci/run.html").read_text())

        (out / "bad.html").write_text('<a href="index.html#no"></a><a href="../../docs/README.md"></a>'
                                      '<img src="https://example.org/a.png"><a href="https://example.org"></a>')
        self.assertEqual(len(dead_links(out, read_pages(out))), 3)


if __name__ == "__main__":
    unittest.main()
