// The pointer's part in placing something on a card or a line: drags, and the marks of the places that fit.
import { element, make } from "../../../view/player/support.js";
import { button } from "./controls.js";
import { addMark, isSameSpot, moveMarks, overlay, sharesOf, spotAt } from "./spots.js";

/**
 * @typedef {import("./spots.js").Spot} Spot
 * @typedef {import("./spots.js").Pointer} Pointer
 * @typedef {(event: object) => unknown} Tell passes an event to the editor's presenter
 */

const DRAG_PIXELS = 6, FREE_STAGE = { group: "", target: "" };
/** @type {Map<Element, Spot>} */
let marks = new Map();
let shownKey = "";

/** @param {Pointer} pointer @returns {Spot} */
function spotUnder(pointer) {
  const hit = document.elementFromPoint(pointer.x, pointer.y);
  return (hit && marks.get(hit)) ?? spotAt(pointer) ?? FREE_STAGE;
}

/** @param {Pointer} pointer @returns {object} the event of a release there */
const dropAt = pointer => element("scene-box").contains(document.elementFromPoint(pointer.x, pointer.y))
  ? { drop: spotUnder(pointer), at: sharesOf(pointer) } : { cancel: true };

/** @param {Spot[]} spots @param {boolean} isPlacing @param {Tell} tell */
export function showMarks(spots, isPlacing, tell) {
  overlay.classList.toggle("placing", isPlacing);
  overlay.onclick = event => void (isPlacing && event.target === overlay && tell(dropAt(event)));
  // A click needs the same element at its press and its release.
  const key = JSON.stringify(spots);
  if (key === shownKey) return;
  shownKey = key;
  for (const mark of marks.keys()) mark.remove();
  marks = new Map(spots.map(spot => {
    const mark = addMark(button("", () => tell({ drop: spot, at: [0, 0] }), "spot"), spot);
    mark.setAttribute("aria-label", spot.target ? `${spot.group} → ${spot.target}` : spot.group);
    return [mark, spot];
  }));
  moveMarks();
}

/**
 * A tile's name follows the pointer. A dot on a card draws a line instead.
 * @param {HTMLElement} source @param {Pointer} from
 */
function ghostOf(source, from) {
  const isLine = overlay.contains(source), ghost = isLine ? make("div", "ghost-line") : make("div", "ghost", source.firstChild?.textContent ?? "");
  const follow = (/** @type {Pointer} */ { x, y }) => ghost.style.cssText = !isLine ? `left: ${x}px; top: ${y}px`
    : `left: ${from.x}px; top: ${from.y}px; width: ${Math.hypot(x - from.x, y - from.y)}px; rotate: ${Math.atan2(y - from.y, x - from.x)}rad`;
  return { ghost, follow };
}

/** @param {HTMLElement} source @param {object} pickUp the event with which a drag begins @param {Tell} tell */
export function makeDraggable(source, pickUp, tell) {
  source.onpointerdown = down => {
    if (down.button || !down.isPrimary) return;
    const drag = new AbortController(), { signal } = drag, { ghost, follow } = ghostOf(source, down);
    addEventListener("pointermove", move => {
      if (!ghost.isConnected && Math.hypot(move.x - down.x, move.y - down.y) < DRAG_PIXELS) return;
      if (!ghost.isConnected) tell(pickUp);
      document.body.append(ghost);
      follow(move);
      const aimed = spotUnder(move);
      for (const [mark, spot] of marks) mark.classList.toggle("aimed", isSameSpot(spot, aimed));
    }, { signal });
    const end = (/** @type {PointerEvent} */ up) => {
      drag.abort();
      if (!ghost.isConnected) return;
      ghost.remove();
      // After an unsteady click, the click itself follows.
      tell(up.type === "pointercancel" ? { cancel: true } : dropAt(up));
    };
    addEventListener("pointerup", end, { signal });
    addEventListener("pointercancel", end, { signal });
  };
}
