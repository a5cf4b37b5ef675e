// What the saved work says about a student's progress. A lesson's page and the course share it, so their scores agree.
import { checksumOf } from "./entries.js";
import { withStorage } from "./entry_store.js";

/** @typedef {import("./store.js").WorkStore} WorkStore */
/** @typedef {{text: string, choices: {text: string, isRight: boolean}[]}} ScoredQuestion */

/**
 * A question with another right answer, as at another seed, is another question.
 * @param {ScoredQuestion} question
 */
export const questionChecksum = ({ text, choices }) =>
  checksumOf([text, choices.filter(choice => choice.isRight).map(choice => choice.text).sort()]);

/** @param {string} lessonName @param {string[]} checksums of its questions and tasks @returns {string[]} of their entries */
export const answerNamesOf = (lessonName, checksums) => checksums.map((checksum, k) =>
  `${lessonName}/${checksum}-${checksums.slice(0, k).filter(earlier => earlier === checksum).length}`);

/**
 * @param {ScoredQuestion} question @param {import("./entries.js").Saved["answer"] | undefined} saved
 * @returns {number[] | null | undefined} null if the answer was shown without a choice; undefined if the question is open
 */
export function savedChoices({ choices }, saved) {
  const chosen = saved?.chosen && saved.chosen.map(text => choices.findIndex(choice => choice.text === text));
  return chosen?.includes(-1) ? undefined : chosen;
}

/** @param {ScoredQuestion | undefined} question @param {number[] | null | undefined} chosen */
export const isRightAnswer = (question, chosen) =>
  !!chosen && !!question?.choices.every((choice, k) => choice.isRight === chosen.includes(k));

/** @param {WorkStore} store @param {string} lessonName @param {ScoredQuestion[]} questions */
export function lessonScore(store, lessonName, questions) {
  const answers = answerNamesOf(lessonName, questions.map(questionChecksum))
    .map((name, k) => savedChoices(questions[k], store.read("answer", name)));
  return {
    answered: answers.filter(chosen => chosen !== undefined).length,
    right: answers.filter((chosen, k) => isRightAnswer(questions[k], chosen)).length,
  };
}

// A scenario or a lesson without questions has no result, so the course notes that the student has seen it. That is not
// work, so a backup leaves it out.
/** @param {WorkStore} store @param {string} name of the item */
const seenKey = (store, name) => `${store.prefix}seen:${name}`;
/** @param {WorkStore} store @param {string} name */
export const markSeen = (store, name) => withStorage(storage => storage.setItem(seenKey(store, name), "true"));
/** @param {WorkStore} store @param {string} name */
export const hasSeen = (store, name) => Boolean(withStorage(storage => storage.getItem(seenKey(store, name))));

/**
 * The item to do next: the first open one after the last finished one, so that a skipped item does not block the course.
 * After the end come the skipped items.
 * @template Item
 * @param {Item[]} items in the course's order
 * @param {(item: Item) => boolean} isFinished whether it has a result @param {(item: Item) => boolean} isOpen
 */
export function itemToDo(items, isFinished, isOpen) {
  return items.slice(items.map(isFinished).lastIndexOf(true) + 1).find(isOpen) ?? items.find(isOpen);
}
