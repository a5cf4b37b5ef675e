// The one rule for the state of an exercise or a challenge. A check counts only for exactly the files that it graded,
// and for the present stages.
import { filesChecksum } from "../../../view/player/saved/entries.js";
import { isSameJson } from "../../../view/player/saved/entry_store.js";
import { gallery } from "./controls.js";
import { store } from "./course.js";

/** @typedef {import("../../../view/player/saved/entries.js").SavedCheck} SavedCheck */
/** @typedef {import("./course.js").CourseItem} CourseItem */
/** @typedef {import("./types.js").Files} Files */

/**
 * `check` is that of the files if there is one, and otherwise the latest. The states are those of screens::TaskWork::Check.
 * @typedef {{state: "none" | "current" | "edited" | "stagesChanged", check?: SavedCheck}} Mark
 */

/** @param {CourseItem} item @param {Files} files @param {SavedCheck} [check] @returns {Mark} */
export const markBy = (item, files, check) => ({ check, state: !check ? "none"
  : check.exercise !== item.stagesDigest ? "stagesChanged" : check.files === filesChecksum(files) ? "current" : "edited" });

/** @param {CourseItem} item @param {Files} [files] by default those that Download gives @returns {Mark} */
export function markOf(item, files = store.read("homework", item.name)) {
  if (!files) return { state: "none" };
  const latest = markBy(item, files, store.read("check", item.name));
  if (latest.state === "current") return latest;
  const own = markBy(item, files, store.findVersion("homework", item.name, files)?.value.check);
  return own.check ? own : latest;
}

/** A best design of version 0.5.0 has only its status. @param {Mark} mark */
export const hasPassed = ({ state, check }) => state === "current" && check !== undefined
  && (check.stages.length ? check.stages.every(({ status }) => status === "passed") : check.status.includes("✓"));

/** @param {CourseItem} item @param {Mark} mark @returns {string} empty without a check */
export const markText = ({ type }, { state, check }) => ({
  none: "",
  current: check?.progress || `Last check: ${check?.status}`,
  edited: gallery.words.edited,
  stagesChanged: `The ${type} has changed since this check`,
})[state];

/** The version with the most points under the present stages, and among those the cheapest. @param {CourseItem} item */
export function bestDesign(item) {
  const graded = store.versions(item.name).flatMap(({ name, value }) => {
    const { points, price, exercise } = value.check ?? {};
    return points && price !== undefined && exercise === item.stagesDigest ? [{ name, value, points, price }] : [];
  });
  return graded.sort((a, b) => b.points - a.points || a.price - b.price).shift();
}

/** What a card says. It also names the best design if that is better than the present one. @param {CourseItem} item */
export function homeworkProgress(item) {
  const files = store.read("homework", item.name), best = bestDesign(item);
  const mark = best && isSameJson(best.value.work, files) ? markBy(item, best.value.work, best.value.check) : markOf(item);
  const own = mark.state === "current" ? mark.check : undefined;
  const isBetter = best && (best.points - (own?.points ?? 0) || (own?.price ?? 0) - best.price) > 0;
  return [markText(item, mark) || (files ? gallery.words.started : ""),
    isBetter ? `best design: ${best.points} points at price ${best.price}` : ""].filter(Boolean).join(" · ");
}
