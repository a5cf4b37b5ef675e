// Drafts a scenario from trace files. A Worker reads them, so they stay on this computer.
import { element, make, setText } from "../../export/player/support.js";
import { dialogOf, inputOf, messageOf, notify } from "./controls.js";
import { deskEngine, withEngine } from "./engine.js";
import { openNew } from "./session.js";

/** @typedef {import("./types.js").ImportReport} Report */

const SNIFFED_BYTES = 65536;
let work = new AbortController();

/** @param {File[]} files */
export async function hasTraces(files) {
  for (const one of files) {
    const file = new Uint8Array(await one.slice(0, SNIFFED_BYTES).arrayBuffer());
    if ((await deskEngine().ask("isTraces", { trace: "/tmp/head", file })).isTraces) return true;
  }
  return false;
}

/** @param {"start" | "running" | "complete"} state */
function showState(state, status = "", error = "") {
  element("import").dataset.state = state;
  setText(element("import-status"), status);
  setText(element("import-error"), error);
  setText(element("import-close"), state === "running" ? "Cancel" : "Close");
}

/** @param {Report} report */
function showReport(report) {
  const row = (/** @type {"th" | "td"} */ tag, /** @type {string[]} */ cells, style = "") =>
    make("tr", style, ...cells.map(cell => make(tag, "", cell)));
  element("import-report").replaceChildren(
    make("p", "", make("b", "", report.fit), make("br", ""), report.summary),
    make("dl", "", ...report.notes.flatMap(({ heading, items }) =>
      [make("dt", "", heading), make("dd", "", ...items.map(item => make("div", "", item)))])),
    make("p", "quiet", report.legend),
    make("table", "figures", row("th", report.columns),
      ...report.operations.map(({ cells, verdict }) => row("td", cells, verdict === "differs" ? "failing" : ""))));
  showState("complete", "Next, check the lines marked “assumed” under Edit, and try Weak points under Analyse.", report.run_error);
  element("import-open").onclick = () => {
    notify("");
    openNew(report.file_name, report.scenario);
  };
  element("import-open").focus();
}

/** Shows the latest report, or else what an import does. */
export function showImport() {
  if (!dialogOf("import").open) dialogOf("import").showModal();
}

/** @param {File[]} files */
export async function importTraces(files) {
  if (!files.length) return;
  work.abort();
  const mine = work = new AbortController();
  element("import-progress").removeAttribute("value");
  showState("running", "Reading");
  showImport();
  try {
    showReport(await withEngine(mine.signal, engine => engine.ask("importTraces", { files }, ({ text, share }) => {
      setText(element("import-status"), text);
      element("import-progress").setAttribute("value", String(share));
    })));
  } catch (error) {
    if (mine === work) showState("start", "", messageOf(error));
  }
}

element("import").addEventListener("close", () => dialogOf("import").open || work.abort());
element("import-choose").onclick = () => element("import-files").click();
element("import-files").onchange = () => {
  const input = inputOf("import-files");
  importTraces(Array.from(input.files ?? [])).finally(() => input.value = "");
};
