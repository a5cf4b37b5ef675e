// Connects the controls to the views, and draws the page.
import { followAddress } from "./address.js";
import { forgetColours } from "./colours.js";
import { page } from "./data.js";
import { currentDiagram, drawDiagram, toggleFit } from "./diagram.js";
import { drawInspector } from "./inspector.js";
import { allEventsBox, drawEveryEvent, drawNarration } from "./narration.js";
import { drawPanel, zoomPanel } from "./panel.js";
import { pause, seek, stepBack, stepForward, togglePlay, toNextNote, toPreviousNote } from "./playback.js";
import { drawSpaceTime, zoomSpaceTime } from "./space_time.js";
import { drawLegend, drawStage } from "./stage.js";
import { clamp, element, fillTabs, seconds, setText } from "./support.js";
import { drawTimeline } from "./timeline.js";
import { currentNote, explain, showEvent, showRun, toggleCover, view } from "./view.js";

const SPACE_TIME = "space-time";
/** @type {{run?: import("./types.js").Run, panel?: import("./types.js").Panel}} */
const shownTabs = {};

/** Undefined for the space-time diagram. */
function currentPanel() {
  const { panels, picture } = view.run;
  if (view.panel === SPACE_TIME || (view.panel || picture) === "spacetime") return undefined;
  const named = (/** @type {string | undefined} */ name) => panels.find(one => one.id === name?.replace(/-panel$/, ""));
  return named(view.panel) ?? named(picture) ?? panels[0];
}

/** @param {number} index */
function switchRun(index) {
  pause();
  showRun(index);
}

function drawTabs() {
  const { run } = view, panel = currentPanel();
  Object.assign(shownTabs, { run, panel });
  element("title").textContent = document.title = run.title;
  element("what").textContent = `${run.scenario}${run.variant ? ", variant " + run.variant : ""}, seed ${run.seed}`;
  element("what").title = run.fingerprint;
  fillTabs(element("variants"), page.runs.map(one => one.label), page.runs.indexOf(run), switchRun);
  const tabs = [...run.panels, { id: SPACE_TIME, title: "Space-time" }];
  fillTabs(element("panel-tabs"), tabs.map(one => one.title), panel ? tabs.indexOf(panel) : tabs.length - 1, index => {
    view.panel = tabs[index].id;
    view.draw();
  });
  element("panel").hidden = !panel;
  element("space-time").hidden = !!panel;
  element("diagram-room").hidden = !currentDiagram();
  element("stage-room").classList.toggle("crowded", run.stage.spots.length > 12);
  drawLegend();
}

// The views whose height depends on their content come first, because they take room from the others.
view.draw = () => {
  const panel = currentPanel();
  if (shownTabs.run !== view.run || shownTabs.panel !== panel) drawTabs();
  document.body.classList.toggle("silent", !view.isNarrated);
  document.body.classList.toggle("inspecting", view.selected >= 0);
  /** @type {HTMLInputElement} */ (element("narrated")).checked = view.isNarrated;
  setText(element("here"), seconds(view.now, 6));
  setText(element("play"), view.isPlaying ? "❚❚" : "▶");
  drawNarration();
  drawInspector();
  if (panel) drawPanel(panel);
  else drawSpaceTime();
  drawDiagram();
  drawStage();
  drawTimeline();
};

/** @param {number} by */
function changeSpeed(by) {
  const speed = /** @type {HTMLSelectElement} */ (element("speed"));
  speed.selectedIndex = clamp(speed.selectedIndex + by, 0, speed.length - 1);
}

/** @param {number} factor */
function zoomHistory(factor) {
  if (currentPanel()) zoomPanel(factor);
  else zoomSpaceTime(factor);
  view.draw();
}

function toggleChain() {
  const at = currentNote()?.at ?? -1;
  explain(view.chain[view.chain.length - 1] === at ? -1 : at);
}

/**
 * The id of a control, its keys and its action.
 * @type {[string, string[], () => void][]}
 */
const COMMANDS = [
  ["first", ["Home"], () => { pause(); showEvent(-1); }],
  ["", ["End"], () => seek(view.run.end)],
  ["previous-note", ["p", "PageUp"], toPreviousNote],
  ["play", [" "], togglePlay],
  ["next-note", ["n", "PageDown"], toNextNote],
  ["back", ["ArrowLeft"], stepBack],
  ["next", ["ArrowRight"], stepForward],
  ["", ["["], () => changeSpeed(-1)],
  ["", ["]"], () => changeSpeed(1)],
  ["ask", ["w"], toggleChain],
  ["ahead", ["u"], toggleCover],
  ["fit", [], toggleFit],
  ["zoom-in", ["+"], () => zoomHistory(2)],
  ["zoom-out", ["-"], () => zoomHistory(0.5)],
  ["narrated", ["t"], () => { view.isNarrated = !view.isNarrated; view.draw(); }],
  ["", ["a"], () => allEventsBox().click()],
  ["", ["v"], () => switchRun((page.runs.indexOf(view.run) + 1) % page.runs.length)],
  ["", ["Escape"], () => { view.selected = -1; explain(-1); }],
];

for (const [id, , action] of COMMANDS) if (id) element(id).onclick = action;
addEventListener("keydown", event => {
  const command = COMMANDS.find(([, keys]) => keys.includes(event.key));
  if (!command || event.ctrlKey || event.altKey || event.metaKey || event.target instanceof HTMLSelectElement) return;
  event.preventDefault();
  command[2]();
});
allEventsBox().onchange = view.draw;
element("log").onscroll = () => allEventsBox().checked && drawEveryEvent();
element("history").onwheel = event => {
  // Without Ctrl, the wheel scrolls a panel's lanes.
  if (currentPanel() && !event.ctrlKey) return;
  event.preventDefault();
  zoomHistory(Math.exp(-event.deltaY / 400));
};
element("legend-room").ontoggle = () => { drawLegend(); view.draw(); };
matchMedia("(prefers-color-scheme: dark)").onchange = () => { forgetColours(); drawLegend(); view.draw(); };
addEventListener("resize", view.draw);
addEventListener("hashchange", () => followAddress(location.hash));
followAddress(location.hash);
