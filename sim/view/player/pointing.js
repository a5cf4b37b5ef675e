// Tooltips and clicks on the shapes of a canvas.
import { pause } from "./playback.js";
import { clamp, element, pointerOf } from "./support.js";
import { EVENTS, explain, openDetails, runSource, showEvent, view } from "./view.js";

/** @param {string} text empty to hide the tooltip @param {MouseEvent} event */
function showTip(text, { clientX, clientY }) {
  const tip = element("tip");
  tip.textContent = text;
  tip.hidden = !text;
  tip.style.left = clamp(clientX + 12, 0, innerWidth - tip.offsetWidth - 4) + "px";
  tip.style.top = (clientY + 16 + tip.offsetHeight > innerHeight ? clientY - 8 - tip.offsetHeight : clientY + 16) + "px";
}

/**
 * A click also shows the tip, because a finger cannot hover.
 * @param {HTMLCanvasElement} canvas @param {import("./types.js").FindShape} find
 */
export function showTips(canvas, find) {
  canvas.onpointermove = canvas.onclick = (/** @type {MouseEvent} */ event) => showTip(find(pointerOf(event))?.tip ?? "", event);
  canvas.onpointerleave = event => showTip("", event);
}

/** @param {number} position of an event, which is shown with its causes */
export function goToEvent(position) {
  pause();
  showEvent(position);
  explain(position);
}

/**
 * A click goes to the shape's event or selects its node.
 * @param {HTMLCanvasElement} canvas @param {import("./types.js").FindShape} find
 * @param {(pointer: import("./types.js").Point) => void} [onBackground] a click that selects nothing
 */
export function makeShapesClickable(canvas, find, onBackground) {
  showTips(canvas, find);
  canvas.onclick = event => {
    const shape = find(pointerOf(event)), position = (shape?.event ?? 0) - view.run.first;
    if (shape && runSource.pick(shape, event)) return showTip("", event);
    showTip(shape?.tip ?? "", event);
    view.selected = shape?.node ?? -1;
    if (position >= 0 && position < view.run.count) return goToEvent(position);
    if (view.selected < 0) onBackground?.(pointerOf(event));
    else openDetails(EVENTS);
    view.draw();
  };
}
