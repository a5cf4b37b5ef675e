// The course of this site, which `orrery export --to site` has written into the page.
import { checksumOf } from "../../export/player/saved/entries.js";
import { openWorkStore } from "../../export/player/saved/migration.js";
import { element, make } from "../../export/player/support.js";
import { designProgress } from "./design_progress.js";
import { fromBase64 } from "./streams.js";

/**
 * @typedef {object} CourseItem
 * @property {"lesson" | "exercise" | "challenge" | "scenario"} type
 * @property {string} name
 * @property {string} title
 * @property {string} summary
 * @property {string} extent such as "25 min"; may be empty
 * @property {string} pattern may be empty
 * @property {string} href relative to index.html
 */

/**
 * @typedef {object} Course
 * @property {import("../../export/player/saved/migration.js").CourseIdentity} identity
 * @property {Record<string, string>} aliases the names of the lecturer's scenarios, by their name in version 0.4.0
 * @property {string} title
 * @property {string} summary
 * @property {boolean} isFirst whether the site opens at the course instead of the patterns
 * @property {{title: string, summary: string, items: CourseItem[]}[]} units
 * @property {Record<string, string>} files in base64, by their path in the module
 */

/** @type {Course} */
export const course = {
  identity: { id: "orrery", isDerived: true, traits: [] }, title: "", summary: "", isFirst: false,
  units: [], files: {}, aliases: {}, ...JSON.parse(element("course").textContent ?? ""),
};

export const store = openWorkStore(course.identity, ".");

/** For the file system of each instance of the module. */
export const courseFiles = Object.fromEntries(Object.entries(course.files).map(([path, data]) => [path, fromBase64(data)]));

// A lesson that shows this page names its frame, for live.css.
document.body.dataset.frame = window.name;
document.body.classList.toggle("course-first", course.isFirst);

// Lessons and Python are files beside index.html, which the single file lacks.
/** @param {CourseItem} item */
const isAvailable = item => ["scenario", "challenge"].includes(item.type) || Boolean(element("engine").dataset.href);

const allItems = course.units.flatMap(unit => unit.items);
export const courseItems = allItems.filter(isAvailable);
/** Each once, the shortest first, as in the window. */
export const challengeItems = [...new Map(allItems.filter(({ type }) => type === "challenge").map(item => [item.name, item])).values()]
  .sort((a, b) => (parseInt(a.extent) || 0) - (parseInt(b.extent) || 0));

/** @param {CourseItem["type"]} type @param {string} name */
export const courseItem = (type, name) => allItems.find(item => item.type === type && item.name === name);

const ownScenarios = [...new Set(Object.values(course.aliases))]
  .filter(name => `/share/orrery/scenarios/${name}.yaml` in course.files);
/** @param {string} name of a scenario @returns {string} without its folder and any digest */
const stemOf = name => name.replace(/^.*\/|_\w+$/g, "");

/**
 * Finds a lecturer's scenario by its name in version 0.4.0, or by the name that it had in another folder.
 * @param {string} name from a link or a draft
 */
export function presentName(name) {
  if (!/^(course(-\d+)?|own([._].+)?)\//.test(name)) return name;
  const namesakes = ownScenarios.filter(one => stemOf(one) === stemOf(name));
  return [name, course.aliases[name]].find(one => ownScenarios.includes(one))
    ?? (namesakes.length === 1 ? namesakes[0] : name);
}

/** @param {string} name @returns {string} the checksum of the challenge's text, as its checks store it */
export const challengeChecksum = name =>
  checksumOf(new TextDecoder().decode(courseFiles[`/share/orrery/scenarios/challenges/${name}.yaml`]));

/** @param {CourseItem["type"]} type @param {string} name @returns {string} empty without a check or an answer */
export function progressOf(type, name) {
  if (type === "challenge") {
    const saved = { homework: store.read("homework", name), check: store.read("check", name), best: store.read("best", name) };
    return designProgress(saved, challengeChecksum(name));
  }
  const check = type === "exercise" && store.read("check", name);
  const answers = type === "lesson" && store.list("answer", name).length;
  if (check) return "Last check: " + check.status;
  return answers ? `${answers} ${answers > 1 ? "answers" : "answer"} saved` : "";
}

/** @param {CourseItem} item */
export const itemTile = ({ type, name, title, summary, extent, href }) => Object.assign(
  make("a", "tile " + type, make("small", "", extent ? `${type} · ${extent}` : type), make("b", "", title),
    make("span", "", summary), make("span", "progress", progressOf(type, name))), { href });

/** A section for each unit, in the lecturer's order. */
export const courseSections = () => course.units.filter(unit => unit.items.some(isAvailable)).map(({ title, summary, items }) =>
  make("section", "unit", make("h3", "", title), summary && make("p", "quiet", summary), make("div", "", ...items.filter(isAvailable).map(itemTile))));
