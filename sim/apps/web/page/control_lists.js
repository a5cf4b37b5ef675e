// Redraws a list of controls when a result arrives, without taking a click or the focus from the user.

const CLICKABLE = "a, button, summary";

/** @type {Element | null} */
let pressed = null;
/** @type {Map<Element, HTMLElement[]>} */
const postponed = new Map();

/** @param {Element} list */
const controlsOf = list => /** @type {HTMLElement[]} */ (Array.from(list.querySelectorAll(CLICKABLE + ", input")));
/** @param {Element} control */
const nameOf = control => control.getAttribute("aria-label") ?? control.textContent;

/**
 * A click needs the same element at its press and its release, so a pressed list changes only after the release.
 * The focus goes to the new control of the same name.
 * @param {Element} list @param {HTMLElement[]} items
 */
export function replaceControls(list, items) {
  if (list.contains(pressed)) return void postponed.set(list, items);
  postponed.delete(list);
  const focused = controlsOf(list).find(control => control === document.activeElement);
  if (!focused) return list.replaceChildren(...items);
  const namesakes = () => controlsOf(list).filter(control => nameOf(control) === nameOf(focused));
  const position = namesakes().indexOf(focused);
  list.replaceChildren(...items);
  namesakes()[position]?.focus({ preventScroll: true });
}

function release() {
  pressed = null;
  for (const [list, items] of postponed) replaceControls(list, items);
}

addEventListener("pointerdown", ({ target }) => {
  pressed = target instanceof Element ? target.closest(CLICKABLE) : null;
}, { capture: true });
// The timer lets the click come first. A context menu can swallow the release.
for (const name of ["pointerup", "pointercancel", "contextmenu"])
  addEventListener(name, () => setTimeout(release), { capture: true });
