// Connects the controls to the views, and draws the page.
import { forgetColours } from "./colours.js";
import { page } from "./data.js";
import { SCENE_LEGEND } from "./frames.js";
import { drawInspector } from "./inspector.js";
import { allEventsBox, drawEveryEvent, drawNarration, drawSentence } from "./narration.js";
import { drawPanel, zoomPanel } from "./panel.js";
import { pause, seek, stepBack, stepForward, togglePlay, toNextNote, toPreviousNote } from "./playback.js";
import { currentDiagram, drawHeadline, drawScene, toggleFit } from "./run_scene.js";
import { drawSpaceTime, zoomSpaceTime } from "./space_time.js";
import { clamp, element, fillTabs, seconds, setText } from "./support.js";
import { connectTimeline, drawTimeline } from "./timeline.js";
import { currentNote, EVENTS, explain, openDetails, runSource, showEvent, toggleCover, view } from "./view.js";

const SPACE_TIME = "space-time";
/** @type {{run?: import("./types.js").Run, tab?: string}} */
const shownTabs = {};

/** @param {string} id */
const selectOf = id => /** @type {HTMLSelectElement} */ (element(id));
const detailTabs = () => [{ id: EVENTS, title: "Events" }, ...view.run.panels, { id: SPACE_TIME, title: "Space-time" }];

function currentTab() {
  const name = (view.panel || view.run.picture).replace(/-panel$/, "").replace("spacetime", SPACE_TIME);
  return detailTabs().some(({ id }) => id === name) ? name : EVENTS;
}

export const currentPanel = () => view.run.panels.find(({ id }) => id === currentTab());

/** @param {number} index */
function switchRun(index) {
  pause();
  runSource.choose(index);
}

function drawTabs() {
  const { run } = view, tab = currentTab(), tabs = detailTabs();
  Object.assign(shownTabs, { run, tab });
  element("title").textContent = document.title = run.title;
  element("what").textContent = `${run.scenario}${run.variant ? ", variant " + run.variant : ""}, seed ${run.seed}`;
  element("what").title = run.fingerprint;
  fillTabs(element("variants"), page.runs.map(one => one.label), page.runs.indexOf(run), switchRun);
  fillTabs(element("panel-tabs"), tabs.map(one => one.title), tabs.findIndex(({ id }) => id === tab), index => {
    view.panel = tabs[index].id;
    view.draw();
  });
  element("picture").replaceChildren(new Option("Scene", "stage"), ...run.diagrams.map(({ id, title }) => new Option(title, id)));
  element("picture").hidden = !run.diagrams.length;
  element("node").replaceChildren(new Option("All nodes"), ...run.nodes.map(({ name }) => new Option(name)));
  element("history").hidden = element("zoom").hidden = tab === EVENTS;
  element("story-room").hidden = element("all-label").hidden = tab !== EVENTS;
  element("panel").hidden = tab === SPACE_TIME;
  element("space-time").hidden = tab !== SPACE_TIME;
}

function drawDetails() {
  const panel = currentPanel();
  if (panel) return panel.moments && drawPanel(panel);
  if (currentTab() === SPACE_TIME) return drawSpaceTime();
  selectOf("node").selectedIndex = view.selected + 1;
  drawInspector();
  drawNarration();
}

// The scene comes last, because it gets the room that the others leave.
view.draw = () => {
  if (!view.run) return;
  const opensDetails = view.hasDetails && element("drawer").hidden;
  if (shownTabs.run !== view.run || shownTabs.tab !== currentTab()) drawTabs();
  document.body.classList.toggle("silent", !view.isNarrated);
  document.body.classList.toggle("detailed", view.hasDetails);
  element("drawer").hidden = !view.hasDetails;
  element("more").setAttribute("aria-expanded", String(view.hasDetails));
  /** @type {HTMLInputElement} */ (element("narrated")).checked = view.isNarrated;
  selectOf("picture").value = currentDiagram()?.id ?? "stage";
  setText(element("here"), seconds(view.now, view.hasDetails ? 6 : 3));
  setText(element("play"), view.isPlaying ? "❚❚" : "▶");
  element("play").setAttribute("aria-label", view.isPlaying ? "Pause" : "Play");
  drawHeadline();
  drawSentence();
  if (view.hasDetails) drawDetails();
  drawTimeline();
  drawScene();
  runSource.afterDraw();
  if (opensDetails) element(view.selected >= 0 && currentTab() === EVENTS ? "node-room" : "drawer").scrollIntoView({ block: "nearest" });
};

/** @param {number} by */
function changeSpeed(by) {
  const speed = selectOf("speed");
  speed.selectedIndex = clamp(speed.selectedIndex + by, 0, speed.length - 1);
}

/** @param {number} factor */
function zoomHistory(factor) {
  openDetails(currentTab() === EVENTS ? detailTabs()[1].id : currentTab());
  if (currentPanel()) zoomPanel(factor);
  else zoomSpaceTime(factor);
  view.draw();
}

function toggleChain() {
  const at = currentNote()?.at ?? -1;
  explain(view.hasDetails && currentTab() === EVENTS && view.chain[view.chain.length - 1] === at ? -1 : at);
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
  ["", ["a"], () => { openDetails(EVENTS); allEventsBox().click(); }],
  ["more", ["d"], () => { view.hasDetails = !view.hasDetails; view.draw(); }],
  ["", ["v"], () => switchRun((page.runs.indexOf(view.run) + 1) % page.runs.length)],
  ["", ["Escape"], () => { view.selected = -1; explain(-1); }],
];

for (const [id, , action] of COMMANDS) if (id) element(id).onclick = action;
addEventListener("keydown", event => {
  const command = COMMANDS.find(([, keys]) => keys.includes(event.key));
  const hasOwnKeys = event.target instanceof Element && event.target.closest("select, dialog, .own-keys");
  if (!command || !view.run || hasOwnKeys || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  command[2]();
});
allEventsBox().onchange = view.draw;
element("log").onscroll = () => view.run && allEventsBox().checked && drawEveryEvent();
element("history").onwheel = event => {
  // Without Ctrl, the wheel scrolls a panel's lanes.
  if (currentPanel() && !event.ctrlKey) return;
  event.preventDefault();
  zoomHistory(Math.exp(-event.deltaY / 400));
};
element("picture").onchange = () => { view.diagram = selectOf("picture").value; view.draw(); };
element("node").onchange = () => { view.selected = selectOf("node").selectedIndex - 1; view.draw(); };
setText(element("legend"), SCENE_LEGEND);
connectTimeline();
matchMedia("(prefers-color-scheme: dark)").onchange = () => { forgetColours(); view.draw(); };
addEventListener("resize", view.draw);
// A frame, as in a notebook, can run this script before it has a size. Its first layout then sends no resize event.
if (window !== parent) new ResizeObserver(() => requestAnimationFrame(view.draw)).observe(document.documentElement);
