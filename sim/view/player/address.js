// The page's address: "#2.5s" or "#12345" (an event), and options joined by "&", as in "#2.5s&variant=ring&narration=off".
import { page } from "./data.js";
import { pause } from "./playback.js";
import { explain, openDetails, show, showEvent, showRun, view } from "./view.js";

/** @param {string} fragment with its "#" */
export function followAddress(fragment) {
  const options = new URLSearchParams(fragment.slice(1)), variant = options.get("variant") ?? "";
  const moment = [...options.keys()].find(key => !options.get(key)) ?? "";
  const named = page.runs.findIndex(run => run.variant === variant);
  pause();
  view.isNarrated = options.get("narration") !== "off";
  view.diagram = options.get("diagram") ?? view.diagram;
  if (variant && (named >= 0 || page.runs[+variant - 1])) showRun(named >= 0 ? named : +variant - 1);
  const time = parseFloat(moment) * (moment.endsWith("ms") ? 1e6 : 1e9), position = +moment - view.run.first;
  if (moment === "end") {
    show(view.run.end);
  } else if (moment.endsWith("s") && Number.isFinite(time)) {
    show(Math.round(time));
  } else if (Number.isInteger(position) && position >= 0 && position < view.run.count) {
    // Everything at the instant of a narrated event belongs to its sentence.
    if (view.run.notes.some(note => note.at === position)) show(view.events.time[position]);
    else showEvent(position);
    explain(position);
  } else {
    showEvent(-1);
  }
  const panel = options.get("panel");
  if (!panel) return;
  openDetails(panel);
  view.draw();
}

addEventListener("hashchange", () => followAddress(location.hash));
followAddress(location.hash);
