// The entries of one course in localStorage. What the browser refuses to store lasts until the page is closed.
import { ENTRY_KINDS, isValidEntry, itemOf } from "./entries.js";

/** @typedef {import("./entries.js").Saved} Saved */
/** @typedef {import("./entries.js").Entry} Entry */

const ROOM_KEY = "orrery-room";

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

export class EntryStore {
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
   * @param {number} [reserve] the number of characters for which the storage must still have room afterwards
   */
  write(kind, name, value, reserve = 0) {
    const key = this.keyOf(kind, name), { base } = this.unsaved.get(key) ?? { base: storedJson(key) };
    this.unsaved.set(key, { value, base });
    withStorage(storage => {
      const text = JSON.stringify(value);
      if (reserve) {
        storage.setItem(ROOM_KEY, " ".repeat(text.length + reserve));
        storage.removeItem(ROOM_KEY);
      }
      storage.setItem(key, text);
      this.unsaved.delete(key);
      this.requestPersistence();
    });
  }

  /**
   * Whether the entry still has the value that the caller has seen. Another page may have changed it.
   * @param {keyof Saved} kind @param {string} name @param {unknown} seen
   */
  stillHas(kind, name, seen) {
    const key = this.keyOf(kind, name), pending = this.unsaved.get(key);
    if (pending && !isSameJson(pending.base, storedJson(key))) this.unsaved.delete(key);
    return isSameJson(this.read(kind, name), seen);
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
