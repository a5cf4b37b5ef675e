// The chart of a single request, below the scene. The run's Worker chooses the request and draws it.
import { pause } from "../../../view/player/playback.js";
import { element, make, setText } from "../../../view/player/support.js";
import { showEvent, view } from "../../../view/player/view.js";
import { button, notify } from "./controls.js";
import { refreshStage, stage } from "./stage.js";

const title = make("h2", ""), canvas = make("canvas", "");
const previous = button("‹ Previous", () => followRequest({ step: -1 })), next = button("Next ›", () => followRequest({ step: 1 }));
const history = button("History", () => followRequest({ togglesHistory: true })), expand = button("Expand", toggleExpanded);
const follow = element("follow");
const pane = make("section", "", make("div", "toolbar own-keys", title, history, expand, previous, next, button("Close", closeRequest)),
  Object.assign(make("div", "", canvas), { id: "request-box", tabIndex: 0 }));

function toggleExpanded() {
  setText(expand, pane.classList.toggle("expanded") ? "Collapse" : "Expand");
  refreshStage();
}

function closeRequest() {
  pane.hidden = true;
  follow.focus();
  refreshStage();
}

/**
 * Shows a request, and pauses at its end. `reason` is a grader's text; if it names no request, nothing changes.
 * @param {{near: number, node?: number} | {finding: object} | {reason: string} | {step: number} | {togglesHistory: true}} choice
 */
export async function followRequest(choice) {
  const { engine } = stage, shown = await engine?.ask("follow", choice);
  if (!shown || engine !== stage.engine || (!shown.event && "reason" in choice)) return;
  if (!element("notice").classList.contains("error")) notify("");
  setText(title, shown.title);
  setText(history, shown.showsHistory ? "Calls" : "History");
  history.hidden = !shown.hasHistory;
  previous.disabled = !shown.hasPrevious;
  next.disabled = !shown.hasNext;
  pane.hidden = false;
  pane.scrollIntoView({ block: "nearest" });
  pause();
  if (shown.event) showEvent(shown.event - view.run.first);
  refreshStage();
}

Object.assign(pane, { id: "request", hidden: true }).setAttribute("aria-label", "Request");
Object.assign(canvas, { id: "request-chart", height: 0 }).setAttribute("role", "img");
follow.onclick = () => pane.hidden ? followRequest({ near: view.count, node: view.selected < 0 ? undefined : view.selected }) : closeRequest();
title.setAttribute("aria-live", "polite");
element("scene-box").after(pane);
