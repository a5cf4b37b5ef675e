// The exported data, and the shapes that all its runs share.
import { element } from "./support.js";

/** @type {import("./types.js").Page} */
export const page = JSON.parse(element("data").textContent ?? "");

/** @type {import("./types.js").Shape[]} */
const decodedShapes = [];
// In the order of picture::Motion::Outside.
const OUTSIDE = ["rests", "vanishes", "repeats"];

/** @param {import("./types.js").StoredShape} stored @param {import("./types.js").Page} tables @returns {import("./types.js").Shape} */
export function decodeShape([index, coordinates, text = 0, tip = 0, event = 0, node = 0, motion], tables = page) {
  const style = tables.styles[index], isArc = style.form === "arc";
  /** @type {import("./types.js").Point[]} */
  const points = [];
  for (let i = 0; i < coordinates.length - (isArc ? 2 : 0); i += 2) points.push([coordinates[i], coordinates[i + 1]]);
  return { style, points, turns: isArc ? coordinates.slice(-2) : undefined, text: tables.strings[text], tip: tables.strings[tip],
    event, node: node ? node - 1 : undefined,
    motion: motion && { from: motion[0], to: motion[0] + motion[1], path: tables.paths[motion[2]], outside: OUTSIDE[motion[3]] } };
}

/** @param {number[]} indices */
export const shapesOf = indices => indices.map(i => decodedShapes[i] ?? (decodedShapes[i] = decodeShape(page.shapes[i])));

/**
 * Appends the entries that a Worker has added to its tables, or starts new tables.
 * @param {import("./types.js").Page} tables @param {boolean} isFirst
 */
export function extendTables(tables, isFirst) {
  if (isFirst) decodedShapes.length = 0;
  for (const name of /** @type {const} */ (["styles", "shapes", "strings", "paths"])) {
    /** @type {unknown[]} */
    const table = page[name];
    if (isFirst) table.length = 0;
    for (const entry of tables[name]) table.push(entry);
  }
}

/** @type {WeakMap<object, number[][]>} */
const expandedLists = new WeakMap();

/**
 * Applies each list's edits to the previous list, once for each owner.
 * @param {object} owner @param {() => import("./types.js").Delta[]} deltas
 */
export function expanded(owner, deltas) {
  /** @type {number[]} */
  let previous = [];
  const lists = expandedLists.get(owner) ?? deltas().map(delta =>
    previous = delta.flatMap(edit => typeof edit === "number" ? edit : previous.slice(edit[0], edit[0] + edit[1])));
  expandedLists.set(owner, lists);
  return lists;
}

/**
 * The indices of the shapes in each value of a track.
 * @param {import("./types.js").Track<unknown[]>} track whose values end in a Delta
 */
export const shapeListsOf = track =>
  expanded(track, () => track.values.map(value => /** @type {import("./types.js").Delta} */ (value[value.length - 1])));
