"""No phrase of the interface exists both in C++ and in the live page. The shared ones are in sim/screens."""
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Shorter runs of words also recur in sentences that say different things.
PHRASE_WORDS = 6
# A whole text is compared from this length on. Shorter ones are names of controls, such as "Add a fault".
SENTENCE_WORDS = 4


def cpp_texts():
    for folder in ("gui", "sim/screens", "sim/study/builder", "sim/scenario/editing", "sim/view/actions",
                   "sim/view/comparison", "sim/apps/web"):
        for path in sorted([*(ROOT / folder).rglob("*.cpp"), *(ROOT / folder).rglob("*.h")]):
            code = re.sub(r'"\s*\n\s*"', "", re.sub(r"^\s*//.*", "", path.read_text(), flags=re.M))
            yield from ((path.name, text) for text in re.findall(r'"((?:[^"\\\n]|\\.)*)"', code))


def page_texts():
    page = ROOT / "sim/apps/web/page"
    for path in sorted(page.glob("*.js")):
        code = re.sub(r"/\*.*?\*/|^\s*//[^\n]*", "", path.read_text(), flags=re.M | re.S)
        yield from ((path.name, "".join(text)) for text in re.findall(r'"((?:[^"\\\n]|\\.)*)"|`([^`]*)`', code))
    markup = (page / "live.html").read_text()
    for text in re.findall(r">([^<]+)<", markup) + re.findall(r'(?:title|placeholder|aria-label)="([^"]*)"', markup):
        yield "live.html", text


def phrases(texts):
    found = {}
    for name, text in texts:
        words = re.findall(r"[a-z0-9']+", text.lower()) if " " in text else []
        if len(words) >= SENTENCE_WORDS:
            found[" ".join(words)] = name
        for first in range(len(words) - PHRASE_WORDS + 1):
            found[" ".join(words[first:first + PHRASE_WORDS])] = name
    return found


def shared(cpp, page):
    ours, theirs = phrases(cpp), phrases(page)
    return sorted(f"{ours[phrase]} and {theirs[phrase]}: {phrase}" for phrase in ours.keys() & theirs.keys())


class SharedTexts(unittest.TestCase):
    maxDiff = None

    def test_no_phrase_is_in_both_languages(self):
        self.assertEqual(shared(cpp_texts(), page_texts()), [])

    def test_a_planted_copy_is_found(self):
        for copy in ("The system cannot run yet.", "Note that the same seed always gives the same result"):
            self.assertNotEqual(shared(cpp_texts(), [("planted.js", copy)]), [])


if __name__ == "__main__":
    unittest.main()
