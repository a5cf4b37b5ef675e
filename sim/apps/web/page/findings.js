// The run's findings.
import { seek } from "../../../view/player/playback.js";
import { element, make } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { replaceControls } from "./control_lists.js";
import { button } from "./controls.js";
import { followRequest } from "./request.js";

export function showFindings() {
  replaceControls(element("findings"), view.run.findings.map(({ kind, subject, evidence, part, text, suspicion, begin, isNotable, hasRequests }) => {
    const title = make(isNotable ? "b" : "span", "", text);
    return make("li", "", begin === null ? title : Object.assign(make("button", "plain", title), { onclick: () => seek(begin) }),
      make("p", "quiet", suspicion),
      hasRequests ? button("Show a request ›", () => followRequest({ finding: { kind, subject, evidence, part } }), "plain") : "");
  }));
  element("no-findings").hidden = view.run.findings.length > 0;
}
