// The file that holds all of a student's work for a course. It is untrusted input.
import { isValidEntry, itemOf } from "../../../view/player/saved/entries.js";
import { isSameJson } from "../../../view/player/saved/entry_store.js";

/** @typedef {import("../../../view/player/saved/entries.js").Entry} Entry */
/** @typedef {{course: string, title: string, entries: Entry[]}} Backup */

const FORMAT_KEY = "orrery-work";
/** More than any browser's localStorage holds. */
export const MOST_BACKUP_BYTES = 50e6;

/** @param {Backup} backup */
export const backupText = backup => JSON.stringify({ [FORMAT_KEY]: 1, ...backup }, null, 2) + "\n";

/** @param {Blob} file */
export const isBackup = async file => new RegExp(`^\\s*{\\s*"${FORMAT_KEY}"`).test(await file.slice(0, 100).text());

/** @param {Uint8Array} bytes UTF-8, or UTF-16 with a byte order mark @returns {any} */
function parseJson(bytes) {
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  try {
    return JSON.parse(new TextDecoder(encoding, { fatal: true }).decode(bytes));
  } catch {
    throw new Error("it is not complete JSON in UTF-8. Choose a file from “Download all work”");
  }
}

/** @param {Uint8Array} bytes @returns {Backup} throws unless the whole file is valid */
export function readBackup(bytes) {
  if (bytes.length > MOST_BACKUP_BYTES) throw new Error(`it is larger than ${MOST_BACKUP_BYTES / 1e6} MB`);
  const { [FORMAT_KEY]: format, course, title, entries, ...rest } = Object(parseJson(bytes));
  if (typeof format === "number" && format > 1) throw new Error("it comes from a newer version of Orrery");
  if (format !== 1 || typeof course !== "string" || typeof title !== "string" || !Array.isArray(entries))
    throw new Error("it is not a file from “Download all work”");
  const [unknown] = Object.keys(rest), damaged = entries.findIndex(entry => !isValidEntry(Object(entry)));
  if (unknown) throw new Error(`it has the unknown key '${unknown.slice(0, 40)}'`);
  if (damaged >= 0) throw new Error(`its entry ${damaged + 1} is damaged`);
  return { course, title, entries };
}

/**
 * Adds the entries to the store, and replaces none of the work in progress.
 * @param {import("../../../view/player/saved/store.js").WorkStore} store @param {Entry[]} entries
 * @returns {string} what happened, for the student
 */
export function restoreEntries(store, entries) {
  const outcomes = entries.map(entry => {
    const { kind, name, value } = entry, present = store.read(kind, name);
    const hadVersion = kind === "version" && store.findVersion(value.of, itemOf(name), value.work);
    const added = store.add(entry, "From a backup");
    if (kind === "version") return hadVersion ? "Already here" : "Entries restored";
    if (added !== name) return "Kept as another version, because this browser has other text";
    if (!isSameJson(present, store.read(kind, name))) return "Entries restored";
    return isSameJson(present, value) ? "Already here" : "Answers and points left as this browser has them";
  });
  const counts = [...new Set(outcomes)].map(text => `${text}: ${outcomes.filter(one => one === text).length}.`);
  return counts.join(" ") || "The file contains no work.";
}
