// The live page: follows the address, and connects the commands.
import { forgetColours } from "../../../view/player/colours.js";
import { followRepublishing } from "../../../view/player/republished.js";
import { element, make, setText } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { openCardAtSelection } from "./action_card.js";
import "./analysis.js";
import "./availability.js";
import { isBackup } from "./backup.js";
import { isBuilding } from "./builder.js";
import { importDesign, leaveChallenge, openChallenge } from "./challenge.js";
import { showComparison } from "./comparison.js";
import { complain, dialogOf, download, gallery, inputOf, messageOf, notify, showTab } from "./controls.js";
import { followStep } from "./copies.js";
import { nextInCourse, presentName, store } from "./course.js";
import { storedDraft } from "./drafts.js";
import { currentText, redoEdit, revealCursor, undoEdit } from "./editor.js";
import { deskEngine } from "./engine.js";
import { showFirstHarm } from "./first_harm.js";
import { amendStep } from "./history_steps.js";
import { isAtHomework, leaveHomework, openHomework } from "./homework.js";
import { fragmentOf, isCutAddress, linkOf } from "./link.js";
import { connectMenu } from "./menu.js";
import "./phone.js";
import { showProgram } from "./program_tab.js";
import { fileNameOf, readScenarioFile } from "./scenario_file.js";
import { closeDocument, currentOrder, isCurrent, keepVersion, openDocument, openNew, rerun, session, stopRun } from "./session.js";
import { limitLoad, showSettings } from "./settings_tab.js";
import { showStartScreen } from "./start_screen.js";
import { paintPictures } from "./thumbnails.js";
import { hasTraces, importTraces, showImport } from "./trace_import.js";
import { afterTyping, commitTyping, hasPendingValue } from "./typed_field.js";
import { showVerdict } from "./verdict.js";
import { importWork } from "./work_editor.js";
import { restoreWork } from "./work_shelf.js";

const reloadIfRepublished = followRepublishing(() => !store.unsaved.size && !hasPendingValue());

async function openAddress() {
  const fragment = location.hash, options = new URLSearchParams(fragment.slice(1));
  const draft = storedDraft(history.state?.draft ?? options.get("draft") ?? "");
  notify("");
  leaveChallenge();
  leaveHomework(draft?.value.scenario ?? options.get("scenario") ?? "");
  if (draft) {
    amendStep({ draft: draft.name }, "#text=");
    const { scenario, variant, text } = draft.value;
    return openDocument({ scenario: presentName(scenario), variant: options.get("variant") ?? variant, text }, draft);
  }
  closeDocument();
  showStartScreen(options.get("shelf") ?? "");
  if (!fragment || options.has("shelf")) return;
  if (options.has("exercise")) return openHomework(options);
  if (options.has("challenge")) return openChallenge(options);
  if (options.has("draft")) throw new Error("This browser has no such draft. To share a scenario, use Copy link.");
  notify("Loading the simulator…");
  const link = await linkOf(fragment), text = link.text ?? (await deskEngine().ask("read", link)).text;
  const seeded = link.seed ? await deskEngine().ask("edit", { ...link, text }) : { text };
  if (fragment !== location.hash) return;
  notify(link.warning ?? "", true);
  openDocument({ ...link, ...seeded });
  Object.assign(view, link.view);
}

function followAddress() {
  if (followStep()) return;
  openAddress().catch(error => {
    const message = messageOf(error), isCut = message && !message.includes("cut short") && isCutAddress(location.hash);
    complain(isCut ? "This link may have been cut short.\n" + message : error);
  });
}

// The browser's own Back cannot be postponed. The commit writes to the present step of the history, so that is put back.
async function commitAndFollow() {
  const { state } = history, { href } = location, error = await commitTyping();
  history.replaceState(state, "", href);
  followAddress();
  if (error) notify(error, true);
}

async function copyLink() {
  const run = isCurrent(session.shown?.order) ? { seed: view.run.seed, at: Math.floor(view.now), run: view.run.fingerprint.slice(0, 8) } : {};
  const fragment = fragmentOf({ ...currentOrder(), ...run });
  if (!fragment) throw new Error("This scenario is too long for a link. Save it, and send the file.");
  const link = inputOf("link-text").value = location.href.split("#")[0] + fragment;
  try {
    await navigator.clipboard.writeText(link);
    notify(location.protocol === "file:" ? "Link copied. On another computer, put the part from # after the address of its Orrery." : "Link copied");
  } catch {
    dialogOf("link").showModal();
    inputOf("link-text").select();
  }
}

/** @param {File[]} files Only traces can be several; otherwise the first is opened. */
async function openFiles(files) {
  const [file] = files;
  if (!file) return;
  if (await isBackup(file)) return restoreWork(file).finally(() => inputOf("file").value = "");
  if (session.task) return importDesign(file).finally(() => inputOf("file").value = "");
  if (isAtHomework()) return importWork(file).finally(() => inputOf("file").value = "");
  if (dialogOf("import").open || await hasTraces(files)) return importTraces(files).finally(() => inputOf("file").value = "");
  const text = await readScenarioFile(file).finally(() => inputOf("file").value = "");
  notify("");
  openNew(file.name, text);
  showFirstHarm();
}

// Only the single file contains the licences. A site has them beside the page, which keeps its first download small.
function downloadLicences() {
  const embedded = element("licences").textContent, name = "licences.txt";
  if (embedded) download(name, JSON.parse(embedded));
  else Object.assign(make("a", ""), { href: name, download: name }).click();
}

function showNextInCourse() {
  const next = nextInCourse("scenario", session.link.scenario), link = element("story-next");
  Object.assign(link, { hidden: !next, href: next?.href ?? "#" });
  setText(link, next ? `Next in the course: ${next.title} ›` : "");
}

function saveScenario() {
  const name = fileNameOf(session.link.scenario);
  keepVersion("Saved as " + name);
  download(name, currentText());
  notify(`Saved as ${name} among your downloads`);
}

/** @type {Record<string, () => unknown>} */
const ACTIONS = {
  "new": () => { openNew("my-system.yaml", gallery.template, false); showTab("build-tab"); },
  "open": () => element("file").click(),
  "show-import": showImport,
  "show-start": () => location.hash = "",
  "show-challenges": () => location.hash = "shelf=challenges",
  "show-work": () => location.hash = "shelf=work",
  "download": saveScenario,
  "edit-save": saveScenario,
  "copy-link": copyLink,
  "inject": openCardAtSelection,
  "undo": undoEdit,
  "redo": redoEdit,
  "edit-undo": undoEdit,
  "edit-redo": redoEdit,
  "verdict": () => { showTab("story-tab"); element("checks").scrollIntoView({ block: "nearest" }); },
  "cancel": () => stopRun("The run was cancelled."),
  "again": rerun,
  "show-manual": () => element("manual-link").click(),
  "show-help": () => dialogOf("help").showModal(),
  "get-licences": downloadLicences,
  "dismiss": () => notify(""),
};

for (const [id, action] of Object.entries(ACTIONS)) element(id).addEventListener("click", action);
// A button opens the first of its sections, and a second click closes the panel. The tabs inside the panel only switch.
for (const opener of Array.from(document.querySelectorAll("[data-tab]"))) {
  const [section] = opener.getAttribute("aria-controls")?.split(" ") ?? [];
  opener.addEventListener("click", () => showTab(opener.getAttribute("aria-expanded") === "true" && !opener.closest("#desk") ? "" : section));
}
// The page as a single file has no folder beside it.
for (const id of ["show-manual", "about-manual"]) element(id).hidden = !element("engine").dataset.href;
connectMenu(element("menu"), element("commands"));
element("file").onchange = () => openFiles(Array.from(inputOf("file").files ?? [])).catch(complain);
addEventListener("dragover", event => event.preventDefault());
addEventListener("drop", event => {
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  event.stopPropagation();
  const files = Array.from(event.dataTransfer.files);
  afterTyping(() => openFiles(files)).catch(complain);
}, { capture: true });
addEventListener("keydown", event => {
  if ((!view.run && !isBuilding()) || (event.target instanceof Element && event.target.closest("input:not([type=range]), select, dialog, .cm-editor"))) return;
  const key = (event.ctrlKey || event.metaKey ? "Ctrl+" : "") + (event.shiftKey ? "Shift+" : "") + event.key.toLowerCase();
  const action = new Map([["x", "inject"], ["Ctrl+z", "undo"], ["Ctrl+Shift+z", "redo"], ["Ctrl+y", "redo"]]).get(key);
  if (!action || (action === "inject" && session.task)) return;
  event.preventDefault();
  ACTIONS[action]();
});
addEventListener("keydown", event => {
  if (!session.document || session.task || !(event.ctrlKey || event.metaKey) || event.key !== "s") return;
  event.preventDefault();
  saveScenario();
});
addEventListener("checked", () => session.outline && showSettings(session.outline));
for (const listener of [showProgram, showNextInCourse]) addEventListener("ran", listener);
addEventListener("ran", () => session.shown && showVerdict(session.shown));
addEventListener("ran", () => session.previous || limitLoad(view.run.count));
addEventListener("ran", () => view.isPlaying && !isBuilding() && !session.task && !element("notice").className && notify(gallery.words.howToBreak), { once: true });
for (const name of ["ran", "tab"]) addEventListener(name, showComparison);
for (const listener of [revealCursor, view.draw]) addEventListener("tab", listener);
addEventListener("unhandledrejection", event => {
  event.preventDefault();
  complain(event.reason);
});
addEventListener("popstate", () => hasPendingValue() ? commitAndFollow() : followAddress());
addEventListener("popstate", reloadIfRepublished);
// A tab can stay open for weeks. An editor is not reloaded under the student's hands.
document.addEventListener("visibilitychange", () => {
  if (!document.hidden && document.body.matches(".at-start:not(.at-homework)")) reloadIfRepublished();
});
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => { forgetColours(); paintPictures(); });
new ResizeObserver(() => requestAnimationFrame(view.draw)).observe(element("scene-box"));
document.fonts.ready.then(() => { paintPictures(); view.draw(); });

// The player's markup is that of the exported page. Its title, options and speed move into the bar, and its header gets the verdict.
element("go-back").after(element("title"));
element("desk-tabs").append(element("more"));
element("commands").append(element("options"));
element("options").prepend(element("speed"));
element("variants").after(element("run-choice"), element("design-stage"), element("status"));
element("condition").parentElement?.before(element("stopped"));
element("condition").parentElement?.after(element("tools"));
setText(element("version"), gallery.version);
followAddress();
