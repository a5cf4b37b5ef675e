// The picture of a system that cannot run yet, with advice. It replaces the scene while the user builds.
import { decodeShape } from "../../../view/player/data.js";
import { paintDiagram } from "../../../view/player/diagram.js";
import { sceneRoom } from "../../../view/player/run_scene.js";
import { element, make, setText } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { deskEngine } from "./engine.js";
import { board, moveMarks } from "./spots.js";

/** @typedef {import("./types.js").StoredPicture & {advice: string, summary: string, tables: string, spots: import("./spots.js").Spots}} Sketch */

const LEAST_SCALE = 0.6, LEAST_ROOM = 256;
const canvas = Object.assign(make("canvas", ""), { id: "sketch" }), advice = Object.assign(make("p", ""), { id: "advice" });
canvas.setAttribute("role", "img");
advice.setAttribute("role", "status");
element("scene").after(canvas);
element("condition").append(advice);

/** @param {import("./types.js").Order} order */
export function askForSketch(order) {
  const { width, height } = sceneRoom();
  return deskEngine().ask("sketch", { ...order, width: Math.max(LEAST_ROOM, width), height: Math.max(LEAST_ROOM, height) });
}

/** @param {Sketch} [sketch] without one, the run is shown again */
export function showSketch(sketch) {
  if (!sketch && !board.sketch) return;
  board.sketch = sketch?.spots;
  document.body.classList.toggle("sketching", Boolean(sketch));
  if (!sketch) return view.draw();
  const tables = JSON.parse(sketch.tables), { offsetWidth, offsetHeight } = element("scene-box");
  setText(advice, sketch.advice);
  paintDiagram(canvas, { ...sketch, time: 0, shapes: sketch.shapes.map(index => decodeShape(tables.shapes[index], tables)) },
    Math.max(LEAST_SCALE, Math.min((offsetWidth - 1) / sketch.width, (offsetHeight - 1) / sketch.height)));
  moveMarks();
}
