// The page of an exercise: Check, and the result of each stage.
import { checksumOf } from "../../export/player/saved/entries.js";
import { element, make, setText } from "../../export/player/support.js";
import { replaceControls } from "./control_lists.js";
import { button, messageOf, notify } from "./controls.js";
import { course, courseItem, isDone, nextInCourse, store } from "./course.js";
import { deskEngine, preparePython, withEngine } from "./engine.js";
import { showHandout } from "./handout.js";
import { setWayBack } from "./history_steps.js";
import { exerciseOf, storedPrograms } from "./work.js";
import {
  addModule, clearMarks, downloadWork, editedFiles, markLine, openWork, refreshWork, resetFile,
} from "./work_editor.js";

const MARKS = new Map([["passed", "✓"], ["failed", "✗"]]);

/**
 * `life` is aborted when the check has ended. A check from the storage has none.
 * @typedef {import("../../export/player/saved/entries.js").SavedCheck & {life?: AbortController}} Check
 */

/** @type {import("./types.js").Exercise} */
let exercise;
/** @type {Check | undefined} */
let check;
let exerciseChecksum = "", savedChecksum = "";
const nextLink = Object.assign(make("a", ""), { id: "work-next", hidden: true });

export const isAtHomework = () => document.body.classList.contains("at-homework");
const isChecking = () => check?.life?.signal.aborted === false;
/** The export marks each stage, which is no change of the exercise. The file is in base64. */
const withoutStageMark = (/** @type {string} */ data) => btoa(atob(data).replace(/\nstage: true\n$/, ""));
const isRepublished = () => check?.exercise !== exerciseChecksum;
const isStale = () => check && (isRepublished() || check.files !== checksumOf(editedFiles()));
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
export const checkedReason = ({ scenario, seed }) => isStale() ? undefined :
  check?.stages.find((graded, index) => graded.seed === seed && scenarioOf(exercise.stages[index]?.file) === scenario)?.reason;

/** @param {import("./types.js").Exercise["stages"][0]} stage @param {number} index */
function stageRow({ id, title, points, file, seed }, index) {
  const gradeOf = (/** @type {string} */ stage) => check?.stages.find(one => one.id === stage);
  const graded = gradeOf(id), above = gradeOf(exercise.stages[index - 1]?.id), status = graded?.status ?? "";
  const watch = make("a", "", "Watch");
  watch.href = `#${new URLSearchParams({ scenario: scenarioOf(file), seed: graded?.seed ?? seed })}`.replace(/%2F/g, "/");
  watch.setAttribute("aria-label", "Watch " + id);
  const tone = status === "passed" ? "held" : status || "quiet";
  const row = make("li", "", make("b", tone, graded ? MARKS.get(status) ?? "?" : "○"), make("span", "", make("b", "", id), ": " + title),
    make("span", tone, graded?.seed ? `${status} at seed ${graded.seed}` : status), make("span", "", `${graded?.points ?? "–"}/${points}`), watch);
  if (graded?.reason) row.append(reasonNode(exercise.name, graded.reason === above?.reason ? "as above" : graded.reason));
  return row;
}

function showStatus() {
  setText(element("work-check"), isChecking() ? "Stop" : "Check");
  setText(element("work-status"), check?.status ?? "Not checked yet");
  element("work-progress").hidden = !isChecking();
  element("work-stale").hidden = !isStale();
  setText(element("work-stale"), `${isRepublished() ? "The exercise has changed" : "Edited"} since this check`);
}

function showNext() {
  const item = courseItem("exercise", exercise.name), next = nextInCourse("exercise", exercise.name);
  nextLink.hidden = !item || !isDone(item) || isChecking();
  nextLink.href = next?.href ?? "#shelf=course";
  setText(nextLink, next ? `Next: ${next.title} ›` : "Back to the course ›");
}

function showCheck() {
  showStatus();
  showNext();
  replaceControls(element("stages"), exercise.stages.map(stageRow));
}

async function runCheck() {
  check?.life?.abort();
  const { name, stages: { length } } = exercise, files = editedFiles();
  const mine = check = {
    files: checksumOf(files), exercise: exerciseChecksum, life: new AbortController(), stages: [], status: "",
  };
  /** @param {Partial<Check>} news */
  const update = news => Object.assign(mine, news) === check && showCheck();
  /** @param {Pick<Check, "stages">} grade */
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
    store.write("check", name, { files: mine.files, exercise: mine.exercise, stages: mine.stages, status: total });
    return total;
  }).catch(messageOf);
  mine.life.abort();
  if (!status) return;
  update({ status });
  element("stages").scrollTop = element("stages").querySelector("pre")?.parentElement?.offsetTop ?? 0;
}

/** @param {import("./types.js").Exercise} read */
function showExercise(read) {
  check?.life?.abort();
  [exercise, check] = [read, undefined];
  exerciseChecksum = checksumOf(Object.entries(course.files).filter(([path]) => path.startsWith(read.folder))
    .map(([path, data]) => [path, withoutStageMark(data)]));
  showHandout(exercise);
  openWork(exercise);
}

function showSavedState() {
  if (!exercise) return;
  refreshWork();
  const saved = store.read("check", exercise.name);
  // An undecided or stopped check of this page stays in view until a newer one is saved.
  if (!isChecking() && (!check || checksumOf(saved) !== savedChecksum)) check = saved;
  savedChecksum = checksumOf(saved);
  showCheck();
}

/** @param {URLSearchParams} options of the address */
export async function openHomework(options) {
  const name = options.get("exercise") ?? "", fragment = location.hash;
  if ([...options].length > 1) throw new Error("This link cannot be opened: a link to an exercise has only the key 'exercise'.");
  if (name && !courseItem("exercise", name) && storedPrograms(name).length)
    throw new Error(`The exercise '${name}' is no longer in the course. Your files are under “Your work”.`);
  // The editor and the results are kept while the student watches a stage.
  if (exercise?.name !== name) {
    notify("Loading the exercise…");
    const read = await deskEngine().ask("exercise", { exercise: name });
    if (fragment !== location.hash) return;
    notify("");
    showExercise(read);
  }
  showSavedState();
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
element("work-check").onclick = () => isChecking() ? check?.life?.abort() : runCheck();
element("work-add").onclick = async () => addModule();
element("work-reset").onclick = resetFile;
element("work-download").onclick = downloadWork;
addEventListener("worked", showStatus);
store.watch(showSavedState);
addEventListener("keydown", event => {
  if (!isAtHomework() || !(event.ctrlKey || event.metaKey) || !["Enter", "s"].includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === "Enter") runCheck();
  else downloadWork();
}, { capture: true });
