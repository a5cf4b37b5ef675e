// Disables the controls around the stage that cannot apply, each with its reason.
import { element } from "../../../view/player/support.js";
import { gallery, setReason } from "./controls.js";
import { session } from "./session.js";

function showAvailability() {
  const noRun = session.shown ? "" : "There is no run yet.";
  const noScene = document.body.matches(".sketching") ? gallery.words.cannotRun : noRun;
  for (const id of ["runs", "show-story", "analyse", "more", "show-settings", "compare"]) setReason(element(id), noRun);
  setReason(element("inject"), noScene);
  setReason(element("follow"), noScene || (session.shown?.hasRequests === false ? gallery.words.noRequests : ""));
}

addEventListener("judged", showAvailability);
// The classes of the body say whether there is a run, and whether a sketch covers it.
new MutationObserver(showAvailability).observe(document.body, { attributeFilter: ["class"] });
