// Opens a run where its result is to be seen: the user's own file, or one seed of a batch.
import { seek } from "../../../view/player/playback.js";
import { view } from "../../../view/player/view.js";
import { isCurrent, session } from "./session.js";

/** Shows the run of the present text at its first harm, with its faults and findings, as soon as that run is there. */
export function showFirstHarm() {
  const asked = session;
  const go = () => {
    if (session !== asked) return;
    view.isCovered = false;
    seek(view.run.opening ?? 0);
  };
  session.next = {};
  if (isCurrent(session.shown?.order)) go();
  else addEventListener("ran", go, { once: true });
}
