// The claim over the whole run, which is also the slider.
import { colour } from "./colours.js";
import { shapesOf } from "./data.js";
import { frameAt } from "./frames.js";
import { seek } from "./playback.js";
import { showTips } from "./pointing.js";
import { lineShape, paintShapes, shapeAt } from "./shapes.js";
import { canvasOf, clamp, pointerOf, seconds, surface } from "./support.js";
import { view } from "./view.js";

// At scale 1. On a large screen, player.css makes the canvas higher.
const TIMELINE_HEIGHT = 128;
const timelineScale = () => Math.max(1, canvasOf("timeline").clientHeight / TIMELINE_HEIGHT);

/** The width for which to lay out the timeline. */
export const timelineRoom = () => Math.max(1, Math.floor(canvasOf("timeline").clientWidth / timelineScale()));

export function drawTimeline() {
  const canvas = canvasOf("timeline"), { begin, end, timeline } = view.run, shown = view.isCovered ? view.now : end;
  const frame = frameAt(timeline, shown, timelineRoom()), scale = timelineScale(), growing = new Set(shapesOf(frame.growing));
  const [g, width, height] = surface(canvas), x = (/** @type {number} */ time) => width * (time - begin) / Math.max(1, end - begin);
  /** @type {import("./types.js").Mapping} */
  const mapping = { toPixels: ([u, v]) => [u * width / frame.width, v * scale], scale };
  const playhead = clamp(x(view.now), 1, width - 1) * frame.width / width, firstLabel = frame.shapes.findIndex(shape => shape.style.form === "label");
  frame.shapes.splice(firstLabel, 0, lineShape([[playhead, 21], [playhead, frame.height - 16]], colour("text"), 1.5));
  for (const shape of frame.shapes) {
    g.save();
    if (growing.has(shape)) {
      g.beginPath();
      g.rect(0, 0, x(shape.style.form === "cell" ? view.now : shown), height);
      g.clip();
    }
    paintShapes(g, [shape], mapping);
    g.restore();
  }
  for (const [name, value] of Object.entries({ min: begin / 1e9, max: end / 1e9, now: view.now / 1e9, text: seconds(view.now) }))
    canvas.setAttribute("aria-value" + name, String(value));
  showTips(canvas, pointer => shapeAt(frame.shapes.filter(shape => !growing.has(shape)), mapping, pointer));
}

export function connectTimeline() {
  const canvas = canvasOf("timeline");
  const scrub = (/** @type {PointerEvent} */ event) => seek(view.run.begin + (view.run.end - view.run.begin) * pointerOf(event)[0] / canvas.clientWidth);
  canvas.addEventListener("pointerdown", event => {
    canvas.setPointerCapture(event.pointerId);
    scrub(event);
  });
  canvas.addEventListener("pointermove", event => event.buttons && scrub(event));
}
