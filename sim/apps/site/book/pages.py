"""Turns the Markdown of docs, which is written for GitHub, into the pages that MkDocs reads.

One rule covers the links that leave docs. If a page of docs links to a file, the book gets a copy of it below `source`.
Every other link that would leave the book becomes text with its path: a link to a folder, or from one copy to a file
that has none. So the book has no dead link, and publishes no file that the manual does not name.
"""
import functools
import os
import re
from collections import Counter
from pathlib import Path, PurePosixPath
from typing import Callable

PICTURES = (".png", ".gif", ".svg", ".jpg")
FENCE = re.compile(r"^```(\w*) ?(\S*)\n(.*?)^```$", re.M | re.S)
CODE = r"`[^`]+`"
# The first alternative skips code that only looks like a link.
LINK = re.compile(rf"{CODE}|(?P<picture>!?)\[(?P<label>(?:{CODE}|[^][`])*)\]"
                  r"\((?!\w+:)(?P<path>[^)#\s]*)(?P<anchor>#[^)\s]*)?\)")
LANGUAGES = {".yaml": "yaml", ".py": "python", ".cpp": "cpp", ".h": "cpp", ".sh": "bash"}


def contents(overview: str) -> list[dict[str, object]]:
    """The `nav` of MkDocs. Each heading below "Contents" is a part, and each row that begins with a link is a page."""
    section = overview.partition("\n## Contents\n")[2].partition("\n## ")[0]
    parts: list[dict[str, object]] = [{"Overview and contents": "README.md"}]
    for part in section.split("\n### ")[1:]:
        rows = re.findall(r"^\| \[(.*?)\]\((.*?)\)", part, re.M)
        parts.append({part.partition("\n")[0]: [{title: path} for title, path in rows]})
    return parts


@functools.cache
def anchors(page: Path) -> dict[str, str]:
    """Maps the anchor of each heading on GitHub to that in MkDocs, which joins hyphens and numbers repeats with `_`."""
    found = {}
    seen: Counter[str] = Counter()
    for heading in re.findall(r"^#+ (.*)", FENCE.sub("", page.read_text("utf-8")), re.M):
        name = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
        joined, repeat = re.sub("-+", "-", name), seen[name]
        found[f"#{name}-{repeat}" if repeat else f"#{name}"] = f"#{joined}_{repeat}" if repeat else f"#{joined}"
        seen[name] += 1
    return found


def change_prose(text: str, change: Callable[[str], str]) -> str:
    """Applies `change` to the text between fenced blocks."""
    pieces = re.split(r"(^```.*?^```$)", text, flags=re.M | re.S)
    return "".join(piece if index % 2 else change(piece) for index, piece in enumerate(pieces))


def adapt_escapes(prose: str) -> str:
    """Python-Markdown knows fewer backslash escapes than GitHub, and needs none for a bar in a table's code."""
    def adapt(found: re.Match[str]) -> str:
        return f"&#{ord(found[1])};" if found[1] else found[0].replace("\\|", "|")
    return re.sub(rf"{CODE}|\\\\|\\([<~$])", adapt, prose)


def caption_blocks(text: str) -> str:
    """Shows the file name of a block such as "```yaml shop.yaml" above it."""
    def caption(block: re.Match[str]) -> str:
        language, name, code = block.groups()
        return f'<p class="file-name">{name}</p>\n\n```{language}\n{code}```' if name else block[0]
    return FENCE.sub(caption, text)


class Book:
    """The files of a source tree that belong in the book."""

    def __init__(self, root: Path) -> None:
        self.root = root.resolve()
        self.docs = self.root / "docs"
        self.files = {file for file in self.docs.rglob("*") if file.is_file()}
        for page in sorted(self.files):
            self.files |= self.linked_files(page)
        for page in sorted(self.files):
            self.files |= {file for file in self.linked_files(page) if file.suffix in PICTURES}

    def linked_files(self, page: Path) -> set[Path]:
        if page.suffix != ".md":
            return set()
        links = LINK.finditer(FENCE.sub("", page.read_text("utf-8")))
        targets = {(page.parent / link["path"]).resolve() for link in links if link["path"]}
        files = {file for file in targets if file.is_file() and file.is_relative_to(self.root)}
        # An HTML file, such as a batch's report, has links of its own.
        return {file for file in files if file.suffix != ".html"}

    def place(self, file: Path) -> PurePosixPath:
        """The path below the folder that MkDocs reads."""
        if file.is_relative_to(self.docs):
            return PurePosixPath(file.relative_to(self.docs))
        # MkDocs skips names that begin with a dot.
        path = PurePosixPath("source", *(part.lstrip(".") for part in file.relative_to(self.root).parts))
        return path if file.suffix in (".md", *PICTURES) else path.with_name(path.name + ".md")

    def adapt_link(self, page: Path, link: re.Match[str]) -> str:
        if link["path"] is None:
            return link[0]
        target = (page.parent / link["path"]).resolve() if link["path"] else page
        if target not in self.files:
            path = os.path.relpath(target, self.root)
            return link["label"] if path in link["label"] else f"{link['label']} (`{path}`)"
        anchor = ""
        if link["anchor"] and target.suffix == ".md":
            anchor = anchors(target).get(link["anchor"], link["anchor"])
        path = os.path.relpath(self.place(target), self.place(page).parent)
        return f"{link['picture']}[{link['label']}]({path}{anchor})"

    def content(self, file: Path) -> bytes:
        if file.suffix in PICTURES:
            return file.read_bytes()
        text = file.read_text("utf-8")
        if file.suffix != ".md":
            language = LANGUAGES.get(file.suffix, "text")
            return f"# `{file.relative_to(self.root)}`\n\n~~~~~~{language}\n{text}\n~~~~~~\n".encode()
        text = change_prose(text, lambda prose: LINK.sub(lambda link: self.adapt_link(file, link), prose))
        return caption_blocks(change_prose(text, adapt_escapes)).encode()
