// The space-time diagram. Its axis follows the pace of playback, so slow motion is wide.
// The run brings the marks of its messages (sim/view/charts/message_marks.h), and this module places them.
import { colour, colourOfTone } from "./colours.js";
import { seek, simulatedAt, watchedAt } from "./playback.js";
import { cellShape, elided, fontOf, labelShape, lineShape, markerShape, paintShapes } from "./shapes.js";
import { canvasOf, clamp, pointerOf, surface, tickText } from "./support.js";
import { view } from "./view.js";

const NAMES_WIDTH = 100, MOST_LINES = 3000, MOST_HEADS = 400, TICK_GAP = 80;
let shownMs = 7000;

/** @param {number} factor */
export function zoomSpaceTime(factor) {
  shownMs = clamp(shownMs / factor, 500, watchedAt(view.run.end));
}

/** @param {number} width */
function spaceTimeAxis(width) {
  const whole = Math.max(watchedAt(view.run.end), 1e-6), length = Math.min(shownMs, whole), room = width - NAMES_WIDTH - 12;
  const begin = clamp(watchedAt(view.now) - 0.65 * length, 0, whole - length);
  return {
    x: (/** @type {number} */ time) => NAMES_WIDTH + room * (watchedAt(time) - begin) / length,
    timeAt: (/** @type {number} */ x) => simulatedAt(begin + length * clamp((x - NAMES_WIDTH) / room, 0, 1)),
  };
}

/**
 * @param {number} begin @param {(time: number) => number} x @param {(node: number) => number} y
 * @returns {import("./types.js").Shape[]}
 */
function messageLines(begin, x, y) {
  const { events, chain } = view, messages = events.inFlight(begin, view.now), every = Math.ceil(messages.length / MOST_LINES);
  const opacity = Math.min(1, 0.1 + 300 / messages.length);
  return messages.filter((i, k) => k % every === 0 || chain.includes(i)).flatMap(i => {
    const { message } = events.kind(i), isCause = chain.includes(i);
    if (!message) return [];
    const [x0, x1, y0, y1] = [x(events.from[i]), x(events.time[i]), y(events.peer[i]), y(events.node[i])];
    const share = Math.min(message.reach, x1 > x0 ? (x(view.now) - x0) / (x1 - x0) : 1);
    const hasHead = share === message.reach && (isCause || messages.length <= MOST_HEADS);
    /** @type {import("./types.js").Point} */
    const tip = [x0 + share * (x1 - x0), y0 + share * (y1 - y0)];
    const [ink, index, own] = message.line.stroke ?? colour("quiet");
    const line = lineShape([[x0, y0], tip], isCause ? colour("text") : [ink, index, own * opacity]);
    line.style = { ...message.line, stroke: line.style.stroke, width: isCause ? 3 : message.line.width, arrow: hasHead && message.line.arrow };
    return hasHead && message.end ? [line, { style: message.end, points: [tip] }] : [line];
  });
}

/**
 * Round times, each a multiple of the step that suits the pace at its place.
 * @param {ReturnType<typeof spaceTimeAxis>} axis @param {number} width
 */
function spaceTimeTicks({ x, timeAt }, width) {
  const ticks = [];
  for (let left = NAMES_WIDTH; left < width - 34; left += TICK_GAP) {
    const from = timeAt(left), length = TICK_GAP * (timeAt(left + 1) - from);
    const step = view.run.tickSteps.find(one => one >= length) ?? length, time = Math.ceil(from / step) * step;
    if (x(time) < left - 1 || x(time) > Math.min(left + 2 * TICK_GAP, width - 34) || time > view.run.end) continue;
    ticks.push(time);
    left = x(time);
  }
  return ticks;
}

/** @param {(time: number) => number} x @param {number} width @param {number} height */
function omittedStretches(x, width, height) {
  const { run: { passages }, events: { time } } = view;
  return passages.slice(1).flatMap(([next], i) => {
    const [left, right] = [passages[i][1], next].map(position => clamp(x(time[position]), NAMES_WIDTH, width));
    return [cellShape([left, 0], [right, height - 18], colour("hairline", 0.6)),
      labelShape([(left + right) / 2, height / 2], right - left > 110 ? "messages omitted" : "")];
  });
}

export function drawSpaceTime() {
  const canvas = canvasOf("space-time"), [g, width, height] = surface(canvas), { x, timeAt } = spaceTimeAxis(width);
  const rows = new Map(view.run.nodes.flatMap(({ hidden }, node) => hidden ? [] : [node]).map((node, row) => [node, row]));
  const pitch = (height - 30) / rows.size, labelled = [...rows.keys()].filter((_, row) => row % Math.ceil(14 / pitch) === 0);
  const y = (/** @type {number} */ node) => 8 + pitch * ((rows.get(node) ?? 0) + 0.5), begin = timeAt(0);
  g.font = fontOf(12);
  paintShapes(g, labelled.flatMap(node => [lineShape([[NAMES_WIDTH, y(node)], [width - 12, y(node)]], colour("hairline")),
    labelShape([NAMES_WIDTH - 8, y(node)], elided(g, view.run.nodes[node].name, NAMES_WIDTH - 10), { align: "right" })]));
  const notes = view.run.notes.filter(note => rows.has(note.node) && note.at < view.count && note.time >= begin);
  g.save();
  g.beginPath();
  g.rect(NAMES_WIDTH, 0, width, height);
  g.clip();
  paintShapes(g, [...omittedStretches(x, width, height), ...messageLines(begin, x, y),
    ...notes.map(note => markerShape([x(note.time), y(note.node)], 5, { fill: colourOfTone(note.tone) })),
    lineShape([[x(view.now), 2], [x(view.now), height - 16]], colour("text"), 1.5)]);
  g.restore();
  paintShapes(g, spaceTimeTicks({ x, timeAt }, width).map(time =>
    labelShape([x(time), height - 8], tickText(time), { textColour: colour("quiet") })));
  canvas.onclick = event => seek(timeAt(pointerOf(event)[0]));
}
