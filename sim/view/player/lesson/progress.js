// The lesson and how far the student is. The address holds the step.
import { page } from "../data.js";
import { isRightAnswer } from "../saved/results.js";
import { clamp } from "../support.js";

export const lessonPage = /** @type {import("./types.js").LessonPage} */ (page);
export const lesson = lessonPage.lesson;

/**
 * From a disk, only the single file can load the simulator.
 * @param {string} href relative to the site's first page, or only its fragment @returns {string} relative to this page
 */
export const siteAddress = href =>
  "../" + (href.startsWith("#") ? `${location.protocol === "file:" ? "orrery" : "index"}.html` : "") + href;

export const progress = {
  step: 0,
  /**
   * By step: the chosen choices, or null if the answer was shown without a choice.
   * @type {Record<number, number[] | null | undefined>}
   */
  answers: {},
  /**
   * By step: the attempt that is shown, and who first met the goal.
   * @type {Record<number, {attempt: number, solver?: "student" | "lesson"} | undefined>}
   */
  tasks: {},
  /**
   * The answers and tasks that "Start again" has replaced in this tab, the latest last.
   * @type {{answers: Record<number, any>, tasks: Record<number, any>}[]}
   */
  earlier: [],
};

export const stepOfAddress = () => clamp((parseInt(location.hash.slice(1), 10) || 1) - 1, 0, lesson.steps.length - 1);

/** @param {number} step */
export const isUnanswered = step => !!lesson.steps[step].question && progress.answers[step] === undefined;

/** @param {number} step */
export const isAnsweredRight = step => isRightAnswer(lesson.steps[step].question, progress.answers[step]);

/** @param {"question" | "task"} part @returns {number[]} */
export const stepsWith = part => lesson.steps.flatMap((step, k) => step[part] ? [k] : []);

/**
 * "Question 2" or "Task 1".
 * @param {number} step
 */
export const exerciseName = step => lesson.steps[step].task
  ? `Task ${stepsWith("task").indexOf(step) + 1}` : `Question ${stepsWith("question").indexOf(step) + 1}`;
