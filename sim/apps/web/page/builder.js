// The tab Edit: it draws the editor's view, the dots from which connections begin, and a sketch while there is no run.
import { currentDiagram } from "../../../view/player/run_scene.js";
import { element } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { button, shownTab, showTab } from "./controls.js";
import { editorLink, EditorPanel, isEditorBusy, tellEditor } from "./editor_link.js";
import { makeDraggable } from "./placing.js";
import { currentOrder, isCurrent, session } from "./session.js";
import { askForSketch, showSketch } from "./sketch.js";
import { addMark, board, moveMarks, onSpotClick } from "./spots.js";

/** @typedef {import("./editor_link.js").Answer} Answer */

const tab = element("build-tab"), panel = new EditorPanel("build");
/** @type {HTMLElement[]} */
let dots = [];
let dotsKey = "", sketches = 0;
/** The tab that led to the open form, and to which closing it returns. */
let origin = "";

export const isBuilding = () => !tab.hidden && !element("desk").hidden;

/**
 * The dots are replaced only if their groups differ, so that a click or the focus is not lost.
 * @param {Answer["items"]} items
 */
function showDots(items) {
  const spots = items.filter(({ canConnect }) => canConnect).map(item => item.spots[0]);
  const key = JSON.stringify(spots);
  if (key === dotsKey) return;
  dotsKey = key;
  for (const dot of dots) dot.remove();
  dots = spots.map(spot => {
    const pickUp = { pickUpConnection: spot.group }, dot = button("", () => tellEditor(pickUp), "dot");
    dot.setAttribute("aria-label", dot.title = `Connect ${spot.group}`);
    makeDraggable(dot, pickUp, tellEditor);
    return addMark(dot, spot);
  });
}

/** @param {boolean} canRun */
async function updateSketch(canRun) {
  const turn = ++sketches;
  // A completed sketch stays until its run has a picture.
  const sketch = !canRun || (board.sketch && !isCurrent(session.shown?.order)) ? await askForSketch(currentOrder()) : undefined;
  if (turn !== sketches || !isBuilding()) return;
  document.body.classList.toggle("incomplete", !canRun);
  showSketch(sketch);
  moveMarks();
}

/** @param {Answer} answer */
function draw(answer) {
  if (!isBuilding()) return;
  if (origin && !isEditorBusy()) return showTab(origin);
  panel.draw(answer.view);
  showDots(answer.items);
  updateSketch(answer.canRun);
}

function refresh() {
  document.body.classList.toggle("building", isBuilding());
  if (!isBuilding()) {
    origin = "";
    if (isEditorBusy() && !session.task) tellEditor({ cancel: true });
    return showSketch();
  }
  // A pattern's diagram has no places to build on.
  if (view.run && currentDiagram()) Object.assign(view, { diagram: "stage" }).draw();
  tellEditor();
}

/** @param {string} id of an item. Closing its form returns to the tab that is open now. */
export async function showPartSettings(id) {
  const from = shownTab();
  await tellEditor({ open: id });
  showTab("build-tab");
  origin = from;
  panel.body.focus();
}

editorLink.listeners.push(draw);
element("build-body").onkeydown = ({ key, target }) => void (key === "Delete" && target === panel.body && tellEditor({ act: "remove" }));
onSpotClick(spot => {
  if (isBuilding()) tellEditor({ select: spot }).then(() => panel.body.focus({ preventScroll: true }));
  return isBuilding();
});
for (const name of ["tab", "edited", "ran"]) addEventListener(name, refresh);
new ResizeObserver(() => board.sketch && refresh()).observe(element("scene-box"));
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", refresh);
