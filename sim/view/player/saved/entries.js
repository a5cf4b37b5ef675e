// The kinds of saved work. Stored entries and backup files are untrusted, so both are checked here.

/**
 * @typedef {object} SavedCheck
 * @property {string} files checksum of the student's files
 * @property {string} exercise digest of the stages
 * @property {string} status
 * @property {number} [points] of a design, unless the check was undecided
 * @property {number} [price] of a design
 * @property {string} [progress] what a challenge's card says about the checked design
 * @property {string} [withoutForbidden] what a design would earn without its forbidden change
 * @property {{id: string, status: string, points: ?number, seed: ?string, reason: string, summary?: string,
 *   watchable?: boolean}[]} stages
 */

/**
 * What a user makes, by its type.
 * @typedef {object} Work
 * @property {Saved["homework"]} homework a program or a design
 * @property {Omit<Saved["draft"], "edited">} draft
 * @property {Record<string, Saved["answer"]>} answers all of one lesson, by the names of their entries
 */

/**
 * An earlier state of some work.
 * @typedef {object} Version
 * @property {keyof Work} of
 * @property {any} work
 * @property {string} reason why it was kept, such as "Before Reset"
 * @property {number} time in milliseconds since 1970; 0 if it is unknown
 * @property {SavedCheck} [check] the latest one of exactly this work
 */

/**
 * The value of each kind.
 * @typedef {object} Saved
 * @property {Record<string, string>} homework the student's files, named EXERCISE
 * @property {Version} version named ITEM/RANDOM
 * @property {SavedCheck} check the latest complete check, named EXERCISE
 * @property {{text: string, points: number, price: number, status: string, challenge: string}} best a design of
 *   version 0.5.0, named CHALLENGE. currentForm() turns it into a version
 * @property {{count: number}} hints how many the student has read, named CHALLENGE
 * @property {{chosen: ?string[], solver?: "student" | "lesson"}} answer to a question or task, named LESSON/CHECKSUM
 * @property {{scenario: string, variant: string, text: string, edited: number, title?: string}} draft an edited
 *   scenario, with the name of its run
 */

/** @typedef {{kind: keyof Saved, name: string, value: any}} Entry */

export const DESIGN_FILE = "design.yaml";

/** @param {unknown} values */
const areTexts = values => Array.isArray(values) && values.every(value => typeof value === "string");
/** @param {object} files */
const areFiles = files => !Array.isArray(files) && Object.keys(files).length > 0 && areTexts(Object.values(files))
  && !Object.keys(files).some(name => /^$|^\/|\.\.[/\\]/.test(name));
/** @param {any} stage */
const isGradedStage = stage => areTexts([stage?.id, stage?.status, stage?.seed ?? "", stage?.reason, stage?.summary ?? ""])
  && Number.isFinite(stage.points ?? 0);

/** @param {keyof Saved} kind @param {unknown} value @param {string} name */
const isValidAs = (kind, value, name = "item") => isValidEntry({ kind, name, value });

/** @param {Version} version @returns {boolean} */
function isVersion({ of, work, reason, time, check }) {
  if (!areTexts([reason]) || !Number.isFinite(time) || Object(work) !== work) return false;
  if (check !== undefined && !isValidAs("check", check)) return false;
  if (of === "answers") return Object.entries(work).every(([name, answer]) => isValidAs("answer", answer, name));
  return of === "draft" ? isValidAs(of, { ...work, edited: time }) : of === "homework" && isValidAs(of, work);
}

/** @type {Record<keyof Saved, (value: any) => boolean>} */
const VALIDATORS = {
  homework: areFiles,
  version: value => isVersion(value) || areFiles(value),
  check: ({ files, exercise, status, progress, points = 0, price = 0, stages }) =>
    areTexts([files, exercise, status, progress ?? ""]) && [points, price].every(Number.isFinite)
    && Array.isArray(stages) && stages.every(isGradedStage),
  best: ({ text, points, price, status, challenge }) =>
    areTexts([text, status, challenge]) && [points, price].every(Number.isFinite),
  hints: ({ count }) => Number.isInteger(count) && count >= 0,
  answer: ({ chosen, solver }) =>
    (chosen === null || areTexts(chosen)) && [undefined, "student", "lesson"].includes(solver),
  draft: ({ scenario, variant, text, edited, title }) =>
    areTexts([scenario, variant, text, title ?? ""]) && Number.isFinite(edited),
};

export const ENTRY_KINDS = /** @type {(keyof Saved)[]} */ (Object.keys(VALIDATORS));

/** @param {Entry} entry @returns {boolean} */
export const isValidEntry = ({ kind, name, value }) => ENTRY_KINDS.includes(kind) && typeof name === "string"
  && /^[\w:./-]{1,400}$/.test(name) && Object(value) === value && !Array.isArray(value) && VALIDATORS[kind](value);

/**
 * Version 0.5.0 stored a version as bare files, and a challenge's best design apart from the versions.
 * @param {Entry} entry a valid one @returns {Entry} the same object if it needs no migration
 */
export function currentForm(entry) {
  const { kind, name, value } = entry;
  if (kind === "version" && !isVersion(value))
    return { kind, name, value: { of: "homework", work: value, reason: "Replaced by other files", time: 0 } };
  if (kind !== "best") return entry;
  const { text, points, price, status, challenge } = value, work = { [DESIGN_FILE]: text };
  const check = { files: filesChecksum(work), exercise: challenge, status, progress: status, points, price, stages: [] };
  return { kind: "version", name, value: { of: "homework", work, reason: "Checked", time: 0, check } };
}

/** @param {Saved["homework"]} files @returns {string} by which a check names them */
export const filesChecksum = files => checksumOf(files[DESIGN_FILE] ?? files);

/** @param {string} name of an entry @returns {string} the exercise or lesson that it belongs to */
export const itemOf = name => name.split("/")[0];

/** @param {unknown} value @returns {string} the length and the 32-bit FNV-1a hash of its JSON */
export function checksumOf(value) {
  const text = JSON.stringify(value ?? null);
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; ++i) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return `${text.length}-${(hash >>> 0).toString(36)}`;
}
