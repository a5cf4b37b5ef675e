// The open document and its run. Each edit is stored as a draft and runs again. Looking at another run stores nothing.
import { page } from "../../../view/player/data.js";
import { pause, togglePlay } from "../../../view/player/playback.js";
import { DESIGN_FILE } from "../../../view/player/saved/entries.js";
import { element, setText } from "../../../view/player/support.js";
import { runSource, view } from "../../../view/player/view.js";
import { messageOf, notify, showTab } from "./controls.js";
import { store } from "./course.js";
import { savedName, storeDraft } from "./drafts.js";
import {
  BEFORE_REPLACING_ALL, completeText, currentText, editorState, openText, replaceText, resumeText, showProblems,
} from "./editor.js";
import { deskEngine, MOST_EVENTS, takeEngine } from "./engine.js";
import { amendStep, pushStep } from "./history_steps.js";
import { fragmentOf } from "./link.js";
import { closeStage, makeCardsDraggable, openStage, stage } from "./stage.js";
import { trackCommit } from "./typed_field.js";

const TYPING_MS = 500;
// A run that is out of date gets this long to finish, so that a moving slider shows intermediate runs.
const GRACE_MS = 1000;
const IDLE_POLL_MS = 100;
const TRACE = "/tmp/shown.orrery";
// After an action in a run with so many events, the scene plays on before the whole new run exists.
const LONG_RUN_EVENTS = 50000;
// The beginning of such a run reaches this share of its length beyond the action.
const LOOKAHEAD = 0.05;

/**
 * @typedef {object} ShownRun
 * @property {number} id
 * @property {number} document
 * @property {number} [parent] the run that it was derived from
 * @property {string} [title] of a copy or a remedy
 * @property {boolean} [hasHarm] known once it is judged
 * @property {boolean} [hasRequests] likewise
 * @property {ReturnType<typeof currentOrder>} order
 * @property {import("./types.js").Outline} outline
 * @property {import("./engine.js").Engine} engine
 * @property {object} result
 * @property {string} fingerprint
 * @property {import("./types.js").Order & {result: object}} [before] the latest earlier run that differs from it
 * @property {{name: string, order: import("./types.js").Order, isAfter: boolean}} [rerun] the remedy or cause that was last compared
 * @property {AbortController} life ends its engine and all work for it
 */

/**
 * The window gets the event "running" when a run begins, "checked" when `outline` is new, and "ran" when `shown` is.
 * It gets "began" if the stage shows the beginning of a run before that, and "closed" when the document and its copies end.
 * With a `task`, the text is a design. It has no draft and no link, and the window gets "edited" when it changes.
 * @typedef {object} Session
 * @property {import("./link.js").Link & {text: string}} link what was opened
 * @property {number} document a number that no other document has
 * @property {boolean} [isCopy] see copies.js
 * @property {number} [latestRun] of this document, or else the run from which this copy was opened
 * @property {string} variant
 * @property {{challenge: string, stage: string, seed: string}} [task]
 * @property {import("./drafts.js").Draft} [draft]
 * @property {import("./types.js").Outline} [outline] of the latest valid text
 * @property {ShownRun} [shown]
 * @property {import("./types.js").Order} [previous] the run that was shown before
 * @property {{at?: number, plays?: boolean, title?: string, parent?: number}} next how the next run is first shown, and listed
 */

/** @typedef {Omit<Session, "shown" | "previous" | "next"> & {editor: ReturnType<typeof editorState>}} KeptDocument */

/** @type {Session} */
export let session = { link: { scenario: "", variant: "", text: "" }, document: 0, variant: "", next: {} };
/** @type {{life: AbortController, began: number} | undefined} */
let attempt;
let timer = 0, documents = 0, runs = 0, isLooking = false;

export const currentOrder = () => ({ scenario: session.link.scenario, variant: session.variant, text: currentText(), ...session.task });
/** @param {import("./types.js").Order} order @param {{stage?: string, seed?: string}} [other] */
export const isSameStage = (order, other) => order.stage === other?.stage && (!order.stage || order.seed === other?.seed);
/** @param {import("./types.js").Order} [order] */
export const isCurrent = order => order?.text === currentText() && order.variant === session.variant && isSameStage(order, session.task);

/** @param {import("./types.js").Order} order @returns {boolean} whether its run is a change to the shown one */
const continuesShown = order => session.shown?.document === session.document && isSameStage(order, session.shown.order);

/** @param {"running" | "ready" | "stopped"} state @param {string} why it has stopped */
function showState(state, why = "") {
  document.body.dataset.state = state;
  document.body.classList.toggle("empty", !session.shown);
  setText(element("stopped-text"), why && (session.shown ? `${why}\nThe picture shows the previous run.` : why));
  element("progress").removeAttribute("value");
}

const isShipped = (text = currentText()) => text === session.link.text && !/[#&]text=/.test(location.hash);

// The address is always a link to the document, and also restores it where the browser stores no drafts.
function updateAddress() {
  if (session.task) return;
  const order = currentOrder();
  const fragment = fragmentOf(isShipped() ? { ...order, text: undefined, seed: session.link.seed } : order) ?? "#text=";
  amendStep({ draft: savedName(session.draft) }, fragment);
}

/**
 * Takes over the engine's edit of a changed example.
 * @param {ShownRun["order"]} order @param {string} text
 */
function completeOrder(order, text) {
  const wasCurrent = isCurrent(order), wasOpened = order.text === session.link.text;
  order.text = text;
  if (!wasCurrent) return;
  // A text that was only opened must not become a draft.
  if (wasOpened && !session.draft) openText(session.link.text = text, onTextChanged);
  else completeText(text);
  clearTimeout(timer);
  updateAddress();
}

/**
 * Shows what the loader has found, and gives the order the variant that it has chosen.
 * @param {ShownRun["order"]} order @param {import("./types.js").Answers["check"]} answer
 */
function acceptCheck(order, { problems, outline, text }) {
  if (text && text !== order.text) completeOrder(order, text);
  if (order.text === currentText()) showProblems(problems);
  if (!outline) {
    const { line, message } = problems.find(({ severity }) => severity === "error") ?? problems[0];
    throw new Error(line ? `Line ${line}: ${message}` : message);
  }
  if (order.variant && order.variant !== outline.variant) notify(`The scenario has no variant '${order.variant.slice(0, 40)}'.`, true);
  if (session.variant === order.variant) session.variant = outline.variant;
  order.variant = outline.variant;
  session.outline = outline;
  if (isCurrent(order)) dispatchEvent(new Event("checked"));
  return outline;
}

function playIfWanted() {
  if (session.next.plays && !view.isPlaying && !matchMedia("(prefers-reduced-motion)").matches) togglePlay();
}

/** How far a run must have come to show the user's action; undefined if only the whole run is shown. */
function endOfBeginning() {
  const { at, plays } = session.next;
  if (!session.shown || at === undefined || !plays || view.run.count < LONG_RUN_EVENTS) return undefined;
  const until = Math.ceil(at + LOOKAHEAD * view.run.end);
  return until < view.run.end ? until : undefined;
}

/**
 * Runs the whole scenario, and opens it on the stage.
 * @param {import("./engine.js").Engine} engine @param {ShownRun["order"]} order @param {import("./types.js").Outline} outline
 * @param {Promise<boolean>} [isOnStage] whether its beginning is already playing
 */
async function runWhole(engine, order, outline, isOnStage) {
  const { result } = await engine.ask("run", { ...order, trace: TRACE, mostEvents: MOST_EVENTS }, share => element("progress").setAttribute("value", String(share)));
  element("progress").removeAttribute("value");
  if (!continuesShown(order)) stage.precedent = undefined;
  const goesOn = await isOnStage;
  await openStage(engine, TRACE, outline, goesOn ? undefined : session.next.at);
  if (!goesOn) playIfWanted();
  return { engine, result };
}

/**
 * A Worker cannot draw while it runs. So the first one shows the beginning, while a second one makes the whole run.
 * @param {import("./engine.js").Engine} first @param {ShownRun["order"]} order @param {import("./types.js").Outline} outline
 * @param {number} until @param {AbortSignal} signal
 */
async function runWithBeginning(first, order, outline, until, signal) {
  const showBeginning = async () => {
    await first.ask("run", { ...order, trace: TRACE, mostEvents: MOST_EVENTS, until });
    await openStage(first, TRACE, outline, session.next.at, true);
    playIfWanted();
    return dispatchEvent(new Event("began"));
  };
  try {
    // The whole run reports any error of its beginning.
    return await runWhole(takeEngine(signal), order, outline, showBeginning().catch(() => false));
  } finally {
    first.end();
    // If that run has failed or was cancelled, the previous one comes back.
    if (stage.engine === first && session.shown) openStage(session.shown.engine, TRACE, session.shown.outline);
  }
}

/** @param {ShownRun["order"]} order @param {AbortController} life */
async function runAndShow(order, life) {
  const first = takeEngine(life.signal), outline = acceptCheck(order, await first.ask(order.challenge ? "checkDesign" : "check", order));
  const until = endOfBeginning();
  const { engine, result } = await (until ? runWithBeginning(first, order, outline, until, life.signal) : runWhole(first, order, outline));
  if (!session.shown && order.text === session.link.text && !view.run.fingerprint.startsWith(session.link.run ?? ""))
    notify("This run has another fingerprint than the one that the link was made of. "
      + (session.link.warning ?? "The link may come from another version of Orrery."), true);
  const last = session.shown, { fingerprint } = view.run;
  const before = !last || !continuesShown(order) ? undefined
    : last.fingerprint === fingerprint ? last.before : { ...last.order, result: last.result };
  last?.life.abort();
  const { title, parent = session.latestRun } = session.next;
  const shown = { id: ++runs, document: session.document, parent, title, order, outline, engine, result, fingerprint, before, life };
  Object.assign(session, { previous: last?.order, shown, latestRun: shown.id, next: {} });
  dispatchEvent(new Event("ran"));
}

export function rerun() {
  clearTimeout(timer);
  if (attempt && performance.now() < attempt.began + GRACE_MS) return void (timer = window.setTimeout(rerun, 10));
  attempt?.life.abort();
  const mine = attempt = { life: new AbortController(), began: performance.now() }, order = currentOrder();
  showState("running");
  dispatchEvent(new Event("running"));
  if (session.shown || session.draft || order.text !== session.link.text) updateAddress();
  runAndShow(order, mine.life).then(() => isCurrent(order) && showState("ready"), error => {
    mine.life.abort();
    if (attempt === mine && isCurrent(order)) stopRun(messageOf(error));
  }).finally(() => {
    if (attempt === mine) attempt = undefined;
  });
}

/**
 * Does work that must not slow down the run that the user waits for. Such a run interrupts it, and it then starts again.
 * @template Result
 * @param {AbortSignal} signal @param {(signal: AbortSignal) => Promise<Result>} work
 * @returns {Promise<Result>}
 */
export async function whenIdle(signal, work) {
  for (;;) {
    while (attempt && !signal.aborted) await new Promise(resolve => setTimeout(resolve, IDLE_POLL_MS));
    signal.throwIfAborted();
    const turn = new AbortController(), interrupt = () => turn.abort();
    signal.addEventListener("abort", interrupt, { signal: turn.signal });
    addEventListener("running", interrupt, { signal: turn.signal });
    try {
      return await work(turn.signal);
    } catch (error) {
      if (!turn.signal.aborted) throw error;
    } finally {
      interrupt();
    }
  }
}

/** @param {string} why */
export function stopRun(why) {
  clearTimeout(timer);
  attempt?.life.abort();
  attempt = undefined;
  showState("stopped", why);
  if (why && element("build-tab").hidden && !session.shown) showTab("text-tab");
}

/** @param {import("./drafts.js").Draft} [shown] */
function setDraft(shown) {
  session.draft = shown;
  const draft = savedName(shown);
  if (history.state?.draft !== draft) amendStep({ draft });
}

/** Keeps a text of the open document as a version. @param {string} reason */
export function keepVersion(reason, text = currentText()) {
  const { task, link: { scenario }, variant, draft } = session;
  if (task) store.keep(task.challenge, { of: "homework", work: { [DESIGN_FILE]: text }, reason });
  else if (!isShipped(text)) store.keep(scenario, { of: "draft", work: { scenario, variant, text, title: draft?.value.title }, reason });
}

/** @param {boolean} isTyped @param {string} [replaced] */
function onTextChanged(isTyped, replaced) {
  if (replaced) keepVersion(BEFORE_REPLACING_ALL, replaced);
  if (!session.task) setDraft(isLooking ? store.findDraft(currentOrder()) : storeDraft(currentOrder(), session.draft));
  showState("running");
  clearTimeout(timer);
  timer = window.setTimeout(rerun, isTyped ? TYPING_MS : 0);
}

/** @param {string} variant */
export function chooseVariant(variant) {
  pause();
  session.variant = variant;
  rerun();
}

/**
 * Shows the text of another run. The draft stays as it is, and an edit of that text begins a new one.
 * @param {string} text
 */
export function lookAtText(text) {
  isLooking = true;
  replaceText(text);
  isLooking = false;
}

runSource.choose = index => chooseVariant(page.runs[index].variant);

/** @type {Promise<unknown>} */
let edits = Promise.resolve();

/**
 * Edits are made one after the other, each on the text that the previous one left.
 * @param {{seed: string} | {path: string, value: string} | {places: Record<string, number[]>}} change
 */
export function editText(change) {
  return trackCommit(edits = edits.catch(() => {}).then(async () => {
    const order = currentOrder(), { text } = await deskEngine().ask("edit", { ...order, challenge: undefined, seed: undefined, ...change });
    if (isCurrent(order)) replaceText(text);
  }));
}

makeCardsDraggable(places => editText({ places }).catch(error => notify(messageOf(error), true)));

export function closeDocument() {
  session.shown?.life.abort();
  session = { link: session.link, document: 0, variant: "", next: {} };
  dispatchEvent(new Event("closed"));
  stopRun("");
  closeStage();
  showTab("");
  document.querySelectorAll("dialog").forEach(dialog => dialog.close());
}

/** @param {Session["link"]} link @param {import("./drafts.js").Draft} [draft] @param {Session["task"]} [task] */
export function openDocument(link, draft, task) {
  closeDocument();
  openText(link.text, onTextChanged);
  const next = { at: link.at, plays: link.at === undefined };
  session = { link: { ...link, text: currentText() }, document: ++documents, draft, task, variant: link.variant, next };
  document.body.classList.remove("at-start", "at-copy");
  setText(element("title"), document.title = link.scenario);
  scrollTo(0, 0);
  rerun();
}

/** @returns {KeptDocument} */
export function keptDocument() {
  const { link, document, isCopy, latestRun, variant, draft, outline } = session;
  return { link, document, isCopy, latestRun, variant, draft, outline, editor: editorState() };
}

/**
 * The side panel stays as it is, and so does the stage until the run is there.
 * @param {Omit<KeptDocument, "editor">} other @param {number} [at]
 */
function switchTo(other, at) {
  pause();
  stopRun("");
  session = { ...other, shown: session.shown, previous: session.previous, next: { at } };
  document.body.classList.toggle("at-copy", Boolean(other.isCopy));
  rerun();
}

/** @param {KeptDocument} kept @param {number} at */
export function resumeDocument({ editor, ...kept }, at) {
  resumeText(editor);
  switchTo(kept, at);
}

/** @param {Session["link"]} link */
export function startCopy(link) {
  openText(link.text, onTextChanged);
  switchTo({ link, document: ++documents, isCopy: true, latestRun: session.shown?.id, variant: link.variant });
}

/**
 * Opens a text that has no address yet, as a new step in the browser's history.
 * @param {string} scenario @param {string} text
 * @param {boolean} isWork whether it becomes a draft before its first edit
 */
export function openNew(scenario, text, isWork = true) {
  pushStep({}, "#text=");
  openDocument({ scenario, variant: "", text });
  if (isWork) setDraft(storeDraft(currentOrder()));
  updateAddress();
}
