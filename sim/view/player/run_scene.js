// A run's scene with its headline and the claim's value, or on request a pattern's diagram in its place.
import { colour, textColour } from "./colours.js";
import { page, shapesOf } from "./data.js";
import { diagramAt, paintDiagram } from "./diagram.js";
import { frameAt, sceneScale } from "./frames.js";
import { watchedAt } from "./playback.js";
import { makeShapesClickable } from "./pointing.js";
import { canvasOf, countUpTo, element, isNarrow, make, seconds, setText, valueAt } from "./support.js";
import { view } from "./view.js";

const DIAGRAM_MARGIN = 8;
// Of a scene that shares a phone's screen with a tab.
const PHONE_SCALE = 0.7;
let isDiagramFitted = false;

export function toggleFit() {
  isDiagramFitted = !isDiagramFitted;
  view.draw();
}

export const currentDiagram = () => view.run.diagrams.find(one => one.id === (view.diagram || view.run.picture).replace(/-diagram$/, ""));

/** The cards in words, as of the latest fault or narrated event. */
export function sceneSummary() {
  const { at, values } = view.run.scene.summaries, latest = Math.max(0, countUpTo(at, view.now) - 1);
  return `At ${seconds(at[latest])}: ${page.strings[values[latest]]}`;
}

/** @param {string} text @returns {(Node | string)[]} with the names of nodes and groups in bold, which also keeps each on one line */
function withNames(text) {
  const names = new Set(view.run.nodes.flatMap(({ name }) => [name, name.replace(/-\d+$/, "")]));
  return text.split(/([\w-]+)/).map(word => names.has(word) ? make("b", "", word) : word);
}

export function drawHeadline() {
  const { scene, timeline } = view.run, [value, caption, role] = valueAt(timeline.readings, view.now);
  const compares = view.now >= view.run.end || view.now === view.run.changedAt;
  const headline = (compares && view.run.consequence) || page.strings[valueAt(scene.headlines, view.now)];
  if (element("headline").textContent !== headline) {
    const split = headline.indexOf(". ") + 1 || headline.length;
    element("headline").replaceChildren(make("span", "", ...withNames(headline.slice(0, split))), make("small", "", ...withNames(headline.slice(split))));
    element("headline").title = headline;
  }
  setText(element("value"), value);
  setText(element("measure"), value ? page.strings[caption] : "");
  element("value").style.color = textColour(role);
}

/**
 * @param {{outlines: number[], shapes: import("./types.js").Shape[]}} frame @param {number[]} nodes
 * @param {Partial<import("./types.js").Style>} style @returns {import("./types.js").Shape[]}
 */
const outlinesOf = ({ outlines, shapes }, nodes, style) => shapesOf([...new Set(nodes.map(node => outlines[node]))].filter(index => index >= 0))
  .map(({ points: [[left, top], end], ...shape }) => {
    // A card's height follows its content.
    const card = shapes.find(({ node, points }) => node !== undefined && points.length === 2 && Math.hypot(points[0][0] - left - 3, points[0][1] - top - 3) < 2);
    return { ...shape, points: [[left, top], [end[0], card ? card.points[1][1] + 3 : end[1]]], style: { ...shape.style, ...style } };
  });

/** @param {number} room in pixels */
function currentScene(room) {
  const frame = frameAt(view.run.scene, view.now, room), causes = view.chain.map(i => view.events.node[i]);
  frame.shapes.push(...outlinesOf(frame, causes, { stroke: colour("in-charge"), width: 2, dashed: true }),
    ...outlinesOf(frame, [view.selected], { stroke: colour("text"), width: 1.5 }));
  return { ...frame, summary: sceneSummary(), watched: 1e6 * watchedAt(view.now) };
}

/** True if the scene's box takes the height of the scene, as it does on a phone unless a tab is open. */
const isFlowing = () => getComputedStyle(element("scene-box")).flexGrow === "0";

/** The size for which to lay out the scene. A height of 0 is unlimited. */
export function sceneRoom() {
  const { offsetWidth, offsetHeight } = element("scene-box"), scale = isNarrow() ? PHONE_SCALE : 1;
  return isFlowing() ? { width: offsetWidth, height: 0 } : { width: offsetWidth / scale, height: offsetHeight / scale };
}

export function drawScene() {
  const diagram = currentDiagram(), canvas = canvasOf("scene"), box = element("scene-box");
  const scene = diagram ? undefined : currentScene(box.clientWidth), frame = diagram ? diagram.frames && diagramAt(diagram.frames, view.now) : scene;
  if (!frame) return;
  const margin = diagram ? DIAGRAM_MARGIN : 0, size = { width: frame.width + 2 * margin, height: frame.height + 2 * margin };
  // The live scene keeps its arrangement beside a drawer, and may have to be reduced.
  const least = isFlowing() ? 1 : isNarrow() ? 0.6 : scene ? 0.7 : 1;
  const lags = scene && !view.isPlaying && seconds(scene.sampled) !== seconds(view.now), overflows = least * size.width > box.clientWidth;
  setText(element("sampled"), lags ? `Cards as of ${seconds(scene.sampled)}` : "");
  element("fit").hidden = !overflows;
  setText(element("fit"), isDiagramFitted ? "Enlarge" : "Fit to the screen");
  box.style.minHeight = isNarrow() ? "" : size.height + "px";
  const scale = overflows && isDiagramFitted ? box.clientWidth / size.width : sceneScale(size, box, isFlowing(), least);
  const find = paintDiagram(canvas, frame, scale, margin);
  makeShapesClickable(canvas, pointer => {
    const shape = find(pointer);
    return shape && { ...shape, tip: shape.tip || view.run.nodes[shape.node ?? -1]?.name };
  });
}
