// Pictures that are stored for several widths at the same instants: the scene and the timeline.
import { expanded, shapesOf } from "./data.js";
import { clamp, countUpTo } from "./support.js";

const LARGEST_SCENE_SCALE = 1.6, LARGEST_STACK_SCALE = 1.15;

export const SCENE_LEGEND = [
  "Red: failure. Pink: slow or overloaded. Olive: in transition. Orange: a leader or primary. Green: success. Blue: normal work.",
  "Stacked card: a group; its dots are its nodes, each in the colour of its state.",
  "Grey card: a node that has crashed, has stopped, has not started or is being removed.",
  "Empty outline: a place without an instance. Tag “rev 2”: the revision that an instance runs.",
  "Line: measured traffic; wider with its rate, red if requests fail, dashed if idle.",
  "Moving dot: one message in slow motion; otherwise the direction of traffic.",
  "Switch on a line: a circuit breaker.",
  "Dashed red wall: a network partition. Red cross: a cut link. Tinted area: a zone or region.",
  "Cell: a log entry, chunk or partition, coloured by term or owner.",
  "Dashed cell: uncommitted or in transit. Outlined: not yet read. Crossed out: lost.",
].join("\n");

/**
 * The latest sample at a time, in the widest layout that fits the room.
 * @template Extra
 * @param {import("./types.js").Frames<Extra>} frames @param {number} time @param {number} room in pixels
 */
export function frameAt({ at, views }, time, room) {
  const layout = views.filter(({ width }) => width <= room).pop() ?? views[0], sample = Math.max(0, countUpTo(at, time) - 1);
  return { ...layout, time, sampled: at[sample], shapes: shapesOf(expanded(layout.frames, () => layout.frames)[sample]) };
}

/**
 * By default a scene is not scaled down, so that its text stays readable.
 * @param {{width: number, height: number}} frame @param {HTMLElement} box @param {boolean} mayGrow the box, in height
 */
export const sceneScale = ({ width, height }, box, mayGrow, least = 1) =>
  clamp(Math.min(box.clientWidth / width, mayGrow ? LARGEST_STACK_SCALE : box.clientHeight / height), least,
    LARGEST_SCENE_SCALE * Math.max(1, box.clientWidth / 1920));
