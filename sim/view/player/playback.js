// Plays and steps through a run at the exported pace.
import { clamp, countUpTo, element, interpolate } from "./support.js";
import { show, showEvent, view } from "./view.js";

const HOLD_MS = 1000, LONGEST_FRAME_MS = 100;
const playback = { stopAt: -1, holdMs: 0, stamp: 0, frame: 0 };

/**
 * Milliseconds of playback at a simulated time.
 * @param {number} time
 */
export const watchedAt = time => interpolate(view.run.pace.times, view.run.pace.watched, time);
/** @param {number} ms */
export const simulatedAt = ms => interpolate(view.run.pace.watched, view.run.pace.times, ms);

const chosenSpeed = () => +(/** @type {HTMLSelectElement} */ (element("speed"))).value;

/** Simulated time per wall time, at the moment shown. */
export const playbackRate = () => chosenSpeed() ? chosenSpeed() * (simulatedAt(watchedAt(view.now) + 1) - view.now) / 1e6 : 1;

export function pause() {
  cancelAnimationFrame(playback.frame);
  Object.assign(playback, { stopAt: -1, holdMs: 0 });
  view.isPlaying = false;
}

/** @param {number} ms of wall time */
export function advance(ms) {
  const speed = chosenSpeed(), { time } = view.events;
  playback.holdMs -= ms * speed;
  if (speed && playback.holdMs > 0) return;
  const to = speed ? simulatedAt(watchedAt(view.now) + ms * speed) : view.now + ms * 1e6;
  const { holds } = view.run.pace, hold = time[holds[countUpTo(holds, view.count - 1)]], stop = time[playback.stopAt];
  const until = Math.min(to, view.run.end, stop ?? Infinity, speed ? hold ?? Infinity : Infinity);
  if (until === hold) playback.holdMs = HOLD_MS;
  if (until === stop || until === view.run.end) pause();
  show(until);
}

/** @param {number} stamp */
function onFrame(stamp) {
  playback.frame = requestAnimationFrame(onFrame);
  const ms = clamp(stamp - playback.stamp, 0, LONGEST_FRAME_MS);
  playback.stamp = stamp;
  advance(ms);
}

export function togglePlay() {
  if (view.isPlaying) {
    pause();
  } else {
    if (view.now >= view.run.end) showEvent(-1);
    view.isPlaying = true;
    playback.stamp = performance.now();
    playback.frame = requestAnimationFrame(onFrame);
  }
  view.draw();
}

/** @param {number} time */
export function seek(time) {
  pause();
  show(time);
}

export function stepBack() {
  pause();
  showEvent(Math.max(view.count - 2, -1));
}

/** Goes to the next event, or first to the middle of the message that it delivers. */
export function stepForward() {
  const { time, from, messages } = view.events, next = view.count, middle = (from[next] + time[next]) / 2;
  pause();
  if (messages[countUpTo(messages, next) - 1] === next && view.now < middle) show(middle, next);
  else if (next < view.run.count) showEvent(next);
  else show(view.run.end);
}

export function toPreviousNote() {
  const note = view.run.notes.filter(({ at }) => at < view.count && view.events.time[at] < view.now).pop();
  pause();
  if (note) show(view.events.time[note.at]);
  else showEvent(-1);
}

/** Plays to the next narrated event; a second call jumps there. */
export function toNextNote() {
  const note = view.run.notes.find(({ at }) => at >= view.count);
  if (!note) return seek(view.run.end);
  if (playback.stopAt === note.at) return seek(view.events.time[note.at]);
  if (!view.isPlaying) togglePlay();
  playback.stopAt = note.at;
}
