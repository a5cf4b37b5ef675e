// The file of a scenario or a design on the user's disk.
import { gallery } from "./controls.js";
import { deskEngine } from "./engine.js";

/** @param {File} file The loader decodes its bytes, and refuses it if it is too long. */
export async function readScenarioFile(file) {
  const bytes = new Uint8Array(await file.slice(0, gallery.mostBytes + 1).arrayBuffer());
  return (await deskEngine().ask("read", { scenario: file.name, trace: file.name, file: bytes })).text;
}

/** @param {string} scenario its name or path @returns {string} the name under which it is saved */
export const fileNameOf = scenario => scenario.replace(/^.*\/|\.ya?ml$/g, "") + ".yaml";
