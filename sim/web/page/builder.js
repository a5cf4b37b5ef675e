// The tab Edit: a palette, the list of the document's parts, and the settings of one part. Each action edits the text.
import { currentDiagram } from "../../export/player/run_scene.js";
import { element, make, setText } from "../../export/player/support.js";
import { view } from "../../export/player/view.js";
import { button, complain, shownTab, showTab } from "./controls.js";
import { replaceText } from "./editor.js";
import { deskEngine } from "./engine.js";
import { sayInPalette, showPalette } from "./palette.js";
import { cancelPlacing, makePlaceable, startPlacing } from "./placing.js";
import { currentOrder, isCurrent, session } from "./session.js";
import { showFields } from "./settings_form.js";
import { askForSketch, showSketch } from "./sketch.js";
import { addMark, board, isSameSpot, moveMarks, onSpotClick } from "./spots.js";
import { stage } from "./stage.js";

/**
 * @typedef {{heading: string, title: string, tiles: import("./palette.js").Tile[]}} Shelf
 * @typedef {{id: string, type: string, title: string, spot: import("./spots.js").Spot, canConnect: boolean, fields?: import("./settings_form.js").Field[]}} Part
 * @typedef {import("./placing.js").Choice & {request?: object}} Placement
 */

const CONNECTION = { id: "connection", name: "Connection", help: "One group uses another" };
const HEADINGS = { group: "Groups", link: "Connections", fault: "Faults", expectation: "Goals", scenario: "Whole run" };
const tab = element("build-tab"), palette = element("build-palette");
/** @type {Part[]} */
let parts = [];
/** @type {{id: string, form: HTMLElement, origin?: string} | undefined} The part whose settings are shown, and the tab that led to it. */
let opened;
/** @type {HTMLElement[]} */
let marks = [];
/** @type {Promise<string | void>} */
let edits = Promise.resolve();
/** @type {Promise<void> | undefined} */
let shelvesShown;
let refreshes = 0;

export const isBuilding = () => !tab.hidden && !element("desk").hidden;
const say = (/** @type {string} */ text, isError = false) => sayInPalette(palette, text, isError);

/**
 * Edits are made one after the other.
 * @param {object} request @returns {Promise<string | void>} what was done
 */
function edit(request, part = opened) {
  return edits = edits.catch(() => {}).then(async () => {
    const order = currentOrder(), answer = await deskEngine().ask("build", { ...order, cards: stage.cards, part: part?.id, ...request });
    if (!isCurrent(order)) throw new Error("The text has changed meanwhile. Try again.");
    if (part && answer.part !== undefined) Object.assign(part, { id: answer.part });
    if (answer.at !== undefined) session.next = { at: answer.at, plays: true };
    if (answer.text !== order.text) replaceText(answer.text);
    return answer.note;
  });
}

/** @param {{tile: string} | {from: string}} what @returns {Promise<Placement[]>} */
async function placementsOf(what) {
  const request = { ...what, at: Math.floor(view.now) }, { choices } = await deskEngine().ask("placements", { ...currentOrder(), ...request });
  return choices.map((one, choice) => ({ ...one, request: { ...request, edit: "place", choice } }));
}

/** @param {string} from @returns {import("./placing.js").Placeable<Placement>} */
const connectionFrom = from => ({ name: "The connection", prompt: `Connect ${from} to a highlighted card`, say,
  choices: () => openPart("").then(() => placementsOf({ from })), apply: ({ request }) => edit({ ...request }) });

/** @returns {Promise<Placement[]>} */
async function startsOfConnections() {
  const starts = parts.filter(({ canConnect }) => canConnect).map(({ spot }) => ({ spot, text: `a connection from ${spot.group}` }));
  if (!starts.length) throw new Error("First add a group that can use another, such as a client.");
  return starts;
}

/** @param {import("./palette.js").Tile[]} tiles */
function showTiles(tiles) {
  cancelPlacing();
  showPalette(palette, tiles, {
    choicesOf: tile => tile === CONNECTION ? startsOfConnections() : placementsOf({ tile: tile.id }),
    apply: (tile, { spot, request }, wish) => request ? edit({ ...request, wish })
      : startPlacing(palette.querySelectorAll("button")[tiles.indexOf(tile)], connectionFrom(spot.group)),
  });
}

async function showShelves() {
  const { shelves } = await deskEngine().ask("tiles", {}), more = make("select", "", Object.assign(new Option("More…", ""), { hidden: true }));
  shelves[0].tiles.push(CONNECTION);
  const show = (/** @type {number} */ chosen) => {
    main.forEach((one, i) => one.setAttribute("aria-pressed", String(i === chosen)));
    if (chosen < main.length) more.value = "";
    showTiles(shelves[chosen].tiles);
  };
  const main = shelves.filter(({ heading }) => !heading).map(({ title }, i) => button(title, () => show(i)));
  for (const label of new Set(shelves.slice(main.length).map(({ heading }) => heading)))
    more.append(Object.assign(make("optgroup", "", ...shelves.flatMap(({ heading, title }, i) => heading === label ? new Option(title, String(i)) : [])), { label }));
  more.setAttribute("aria-label", "More patterns and groups");
  more.onchange = () => show(Number(more.value));
  element("build-shelves").replaceChildren(...main, more);
  show(0);
}

// The buttons and dots are replaced only if the parts differ, so that a click or the focus is not lost.
function showParts() {
  const list = element("build-parts"), key = JSON.stringify(parts.map(({ id, title, canConnect }) => [id, title, canConnect]));
  if (list.dataset.key === key) return;
  list.dataset.key = key;
  list.replaceChildren(...partButtons(parts, openPart));
  for (const mark of marks) mark.remove();
  marks = parts.filter(({ canConnect }) => canConnect).map(({ spot }) => {
    const dot = make("button", "dot");
    dot.setAttribute("aria-label", dot.title = `Connect ${spot.group}`);
    return addMark(makePlaceable(dot, connectionFrom(spot.group)), spot);
  });
}

function showSettings() {
  const part = parts.find(({ fields }) => fields), mine = opened = part && opened, hadFocus = element("build-part").contains(document.activeElement);
  element("build-add").hidden = Boolean(part);
  element("build-part").hidden = !part;
  document.querySelector("#spots .chosen")?.remove();
  if (!part || !mine) return void (hadFocus && element("build-shelves").querySelector("button")?.focus());
  addMark(make("div", "chosen"), part.spot);
  setText(element("part-title"), part.title);
  element("part-duplicate").hidden = part.type !== "group";
  element("part-remove").hidden = part.type === "scenario";
  setText(element("part-remove"), part.type === "link" ? "Disconnect" : "Remove");
  showFields(mine.form, part.fields ?? [], (path, value) => edit({ edit: "set", path, value }, mine));
  if (mine.form.isConnected) return;
  element("part-form").replaceChildren(mine.form);
  element("part-title").focus();
  tab.scrollTop = 0;
}

async function refresh() {
  const turn = ++refreshes, order = currentOrder();
  document.body.classList.toggle("building", isBuilding());
  if (!isBuilding()) {
    opened = undefined;
    return showSketch();
  }
  // A pattern's diagram has no places to build on.
  if (view.run && currentDiagram()) Object.assign(view, { diagram: "stage" }).draw();
  await (shelvesShown = shelvesShown ?? showShelves());
  const answer = await deskEngine().ask("parts", { ...order, part: opened?.id });
  // A completed sketch stays until its run has a picture.
  const sketch = !answer.canRun || (board.sketch && !isCurrent(session.shown?.order)) ? await askForSketch(order) : undefined;
  if (turn !== refreshes) return;
  parts = answer.parts;
  document.body.classList.toggle("incomplete", !answer.canRun);
  showSketch(sketch);
  showParts();
  showSettings();
  moveMarks();
}

/** @param {string} id empty for the palette */
async function openPart(id, origin = opened?.origin) {
  if (id) cancelPlacing();
  if (id === (opened?.id ?? "")) return;
  opened = id ? { id, form: make("div", ""), origin } : undefined;
  await refresh();
}

/** @param {string} id of a part. Closing its settings returns to the tab that is open now. */
export function showPartSettings(id) {
  const origin = shownTab();
  showTab("build-tab");
  return openPart(id, origin);
}

/** @param {Part[]} all @param {(id: string) => unknown} choose @returns {HTMLElement[]} the terms and descriptions of a list */
export const partButtons = (all, choose) => Object.entries(HEADINGS).flatMap(([type, heading]) => {
  const buttons = all.filter(part => part.type === type).map(({ id, title }) => Object.assign(button(title || id, () => choose(id)), { name: id }));
  return buttons.length ? [make("dt", "quiet", heading), make("dd", "", ...buttons)] : [];
});

async function closePart() {
  const id = opened?.id, origin = opened?.origin;
  await openPart("");
  if (origin) showTab(origin);
  Array.from(element(origin ?? "build-parts").querySelectorAll("button")).find(({ name }) => name === id)?.focus({ preventScroll: true });
  tab.scrollTop = 0;
}

const act = (/** @type {string} */ name) => edit({ edit: name }).then(note => say(note ?? ""), complain);

element("part-close").onclick = closePart;
element("part-remove").onclick = () => act("remove");
element("part-duplicate").onclick = () => act("duplicate");
element("build-arrange").onclick = () => act("arrange");
element("build-part").onkeydown = ({ key, target }) => {
  if (key === "Escape") closePart();
  if (key === "Delete" && target === element("part-title") && !element("part-remove").hidden) act("remove");
};
onSpotClick(spot => {
  const part = isBuilding() && (parts.find(one => isSameSpot(one.spot, spot)) ?? parts.find(one => one.spot.group === spot.group));
  if (part) openPart(part.id);
  return Boolean(part);
});
addEventListener("tab", cancelPlacing);
for (const name of ["tab", "edited"]) addEventListener(name, () => say(""));
for (const name of ["tab", "edited", "ran"]) addEventListener(name, refresh);
new ResizeObserver(() => board.sketch && refresh()).observe(element("scene-box"));
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", refresh);
