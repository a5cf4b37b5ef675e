// The course of this site, which `orrery export --to site` has written into the page.
import { itemOf } from "../../../view/player/saved/entries.js";
import { openWorkStore } from "../../../view/player/saved/migration.js";
import { hasSeen, itemToDo, lessonScore, markSeen } from "../../../view/player/saved/results.js";
import { element, make } from "../../../view/player/support.js";
import { hasPassed, homeworkProgress, markOf } from "./marks.js";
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
 * @property {import("../../../view/player/saved/results.js").ScoredQuestion[]} [questions] of a lesson
 * @property {string} [stagesDigest] of an exercise or a challenge; its prose does not change it
 * @property {string[]} [releasedDigests] what the releases stored for the same stages of a shipped item
 */

/**
 * @typedef {object} Course
 * @property {import("../../../view/player/saved/migration.js").CourseIdentity} identity
 * @property {Record<string, string>} aliases the names of the lecturer's scenarios, by their name in version 0.4.0
 * @property {string} title
 * @property {string} summary
 * @property {boolean} isFirst whether the site opens at the course instead of the patterns
 * @property {{title: string, summary: string, items: CourseItem[]}[]} units
 * @property {Record<string, string | {base64: string}>} files by their path in the module
 */

/** @type {Course} */
export const course = {
  identity: { id: "orrery", isDerived: true, traits: [] }, title: "", summary: "", isFirst: false,
  units: [], files: {}, aliases: {}, ...JSON.parse(element("course").textContent ?? ""),
};

export const store = openWorkStore(course.identity, ".");

/** For the file system of each instance of the module. */
export const courseFiles = Object.fromEntries(Object.entries(course.files)
  .map(([path, data]) => [path, typeof data === "string" ? new TextEncoder().encode(data) : fromBase64(data.base64)]));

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
/** @param {string} name of an exercise, of a challenge, or of one of their entries */
export const homeworkItem = name => courseItem("exercise", itemOf(name)) ?? courseItem("challenge", itemOf(name));

/**
 * Of an item that the course lists twice, the first place counts.
 * @param {CourseItem["type"]} type @param {string} name @returns {CourseItem | undefined} the one after it that this page can open
 */
export function nextInCourse(type, name) {
  const index = allItems.findIndex(item => item.type === type && item.name === name);
  return index < 0 ? undefined : allItems.slice(index + 1).find(isAvailable);
}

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

/** @param {string} name */
function lessonProgress(name) {
  const questions = courseItem("lesson", name)?.questions ?? [], { answered, right } = lessonScore(store, name, questions);
  if (answered) {
    return answered < questions.length ? `${answered} of ${questions.length} questions answered`
      : `Score: ${right} of ${questions.length}`;
  }
  if (!questions.length && hasSeen(store, name)) return "Finished";
  const saved = store.list("answer", name).length;
  return saved ? `${saved} ${saved > 1 ? "answers" : "answer"} saved` : "";
}

/** @param {CourseItem} item @returns {string} empty without any work */
export function progressOf(item) {
  if (item.type === "scenario") return hasSeen(store, item.name) ? "Opened" : "";
  return item.type === "lesson" ? lessonProgress(item.name) : homeworkProgress(item);
}

/**
 * A scenario has no result, so it is never done.
 * @param {CourseItem} item
 */
function isDone(item) {
  const { type, name, questions = [] } = item;
  if (type === "lesson") return questions.length ? lessonScore(store, name, questions).answered === questions.length : hasSeen(store, name);
  return type !== "scenario" && hasPassed(markOf(item));
}

/** @param {CourseItem} item @param {string} label */
const labelledTile = (item, label) => Object.assign(
  make("a", "tile " + item.type, make("small", "", [label, item.type, item.extent].filter(Boolean).join(" · ")), make("b", "", item.title),
    make("span", "", item.summary), make("span", "progress", progressOf(item))), { href: item.href });

/** @param {CourseItem} item */
export function itemTile(item) {
  const tile = labelledTile(item, "");
  tile.classList.toggle("done", isDone(item));
  return tile;
}

/** @param {CourseItem[]} items with a result, each once */
function totalProgress(items) {
  const done = items.filter(isDone);
  const counts = [...new Set(items.map(({ type }) => type))].map(type => {
    const count = (/** @type {CourseItem[]} */ list) => list.filter(item => item.type === type).length;
    return `${count(done)} of ${count(items)} ${type}${count(items) > 1 ? "s" : ""}`;
  });
  return make("div", "", make("b", "", `${done.length} of ${items.length} done`),
    Object.assign(make("progress", ""), { max: items.length, value: done.length, ariaLabel: "Progress in the course" }),
    make("span", "quiet", counts.join(" · ")));
}

/** The total progress and the next item. An item that is listed twice counts at its first place. */
function progressSection() {
  const items = courseItems.filter(item => item === courseItem(item.type, item.name));
  const graded = items.filter(({ type }) => type !== "scenario");
  const next = itemToDo(items, isDone, item => item.type === "scenario" ? !hasSeen(store, item.name) : !isDone(item));
  return Object.assign(make("section", "", graded.length ? totalProgress(graded) : "",
    next ? Object.assign(labelledTile(next, "Next"), { id: "course-next" }) : ""), { id: "course-progress" });
}

/** The student's progress, and then a section for each unit, in the lecturer's order. */
export const courseSections = () => [progressSection(),
  ...course.units.filter(unit => unit.items.some(isAvailable)).map(({ title, summary, items }) =>
    make("section", "unit", make("h3", "", title), summary && make("p", "quiet", summary), make("div", "", ...items.filter(isAvailable).map(itemTile))))];

// A run that a lesson opens in its frame is a part of that lesson.
function noteSeenScenario() {
  const name = new URLSearchParams(location.hash.slice(1)).get("scenario") ?? "";
  if (!window.name.startsWith("orrery-") && courseItem("scenario", name)) markSeen(store, name);
}
addEventListener("popstate", noteSeenScenario);
noteSeenScenario();
