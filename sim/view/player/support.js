// Small helpers for the DOM, text and sorted data.

// Canvas pixels for each CSS pixel of a page that is being printed.
const PAPER_RATIO = 2.5;

/** @param {string} id */
export const element = id => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} id */
export const canvasOf = id => /** @type {HTMLCanvasElement} */ (element(id));

/**
 * Strings become text nodes. The player never parses markup, so a scenario's text cannot become any.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} classes
 * @param {(Node | string)[]} children
 */
export function make(tag, classes, ...children) {
  const made = document.createElement(tag);
  if (classes) made.className = classes;
  made.append(...children);
  return made;
}

/**
 * Keeps a selection and a screen reader's place if the text is the same.
 * @param {HTMLElement} target @param {string} text
 */
export function setText(target, text) {
  if (target.textContent !== text) target.textContent = text;
}

/**
 * Fills a bar with one button for each title, and hides it if there is no choice.
 * @param {HTMLElement} bar @param {string[]} titles @param {number} chosen @param {(index: number) => void} choose
 */
export function fillTabs(bar, titles, chosen, choose) {
  const hadFocus = bar.contains(document.activeElement);
  const tabs = titles.map((title, index) => {
    const tab = make("button", "", title);
    tab.setAttribute("aria-pressed", String(index === chosen));
    tab.onclick = () => choose(index);
    return tab;
  });
  bar.replaceChildren(...tabs);
  bar.hidden = titles.length < 2;
  if (hadFocus) tabs[chosen].focus();
}

/**
 * Clears a canvas and matches it to its size on the screen.
 * @param {HTMLCanvasElement} canvas
 * @returns {[CanvasRenderingContext2D, number, number]} the context, width and height in CSS pixels
 */
export function surface(canvas) {
  const ratio = document.documentElement.classList.contains("paper") ? PAPER_RATIO : devicePixelRatio || 1;
  const { width, height } = canvas.getBoundingClientRect();
  if (canvas.width !== Math.round(width * ratio)) canvas.width = Math.round(width * ratio);
  if (canvas.height !== Math.round(height * ratio)) canvas.height = Math.round(height * ratio);
  const g = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  g.setTransform(ratio, 0, 0, ratio, 0, 0);
  g.clearRect(0, 0, width, height);
  return [g, width, height];
}

/** @param {MouseEvent} event @returns {[number, number]} relative to the element that handles the event */
export function pointerOf(event) {
  const box = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
  return [event.clientX - box.left, event.clientY - box.top];
}

/** True if the page is one scrolling column; the same limit as in player.css. */
export const isNarrow = () => matchMedia("(max-width: 800px)").matches;

/** @param {number} value @param {number} least @param {number} most */
export const clamp = (value, least, most) => Math.max(least, Math.min(value, most));

/** @param {number} ns */
export const seconds = (ns, digits = 3) => (ns / 1e9).toFixed(digits) + " s";

/** @param {number} ns */
export const tickText = ns => +(ns / 1e9).toPrecision(9) + " s";

/** @param {number} ns */
export function durationText(ns) {
  if (ns < 1e3) return ns + " ns";
  const [unit, name] = ns < 999.5e3 ? [1e3, "us"] : ns < 999.5e6 ? [1e6, "ms"] : [1e9, "s"];
  return `${+(ns / unit).toPrecision(3)} ${name}`;
}

/**
 * The number of sorted values that are at most `value`.
 * @param {ArrayLike<number>} sorted @param {number} value
 */
export function countUpTo(sorted, value) {
  let low = 0, high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] <= value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Maps a value from one ascending list to the other, linearly between their entries.
 * @param {number[]} from @param {number[]} to @param {number} value
 */
export function interpolate(from, to, value) {
  const k = clamp(countUpTo(from, value), 1, from.length - 1), length = from[k] - from[k - 1];
  return to[k - 1] + (length ? (to[k] - to[k - 1]) * (value - from[k - 1]) / length : 0);
}

/** @template T @param {import("./types.js").Track<T>} track not empty @param {number} key */
export const valueAt = (track, key) => track.values[Math.max(0, countUpTo(track.at, key) - 1)];
