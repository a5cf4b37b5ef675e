// Below a challenge's scene: the palette, the parts in use and the open settings.
import { element, make, setText } from "../../export/player/support.js";
import { replaceControls } from "./control_lists.js";
import { button, complain, dialogOf, notify } from "./controls.js";
import { currentText, replaceText } from "./editor.js";
import { deskEngine } from "./engine.js";
import { showPalette } from "./palette.js";
import { currentOrder, isCurrent } from "./session.js";
import { showFields } from "./settings_form.js";
import { stage } from "./stage.js";

/** @typedef {import("./types.js").Design} Design */
/** @typedef {Design["placed"][0]} Placed */
/** @typedef {{title: string, hasPart: (part: Placed) => boolean, hasSetting: (path: string) => boolean}} Selection */

const dialog = dialogOf("design-form");
/** @type {Design | undefined} */
let design;
/** @type {Selection | undefined} what the dialog shows */
let selection;
/** @type {Map<string, HTMLElement>} the dialog's forms, by the text of their part; the settings have no text */
const forms = new Map();
/** @type {Promise<void>} */
let edits = Promise.resolve();

/**
 * Edits are made one after the other, each on the text that the previous one left.
 * @param {object} change @returns {Promise<void>}
 */
function editDesign(change) {
  return edits = edits.catch(() => {}).then(async () => {
    const order = currentOrder();
    const { text } = await deskEngine().ask("editDesign", { ...order, ...change, cards: stage.cards });
    if (order.challenge === currentOrder().challenge && order.text === currentText()) replaceText(text);
  });
}

/** @param {Placed} part @param {string} label */
function removeButton({ text }, label) {
  const remove = button(label, async () => {
    dialog.close();
    element("design-used").focus({ preventScroll: true });
    await editDesign({ remove: text });
  });
  remove.setAttribute("aria-label", "Remove " + text);
  return remove;
}

/** @param {Selection} selected @returns {{text: string, fields: Placed["fields"], part?: Placed}[]} */
function sectionsOf({ hasPart, hasSetting }) {
  const parts = design?.placed.filter(hasPart) ?? [], fields = design?.settings.filter(({ path }) => hasSetting(path)) ?? [];
  return [...parts.map(part => ({ ...part, part })), ...fields.length ? [{ text: "", fields }] : []];
}

function refreshForm() {
  if (!selection) return;
  const { title } = selection, sections = sectionsOf(selection);
  if (!sections.length) return dialog.close();
  setText(element("design-form-price"), "Budget: " + design?.budgetLine);
  if (sections.length !== forms.size || sections.some(({ text }) => !forms.has(text))) {
    forms.clear();
    element("design-fields").replaceChildren(...sections.map(({ text, part }) => {
      const form = make("div", "");
      forms.set(text, form);
      if (!part) return make("section", "", form);
      const about = text === title ? make("span", "quiet", part.help) : make("b", "", text);
      return make("section", "", make("div", "ends", about, removeButton(part, "Remove")), form);
    }));
  }
  for (const { text, fields } of sections)
    showFields(/** @type {HTMLElement} */ (forms.get(text)), fields, (path, value) => editDesign({ path, value }).catch(error => {
      if (dialog.open) throw error;
      complain(error);
    }));
}

/** @param {Selection} selected */
function openForm(selected) {
  if (!sectionsOf(selected).length) return notify(`There is no part on ${selected.title}. Choose a part first, and then its place.`);
  selection = selected;
  forms.clear();
  setText(element("design-form-title"), selected.title);
  refreshForm();
  dialog.show();
}

/** @param {string} path of a setting @param {string[]} groups */
const belongsTo = (path, groups) => groups.some(group => path.startsWith(`system.${group}.`));

/** @param {Placed["spot"]} spot */
function openSpot({ group, target }) {
  openForm({
    title: target ? `${group} → ${target}` : group,
    hasPart: ({ spot, groups }) => target ? spot.group === group && spot.target === target
      : [spot.group, spot.target, ...groups].includes(group),
    hasSetting: path => belongsTo(path, [target ? `${group}.calls.${target}` : group]),
  });
  return true;
}

/** @param {Placed} part */
function partChip(part) {
  const open = button(part.text, () => openForm({
    title: part.text, hasPart: ({ text }) => text === part.text, hasSetting: path => belongsTo(path, part.groups),
  }));
  open.title = "Change its settings";
  open.append(` · ${part.badge}`);
  open.classList.toggle("tunable", part.fields.length > 0);
  return make("li", "", open, removeButton(part, "×"));
}

/** @param {Design} [described] the editor's text */
export function showUsedParts(described) {
  design = described;
  const settings = design?.settings.length ?? 0, chips = design?.placed.map(partChip) ?? [];
  replaceControls(element("design-used"), chips.length ? chips : [make("li", "quiet", "No parts yet")]);
  element("design-settings").hidden = !settings;
  setText(element("design-settings"), `Settings (${settings})`);
  if (dialog.open) refreshForm();
}

/** @param {import("./types.js").Challenge} challenge */
export function openParts({ parts }) {
  showUsedParts();
  stage.onPick = openSpot;
  showPalette(element("design-palette"), parts.map(part => ({ ...part, tip: part.help })), {
    async choicesOf({ id }) {
      const order = currentOrder(), { choices } = await deskEngine().ask("designChoices", { ...order, part: id });
      return choices.map(choice => ({ ...choice, order }));
    },
    async apply({ id }, { position, order }, wish) {
      if (!isCurrent(order)) throw new Error("The design has changed. Choose the part again.");
      await editDesign({ part: id, choice: position, wish });
    },
  });
}

/** @returns {Promise<void>} once a value that was being typed is in the text */
export function closeForm() {
  if (dialog.contains(document.activeElement)) /** @type {HTMLElement} */ (document.activeElement).blur();
  dialog.close();
  return edits.catch(() => {});
}

// The form is not modal, so the click that closes it also reaches its target.
addEventListener("pointerdown", ({ target }) => {
  if (dialog.open && !dialog.contains(/** @type {Node} */ (target))) closeForm();
}, { capture: true });
dialog.addEventListener("keydown", ({ key }) => key === "Escape" && dialog.close());
element("design-settings").onclick = () => openForm({ title: "Settings", hasPart: () => false, hasSetting: () => true });
