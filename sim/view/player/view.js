// What is shown: the run, the moment and the selection. Every change ends in `view.draw()`.
import { page } from "./data.js";
import { Events } from "./events.js";
import { clamp, countUpTo } from "./support.js";

/** @type {Events[]} */
const decodedRuns = [];
/** @param {number} index */
function eventsOfRun(index) {
  const encoded = document.querySelectorAll("script.events")[index].textContent ?? "";
  return decodedRuns[index] ?? (decodedRuns[index] = new Events(page.runs[index], encoded));
}

/** Where the runs come from. These defaults read an exported page's stored data; the live page asks a Worker instead. */
export const runSource = {
  eventsOf: eventsOfRun,
  /** @type {(index: number) => void} */
  choose: showRun,
  /** Called after each drawing, so that a source can fetch pictures for the new time and size. */
  afterDraw: () => {},
  /**
   * True if the source has handled a click on a shape.
   * @type {(shape: import("./types.js").Shape, event: MouseEvent) => boolean}
   */
  pick: () => false,
};

// A lesson has no runs, nor has the live page at first.
export const view = {
  run: page.runs[0],
  events: page.runs[0] && eventsOfRun(0),
  now: page.runs[0]?.begin,
  count: 0,
  isPlaying: false,
  isNarrated: true,
  /** What lies beyond `seenCount` and `seenTime` is covered, so that the page does not give away the ending. */
  isCovered: true,
  seenCount: 0,
  seenTime: 0,
  /** A node, or -1. */
  selected: -1,
  /**
   * The positions of the causal chain that is shown.
   * @type {number[]}
   */
  chain: [],
  /** The ids of the chosen diagram and panel. */
  diagram: "",
  panel: "",
  hasDetails: false,
  draw: () => {},
};

/** @param {number} position */
export const isRevealed = position => !view.isCovered || position < view.seenCount;

/** @param {number} time @param {number} [count] by default, every event up to the time has happened */
export function show(time, count) {
  view.now = clamp(time, view.run.begin, view.run.reached ?? view.run.end);
  view.count = count ?? countUpTo(view.events.time, view.now);
  view.seenCount = Math.max(view.seenCount, view.count);
  view.seenTime = Math.max(view.seenTime, view.now);
  view.draw();
}

/** @param {number} position -1 for the start */
export const showEvent = position => show(position < 0 ? view.run.begin : view.events.time[position], position + 1);

/**
 * Shows another run at the same time.
 * @param {number} index
 */
export function showRun(index) {
  const { now, count } = view;
  Object.assign(view, { run: page.runs[index], events: runSource.eventsOf(index), seenCount: 0, seenTime: 0, selected: -1, chain: [] });
  if (count) show(now);
  else showEvent(-1);
}

/** The id of the tab with the events, the causal chain and the inspector. */
export const EVENTS = "events";

/** @param {string} panel the id of a tab */
export function openDetails(panel) {
  Object.assign(view, { hasDetails: true, panel });
}

/** @param {number} position -1 for none */
export function explain(position) {
  view.chain = view.events.causes(position);
  if (position >= 0) openDetails(EVENTS);
  view.draw();
}

export function toggleCover() {
  Object.assign(view, { isCovered: !view.isCovered, seenCount: view.count, seenTime: view.now });
  view.draw();
}

/** The latest narrated event; of several at one instant, that of a node. */
export function currentNote() {
  const past = view.run.notes.filter(note => note.at < view.count), last = past[past.length - 1];
  return past.filter(note => note.time === last.time && note.node >= 0).pop() ?? past.pop();
}
