// Shows the current step and connects the keys and buttons.
import { forgetColours } from "../colours.js";
import { followRepublishing } from "../republished.js";
import { markSeen } from "../saved/results.js";
import { clamp, element, make, setText } from "../support.js";
import { answerStore, loadAnswers, restoreAnswers, restoreEarlierAnswers, saveAnswer, startAgain, updateHistory } from "./answers.js";
import { cardParts, drawEmblem, onwardLinks, resultParts, scoreText } from "./cards.js";
import { liveDialog, openLive } from "./live.js";
import { exerciseName, isUnanswered, lesson, progress, stepOfAddress, stepsWith } from "./progress.js";
import { choiceInputs, chosenChoices, questionForm, rightAnswerText, correctnessOf } from "./question.js";
import { drawScenes, replayScenes, screening, showScenes, skipToStop } from "./scenes.js";
import { attemptText, shownAttempt, solutionsOf, taskForm, updateTask } from "./task.js";
import { hideDefinition, withTerms } from "./terms.js";
import { drawWorksheet } from "./worksheet.js";

const smallScreen = matchMedia("(max-width: 800px), (max-height: 520px)");
const contents = /** @type {HTMLSelectElement} */ (element("contents"));
const lastStep = lesson.steps.length - 1;
const currentStep = () => lesson.steps[progress.step];

/** @param {(string | undefined)[]} texts for screen readers */
const announce = (...texts) => setText(element("announcement"), texts.filter(Boolean).join(" "));
const figuresText = () => screening.views.flatMap(({ scene }) => scene.figures).map(([label, value]) => `${label}: ${value}.`).join(" ");

/** @returns {[label: string, action?: () => void]} what PageDown does now */
function nextAction() {
  const { step } = progress, { task } = currentStep(), chosen = chosenChoices();
  if (isUnanswered(step) && chosen.length) return ["Check", () => answer(chosen)];
  if (screening.isPlaying) return ["Skip", skipToStop];
  if (isUnanswered(step)) return ["Show answer", () => answer(null)];
  if (task && !progress.tasks[step]?.solver) return ["Show solution", () => tryAttempt(task.attempts.indexOf(solutionsOf(task)[0]), "lesson")];
  return ["Next", step < lastStep ? () => goTo(step + 1, true) : undefined];
}

function drawButtons() {
  const [label, action] = nextAction();
  setText(element("next"), label);
  element("next").toggleAttribute("disabled", !action);
  element("back").toggleAttribute("disabled", progress.step === 0);
}

// A later title could give away the answer to an open question.
function drawContents() {
  const open = lesson.steps.findIndex((_, k) => isUnanswered(k));
  contents.replaceChildren(...lesson.steps.map(({ title, question, task }, k) => {
    const name = question || task ? exerciseName(k) : open < 0 || k < open || k === progress.step ? title : "";
    return make("option", "", `${k + 1} of ${lastStep + 1}${name ? ": " + name : ""}`);
  }));
  contents.selectedIndex = progress.step;
}

function drawCard() {
  const isLast = progress.step === lastStep;
  element("card").replaceChildren(...isLast && lesson.site ? [onwardLinks(lesson.site)] : [], ...cardParts(progress.step),
    ...isLast ? resultParts(restart) : []);
}

/** @param {boolean} plays */
function drawStep(plays) {
  const index = progress.step, step = currentStep(), { question, task } = step;
  const revealed = question && !isUnanswered(index) && question.reveal.length ? question.reveal : undefined;
  const scenes = task ? [shownAttempt(index, task).scene] : revealed ?? step.scenes, isCard = !scenes.length && !question;
  hideDefinition();
  element("tip").hidden = true;
  element("earlier").hidden = !progress.earlier.length;
  element("step").classList.toggle("card", isCard);
  element("step").classList.toggle("split", isCard && (step.table[0]?.length ?? 0) < 3);
  element("body").hidden = isCard;
  setText(element("heading"), step.title);
  element("say").replaceChildren(...step.say ? withTerms(step.say) : []);
  drawCard();
  element("side").replaceChildren(...question ? [questionForm(index, question, answer)]
    : task ? [taskForm(index, task, attempt => tryAttempt(attempt, "student"))] : []);
  if (task) updateTask(index, task);
  document.body.style.setProperty("--progress", 100 * index / Math.max(1, lastStep) + "%");
  drawContents();
  drawEmblem();
  showScenes(scenes, plays);
  if (document.activeElement === document.body || document.activeElement?.matches(":disabled")) element("step").focus({ preventScroll: true });
  updateHistory();
}

/** @param {number} index @param {boolean} plays */
function goTo(index, plays = false) {
  progress.step = clamp(index, 0, lastStep);
  if (answerStore && progress.step === lastStep && !stepsWith("question").length) markSeen(answerStore, lesson.site?.name ?? "");
  drawStep(plays);
  scrollTo(0, 0);
  element("step").scrollTop = element("side").scrollTop = 0;
  const { title, say, points, question } = currentStep();
  announce(`Step ${progress.step + 1} of ${lastStep + 1}: ${title}.`, say, ...points, figuresText(), question?.text,
    progress.step === lastStep ? scoreText() : "");
}

/** In one column, as much of the picture as possible stays in view, because it shows the answer. */
function scrollToOutcome() {
  element("scenes").scrollIntoView({ block: "start" });
  element("side").querySelector(".outcome")?.scrollIntoView({ block: "nearest" });
}

/** @param {number[] | null} chosen */
function answer(chosen) {
  const { question, explanation } = currentStep();
  if (!question) return;
  progress.answers[progress.step] = chosen;
  saveAnswer();
  drawStep(true);
  scrollToOutcome();
  announce(correctnessOf(progress.step), `The answer: ${rightAnswerText(question)}.`, ...(chosen ?? []).map(k => question.choices[k].feedback), explanation);
}

/** @param {number} attempt @param {"student" | "lesson"} solver */
function tryAttempt(attempt, solver) {
  const { step } = progress, { task } = currentStep();
  if (!task) return;
  const tried = task.attempts[attempt];
  progress.tasks[step] = { attempt, solver: progress.tasks[step]?.solver ?? (tried.meetsGoal ? solver : undefined) };
  saveAnswer();
  drawCard();
  const outcome = updateTask(step, task);
  showScenes([tried.scene], true);
  if (solver === "lesson") scrollToOutcome();
  announce(attemptText(task, tried) + ".", figuresText(), outcome);
  updateHistory();
}

/** @param {() => void} replace throws if the present answers cannot be kept @param {number} step to show afterwards */
function changeAnswers(replace, step) {
  try {
    replace();
    goTo(step);
  } catch (error) {
    alert(Object(error).message);
  }
}

const restart = () => changeAnswers(startAgain, 0);

const goForward = () => nextAction()[1]?.();
const goBack = () => goTo(progress.step - 1);

/** @param {KeyboardEvent} event @returns {(() => void) | undefined} */
function actionOfKey({ key, target }) {
  if (key === "PageDown") return goForward;
  if (key === "PageUp") return goBack;
  if (key === "Escape") return hideDefinition;
  if (target instanceof HTMLSelectElement) return undefined;
  if (key === "x") return openLive;
  if (key === "r") return replayScenes;
  const choice = /^[1-9]$/.test(key) ? choiceInputs()[+key - 1] : undefined;
  if (choice) return () => { choice.click(); choice.focus(); };
  // Inputs and a diagram that scrolls use the arrow keys themselves.
  if (target instanceof HTMLInputElement || (target instanceof HTMLElement && target.matches(".diagram, .plot, .plot canvas, .rows"))) return undefined;
  return new Map([["ArrowRight", goForward], ["ArrowLeft", goBack], ["Home", () => goTo(0)], ["End", () => goTo(lastStep)]]).get(key);
}

/** @param {Event} click on the link to the course, which is followed only if the user did not come from this site */
function returnWithinSite(click) {
  // After a reload, the referrer can be this page.
  const { referrer } = document, isOwn = referrer === location.href.split("#")[0];
  if (history.length < 2 || isOwn || !referrer.startsWith(new URL("..", location.href).href)) return;
  click.preventDefault();
  history.back();
}

function fitToScreen() {
  document.body.classList.toggle("flowing", smallScreen.matches);
  drawEmblem();
  drawScenes();
}

addEventListener("keydown", event => {
  const action = liveDialog.open || event.ctrlKey || event.altKey || event.metaKey ? undefined : actionOfKey(event);
  if (!action) return;
  event.preventDefault();
  action();
});
setText(element("title"), lesson.title);
if (lesson.course) Object.assign(element("course"), { href: lesson.course.index, hidden: false });
if (lesson.site) Object.assign(element("course"), { href: lesson.site.home, textContent: "‹ Back", onclick: returnWithinSite });
screening.onChange = element("side").onchange = drawButtons;
element("next").onclick = goForward;
element("back").onclick = goBack;
element("earlier").onclick = () => changeAnswers(restoreEarlierAnswers, lastStep);
element("print").onclick = () => {
  drawWorksheet();
  print();
};
contents.onchange = () => goTo(contents.selectedIndex);
matchMedia("(prefers-color-scheme: dark)").onchange = () => {
  forgetColours();
  fitToScreen();
};
addEventListener("resize", fitToScreen);
addEventListener("scroll", () => { element("tip").hidden = true; }, true);
addEventListener("beforeprint", drawWorksheet);
addEventListener("hashchange", () => goTo(stepOfAddress()));
answerStore?.watch(() => {
  const shown = JSON.stringify(progress);
  loadAnswers();
  if (JSON.stringify(progress) !== shown) drawStep(false);
});
if (answerStore) followRepublishing(() => !liveDialog.open);
restoreAnswers();
fitToScreen();
goTo(stepOfAddress());
