// The lesson and how far the student is. The address holds the step.
import { page } from "../data.js";
import { clamp } from "../support.js";

export const lessonPage = /** @type {import("./types.js").LessonPage} */ (page);
export const lesson = lessonPage.lesson;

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
};

export const stepOfAddress = () => clamp((parseInt(location.hash.slice(1), 10) || 1) - 1, 0, lesson.steps.length - 1);

/** @param {number} step */
export const isUnanswered = step => !!lesson.steps[step].question && progress.answers[step] === undefined;

/** @param {number} step */
export function isAnsweredRight(step) {
  const chosen = progress.answers[step];
  return !!chosen && !!lesson.steps[step].question?.choices.every((choice, k) => choice.isRight === chosen.includes(k));
}

/** @param {"question" | "task"} part @returns {number[]} */
export const stepsWith = part => lesson.steps.flatMap((step, k) => step[part] ? [k] : []);

/**
 * "Question 2" or "Task 1".
 * @param {number} step
 */
export const exerciseName = step => lesson.steps[step].task
  ? `Task ${stepsWith("task").indexOf(step) + 1}` : `Question ${stepsWith("question").indexOf(step) + 1}`;
