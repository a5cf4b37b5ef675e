// A copy is a run that an analysis has opened as a document of its own. All copies share one step of the browser's
// history, so one step back always leads to the user's document.
import { view } from "../../../view/player/view.js";
import { shownTab, showTab } from "./controls.js";
import { showFirstHarm } from "./first_harm.js";
import { amendStep, pushStep } from "./history_steps.js";
import { fragmentOf } from "./link.js";
import { chooseVariant, currentOrder, keptDocument, lookAtText, resumeDocument, session, startCopy } from "./session.js";

/** @typedef {import("./session.js").ShownRun["order"]} Order */

/** @type {Map<number, import("./session.js").KeptDocument & {at: number, tab: string}>} the documents that the user has left */
const left = new Map();
/** @type {Order | undefined} the run of the user's document that was chosen from a copy */
let awaited;

// The numbers of documents mean nothing after a reload.
const stepOf = (/** @type {number} */ document) => ({ visit: performance.timeOrigin, document });

const leaveDocument = () => left.set(session.document, { ...keptDocument(), at: view.now, tab: shownTab() });

/** @param {Order} order of a copy */
function stepToCopy(order) {
  const fragment = fragmentOf(order) ?? "#text=";
  if (session.isCopy) return amendStep({ draft: undefined }, fragment);
  amendStep(stepOf(session.document));
  pushStep({}, fragment);
}

/** @param {number} document */
function returnTo(document) {
  const kept = left.get(document);
  if (!kept) return;
  leaveDocument();
  resumeDocument(kept, kept.at);
  if (!kept.isCopy) showTab(kept.tab);
}

/** @param {Order} order of the open document */
function showOrder({ text, variant }) {
  if (variant !== session.variant) chooseVariant(variant);
  if (text !== currentOrder().text) lookAtText(text);
}

/** @param {{order: Order, name: string, at?: number, plays: boolean}} copy without `at`, it is shown at its first harm */
export function openCopy({ order, name, at, plays }) {
  leaveDocument();
  stepToCopy(order);
  startCopy(order);
  amendStep(stepOf(session.document));
  view.isCovered = false;
  if (at === undefined) showFirstHarm();
  session.next = { at, plays, title: name };
}

/** @param {number} document @param {Order} order one of its runs */
export function showRunOf(document, order) {
  if (document === session.document) return showOrder(order);
  if (!left.get(document)?.isCopy) {
    awaited = order;
    return history.back();
  }
  stepToCopy(order);
  amendStep(stepOf(document));
  returnTo(document);
  showOrder(order);
}

/** @returns {boolean} whether the present step of the history has one of these documents, which is then shown */
export function followStep() {
  const { visit, document } = history.state ?? {}, order = awaited;
  awaited = undefined;
  if (visit !== performance.timeOrigin || !left.has(document)) return false;
  returnTo(document);
  if (order) showOrder(order);
  return true;
}

addEventListener("closed", () => left.clear());
