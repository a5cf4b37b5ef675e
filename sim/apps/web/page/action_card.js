// The card that a click on the scene opens: faults, admin commands and Why for a node or a link.
import { pause } from "../../../view/player/playback.js";
import { clamp, element, make, seconds, setText } from "../../../view/player/support.js";
import { explain, runSource, show, view } from "../../../view/player/view.js";
import { button, chooser, dialogOf, messageOf, notify, textField } from "./controls.js";
import { replaceText } from "./editor.js";
import { isCurrent, session } from "./session.js";
import { stage } from "./stage.js";

/** @typedef {import("./types.js").Subject} Subject */
/** @typedef {(choice: object) => Promise<void>} Act */

const COMMON_FAULTS = 4;
const card = dialogOf("card");
/** @type {{x: number, y: number, isAbove?: boolean}} the card is centred on x, and lies below or above y */
let anchor = { x: 0, y: 0 };
let chosenDuration = "";

/** @param {string} title @param {HTMLElement[]} items */
const folded = (title, items) => items.length ? make("details", "", make("summary", "", title), make("div", "choices", ...items)) : "";

/** @param {import("./types.js").Command} command @param {number} index @param {Act} act */
function commandButton({ label, fields }, index, act) {
  if (!fields.length) return button(label, () => act({ command: index }), "wide");
  return button(label + "…", () => {
    const inputs = fields.map(({ value, choices }) => textField(value, choices));
    const form = make("form", "", make("b", "", label), ...fields.map(({ path, help, fallback }, i) => {
      Object.assign(inputs[i][0], { title: help, placeholder: fallback });
      return make("label", "", path, ...inputs[i]);
    }), make("button", "primary", "Apply"));
    form.onsubmit = event => {
      event.preventDefault();
      act({ command: index, answers: inputs.map(([input]) => input.value.trim()) });
    };
    element("card-body").replaceChildren(form);
    inputs[0][0].focus();
  }, "wide");
}

/** @param {import("./types.js").Offers} offers @param {Act} act */
function offerRows({ faults, durations, duration, commands }, act) {
  const lasts = chooser("Duration of the fault", durations, durations.indexOf(durations.includes(chosenDuration) ? chosenDuration : duration));
  lasts.onchange = () => chosenDuration = lasts.value;
  const buttons = faults.map((label, fault) => button(label, () => act({ fault, duration: Math.max(0, lasts.selectedIndex) })));
  const under = (/** @type {string} */ heading) => commands.flatMap((one, i) => one.heading === heading ? commandButton(one, i, act) : []);
  const headings = [...new Set(commands.map(({ heading }) => heading))].filter(Boolean);
  return [make("div", "choices", ...buttons.slice(0, COMMON_FAULTS)), durations.length ? lasts : "", folded("More faults", buttons.slice(COMMON_FAULTS)),
    make("div", "choices", ...under("")), ...headings.map(heading => folded(heading, under(heading)))];
}

/** @param {Subject} subject @param {number} why an event, or 0 */
function viewButtons({ type = "", name = "" }, why) {
  const closing = (/** @type {string} */ label, /** @type {() => unknown} */ action) => button(label, () => {
    card.close();
    action();
    view.draw();
  }, "plain");
  const isFolded = type === "folded-group";
  return make("div", "choices", why ? closing("Why?", () => explain(why - 1)) : "",
    isFolded || type === "open-group" ? closing(isFolded ? "Unfold the group" : "Fold the group", () => stage.groups[name] = isFolded) : "");
}

/** @param {Subject} subject */
async function openCard(subject) {
  const { shown } = session, { nodes } = view.run, node = subject.type !== "link" && nodes[subject.node ?? -1] ? subject.node ?? -1 : -1;
  if (!shown || !isCurrent(shown.order)) return notify("The picture does not show the current text yet, so it cannot be edited.");
  pause();
  view.selected = node;
  // A fault comes after all events of its instant. While playing, the time is rounded for the sake of the text.
  const round = Math.floor(view.now / 1e6) * 1e6;
  show(round > view.events.time[view.count - 1] ? round : Math.floor(view.now));
  const request = { subject, at: view.now }, offers = await shown.engine.ask("offers", request);
  /** @type {Act} */
  const act = choice => shown.engine.ask("act", { ...request, ...choice }).then(({ text, label, at }) => {
    if (!isCurrent(shown.order)) return;
    card.close();
    notify(`Added at ${seconds(at)}: ${label}`);
    session.next = { at, plays: true };
    replaceText(text);
  }, error => setText(element("card-error"), messageOf(error)));
  const which = chooser("Node", nodes.map(({ name }) => name), node);
  which.onchange = () => openCard({ node: which.selectedIndex });
  element("card-body").replaceChildren(make("div", "card-title", node < 0 ? "" : which, offers.title), ...offerRows(offers, act), viewButtons(subject, offers.why));
  setText(element("card-error"), "");
  if (card.open) which.focus();
  else card.showModal();
}

/** For the keyboard and Add a fault: the card of the selected node, or else of a server. Any other can be chosen there. */
export function openCardAtSelection() {
  const { x, y, width } = element("inject").getBoundingClientRect();
  anchor = { x: x + width / 2, y, isAbove: true };
  if (!view.run) return undefined;
  const server = view.run.nodes.findIndex(({ kind }) => !/client$|^publisher$/.test(kind));
  return openCard({ node: view.selected >= 0 ? view.selected : Math.max(0, server) });
}

runSource.pick = ({ subject, node, event }, { clientX, clientY, target }) => {
  if (target !== element("scene") || (!subject && (event || node === undefined))) return false;
  // The faults of a challenge are fixed.
  if (session.task) return true;
  anchor = { x: clientX, y: clientY };
  openCard(subject ?? { node });
  return true;
};
addEventListener("ran", () => card.close());
card.addEventListener("click", ({ target }) => target === card && card.close());
// A section that unfolds must not move another command under the pointer.
new ResizeObserver(() => {
  if (card.querySelector("details[open]")) return void (card.style.maxHeight = innerHeight - card.offsetTop - 8 + "px");
  card.style.maxHeight = "";
  card.style.left = clamp(anchor.x - card.offsetWidth / 2, 8, innerWidth - card.offsetWidth - 8) + "px";
  card.style.top = clamp(anchor.isAbove ? anchor.y - card.offsetHeight - 4 : anchor.y + 24, 8, innerHeight - card.offsetHeight - 8) + "px";
}).observe(card);
