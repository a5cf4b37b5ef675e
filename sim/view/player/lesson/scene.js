// One scene in the page: its picture, panel and figures at a moment of its playback.
import { expanded, shapeListsOf, shapesOf } from "../data.js";
import { diagramAt, paintDiagram } from "../diagram.js";
import { frameAt, SCENE_LEGEND, sceneScale } from "../frames.js";
import { paintPanel } from "../panel.js";
import { showTips } from "../pointing.js";
import { clamp, interpolate, make, seconds, setText } from "../support.js";
import { paceOf } from "./pace.js";
import { lessonPage } from "./progress.js";

/** @typedef {import("./types.js").Scene} Scene */
/** @typedef {import("./types.js").Span} Span */

// A diagram is shown whole, because a step may speak of any part. Below this scale, a button enlarges it.
const SMALL_DIAGRAM_SCALE = 0.8, MOST_DIAGRAM_SCALE = 2, PAPER_DIAGRAM_SCALE = 0.7;
// Room for the outline of a shape at the diagram's edge.
const OUTLINE_MARGIN = 6;
// In pixels: the room that a picture and a panel need side by side, and that a panel needs for labels beside its lanes.
const BESIDE_WIDTH = 1200, GUTTER_PANEL_WIDTH = 520;
const MOST_FOLLOWED_MESSAGES = 40, SLIDER_STEPS = 100;

/** @param {number[][]} lists of shapes @returns {Span[]} */
const movementsOf = lists => shapesOf([...new Set(lists.flat())])
  .flatMap(({ motion }) => motion && motion.outside !== "repeats" ? [/** @type {Span} */ ([motion.from, motion.to])] : []);

/** @param {Scene} scene */
function paceOfScene({ from, to, notes, diagram, stage }) {
  const changes = notes.map(note => note.time);
  if (diagram) return paceOf([from, to], movementsOf(shapeListsOf(diagram.frames)), [...changes, ...diagram.frames.at]);
  const frames = stage?.views[0].frames ?? [], flights = movementsOf(expanded(frames, () => frames));
  return paceOf([from, to], flights.length <= MOST_FOLLOWED_MESSAGES ? flights : stage?.followed ?? [], changes);
}

export class SceneView {
  /** @param {number} index @param {boolean} isPaper */
  constructor(index, isPaper = false) {
    const scene = this.scene = lessonPage.scenes[index], { stage } = scene;
    this.isPaper = isPaper;
    /** The most pixels that the picture may take of a printed page's height. */
    this.paperHeight = Infinity;
    this.pace = paceOfScene(scene);
    /** Milliseconds of playback, and how many of them have been played. */
    this.length = this.played = this.pace.watched[this.pace.watched.length - 1];
    this.isEnlarged = false;
    this.hasScrolled = false;

    this.canvas = make("canvas", "");
    this.canvas.setAttribute("role", "img");
    this.box = make("div", stage ? "stage" : "diagram", this.canvas);
    this.picture = make("div", "picture", this.box);
    this.views = make("div", "views", this.picture);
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
    const describe = make("button", "small", stage ? "Legend and text" : "As text");
    describe.setAttribute("aria-expanded", "false");
    describe.onclick = () => {
      describe.setAttribute("aria-expanded", String(this.words.hidden));
      this.words.hidden = !this.words.hidden;
      this.draw();
    };
    const figures = scene.figures.map(([label, value]) => make("div", "", make("dt", "", label), make("dd", "", value)));
    this.root = make("figure", "scene", scene.title ? make("figcaption", "", scene.title) : "", this.views,
      figures.length ? make("dl", "figures", ...figures) : "", this.ticker,
      make("div", "controls", this.replay, this.slider, this.clock, this.fit, describe), this.words);
  }

  addPanel() {
    /** @type {Record<string, HTMLElement>} */
    const parts = { headlines: make("div", ""), axis: make("canvas", "axis"), lanes: make("div", ""), details: make("div", "details") };
    const root = make("div", "panel", parts.headlines, make("div", "lane", make("div", "gutter"), make("div", "plot", parts.axis)), parts.lanes, parts.details);
    parts.axis.setAttribute("aria-hidden", "true");
    root.tabIndex = 0;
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
    const down = (this.isPaper ? this.paperHeight : box.clientHeight) / (frame.height + 2 * OUTLINE_MARGIN);
    const most = this.isPaper ? Math.min(down, PAPER_DIAGRAM_SCALE) : this.isFlowing ? 1.2 : Math.min(down, MOST_DIAGRAM_SCALE);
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

  /** @param {{width: number, height: number}} layout */
  paperScale({ width, height }) {
    return Math.min(1, this.box.clientWidth / width, this.paperHeight / height);
  }

  // Paper cannot scroll, so it takes the layout that shrinks least.
  /** @param {import("./types.js").Stage} stage */
  paperLayout({ views }) {
    return views.reduce((best, one) => this.paperScale(one) >= this.paperScale(best) ? one : best);
  }

  /** @param {import("./types.js").Stage} stage */
  drawStage(stage) {
    const frame = frameAt(stage, this.now, this.isPaper ? this.paperLayout(stage).width : this.box.clientWidth);
    const shapes = this.isAtStop ? shapesOf(frame.stop) : frame.shapes;
    if (!this.isPaper) this.picture.style.minHeight = frame.height + "px";
    if (!this.isAtStop) setText(this.clock, this.timeText(frame.sampled));
    const scale = this.isPaper ? this.paperScale(frame) : sceneScale(frame, this.box, this.isFlowing);
    this.box.tabIndex = frame.width > this.box.clientWidth ? 0 : -1;
    showTips(this.canvas, paintDiagram(this.canvas, { ...frame, shapes, summary: this.scene.summary, watched: 1e6 * this.played }, scale));
  }

  /** @param {number} time */
  timeText(time) {
    const { from, to } = this.scene;
    return seconds(time, to > from && to - from < 1e7 ? 6 : 3);
  }

  drawWords() {
    const events = this.scene.notes.map(note => `${seconds(note.time)}: ${note.who} ${note.text}`);
    setText(this.words, [this.text.trim(), ...events, ...this.scene.stage ? ["", SCENE_LEGEND] : []].join("\n"));
  }

  // The parts whose height depends on their content come first, because they take room from the picture.
  draw() {
    const { scene, now, panel } = this;
    // At the stop, an older sentence would distract from the step's own.
    const oldest = this.isAtStop ? now - (scene.to - scene.from) / 50 : -1;
    const note = scene.notes.filter(({ time }) => oldest <= time && time <= now).pop();
    this.root.classList.toggle("early", !this.isAtStop);
    this.ticker.replaceChildren(note ? make("b", note.tone, note.who) : "", note ? " " + note.text : "");
    this.ticker.title = note?.text ?? "";
    setText(this.clock, this.timeText(now));
    this.slider.value = String(clamp(SLIDER_STEPS * this.played / (this.length || 1), 0, SLIDER_STEPS));
    this.slider.setAttribute("aria-valuetext", seconds(now));
    if (!this.words.hidden) this.drawWords();
    if (panel && scene.panel) {
      this.views.classList.toggle("beside", !this.isFlowing && this.views.clientWidth >= BESIDE_WIDTH);
      panel.root.classList.toggle("slim", panel.root.offsetWidth < GUTTER_PANEL_WIDTH);
      const room = panel.shown.part("axis").clientWidth;
      const size = scene.panel.filter(({ detailsWidth }) => detailsWidth <= room).pop() ?? scene.panel[0];
      // The margin keeps a marker at the stop whole.
      paintPanel(panel.shown, size, { begin: 0, end: Math.max(1.03 * scene.to, 1e6), now, seen: now });
    }
    if (scene.diagram) this.drawDiagram(scene.diagram);
    if (scene.stage) this.drawStage(scene.stage);
  }
}
