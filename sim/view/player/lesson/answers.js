// Keeps a student's answers. A site saves each under its question, so it survives a change of the other steps.
// A single page, or one whose browser refuses storage, keeps them in its history entry.
import { checksumOf } from "../saved/entries.js";
import { openWorkStore } from "../saved/migration.js";
import { answerNamesOf, questionChecksum, savedChoices } from "../saved/results.js";
import { lesson, progress } from "./progress.js";

export const answerStore = lesson.site && openWorkStore(lesson.site.identity, lesson.site.home);

// The history entry holds indices, which belong to one export.
const lessonKey = JSON.stringify(lesson.steps.map(step => step.question?.choices ?? step.task?.attempts.length));

const answerNames = answerNamesOf(lesson.site?.name ?? "", lesson.steps.map(({ title, question, task }) =>
  question ? questionChecksum(question) : checksumOf([title, task?.controls.map(control => control.label)])));

/** @param {import("./types.js").Task} task @param {number} attempt */
const optionTexts = ({ controls, attempts }, attempt) =>
  controls.map(({ options }, k) => options[attempts[attempt].options[k]]);

/** @typedef {Pick<typeof progress, "answers" | "tasks">} Answers */

/** @param {Answers} given @returns {number[]} the steps that the student has answered or tried */
const answeredSteps = ({ answers, tasks }) => Object.keys({ ...answers, ...tasks }).map(Number);

/** @param {number} step one of answeredSteps() @param {Answers} given */
function answerOf(step, { answers, tasks } = progress) {
  const { question, task } = lesson.steps[step], tried = tasks[step];
  if (task && tried) return { chosen: optionTexts(task, tried.attempt), solver: tried.solver };
  return { chosen: answers[step]?.map(k => question?.choices[k].text ?? "") ?? null };
}

export const saveAnswer = () => answerStore?.write("answer", answerNames[progress.step], answerOf(progress.step));

export function loadAnswers() {
  Object.assign(progress, { answers: {}, tasks: {} });
  lesson.steps.forEach(({ question, task }, step) => {
    const saved = answerStore?.read("answer", answerNames[step]);
    if (saved && task) {
      const attempt = task.attempts.findIndex((_, k) => String(optionTexts(task, k)) === String(saved.chosen));
      progress.tasks[step] = { attempt: Math.max(0, attempt), solver: saved.solver };
    } else if (question) {
      const chosen = savedChoices(question, saved);
      if (chosen !== undefined) progress.answers[step] = chosen;
    }
  });
}

/** @param {Answers} given @param {string} reason names the version that a site keeps @returns {Answers[]} the replaced ones, if any */
function replaceAnswers(given, reason) {
  const replaced = { answers: progress.answers, tasks: progress.tasks };
  const saved = answeredSteps(given).map(step => [answerNames[step], answerOf(step, given)]).sort();
  answerStore?.replace("answers", lesson.site?.name ?? "", saved.length ? Object.fromEntries(saved) : undefined, reason);
  Object.assign(progress, given);
  return answeredSteps(replaced).length ? [replaced] : [];
}

export function startAgain() {
  progress.earlier.push(...replaceAnswers({ answers: {}, tasks: {} }, "Before Start again"));
}

/** The replaced answers go to the other end of the list, so that repeated calls reach all of them. */
export function restoreEarlierAnswers() {
  const [latest] = progress.earlier.slice(-1);
  progress.earlier = [...replaceAnswers(latest, "Before restoring other answers"), ...progress.earlier.slice(0, -1)];
}

export function updateHistory() {
  const { step, answers, tasks, earlier } = progress, isStored = answerStore?.unsaved.size === 0;
  const isLive = document.querySelector("#live[open]") !== null;
  history.replaceState({ isLive, lessonKey, earlier, ...isStored ? {} : { answers, tasks } }, "", "#" + (step + 1));
}

export function restoreAnswers() {
  const { answers = {}, tasks = {}, earlier = [] } = history.state?.lessonKey === lessonKey ? history.state : {};
  Object.assign(progress, { answers, tasks, earlier });
  if (!answerStore) return;
  for (const step of answeredSteps(progress)) answerStore.add({ kind: "answer", name: answerNames[step], value: answerOf(step) }, "");
  loadAnswers();
}
