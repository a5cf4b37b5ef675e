// The screen of a challenge. The open document is the student's design, and its run is that of one stage.
import { pause, seek } from "../../export/player/playback.js";
import { DESIGN_FILE } from "../../export/player/saved/entries.js";
import { element } from "../../export/player/support.js";
import { show, view } from "../../export/player/view.js";
import { DesignCheck } from "./challenge_check.js";
import { hintsSeen, openPanel, showPanel } from "./challenge_panel.js";
import { closeForm, openParts, showUsedParts } from "./challenge_parts.js";
import { DesignWork, downloadDesign } from "./challenge_work.js";
import { notify, setReason, showTab } from "./controls.js";
import { courseItem, store } from "./course.js";
import { currentText, undoEdit } from "./editor.js";
import { deskEngine } from "./engine.js";
import { setWayBack } from "./history_steps.js";
import { cancelPlacing } from "./placing.js";
import { readScenarioFile } from "./scenario_file.js";
import { openDocument, rerun, session } from "./session.js";
import { storedPrograms } from "./work.js";

/**
 * `moment` is the time of the watched stage's trouble, at which the effect of an edit is shown.
 * @typedef {import("./challenge_panel.js").Screen & {work: DesignWork, moment?: number}} OpenChallenge
 */

// Playback skips this much, because the start of the nodes would play in slow motion.
const START_UP_NS = 1e9;

/** @type {OpenChallenge | undefined} */
let opened;

function refresh() {
  if (!opened) return;
  showPanel(opened);
  setReason(element("design-reset"), currentText() === opened.challenge.start ? "The design is still the first one." : "");
}

/** @param {string} stage @param {string} seed */
function watch(stage, seed) {
  if (!opened) return;
  opened.moment = undefined;
  Object.assign(session, { task: { ...session.task, stage, seed }, next: { at: 0, plays: true } });
  cancelPlacing();
  rerun();
  refresh();
  element("design-stage").scrollIntoView({ block: "start" });
}

async function onEdited() {
  const mine = opened, text = currentText();
  if (!mine) return;
  mine.work.save();
  pause();
  session.next = { at: mine.moment };
  refresh();
  const design = await deskEngine().ask("design", { challenge: mine.challenge.name, text });
  if (mine !== opened || text !== currentText()) return;
  mine.design = design;
  showUsedParts(design);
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

/** @param {OpenChallenge} screen */
async function runCheck({ check }) {
  await closeForm();
  // Playback would compete with the check for a processor.
  pauseAtTrouble();
  revealPanel();
  await check.run();
  if (opened?.check !== check) return;
  const passed = element("design-passed");
  (passed.hidden ? element("design-stages") : passed).scrollIntoView({ block: "nearest" });
}

/** @param {OpenChallenge} screen */
function showNextHint({ challenge }) {
  revealPanel();
  store.write("hints", challenge.name, { count: Math.min(hintsSeen(challenge) + 1, challenge.hints.length) });
  refresh();
  requestAnimationFrame(() => element("design-hints").lastElementChild?.scrollIntoView({ block: "nearest" }));
}

/** @param {URLSearchParams} options of the address */
export async function openChallenge(options) {
  const name = options.get("challenge") ?? "", fragment = location.hash;
  if ([...options].length > 1) throw new Error("This link cannot be opened: a link to a challenge has only the key 'challenge'.");
  if (!courseItem("challenge", name))
    throw new Error(`This site has no challenge '${name.slice(0, 40)}'.`
      + (name && storedPrograms(name).length ? " Your design is under “Your work”." : ""));
  notify("Loading the challenge…");
  const challenge = await deskEngine().ask("challenge", { challenge: name });
  const work = new DesignWork(challenge), text = work.storedText();
  const design = await deskEngine().ask("design", { challenge: name, text });
  if (fragment !== location.hash) return;
  notify("");
  const { id, seed } = challenge.stages[challenge.opening];
  document.body.classList.add("at-challenge");
  setWayBack("#shelf=challenges");
  openDocument({ scenario: DESIGN_FILE, variant: "", text }, undefined, { challenge: name, stage: id, seed });
  view.isCovered = false;
  opened = { challenge, design, work, watch, check: new DesignCheck(challenge, refresh) };
  openPanel(challenge);
  openParts(challenge);
  showUsedParts(design);
  refresh();
}

export function leaveChallenge() {
  closeForm();
  opened?.check.stop();
  opened = undefined;
  document.body.classList.remove("at-challenge");
}

/** @param {File} file such as Save writes */
export async function importDesign(file) {
  const mine = opened, text = await readScenarioFile(file);
  if (mine === opened) mine?.work.replace(text);
}

/** @type {Record<string, (screen: OpenChallenge) => unknown>} */
const ACTIONS = {
  "design-undo": undoEdit,
  "design-reset": ({ work }) => work.replace(work.start),
  "design-best": ({ work, check }) => work.replace(check.best()?.text ?? currentText()),
  "design-close-text": () => showTab(""),
  "design-download": () => closeForm().then(downloadDesign),
  "analyse": pauseAtTrouble,
  "design-hint": showNextHint,
  "design-check": screen => screen.check.running ? screen.check.running.life.abort() : runCheck(screen),
};

for (const [id, action] of Object.entries(ACTIONS)) element(id).onclick = () => opened && action(opened);
addEventListener("edited", onEdited);
addEventListener("ran", onRan);
store.watch(() => {
  opened?.work.refresh();
  refresh();
});
addEventListener("keydown", event => {
  if (!opened || !(event.ctrlKey || event.metaKey) || !["Enter", "s"].includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === "Enter") runCheck(opened);
  else downloadDesign();
}, { capture: true });
