// Compares the run with another: where they diverge, which metrics differ, and both scenes at the same time.
import { element, make } from "../../export/player/support.js";
import { chooser, gallery, messageOf, showTab, table } from "./controls.js";
import { runAside } from "./engine.js";
import { session } from "./session.js";
import { refreshStage, stage } from "./stage.js";

const MAIN_METRICS = 4, HEADINGS = ["Metric", "Other", "This run", "Change"];
let work = new AbortController(), chosenName = "";

/** @param {import("./session.js").ShownRun} shown @returns {Map<string, import("./types.js").Order>} by name */
function candidates({ order, outline, rerun }) {
  const { link, previous } = session, all = new Map(), seed = String(BigInt.asUintN(64, BigInt(outline.seed) + BigInt(1)));
  if (rerun) all.set(rerun.map(({ path, value }) => `${path} = ${value}`).join(", "), { ...order, overrides: rerun });
  if (link.text !== order.text) all.set("Before your changes", { ...order, text: link.text });
  if (previous) all.set("The previous run", previous);
  for (const { id, title } of outline.variants) if (id !== order.variant) all.set(title, { ...order, variant: id });
  all.set(`Seed ${seed}`, { ...order, seed });
  if (gallery.scenarios.some(({ name }) => name === order.scenario)) all.set("The shipped scenario", { ...order, text: undefined });
  return all;
}

/** @param {import("./types.js").Override[]} overrides */
export function compareWithRerun(overrides) {
  if (session.shown) session.shown.rerun = overrides;
  chosenName = "";
  showTab("compare-tab");
}

/** Compares only while its tab is open. */
export async function showComparison() {
  const { shown } = session, result = element("differences"), hadFocus = element("compare-with").contains(document.activeElement);
  work.abort();
  const { signal } = work = new AbortController();
  stage.isComparing = false;
  element("other").hidden = true;
  if (!shown || element("compare-tab").hidden) return;
  const others = [...candidates(shown)], index = Math.max(0, others.findIndex(([name]) => name === chosenName)), [name, order] = others[index];
  const select = chooser("Compare with", others.map(([title]) => title), index);
  select.onchange = () => {
    chosenName = select.value;
    showComparison();
  };
  element("compare-with").replaceChildren("Compare with", select);
  if (hadFocus) select.focus();
  result.replaceChildren("Running…");
  try {
    const { trace, file } = await runAside(order, signal), { summary, metrics } = await shown.engine.ask("compare", { trace, file, name });
    signal.throwIfAborted();
    result.replaceChildren(make("p", "", summary), table(HEADINGS, metrics.splice(0, MAIN_METRICS)),
      metrics.length ? make("details", "", make("summary", "", `${metrics.length} more metrics`), table(HEADINGS, metrics)) : "");
    element("other").hidden = false;
    stage.isComparing = true;
    refreshStage();
  } catch (error) {
    if (!signal.aborted) result.replaceChildren(make("p", "failing", messageOf(error)));
  }
}
