"""`orrery export --to svg`, read back by an XML parser."""
import unittest
from xml.etree import ElementTree

from harness import ProgramTest

SVG = "{http://www.w3.org/2000/svg}"
TITLE = "</title><script>a & b</script>"
SCENARIO = f"""orrery: 1
title: "{TITLE}"
run_for: 1s
system:
  server: {{ kind: raft, count: 3 }}
"""


class SvgTest(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        self.orrery("run", self.write("a.yaml", SCENARIO), "--trace", "run.orrery")

    def picture(self, *options: str) -> ElementTree.Element:
        return ElementTree.fromstring(self.orrery("export", "run.orrery", "--to", "svg", *options).stdout)

    def test_it_shows_the_moment_in_real_text(self) -> None:
        for options, leaders in ((("--at", "10ms"), 0), ((), 1)):
            root = self.picture(*options)
            self.assertEqual((root.get("width"), root.findtext(SVG + "title")), ("1366", TITLE))
            texts = [text.text or "" for text in root.iter(SVG + "text")]
            self.assertLessEqual({"server-1", "server-2", "server-3"}, set(texts))
            self.assertEqual(sum(text.split(",")[0] == "leader" for text in texts), leaders)
            self.assertEqual(root.findtext(SVG + "desc", "").count(": leader, term"), leaders)
            self.assertGreaterEqual(min(float(text.attrib["font-size"]) for text in root.iter(SVG + "text")), 12)

    def test_another_run_is_a_dashed_line(self) -> None:
        alone, compared = (len(self.picture(*more).findall(SVG + "polyline[@stroke-dasharray]"))
                           for more in ((), ("run.orrery",)))
        self.assertGreater(compared, alone)

    def test_no_option_is_ignored(self) -> None:
        for options, error in (("--to=svg --at=99s", "where the run ends"), ("--to=svg --at=soon", "--at"),
                               ("--to=svg --at=-1s", "--at"), ("--to=html --at=1ms", "--at needs --to svg"),
                               ("--to=svg --until=1ms", "choose it with --at")):
            with self.subTest(options):
                refused = self.orrery("export", "run.orrery", *options.split(), "-o", "out", codes=(2,))
                self.assertIn(error, refused.stderr)
                self.assertFalse((self.folder / "out").exists())


if __name__ == "__main__":
    unittest.main()
