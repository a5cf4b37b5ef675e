"""Builds the manual as a book that works from a disk, with MkDocs.

Usage: build.py FOLDER. It replaces FOLDER, and lists its input files in FOLDER.inputs, for the script `orrery`.
"""
import html
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from pages import Book, contents

HERE = Path(__file__).resolve().parent


def write_project(book: Book, folder: Path) -> None:
    for file in book.files:
        copy = folder / "pages" / book.place(file)
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(book.content(file))
    shutil.copytree(HERE / "theme", folder / "theme")
    nav = json.dumps(contents((book.docs / "README.md").read_text("utf-8")))
    (folder / "mkdocs.yml").write_text(f"{(HERE / 'mkdocs.yml').read_text()}nav: {nav}\n")


def make_search_work_offline(site: Path) -> None:
    """A page on a disk can load a script, but can neither fetch JSON nor start a Worker."""
    index = site / "search/search_index.json"
    # An entry without an anchor repeats its page's sections. Copies of code and scenarios would crowd out the rest.
    sections = [entry | {"title": html.unescape(entry["title"])}
                for entry in json.loads(index.read_text("utf-8"))["docs"]
                if "#" in entry["location"] and not re.match(r"source/.*\.\w+\.html#", entry["location"])]
    (site / "search/sections.js").write_text(f"var sections = {json.dumps(sections)};\n")
    for unused in [index, site / "search/worker.js", *site.glob("sitemap.xml*")]:
        unused.unlink()


def build(root: Path, out: Path) -> None:
    book = Book(root)
    out.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=out.parent) as scratch:
        project = Path(scratch)
        write_project(book, project)
        subprocess.run(["mkdocs", "build", "--quiet"], cwd=project, check=True)
        make_search_work_offline(project / "site")
        shutil.rmtree(out, ignore_errors=True)
        (project / "site").rename(out)
    Path(f"{out}.inputs").write_text("".join(f"{file}\n" for file in sorted({book.docs, HERE, *book.files})))


if __name__ == "__main__":
    try:
        build(HERE.parents[3], Path(sys.argv[1]).absolute())
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"orrery: cannot build the manual: {error}")
