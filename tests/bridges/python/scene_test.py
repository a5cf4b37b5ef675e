"""Shows a run's scene in Chromium as a notebook does."""
import json
import os
import sys
import unittest
from pathlib import Path

from module_test import QUEUE, ModuleTest, orrery_sim

sys.path.append(str(Path(__file__).resolve().parents[2] / "bridges/export"))
import chromium  # noqa: E402

# The frame is isolated, so it reports the width of its timeline by a message.
PROBE = """<script>setInterval(() => parent.postMessage(document.getElementById("timeline").width, "*"), 50)</script>"""
# A busy notebook lets the frame's script run before the frame has a size.
SHOW = """html => new Promise(resolve => {
  document.body.insertAdjacentHTML("afterbegin", html);
  setTimeout(() => { for (const start = Date.now(); Date.now() < start + 300;); });
  setTimeout(resolve, 60000, false);
  onmessage = ({ source, data }) => source === document.body.firstChild.contentWindow && data > 500 && resolve(true);
})"""


class Frame(ModuleTest):
    def test_each_of_several_scenes_is_drawn_without_a_click(self) -> None:
        scene = orrery_sim.Scene(orrery_sim.run(QUEUE).scene().html + PROBE, 720)
        page = self.write("notebook.html", "<!doctype html><body>")
        browser = chromium.Chromium()
        self.addCleanup(browser.close)
        browser.open(self.folder / page)
        for _ in range(4):
            self.assertTrue(browser.value(f"({SHOW})({json.dumps(scene._repr_html_())})"))


if __name__ == "__main__":
    if not chromium.PROGRAM:
        print("SKIPPED: this test needs Chromium")
        sys.exit(1 if os.environ.get("ORRERY_CI") else 77)
    unittest.main()
