// Paints a diagram or the scene at one moment.
import { page, shapeListsOf, shapesOf } from "./data.js";
import { paintShapes, placedAt, shapeAt } from "./shapes.js";
import { countUpTo, surface } from "./support.js";

/** @param {import("./types.js").Diagram["frames"]} frames @param {number} time */
export function diagramAt(frames, time) {
  const frame = Math.max(0, countUpTo(frames.at, time) - 1), [width, height, summary] = frames.values[frame];
  return { width, height, time, summary: page.strings[summary], shapes: shapesOf(shapeListsOf(frames)[frame]) };
}

/**
 * @param {HTMLCanvasElement} canvas @param {ReturnType<typeof diagramAt> & {watched?: number}} frame @param {number} scale
 * @returns {import("./types.js").FindShape}
 */
export function paintDiagram(canvas, { width, height, time, watched, summary, shapes }, scale, margin = 0) {
  const pixels = (/** @type {number} */ length) => Math.floor((length + 2 * margin) * scale) + "px";
  Object.assign(canvas.style, { width: pixels(width), height: pixels(height) });
  canvas.setAttribute("aria-label", summary);
  const mapping = { ...placedAt([margin * scale, margin * scale], scale), time, watched };
  paintShapes(surface(canvas)[0], shapes, mapping);
  return pointer => shapeAt(shapes, mapping, pointer);
}
