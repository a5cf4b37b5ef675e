// A student's work for one course, in localStorage. The live page and the lessons share it.
import { DESIGN_FILE, ENTRY_KINDS, isBetterDesign, isValidEntry, itemOf } from "./entries.js";

/** @typedef {import("./entries.js").Saved} Saved */
/** @typedef {import("./entries.js").Entry} Entry */

/**
 * A browser can refuse any access to its storage.
 * @template Result
 * @param {(storage: Storage) => Result} access @returns {Result | undefined} undefined if it throws
 */
export function withStorage(access) {
  try {
    return access(localStorage);
  } catch {
    return undefined;
  }
}

/** @param {string} key @returns {any} */
export const storedJson = key => withStorage(storage => JSON.parse(storage.getItem(key) ?? ""));
export const randomName = () => Math.random().toString(36).slice(2);
/** @param {unknown} a @param {unknown} b */
export const isSameJson = (a, b) => JSON.stringify(a) === JSON.stringify(b);

export class WorkStore {
  /** @param {string} course its id */
  constructor(course) {
    this.prefix = `orrery-work:${course}:`;
    /**
     * By key: what the browser has refused to store, and the stored value that it should have replaced.
     * @type {Map<string, {value: unknown, base: unknown}>}
     */
    this.unsaved = new Map();
    /** @type {Promise<boolean> | undefined} */
    this.persistence = undefined;
  }

  /** @param {keyof Saved} kind @param {string} name */
  keyOf(kind, name) {
    return `${this.prefix}${kind}:${name}`;
  }

  /**
   * @template {keyof Saved} Kind
   * @param {Kind} kind @param {string} name @returns {Saved[Kind] | undefined}
   */
  read(kind, name) {
    const key = this.keyOf(kind, name), value = this.unsaved.get(key)?.value ?? storedJson(key);
    return isValidEntry({ kind, name, value }) ? value : undefined;
  }

  /**
   * @template {keyof Saved} Kind
   * @param {Kind} kind @param {string} [item] limits the list to one exercise or lesson
   * @returns {{kind: Kind, name: string, value: Saved[Kind]}[]}
   */
  list(kind, item) {
    const prefix = this.keyOf(kind, ""), keys = new Set([...withStorage(Object.keys) ?? [], ...this.unsaved.keys()]);
    return [...keys].filter(key => key.startsWith(prefix)).sort().flatMap(key => {
      const name = key.slice(prefix.length), value = (!item || itemOf(name) === item) && this.read(kind, name);
      return value ? [{ kind, name, value }] : [];
    });
  }

  /** @returns {Entry[]} */
  entries() {
    return ENTRY_KINDS.flatMap(kind => this.list(kind));
  }

  /**
   * @template {keyof Saved} Kind
   * @param {Kind} kind @param {string} name @param {Saved[Kind]} value
   * @returns {boolean} false if the value lasts only until the page is closed
   */
  write(kind, name, value) {
    const key = this.keyOf(kind, name), { base } = this.unsaved.get(key) ?? { base: storedJson(key) };
    this.unsaved.set(key, { value, base });
    withStorage(storage => {
      storage.setItem(key, JSON.stringify(value));
      this.unsaved.delete(key);
      this.requestPersistence();
    });
    return this.isSaved(kind, name);
  }

  /**
   * Writes only over the value that the caller has seen. If another page has changed it since, both are kept.
   * @template {keyof Saved} Kind
   * @param {Kind} kind @param {string} name @param {Saved[Kind]} value @param {Saved[Kind] | undefined} seen
   * @returns {string} the name that the value now has
   */
  replace(kind, name, value, seen) {
    const key = this.keyOf(kind, name), pending = this.unsaved.get(key);
    if (pending && !isSameJson(pending.base, storedJson(key))) this.unsaved.delete(key);
    if (!isSameJson(this.read(kind, name), seen)) return this.add({ kind, name, value });
    this.write(kind, name, value);
    return name;
  }

  /**
   * If the name is taken, a text gets another name, and a check or answer yields to the present one. Of two best designs,
   * the better one stays; one for another text of the challenge becomes a version.
   * @param {Entry} entry @returns {string} the name that the value now has
   */
  add({ kind, name, value }) {
    const present = this.read(kind, name);
    const best = kind === "best" && this.read(kind, name);
    if (!present || (best && best.challenge === value.challenge && isBetterDesign(value, best))) this.write(kind, name, value);
    if (best && best.challenge !== value.challenge && best.text !== value.text)
      return this.addVersion(name, { [DESIGN_FILE]: value.text });
    if (!present || isSameJson(present, value) || !["homework", "version", "draft"].includes(kind)) return name;
    return this.addCopy(kind === "draft" ? kind : "version", itemOf(name), value);
  }

  /** @param {string} exercise @param {Saved["version"]} files @returns {string} the version's name */
  addVersion(exercise, files) {
    return this.addCopy("version", exercise, files);
  }

  /** @param {"version" | "draft"} kind @param {string} item @param {any} value @returns {string} its name */
  addCopy(kind, item, value) {
    const copy = this.list(kind, item).find(one => isSameJson(one.value, value))?.name ?? `${item}/${randomName()}`;
    this.write(kind, copy, value);
    return copy;
  }

  /** @param {keyof Saved} kind @param {string} name */
  remove(kind, name) {
    this.unsaved.delete(this.keyOf(kind, name));
    withStorage(storage => storage.removeItem(this.keyOf(kind, name)));
  }

  /** @param {keyof Saved} kind @param {string} name */
  isSaved(kind, name) {
    return !this.unsaved.has(this.keyOf(kind, name));
  }

  /** @returns {Promise<boolean>} whether the browser promises not to evict the work. It is asked once for each page. */
  requestPersistence() {
    this.persistence = this.persistence ?? Promise.resolve(navigator.storage?.persist?.() ?? false).catch(() => false);
    return this.persistence;
  }

  /** @param {() => void} listener called when another page may have changed the work */
  watch(listener) {
    addEventListener("storage", ({ key }) => key?.startsWith(this.prefix) && listener());
    // A page in the back-forward cache misses the storage events.
    addEventListener("pageshow", ({ persisted }) => persisted && listener());
  }
}
