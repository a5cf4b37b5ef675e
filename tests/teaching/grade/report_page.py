"""Reads a class report as a browser shows it."""
import html
import re
from pathlib import Path


def plain(markup: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", markup)).split())


class ReportPage:
    def __init__(self, path: Path) -> None:
        self.text = path.read_text()

    def section(self, name: str) -> str:
        found = re.search(rf'(?s)<section id="{name}">(.*?)</section>', self.text)
        return found[1] if found else ""

    def bars(self, section: str) -> dict[str, dict[str, int]]:
        """The counts of each bar by their series, from its tooltip."""
        bars = {}
        for tooltip in re.findall(r'<g class="bar"><title>(.*?)</title>', self.section(section)):
            label, _, counts = html.unescape(tooltip).rpartition(": ")
            parts = [count.partition(" ") for count in counts.split(", ") if count != "0"]
            bars[label] = {name: int(count) for count, _, name in parts}
        return bars

    def cards(self, section: str) -> list[str]:
        return re.findall(r"(?s)<article>(.*?)</article>", self.section(section))

    def links(self) -> list[str]:
        return re.findall(r'(?:href|src)="([^"]*)"', self.text)
