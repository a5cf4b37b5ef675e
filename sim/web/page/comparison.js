// Compares the run with another: what was changed, the leading figures and one chart. The rest is folded away.
import { decodeShape } from "../../export/player/data.js";
import { paintDiagram } from "../../export/player/diagram.js";
import { element, make } from "../../export/player/support.js";
import { chooser, gallery, messageOf, showTab } from "./controls.js";
import { runAside } from "./engine.js";
import { session } from "./session.js";
import { refreshStage, stage } from "./stage.js";

/** @typedef {{label: string, before: string, after: string, trend: string}} FigureChange */
/**
 * @typedef {object} Comparison as in editing/runs_compared.h
 * @property {string} verdict
 * @property {string} trend "better", "worse" or empty
 * @property {string[]} mainChanges
 * @property {string[]} changes
 * @property {FigureChange[]} leading
 * @property {FigureChange[]} all
 * @property {{width: number, height: number, summary: string, shapes: number[], tables: string}} chart
 * @property {string[]} notes
 */

let work = new AbortController(), chosenName = "";

/**
 * @param {import("./session.js").ShownRun} shown
 * @returns {Map<string, {order: import("./types.js").Order, isAfter?: boolean}>} by name. `isAfter` marks a change to the shown run.
 */
function candidates({ order, outline, rerun }) {
  const { link, previous } = session, all = new Map(), seed = String(BigInt.asUintN(64, BigInt(outline.seed) + BigInt(1)));
  if (rerun) all.set(rerun.name, rerun);
  if (link.text !== order.text) all.set("Before your changes", { order: { ...order, text: link.text } });
  if (previous) all.set("The previous run", { order: previous });
  for (const { id, title } of outline.variants) if (id !== order.variant) all.set(title, { order: { ...order, variant: id } });
  all.set(`Seed ${seed}`, { order: { ...order, seed }, isAfter: true });
  if (gallery.scenarios.some(({ name }) => name === order.scenario)) all.set("The shipped scenario", { order: { ...order, text: undefined } });
  return all;
}

/** @param {string[]} lines */
const listOf = lines => make("ul", "", ...lines.map(line => make("li", "", line)));

/** @param {FigureChange[]} figures @param {boolean} isAfter the other run is the one after the change */
function figureTable(figures, isAfter) {
  const headings = ["Before", "After"].map(text => make("th", "", text));
  headings[isAfter ? 0 : 1].append(make("small", "", "this run"));
  return !figures.length ? "" : make("table", "figures", make("tr", "", make("td", ""), ...headings, make("td", "")),
    ...figures.map(({ label, before, after, trend }) =>
      make("tr", "", make("td", "", label), make("td", "", before), make("td", trend, after), make("td", trend, trend))));
}

/** @param {Comparison["chart"]} chart @param {AbortSignal} signal ends the repainting */
function chartOf(chart, signal) {
  if (!chart.shapes.length) return "";
  const canvas = make("canvas", ""), box = make("div", "", canvas), tables = JSON.parse(chart.tables);
  const frame = { ...chart, time: 0, shapes: chart.shapes.map(index => decodeShape(tables.shapes[index], tables)) };
  const paint = () => requestAnimationFrame(() => paintDiagram(canvas, frame, box.clientWidth / chart.width));
  const resizing = new ResizeObserver(paint);
  canvas.setAttribute("role", "img");
  canvas.setAttribute("aria-label", chart.summary);
  resizing.observe(box);
  signal.addEventListener("abort", () => resizing.disconnect());
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", paint, { signal });
  return box;
}

/** @param {Comparison} comparison @param {boolean} isAfter @param {AbortSignal} signal */
function partsOf({ verdict, trend, mainChanges, changes, leading, all, chart, notes }, isAfter, signal) {
  const folded = changes.length > mainChanges.length ? [...changes, ...notes] : notes;
  return [make("h3", trend, verdict), listOf(changes.length ? mainChanges : notes), figureTable(leading, isAfter), chartOf(chart, signal),
    make("details", "", make("summary", "", "All differences"), listOf(folded), figureTable(all, isAfter))];
}

/** @param {string} name @param {import("./types.js").Order} order @param {boolean} isAfter as in candidates() */
export function compareWithRerun(name, order, isAfter) {
  if (session.shown) session.shown.rerun = { name, order, isAfter };
  chosenName = "";
  showTab("compare-tab");
  element("compare-with").querySelector("select")?.focus();
}

/** Compares only while its tab is open. */
export async function showComparison() {
  const { shown } = session, result = element("differences"), hadFocus = element("compare-with").contains(document.activeElement);
  work.abort();
  const { signal } = work = new AbortController();
  stage.isComparing = false;
  element("other").hidden = true;
  if (!shown || element("compare-tab").hidden) return;
  const others = [...candidates(shown)], index = Math.max(0, others.findIndex(([name]) => name === chosenName));
  const { order, isAfter = false } = others[index][1];
  const select = chooser("Compare with", others.map(([title]) => title), index);
  select.onchange = () => {
    chosenName = select.value;
    showComparison();
  };
  element("compare-with").replaceChildren("Compare with", select);
  if (hadFocus) select.focus();
  result.replaceChildren("Running…");
  try {
    const { trace, file } = await runAside(order, signal);
    const comparison = await shown.engine.ask("compare", { trace, file, isAfter, name: isAfter ? "After" : "Before" });
    signal.throwIfAborted();
    result.replaceChildren(...partsOf(comparison, isAfter, signal));
    element("other").hidden = false;
    stage.isComparing = true;
    refreshStage();
  } catch (error) {
    if (!signal.aborted) result.replaceChildren(make("p", "failing", messageOf(error)));
  }
}

// A folded canvas has no size to paint at.
element("other").addEventListener("toggle", () => stage.isComparing && refreshStage());
