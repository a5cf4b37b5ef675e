// The page of an exercise: Check, and the result of each stage.
import { filesChecksum } from "../../../view/player/saved/entries.js";
import { element, make, setText } from "../../../view/player/support.js";
import { replaceControls } from "./control_lists.js";
import { button, messageOf, notify } from "./controls.js";
import { courseItem, nextInCourse, store } from "./course.js";
import { deskEngine, preparePython, withEngine } from "./engine.js";
import { showHandout } from "./handout.js";
import { setWayBack } from "./history_steps.js";
import { hasPassed, markBy, markOf, markText } from "./marks.js";
import { exerciseOf, storedPrograms } from "./work.js";
import {
  addModule, clearMarks, downloadWork, homework, markLine, openWork, refreshWork, resetFile,
} from "./work_editor.js";

const MARKS = new Map([["passed", "✓"], ["failed", "✗"]]);

/**
 * A check of this page that has no saved result: it is running, or it was stopped, undecided or refused.
 * `life` is aborted when it has ended.
 * @typedef {import("./marks.js").SavedCheck & {life: AbortController}} Attempt
 */

/** @type {import("./types.js").Exercise} */
let exercise;
/** @type {import("./course.js").CourseItem} */
let item;
/** @type {Attempt | undefined} */
let attempt;
const nextLink = Object.assign(make("a", ""), { id: "work-next", hidden: true });

export const isAtHomework = () => document.body.classList.contains("at-homework");
const isChecking = () => attempt?.life.signal.aborted === false;
const shownMark = () => attempt ? markBy(item, homework.files(), attempt) : markOf(item, homework.files());
const scenarioOf = (/** @type {string} */ file) => `exercises/${exercise.name}/${file}`;

/**
 * Makes each place in a Python traceback a link to that line in the editor.
 * @param {string} name of the exercise @param {string} reason
 */
export const reasonNode = (name, reason) => make("pre", "reason", ...reason.split(/(File "[^"/<]+", line \d+)/).map((part, index) => {
  const [, file, line] = part.match(/"(.+)", line (\d+)/) ?? [];
  return index % 2 === 0 ? part : button(part, () => {
    const mark = () => markLine(file, +line, reason.split("\n")[0]);
    if (isAtHomework()) return mark();
    addEventListener("homework", mark, { once: true });
    location.hash = "exercise=" + name;
  }, "plain");
}));

/** @param {import("./types.js").Order} order @returns {string | undefined} why Check found that the present files fail this run */
export function checkedReason({ scenario, seed }) {
  const { state, check } = exercise ? shownMark() : {};
  return state !== "current" ? undefined
    : check?.stages.find((graded, index) => graded.seed === seed && scenarioOf(exercise.stages[index]?.file) === scenario)?.reason;
}

/** @param {import("./marks.js").Mark} mark @param {import("./types.js").Exercise["stages"][0]} stage @param {number} index */
function stageRow({ state, check }, { id, title, points, file, seed }, index) {
  const gradeOf = (/** @type {string} */ stage) => check?.stages.find(one => one.id === stage);
  const graded = gradeOf(id), above = gradeOf(exercise.stages[index - 1]?.id), status = graded?.status ?? "";
  const watch = make("a", "", "Watch");
  watch.href = `#${new URLSearchParams({ scenario: scenarioOf(file), seed: graded?.seed ?? seed })}`.replace(/%2F/g, "/");
  watch.setAttribute("aria-label", "Watch " + id);
  const tone = state !== "current" ? "quiet" : status === "passed" ? "held" : status || "quiet";
  const row = make("li", "", make("b", tone, graded ? MARKS.get(status) ?? "?" : "○"), make("span", "", make("b", "", id), ": " + title),
    make("span", tone, graded?.seed ? `${status} at seed ${graded.seed}` : status), make("span", "", `${graded?.points ?? "–"}/${points}`), watch);
  if (graded?.reason) row.append(reasonNode(exercise.name, graded.reason === above?.reason ? "as above" : graded.reason));
  return row;
}

function showCheck() {
  const mark = shownMark(), isOutdated = mark.check && mark.state !== "current", next = nextInCourse("exercise", exercise.name);
  setText(element("work-check"), isChecking() ? "Stop" : "Check");
  setText(element("work-status"), mark.check?.status ?? "Not checked yet");
  element("work-status").className = isOutdated ? "quiet" : "";
  element("work-progress").hidden = !isChecking();
  element("work-stale").hidden = !isOutdated;
  setText(element("work-stale"), markText(item, mark));
  nextLink.hidden = Boolean(attempt) || !hasPassed(mark);
  nextLink.href = next?.href ?? "#shelf=course";
  setText(nextLink, next ? `Next: ${next.title} ›` : "Back to the course ›");
  replaceControls(element("stages"), exercise.stages.map((stage, index) => stageRow(mark, stage, index)));
}

async function runCheck() {
  attempt?.life.abort();
  const { name, stages: { length } } = exercise, work = homework, files = work.beginCheck();
  const checked = { files: filesChecksum(files), exercise: item.stagesDigest ?? "" };
  const mine = attempt = { ...checked, life: new AbortController(), stages: [], status: "" };
  /** @param {Partial<Attempt>} news */
  const update = news => Object.assign(mine, news) === attempt && showCheck();
  /** @param {Pick<Attempt, "stages">} grade */
  const onStage = ({ stages }) => update({ stages, status: `Checking stage ${Math.min(stages.length + 1, length)} of ${length}…` });
  mine.life.signal.addEventListener("abort", () => update({ status: "The check was stopped." }));
  update({ status: "Loading Python…" });
  clearMarks();
  const status = await withEngine(mine.life.signal, async engine => {
    await engine.submit(files);
    onStage(mine);
    const { points, points_max: most } = await engine.ask("grade", { exercise: name }, onStage);
    preparePython();
    if (points === null) return "Undecided: check it again";
    const total = `${points} of ${most} points at the public seeds`;
    work.saveCheck(files, { ...checked, stages: mine.stages, status: total });
    if (attempt === mine) attempt = undefined;
    return total;
  }).catch(messageOf);
  mine.life.abort();
  if (!status) return;
  update({ status });
  refreshWork();
  element("stages").scrollTop = element("stages").querySelector("pre")?.parentElement?.offsetTop ?? 0;
}

/** @param {import("./types.js").Exercise} read @param {import("./course.js").CourseItem} listed */
function showExercise(read, listed) {
  attempt?.life.abort();
  [exercise, item, attempt] = [read, listed, undefined];
  showHandout(exercise);
  openWork(exercise);
}

/** @param {URLSearchParams} options of the address */
export async function openHomework(options) {
  const name = options.get("exercise") ?? "", fragment = location.hash;
  if ([...options].length > 1) throw new Error("This link cannot be opened: a link to an exercise has only the key 'exercise'.");
  const listed = courseItem("exercise", name);
  if (!listed) throw new Error(name && storedPrograms(name).length
    ? `The exercise '${name}' is no longer in the course. Your files are under “Your work”.` : `This site has no exercise '${name.slice(0, 40)}'.`);
  // The editor and the results are kept while the student watches a stage.
  if (exercise?.name !== name) {
    notify("Loading the exercise…");
    const read = await deskEngine().ask("exercise", { exercise: name });
    if (fragment !== location.hash) return;
    notify("");
    showExercise(read, listed);
  }
  refreshWork();
  document.body.classList.add("at-homework");
  setText(element("work-title"), document.title = exercise.title);
  dispatchEvent(new Event("homework"));
}

/** @param {string} scenario that is opened instead; a stage gets a link back to its exercise */
export function leaveHomework(scenario) {
  const name = exerciseOf(scenario);
  document.body.classList.remove("at-homework");
  document.body.classList.toggle("at-stage", Boolean(name));
  setWayBack(name ? "#exercise=" + name : "#");
}

element("work-download").after(nextLink);
element("work-check").onclick = () => isChecking() ? attempt?.life.abort() : runCheck();
element("work-add").onclick = async () => addModule();
element("work-reset").onclick = async () => resetFile();
element("work-download").onclick = downloadWork;
addEventListener("worked", showCheck);
store.watch(() => exercise && refreshWork());
addEventListener("keydown", event => {
  if (!isAtHomework() || !(event.ctrlKey || event.metaKey) || !["Enter", "s"].includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === "Enter") runCheck();
  else downloadWork();
}, { capture: true });
