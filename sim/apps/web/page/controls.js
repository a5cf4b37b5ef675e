// The small controls and messages that all parts of the page use.
import { page } from "../../../view/player/data.js";
import { element, make, setText } from "../../../view/player/support.js";

const NOTICE_MS = 4000;
let noticeTimer = 0;

/** @type {import("./types.js").Gallery} */
export const gallery = Reflect.get(page, "gallery");

/** @param {string} id */
export const inputOf = id => /** @type {HTMLInputElement} */ (element(id));
/** @param {string} id */
export const dialogOf = id => /** @type {HTMLDialogElement} */ (element(id));

/** @param {string} text empty to hide the notice. An error stays until it is dismissed or replaced. */
export function notify(text, isError = false) {
  clearTimeout(noticeTimer);
  setText(element("notice-text"), text);
  element("notice").className = !text ? "" : isError ? "shown error" : "shown";
  if (text && !isError) noticeTimer = window.setTimeout(() => notify(""), NOTICE_MS);
}

/** @param {unknown} error @returns {string} empty if the work was only cancelled */
export const messageOf = error => Object(error).name === "AbortError" ? "" : String(Object(error).message ?? error);

/** @param {unknown} error */
export function complain(error) {
  if (messageOf(error)) notify(messageOf(error), true);
}

/** @param {string} label @param {() => unknown} onclick */
export const button = (label, onclick, classes = "") => Object.assign(make("button", classes, label), { type: "button", onclick });

/** @param {string} href empty for a tile that is no link @param {string} title @param {string} text */
export const tile = (href, title, text) =>
  Object.assign(make(href ? "a" : "div", "tile", make("b", "", title), make("span", "", text)), { href });

/** @param {string} label @param {string[]} choices @param {number} chosen */
export function chooser(label, choices, chosen) {
  const select = make("select", "");
  choices.forEach((text, index) => select.add(new Option(text, text, false, index === chosen)));
  select.setAttribute("aria-label", label);
  return select;
}

let lists = 0;

/** @param {string} value @param {string[]} choices @returns {[HTMLInputElement, HTMLDataListElement]} */
export function textField(value, choices) {
  const list = Object.assign(make("datalist", "", ...choices.map(text => new Option(text))), { id: `choices-${++lists}` });
  const input = Object.assign(make("input", ""), { value, spellcheck: false, autocapitalize: "off" });
  input.setAttribute("list", list.id);
  return [input, list];
}

/** @param {string[]} headings @param {string[][]} rows */
export const table = (headings, rows) => !rows.length ? "" : make("table", "figures",
  make("tr", "", ...headings.map(text => make("th", "", text))), ...rows.map(row => make("tr", "", ...row.map(text => make("td", "", inWords(text))))));

/** @param {string} text with names of metrics, such as "success_rate of users" */
export const inWords = text => text.replace(/_/g, " ");

/** @param {string} verdict */
export const markOf = verdict => verdict === "held" ? "✓" : verdict === "undecided" ? "?" : verdict === "unchecked" ? "○" : "✗";

/** @param {string} name @param {BlobPart} content */
export function download(name, content) {
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  Object.assign(make("a", ""), { href, download: name }).click();
}

/**
 * A disabled control keeps its place and its focus. Its reason replaces its tooltip, and a click on it shows the reason.
 * @param {HTMLElement} control @param {string} reason empty to enable it @param {string} [tip] by default, its first tooltip
 */
export function setReason(control, reason, tip = control.dataset.tip ?? control.title) {
  Object.assign(control.dataset, { tip, reason });
  control.title = reason || tip;
  control.setAttribute("aria-description", reason || tip);
  control.setAttribute("aria-disabled", String(Boolean(reason)));
}

// On the document, so that a value that is being typed can first enable the control (typed_field.js).
document.addEventListener("click", event => {
  const control = event.target instanceof Element && event.target.closest("[aria-disabled=true]");
  if (!(control instanceof HTMLElement)) return;
  event.stopPropagation();
  if (control.dataset.reason) notify(control.dataset.reason);
}, { capture: true });

let openTab = "";

/** The id of the side panel's open section; empty if the panel is closed. */
export const shownTab = () => openTab;

/** @param {string} id of a section of the side panel; empty to close the panel */
export function showTab(id) {
  openTab = id;
  for (const section of Array.from(document.querySelectorAll("#desk > div"))) section.toggleAttribute("hidden", section.id !== id);
  for (const opener of Array.from(document.querySelectorAll("[data-tab]")))
    opener.setAttribute("aria-expanded", String(opener.getAttribute("aria-controls")?.split(" ").includes(id)));
  element("edit-head").hidden = id !== "build-tab" && id !== "text-tab";
  element("desk").hidden = !id;
  dispatchEvent(new Event("tab"));
}
