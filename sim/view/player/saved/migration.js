// Opens the work of earlier releases. What was saved under other keys is copied, and those entries are never deleted.
import { checksumOf, isValidEntry } from "./entries.js";
import { storedJson, withStorage } from "./entry_store.js";
import { WorkStore } from "./store.js";

/**
 * @typedef {object} CourseIdentity
 * @property {string} id
 * @property {boolean} isDerived whether the course file states no id
 * @property {string[]} traits digests of its title and of its file's folder
 */

/** @typedef {import("./entries.js").Entry & {key: string}} OldEntry */

/** @param {string} folder @returns {string} without the revision that Moodle raises at each update of a resource */
const withoutRevision = folder => folder.replace(/(\/mod_\w+\/content\/)\d+\//, "$1");

/**
 * Version 0.4.0 stored homework by the site's path, and drafts for the whole host.
 * @param {string} folder @returns {OldEntry[]} the latest revision first
 */
function releasedEntries(folder) {
  const keys = (withStorage(Object.keys) ?? []).sort((a, b) => b.localeCompare(a, "en", { numeric: true }));
  return keys.flatMap(/** @returns {OldEntry[]} */ key => {
    if (key.startsWith("orrery-draft:")) return [{ key, kind: "draft", name: key, value: storedJson(key) }];
    const [, path = "", name] = key.match(/^orrery-homework:(.*\/)(.+)/) ?? [];
    return withoutRevision(path) === folder ? [{ key, kind: "homework", name, value: storedJson(key) }] : [];
  }).filter(isValidEntry);
}

/** @param {WorkStore} store @returns {OldEntry[]} */
const keyedEntries = store => store.entries().map(entry => ({ ...entry, key: store.keyOf(entry.kind, entry.name) }));

/** @param {CourseIdentity} course @param {string} home the site's first page, relative to this page */
export function openWorkStore({ id, isDerived, traits }, home) {
  const store = new WorkStore(id), folder = withoutRevision(new URL(".", new URL(home, location.href)).pathname);
  for (const best of store.list("best")) if (store.isSaved("version", store.add(best, ""))) store.remove("best", best.name);
  // `copied` has the checksum of each old entry, so a copy that the student has edited or deleted does not return.
  const recordKey = "orrery-site:" + folder, record = storedJson(recordKey), copied = { ...record?.copied };
  // A derived id changes with the course's title or folder, which must not hide the work.
  const isRenamed = record?.isDerived && record.id !== id && traits.some((trait, k) => trait === record.traits?.[k]);
  const renamed = isRenamed ? keyedEntries(new WorkStore(record.id)) : [];
  for (const { key, kind, name, value } of [...renamed, ...releasedEntries(folder)]) {
    if (copied[key] === checksumOf(value)) continue;
    const isAncestor = [copied[key], copied[store.keyOf(kind, name)]].includes(checksumOf(store.read(kind, name)));
    if (isAncestor && kind !== "version") store.write(kind, name, value);
    else store.add({ kind, name, value }, "From an earlier edition of the site");
    copied[key] = checksumOf(value);
  }
  if (!store.unsaved.size)
    withStorage(storage => storage.setItem(recordKey, JSON.stringify({ id, isDerived, traits, copied })));
  return store;
}
