// A student's work for one course. The live page and the lessons share it, and change work only through it.
//
// One rule keeps work: whatever replaces or deletes it first keeps it as a version. So do a save and a check. An edit
// changes the work in place, but the first edit after opening keeps what was there.
import { currentForm, itemOf } from "./entries.js";
import { EntryStore, isSameJson, randomName, storedJson } from "./entry_store.js";

/** @typedef {import("./entries.js").Entry} Entry */
/** @typedef {import("./entries.js").Version} Version */
/** @typedef {import("./entries.js").Work} Work */

/** The item of every draft's versions. No item of a course has a colon in its name. */
export const DRAFTS = "draft:";
// Versions leave room for this many characters of present work.
const PRESENT_WORK_RESERVE = 100000;

/**
 * A draft's variant and the name of its run are no work.
 * @param {keyof Work} of @param {any} one @param {any} other
 */
export const isSameWork = (of, one, other) =>
  of === "draft" ? one?.text === other?.text && one?.scenario === other?.scenario : isSameJson(one, other);

export class WorkStore extends EntryStore {
  /** @param {string} course its id */
  constructor(course) {
    super(course);
    /** @type {WeakSet<object>} the values that edit() has written */
    this.edits = new WeakSet();
  }

  /** @param {string} [item] by default all @returns {{name: string, value: Version}[]} the latest first */
  versions(item) {
    return this.list("version", item).map(currentForm).sort((a, b) => b.value.time - a.value.time);
  }

  /** @param {keyof Work} of @param {string} name of the work @param {unknown} work */
  findVersion(of, name, work) {
    return this.versions(of === "draft" ? DRAFTS : name).find(({ value }) => value.of === of && isSameWork(of, value.work, work));
  }

  /**
   * Equal work is kept once, with its latest reason and its latest check.
   * @param {string} name of the work @param {Omit<Version, "time"> & {time?: number}} version
   * @returns {string} the name of its entry
   */
  keep(name, { of, work, reason, time = Date.now(), check }) {
    const same = this.findVersion(of, name, work), added = { of, work, reason, time, check };
    const [older, newer] = same && same.value.time > time ? [added, same.value] : [same?.value, added];
    const kept = same?.name ?? `${of === "draft" ? DRAFTS : name}/${randomName()}`;
    this.write("version", kept, { ...newer, check: newer.check ?? older?.check }, PRESENT_WORK_RESERVE);
    return kept;
  }

  /** @param {keyof Work} of @param {string} name @returns {Entry[]} those that the present work consists of */
  entriesOf(of, name) {
    if (of === "answers") return this.list("answer", name);
    const value = this.read(of, name);
    return value ? [{ kind: of, name, value }] : [];
  }

  /** @template {keyof Work} Type @param {Type} of @param {string} name @returns {Work[Type] | undefined} */
  present(of, name) {
    const entries = this.entriesOf(of, name);
    return of === "answers" && entries.length ? /** @type {any} */ (Object.fromEntries(entries.map(one => [one.name, one.value])))
      : entries[0]?.value;
  }

  /**
   * Throws, and changes nothing, if the present work is stored but its version cannot be.
   * @param {keyof Work} of @param {string} name @param {any} work undefined deletes it
   * @param {string} reason names the version of the present work
   */
  replace(of, name, work, reason) {
    const entries = this.entriesOf(of, name), present = this.present(of, name);
    if (isSameWork(of, present, work)) return;
    if (present) {
      const kept = this.keep(name, { of, work: present, reason });
      if (!storedJson(this.keyOf("version", kept)) && entries.some(one => storedJson(this.keyOf(one.kind, one.name)))) {
        this.remove("version", kept);
        throw new Error("Nothing was changed, because this browser has no room to keep the present version. "
          + "Under “Your work”, download all work, and then delete earlier versions.");
      }
    }
    const written = !work ? {} : of === "answers" ? work : { [name]: work }, kind = of === "answers" ? "answer" : of;
    for (const one of entries) if (!(one.name in written)) this.remove(kind, one.name);
    for (const [key, value] of Object.entries(written)) this.write(kind, key, value);
  }

  /**
   * Writes only over the value that the caller has seen. If another page has changed it since, both are kept.
   * @param {"homework" | "draft"} kind @param {string} name @param {any} value
   * @param {any} seen the object that the caller has read, or has last passed as `value`
   * @returns {string} the name that the value now has
   */
  edit(kind, name, value, seen) {
    if (!this.stillHas(kind, name, seen)) return this.add({ kind, name, value }, "From another tab");
    if (seen && !this.edits.has(seen) && !this.findVersion(kind, name, seen))
      this.keep(name, { of: kind, work: seen, reason: "Before further edits" });
    this.edits.add(value);
    this.write(kind, name, value);
    return name;
  }

  /**
   * Replaces nothing. If the name is taken, homework becomes a version, a draft gets another name, and anything else yields.
   * @param {Entry} entry @param {string} reason for such a version @returns {string} the name that the value now has
   */
  add(entry, reason) {
    const { kind, name, value } = currentForm(entry), present = this.read(kind, name);
    if (kind === "version") return this.keep(itemOf(name), value);
    if (!present) this.write(kind, name, value);
    if (!present || isSameJson(present, value)) return name;
    if (kind === "homework") return this.keep(name, { of: kind, work: value, reason });
    if (kind !== "draft") return name;
    return this.findDraft(value)?.name ?? this.add({ kind, name: randomName(), value }, reason);
  }

  /** @param {Work["draft"]} work */
  findDraft(work) {
    return this.list("draft").find(({ value }) => isSameWork("draft", value, work));
  }
}
