// A student's files for each exercise.
import { strToU8, zipSync } from "fflate";
import { download } from "./controls.js";
import { store } from "./course.js";

/** @typedef {import("./types.js").Files} Files */

/** @param {string} scenario @returns {string | undefined} the exercise of which it is a stage */
export const exerciseOf = scenario => scenario.match(/^exercises\/([^/]+)\//)?.[1];

/** @param {import("./types.js").Exercise} exercise @returns {Files} */
export const workOf = ({ name, skeletons }) => ({ ...skeletons, ...store.read("homework", name) });

/**
 * Saves the file to hand in, or an archive of several.
 * @param {string} exercise @param {Files} work
 */
export function downloadFiles(exercise, work) {
  const files = Object.entries(work);
  if (files.length === 1) download(...files[0]);
  else download(exercise + ".zip", zipSync(Object.fromEntries(files.map(([name, text]) => [name, strToU8(text)]))));
}

/** @param {string} [exercise] by default all */
export const storedPrograms = exercise => [...store.list("homework", exercise), ...store.list("version", exercise)];

/** @param {string} [exercise] by default all */
export const hasUnsavedWork = exercise =>
  store.unsaved.size > 0 && storedPrograms(exercise).some(({ kind, name }) => !store.isSaved(kind, name));

addEventListener("beforeunload", event => hasUnsavedWork() && event.preventDefault());
