// A student's files for each exercise, in the browser's storage.

/** @typedef {import("./types.js").Files} Files */

/**
 * What the browser has refused to store.
 * @type {Map<string, Files>}
 */
const unsaved = new Map();

/** @param {string} exercise @returns {string} two courses on one server have separate keys */
export const workKey = exercise => `orrery-homework:${location.pathname.replace(/[^/]*$/, "")}${exercise}`;

/** @param {string} scenario @returns {string | undefined} the exercise of which it is a stage */
export const exerciseOf = scenario => scenario.match(/^exercises\/([^/]+)\//)?.[1];

/** @param {import("./types.js").Exercise} exercise @returns {Files} */
export function workOf({ name, skeletons }) {
  try {
    return { ...skeletons, ...unsaved.get(name) ?? JSON.parse(localStorage.getItem(workKey(name)) ?? "") };
  } catch {
    return skeletons;
  }
}

/** @param {string} exercise @param {Files} files @returns {boolean} false if they last only until the page is closed */
export function storeWork(exercise, files) {
  try {
    localStorage.setItem(workKey(exercise), JSON.stringify(files));
    unsaved.delete(exercise);
  } catch {
    unsaved.set(exercise, files);
  }
  return !unsaved.has(exercise);
}

addEventListener("beforeunload", event => unsaved.size && event.preventDefault());
