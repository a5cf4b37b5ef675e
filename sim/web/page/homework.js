// The page of an exercise: Check, and the result of each stage.
import { element, make, setText } from "../../export/player/support.js";
import { button, messageOf, notify } from "./controls.js";
import { deskEngine, preparePython, withEngine } from "./engine.js";
import { showHandout } from "./handout.js";
import { exerciseOf, workOf } from "./work.js";
import { addModule, clearMarks, downloadWork, markLine, openWork, resetFile } from "./work_editor.js";

const MARKS = new Map([["passed", "✓"], ["failed", "✗"]]);

/**
 * @typedef {object} Check
 * @property {string} files that were checked, as JSON
 * @property {AbortController} life aborted when it has ended
 * @property {import("./types.js").Grade["stages"]} stages so far
 * @property {string} status
 */

/** @type {import("./types.js").Exercise} */
let exercise;
/** @type {Check | undefined} */
let check;

export const isAtHomework = () => document.body.classList.contains("at-homework");
const isChecking = () => check?.life.signal.aborted === false;
const isStale = () => check && check.files !== JSON.stringify(workOf(exercise));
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
  check?.stages.find((graded, index) => graded.seed === seed && scenarioOf(exercise.stages[index].file) === scenario)?.reason;

/** @param {import("./types.js").Exercise["stages"][0]} stage @param {number} index */
function stageRow({ id, title, points, file, seed }, index) {
  const graded = check?.stages[index], status = graded?.status ?? "";
  const watch = make("a", "", "Watch");
  watch.href = `#${new URLSearchParams({ scenario: scenarioOf(file), seed: graded?.seed ?? seed })}`.replace(/%2F/g, "/");
  watch.setAttribute("aria-label", "Watch " + id);
  const tone = status === "passed" ? "held" : status || "quiet";
  const row = make("li", "", make("b", tone, graded ? MARKS.get(status) ?? "?" : "○"), make("span", "", make("b", "", id), ": " + title),
    make("span", tone, graded?.seed ? `${status} at seed ${graded.seed}` : status), make("span", "", `${graded?.points ?? "–"}/${points}`), watch);
  if (graded?.reason) row.append(reasonNode(exercise.name, graded.reason === check?.stages[index - 1]?.reason ? "as above" : graded.reason));
  return row;
}

function showStatus() {
  setText(element("work-check"), isChecking() ? "Stop" : "Check");
  setText(element("work-status"), check?.status ?? "Not checked yet");
  element("work-progress").hidden = !isChecking();
  element("work-stale").hidden = !isStale();
}

function showCheck() {
  showStatus();
  element("stages").replaceChildren(...exercise.stages.map(stageRow));
}

async function runCheck() {
  check?.life.abort();
  const { name, stages: { length } } = exercise, files = workOf(exercise);
  const mine = check = { files: JSON.stringify(files), life: new AbortController(), stages: [], status: "" };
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
    return points === null ? "Undecided: check it again" : `${points} of ${most} points at the public seeds`;
  }).catch(messageOf);
  mine.life.abort();
  if (!status) return;
  update({ status });
  element("stages").scrollTop = element("stages").querySelector("pre")?.parentElement?.offsetTop ?? 0;
}

/** @param {import("./types.js").Exercise} read */
function showExercise(read) {
  check?.life.abort();
  [exercise, check] = [read, undefined];
  showHandout(exercise);
  openWork(exercise);
  showCheck();
}

/** @param {URLSearchParams} options of the address */
export async function openHomework(options) {
  const name = options.get("exercise") ?? "", fragment = location.hash;
  if ([...options].length > 1) throw new Error("This link cannot be opened: a link to an exercise has only the key 'exercise'.");
  // The editor and the results are kept while the student watches a stage.
  if (exercise?.name !== name) {
    notify("Loading the exercise…");
    const read = await deskEngine().ask("exercise", { exercise: name });
    if (fragment !== location.hash) return;
    notify("");
    showExercise(read);
  }
  document.body.classList.add("at-homework");
  setText(element("work-title"), document.title = exercise.title);
  dispatchEvent(new Event("homework"));
}

/** @param {string} scenario that is opened instead; a stage gets a link back to its exercise */
export function leaveHomework(scenario) {
  const name = exerciseOf(scenario);
  document.body.classList.remove("at-homework");
  document.body.classList.toggle("at-stage", Boolean(name));
  element("to-exercise").setAttribute("href", "#exercise=" + name);
}

element("work-check").onclick = () => isChecking() ? check?.life.abort() : runCheck();
element("work-add").onclick = async () => addModule();
element("work-reset").onclick = resetFile;
element("work-download").onclick = downloadWork;
addEventListener("worked", showStatus);
addEventListener("keydown", event => {
  if (!isAtHomework() || !(event.ctrlKey || event.metaKey) || !["Enter", "s"].includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.key === "Enter") runCheck();
  else downloadWork();
}, { capture: true });
