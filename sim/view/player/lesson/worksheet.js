// The printed form: each question and task with its pictures, and the answers on a separate sheet.
import { forgetColours } from "../colours.js";
import { element, make } from "../support.js";
import { exerciseName, lesson } from "./progress.js";
import { rightAnswerText } from "./question.js";
import { SceneView } from "./scene.js";
import { attemptText, solutionsOf } from "./task.js";

const MOST_PRINTED_SOLUTIONS = 4;
// In pixels. The first is the room below the worksheet's heading on Letter paper, which is shorter than A4.
const PRINTED_PAGE_HEIGHT = 880, LEAST_PRINTED_PICTURE_HEIGHT = 200;

/** @param {string[]} texts */
const boxes = texts => make("ul", "boxes", ...texts.map(text => make("li", "", text)));

/** @param {number} index @param {SceneView[]} pictures receives those of the step */
function printedExercise(index, pictures) {
  const { say, scenes, question, task } = lesson.steps[index];
  const own = (task ? [task.attempts[0].scene] : scenes).map(scene => new SceneView(scene, true));
  pictures.push(...own);
  const article = make("article", "", make("h2", "", exerciseName(index)), make("p", "", question?.context || say), ...own.map(one => one.root));
  if (question) {
    article.append(make("p", "", make("b", "", question.text), question.isMultiple ? " Select all that apply." : ""),
      boxes(question.choices.map(choice => choice.text)));
  }
  for (const { label, options } of task?.controls ?? []) article.append(make("p", "", make("b", "", label)), boxes(options));
  article.append(make("p", "line", "Why?"), make("p", "line"));
  return article;
}

/** @param {number} index */
function printedAnswer(index) {
  const { question, task, explanation } = lesson.steps[index];
  const solutions = task ? solutionsOf(task).map(attempt => attemptText(task, attempt)) : [];
  const answers = question ? [rightAnswerText(question)] : solutions.slice(0, MOST_PRINTED_SOLUTIONS);
  const more = solutions.length > answers.length ? `${solutions.length} combinations meet the goal. ` : "";
  return make("article", "", make("h2", "", exerciseName(index)),
    ...answers.map((text, k) => make("p", "", k ? "or " : "", make("b", "", text))), make("p", "", more + explanation));
}

// Shrinks the pictures if the article would not fit on a page.
/** @param {HTMLElement} article @param {SceneView[]} pictures */
function drawOnOnePage(article, pictures) {
  for (const picture of pictures) picture.draw();
  const excess = article.offsetHeight - PRINTED_PAGE_HEIGHT;
  if (excess <= 0) return;
  const room = pictures.reduce((sum, { canvas }) => sum + canvas.offsetHeight, 0) - excess;
  for (const picture of pictures) {
    picture.paperHeight = Math.max(room / pictures.length, LEAST_PRINTED_PICTURE_HEIGHT);
    picture.draw();
  }
}

/** Canvases keep what is drawn here, in the light theme, after the page has returned to its own. */
export function drawWorksheet() {
  const sheet = element("worksheet"), root = document.documentElement;
  if (sheet.childElementCount) return;
  const exercises = lesson.steps.flatMap((step, k) => step.question || step.task ? [k] : []);
  /** @type {SceneView[]} */
  const pictures = [];
  const seed = make("p", "quiet", `Seed ${lesson.seed}`);
  const answers = make("section", "", make("h1", "", `${lesson.title}: answers`), seed.cloneNode(true), ...exercises.map(printedAnswer));
  sheet.className = "flowing";
  sheet.append(make("section", "", make("h1", "", `${lesson.title}: worksheet`), seed, make("p", "line", "Name"),
    ...exercises.map(index => printedExercise(index, pictures))),
  exercises.length ? Object.assign(answers, { id: "answers" }) : make("p", "", "This lesson has no questions."));
  root.classList.add("paper");
  forgetColours();
  sheet.querySelectorAll("article").forEach(article => drawOnOnePage(article, pictures.filter(one => article.contains(one.root))));
  root.classList.remove("paper");
  forgetColours();
}
