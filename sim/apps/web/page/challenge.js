// The screen of a challenge. The open document is the student's design, and its run is that of one stage.
import { pause, seek } from "../../../view/player/playback.js";
import { DESIGN_FILE } from "../../../view/player/saved/entries.js";
import { element, setText } from "../../../view/player/support.js";
import { show, view } from "../../../view/player/view.js";
import { DesignCheck } from "./challenge_check.js";
import { download, gallery, notify, setReason, showTab } from "./controls.js";
import { courseItem, nextInCourse, store } from "./course.js";
import { currentText, replaceText, undoEdit } from "./editor.js";
import { editorLink, EditorPanel, tellEditor } from "./editor_link.js";
import { deskEngine } from "./engine.js";
import { setWayBack } from "./history_steps.js";
import { readScenarioFile } from "./scenario_file.js";
import { openDocument, rerun, session } from "./session.js";
import { onSpotClick } from "./spots.js";
import { hasUnsavedWork, Homework, KEPT_NOTE, storedPrograms } from "./work.js";

/**
 * `moment` is the time of the watched stage's trouble, at which the effect of an edit is shown.
 * @typedef {{challenge: import("./types.js").Challenge, work: Homework, check: DesignCheck, moment?: number}} OpenChallenge
 */

// Playback skips this much, because the start of the nodes would play in slow motion.
const START_UP_NS = 1e9;

/** @type {OpenChallenge | undefined} */
let opened;
let shownForm = "";
const palette = new EditorPanel("parts"), task = new EditorPanel("task");

/** @param {OpenChallenge} screen */
const hintsSeen = ({ challenge }) => Math.min(store.read("hints", challenge.name)?.count ?? 0, challenge.hints);

/** @param {OpenChallenge} screen @returns {object} as task_work_of() reads it */
function describeWork(screen) {
  const { name } = screen.challenge, { state, check } = screen.check.result(), next = nextInCourse("challenge", name);
  return { check: state, grade: { stages: check?.stages, withoutForbidden: check?.withoutForbidden }, hints: hintsSeen(screen), best: screen.check.best(),
    next: next?.title ?? "", nextType: next?.type ?? "", isStored: !hasUnsavedWork(name) };
}

/** @param {import("./editor_link.js").Answer} answer */
function draw(answer) {
  if (!opened || !answer.task) return;
  palette.draw(answer.view);
  task.draw(answer.task.view);
  setText(element("design-stage"), answer.task.stageLine);
  setReason(element("design-reset"), currentText() === opened.challenge.start ? "The design is still the first one." : "");
  if (answer.task.wish) WISHES[answer.task.wish.type](opened, answer.task.wish);
  if (answer.items.some(({ isOpen }) => isOpen) && task.bodyId !== shownForm) revealForm();
  shownForm = task.bodyId;
}

function refresh() {
  if (opened) tellEditor();
}

/** @param {OpenChallenge} screen @param {import("./types.js").TaskWish} wish */
function watch(screen, { stage, seed }) {
  screen.moment = undefined;
  Object.assign(session, { task: { ...session.task, stage, seed }, next: { at: 0, plays: true } });
  rerun();
  tellEditor({ cancel: true });
  element("design-stage").scrollIntoView({ block: "start" });
}

/** @param {Homework} work */
const showDesign = work => replaceText(work.files()[DESIGN_FILE]);

/** @param {OpenChallenge} screen @param {string} text @param {string} reason names the version of the present design */
function replaceDesign({ work }, text, reason) {
  if (text === currentText()) return notify("This design is already shown.");
  notify("");
  const isKept = Boolean(work.seen);
  work.replace({ [DESIGN_FILE]: text }, reason);
  showDesign(work);
  if (isKept) notify(KEPT_NOTE);
}

function onEdited() {
  if (!opened) return;
  const { work } = opened;
  // The editor is still reporting its change.
  if (!work.edit({ [DESIGN_FILE]: currentText() })) queueMicrotask(() => showDesign(work));
  pause();
  session.next = { at: opened.moment };
  refresh();
}

function onRan() {
  if (!opened) return;
  if (opened.moment === undefined) {
    opened.moment = view.run.opening ?? 0;
    show(view.isPlaying ? Math.min(START_UP_NS, opened.moment / 2) : opened.moment);
  }
  if (!view.isPlaying) view.run.changedAt = view.now;
}

function pauseAtTrouble() {
  if (view.run) seek(Math.max(view.now, opened?.moment ?? 0));
}

function revealPanel() {
  showTab("");
  if (view.hasDetails) element("more").click();
}

function revealForm() {
  revealPanel();
  task.body.scrollIntoView({ block: "nearest" });
}

/** @param {"resultId" | "hintId"} which */
async function scrollToPart(which) {
  await tellEditor();
  task.body.querySelector(`[data-id="${editorLink.answer?.task?.[which]}"]`)?.scrollIntoView({ block: "nearest" });
}

/** @param {OpenChallenge} screen */
async function runCheck({ check }) {
  await tellEditor({ cancel: true });
  // Playback would compete with the check for a processor.
  pauseAtTrouble();
  revealPanel();
  await check.run();
  if (opened?.check === check) await scrollToPart("resultId");
}

/** @param {OpenChallenge} screen */
async function showNextHint(screen) {
  revealPanel();
  store.write("hints", screen.challenge.name, { count: Math.min(hintsSeen(screen) + 1, screen.challenge.hints) });
  await tellEditor({ cancel: true });
  await scrollToPart("hintId");
}

/** @type {Record<import("./types.js").TaskWish["type"], (screen: OpenChallenge, wish: import("./types.js").TaskWish) => unknown>} */
const WISHES = {
  check: runCheck,
  stopCheck: ({ check }) => check.running?.life.abort(),
  showHint: showNextHint,
  watch,
  async restoreBest(screen) {
    replaceDesign(screen, screen.check.best()?.text ?? currentText(), gallery.words.beforeBest);
    return runCheck(screen);
  },
  saveBest: ({ check }) => download(DESIGN_FILE, check.best()?.text ?? currentText()),
  goOn: ({ challenge }) => location.href = nextInCourse("challenge", challenge.name)?.href ?? "#",
  listChallenges: () => location.hash = "shelf=challenges",
};

/** @param {URLSearchParams} options of the address */
export async function openChallenge(options) {
  const name = options.get("challenge") ?? "", fragment = location.hash;
  if ([...options].length > 1) throw new Error("This link cannot be opened: a link to a challenge has only the key 'challenge'.");
  const item = courseItem("challenge", name);
  if (!item)
    throw new Error(`This site has no challenge '${name.slice(0, 40)}'.`
      + (name && storedPrograms(name).length ? " Your design is under “Your work”." : ""));
  notify("Loading the challenge…");
  const challenge = await deskEngine().ask("challenge", { challenge: name });
  if (fragment !== location.hash) return;
  notify("");
  const work = new Homework(name, { [DESIGN_FILE]: challenge.start });
  document.body.classList.add("at-challenge");
  setWayBack("#shelf=challenges");
  openDocument({ scenario: DESIGN_FILE, variant: "", text: work.files()[DESIGN_FILE] }, undefined, { challenge: name, ...challenge.opening });
  view.isCovered = false;
  opened = { challenge, work, check: new DesignCheck(item, work, refresh) };
  setText(element("challenge-title"), document.title = challenge.title);
  refresh();
}

export function leaveChallenge() {
  for (const panel of [palette, task]) panel.draw({ head: [], body: [], foot: [] });
  opened?.check.stop();
  opened = undefined;
  document.body.classList.remove("at-challenge");
}

/** @param {File} file such as Save writes */
export async function importDesign(file) {
  const mine = opened, text = await readScenarioFile(file);
  if (mine && mine === opened) replaceDesign(mine, text, "Before opening " + file.name);
}

/** @type {Record<string, (screen: OpenChallenge) => unknown>} */
const ACTIONS = {
  "design-undo": undoEdit,
  "design-reset": screen => replaceDesign(screen, screen.challenge.start, "Before Start again"),
  "design-close-text": () => showTab(""),
  "design-download": ({ work }) => tellEditor({ cancel: true }).then(() => work.download()),
  "analyse": pauseAtTrouble,
};

for (const [id, action] of Object.entries(ACTIONS)) element(id).onclick = async () => opened && action(opened);
editorLink.members = () => opened ? { work: describeWork(opened) } : {};
editorLink.listeners.push(draw);
onSpotClick(spot => {
  if (opened) tellEditor({ select: spot });
  return Boolean(opened);
});
addEventListener("edited", onEdited);
addEventListener("ran", onRan);
store.watch(() => {
  if (opened?.work.refresh()) showDesign(opened.work);
  refresh();
});
addEventListener("keydown", event => {
  if (!opened || !(event.ctrlKey || event.metaKey) || !["Enter", "s"].includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === "Enter") runCheck(opened);
  else ACTIONS["design-download"](opened);
}, { capture: true });
