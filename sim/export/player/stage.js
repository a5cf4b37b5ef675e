// The nodes, their links and the messages in flight. All that they show comes from the exported tracks.
import { colour } from "./colours.js";
import { page, shapesOf } from "./data.js";
import { makeShapesClickable } from "./pointing.js";
import { elided, fontOf, labelShape, lineShape, markerShape, paintShapes, placedAt, shapeAt } from "./shapes.js";
import { alongRoute, fitStage, LABEL_LINE, LABEL_SIZE, routeOf } from "./stage_layout.js";
import { canvasOf, clamp, element, isNarrow, make, setText, surface, valueAt } from "./support.js";
import { view } from "./view.js";

/** @typedef {import("./types.js").Canvas} Canvas */
/** @typedef {import("./stage_layout.js").Fit} Fit */

const MOST_MESSAGES = 400, MOST_NAMED_MESSAGES = 8, LOST_AT = 0.6;
// The heights that the stage tries in a narrow page, until its labels fit and its nodes are large enough.
const NARROW_HEIGHTS = [260, 380, 520, 700], GOOD_SCORE = 0.85, GOOD_RADIUS = 20, GOOD_SIZE = 0.8;
/** @type {WeakMap<HTMLElement, {stage: import("./types.js").Stage, key: string, fit: Fit}>} */
const fittedStages = new WeakMap();

/** @param {import("./types.js").Spot} spot */
export const glyphOf = spot => view.run.stage.glyphs[valueAt(spot.glyphs, view.count)];
const activeFaults = () => view.run.stage.faults.filter(({ from, to }) => from <= view.count && view.count < to);

export const faultsText = () => activeFaults().map(fault => "▨ " + fault.text).join("\n");

/** If the stage may grow, this sets `--stage-height` on the canvas's parent; otherwise it fits that parent. */
export function currentFit(canvas = canvasOf("stage"), mayGrow = isNarrow()) {
  const { stage } = view.run, box = /** @type {HTMLElement} */ (canvas.parentElement), g = /** @type {Canvas} */ (canvas.getContext("2d"));
  const key = `${box.clientWidth} ${mayGrow || box.clientHeight}`, known = fittedStages.get(box);
  if (known?.stage === stage && known.key === key) return known.fit;
  const heights = mayGrow ? NARROW_HEIGHTS : [Math.max(box.clientHeight, 100)];
  const fits = heights.map(height => fitStage(g, stage, [box.clientWidth, height]));
  const enough = Math.min(GOOD_SCORE, Math.max(...fits.map(fit => fit.score)));
  const sizes = fits.map(fit => fit.score >= enough ? fit.radii.reduce((sum, radius) => sum + Math.min(radius, GOOD_RADIUS), 1) : 0);
  const chosen = sizes.findIndex(size => size >= GOOD_SIZE * Math.max(...sizes));
  box.style.setProperty("--stage-height", heights[chosen] + "px");
  fittedStages.set(box, { stage, key, fit: fits[chosen] });
  return fits[chosen];
}

/**
 * Text with a rim, which keeps it readable over links.
 * @param {Canvas} g @param {import("./types.js").Shape[]} labels
 */
function paintRimmed(g, labels) {
  const rims = labels.map(label => ({ ...label, style: { ...label.style, textColour: colour("surface") } }));
  for (const offset of /** @type {import("./types.js").Point[]} */ ([[-1, -1], [1, -1], [-1, 1], [1, 1]])) paintShapes(g, rims, placedAt(offset, 1));
  paintShapes(g, labels);
}

/** @param {Canvas} g @param {Fit} fit */
function drawLinks(g, fit) {
  const { spotOf, bands } = view.run.stage, { events } = view, labels = [];
  paintShapes(g, fit.regions.flatMap(({ name, centre, radius }) => [markerShape(centre, radius, { stroke: colour("hairline"), width: 2 }),
    labelShape([centre[0], centre[1] - radius + 14], name, { textColour: colour("quiet") })]));
  paintShapes(g, fit.links.map(([from, to]) => lineShape(routeOf(fit, from, to), colour("quiet", fit.links.length > 100 ? 0.1 : 0.3), 1.2)));
  for (const [from, to, style, label] of valueAt(bands, view.count)) {
    let route = routeOf(fit, from, to);
    if (route.length === 2 && page.styles[style].arrow) route = curved(fit, route, fit.radii[to]);
    const [start, , first] = alongRoute(route, 0, 1.2 * fit.radii[from]), [end, , last] = alongRoute(route, 1, 0, 1.3 * fit.radii[to]);
    paintShapes(g, [{ style: page.styles[style], points: [start, ...route.slice(first + 1, last + 1), end] }]);
    if (label) labels.push(labelShape(alongRoute(route, 0.6)[0], label, { textSize: 11 }));
  }
  paintRimmed(g, labels);
  for (const [from, to] of activeFaults().flatMap(fault => fault.cuts)) {
    const [middle, angle] = alongRoute(routeOf(fit, from, to), 0.5);
    paintShapes(g, [lineShape([[0, -12], [0, 12]], colour("refusing"), 5)], placedAt(middle, 1, angle));
  }
  const causes = view.chain.filter(i => events.kind(i).message).map(i => [spotOf[events.peer[i]], spotOf[events.node[i]]]);
  paintShapes(g, causes.filter(([from, to]) => from >= 0 && to >= 0).map(([from, to]) => lineShape(routeOf(fit, from, to), colour("in-charge"), 2, true)));
}

/**
 * Between neighbours, a straight arrow would have no room. It bends towards the other spots.
 * @param {Fit} fit @param {import("./types.js").Point[]} line @param {number} radius
 */
function curved({ places }, [from, to], radius) {
  const [middle, angle] = alongRoute([from, to], 0.5), length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  const inward = places.reduce((sum, [x, y]) => sum + (y - middle[1]) * Math.cos(angle) - (x - middle[0]) * Math.sin(angle), 0);
  const bulge = Math.sign(inward || 1) * (1.6 * radius + length / 10), { toPixels } = placedAt(from, 1, angle);
  return Array.from({ length: 17 }, (_, k) => toPixels([length * k / 16, bulge * (1 - (k / 8 - 1) ** 2)]));
}

/** @param {Canvas} g @param {Fit} fit */
function drawMessages(g, fit) {
  const { events, now, run: { stage, pace } } = view, isSlow = valueAt(pace.isSlow, now);
  // In heavy traffic, a flow stands for the messages of its link, except in slow motion.
  const flows = new Set(isSlow ? [] : valueAt(stage.bands, view.count).filter(band => band[4]).flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
  const flying = events.inFlight(now, now).filter(i => i >= view.count).slice(0, MOST_MESSAGES), names = [];
  const scale = clamp(fit.radii.reduce((most, radius) => Math.max(most, radius), 0) / stage.radius, 0.65, 1.1);
  for (const i of flying) {
    const from = stage.spotOf[events.peer[i]], to = stage.spotOf[events.node[i]], { message } = events.kind(i);
    if (!message || from === to || (flows.has(`${from} ${to}`) && !view.chain.includes(i))) continue;
    const done = (now - events.from[i]) / (events.time[i] - events.from[i]) * (message.lost ? LOST_AT : 1);
    const [[x, y], angle] = alongRoute(routeOf(fit, from, to), done, 1.2 * fit.radii[from], 1.2 * fit.radii[to]);
    paintShapes(g, shapesOf(message.shapes), placedAt([x, y], scale, angle));
    if ((isSlow || !view.isPlaying) && flying.length <= MOST_NAMED_MESSAGES && !message.faint)
      names.push(labelShape([x, y - 18], message.label, { textColour: colour(message.bad ? "refusing" : "text") }));
  }
  return names;
}

/**
 * At most `most` lines in the current font.
 * @param {Canvas} g @param {string} text @param {number} width @param {number} most
 */
function wrapped(g, text, width, most) {
  /** @type {string[]} */
  const lines = [];
  for (const word of text && most > 0 ? text.split(" ") : []) {
    const longer = `${lines[lines.length - 1]} ${word}`;
    if (lines.length && (lines.length === most || g.measureText(longer).width <= width)) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.map(line => elided(g, line, width));
}

/** @param {Canvas} g @param {import("./stage_layout.js").Label} label @param {string} name @param {string} caption @param {number[]} requests @param {number} y of the node */
function drawLabel(g, { left, top, width, lines, align }, name, caption, requests, y) {
  const hasRequests = requests.length > 0 && lines > (caption ? 2 : 1), requestsWidth = Math.min(width, view.run.stage.requestsWidth);
  g.font = fontOf(LABEL_SIZE);
  const rows = [name, ...wrapped(g, caption, width, lines - (hasRequests ? 2 : 1))], spare = (lines - rows.length - +hasRequests) * LABEL_LINE;
  const share = { left: 0, center: 0.5, right: 1 }[align];
  const first = top + LABEL_LINE / 2 + (align !== "center" ? spare / 2 : top < y ? spare : 0);
  paintRimmed(g, rows.map((text, row) => labelShape([left + share * width, first + row * LABEL_LINE], text,
    { align, textSize: LABEL_SIZE, bold: row === 0, textColour: colour(row ? "quiet" : "text") })));
  if (!hasRequests) return;
  const shapes = shapesOf(requests), scale = requestsWidth / view.run.stage.requestsWidth;
  const used = 2 * scale * ((shapes[0].style.size ?? 0) - shapes[0].points[0][0]);
  paintShapes(g, shapes, placedAt([left + share * (width - used) + used / 2, first + rows.length * LABEL_LINE], scale));
}

/** @param {Canvas} g @param {Fit} fit */
function drawNodes(g, { places, radii, labels }) {
  const { stage, pace } = view.run, waits = new Map(valueAt(pace.waits, view.now));
  const inChain = new Set(view.chain.map(i => stage.spotOf[view.events.node[i]]));
  /**
   * The lowest spot of each group without labels.
   * @type {Map<string, number>}
   */
  const unlabelled = new Map();
  stage.spots.forEach((spot, s) => {
    const glyph = glyphOf(spot), place = places[s], radius = radii[s], label = labels[s], timer = valueAt(spot.timers, view.count);
    paintShapes(g, shapesOf(glyph.shapes), placedAt(place, radius / stage.radius), { texts: radius >= 14 });
    const marks = radius < 7 ? [] : [labelShape(place, spot.inscription, { textSize: clamp(0.7 * radius, 10, 26), bold: true })];
    if (timer && timer[1] > view.now && radius >= 8) {
      marks.push({ style: { form: "arc", size: 1.4 * radius, stroke: colour("quiet"), width: 1.5 }, points: [place],
        turns: [1 - (timer[1] - view.now) / (timer[1] - timer[0]), 1] });
    }
    if (inChain.has(s)) marks.push(markerShape(place, 1.55 * radius, { stroke: colour("in-charge"), width: 2, dashed: true }));
    if (stage.spotOf[view.selected] === s) marks.push(markerShape(place, 1.5 * radius, { stroke: colour("text") }));
    paintShapes(g, marks);
    if (label) drawLabel(g, label, spot.name, waits.get(spot.node) ?? glyph.caption, glyph.requests, place[1]);
    else if (place[1] >= places[unlabelled.get(spot.group) ?? s][1]) unlabelled.set(spot.group, s);
  });
  paintRimmed(g, [...unlabelled].map(([group, s]) => labelShape([places[s][0], places[s][1] + 1.3 * radii[s] + 9], group, { bold: true })));
}

/**
 * @param {HTMLCanvasElement} canvas @param {Fit} fit @param {import("./types.js").Shape[]} beneath shapes under the stage
 * @returns {import("./types.js").FindShape}
 */
export function paintStage(canvas, fit, beneath = []) {
  const { spots } = view.run.stage, [g] = surface(canvas);
  paintShapes(g, beneath);
  drawLinks(g, fit);
  const names = drawMessages(g, fit);
  drawNodes(g, fit);
  paintRimmed(g, names);
  const texts = spots.map(spot => [spot.name, glyphOf(spot).caption].filter(Boolean).join(": "));
  canvas.setAttribute("aria-label", texts.slice(0, 100).join("; "));
  return pointer => shapeAt(spots.map(({ node }, s) =>
    ({ ...markerShape(fit.places[s], fit.radii[s] + 3, {}), node, tip: texts[s] })), placedAt([0, 0], 1), pointer);
}

export function drawStage() {
  setText(element("faults"), faultsText());
  makeShapesClickable(canvasOf("stage"), paintStage(canvasOf("stage"), currentFit()));
}

export function drawLegend(list = element("legend")) {
  const { legend } = view.run.stage, icons = legend.map(() => make("canvas", ""));
  list.replaceChildren(...legend.map(([text], k) => make("span", "", icons[k], text)));
  legend.forEach(([, shapes, scale], k) => paintShapes(surface(icons[k])[0], shapesOf(shapes), placedAt([12, 12], scale), { texts: false }));
}
