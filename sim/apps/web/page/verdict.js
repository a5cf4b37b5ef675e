// The story and the verdict of the run. The other variants run afterwards, for their lines and for what compares them.
// The window gets the event "judged" with each verdict.
import { element, make, setText } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { inWords, markOf, messageOf, notify } from "./controls.js";
import { runAside } from "./engine.js";
import { showFindings } from "./findings.js";
import { whenIdle } from "./session.js";
import { refreshStage } from "./stage.js";

// Reading the line of a longer run would interrupt playback for too long.
const MOST_RIVAL_EVENTS = 500000;
// The user may be about to change the run again.
const RIVAL_DELAY_MS = 400;
// The classes for green, amber and red.
const LIGHTS = ["held", "slow", "failed"];

/** @param {import("./session.js").ShownRun} shown @param {object[]} results @param {boolean} isComplete */
async function drawVerdict(shown, results, isComplete) {
  const { engine, order, before } = shown;
  const { sentence, consequence, data, badge, checks, acceptLine, isSetAside, hasHarm, hasRequests } = await engine.ask("verdict", { ...order, results, before });
  Object.assign(shown, { hasHarm, hasRequests });
  dispatchEvent(new Event("judged"));
  element("verdict").className = LIGHTS[badge.light];
  element("checks").ariaBusy = String(!isComplete);
  setText(element("verdict"), badge.text);
  view.run.consequence = consequence;
  setText(element("outcome"), view.run.result = sentence);
  element("checks").replaceChildren(...checks.map(({ verdict, text }) => make("li", "", make("b", verdict, `${markOf(verdict)} ${verdict} `), inWords(text))));
  element("accept-note").hidden = !acceptLine;
  setText(element("accept-line"), acceptLine);
  element("set-aside").hidden = !isSetAside;
  // The terminal sets its labels in a column.
  element("accounts").replaceChildren(data.replace(/^(\w+) +/gm, "$1: "));
  refreshStage();
}

/** @param {import("./session.js").ShownRun} shown */
export async function showVerdict(shown) {
  const { engine, order, outline, life } = shown, { story, fingerprint, count } = view.run;
  const results = [shown.result], others = outline.variants.filter(({ id }) => id !== order.variant);
  setText(element("story-text"), story);
  setText(element("fingerprint"), fingerprint);
  view.run.result = "";
  for (const id of ["verdict", "outcome", "checks", "accounts"]) element(id).replaceChildren();
  for (const id of ["accept-note", "set-aside"]) element(id).hidden = true;
  showFindings();
  await drawVerdict(shown, results, !others.length);
  if (!others.length) return;
  await new Promise(resolve => setTimeout(resolve, RIVAL_DELAY_MS));
  const runVariant = (/** @type {string} */ variant) =>
    whenIdle(life.signal, signal => runAside({ ...order, variant }, signal, count <= MOST_RIVAL_EVENTS));
  for (const { id, title } of others) {
    try {
      const { result, trace, file } = await runVariant(id);
      results.push(result);
      if (file) await engine.ask("rival", { trace, file });
    } catch (error) {
      if (messageOf(error)) notify(`The variant '${title}' has no result. ${messageOf(error)}`);
    }
  }
  await drawVerdict(shown, results, true);
}
