// The cards and lines of the scene: which one is at a point, and controls that stay on them.
import { currentDiagram } from "../../../view/player/run_scene.js";
import { canvasOf, clamp, element, make } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";

/**
 * @typedef {{group: string, target: string}} Spot a line, or a card if it has no target
 * @typedef {{cards: Record<string, number[]>, lines: (Spot & {points: number[][]})[]}} Spots in shares of the scene; a card is a centre and a size
 * @typedef {{x: number, y: number}} Pointer in pixels of the window
 */

// In pixels. A line can run through the frame of an unfolded group.
const LINE_REACH = 18, LINE_REACH_IN_CARD = 5;

/** @type {{run?: Spots, sketch?: Spots}} A sketch replaces the run. */
export const board = {};
/** Covers the scene. */
export const overlay = Object.assign(make("div", "own-keys"), { id: "spots" });
/** @type {Map<HTMLElement, Spot>} */
const marks = new Map();
element("scene-box").append(overlay);

export const shownCanvas = () => canvasOf(board.sketch ? "sketch" : "scene");
/** @returns {Spots} */
const shownSpots = () => board.sketch ?? (board.run && view.run && !currentDiagram() ? board.run : { cards: {}, lines: [] });

/**
 * A line may be drawn in either direction.
 * @param {Spot} a @param {Spot} b
 */
export const isSameSpot = (a, b) => (a.group === b.group && a.target === b.target) || (a.group === b.target && a.target === b.group);

/** @param {Pointer} pointer */
export function sharesOf({ x, y }) {
  const { left, top, width, height } = shownCanvas().getBoundingClientRect();
  return [(x - left) / width, (y - top) / height];
}

/**
 * The point of a polyline that is nearest to another, and its distance in pixels.
 * @param {number[][]} points @param {number[]} to
 */
function nearestOn(points, [x, y]) {
  const { width, height } = shownCanvas().getBoundingClientRect();
  return points.slice(1).map(([toX, toY], i) => {
    const [fromX, fromY] = points[i], dx = (toX - fromX) * width, dy = (toY - fromY) * height;
    const share = clamp(((x - fromX) * width * dx + (y - fromY) * height * dy) / (dx * dx + dy * dy || 1), 0, 1);
    const at = [fromX + (toX - fromX) * share, fromY + (toY - fromY) * share];
    return { at, distance: Math.hypot((at[0] - x) * width, (at[1] - y) * height) };
  }).sort((a, b) => a.distance - b.distance)[0];
}

/** @param {Pointer} pointer @returns {Spot | undefined} */
export function spotAt(pointer) {
  const { cards, lines } = shownSpots(), at = sharesOf(pointer);
  const card = Object.entries(cards).find(([, [x, y, width, height]]) => Math.abs(at[0] - x) < width / 2 && Math.abs(at[1] - y) < height / 2);
  const [line] = lines.map(one => ({ ...one, ...nearestOn(one.points, at) })).sort((a, b) => a.distance - b.distance);
  if (line?.distance < (card ? LINE_REACH_IN_CARD : LINE_REACH)) return { group: line.group, target: line.target };
  return card && { group: card[0], target: "" };
}

/**
 * A card's area or the middle of a line, if it is drawn.
 * @param {Spot} spot @returns {number[] | undefined}
 */
function areaOf(spot) {
  const { cards, lines } = shownSpots();
  if (!spot.target) return Object.entries(cards).find(([group]) => group === spot.group)?.[1];
  // A line has several pieces if it fans out or has a breaker.
  const pieces = lines.filter(line => isSameSpot(line, spot)).map(({ points }) => points), ends = pieces.flatMap(points => [points[0], points[points.length - 1]]);
  const middle = [0, 1].map(axis => ends.reduce((sum, end) => sum + end[axis], 0) / ends.length);
  return pieces.map(points => nearestOn(points, middle)).sort((a, b) => a.distance - b.distance)[0]?.at;
}

/** After the scene has been drawn. A mark's style gets its area as --x, --y, --width and --height. */
export function moveMarks() {
  overlay.hidden = !overlay.children.length && !overlay.matches(".placing");
  if (overlay.hidden) return;
  const { offsetLeft, offsetTop, offsetWidth, offsetHeight } = shownCanvas(), areas = [...marks.values()].map(areaOf);
  overlay.style.cssText = `left: ${offsetLeft}px; top: ${offsetTop}px; width: ${offsetWidth}px; height: ${offsetHeight}px`;
  [...marks.keys()].forEach((mark, i) => {
    if (!mark.isConnected) marks.delete(mark);
    mark.hidden = !areas[i];
    areas[i]?.forEach((share, k) => mark.style.setProperty(["--x", "--y", "--width", "--height"][k], 100 * share + "%"));
  });
}

/**
 * It stays on the spot until it is removed. Call moveMarks() after the last one.
 * @param {HTMLElement} mark @param {Spot} spot
 */
export function addMark(mark, spot) {
  mark.dataset.spot = spot.target ? `${spot.group} -> ${spot.target}` : spot.group;
  mark.classList.add(spot.target ? "on-line" : "on-card");
  marks.set(mark, spot);
  overlay.append(mark);
  return mark;
}

/** @param {(spot: Spot, event: MouseEvent) => boolean} take returns true to keep the click from the player */
export function onSpotClick(take) {
  element("scene-box").addEventListener("click", event => {
    const spot = event.target === shownCanvas() && spotAt(event);
    if (spot && take(spot, event)) event.stopImmediatePropagation();
  }, { capture: true });
}
