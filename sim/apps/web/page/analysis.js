// The panel Analyse. Its presenter, screens::Analysis, is in the desk engine. The page draws its view and carries out its requests.
import { pause } from "../../../view/player/playback.js";
import { element } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { JOBS } from "./analysis_jobs.js";
import { compareWithRerun } from "./comparison.js";
import { complain, download, gallery, messageOf, notify, shownTab } from "./controls.js";
import { openCopy } from "./copies.js";
import { courseItems } from "./course.js";
import { replaceText } from "./editor.js";
import { deskEngine } from "./engine.js";
import { PartView } from "./part_view.js";
import { isCurrent, session } from "./session.js";

/** @typedef {import("./types.js").Requests} Requests */

/**
 * @typedef {object} Presenter
 * @property {import("./engine.js").Engine} engine that holds it
 * @property {Map<number, AbortController>} jobs
 * @property {string} tab the id of its present tab
 * @property {number} document of the run that it knows
 * @property {string} [ownTab] the tab at which the user left their own document for a copy
 * @property {number} [timeBeforeRemedy] where the user was when the first remedy was applied
 */

/** @type {Presenter | undefined} It exists once the panel has been opened for this document. */
let presenter;

const panel = {
  head: new PartView(element("analyse-head"), act),
  body: new PartView(element("analyse-body"), act),
  foot: new PartView(element("analyse-foot"), act),
};

const isOpen = () => shownTab() === "analyse-tab";
/** False while the stage still shows the run of the document that the user has just left. */
const isOwnRunShown = () => session.shown?.document === session.document;

/** @param {string} id of a part */
function act(id) {
  tell({ act: id });
}

/** @param {import("./types.js").Answers["analysis"]["view"]} parts */
function draw({ head, body, foot }) {
  panel.head.draw(head);
  panel.body.draw(body);
  panel.foot.draw(foot);
}

function endPresenter() {
  presenter?.jobs.forEach(job => job.abort());
  presenter = undefined;
}

/** @param {string} name in the library @returns {string} the pattern's shelf if this site lacks the lesson; may be empty */
function lessonAddress(name) {
  const lesson = courseItems.find(item => item.type === "lesson" && `lessons/${item.name}` === `${name}.html`);
  if (lesson) return lesson.href;
  if (gallery.scenarios.includes(name)) return "#scenario=" + name;
  const shelf = gallery.shelves.find(one => name === "lessons/" + one.name);
  return shelf ? "#shelf=" + shelf.name : "";
}

/** @type {{[Type in keyof Requests]: (request: Requests[Type], mine: Presenter) => unknown}} */
const HANDLERS = {
  async startJob(request, mine) {
    const { job } = request, life = new AbortController();
    const report = (/** @type {object} */ news) => life.signal.aborted || tell({ job, ...news });
    mine.jobs.set(job, life);
    try {
      report({ report: await JOBS[request.command](request, life.signal, progress => report({ progress })) });
    } catch (error) {
      report({ failure: messageOf(error) });
    }
    life.abort();
    mine.jobs.delete(job);
  },
  cancelJob: ({ job }, mine) => mine.jobs.get(job)?.abort(),
  editText({ text, name, step, beforeId }, mine) {
    if (!isOwnRunShown() || !isCurrent(session.shown?.order)) return;
    pause();
    if (step === "apply") mine.timeBeforeRemedy = view.now;
    session.next = step === "undo" ? { at: mine.timeBeforeRemedy } : { at: view.run.end, title: name, parent: beforeId };
    replaceText(text);
  },
  openCopy(request, mine) {
    if (!session.isCopy) mine.ownTab = mine.tab;
    openCopy(request);
  },
  compareRuns: ({ name, order, isAfter }) => compareWithRerun(name, order, isAfter),
  openLesson: ({ name }) => lessonAddress(name) ? window.open(lessonAddress(name)) : notify("This site does not have that lesson."),
  saveFile: ({ name, text }) => download(name, text),
  showError: ({ text }) => notify(text, true),
};

/** @param {import("./session.js").ShownRun} shown as screens::ShownRun has it */
const described = ({ id, document, order, hasHarm = true }) =>
  ({ id, document, order, hasHarm, isTextAhead: isOwnRunShown() && !isCurrent(order) });

/**
 * Passes an event to the presenter. If its Worker was replaced, a new presenter starts empty.
 * @param {object} event as on_analysis() reads it
 */
async function tell(event) {
  const { shown } = session, engine = deskEngine();
  if (!shown) return;
  if (presenter?.engine !== engine) {
    endPresenter();
    event = { ...event, use: session.task ? "challenge" : "page", show: described(shown) };
  }
  const mine = presenter = presenter ?? { engine, jobs: new Map(), tab: "", document: shown.document };
  const answer = await engine.ask("analysis", { ...event }).catch(complain);
  if (!answer || mine !== presenter) return;
  if (answer.tab !== mine.tab) element("analyse-body").scrollTop = 0;
  mine.tab = answer.tab;
  element("analyse-foot").setAttribute("aria-busy", String(answer.isRunning));
  draw(answer.view);
  for (const request of answer.requests) HANDLERS[request.type](Object(request), mine);
}

function showRun() {
  const { shown } = session;
  if (!presenter || !shown) return;
  const hasReturned = presenter.document !== shown.document && !session.isCopy && isOwnRunShown();
  presenter.document = shown.document;
  tell({ show: described(shown), open: hasReturned && isOpen() ? presenter.ownTab ?? "" : undefined });
}

// A search goes on behind another tab of the side panel, but not once the panel is closed.
addEventListener("tab", () => {
  if (isOpen() && isOwnRunShown()) tell({ open: "" });
  else if (presenter && !shownTab()) tell({ close: true });
});
for (const name of ["edited", "running", "ran", "judged"]) addEventListener(name, showRun);
addEventListener("closed", () => {
  endPresenter();
  draw({ head: [], body: [], foot: [] });
});
