// One scene in the page: its picture, panel and figures at a moment of its playback.
import { colour } from "../colours.js";
import { shapeListsOf, shapesOf } from "../data.js";
import { diagramAt, paintDiagram } from "../diagram.js";
import { Events } from "../events.js";
import { paintPanel } from "../panel.js";
import { showTips } from "../pointing.js";
import { lineShape, markerShape } from "../shapes.js";
import { currentFit, drawLegend, faultsText, paintStage } from "../stage.js";
import { routeOf } from "../stage_layout.js";
import { clamp, countUpTo, interpolate, make, seconds, setText } from "../support.js";
import { view } from "../view.js";
import { paceOf } from "./pace.js";
import { lessonPage } from "./progress.js";

/** @typedef {import("./types.js").Scene} Scene */
/** @typedef {import("./types.js").Span} Span */

// A diagram is shown whole, because a step may speak of any part. Below this scale, a button enlarges it.
const SMALL_DIAGRAM_SCALE = 0.8, MOST_DIAGRAM_SCALE = 2, PAPER_DIAGRAM_SCALE = 0.7;
// Room for the outline of a shape at the diagram's edge.
const OUTLINE_MARGIN = 6;
// In pixels: the room that a picture and a panel need side by side, and that a panel needs for labels beside its lanes.
const BESIDE_WIDTH = 1100, GUTTER_PANEL_WIDTH = 520;
const MOST_FOLLOWED_MESSAGES = 40, SLIDER_STEPS = 100;

/** @param {Scene} scene @param {Events | undefined} events */
function paceOfScene({ from, to, notes, diagram, run }, events) {
  const changes = notes.map(note => note.time);
  if (diagram) {
    const shapes = shapesOf([...new Set(shapeListsOf(diagram.frames).flat())]);
    const movements = shapes.flatMap(({ motion }) => motion ? [/** @type {Span} */ (motion.slice(0, 2))] : []);
    return paceOf([from, to], movements, [...changes, ...diagram.frames.at]);
  }
  /** @type {Span[]} */
  const flights = events?.messages.filter(i => !events.kind(i).message?.faint).map(i => [events.from[i], events.time[i]]) ?? [];
  return paceOf([from, to], flights.length <= MOST_FOLLOWED_MESSAGES ? flights : run?.followed ?? [], changes);
}

export class SceneView {
  /** @param {number} index @param {boolean} isPaper */
  constructor(index, isPaper = false) {
    const scene = this.scene = lessonPage.scenes[index], { run } = scene;
    this.isPaper = isPaper;
    if (run) run.stage.layouts = lessonPage.layouts[run.layouts];
    this.events = run && new Events(run, run.encoded);
    this.pace = paceOfScene(scene, this.events);
    if (run) run.pace = this.pace;
    /** Milliseconds of playback, and how many of them have been played. */
    this.length = this.played = this.pace.watched[this.pace.watched.length - 1];
    this.isEnlarged = false;
    this.hasScrolled = false;

    this.canvas = make("canvas", "");
    this.canvas.setAttribute("role", "img");
    this.box = make("div", run ? "stage" : "diagram", this.canvas);
    this.faults = make("p", "faults fault");
    this.views = make("div", "views", make("div", "picture", this.faults, this.box));
    this.panel = scene.panel && this.addPanel();
    this.ticker = Object.assign(make("p", "ticker"), { hidden: !scene.notes.length });
    this.clock = make("span", "clock quiet");
    this.slider = Object.assign(make("input", ""), { type: "range", max: SLIDER_STEPS, hidden: !this.length });
    this.slider.setAttribute("aria-label", "Simulated time");
    this.replay = Object.assign(make("button", "small", "Replay"), { title: "Play this step again (r)" });
    this.fit = Object.assign(make("button", "small"), { hidden: true });
    this.fit.onclick = () => {
      this.isEnlarged = !this.isEnlarged;
      this.hasScrolled = false;
      this.draw();
    };
    this.words = Object.assign(make("div", "words"), { hidden: true, tabIndex: 0 });
    const describe = make("button", "small", run ? "Legend and text" : "As text");
    describe.setAttribute("aria-expanded", "false");
    describe.onclick = () => {
      describe.setAttribute("aria-expanded", String(this.words.hidden));
      this.words.hidden = !this.words.hidden;
      this.draw();
    };
    const figures = scene.figures.map(([label, value]) => make("div", "", make("dt", "", label), make("dd", "", value)));
    const hasTerms = run?.stage.glyphs.some(glyph => shapesOf(glyph.shapes).some(({ text = "" }) => /^\d+$/.test(text)));
    this.root = make("figure", "scene", scene.title ? make("figcaption", "", scene.title) : "", this.views,
      hasTerms ? make("small", "quiet", "A small number beside a node is its term or epoch.") : "",
      figures.length ? make("dl", "figures", ...figures) : "", this.ticker,
      make("div", "controls", this.replay, this.slider, this.clock, this.fit, describe), this.words);
  }

  addPanel() {
    /** @type {Record<string, HTMLElement>} */
    const parts = { headlines: make("div", ""), axis: make("canvas", "axis"), lanes: make("div", ""), details: make("div", "details") };
    const root = make("div", "panel", parts.headlines, make("div", "lane", make("div", "gutter"), make("div", "plot", parts.axis)), parts.lanes, parts.details);
    parts.axis.setAttribute("aria-hidden", "true");
    this.views.append(root);
    /** @type {import("../panel.js").ShownPanel} */
    const shown = { part: name => parts[name], connect: () => {}, zoom: 1, rows: [], detailRows: [] };
    return { root, shown };
  }

  get isAtStop() {
    return this.played >= this.length;
  }

  get now() {
    return this.isAtStop ? this.scene.to : interpolate(this.pace.watched, this.pace.times, this.played);
  }

  get isFlowing() {
    return !!this.root.closest(".flowing");
  }

  /** The picture at the stop, in sentences. */
  get text() {
    return this.scene.summary || (this.canvas.getAttribute("aria-label") ?? "");
  }

  followSlider() {
    this.played = this.length * (+this.slider.value / SLIDER_STEPS);
  }

  /** @param {NonNullable<Scene["diagram"]>} diagram */
  drawDiagram({ frames, outlines }) {
    const frame = diagramAt(frames, this.now), marks = shapesOf(outlines), { box } = this;
    const across = box.clientWidth / (frame.width + 2 * OUTLINE_MARGIN);
    const most = this.isPaper ? PAPER_DIAGRAM_SCALE : this.isFlowing ? 1.2 : Math.min(box.clientHeight / (frame.height + 2 * OUTLINE_MARGIN), MOST_DIAGRAM_SCALE);
    const isSmall = across < Math.min(SMALL_DIAGRAM_SCALE, most), scrolls = isSmall && this.isEnlarged;
    const scale = Math.min(scrolls ? 1 : across, most);
    this.fit.hidden = !isSmall;
    setText(this.fit, this.isEnlarged ? "Fit" : "Enlarge");
    if (this.isAtStop) frame.shapes.push(...marks);
    showTips(this.canvas, paintDiagram(this.canvas, frame, scale, OUTLINE_MARGIN));
    if (this.hasScrolled || !scrolls) return;
    this.hasScrolled = true;
    const xs = marks.flatMap(mark => mark.points.map(([x]) => x));
    if (xs.length) box.scrollLeft = scale * (Math.min(...xs) + Math.max(...xs)) / 2 - box.clientWidth / 2;
  }

  /** @param {NonNullable<Scene["run"]>} run @param {Events} events */
  drawStage(run, events) {
    const { now, isAtStop } = this, { spotOf } = run.stage;
    Object.assign(view, { run, events, now, count: Math.min(countUpTo(events.time, now), run.past), isPlaying: !isAtStop });
    setText(this.faults, faultsText());
    const fit = currentFit(this.canvas, this.isFlowing), glow = colour("in-charge", 0.35);
    const marks = [...new Set(run.markedNodes.map(node => spotOf[node]))].filter(spot => spot >= 0)
      .map(spot => markerShape(fit.places[spot], 1.3 * fit.radii[spot] + 4, { fill: glow, stroke: colour("in-charge"), width: 2 }));
    const ends = run.markedMessage?.map(node => spotOf[node]);
    if (ends?.every(spot => spot >= 0)) marks.push(lineShape(routeOf(fit, ends[0], ends[1]), glow, 10));
    showTips(this.canvas, paintStage(this.canvas, fit, isAtStop ? marks : []));
  }

  drawWords() {
    const legend = make("div", "legend"), events = this.scene.notes.map(note => `${seconds(note.time)}: ${note.who} ${note.text}`);
    this.words.replaceChildren(this.scene.run ? legend : "", [this.text.trim(), ...events].join("\n"));
    return legend;
  }

  // The parts whose height depends on their content come first, because they take room from the picture.
  draw() {
    const { scene, now, panel, events } = this;
    // At the stop, an older sentence would distract from the step's own.
    const oldest = this.isAtStop ? now - (scene.to - scene.from) / 50 : -1;
    const note = scene.notes.filter(({ time }) => oldest <= time && time <= now).pop();
    this.root.classList.toggle("early", !this.isAtStop);
    this.ticker.replaceChildren(note ? make("b", note.tone, note.who) : "", note ? " " + note.text : "");
    this.ticker.title = note?.text ?? "";
    setText(this.clock, seconds(now, scene.to > scene.from && scene.to - scene.from < 1e7 ? 6 : 3));
    this.slider.value = String(clamp(SLIDER_STEPS * this.played / (this.length || 1), 0, SLIDER_STEPS));
    this.slider.setAttribute("aria-valuetext", seconds(now));
    const legend = this.words.hidden ? undefined : this.drawWords();
    if (panel && scene.panel) {
      this.views.classList.toggle("beside", !this.isFlowing && this.views.clientWidth >= BESIDE_WIDTH);
      panel.root.classList.toggle("slim", panel.root.offsetWidth < GUTTER_PANEL_WIDTH);
      const room = panel.shown.part("axis").clientWidth;
      const size = scene.panel.filter(({ detailsWidth }) => detailsWidth <= room).pop() ?? scene.panel[0];
      // The margin keeps a marker at the stop whole.
      paintPanel(panel.shown, size, { begin: 0, end: Math.max(1.03 * scene.to, 1e6), now, seen: now });
    }
    if (scene.diagram) this.drawDiagram(scene.diagram);
    if (scene.run && events) this.drawStage(scene.run, events);
    if (scene.run && legend) drawLegend(legend);
  }
}
