// The cards of the page "Your work": the present work, and its earlier versions.
import { itemOf } from "../../../view/player/saved/entries.js";
import { isSameWork } from "../../../view/player/saved/store.js";
import { make } from "../../../view/player/support.js";
import { button, download, gallery, notify, tile } from "./controls.js";
import { courseItem, courseItems, homeworkItem, progressOf, store } from "./course.js";
import { draftTitle, storedDrafts, storeDraft } from "./drafts.js";
import { bestDesign, markBy, markText } from "./marks.js";
import { fileNameOf } from "./scenario_file.js";
import { downloadFiles } from "./work.js";

/** @typedef {import("../../../view/player/saved/entries.js").Version} Version */
/** @typedef {import("./course.js").CourseItem} CourseItem */

const REMOVED = "No longer in the course";

/** @param {number} time */
const timeText = time => time ? new Date(time).toLocaleString("en", { dateStyle: "medium", timeStyle: "medium" }) : "";
/** @param {number} count @param {string} noun */
const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;
/** @param {import("./types.js").Files} files */
const filesText = files => `${Object.keys(files).join(", ")} · ${counted(Object.values(files).join("\n").trim().split("\n").length, "line")}`;
/** @param {CourseItem} [item] */
const addressOf = item => item && courseItems.includes(item) ? item.href : "";

/** The window then gets the event "shelved". @param {string} label @param {string} name for screen readers @param {() => unknown} action */
const cardButton = (label, name, action) => Object.assign(button(label, async () => {
  await action();
  dispatchEvent(new Event("shelved"));
}), { ariaLabel: name });

/** @param {string} href @param {string} title @param {string[]} notes @param {(Node | string)[]} controls */
const workCard = (href, title, notes, ...controls) =>
  make("div", "saved", tile(href, title, notes.filter(Boolean).join("\n")), make("div", "", ...controls));

/** @param {Version["of"]} of @param {string} name @param {string} title */
const deleteButton = (of, name, title) => cardButton("Delete", "Delete " + title, () => {
  store.replace(of, name, undefined, "Deleted");
  notify("It is now under “Earlier versions”.");
});

/**
 * What differs between the types of work. `use` makes the work the present one, and gives its address.
 * @type {Record<Version["of"], (name: string, work: any) => {title: string, about: string, text: string, item?: CourseItem,
 *   save?: () => void, use: () => string}>}
 */
const TYPES = {
  homework: (name, files) => ({ ...ofItem("homework", name, files, homeworkItem(name)), about: filesText(files),
    text: Object.values(files).join("\n\n"), save: () => downloadFiles(name, files) }),
  answers: (name, answers) => ({ ...ofItem("answers", name, answers, courseItem("lesson", name)),
    about: counted(Object.keys(answers).length, "answer"),
    text: Object.values(answers).map(({ chosen }) => chosen?.join(", ") ?? "(shown)").join("\n") }),
  draft: (_name, work) => ({ title: draftTitle(work), about: work.scenario, text: work.text,
    save: () => download(fileNameOf(work.scenario), work.text), use: () => "#draft=" + storeDraft(work).name }),
};

/** @param {Version["of"]} of @param {string} name @param {unknown} work @param {CourseItem} [item] */
function ofItem(of, name, work, item) {
  const use = () => {
    store.replace(of, name, work, gallery.words.beforeVersion);
    return addressOf(item) || location.hash;
  };
  return { item, title: item?.title ?? name, use };
}

/** @param {string} [item] by default all @returns those that differ from the present work */
export const earlierVersions = item => store.versions(item).filter(({ name, value: { of, work } }) =>
  !(of === "draft" ? store.findDraft(work) : isSameWork(of, store.present(of, itemOf(name)), work)));

/** @param {{name: string, value: Version}} version @param {boolean} isBest */
function versionCard({ name, value: { of, work, reason, time, check } }, isBest) {
  const { item, title, about, text, save, use } = TYPES[of](itemOf(name), work);
  const preview = make("details", "", make("summary", "", "Show"));
  preview.addEventListener("toggle", () => preview.append(Object.assign(make("pre", "", text), { tabIndex: 0 })), { once: true });
  const named = isBest ? "the best design of " + title : `the version of ${title}: ${reason}`;
  return workCard("", isBest ? "Best design: " + title : title,
    [item ? markText(item, markBy(item, work, check)) : "", [reason, timeText(time)].filter(Boolean).join(" · "), about],
    cardButton("Use this version", "Use this version of " + title, () => location.href = use()),
    save ? cardButton("Download", "Download " + named, save) : "",
    cardButton("Delete", "Delete " + named, () =>
      confirm(`Delete this version of “${title}”? This cannot be undone.`) && store.remove("version", name)),
    preview);
}

/** @param {"homework" | "answers"} of @param {string} name */
function itemCard(of, name) {
  const { item, title, about, save } = TYPES[of](name, store.present(of, name));
  return workCard(addressOf(item), title, [item ? "" : REMOVED, item && !save ? "" : about, item ? progressOf(item) : ""],
    save ? cardButton("Download", "Download the files of " + title, save) : "", item ? "" : deleteButton(of, name, title));
}

/** @param {import("./drafts.js").Draft} draft */
function draftCard({ name, value }) {
  const { title, about, save } = TYPES.draft(name, value);
  return workCard("#draft=" + name, title, [about, "Edited " + timeText(value.edited)],
    save ? cardButton("Download", "Download " + title, save) : "", deleteButton("draft", name, title));
}

/** @returns {Record<string, HTMLElement[]>} by the title of their section */
export function workCards() {
  const best = courseItems.map(item => bestDesign(item)?.name), earlier = earlierVersions();
  return {
    "Homework": [...store.list("homework").map(({ name }) => itemCard("homework", name)),
      ...earlier.filter(({ name }) => best.includes(name)).map(version => versionCard(version, true))],
    "Lessons": [...new Set(store.list("answer").map(({ name }) => itemOf(name)))].map(name => itemCard("answers", name)),
    "Drafts": storedDrafts().map(draftCard),
    "Earlier versions": earlier.filter(({ name }) => !best.includes(name)).map(version => versionCard(version, false)),
  };
}
