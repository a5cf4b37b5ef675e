// The scenes of the current step, and their playback.
import { clamp, element } from "../support.js";
import { SceneView } from "./scene.js";

const LONGEST_SCENE_FRAME_MS = 100;
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export const screening = {
  /** @type {SceneView[]} */
  views: [],
  isPlaying: false,
  frame: 0,
  stamp: 0,
  /** Called when playback starts or ends. */
  onChange: () => {},
};

export function drawScenes() {
  for (const one of screening.views) one.draw();
}

/** @param {boolean} isPlaying */
export function setPlaying(isPlaying) {
  cancelAnimationFrame(screening.frame);
  screening.isPlaying = isPlaying;
  screening.stamp = performance.now();
  if (isPlaying) screening.frame = requestAnimationFrame(onSceneFrame);
  screening.onChange();
}

/** @param {number} ms of wall time */
export function playScenes(ms) {
  for (const one of screening.views.filter(({ isAtStop }) => !isAtStop)) {
    one.played += ms;
    one.draw();
  }
  if (screening.views.every(one => one.isAtStop)) setPlaying(false);
}

/** @param {number} stamp */
function onSceneFrame(stamp) {
  screening.frame = requestAnimationFrame(onSceneFrame);
  const ms = clamp(stamp - screening.stamp, 0, LONGEST_SCENE_FRAME_MS);
  screening.stamp = stamp;
  playScenes(ms);
}

export const skipToStop = () => playScenes(Infinity);

export function replayScenes() {
  const plays = !reducedMotion.matches && screening.views.some(one => one.length > 0);
  if (plays) for (const one of screening.views) one.played = 0;
  setPlaying(plays);
  drawScenes();
}

/** @param {number[]} indices @param {boolean} plays from the scenes' starts; otherwise they open at their stops */
export function showScenes(indices, plays) {
  screening.views = indices.map(index => new SceneView(index));
  for (const one of screening.views) {
    one.replay.hidden = reducedMotion.matches || !one.length;
    one.replay.onclick = replayScenes;
    one.slider.oninput = () => {
      for (const other of screening.views) if (screening.isPlaying) other.played = other.length;
      one.followSlider();
      setPlaying(false);
      drawScenes();
    };
  }
  element("scenes").replaceChildren(...screening.views.map(one => one.root));
  element("scenes").hidden = !indices.length;
  element("body").classList.toggle("pair", indices.length > 1);
  element("body").classList.toggle("pictureless", !indices.length);
  if (plays) return replayScenes();
  setPlaying(false);
  drawScenes();
}
