// The exported data, and the shapes that all its runs share.
import { element } from "./support.js";

/** @type {import("./types.js").Page} */
export const page = JSON.parse(element("data").textContent ?? "");

/** @type {import("./types.js").Shape[]} */
const decodedShapes = [];

/** @param {import("./types.js").StoredShape} stored @returns {import("./types.js").Shape} */
function decodeShape([index, coordinates, text = 0, tip = 0, event = 0, node = 0, motion]) {
  const style = page.styles[index], isArc = style.form === "arc";
  /** @type {import("./types.js").Point[]} */
  const points = [];
  for (let i = 0; i < coordinates.length - (isArc ? 2 : 0); i += 2) points.push([coordinates[i], coordinates[i + 1]]);
  return { style, points, turns: isArc ? coordinates.slice(-2) : undefined, text: page.strings[text], tip: page.strings[tip],
    event, node: node ? node - 1 : undefined, motion };
}

/** @param {number[]} indices */
export const shapesOf = indices => indices.map(i => decodedShapes[i] ?? (decodedShapes[i] = decodeShape(page.shapes[i])));

/** @type {WeakMap<object, number[][]>} */
const expandedTracks = new WeakMap();

/**
 * The indices of the shapes in each value of a track.
 * @param {import("./types.js").Track<unknown[]>} track whose values end in a Delta
 */
export function shapeListsOf(track) {
  /** @type {number[]} */
  let previous = [];
  const lists = expandedTracks.get(track) ?? track.values.map(value => {
    const source = previous, delta = /** @type {import("./types.js").Delta} */ (value[value.length - 1]);
    return previous = delta.flatMap(edit => typeof edit === "number" ? edit : source.slice(edit[0], edit[0] + edit[1]));
  });
  expandedTracks.set(track, lists);
  return lists;
}
