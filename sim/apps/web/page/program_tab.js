// Beside the scene of an exercise's stage: why the run fails, and what the student's program prints.
import { pause } from "../../../view/player/playback.js";
import { countUpTo, element, make, seconds, setText } from "../../../view/player/support.js";
import { runSource, show, view } from "../../../view/player/view.js";
import { showTab } from "./controls.js";
import { preparePython } from "./engine.js";
import { checkedReason, leaveHomework, reasonNode } from "./homework.js";
import { followRequest } from "./request.js";
import { session } from "./session.js";
import { exerciseOf } from "./work.js";

// Only this many lines before and after the time shown have a row.
const NEARBY_LINES = 100;
/** @type {{prints: import("./types.js").Answers["program"]["prints"], times: number[], past: number}} */
let output = { prints: [], times: [], past: 0 };

/** @param {number} time */
function pauseAt(time) {
  pause();
  show(time);
}

function drawPrints() {
  const past = countUpTo(output.times, view.now), first = Math.max(0, past - NEARBY_LINES), list = element("prints");
  if (past === output.past || !list.offsetParent) return;
  output.past = past;
  const rows = output.prints.slice(first, past + NEARBY_LINES).map(({ time, node, text }) => Object.assign(
    make("button", time > view.now ? "row later" : "row", make("span", "mono quiet", seconds(time)), make("span", "", make("b", "", node), " " + text)),
    { onpointerdown: pause, onclick: () => pauseAt(time) }));
  list.replaceChildren(...rows);
  const latest = rows[past - first - 1];
  latest?.classList.add("now");
  list.scrollTop = (latest?.offsetTop ?? 0) - list.clientHeight / 2;
}

export async function showProgram() {
  const { shown, previous, link } = session, name = exerciseOf(link.scenario);
  leaveHomework(link.scenario);
  if (!name || !shown) return;
  const { reason: ownReason, at, warnings, prints } = await shown.engine.ask("program", { result: shown.result });
  // That of Check also has the hints.
  const reason = (!session.draft && shown.order.text === link.text && checkedReason(link)) || ownReason;
  output = { prints, times: prints.map(({ time }) => time), past: -1 };
  element("program-result").replaceChildren(make("b", reason ? "failed" : "held", reason ? "✗ This run does not pass" : "✓ This run passes"),
    reasonNode(name, `${reason}\n${warnings}`.trim()));
  setText(element("prints-title"), prints.length ? `Your prints (${prints.length})` : "Your program printed nothing. Lines from print() appear here.");
  if (!previous) showTab("program-tab");
  if (!previous && reason && link.at === undefined) await followRequest({ reason });
  if (!previous && at !== null && link.at === undefined) pauseAt(at);
  drawPrints();
  preparePython();
}

const { afterDraw } = runSource;
runSource.afterDraw = () => {
  afterDraw();
  drawPrints();
};
