// Compares the run with another: what was changed, the leading figures and one chart. The rest is folded away.
import { decodeShape } from "../../../view/player/data.js";
import { paintDiagram } from "../../../view/player/diagram.js";
import { element, make } from "../../../view/player/support.js";
import { chooser, gallery, messageOf, showTab } from "./controls.js";
import { runAside } from "./engine.js";
import { listedRuns } from "./run_list.js";
import { session } from "./session.js";
import { refreshStage, stage } from "./stage.js";

/** @typedef {{label: string, before: string, after: string, trend: string}} FigureChange */
/**
 * @typedef {object} Comparison as in view/comparison/runs_compared.h
 * @property {string} conclusion
 * @property {string} trend "better", "worse" or empty
 * @property {string[]} mainChanges
 * @property {string[]} changes
 * @property {FigureChange[]} leading
 * @property {FigureChange[]} all
 * @property {{width: number, height: number, summary: string, shapes: number[], tables: string}} chart
 * @property {string[]} notes
 */

let work = new AbortController(), chosenName = "";

/** @typedef {{name: string, order: import("./types.js").Order, isAfter?: boolean}} Candidate `isAfter` marks a change to the shown run */

/**
 * The other runs of the list, another seed and the shipped scenario. The likeliest comes first.
 * @param {import("./session.js").ShownRun} shown @param {import("./types.js").ListedRun[]} listed @returns {Candidate[]}
 */
function candidates({ order, outline, rerun }, listed) {
  const seed = String(BigInt.asUintN(64, BigInt(outline.seed) + BigInt(1))), position = listed.findIndex(({ isShown }) => isShown);
  const others = listed.map((run, i) => ({ ...run, isAfter: i > position && run.order.text !== order.text })).filter(run => !run.isShown);
  const asked = rerun && (others.find(run => run.order.text === rerun.order.text && run.order.variant === rerun.order.variant) ?? rerun);
  const first = asked ?? others.find(({ isOrigin }) => isOrigin) ?? others.find(run => run.order.variant === order.variant);
  /** @type {Candidate[]} */
  const all = [...first ? [first] : [], ...others.filter(run => run !== first)];
  all.push({ name: `With seed ${seed}`, order: { ...order, seed }, isAfter: true });
  if (gallery.scenarios.includes(order.scenario)) all.push({ name: "The shipped scenario", order: { ...order, text: undefined } });
  return all.filter(({ name }, i) => all.findIndex(one => one.name === name) === i);
}

/** @param {string[]} lines */
const listOf = lines => make("ul", "", ...lines.map(line => make("li", "", line)));

/** @param {FigureChange[]} figures @param {string[]} names of the runs before and after the change */
function figureTable(figures, names) {
  const headings = names.map(name => make("th", "", name));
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

/** @param {Comparison} comparison @param {string[]} names @param {AbortSignal} signal */
function partsOf({ conclusion, trend, mainChanges, changes, leading, all, chart, notes }, names, signal) {
  const folded = changes.length > mainChanges.length ? [...changes, ...notes] : notes;
  return [make("h3", trend, conclusion), listOf(changes.length ? mainChanges : notes), figureTable(leading, names), chartOf(chart, signal),
    make("details", "", make("summary", "", "All differences"), listOf(folded), figureTable(all, names))];
}

/** @param {string} name @param {import("./types.js").Order} order @param {boolean} isAfter as in Candidate */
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
  const listed = await listedRuns(), shownName = listed.find(({ isShown }) => isShown)?.name ?? "";
  if (signal.aborted) return;
  const others = candidates(shown, listed), index = Math.max(0, others.findIndex(other => other.name === chosenName));
  const { name, order, isAfter = false } = others[index];
  const select = chooser("Compare with", others.map(other => other.name), index);
  select.onchange = () => {
    chosenName = select.value;
    showComparison();
  };
  element("compare-with").replaceChildren("Compare with", select);
  if (hadFocus) select.focus();
  result.replaceChildren("Running…");
  try {
    const { trace, file } = await runAside(order, signal);
    const comparison = await shown.engine.ask("compare", { trace, file, isAfter, name, shownName });
    signal.throwIfAborted();
    result.replaceChildren(...partsOf(comparison, isAfter ? [shownName, name] : [name, shownName], signal));
    element("other").hidden = false;
    stage.isComparing = true;
    refreshStage();
  } catch (error) {
    if (!signal.aborted) result.replaceChildren(make("p", "failing", messageOf(error)));
  }
}

// A folded canvas has no size to paint at.
element("other").addEventListener("toggle", () => stage.isComparing && refreshStage());
