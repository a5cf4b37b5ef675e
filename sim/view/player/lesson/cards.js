// Lists, tables and readings, and the result and the way on at the end of the lesson.
import { page, shapesOf } from "../data.js";
import { paintDiagram } from "../diagram.js";
import { element, make } from "../support.js";
import { exerciseName, isAnsweredRight, lesson, progress, siteAddress, stepsWith } from "./progress.js";
import { correctnessOf } from "./question.js";
import { link, termList, withTerms } from "./terms.js";

/** @param {string[][]} rows */
function cardTable([headings, ...rows]) {
  const cell = (/** @type {string} */ text, /** @type {number} */ column) => {
    const made = make(column ? "td" : "th", "", ...withTerms(text));
    if (headings[column]) made.dataset.heading = headings[column];
    return made;
  };
  // A small screen shows a wide table row by row.
  return make("div", headings.length > 2 ? "rows wide" : "rows", make("table", "",
    make("thead", "", make("tr", "", ...headings.map(text => make("th", "", text)))),
    make("tbody", "", ...rows.map(row => make("tr", "", ...row.map(cell))))));
}

/** @param {string} point a command of Orrery after its colon gets a line of its own */
function cardPoint(point) {
  const [text, command] = point.split(/: (?=orrery )/);
  return make("li", "", ...withTerms(text), command ? make("code", "", command) : "");
}

export function drawEmblem() {
  const { emblem } = /** @type {import("./types.js").LessonPage} */ (page), canvas = /** @type {HTMLCanvasElement} */ (element("emblem"));
  canvas.hidden = !emblem;
  if (emblem) paintDiagram(canvas, { ...emblem, shapes: shapesOf(emblem.shapes), time: 0, summary: "" }, Math.max(1, innerWidth / 1000));
}

/** @param {import("./types.js").Reading} reading */
const cardReading = ({ title, url, about }) => make("li", "",
  Object.assign(link(title, url), { target: "_blank", rel: "noopener noreferrer" }), " ",
  make("small", "quiet", url.split("/")[2]), about ? make("p", "", about) : "");

/** @param {number} index */
export function cardParts(index) {
  const { points, table, readings } = lesson.steps[index], exercise = lesson.site?.exercise;
  return [
    ...points.length ? [make("ol", "points", ...points.map(cardPoint))] : [],
    ...table.length ? [cardTable(table)] : [],
    ...readings ? [make("ol", "points readings", ...readings.map(cardReading))] : [],
    ...exercise?.step === index ? [link("Open the exercise: " + exercise.title, siteAddress(exercise.href))] : []];
}

/** @param {string} label @param {import("./types.js").ItemLink} item */
const onwardLink = (label, { title, href }) =>
  Object.assign(make("a", "", make("small", "", label), make("b", "", title + " ›")), { href: siteAddress(href) });

/** @param {import("./types.js").Site} site the links to the course's next item, and to the lesson's challenge */
export const onwardLinks = ({ next, challenge, home }) => Object.assign(make("nav", "",
  next ? onwardLink("Next · " + next.type, next) : link("Back to the course ›", home),
  challenge && challenge.href !== next?.href ? onwardLink("This lesson's challenge", challenge) : ""),
{ id: "onward", ariaLabel: "Continue the course" });

/** @param {unknown[]} list @param {string} noun */
const counted = (list, noun) => `${list.length} ${noun}${list.length === 1 ? "" : "s"}`;

export function scoreText() {
  const questions = stepsWith("question"), tasks = stepsWith("task");
  const solved = tasks.filter(step => progress.tasks[step]?.solver === "student");
  return [questions.length ? `You answered ${questions.filter(isAnsweredRight).length} of ${counted(questions, "question")} correctly.` : "",
    tasks.length ? `You solved ${solved.length} of ${counted(tasks, "task")}.` : ""].join(" ").trim();
}

/** @param {() => void} restart */
export function resultParts(restart) {
  const again = make("button", "", "Start again"), score = scoreText();
  again.onclick = restart;
  const questions = stepsWith("question").map(step => make("li", "", link(exerciseName(step), "#" + (step + 1)), `: ${lesson.steps[step].question?.text} `,
    make("b", isAnsweredRight(step) ? "right" : progress.answers[step] ? "wrong" : "quiet", correctnessOf(step))));
  const result = make("section", "", score ? make("h3", "", score) : "", make("ul", "", ...questions),
    make("p", "actions", again, lesson.next ? link("Next lesson: " + lesson.next.title, lesson.next.file) : ""));
  const terms = make("section", "", make("h3", "", "Terms"), termList());
  return [Object.assign(result, { id: "result" }), ...lesson.terms.length ? [Object.assign(terms, { id: "terms" })] : []];
}
