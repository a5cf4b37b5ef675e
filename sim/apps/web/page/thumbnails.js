// The pictures of the start screen. A scenario is run for its picture when its tile comes into view.
import { extendTables, page, shapesOf } from "../../../view/player/data.js";
import { paintDiagram } from "../../../view/player/diagram.js";
import { make } from "../../../view/player/support.js";
import { Engine } from "./engine.js";

// The picture of a longer run shows its beginning.
const EVENTS_PER_PICTURE = 1e6, MOST_RUNS = 2, DELAY_MS = 200;
/** @type {Map<HTMLCanvasElement, Parameters<typeof paintDiagram>[1]>} */
const pictures = new Map();
/** @type {Map<string, {canvas: HTMLCanvasElement, engine?: Engine, isStarted?: boolean}>} by scenario */
const thumbnails = new Map();

/** @param {import("./types.js").StoredPicture} picture in the page's present tables, which a run will replace */
export function canvasOf(picture, canvas = make("canvas", "")) {
  canvas.setAttribute("aria-hidden", "true");
  pictures.set(canvas, { ...picture, shapes: shapesOf(picture.shapes), time: 0, summary: "" });
  return canvas;
}

export function paintPictures() {
  for (const [canvas, picture] of pictures) {
    const card = canvas.offsetParent;
    if (card) paintDiagram(canvas, picture, card.matches(".pattern") ? Math.min(1, card.clientWidth / picture.width) : 1);
  }
}

addEventListener("resize", paintPictures);

/** @param {string} scenario @param {Engine} engine @param {HTMLCanvasElement} canvas */
async function draw(scenario, engine, canvas) {
  const trace = "/tmp/thumbnail.orrery";
  await Promise.allSettled([engine.ask("run", { scenario, trace, mostEvents: EVENTS_PER_PICTURE })]);
  const { picture, tables } = await engine.ask("thumbnail", { trace }), before = structuredClone(page);
  extendTables(JSON.parse(tables), true);
  if (picture.shapes.length) canvasOf(picture, canvas).className = "";
  extendTables(before, true);
  paintPictures();
}

// Starts the runs of tiles in view, and ends the others.
function followView() {
  for (const [scenario, one] of thumbnails) {
    const { top, bottom } = one.canvas.getBoundingClientRect(), isInView = bottom > 0 && top < innerHeight;
    if (!isInView) one.engine?.end();
    if (!isInView || one.isStarted || [...thumbnails.values()].filter(other => other.engine).length >= MOST_RUNS) continue;
    const engine = one.engine = new Engine();
    one.isStarted = true;
    draw(scenario, engine, one.canvas).catch(error => one.isStarted = error.name !== "AbortError").then(() => {
      engine.end();
      one.engine = undefined;
      followView();
    });
  }
}

const observer = new IntersectionObserver(() => setTimeout(followView, DELAY_MS));

/** @param {string} scenario a shipped one @param {HTMLCanvasElement} emblem whose picture stands in until the run has ended */
export function thumbnailOf(scenario, emblem) {
  const one = thumbnails.get(scenario) ?? { canvas: make("canvas", "placeholder") }, placeholder = pictures.get(emblem);
  if (placeholder && !pictures.has(one.canvas)) pictures.set(one.canvas, placeholder);
  // Runs start in the order of the latest tiles.
  thumbnails.delete(scenario);
  thumbnails.set(scenario, one);
  observer.observe(one.canvas);
  return one.canvas;
}
