// The drop-down "Run". The list is the presenter screens::RunList in the desk engine, which names its entries.
import { element, setText } from "../../../view/player/support.js";
import { replaceControls } from "./control_lists.js";
import { button } from "./controls.js";
import { showRunOf } from "./copies.js";
import { nameDraft } from "./drafts.js";
import { deskEngine } from "./engine.js";
import { connectMenu } from "./menu.js";
import { isCurrent, session } from "./session.js";

/** @typedef {import("./types.js").ListedRun} ListedRun */

/** @type {object[]} every run since the document was opened, so that another Worker can take over */
let runs = [];
/** @type {{engine?: import("./engine.js").Engine, count: number}} the Worker that has the list, and how many runs it has */
let told = { count: 0 };
/** @type {Promise<ListedRun[]>} */
let listed = Promise.resolve([]);

/** The entries at the time of the shown run. */
export const listedRuns = () => listed;

/** @param {ListedRun[]} entries */
function showEntries(entries) {
  setText(element("run-name"), entries.find(({ isShown }) => isShown)?.name ?? "none yet");
  replaceControls(element("run-list"), entries.map(({ name, order, document, isShown }) => {
    const entry = button(name, () => showRunOf(document, order));
    entry.setAttribute("aria-current", String(isShown));
    return entry;
  }));
}

async function addShownRun() {
  if (!session.shown || session.task) return;
  const { id, parent, order, document, title } = session.shown, engine = deskEngine(), isNew = told.engine !== engine;
  runs.push({ id, parent, order, document, title });
  const added = runs.slice(isNew ? 0 : told.count);
  told = { engine, count: runs.length };
  listed = engine.ask("runList", { isNew, added, shown: id }).then(({ entries }) => entries);
  const entries = await listed;
  if (session.shown?.id !== id) return;
  showEntries(entries);
  if (session.draft && parent !== undefined && isCurrent(order) && order.variant === session.draft.value.variant)
    nameDraft(session.draft, entries.find(({ isShown }) => isShown)?.name);
}

connectMenu(element("runs"), element("run-list"));
addEventListener("ran", addShownRun);
addEventListener("closed", () => {
  [runs, told] = [[], { count: 0 }];
  showEntries([]);
});
