// Paints and hit-tests picture::Shape (sim/view/picture.h). It knows no pattern.
import { colour, cssColour, inkOn, textColour } from "./colours.js";
import { page } from "./data.js";
import { clamp } from "./support.js";

/** @typedef {import("./types.js").Canvas} Canvas */
/** @typedef {import("./types.js").Mapping} Mapping */
/** @typedef {import("./types.js").Point} Point */
/** @typedef {import("./types.js").Shape} Shape */
/** @typedef {import("./types.js").Style} Style */

/** @type {Mapping} */
export const IN_PIXELS = { toPixels: point => point, scale: 1 };
const LINE_HEIGHT = 1.25, CELL_PADDING = 3, CELL_OVERHANG = 64, HIT_REACH = 3, ROUNDING = 0.3;
// The part of a text that is left of its point.
const TEXT_BEFORE = { left: 0, center: 0.5, right: 1 };

/** @param {number} pixels */
export const fontOf = (pixels, bold = false) => `${bold ? 600 : 400} ${pixels}px Inter, Helvetica, Arial, sans-serif`;

/**
 * None while the shape is invisible. It moves as in picture::offset_at.
 * @param {Shape} shape @param {Mapping} mapping
 */
function pixelsOfShape({ points, motion }, { toPixels, time = 0, watched = time }) {
  if (!motion) return points.map(toPixels);
  const { from, to, path, outside } = motion, repeats = outside === "repeats" && to > from;
  if (outside === "vanishes" && (time < from || time > to)) return [];
  const elapsed = to > from ? ((repeats ? watched : time) - from) / (to - from) : +(time >= from);
  const steps = (repeats ? elapsed - Math.floor(elapsed) : clamp(elapsed, 0, 1)) * (path.length - 1);
  const step = Math.min(Math.floor(steps), path.length - 2);
  const [x, y] = [0, 1].map(axis => path[step][axis] + (path[step + 1][axis] - path[step][axis]) * (steps - step));
  return points.map(point => toPixels([point[0] + x, point[1] + y]));
}

/**
 * The width that the layout has left for a line. A wider font than Inter is squeezed to it.
 * @param {Canvas} g @param {string} line @param {number} size
 */
function expectedWidth(g, line, size, bold = false) {
  const advances = bold ? page.advances.bold : page.advances.regular;
  let width = 0;
  for (const character of line) width += advances[character.charCodeAt(0) - 32] * size / 100 || g.measureText(character).width;
  return width;
}

/**
 * Left, top, right and bottom, at least a pixel apart.
 * @param {Point[]} points
 */
function cellBounds(points) {
  const [a, b] = [points[0], points[points.length - 1]], left = Math.min(a[0], b[0]), top = Math.min(a[1], b[1]);
  return [left, top, Math.max(a[0], b[0], left + 1), Math.max(a[1], b[1], top + 1)];
}

/** @param {Point[]} points */
function pathThrough(points, isClosed = false) {
  const path = new Path2D();
  for (const point of points) path.lineTo(...point);
  if (isClosed) path.closePath();
  return path;
}

/** @param {Style["symbol"]} symbol @param {Point} centre @param {number} r */
function symbolPath(symbol, [x, y], r) {
  if (symbol === "diamond") return pathThrough([[x - r, y], [x, y - r], [x + r, y], [x, y + r]], true);
  if (symbol === "triangle") return pathThrough([[x, y - r], [x + r, y + r], [x - r, y + r]], true);
  const path = new Path2D();
  if (symbol === "square") {
    path.rect(x - r, y - r, 2 * r, 2 * r);
  } else if (symbol === "cross") {
    for (const side of [r, -r]) path.addPath(pathThrough([[x - r, y - side], [x + r, y + side]]));
  } else {
    path.arc(x, y, r, 0, 2 * Math.PI);
  }
  return path;
}

/** @param {Point[]} points @param {number} radius @param {number} visible width */
function cellPath(points, radius, visible) {
  const path = new Path2D(), [x0, top, x1, bottom] = cellBounds(points);
  // A zoomed span can be millions of pixels wide, which is slow to dash.
  const left = Math.max(x0, -CELL_OVERHANG), right = Math.min(x1, visible + CELL_OVERHANG);
  if (right <= left) return path;
  const r = Math.min(radius, (right - left) / 2, (bottom - top) / 2);
  if (r <= 0) {
    // Whole pixels leave no seam between adjacent cells.
    path.rect(Math.round(left), Math.round(top), Math.round(right) - Math.round(left), Math.round(bottom) - Math.round(top));
    return path;
  }
  path.moveTo(left + r, top);
  path.arcTo(right, top, right, bottom, r);
  path.arcTo(right, bottom, left, bottom, r);
  path.arcTo(left, bottom, left, top, r);
  path.arcTo(left, top, right, top, r);
  path.closePath();
  return path;
}

/** @param {Shape} shape @param {Point[]} points @param {Mapping} mapping */
function outlineOf({ style, turns = [0, 1] }, points, mapping) {
  const size = Math.max(0, (style.size ?? 0) * mapping.scale);
  if (style.form === "cell") return cellPath(points, size, mapping.width ?? Infinity);
  if (style.form === "marker") return symbolPath(style.symbol, points[0], size);
  if (style.form === "series") return pathThrough(points, !!style.fill);
  const path = new Path2D(), [from, to] = turns.map(turn => 2 * Math.PI * (turn - 0.25));
  if (style.form === "arc") path.arc(...points[0], size, from, to, to < from);
  return path;
}

/** @type {Map<string, CanvasPattern | string>} */
const hatchings = new Map();

/** @param {Canvas} g @param {string} ink */
function hatching(g, ink) {
  const known = hatchings.get(ink);
  if (known) return known;
  const tile = Object.assign(document.createElement("canvas"), { width: 6, height: 6 });
  const onTile = /** @type {Canvas} */ (tile.getContext("2d"));
  onTile.strokeStyle = ink;
  onTile.stroke(pathThrough([[0, 6], [6, 0]]));
  const pattern = g.createPattern(tile, "repeat") ?? ink;
  hatchings.set(ink, pattern);
  return pattern;
}

/**
 * The line up to the base of the arrowhead, and the head.
 * @param {Point[]} points @param {number} head its length
 */
function arrowPaths(points, head) {
  const [x, y] = points[points.length - 1], line = points.slice(0, -1);
  const distance = () => Math.hypot(line[line.length - 1][0] - x, line[line.length - 1][1] - y);
  while (line.length > 1 && distance() < head) line.pop();
  const length = distance() || 1, u = (line[line.length - 1][0] - x) / length, v = (line[line.length - 1][1] - y) / length;
  const [baseX, baseY] = [x + u * Math.min(head, length), y + v * Math.min(head, length)], side = 0.55 * head;
  return [pathThrough([...line, [baseX, baseY]]),
    pathThrough([[x, y], [baseX - v * side, baseY + u * side], [baseX + v * side, baseY - u * side]], true)];
}

/** @param {Canvas} g @param {Shape} shape @param {Point[]} points @param {Mapping} mapping */
function paintOutline(g, shape, points, mapping) {
  const { style } = shape, { scale } = mapping, isCross = style.form === "marker" && style.symbol === "cross";
  const stroke = style.stroke ?? (isCross ? style.fill : undefined), width = (style.stroke ? style.width ?? 1 : 2) * scale;
  const hasArrow = style.form === "series" && style.arrow && !style.fill && points.length > 1;
  const [path, head] = hasArrow ? arrowPaths(points, Math.max(7 * scale, 1.5 * width + 3 * scale)) : [outlineOf(shape, points, mapping)];
  if (style.fill && style.form !== "arc") {
    g.fillStyle = style.hatched ? hatching(g, cssColour(style.fill)) : cssColour(style.fill);
    g.fill(path);
  }
  if (!stroke || width <= 0) return;
  // As in picture::dashes_of.
  const unit = Math.min(width, 2.5 * scale), dash = style.form === "series" && style.size;
  g.setLineDash(!style.dashed ? [] : dash ? [dash * scale, 3 * scale] : [4 * unit, 3 * unit]);
  g.lineWidth = width;
  g.strokeStyle = g.fillStyle = cssColour(stroke);
  g.stroke(path);
  if (head) g.fill(head);
}

/**
 * Shortened to the width in the current font; empty if nothing fits.
 * @param {Canvas} g @param {string} text @param {number} width
 */
export function elided(g, text, width) {
  if (g.measureText(text).width <= width) return text;
  const characters = [...text];
  while (characters.length && g.measureText(characters.join("") + "…").width > width) characters.pop();
  return characters.length ? characters.join("") + "…" : "";
}

/** @param {Canvas} g @param {Shape} shape @param {Point[]} points @param {Mapping} mapping */
function paintText(g, { style, text = "" }, points, mapping) {
  const size = (style.textSize ?? 12) * mapping.scale, align = style.align ?? "center";
  let lines = text.split("\n"), [x, y] = points[0];
  g.font = fontOf(size, style.bold);
  const width = Math.max(...lines.map(line => Math.min(g.measureText(line).width, expectedWidth(g, line, size, style.bold))));
  if (style.form === "label" && mapping.width) {
    const before = width * TEXT_BEFORE[align];
    if (x - before + width < 0) return;
    x = clamp(x, before, mapping.width - width + before);
  }
  if (style.form === "cell") {
    const [x0, top, x1, bottom] = cellBounds(points), left = Math.max(x0, mapping.width ? 0 : x0);
    const room = Math.min(x1, mapping.width ?? x1) - left;
    if (room < size / 2) return;
    const spare = room + ROUNDING - width, most = CELL_PADDING * mapping.scale;
    const padding = spare < 0 ? most : Math.min(most, spare / 2);
    if (spare < 0 && mapping.width) return;
    if (spare < 0) lines = lines.map(line => elided(g, line, room - 2 * padding));
    x = left + { left: padding, center: room / 2, right: room - padding }[align];
    y = (top + bottom) / 2;
  }
  const fill = style.form !== "label" && !style.textColour && !style.hatched && style.fill;
  g.fillStyle = fill && fill[2] > 0.6 ? inkOn(fill) : textColour(style.textColour ?? colour("text"));
  g.textAlign = align;
  lines.forEach((line, row) => g.fillText(line, x, y + size * (0.36 + LINE_HEIGHT * (row - (lines.length - 1) / 2)), width));
}

/**
 * Later shapes are on top.
 * @param {Canvas} g @param {Shape[]} shapes
 */
export function paintShapes(g, shapes, mapping = IN_PIXELS, { outlines = true, texts = true } = {}) {
  g.lineJoin = "round";
  for (const shape of shapes) {
    const points = pixelsOfShape(shape, mapping), { form } = shape.style;
    if (!points.length) continue;
    if (outlines && form !== "label") paintOutline(g, shape, points, mapping);
    if (texts && shape.text && form !== "series" && form !== "arc") paintText(g, shape, points, mapping);
  }
  g.setLineDash([]);
}

/** @param {Canvas} g @param {Shape} shape @param {Mapping} mapping @param {Point} pointer */
function isHit(g, shape, mapping, [x, y]) {
  const { style } = shape, points = pixelsOfShape(shape, mapping), size = (style.textSize ?? 12) * mapping.scale;
  if (!points.length) return false;
  if (style.form === "label") {
    g.font = fontOf(size, style.bold);
    const { width } = g.measureText(shape.text ?? "");
    const left = points[0][0] - width * TEXT_BEFORE[style.align ?? "center"];
    return x === clamp(x, left, left + width) && Math.abs(y - points[0][1]) < size * LINE_HEIGHT / 2;
  }
  const path = outlineOf(shape, points, mapping), isLine = style.form === "arc" || (style.form === "series" && !style.fill);
  g.lineWidth = (style.width ?? 1) * mapping.scale + 2 * HIT_REACH;
  return (!isLine && g.isPointInPath(path, x, y)) || g.isPointInStroke(path, x, y);
}

/**
 * The topmost shape at a pixel that has a tip, an event or a node.
 * @param {Shape[]} shapes @param {Mapping} mapping @param {Point} pointer
 */
export function shapeAt(shapes, mapping, pointer) {
  const g = /** @type {Canvas} */ (document.createElement("canvas").getContext("2d"));
  return [...shapes].reverse().find(shape => (shape.tip || shape.event || shape.node !== undefined) && isHit(g, shape, mapping, pointer));
}

/** @param {Point[]} points @param {import("./types.js").Colour} stroke @returns {Shape} */
export const lineShape = (points, stroke, width = 1, dashed = false) => ({ style: { form: "series", stroke, width, dashed }, points });

/** @param {Point} point @param {string} text @param {Partial<Style>} style @returns {Shape} */
export const labelShape = (point, text, style = {}) => ({ style: { form: "label", ...style }, points: [point], text });

/** @param {Point} from @param {Point} to @param {import("./types.js").Colour} fill @returns {Shape} */
export const cellShape = (from, to, fill) => ({ style: { form: "cell", fill }, points: [from, to] });

/** @param {Point} point @param {number} size @param {Partial<Style>} style @returns {Shape} */
export const markerShape = (point, size, style) => ({ style: { form: "marker", size, ...style }, points: [point] });

/**
 * For shapes that are given around the origin.
 * @param {Point} origin @param {number} scale @returns {Mapping}
 */
export const placedAt = ([x, y], scale) => ({ toPixels: ([u, v]) => [x + u * scale, y + v * scale], scale });
