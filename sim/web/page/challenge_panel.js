// Beside a challenge's scene: the brief, the budget, the stages, the hints and the explanation.
import { element, make, setText } from "../../export/player/support.js";
import { replaceControls } from "./control_lists.js";
import { button } from "./controls.js";
import { challengeItems, store } from "./course.js";
import { currentText } from "./editor.js";
import { session } from "./session.js";

/**
 * @typedef {object} Screen
 * @property {import("./types.js").Challenge} challenge
 * @property {import("./types.js").Design} design of the editor's text
 * @property {import("./challenge_check.js").DesignCheck} check
 * @property {(stage: string, seed: string) => void} watch
 */

const MARKS = new Map([["passed", "✓"], ["failed", "✗"]]);

/** @param {string[]} texts */
const paragraphs = texts => texts.map(text => make("p", "", text));
/** @param {import("./types.js").Design} design */
const commonGoals = ({ goals }) => goals.length < 2 ? [] : goals[0].filter(goal => goals.every(own => own.includes(goal)));
/** @param {import("./types.js").Challenge} challenge */
export const hintsSeen = ({ name, hints }) => Math.min(store.read("hints", name)?.count ?? 0, hints.length);

/** @param {Screen} screen @param {number} index */
function stageCard({ challenge, design, check, watch }, index) {
  const { id, title, points, seed } = challenge.stages[index], graded = check.result()?.stages.find(one => one.id === id);
  const tone = !graded || check.staleness() ? "quiet" : graded.status === "passed" ? "held" : graded.status;
  const mark = make("b", tone, graded ? MARKS.get(graded.status) ?? "?" : "○");
  mark.setAttribute("role", "img");
  mark.setAttribute("aria-label", graded?.status ?? "not checked");
  const goals = graded ? design.goals[index] : design.goals[index].filter(goal => !commonGoals(design).includes(goal));
  const list = make("div", "quiet", ...paragraphs(goals));
  const summary = graded && make("summary", tone === "held" ? "quiet" : tone,
    check.staleness() && "Outdated · ", graded.summary || graded.reason.split("\n")[0]);
  summary?.setAttribute("title", "Show the goals");
  const play = button("Watch ›", () => watch(id, graded?.seed ?? seed), "plain");
  play.setAttribute("aria-label", "Watch " + title);
  play.disabled = graded?.watchable === false && !check.staleness() && design.price <= challenge.budget;
  const card = make("li", "", mark, make("span", "", make("b", "", title), " ", make("small", "quiet", `${points} points`)),
    play, summary ? make("details", "", summary, list) : list);
  card.setAttribute("aria-current", String(id === session.task?.stage));
  return card;
}

/** @param {Screen} screen */
function showStages(screen) {
  const list = element("design-stages"), common = commonGoals(screen.design);
  replaceControls(list, screen.challenge.stages.map((_, index) => stageCard(screen, index)));
  list.classList.toggle("outdated", Boolean(screen.check.staleness()));
  element("design-goals").replaceChildren(...common.length ? [make("b", "", "In every stage"), ...paragraphs(common)] : []);
}

/** @param {Screen} screen */
function showBudget({ challenge: { budget }, design: { price, budgetLine } }) {
  setText(element("design-price"), budgetLine);
  element("design-budget").classList.toggle("failed", price > budget);
  element("design-spent").style.width = `${price && 100 * Math.min(1, price / budget)}%`;
}

/** @param {import("./types.js").Challenge} challenge */
function showHints(challenge) {
  const { hints } = challenge, seen = hintsSeen(challenge), list = element("design-hints");
  for (let i = list.children.length; i < seen; ++i) list.append(make("div", "", make("b", "", `Hint ${i + 1}`), ...paragraphs(hints[i])));
  element("design-hint").hidden = !hints.length;
  setText(element("design-hint"), seen < hints.length ? `Hint ${seen + 1} of ${hints.length}` : "Hints");
}

/** @param {Screen} screen */
function showResult({ challenge, design, check }) {
  const result = check.result(), staleness = check.staleness(), best = check.best();
  const isFinal = Boolean(result) && !staleness && !check.running;
  const hasPassed = isFinal && result?.stages.every(({ status }) => status === "passed");
  setText(element("design-check"), check.running ? "Stop" : "Check");
  setText(element("design-points"), result?.status ?? "");
  element("design-points").className = hasPassed ? "held" : staleness ? "quiet outdated" : "";
  setText(element("design-stale"), staleness);
  element("design-passed").hidden = !hasPassed;
  setText(element("design-to-beat"), design.priceToBeat);
  element("design-best").hidden = best?.points !== challenge.points || best.text === currentText()
    || Boolean(hasPassed && design.price <= best.price);
  setText(element("design-best"), `Restore your design that passed at price ${best?.price}`);
}

/** @param {Screen} screen */
export function showPanel(screen) {
  const { stages } = screen.challenge, index = stages.findIndex(({ id }) => id === session.task?.stage);
  setText(element("design-stage"), `Stage ${index + 1}: ${stages[index].title} · seed ${session.task?.seed}`);
  showBudget(screen);
  showStages(screen);
  showHints(screen.challenge);
  showResult(screen);
}

/** @param {import("./types.js").Challenge} challenge */
export function openPanel({ name, title, brief, explanation }) {
  const next = challengeItems[challengeItems.findIndex(item => item.name === name) + 1];
  setText(element("challenge-title"), document.title = title);
  element("design-brief").replaceChildren(make("h2", "", "Your task"), ...paragraphs(brief));
  element("design-explanation").replaceChildren(...paragraphs(explanation));
  element("design-hints").replaceChildren();
  element("design-next").setAttribute("href", next?.href ?? "#shelf=challenges");
  setText(element("design-next"), next ? `Next: ${next.title} ›` : "All challenges ›");
  element("design-scroll").scrollTop = 0;
}
