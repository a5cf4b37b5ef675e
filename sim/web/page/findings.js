// The run's findings, and Explain, which tests their causes and remedies in a Worker of its own.
import { seek } from "../../export/player/playback.js";
import { element, make, setText } from "../../export/player/support.js";
import { view } from "../../export/player/view.js";
import { compareWithRerun } from "./comparison.js";
import { button, messageOf, showTab } from "./controls.js";
import { withEngine } from "./engine.js";
import { followRequest } from "./request.js";
import { session } from "./session.js";

/** @typedef {import("./types.js").Explained} Explained */

/** @type {AbortController | undefined} of the explanation that is running or shown */
let work;

/** @param {Explained["lines"]} lines */
const linesOf = lines => make("dl", "", ...lines.flatMap(({ label, text, overrides, adds }) => [make("dt", "quiet", label),
  make("dd", "", overrides.length ? button(text, () => compareWithRerun(overrides), "plain") : text,
    ...adds.map(harm => make("p", "failing", `but ${harm}`)))]));

/** @param {Explained[]} explained @param {string} status */
export function showFindings(explained = [], status = "") {
  element("findings").replaceChildren(...view.run.findings.map(({ kind, subject, evidence, part, text, suspicion, begin, isNotable, hasRequests }) => {
    const tested = explained.find(one => one.kind === kind && one.subject === subject && one.evidence === evidence && one.part === part);
    const title = make(isNotable ? "b" : "span", "", tested?.text ?? text);
    return make("li", "", begin === null ? title : Object.assign(make("button", "plain", title), { onclick: () => seek(begin) }),
      tested ? linesOf(tested.lines) : make("p", "quiet", suspicion),
      hasRequests ? button("Show a request ›", () => followRequest({ finding: { kind, subject, evidence, part } }), "plain") : "");
  }));
  setText(element("explain-status"), status || (view.run.findings.length ? "" : "None"));
}

export async function explainRun() {
  const { shown } = session;
  if (!shown) return;
  showTab("story-tab");
  element("findings-title").scrollIntoView({ block: "start" });
  if (work && !work.signal.aborted) return;
  const mine = work = new AbortController(), progress = element("explain-progress");
  shown.life.signal.addEventListener("abort", () => mine.abort());
  progress.removeAttribute("value");
  element("explaining").hidden = false;
  showFindings([], "Repeating the run with one thing changed…");
  try {
    const { findings, summary } = await withEngine(mine.signal, engine =>
      engine.ask("explain", shown.order, share => progress.setAttribute("value", String(share))));
    showFindings(findings, summary);
  } catch (error) {
    mine.abort();
    if (shown === session.shown) showFindings([], messageOf(error) || "Cancelled");
  }
  if (work === mine) element("explaining").hidden = true;
}

element("explain-cancel").onclick = () => work?.abort();
