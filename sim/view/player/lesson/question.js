// The form of a question, before and after its answer.
import { element, make } from "../support.js";
import { exerciseName, isAnsweredRight, lesson, progress } from "./progress.js";
import { withTerms } from "./terms.js";

/** @typedef {import("./types.js").Question} Question */

export const choiceInputs = () => /** @type {HTMLInputElement[]} */ ([...element("side").querySelectorAll(".choice input")]);
export const chosenChoices = () => choiceInputs().flatMap((input, k) => input.checked ? [k] : []);

/** @param {Question} question */
export const rightAnswerText = question => question.choices.filter(choice => choice.isRight).map(choice => choice.text).join("; ") || "none of these";

/** @param {number} step */
export const correctnessOf = step => !progress.answers[step] ? "Not answered." : isAnsweredRight(step) ? "Correct." : "Not correct.";

/** @param {Question} question @param {number} k @param {number[] | null | undefined} chosen */
function choiceRow({ choices, isMultiple }, k, chosen) {
  const { text, isRight, feedback } = choices[k], checked = !!chosen?.includes(k);
  const input = Object.assign(make("input", ""), { type: isMultiple ? "checkbox" : "radio", name: "choice", checked });
  if (chosen === undefined || !(checked || isRight)) return make("label", "choice", input, make("span", "", text));
  const mark = !isRight ? "✗ your answer" : checked ? "✓ your answer" : "✓ correct";
  return make("label", isRight ? "choice right" : "choice wrong", input,
    make("span", "", text + " ", make("b", "mark", mark), checked && feedback ? make("small", "", feedback) : ""));
}

/** @param {number} step @param {Question} question @param {(chosen: number[]) => void} answer */
export function questionForm(step, question, answer) {
  const chosen = progress.answers[step], isOpen = chosen === undefined;
  const kind = make("span", "quiet", exerciseName(step) + (question.isMultiple ? ": select all that apply" : ""));
  const choices = make("fieldset", "", make("legend", "", kind, question.text), ...question.choices.map((_, k) => choiceRow(question, k, chosen)));
  const form = make("form", "question", choices);
  choices.disabled = !isOpen;
  if (!isOpen) {
    const correctness = chosen ? make("b", isAnsweredRight(step) ? "right" : "wrong", correctnessOf(step)) : "";
    const isNone = question.choices.every(choice => !choice.isRight);
    form.append(make("p", "outcome", correctness, isNone ? "None of these applies. " : "", ...withTerms(lesson.steps[step].explanation)));
    return form;
  }
  const check = Object.assign(make("button", "primary", "Check"), { disabled: !question.isMultiple });
  form.append(make("p", "", check));
  form.onchange = () => { check.disabled = false; };
  form.onsubmit = event => {
    event.preventDefault();
    answer(chosenChoices());
  };
  return form;
}
