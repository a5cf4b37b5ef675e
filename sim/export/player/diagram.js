// The pattern's diagram at the current moment.
import { page, shapeListsOf, shapesOf } from "./data.js";
import { makeShapesClickable } from "./pointing.js";
import { paintShapes, placedAt, shapeAt } from "./shapes.js";
import { canvasOf, countUpTo, element, fillTabs, isNarrow, surface } from "./support.js";
import { view } from "./view.js";

// Below this scale, text is too small to read, so the diagram scrolls instead.
const READABLE_SCALE = 0.8, LARGEST_SCALE = 1.6;

/** @type {{diagram?: import("./types.js").Diagram, isFitted: boolean}} */
const shownDiagram = { isFitted: false };

/** @param {import("./types.js").Diagram["frames"]} frames @param {number} time */
export function diagramAt(frames, time) {
  const frame = Math.max(0, countUpTo(frames.at, time) - 1), [width, height, summary] = frames.values[frame];
  return { width, height, time, summary: page.strings[summary], shapes: shapesOf(shapeListsOf(frames)[frame]) };
}

/**
 * @param {HTMLCanvasElement} canvas @param {ReturnType<typeof diagramAt>} frame @param {number} scale
 * @returns {import("./types.js").FindShape}
 */
export function paintDiagram(canvas, { width, height, time, summary, shapes }, scale, margin = 0) {
  const pixels = (/** @type {number} */ length) => Math.floor((length + 2 * margin) * scale) + "px";
  Object.assign(canvas.style, { width: pixels(width), height: pixels(height) });
  canvas.setAttribute("aria-label", summary);
  const mapping = { ...placedAt([margin * scale, margin * scale], scale), time };
  paintShapes(surface(canvas)[0], shapes, mapping);
  return pointer => shapeAt(shapes, mapping, pointer);
}

/** @param {import("./types.js").Diagram} diagram */
function openDiagram(diagram) {
  const { diagrams } = view.run;
  shownDiagram.diagram = diagram;
  element("diagram-title").textContent = diagrams.length > 1 ? "" : diagram.title;
  fillTabs(element("diagram-tabs"), diagrams.map(one => one.title), diagrams.indexOf(diagram), index => {
    view.diagram = diagrams[index].id;
    view.draw();
  });
}

export function toggleFit() {
  shownDiagram.isFitted = !shownDiagram.isFitted;
  view.draw();
}

/** @returns {import("./types.js").Diagram | undefined} */
export function currentDiagram() {
  const { diagrams, picture } = view.run;
  return diagrams.find(one => one.id === view.diagram) ?? diagrams.find(one => one.id === picture) ?? diagrams[0];
}

export function drawDiagram() {
  const diagram = currentDiagram(), canvas = canvasOf("diagram"), room = element("diagram-scroll");
  if (!diagram) return;
  if (diagram !== shownDiagram.diagram) openDiagram(diagram);
  const frame = diagramAt(diagram.frames, view.now), { width, height } = frame;
  const fitting = Math.min((room.offsetWidth - 24) / width, isNarrow() ? Infinity : (room.offsetHeight - 8) / height, LARGEST_SCALE);
  const readable = isNarrow() ? READABLE_SCALE : 0.8 * READABLE_SCALE;
  const scale = shownDiagram.isFitted ? fitting : Math.max(fitting, readable);
  element("fit").hidden = fitting >= readable;
  element("fit").textContent = shownDiagram.isFitted ? "Enlarge" : "Scroll, or fit to the screen";
  makeShapesClickable(canvas, paintDiagram(canvas, frame, scale));
}
