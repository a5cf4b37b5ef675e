// Drafts a scenario from trace files. A Worker reads them, so they stay on this computer.
// The presenter, screens::TraceImport, is in the desk engine.
import { element } from "../../../view/player/support.js";
import { complain, dialogOf, inputOf, messageOf, notify } from "./controls.js";
import { deskEngine, withEngine } from "./engine.js";
import { PartView } from "./part_view.js";
import { openNew } from "./session.js";

const SNIFFED_BYTES = 65536;
let work = new AbortController();
/** @type {File[]} */
let latestFiles = [];
let keepsNames = false;

/** @param {File[]} files */
export async function hasTraces(files) {
  for (const one of files) {
    const file = new Uint8Array(await one.slice(0, SNIFFED_BYTES).arrayBuffer());
    if ((await deskEngine().ask("isTraces", { trace: "/tmp/head", file })).isTraces) return true;
  }
  return false;
}

const act = (/** @type {string} */ id) => void tell({ act: id });
const body = new PartView(element("import-body"), act), foot = new PartView(element("import-foot"), act);

/** @param {object} event as on_import_screen() reads it */
async function tell(event) {
  const answer = await deskEngine().ask("importScreen", { ...event }).catch(complain);
  if (!answer) return;
  body.draw(answer.view.body);
  foot.draw(answer.view.foot);
  keepsNames = answer.keepsNames;
  if (answer.wish === "importAgain") void importTraces(latestFiles);
  if (answer.wish === "chooseFiles") element("import-files").click();
  if (answer.wish === "close" || answer.draft) dialogOf("import").close();
  if (answer.draft) {
    notify("");
    openNew(answer.draft.name, answer.draft.text);
  }
}

/** @param {object} event that changes the next step, which then gets the focus */
async function present(event) {
  if (!dialogOf("import").open) dialogOf("import").showModal();
  await tell(event);
  element("import-foot").querySelector("button.strong")?.closest("button")?.focus();
}

/** Shows the latest report, or else what an import does. */
export const showImport = () => present({});

/** @param {File[]} files */
export async function importTraces(files) {
  if (!files.length) return;
  latestFiles = files;
  work.abort();
  const { signal } = work = new AbortController();
  present({ start: true });
  const result = await withEngine(signal, engine => engine.ask("importTraces", { files, keepsNames }, progress => void tell({ progress })))
    .then(report => ({ report }), error => ({ failure: messageOf(error) }));
  if (!signal.aborted) await present(result);
}

element("import").addEventListener("close", () => {
  if (dialogOf("import").open) return;
  work.abort();
  tell({ cancel: true });
});
element("import-files").onchange = () => {
  const input = inputOf("import-files");
  importTraces(Array.from(input.files ?? [])).finally(() => input.value = "");
};
