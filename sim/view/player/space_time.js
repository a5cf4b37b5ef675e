// The space-time diagram. Its axis follows the pace of playback, so slow motion is wide.
import { colour, colourOfTone } from "./colours.js";
import { seek, simulatedAt, watchedAt } from "./playback.js";
import { cellShape, elided, fontOf, labelShape, lineShape, markerShape, paintShapes } from "./shapes.js";
import { canvasOf, clamp, pointerOf, seconds, surface } from "./support.js";
import { view } from "./view.js";

const NAMES_WIDTH = 100, MOST_LINES = 3000;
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

/** @param {number} begin @param {(time: number) => number} x @param {(node: number) => number} y */
function messageLines(begin, x, y) {
  const { events, chain } = view, messages = events.inFlight(begin, view.now), every = Math.ceil(messages.length / MOST_LINES);
  return messages.filter((i, k) => k % every === 0 || chain.includes(i)).map(i => {
    const { faint, bad, lost } = events.kind(i).message ?? {}, isCause = chain.includes(i);
    const [x0, x1, y0, y1] = [x(events.from[i]), x(events.time[i]), y(events.peer[i]), y(events.node[i])];
    const until = Math.min(x1, x(view.now)), opacity = faint ? 0.3 : Math.min(0.9, 0.1 + 300 / messages.length);
    const line = lineShape([[x0, y0], [until, y0 + (y1 - y0) * (x1 > x0 ? (until - x0) / (x1 - x0) : 1)]],
      isCause ? colour("in-charge") : colour(bad ? "refusing" : "serving", opacity), isCause ? 3 : 1.5, !!lost);
    line.style.arrow = x1 - x0 > 20 && until === x1;
    return line;
  });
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
  const ticks = [];
  for (let at = NAMES_WIDTH + 34; at < width - 34; at += 130) ticks.push(at);
  const digits = new Set(ticks.map(at => seconds(timeAt(at)))).size < ticks.length ? 6 : 3;
  paintShapes(g, ticks.map(at => labelShape([at, height - 8], seconds(timeAt(at), digits), { textColour: colour("quiet") })));
  canvas.onclick = event => seek(timeAt(pointerOf(event)[0]));
}
