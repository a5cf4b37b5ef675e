// A student's files for an exercise or a challenge.
import { strToU8, zipSync } from "fflate";
import { isSameJson } from "../../../view/player/saved/entry_store.js";
import { download, notify } from "./controls.js";
import { store } from "./course.js";

/** @typedef {import("./types.js").Files} Files */

export const KEPT_NOTE = "The previous version is under “Your work”.";

/** @param {string} scenario @returns {string | undefined} the exercise of which it is a stage */
export const exerciseOf = scenario => scenario.match(/^exercises\/([^/]+)\//)?.[1];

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

/** The files in an editor. Nothing is stored until the student changes, checks or downloads them. */
export class Homework {
  /** @param {string} name @param {Files} start */
  constructor(name, start) {
    this.name = name;
    this.start = start;
    /** The stored files that the editor's text is based on. */
    this.seen = store.read("homework", name);
  }

  /** @returns {Files} */
  files() {
    return { ...this.start, ...this.seen };
  }

  /** @returns {boolean} whether another page or a restore has changed the files */
  refresh() {
    const stored = store.read("homework", this.name);
    if (!stored || isSameJson(stored, this.seen)) return false;
    this.seen = stored;
    return true;
  }

  /** @param {Files} files @returns {boolean} false if another tab has saved newer work, which the editor must now show */
  edit(files) {
    if (isSameJson(files, this.seen)) return true;
    if (store.edit("homework", this.name, files, this.seen) === this.name) {
      this.seen = files;
      return true;
    }
    this.seen = store.read("homework", this.name);
    notify("Another tab has saved newer work, which is now shown. The text from this tab is under “Your work”.", true);
    return false;
  }

  /** @param {Files} files @param {string} reason names the version of the present ones */
  replace(files, reason) {
    store.replace("homework", this.name, files, reason);
    this.seen = files;
  }

  /** @param {string} reason @returns {Files} the present ones, which now have a version */
  keep(reason) {
    const work = this.files();
    store.keep(this.name, { of: "homework", work, reason });
    return work;
  }

  download() {
    downloadFiles(this.name, this.keep("Downloaded"));
  }

  /** Stores the files even if they are the start, because the author can change that. @returns {Files} */
  beginCheck() {
    const files = this.keep("Checked");
    this.edit(files);
    return files;
  }

  /** @param {Files} work as beginCheck() gave it @param {import("./marks.js").SavedCheck} check */
  saveCheck(work, check) {
    store.write("check", this.name, check);
    store.keep(this.name, { of: "homework", work, reason: "Checked", check });
  }
}

addEventListener("beforeunload", event => hasUnsavedWork() && event.preventDefault());
