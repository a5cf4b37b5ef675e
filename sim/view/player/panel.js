// A pattern's panel: headlines, lanes along the time axis with their captions, and details of the moment.
import { colour, cssColour } from "./colours.js";
import { page, shapeListsOf, shapesOf } from "./data.js";
import { seek } from "./playback.js";
import { makeShapesClickable } from "./pointing.js";
import { cellShape, labelShape, lineShape, paintShapes, shapeAt } from "./shapes.js";
import { clamp, countUpTo, element, make, setText, surface, tickText, valueAt } from "./support.js";
import { view } from "./view.js";

/** @typedef {import("./types.js").Lane} Lane */
/** @typedef {import("./types.js").Panel} Panel */
/** @typedef {{row: HTMLElement, canvas: HTMLCanvasElement, caption: HTMLElement}} LaneRow */
/** @typedef {{begin: number, end: number, now: number, seen: number}} PanelTimes what is later than `seen` is covered */
/**
 * A place in the page that shows a panel, and what it shows.
 * @typedef {object} ShownPanel
 * @property {(name: string) => HTMLElement} part its "headlines", "axis" (a canvas), "lanes" or "details"
 * @property {typeof makeShapesClickable} connect
 * @property {number} zoom
 * @property {Lane[]} [lanes]
 * @property {LaneRow[]} rows
 * @property {import("./types.js").Moment} [moment]
 * @property {LaneRow[]} detailRows
 */

const MOST_ZOOM = 50;
/** @type {ShownPanel} */
export const shownPanel = { part: element, connect: makeShapesClickable, rows: [], detailRows: [], zoom: 1 };

/** @param {number} factor */
export function zoomPanel(factor) {
  shownPanel.zoom = clamp(shownPanel.zoom * factor, 1, MOST_ZOOM);
}

/** @param {Lane} lane @returns {LaneRow} */
function laneRow({ label, height, legend = [], heading, marked }) {
  const canvas = make("canvas", ""), caption = make("span", "caption");
  const keys = legend.map(([text, role, isHatched]) => {
    const swatch = make("i", isHatched ? "hatched" : "");
    if (role[0]) swatch.style.background = cssColour(role);
    return make("span", "key", role[0] ? swatch : "", page.strings[text]);
  });
  canvas.style.height = height + "px";
  canvas.setAttribute("role", "img");
  canvas.setAttribute("aria-label", page.strings[label] || "Chart");
  const gutter = make("div", "gutter", make("b", "", page.strings[label]), ...keys);
  const classes = `lane${heading ? " heading" : ""}${marked ? " marked" : ""}`;
  return { row: make("div", classes, gutter, make("div", "plot", canvas, caption)), canvas, caption };
}

/** @param {ShownPanel} shown @param {PanelTimes} times @param {number} width in pixels */
function panelAxis(shown, { begin, end, now }, width) {
  const length = Math.max(1, end - begin) / shown.zoom;
  const from = clamp(now - 0.65 * length, begin, end - length);
  return { from, length, x: (/** @type {number} */ time) => width * (time - from) / length };
}

/** @param {ShownPanel} shown @param {PanelTimes} times @param {number[]} steps */
function drawPanelAxis(shown, times, steps) {
  const [g, width, height] = surface(/** @type {HTMLCanvasElement} */ (shown.part("axis")));
  const { from, length, x } = panelAxis(shown, times, width);
  const step = steps.find(one => one * width >= 70 * length) ?? length;
  for (let time = Math.ceil(from / step) * step; time <= from + length; time += step) {
    const align = x(time) < 20 ? "left" : x(time) > width - 20 ? "right" : "center";
    paintShapes(g, [lineShape([[x(time), height - 4], [x(time), height]], colour("quiet")),
      labelShape([x(time), 7], tickText(time), { textColour: colour("quiet"), align })]);
  }
}

/** @param {ShownPanel} shown @param {PanelTimes} times @param {import("./types.js").Shape[]} shapes @param {HTMLCanvasElement} canvas */
function drawLane(shown, times, shapes, canvas) {
  const [g, width, height] = surface(canvas), { from, length, x } = panelAxis(shown, times, width);
  const { now, seen } = times, revealed = clamp(x(seen), 0, width);
  /** @type {import("./types.js").Mapping} */
  const mapping = { toPixels: ([time, y]) => [x(time * 1e9), y], scale: 1, width };
  const past = shapes.filter(shape => shape.points.some(([time]) => time * 1e9 <= seen + 500));
  paintShapes(g, past, mapping, { texts: false });
  g.clearRect(revealed, 0, width, height);
  paintShapes(g, [cellShape([revealed, 0], [width + 1, height], colour("hairline", 0.35)),
    lineShape([[x(now), 0], [x(now), height]], colour("text"), 1.5)]);
  paintShapes(g, past.filter(shape => shape.style.form === "cell"), { ...mapping, width: Math.max(revealed, 1) }, { outlines: false });
  paintShapes(g, past.filter(shape => shape.style.form !== "cell"), mapping, { outlines: false });
  shown.connect(canvas, pointer => pointer[0] <= revealed ? shapeAt(past, mapping, pointer) : undefined,
    ([pixel]) => seek(from + length * pixel / width));
}

/** @param {ShownPanel} shown @param {Panel} panel @param {number} now */
function drawMoment(shown, { moments, detailsWidth }, now) {
  const sample = Math.max(0, countUpTo(moments.at, now) - 1), moment = moments.values[sample], [headlines, lanes] = moment;
  if (moment !== shown.moment) {
    shown.moment = moment;
    shown.detailRows = lanes.map(laneRow);
    for (const { canvas } of shown.detailRows) Object.assign(canvas, { tabIndex: 0 }).style.minWidth = detailsWidth + "px";
    shown.part("details").replaceChildren(...shown.detailRows.map(({ row }) => row));
    shown.part("headlines").replaceChildren(...headlines.map(([text, isAlert]) => make("div", isAlert ? "fault" : "", page.strings[text])));
  }
  const remaining = shapesOf(shapeListsOf(moments)[sample]);
  shown.detailRows.forEach(({ canvas }, k) => {
    const [g, width] = surface(canvas), shapes = remaining.splice(0, lanes[k].count);
    /** @type {import("./types.js").Mapping} */
    const mapping = { toPixels: ([x, y]) => [x * width / detailsWidth, y], scale: 1, width };
    paintShapes(g, shapes, mapping, { texts: false });
    paintShapes(g, shapes, mapping, { outlines: false });
    shown.connect(canvas, pointer => shapeAt(shapes, mapping, pointer));
  });
}

/** @param {ShownPanel} shown @param {Panel} panel @param {PanelTimes} times */
export function paintPanel(shown, panel, times) {
  const room = shown.part("axis").clientWidth * shown.zoom;
  const { lanes } = panel.widths.filter(({ pixels }) => pixels <= 1.3 * room).pop() ?? panel.widths[0];
  if (lanes !== shown.lanes) {
    Object.assign(shown, { lanes, rows: lanes.map(laneRow) });
    shown.part("lanes").replaceChildren(...shown.rows.map(({ row }) => row));
  }
  drawMoment(shown, panel, times.now);
  drawPanelAxis(shown, times, panel.tickSteps);
  shown.rows.forEach(({ canvas, caption }, k) => {
    drawLane(shown, times, shapesOf(lanes[k].shapes), canvas);
    setText(caption, panel.captions[k] ? page.strings[valueAt(panel.captions[k], times.now)] : "");
  });
}

/** @param {Panel} panel */
export function drawPanel(panel) {
  const { begin, end } = view.run;
  paintPanel(shownPanel, panel, { begin, end, now: view.now, seen: view.isCovered ? view.seenTime : end });
}
