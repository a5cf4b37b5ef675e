// "What would help": searches for remedies in a Worker of its own, and applies them only to the text that it tested.
import { pause } from "../../export/player/playback.js";
import { element, make, setText } from "../../export/player/support.js";
import { view } from "../../export/player/view.js";
import { compareWithRerun } from "./comparison.js";
import { replaceControls } from "./control_lists.js";
import { button, messageOf, notify, showTab } from "./controls.js";
import { replaceText } from "./editor.js";
import { withEngine } from "./engine.js";
import { remedyCard } from "./remedy_card.js";
import { isCurrent, isSameStage, session } from "./session.js";

/** @typedef {import("./types.js").Remedy} Remedy */
/** @typedef {import("./types.js").Answers["explain"]} Report */
/**
 * @typedef {object} Search
 * @property {typeof session} session the document
 * @property {import("./session.js").ShownRun["order"]} order
 * @property {AbortController} work
 * @property {"running" | "stopped" | "complete"} state
 * @property {Report} report so far
 * @property {number} runs
 * @property {number} planned
 * @property {string} [error]
 * @property {number} [playhead] when a remedy was applied
 */

/** @type {Report} */
const NO_REPORT = { findings: [], remedies: [], rejected: [], runners_up: [], summary: "" };

/** @type {Search | undefined} */
let latest;
/** @type {{search?: Search, report: Report, keys: string[]}} each key identifies the content of a card */
const drawn = { report: NO_REPORT, keys: [] };

/** @returns {{search?: Search, applied?: Remedy}} empty unless the shown run is the searched one, with at most one of its remedies */
function searchOfShownRun() {
  const order = session.shown?.order;
  if (!order || latest?.session !== session || latest.order.variant !== order.variant || !isSameStage(order, latest.order)) return {};
  if (latest.order.text === order.text) return { search: latest };
  const applied = latest.report.remedies.find(({ text }) => text === order.text);
  return applied ? { search: latest, applied } : {};
}

const isTextAhead = () => !isCurrent(session.shown?.order);

function canSearch() {
  const { search, applied } = searchOfShownRun();
  return !search || search.state === "stopped" || Boolean(applied);
}

/** @param {Search} search @param {Remedy} remedy */
function applyOrUndo(search, remedy) {
  const { search: current, applied } = searchOfShownRun(), isUndo = applied?.text === remedy.text;
  if (search !== current || isTextAhead()) return refresh();
  if (remedy.text === undefined) return notify(remedy.error ?? "", true);
  search.work.abort();
  pause();
  if (!applied) search.playhead = view.now;
  // At the end of the run, the headline compares it with the one before.
  session.next = { at: isUndo ? search.playhead : view.run.end };
  replaceText(isUndo ? search.order.text : remedy.text);
}

/** @param {Search} search @param {Remedy} remedy @param {import("./remedy_card.js").Role} role */
const cardOf = (search, remedy, role) => remedyCard(remedy, role, {
  edit: () => applyOrUndo(search, remedy),
  compare: () => role === "applied" ? compareWithRerun("Without the remedy", search.order, false)
    : compareWithRerun(remedy.name, { ...search.order, overrides: remedy.overrides }, true),
});

/**
 * A card is never moved or refilled. From the first difference on, new cards replace the old ones.
 * @param {Search} [search] @param {Remedy} [applied]
 */
function showCards(search, applied) {
  const list = element("remedies"), remedies = search?.report.remedies ?? [], old = Array.from(list.children);
  const roles = remedies.map((remedy, i) => !applied ? (i ? "other" : "best") : remedy === applied ? "applied" : "alternative");
  const keys = remedies.map((remedy, i) => JSON.stringify([remedy, roles[i]]));
  const focused = old.findIndex(card => card.contains(document.activeElement));
  let kept = 0;
  while (search === drawn.search && kept < keys.length && keys[kept] === drawn.keys[kept]) ++kept;
  for (const card of old.slice(kept)) card.remove();
  for (let i = kept; search && i < remedies.length; ++i) list.append(cardOf(search, remedies[i], roles[i]));
  // The focus goes from Apply to Undo, but never to the button of another remedy.
  const successor = search?.report === drawn.report ? list.children[focused]?.querySelector("button") : undefined;
  if (focused >= kept) (successor ?? element("remedies-title")).focus({ preventScroll: true });
  list.querySelectorAll(".edit").forEach(edit => edit.setAttribute("aria-disabled", String(isTextAhead())));
  drawn.keys = keys;
}

/** @param {import("./types.js").Explained} finding @param {Search["order"]} order */
function causesOf({ text, lines }, order) {
  const rows = lines.filter(({ type }) => type !== "helps" && type !== "no_help").flatMap(({ label, text: line, overrides }) => {
    const compare = () => compareWithRerun("The tested change", { ...order, overrides }, true);
    return [make("dt", "quiet", label), make("dd", "", overrides.length && !order.challenge ? button(line, compare, "plain") : line)];
  });
  return make("li", "", make("b", "", text), make("dl", "", ...rows));
}

/** @param {string} id @param {string} title @param {HTMLElement[]} items */
function fillFold(id, title, items) {
  const [summary, list] = Array.from(element(id).children);
  element(id).hidden = !items.length;
  summary.textContent = title;
  replaceControls(list, items);
}

/** @param {Search} [search] */
function showFolds(search) {
  const { rejected, runners_up: runnersUp } = search?.report ?? NO_REPORT;
  element("runners-up").replaceChildren(...runnersUp.map(text => make("p", "quiet", text)));
  fillFold("rejected", `${rejected.length} ${rejected.length === 1 ? "change" : "changes"} did not help`, rejected.map(text => make("li", "quiet", text)));
  fillFold("tested-causes", "Tested causes", search?.report.findings.map(finding => causesOf(finding, search.order)) ?? []);
  if (session.task) element("tested-causes").setAttribute("open", "");
}

/** @param {Search} [search] @param {Remedy} [applied] */
function statusText(search, applied) {
  if (!search) return "This run has not been searched yet.";
  if (isTextAhead()) return "The text has changed since this run.";
  if (search.state === "running") return "Testing changes by rerunning…";
  if (applied) return "The run now includes the marked remedy.";
  if (search.state === "stopped") return search.error ? "The search failed." : "The search was stopped early.";
  if (session.task && search.report.findings.length) return "Finding the remedy is your task.";
  if (search.report.remedies.length) return "Each remedy was tested by rerunning.";
  return search.report.findings.length ? "No remedy was found." : "There is nothing to repair.";
}

function refresh() {
  const { search, applied } = searchOfShownRun(), report = search?.report ?? NO_REPORT;
  setText(element("remedies-title"), session.task ? "What went wrong" : "What would help");
  element("remedies-close").setAttribute("aria-label", session.task ? "Close the causes" : "Close the remedies");
  setText(element("explain-status"), statusText(search, applied));
  setText(element("explain-error"), search?.error ?? "");
  setText(element("explain-summary"), search?.state === "complete" && !applied ? report.summary : "");
  element("remedies-tab").classList.toggle("searching", search?.state === "running");
  element("explain-progress").setAttribute("value", String(search ? search.runs / search.planned : 0));
  element("explain-again").hidden = !canSearch();
  showCards(search, applied);
  if (report !== drawn.report) showFolds(search);
  Object.assign(drawn, { search, report });
}

async function searchShownRun() {
  if (!session.shown) return;
  const { order, life } = session.shown, work = new AbortController();
  latest?.work.abort();
  life.signal.addEventListener("abort", () => work.abort());
  /** @type {Search} */
  const search = latest = { session, order, work, state: "running", report: NO_REPORT, runs: 0, planned: 1 };
  const update = (/** @type {Partial<Search>} */ change) => {
    Object.assign(search, change);
    refresh();
  };
  refresh();
  try {
    update({ state: "complete", report: await withEngine(work.signal, engine => engine.ask("explain", order, update)) });
  } catch (error) {
    update({ state: "stopped", error: messageOf(error) });
  }
}

/** Opens the panel, and searches the shown run unless it has remedies already. */
export function showRemedies() {
  const wasOpen = !element("remedies-tab").hidden;
  showTab("remedies-tab");
  element("remedies-title").focus();
  if (canSearch() && (wasOpen || !searchOfShownRun().search?.report.remedies.length)) searchShownRun();
}

element("explain-again").onclick = showRemedies;
element("explain-cancel").onclick = () => {
  latest?.work.abort();
  element("remedies-title").focus();
};
element("remedies-close").onclick = () => {
  showTab("");
  element(session.task ? "design-explain" : "explain").focus();
};
for (const name of ["running", "ran", "tab"]) addEventListener(name, refresh);
addEventListener("tab", () => !element("remedies-tab").hidden && !searchOfShownRun().search && searchShownRun());
