// The player's live source of data: after each drawing it asks the run's Worker for the pictures of that time and size.
import { extendTables, page, shapesOf } from "../../../view/player/data.js";
import { paintDiagram } from "../../../view/player/diagram.js";
import { Events } from "../../../view/player/events.js";
import { frameAt } from "../../../view/player/frames.js";
import { currentPanel } from "../../../view/player/main.js";
import { shownPanel } from "../../../view/player/panel.js";
import { pause, playbackRate } from "../../../view/player/playback.js";
import { makeShapesClickable } from "../../../view/player/pointing.js";
import { currentDiagram, sceneRoom } from "../../../view/player/run_scene.js";
import { canvasOf, clamp, element, isNarrow, setText } from "../../../view/player/support.js";
import { timelineRoom } from "../../../view/player/timeline.js";
import { runSource, showRun, view } from "../../../view/player/view.js";
import { board, moveMarks, shownCanvas } from "./spots.js";

// Each new size needs new shapes, so sizes are rounded down to this.
const SIZE_STEP = 16;
// Faster than this, a message is gone before its name can be read.
const SLOW_MOTION = 0.1;

export const stage = {
  /** @type {import("./engine.js").Engine | undefined} */
  engine: undefined,
  /**
   * The groups that the user has unfolded or folded.
   * @type {Record<string, boolean>}
   */
  groups: {},
  /** @type {object | undefined} Passed from each run to the next, so that cards stay where they are. */
  layout: undefined,
  /** @type {object | undefined} Passed from each run to the next, so that the measure stays the same. */
  precedent: undefined,
  /** @type {import("./types.js").Frame["scene"]["areas"]} */
  areas: {},
  /** The areas that an edit keeps: those of the sketch while it replaces the run. */
  get cards() {
    return board.sketch?.cards ?? this.areas;
  },
  isComparing: false,
  /** The latest request, as text, and whether its answer is awaited. */
  asked: "",
  isWaiting: false,
};

/** @param {number} pixels */
const rounded = pixels => Math.max(256, Math.floor(pixels / SIZE_STEP) * SIZE_STEP);

/** The room for the chart of a request. Without a height, it has all its rows. */
function chartRoom() {
  const pane = element("request"), { clientWidth: width, clientHeight: height } = element("request-box");
  return pane.hidden ? undefined : { width, height: pane.classList.contains("expanded") ? undefined : height };
}

/** @param {number} time */
function frameRequest(time) {
  const room = sceneRoom(), isSlow = view.isPlaying && playbackRate() <= SLOW_MOTION;
  const scene = { width: rounded(room.width), height: room.height && rounded(room.height), groups: stage.groups,
    isSlow, namesMessages: isSlow || !view.isPlaying, follows: !element("request").hidden };
  const panel = view.run && view.hasDetails ? currentPanel() : undefined;
  return { at: Math.floor(time), scene, isCovered: view.isCovered, timeline: timelineRoom(),
    diagram: view.run && currentDiagram()?.id, chart: chartRoom(),
    panel: panel && { id: panel.id, width: rounded(element("axis").clientWidth), zoom: shownPanel.zoom },
    compared: stage.isComparing ? { ...scene, width: rounded(element("other").offsetWidth), height: 0 } : undefined };
}

/** @param {import("./types.js").Run} run @param {ReturnType<typeof frameRequest>} request @param {import("./types.js").Frame} frame */
function adopt(run, request, { isFirst, tables, scene, timeline, diagram, panel, chart, compared, layout = stage.layout }) {
  Object.assign(stage, { layout, areas: scene.areas });
  board.run = scene.spots;
  extendTables(JSON.parse(tables), isFirst);
  Object.assign(run, { scene, timeline });
  for (const subject of scene.subjects) shapesOf([subject.shape])[0].subject = subject;
  for (const one of run.diagrams) Object.assign(one, { frames: one.id === request.diagram ? diagram : undefined });
  for (const one of run.panels) Object.assign(one, one.id === request.panel?.id ? panel : { moments: undefined });
  const canvas = canvasOf("request-chart");
  if (chart) makeShapesClickable(canvas, paintDiagram(canvas, { ...chart, time: request.at, shapes: shapesOf(chart.shapes) }, 1));
  if (!compared) return;
  setText(element("other-headline"), page.strings[compared.headlines.values[0]]);
  paintDiagram(canvasOf("other-scene"), { ...frameAt(compared, request.at, Infinity), summary: page.strings[compared.summaries.values[0]] }, 1);
}

// At most one request is pending, so a slow scene skips frames and never falls behind.
runSource.afterDraw = async () => {
  moveMarks();
  const { engine } = stage, request = { ...frameRequest(view.now), count: view.count }, asked = JSON.stringify(request);
  if (!engine || stage.isWaiting || stage.asked === asked) return;
  Object.assign(stage, { asked, isWaiting: true });
  const frame = await engine.ask("frame", request).finally(() => {
    if (engine === stage.engine) stage.isWaiting = false;
  });
  if (engine !== stage.engine) return;
  adopt(view.run, request, frame);
  if (!view.isPlaying) view.draw();
};

/**
 * Lets the mouse move a group.
 * @param {(places: Record<string, number[]>) => void} save gets the centres of all groups
 */
export function makeCardsDraggable(save) {
  element("scene-box").onmousedown = down => {
    const canvas = shownCanvas();
    const { left, top, width, height } = canvas.getBoundingClientRect(), areas = Object.entries(stage.cards);
    const hit = areas.find(([, [x, y, w, h]]) => Math.abs((down.x - left) / width - x) < w / 2 && Math.abs((down.y - top) / height - y) < h / 2);
    if (!hit || down.button || down.target !== canvas || isNarrow() || (!board.sketch && currentDiagram())) return;
    const [group, [x, y, w, h]] = hit, drag = new AbortController();
    const copy = Object.assign(document.createElement("canvas"), { width: w * canvas.width, height: h * canvas.height });
    copy.getContext("2d")?.drawImage(canvas, (w / 2 - x) * canvas.width, (h / 2 - y) * canvas.height);
    copy.style.cssText = `position: fixed; opacity: 0.85; left: ${left + (x - w / 2) * width}px; top: ${top + (y - h / 2) * height}px; width: ${w * width}px`;
    addEventListener("mousemove", move => {
      if (!copy.isConnected && Math.hypot(move.x - down.x, move.y - down.y) > 4) document.body.append(copy);
      copy.style.translate = `${move.x - down.x}px ${move.y - down.y}px`;
    }, { signal: drag.signal });
    addEventListener("mouseup", up => {
      drag.abort();
      if (!copy.isConnected) return;
      copy.remove();
      save({ ...Object.fromEntries(areas.map(([name, area]) => [name, area.slice(0, 2)])), [group]: [x + (up.x - down.x) / width, y + (up.y - down.y) / height] });
    }, { signal: drag.signal });
  };
}

/** For a change that only the Worker knows of. */
export function refreshStage() {
  stage.asked = "";
  view.draw();
}

/**
 * Opens a run file. The previous run stays on the screen until the new one has a picture.
 * @param {import("./engine.js").Engine} engine @param {string} trace @param {import("./types.js").Outline} outline
 * @param {number} [time] by default, that which is shown
 * @param {boolean} [isBeginning] the file has only the first part of its run
 */
export async function openStage(engine, trace, { variants, variant }, time, isBeginning = false) {
  const opened = await engine.ask("open", { trace, isBeginning, layout: stage.layout, precedent: stage.precedent, diagram: view.diagram });
  /** @type {Events} */
  const events = Object.setPrototypeOf(opened, Events.prototype), { run } = events;
  element("request").hidden = true;
  const request = frameRequest(clamp(time ?? view.now, 0, run.end));
  adopt(run, request, await engine.ask("frame", request));
  Object.assign(stage, { engine, precedent: isBeginning ? stage.precedent : opened.precedent, asked: "", isWaiting: false });
  page.runs = variants.length ? variants.map(({ id, title }) => Object.assign(id === variant ? run : { ...run }, { variant: id, label: title })) : [run];
  runSource.eventsOf = () => events;
  Object.assign(view, { now: time ?? view.now, count: 1 });
  showRun(page.runs.indexOf(run));
}

export function closeStage() {
  pause();
  Object.assign(stage, { engine: undefined, groups: {}, layout: undefined, precedent: undefined, areas: {} });
  board.run = undefined;
  Object.assign(view, { run: undefined, events: undefined, now: 0, diagram: "", panel: "", hasDetails: false, isCovered: true });
  element("request").hidden = element("drawer").hidden = true;
  element("more").setAttribute("aria-expanded", "false");
  document.body.classList.remove("detailed");
}
