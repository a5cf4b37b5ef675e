// The tab Settings: the scenario's main settings, its load and its seed, and the way to the settings of each part.
import { clamp, element, make, setText } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { showPartSettings } from "./builder.js";
import { replaceControls } from "./control_lists.js";
import { button, gallery, inputOf, messageOf, notify, shownTab, textField } from "./controls.js";
import { replaceText } from "./editor.js";
import { editorLink, tellEditor } from "./editor_link.js";
import { deskEngine } from "./engine.js";
import { currentOrder, editText, isCurrent, session } from "./session.js";
import { isTypingIn, trackCommit } from "./typed_field.js";

/** @typedef {ReturnType<typeof currentOrder>} Order */

const HEAVIEST_EVENTS = 2e6;

/**
 * The slider's value is the binary logarithm of the load, relative to the `usual` one of the variant. It always scales
 * the text that it found, so that rounding errors do not add up and one Undo reverts it.
 * @type {{owner?: object, usual: Map<string, number>, found?: Order, foundAt: number, written?: Order, isBusy: boolean}}
 */
const load = { usual: new Map(), foundAt: 0, isBusy: false };

/**
 * A refused value stays in the field until the user corrects it, or discards it with Escape.
 * @param {HTMLInputElement} field @param {(value: string) => Promise<unknown>} commit
 */
function connectField(field, commit) {
  field.onchange = () => trackCommit(commit(field.value.trim()).then(() => "", messageOf).then(error => {
    field.setCustomValidity(error);
    if (error) notify(error, true);
  }));
  field.onkeydown = ({ key }) => {
    if (key !== "Escape") return;
    field.value = field.defaultValue;
    field.setCustomValidity("");
  };
}

/** @param {import("./types.js").Knob} knob */
function knobRow({ path, label, help, value, values, position, missing }) {
  const [field] = textField(value, []), turn = (/** @type {string} */ to) => editText({ path, value: to });
  const row = make("fieldset", "", make("label", "", make("b", "", ...label.split(".").flatMap((part, i) => i ? [".", make("wbr", ""), part] : [part])), field));
  field.defaultValue = value;
  connectField(field, turn);
  if (position === undefined) {
    const choices = values.map(text => button(text, () => turn(text)));
    choices.forEach((choice, i) => choice.setAttribute("aria-pressed", String(values[i] === value)));
    row.append(make("div", "tabs", ...choices));
  } else {
    const slider = Object.assign(make("input", ""), { type: "range", max: values.length - 1, valueAsNumber: position });
    slider.setAttribute("aria-label", label);
    slider.setAttribute("aria-valuetext", value);
    slider.oninput = () => field.value = values[slider.valueAsNumber];
    slider.onchange = () => turn(field.value);
    row.append(slider);
  }
  row.append(make("p", "quiet", missing ? `This variant has no ${missing}.` : help));
  row.disabled = !!missing;
  return row;
}

/** @param {import("./types.js").Outline} outline of the current text */
function showLoad({ load: amount, loadText, variant }) {
  const slider = inputOf("load");
  element("load-control").toggleAttribute("disabled", !amount);
  setText(element("load-help"), amount ? gallery.words.loadHelp : gallery.words.noRequests);
  if (!amount) return setText(element("load-text"), "");
  if (load.owner !== session) Object.assign(load, { owner: session, usual: new Map(), written: undefined });
  if (!load.usual.has(variant)) load.usual.set(variant, amount);
  setText(element("load-text"), loadText);
  slider.setAttribute("aria-valuetext", loadText);
  if (isCurrent(load.written)) return;
  slider.valueAsNumber = Math.log2(amount / (load.usual.get(variant) ?? amount));
  Object.assign(load, { foundAt: slider.valueAsNumber, written: undefined });
}

/** @param {import("./editor_link.js").Answer} answer */
function showParts({ items }) {
  if (shownTab() !== "settings-tab") return;
  replaceControls(element("settings-parts"), [...new Set(items.map(({ heading }) => heading))].flatMap(heading => {
    const buttons = items.filter(item => item.heading === heading).map(({ id, title }) => Object.assign(button(title, () => showPartSettings(id)), { name: id }));
    return [make("dt", "quiet", heading), make("dd", "", ...buttons)];
  }));
}

/** @param {import("./types.js").Outline} outline of the current text */
export function showSettings(outline) {
  const seed = inputOf("seed");
  if (!isTypingIn(element("knobs"))) replaceControls(element("knobs"), outline.knobs.map(knobRow));
  seed.defaultValue = outline.seed;
  if (!isTypingIn(seed)) Object.assign(seed, { value: outline.seed }).setCustomValidity("");
  showLoad(outline);
}

/** @param {number} events of a document's first run. The slider ends where a run would take too long to wait for. */
export function limitLoad(events) {
  inputOf("load").max = String(clamp(Math.floor(Math.log2(HEAVIEST_EVENTS / events)), 3, 12));
}

async function followLoad() {
  for (let position; position !== inputOf("load").valueAsNumber;) {
    position = inputOf("load").valueAsNumber;
    const order = currentOrder();
    if (!isCurrent(load.written)) load.found = order;
    const { text } = await deskEngine().ask("edit", { ...load.found, factor: 2 ** (position - load.foundAt) });
    if (!isCurrent(order)) return;
    Object.assign(load, { written: { ...order, text } });
    view.isCovered = false;
    if (text !== order.text) replaceText(text, order.text !== load.found?.text);
  }
}

editorLink.listeners.push(showParts);
for (const name of ["tab", "checked"]) addEventListener(name, () => shownTab() === "settings-tab" && tellEditor());
element("load").oninput = () => {
  if (load.isBusy) return;
  load.isBusy = true;
  trackCommit(followLoad()).finally(() => load.isBusy = false);
};
connectField(inputOf("seed"), seed => editText({ seed }));
