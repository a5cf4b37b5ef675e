// The course of this site, which `orrery export --to site` has written into the page.
import { element, make } from "../../export/player/support.js";
import { fromBase64 } from "./streams.js";

/**
 * @typedef {object} CourseItem
 * @property {"lesson" | "exercise" | "scenario"} type
 * @property {string} name
 * @property {string} title
 * @property {string} summary
 * @property {string} extent such as "25 min"; may be empty
 * @property {string} pattern may be empty
 * @property {string} href relative to index.html
 */

/**
 * @typedef {object} Course
 * @property {string} title
 * @property {string} summary
 * @property {boolean} isFirst whether the site opens at the course instead of the gallery
 * @property {{title: string, summary: string, items: CourseItem[]}[]} units
 * @property {Record<string, string>} files in base64, by their path in the module
 */

/** @type {Course} */
export const course = { title: "", summary: "", isFirst: false, units: [], files: {}, ...JSON.parse(element("course").textContent ?? "") };

/** For the file system of each instance of the module. */
export const courseFiles = Object.fromEntries(Object.entries(course.files).map(([path, data]) => [path, fromBase64(data)]));

// A lesson that shows this page names its frame, for live.css.
document.body.dataset.frame = window.name;
document.body.classList.toggle("course-first", course.isFirst);
if (course.isFirst) element("home").textContent = "‹ Course";

// Lessons and Python are files beside index.html, which the single file lacks.
/** @param {CourseItem} item */
const isAvailable = item => item.type === "scenario" || Boolean(element("engine").dataset.href);

export const courseItems = course.units.flatMap(unit => unit.items).filter(isAvailable);

/** @param {CourseItem} item */
const itemTile = ({ type, title, summary, extent, href }) => Object.assign(
  make("a", "tile " + type, make("small", "", extent ? `${type} · ${extent}` : type), make("b", "", title), make("span", "", summary)), { href });

/** A section for each unit, in the lecturer's order. */
export const courseSections = () => course.units.filter(unit => unit.items.some(isAvailable)).map(({ title, summary, items }) =>
  make("section", "unit", make("h3", "", title), summary && make("p", "quiet", summary), make("div", "", ...items.filter(isAvailable).map(itemTile))));
