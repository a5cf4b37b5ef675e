// The knobs and commands of a `try` step. Each combination has a precomputed run.
import { element, make } from "../support.js";
import { exerciseName, lesson, progress } from "./progress.js";
import { withTerms } from "./terms.js";

/** @typedef {import("./types.js").Task} Task */

/** @param {number} step @param {Task} task */
export const shownAttempt = (step, task) => task.attempts[progress.tasks[step]?.attempt ?? 0];

/**
 * The step's explanation has the figures of the first.
 * @param {Task} task
 */
export const solutionsOf = task => task.attempts.filter(attempt => attempt.meetsGoal);

/** @param {Task} task @param {import("./types.js").Attempt} attempt */
export const attemptText = (task, attempt) => task.controls.map(({ label, options }, k) => `${label}: ${options[attempt.options[k]]}`).join(", ");

/**
 * Updates the form in place, which keeps the keyboard's focus.
 * @param {number} step @param {Task} task @returns {string} the outcome in words
 */
export function updateTask(step, task) {
  const attempt = shownAttempt(step, task), { options, meetsGoal } = attempt, side = element("side"), [explained] = solutionsOf(task);
  const explanation = (attempt === explained ? "" : `Another solution is ${attemptText(task, explained)}.\n`) + lesson.steps[step].explanation;
  for (const input of side.querySelectorAll("input")) input.checked = options[+input.name] === +input.value;
  const state = meetsGoal ? "Goal met." : "Goal not met yet.";
  const hint = task.hint && Object.assign(make("details", "", make("summary", "", "Hint"), task.hint), { open: !!side.querySelector("details[open]") });
  side.querySelector(".outcome")?.replaceChildren(make("b", meetsGoal ? "right" : "wrong", state), ...meetsGoal ? withTerms(explanation) : [hint]);
  return `${state} ${meetsGoal ? explanation : ""}`;
}

/** @param {number} step @param {Task} task @param {(attempt: number) => void} choose */
export function taskForm(step, task, choose) {
  const option = (/** @type {string} */ type, /** @type {number} */ name, /** @type {number} */ value, /** @type {string} */ text) =>
    make("label", "option", Object.assign(make("input", ""), { type, name, value }), text);
  const controls = task.controls.map(({ label, options, isCommand }, k) => isCommand
    ? make("fieldset", "", option("checkbox", k, 1, label))
    : make("fieldset", "", make("legend", "", label), make("div", "options", ...options.map((text, value) => option("radio", k, value, text)))));
  const form = make("form", "task", make("div", "", make("p", "quiet", exerciseName(step)), ...controls), make("div", "outcome"));
  form.onsubmit = event => event.preventDefault();
  form.onchange = () => {
    const values = new FormData(form);
    choose(task.attempts.findIndex(({ options }) => options.every((value, k) => value === Number(values.get(String(k))))));
  };
  return form;
}
