// The state of the selected node, or a summary of all nodes and the run's expectations.
import { OMITTED, PHASES } from "./events.js";
import { sceneSummary } from "./run_scene.js";
import { element, make, seconds, setText } from "./support.js";
import { view } from "./view.js";

// One element for all moments, so that it stays open.
const cardsText = make("p", "quiet"), cardsFolded = make("details", "", make("summary", "", "The scene as text"), cardsText);

/** @param {string[][]} rows of name, value and remark */
const inspectorTable = rows => make("table", "", ...rows.map(([name, value, remark = ""]) =>
  make("tr", "", make("td", "quiet", name), make("td", "", value), make("td", "quiet", remark))));

function systemSummary() {
  const { expectations, end } = view.run;
  const verdicts = view.now < end ? [] : expectations.map(({ claim, figure, verdict }) =>
    make("div", "", `${verdict === "held" ? "✓" : verdict === "failed" ? "✗" : verdict === "unchecked" ? "○" : "?"} ${claim} `, make("span", "quiet", figure)));
  setText(cardsText, sceneSummary());
  return [...verdicts, cardsFolded];
}

/** @param {number} node */
function nodeSummary(node) {
  const { name, kind } = view.run.nodes[node], { up, paused, since, phase, fields } = view.events.stateOf(node, view.count);
  const process = up || since > 0 ? `${!up ? "down" : paused ? "paused" : "up"} since ${seconds(since)}` : "not started";
  const life = !phase ? process : phase === "instance_vacant" ? PHASES.get(phase) : `${PHASES.get(phase)}, ${process}`;
  const isKnown = view.run.passages.some(([first, end]) => first <= view.count && view.count <= end);
  return [make("h2", "", `${name}: ${kind}, ${life}`), !isKnown ? make("p", "quiet", OMITTED) :
    inspectorTable(Object.entries(fields).map(([field, value]) => [field, value.text, "since " + seconds(value.since)]))];
}

export function drawInspector() {
  element("inspector").replaceChildren(...view.selected < 0 ? systemSummary() : nodeSummary(view.selected));
}
