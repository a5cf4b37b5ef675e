// Puts something on a card or a line: by dragging, by two clicks or taps, or by the keyboard.
import { clamp, element, make } from "../../export/player/support.js";
import { button, messageOf } from "./controls.js";
import { addMark, areaOf, isSameSpot, moveMarks, overlay, sharesOf, spotAt } from "./spots.js";

/**
 * @typedef {import("./spots.js").Spot} Spot
 * @typedef {import("./spots.js").Pointer} Pointer
 * @typedef {{spot: Spot, text: string, whyAlone?: string}} Choice a spot without a group is the free stage
 */

/**
 * @template {Choice} Option
 * @typedef {object} Placeable
 * @property {string} name
 * @property {string} [prompt]
 * @property {() => Promise<Option[]>} choices the likeliest first
 * @property {(choice: Option, at?: number[]) => Promise<string | void>} apply
 * @property {(text: string, isError?: boolean) => void} say
 */

const DRAG_PIXELS = 6;
const menu = Object.assign(make("dialog", ""), { id: "choice" });
document.body.append(menu);
/** @type {{source: HTMLElement, cancel: () => void} | undefined} */
let active;

export const cancelPlacing = () => active?.cancel();

/** @param {string} title @param {string[]} texts @param {Pointer} [near] @returns {Promise<number>} -1 if the menu is dismissed */
export function choose(title, texts, near = { x: innerWidth / 2, y: innerHeight / 3 }) {
  menu.replaceChildren(make("div", "", make("b", "", title), ...texts.map((text, i) => button(text, () => menu.close(String(i)))), button("Cancel", () => menu.close(), "quiet")));
  menu.setAttribute("aria-label", title);
  menu.returnValue = "-1";
  menu.onclick = ({ target }) => target === menu ? menu.close() : undefined;
  menu.showModal();
  menu.style.left = clamp(near.x - menu.offsetWidth / 2, 8, innerWidth - menu.offsetWidth - 8) + "px";
  menu.style.top = clamp(near.y + 20, 8, innerHeight - menu.offsetHeight - 8) + "px";
  return new Promise(resolve => menu.onclose = () => resolve(Number(menu.returnValue || -1)));
}

/**
 * Without a choice of its own, a card stands for its lines and a line for its ends.
 * @template {Choice} Option @param {Option[]} choices @param {Spot} place
 */
function choicesAt(choices, place) {
  const exact = choices.filter(({ spot }) => isSameSpot(spot, place));
  const isEnd = (/** @type {Spot} */ card, /** @type {Spot} */ line) => !card.target && line.target && [line.group, line.target].includes(card.group);
  return exact.length ? exact : choices.filter(({ spot }) => isEnd(spot, place) || isEnd(place, spot));
}

/** @template {Choice} Option */
class Placing {
  /** @param {HTMLElement} source @param {Placeable<Option>} thing */
  constructor(source, thing) {
    cancelPlacing();
    active = this;
    this.source = source;
    this.thing = thing;
    /** @type {Option[]} */
    this.choices = [];
    /** @type {Map<HTMLElement, Option[]>} */
    this.marks = new Map();
    source.setAttribute("aria-pressed", "true");
    overlay.classList.add("placing");
    overlay.onclick = event => event.target === overlay ? this.drop(event) : undefined;
    thing.say(`${thing.name}: looking for places…`);
    this.ready = thing.choices().then(choices => active === this && this.highlight(choices), error => {
      if (active !== this) return;
      this.cancel();
      thing.say(messageOf(error), true);
    });
  }

  /**
   * One more button has the choices whose place is not drawn.
   * @param {Option[]} choices
   */
  highlight(choices) {
    this.choices = choices;
    const others = choices.filter(({ spot }) => !areaOf(spot));
    const markOf = (/** @type {Option[]} */ here, label = "") => {
      const mark = button(label, () => {
        const { x, y, width, height } = mark.getBoundingClientRect();
        this.finish(here, { x: x + width / 2, y: y + height / 2 });
      }, "spot");
      mark.title = here.map(({ text }) => text).join(", or ");
      this.marks.set(mark, here);
      return mark;
    };
    for (const choice of choices.filter(one => !others.includes(one))) {
      const here = choicesAt(choices, choice.spot);
      if (here[0] === choice) addMark(markOf(here), choice.spot).setAttribute("aria-label", choice.text);
    }
    if (others.length) overlay.append(markOf(others, others.length > 1 ? "Other places…" : `Add ${others[0].text}`));
    moveMarks();
    this.thing.say(choices[0]?.whyAlone || this.thing.prompt || `${this.thing.name}: choose a ${choices[0]?.spot.group ? "highlighted place" : "place on the stage"}`);
  }

  cancel() {
    if (overlay.contains(document.activeElement)) this.source.focus({ preventScroll: true });
    active = undefined;
    for (const mark of this.marks.keys()) mark.remove();
    this.source.removeAttribute("aria-pressed");
    overlay.classList.remove("placing");
    this.thing.say("");
  }

  /**
   * Undefined on the free stage.
   * @param {Pointer} pointer
   */
  choicesUnder(pointer) {
    const spot = spotAt(pointer);
    return this.marks.get(/** @type {HTMLElement} */ (document.elementFromPoint(pointer.x, pointer.y))) ?? (spot && choicesAt(this.choices, spot));
  }

  /** @param {Pointer} pointer */
  aim(pointer) {
    const aimed = this.choicesUnder(pointer) ?? [];
    for (const [mark, [choice]] of this.marks) mark.classList.toggle("aimed", aimed.includes(choice));
  }

  /** @param {Pointer} pointer */
  async drop(pointer) {
    await this.ready;
    if (active !== this) return;
    if (!element("scene-box").contains(document.elementFromPoint(pointer.x, pointer.y))) return this.cancel();
    const here = this.choicesUnder(pointer), [first] = this.choices;
    if (here?.length) return this.finish(here, pointer);
    if (!here && first && !first.spot.group && !first.whyAlone) return this.finish([first], pointer, sharesOf(pointer));
    this.thing.say(first?.whyAlone || `${this.thing.name} does not fit there. Choose a highlighted place.`, true);
  }

  /** @param {Option[]} choices @param {Pointer} [pointer] @param {number[]} [at] */
  async finish(choices, pointer, at) {
    const { name, apply, say } = this.thing;
    this.cancel();
    const choice = choices[choices.length > 1 ? await choose(name, choices.map(({ text }) => text), pointer) : 0];
    if (choice) await apply(choice, at).then(note => note && say(note), error => say(messageOf(error), true));
  }
}

/**
 * Highlights the places and waits for one.
 * @template {Choice} Option @param {HTMLElement} source gets the focus back @param {Placeable<Option>} thing
 */
export async function startPlacing(source, thing) {
  const placing = new Placing(source, thing);
  await placing.ready;
  if (active !== placing) return;
  [...placing.marks.keys()][0]?.focus();
}

/**
 * A copy of a tile follows the pointer. A dot on a card draws a line instead.
 * @param {HTMLElement} source @param {string} name @param {Pointer} from
 */
function ghostOf(source, name, from) {
  const isLine = overlay.contains(source), ghost = isLine ? make("div", "ghost-line") : make("div", "ghost", name);
  const follow = (/** @type {Pointer} */ { x, y }) => ghost.style.cssText = !isLine ? `left: ${x}px; top: ${y}px`
    : `left: ${from.x}px; top: ${from.y}px; width: ${Math.hypot(x - from.x, y - from.y)}px; rotate: ${Math.atan2(y - from.y, x - from.x)}rad`;
  return { ghost, follow };
}

/** @template {Choice} Option @param {HTMLElement} source @param {Placeable<Option>} thing */
export function makePlaceable(source, thing) {
  /** @type {Placing<Option> | undefined} */
  let dragged;
  source.onclick = ({ detail }) => {
    if (dragged && detail) return;
    if (active?.source === source) cancelPlacing();
    else startPlacing(source, thing);
  };
  source.onpointerdown = down => {
    if (down.button || !down.isPrimary) return;
    dragged = undefined;
    const drag = new AbortController(), { signal } = drag, { ghost, follow } = ghostOf(source, thing.name, down);
    addEventListener("pointermove", move => {
      if (!dragged && Math.hypot(move.x - down.x, move.y - down.y) < DRAG_PIXELS) return;
      if (!dragged) document.body.append(ghost);
      dragged = dragged ?? new Placing(source, thing);
      follow(move);
      dragged.aim(move);
    }, { signal });
    const end = (/** @type {PointerEvent} */ up) => {
      drag.abort();
      ghost.remove();
      if (up.type === "pointercancel") return dragged && cancelPlacing();
      // An unsteady click still picks the tile up.
      if (!source.contains(document.elementFromPoint(up.x, up.y))) dragged?.drop(up);
    };
    addEventListener("pointerup", end, { signal });
    addEventListener("pointercancel", end, { signal });
  };
  return source;
}

addEventListener("keydown", event => {
  const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
  const marks = Array.from(overlay.querySelectorAll("button")).filter(mark => mark.matches(".spot:not([hidden])"));
  const focused = marks.findIndex(mark => mark === event.target);
  if (active && event.key === "Escape") cancelPlacing();
  else if (step && focused >= 0) marks[(focused + step + marks.length) % marks.length].focus();
  else return;
  event.preventDefault();
  event.stopPropagation();
}, { capture: true });
// The choices are those of the earlier text.
addEventListener("edited", cancelPlacing);
