// The player's live source of data: after each drawing it asks the run's Worker for the pictures of that time and size.
import { extendTables, page, shapesOf } from "../../export/player/data.js";
import { paintDiagram } from "../../export/player/diagram.js";
import { Events } from "../../export/player/events.js";
import { frameAt } from "../../export/player/frames.js";
import { currentPanel } from "../../export/player/main.js";
import { shownPanel } from "../../export/player/panel.js";
import { pause, playbackRate } from "../../export/player/playback.js";
import { currentDiagram } from "../../export/player/run_scene.js";
import { canvasOf, clamp, element, isNarrow, setText } from "../../export/player/support.js";
import { runSource, showRun, view } from "../../export/player/view.js";

// Each new size is a new layout, so sizes are rounded down to this.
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
  isComparing: false,
  /** The latest request, as text, and whether its answer is awaited. */
  asked: "",
  isWaiting: false,
};

/** @param {number} pixels */
const rounded = pixels => Math.max(256, Math.floor(pixels / SIZE_STEP) * SIZE_STEP);

/** @param {number} time */
function frameRequest(time) {
  const box = element("scene-box"), isSlow = view.isPlaying && playbackRate() <= SLOW_MOTION;
  const scene = { width: rounded(box.offsetWidth), height: isNarrow() ? 0 : rounded(box.offsetHeight), groups: stage.groups,
    isSlow, namesMessages: isSlow || !view.isPlaying };
  const panel = view.run && view.hasDetails ? currentPanel() : undefined;
  return { at: Math.floor(time), scene, isCovered: view.isCovered, timeline: Math.max(1, element("timeline").clientWidth),
    diagram: view.run && currentDiagram()?.id,
    panel: panel && { id: panel.id, width: rounded(element("axis").clientWidth), zoom: shownPanel.zoom },
    compared: stage.isComparing ? { ...scene, width: rounded(element("other").offsetWidth), height: 0 } : undefined };
}

/** @param {import("./types.js").Run} run @param {ReturnType<typeof frameRequest>} request @param {import("./types.js").Frame} frame */
function adopt(run, request, { isFirst, tables, scene, timeline, diagram, panel, compared }) {
  extendTables(JSON.parse(tables), isFirst);
  Object.assign(run, { scene, timeline });
  for (const subject of scene.subjects) shapesOf([subject.shape])[0].subject = subject;
  for (const one of run.diagrams) Object.assign(one, { frames: one.id === request.diagram ? diagram : undefined });
  for (const one of run.panels) Object.assign(one, one.id === request.panel?.id ? panel : { moments: undefined });
  if (!compared) return;
  setText(element("other-headline"), page.strings[compared.headlines.values[0]]);
  paintDiagram(canvasOf("other-scene"), { ...frameAt(compared, request.at, Infinity), summary: page.strings[compared.summaries.values[0]] }, 1);
}

// At most one request is pending, so a slow scene skips frames and never falls behind.
runSource.afterDraw = async () => {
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

/** For a change that only the Worker knows of. */
export function refreshStage() {
  stage.asked = "";
  view.draw();
}

/**
 * Opens a run file. The previous run stays on the screen until the new one has a picture.
 * @param {import("./engine.js").Engine} engine @param {string} trace @param {import("./types.js").Outline} outline
 * @param {number} [time] by default, that which is shown
 */
export async function openStage(engine, trace, { variants, variant }, time) {
  /** @type {Events} */
  const events = Object.setPrototypeOf(await engine.ask("open", { trace }), Events.prototype), { run } = events;
  const request = frameRequest(clamp(time ?? view.now, 0, run.end));
  adopt(run, request, await engine.ask("frame", request));
  Object.assign(stage, { engine, asked: "", isWaiting: false });
  page.runs = variants.length ? variants.map(({ id, title }) => Object.assign(id === variant ? run : { ...run }, { variant: id, label: title })) : [run];
  runSource.eventsOf = () => events;
  Object.assign(view, { now: time ?? view.now, count: 1 });
  showRun(page.runs.indexOf(run));
}

export function closeStage() {
  pause();
  Object.assign(stage, { engine: undefined, groups: {} });
  Object.assign(view, { run: undefined, events: undefined, now: 0, diagram: "", panel: "", hasDetails: false, isCovered: true });
  element("drawer").hidden = element("variants").hidden = true;
}
